"""Import of lists from clerks' workbooks.

An uploaded file goes through these steps:
- `formats` unpacks it into sheets of raw cells.
- `headers` removes private data, finds the header, and matches it to the expected columns.
- `tables` reads the rows below the header, and `cells` converts each cell to a value.
- A feature's importer (see `importers`) compares the rows with the stored records, called the register.
- `batches` runs these steps, stores the preview (`models`), and confirms it or rolls it back.

A finding (`RowFinding`) is an error, warning or note for the user. A trace is the data that undoes one written row.
`list_workbooks` writes a list's template and download.
"""
