"""Pages of the Party network (三级党建网络): the tree of units, their figures and cards, and the initial setup."""
