"""Search for the header of a table, and for the meaning of its columns.

Before a sheet is stored, `private_data` removes ID numbers and addresses. At each reading, `unpivot` reshapes a table
whose headers are values, `rows` finds the header rows, and `matcher` maps their texts to the importer's columns.
`layout` recognises tables that cannot be read, and `headings` prepares the questions about unknown columns.
`row_states` has the words that make a row invalid, such as 已转出.
"""
