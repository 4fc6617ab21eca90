"""CPU time of writing a large workbook, with a digest of its XML: `python -m bench.workbook`."""

import time
from datetime import date, timedelta
from decimal import Decimal
from hashlib import sha256
from io import BytesIO
from statistics import median
from zipfile import ZipFile

from xiqiao.documents.workbooks import Sheet, Value, write_workbook

ROWS, RUNS = 4000, 5


def main() -> None:
    rows = [_row(number) for number in range(ROWS)]
    headers = [f"第{number + 1}列" for number in range(len(rows[0]))]
    times = []
    for _ in range(RUNS):
        start = time.process_time()
        content = write_workbook([Sheet("名单", headers, rows, title="名单", footer=["说明"])])
        times.append(time.process_time() - start)
    print(f"{ROWS} rows of {len(headers)} columns: {median(times):.2f} s of CPU, XML {_digest(content)}")


def _row(number: int) -> list[Value]:
    day = date(2026, 1, 1) + timedelta(days=number % 365)
    texts = [f"第{number % 300}党支部", f"党员{number}", day.isoformat(), "讨论路灯和鱼塘。" * (number % 9), "—", ""]
    return [*texts, number, Decimal(number) / 4, None] * 2


def _digest(content: bytes) -> str:
    """Hash the sheets, strings and styles. The document's properties hold the time of writing."""
    with ZipFile(BytesIO(content)) as archive:
        parts = [archive.read(name) for name in sorted(archive.namelist()) if name.startswith("xl/")]
    return sha256(b"".join(parts)).hexdigest()[:12]


if __name__ == "__main__":
    main()
