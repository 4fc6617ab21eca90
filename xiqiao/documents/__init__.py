"""Generated documents.

`blocks` describes an official paper, which `word` writes as a Word file and `paper_pages` shows for printing.
`workbooks` writes rows to an .xlsx file, with the widths that `column_widths` fits to A4. `downloads` sends a file.
"""
