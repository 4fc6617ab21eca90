"""Notes below a Word roster, which may hold ID numbers and addresses, are not kept on disk."""

import io
from dataclasses import replace

from docx import Document

from tests.imports.books import saved, table, word_file
from xiqiao.imports.batches.files import folder, sheets_path, store_sheets, stored_sheets, sweep_sheets

NOTE = "注：岑晓荷本月转入，身份证号990101198104120026，现住样例巷三号。"


def roster_with_note():
    document = Document(io.BytesIO(word_file(table("姓名 性别 所在支部|岑晓荷 女 东一"), title="党员名册")))
    document.add_paragraph(NOTE)
    return saved(document)


def test_a_note_below_a_word_roster_is_not_stored(take_in):
    text = sheets_path(take_in(roster_with_note(), name="名册.docx").id).read_text("utf-8")
    assert [word in text for word in ("岑晓荷", "990101", "样例巷")] == [True, False, False]


def test_sweep_strips_notes_from_stored_sheets_without_changing_their_mtime(take_in, file_clock):
    batch = take_in(roster_with_note(), name="名册.docx")
    sheets = stored_sheets(batch.id)
    store_sheets(batch.id, [replace(sheet, texts_below=[NOTE]) for sheet in sheets])
    path = sheets_path(batch.id)
    written_at = path.stat().st_mtime_ns
    sheets_path(0).write_bytes(path.read_bytes()[:-5])
    scoring_table = folder() / f"{'a' * 64}.json"
    scoring_table.write_text('{"sheets": [{"texts_below": ["A得满分"]}]}', "utf-8")
    sweep_sheets()
    assert (stored_sheets(batch.id), path.stat().st_mtime_ns) == (sheets, written_at)
    assert {*folder().iterdir()} == {path, scoring_table}
    assert "A得满分" in scoring_table.read_text("utf-8")
