"""Reading of a table of indicators (考评表) from the office's Excel or Word file, and the pages of tables (`views`).

1. `uploads` receives the file, and keeps it while the page asks about unknown columns.
2. `importer` finds the table, and matches its headers to one of the layouts in `columns`.
3. `unread_words` adds other columns to the criteria. Without a column of points, `full_points` finds them in the text.
4. `table_reading` turns the rows into lines, and `unread_rows` collects what is left, for the preview to ask about.

The package rubrics continues from that draft.
"""
