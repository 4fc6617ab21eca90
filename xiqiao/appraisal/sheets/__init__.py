"""评分表: judges' marks on screen and on paper, marks shared by all judges, and the progress of scoring."""
