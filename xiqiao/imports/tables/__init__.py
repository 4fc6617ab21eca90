"""Conversion of raw sheets to rows of values, with errors, warnings and notes for the user (findings).

`reader` takes each sheet through these steps:
- `sheet_table` decides what each column means, and takes shared values from the `titles` above the table and the
  headings between its rows (`sections`).
- `sheet_reader` reads each row, after `row_splitting` has split rows that hold several values in a cell.
- `invalid_rows` flags cancelled rows and people who have left, and warns of unusual `remarks`.

Afterwards `yes_no_columns` asks about unread 是否… columns. `rows` has the result types, and `texts` shared wording.
"""
