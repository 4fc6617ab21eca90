"""Import and download of a year's plan (活动计划).

`importer` defines the columns and runs these steps on the rows of a table, or on those that `ics` reads from a file:

1. `days`, `times`, `cells`, `topics` and `audiences` parse the cells.
2. `rows` turns each row into the values of a new event. A recurring row goes to `series_offers` instead, and `views`
   shows the series form for it after the import.
3. `matches` compares the rows with existing events of the same uid, 系统编号 or title.
4. `contents` lets a row add text to a branch's existing event; `guides` turns the town's monthly themes into 月度指引.
5. `party_days` and `phones` add warnings to the preview.
6. After confirmation, `importer` writes the draft events, and `contents` and `guides` write their texts.

`export` builds the download. A row's "values" or "plan" is the JSON dict in `RowOutcome.plan`, and a "trace" is the
dict that is stored for undoing the row. A "party day" is a 主题党日.
"""
