"""我的工作台, and the other pages that combine all features.

`dashboard` collects the lines that the features register, and `town/lines` those of 全镇概览. `handovers` is 交接,
`suggestions` is 意见建议, and `navigation` has the links of every page.
"""
