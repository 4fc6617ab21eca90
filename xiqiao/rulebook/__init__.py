"""规则: values that the office can change, such as frequencies, thresholds, limits, wording and holidays.

A feature declares a rule (`declare`) and reads its value for a day (`in_force`). Each change is a new row with a first
day, a source and a reason. One editor serves all rules, so a new rule needs no new page.
"""
