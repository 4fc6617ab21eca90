"""Conversion of an uploaded file to sheets of raw cells.

`workbook` checks the file, and passes it on: `text_sheets` reads a .csv, and `unpacking` reads .xlsx, .xls, .ods and
.docx in a separate process. Either way, each sheet becomes a `RawSheet` (`raw_sheets`).
"""
