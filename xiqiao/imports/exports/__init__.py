"""Generated files for download.

`workbooks` writes rows to an .xlsx file, with the widths that `column_widths` fits to A4. `paper_pages` shows printable
documents as a page or converts them to Word. `downloads` sends the finished file.
"""
