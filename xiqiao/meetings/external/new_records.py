"""Bulk insert of external records, with their sittings, kinds and passages of the search index."""

from collections.abc import Sequence

from sqlalchemy import insert

from xiqiao.core.db import db
from xiqiao.imports.bulk_writes import column_values, insert_rows
from xiqiao.meetings.models import Meeting, Sitting, sitting_to_kind
from xiqiao.meetings.search.index import INSERT_ROWS, SITTING_COLUMNS, columns_text, rows_of_passage
from xiqiao.meetings.search.models import SearchPassage
from xiqiao.meetings.search.terms import token_rows


class NewRecords:
    """Rows of unsaved records. They are built without the write lock, and then inserted under it."""

    def __init__(self, meetings: Sequence[Meeting]) -> None:
        sittings = [meeting.sitting for meeting in meetings]
        self._sittings = column_values(sittings)
        self._meetings = [
            row | {"unit_id": meeting.unit.id} for row, meeting in zip(column_values(meetings), meetings, strict=True)
        ]
        self._kind_ids = [[kind.id for kind in sitting.kinds] for sitting in sittings]
        self._tokens = [token_rows(columns_text(sitting, SITTING_COLUMNS)) for sitting in sittings]

    def insert(self) -> list[tuple[int, int]]:
        """Insert all rows, and return the id of each record with that of its sitting."""
        sitting_ids = insert_rows(Sitting, self._sittings)
        meetings = [row | {"sitting_id": key} for row, key in zip(self._meetings, sitting_ids, strict=True)]
        meeting_ids = insert_rows(Meeting, meetings)
        kinds = [
            {"sitting_id": key, "kind_id": kind_id}
            for key, kind_ids in zip(sitting_ids, self._kind_ids, strict=True)
            for kind_id in kind_ids
        ]
        passage_ids = insert_rows(SearchPassage, [{"sitting_id": key, "is_criticism": False} for key in sitting_ids])
        tokens = [
            row for key, rows in zip(passage_ids, self._tokens, strict=True) for row in rows_of_passage(key, rows)
        ]
        for statement, rows in ((insert(sitting_to_kind), kinds), (INSERT_ROWS, tokens)):
            if rows:
                db.session.connection().execute(statement, rows)
        return list(zip(meeting_ids, sitting_ids, strict=True))
