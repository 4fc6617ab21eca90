"""JSON forms in which a waiting import stores its sheets, headings, findings and new units.

An import may wait across an upgrade, so keys and positions are written out here and never follow from a class. Add new
values at the end, with a default. Earlier releases stored fewer values, and keys that mean nothing any more.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import ColumnHeading
from xiqiao.imports.tables.rows import FindingLevel, NewUnit, Predecessor, RowFinding


def sheet_as_json(sheet: RawSheet) -> dict[str, Any]:
    return {
        "name": sheet.name,
        "is_hidden": sheet.is_hidden,
        "rows": sheet.rows,
        "merged": sheet.merged,
        "hidden_columns": sheet.hidden_columns,
        "is_cut": sheet.is_cut,
        "is_of_1904": sheet.is_of_1904,
        "struck": sheet.struck,
        "is_too_wide": sheet.is_too_wide,
        **({"texts_below": sheet.texts_below} if sheet.texts_below else {}),
        **({"paragraph_rows": sheet.paragraph_rows} if sheet.paragraph_rows else {}),
        **({"had_texts_below": True} if sheet.had_texts_below else {}),
    }


def sheet_from_json(stored: Mapping[str, Any]) -> RawSheet:
    return RawSheet(
        name=stored["name"],
        is_hidden=stored["is_hidden"],
        rows=stored["rows"],
        merged=stored["merged"],
        hidden_columns=stored["hidden_columns"],
        is_cut=stored["is_cut"],
        texts_below=stored.get("texts_below") or (),
        paragraph_rows=stored.get("paragraph_rows", 0),
        had_texts_below=stored.get("had_texts_below", False),
        is_of_1904=stored.get("is_of_1904", False),
        struck=stored.get("struck", ()),
        is_too_wide=stored.get("is_too_wide", False),
    )


def heading_as_json(heading: ColumnHeading) -> list[Any]:
    return [
        heading.word,
        heading.key,
        heading.is_doubtful,
        heading.likely_key,
        heading.samples,
        heading.letter,
        heading.question,
        heading.other_keys,
        heading.sheet,
        heading.row,
    ]


def heading_from_json(stored: Sequence[Any]) -> ColumnHeading:
    values = dict(enumerate(stored))
    return ColumnHeading(
        word=values[0],
        key=values[1],
        is_doubtful=values.get(2, False),
        likely_key=values.get(3, ""),
        samples=values.get(4, ""),
        letter=values.get(5, ""),
        question=values.get(6, ""),
        other_keys=values.get(7, ()),
        sheet=values.get(8, ""),
        row=values.get(9, 0),
    )


def finding_as_json(finding: RowFinding) -> list[Any]:
    return [
        finding.level.value,
        finding.sheet,
        finding.row,
        finding.cell,
        finding.cell_text,
        finding.sentence,
        finding.label,
        finding.kind,
    ]


def finding_from_json(stored: Sequence[Any]) -> RowFinding:
    values = dict(enumerate(stored))
    return RowFinding(
        level=FindingLevel(values[0]),
        sheet=values[1],
        row=values[2],
        cell=values[3],
        cell_text=values[4],
        sentence=values[5],
        label=values.get(6, ""),
        kind=values.get(7, ""),
    )


def new_unit_as_json(unit: NewUnit) -> list[Any]:
    stored: list[Any] = [unit.question, unit.name, unit.parent, unit.kinds, unit.path, unit.is_agreed, unit.refusal]
    if predecessor := unit.predecessor:
        stored += [predecessor.name, predecessor.member_count, predecessor.likely_answer]
    return stored


def new_unit_from_json(stored: Sequence[Any]) -> NewUnit:
    question, name, parent, kinds, path, is_agreed, refusal = stored[:7]
    predecessor = Predecessor(stored[7], member_count=stored[8], likely_answer=stored[9]) if stored[7:] else None
    return NewUnit(
        question,
        name,
        parent=parent,
        kinds=kinds,
        path=path,
        is_agreed=is_agreed,
        refusal=refusal,
        predecessor=predecessor,
    )
