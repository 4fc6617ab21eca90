"""系统编号: the last column of a download, by which an edited row finds its record again."""

from collections import Counter
from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select

from xiqiao.core.http.ids import code_for, id_of
from xiqiao.imports.cells import readers as cells
from xiqiao.imports.cells.columns import Column
from xiqiao.imports.importers import RowOutcome, conflict, load_records
from xiqiao.imports.tables.rows import Row

CODE = "record_code"
CODE_COLUMN = Column(CODE, "系统编号", cells.lenient(cells.text(40)), hint="下载的表才有，请不要改；新添的行空着")
#: Hex digits of the signature. It guards against accidents only, and a longer one could pass for an ID number.
SIGNATURE_LENGTH = 8


def record_code(record: Any) -> str:
    """Return the code of a record, whose `nonce` tells it from one that gets its id after a restore."""
    key, _, signature = code_for("listed record", record.id, f"{record.__tablename__}/{record.nonce}").partition("-")
    return f"{key}-{signature[:SIGNATURE_LENGTH]}"


def records_by_code(rows: Sequence[Row], query: Select[Any]) -> dict[str, Any]:
    """Return the records that the rows' codes mean. A repeated code means none, since one of its rows is a copy."""
    codes = {code for code, count in Counter(row.text(CODE) for row in rows).items() if count == 1}
    records = load_records([{"id": key} for code in codes if (key := id_of(code.partition("-")[0]))], query)
    return {code: record for record in records.values() if (code := record_code(record)) in codes}


def refused_change(row: Row, stored: str) -> RowOutcome:
    """Return the conflict of a row that describes its record otherwise than `stored`, which no import changes."""
    return conflict(row, f"系统里这一项是“{stored}”。要改的，请在它的页面修改；是另一项的，请清空“系统编号”再传。")
