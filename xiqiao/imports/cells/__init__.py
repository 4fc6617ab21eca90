"""Conversion of raw cells to values, and the definition of a list's columns.

An importer declares each column with its headers and its reader (`columns`), or derives it from a model
(`model_columns`). The reader converts a cell: `readers` has those for texts, names, phones and choices, `dates` those
for dates, and `plan_dates` those for times and ranges of days. `names` splits and compares the names.
"""
