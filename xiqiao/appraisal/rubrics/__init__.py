"""考评表: tables of indicators, from a draft that was read from the office's file to a version that never changes.

1. The package rubric_files reads the file into lines (`draft_lines`), which wait in a draft (`drafts`).
2. `criteria` and `grades` parse each line into a kind and a scale (`indicators`), which choose the judges' `buttons`.
3. In `forms`, the office answers questions, corrects lines and says who scores each (`roles`). `contradictions` warns.
4. `versions` checks the lines, scales their weights to 100 if asked, and stores them (`models`).

A new round reads a stored table again (`rereading`). Later, `entries` turns a judge's input into points,
and `parts` names the lines in results.
"""
