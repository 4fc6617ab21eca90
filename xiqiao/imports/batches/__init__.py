"""One uploaded list (a batch), from the upload to the roll-back.

- `actions` receives the file, which `files` keeps on disk. `contained_lists` reuses an earlier upload instead.
- `staging` reads the list in a job, applies the user's `answers`, and compares it with the stored records.
- `preview` groups the resulting rows, and `heading` sums them up.
- `forms`, `new_unit_fields` and `sheet_page` ask the open questions, and `rereading` starts the job again.
- `actions` confirms or discards the batch, `next_steps` suggests what to do next, and `roll_backs` undoes it.

The pages are in `views` and `download_views`, and shared queries in `queries`.
"""
