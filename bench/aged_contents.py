"""The bulk of an aged town (`bench.ageing`): texts, photographs and rounds.

Photographs are stand-ins of 1 KB: memory depends on their number alone. There are no earlier backups.
"""

import hashlib
import json
from collections.abc import Sequence
from io import BytesIO
from random import Random
from typing import Any

from PIL import Image
from sqlalchemy import func, select, update

from bench import records, rounds
from bench.bulk import add
from bench.data import name_of
from tests.support.cast import account
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.text.fingerprints import text_digest
from xiqiao.files.disk import path_of
from xiqiao.files.models import MADE_BY_PROGRAM, File
from xiqiao.imports.importers import split_keys
from xiqiao.meetings.models import AgendaItem, MeetingVersion, RecordFile, Sitting
from xiqiao.operations.moving.rows import renew_statistics

CHARACTERS, DIFFERENT_TEXTS = 1500, 307
#: One record in this many has two photographs, each with a thumbnail.
ILLUSTRATED = 3
PHOTOGRAPH_OCTETS = 700_000
STATIONS, INDICATORS = 120, 22


def add_contents(meeting_ids: Sequence[int], years: int) -> None:
    """Fill the records that `age` has made, and add a round for each year. Commits."""
    _add_texts(meeting_ids)
    _add_photographs(meeting_ids[::ILLUSTRATED])
    _add_rounds(years)
    renew_statistics(db.session.connection())
    db.session.commit()


def _add_texts(meeting_ids: Sequence[int]) -> None:
    """Give each record an agenda item, its entries in the search index, and a final version."""
    model = db.session.execute(select(MeetingVersion.__table__).order_by(MeetingVersion.id)).mappings().first()
    texts = [_minutes(seed) for seed in range(DIFFERENT_TEXTS)]
    versions = [_version(model, minutes) for minutes in texts]
    offset = db.session.scalar(select(func.max(AgendaItem.id)))
    for keys in split_keys(meeting_ids, records.AT_ONCE):
        items = [{**records.item(key), "id": offset + key, "text": texts[key % DIFFERENT_TEXTS]} for key in keys]
        add(AgendaItem, items)
        add(MeetingVersion, ({**versions[key % DIFFERENT_TEXTS], "meeting_id": key} for key in keys))
        sittings = db.session.execute(select(Sitting.__table__).where(Sitting.id.in_(keys))).mappings().all()
        records.add_to_index(sittings, items)


def _minutes(seed: int) -> str:
    chance = Random(seed)
    lines = (f"{name_of(chance.randrange(150))}：{chance.choice(records.SAID)}\n" for _ in range(50))
    return "".join(lines)[:CHARACTERS].strip()


def _version(model: Any, minutes: str) -> dict[str, Any]:
    frozen = json.loads(model["content"])
    frozen["agenda"] = [{**frozen["agenda"][0], "text": minutes}]
    content = json.dumps(frozen, ensure_ascii=False)
    columns = {name: value for name, value in model.items() if name != "id"}
    return {**columns, "content": content, "sha256": text_digest(content)}


def _add_photographs(meeting_ids: Sequence[int]) -> None:
    picture = BytesIO()
    Image.new("RGB", (64, 48), "red").save(picture, "JPEG")
    first = (db.session.scalar(select(func.max(File.id))) or 0) + 1
    places = list(enumerate(((key, position) for key in meeting_ids for position in (1, 2)), first))
    file = {"name": "照片.jpg", "mime": "image/jpeg", "octets": PHOTOGRAPH_OCTETS, "stored_by_id": MADE_BY_PROGRAM}

    def stored(mark: str) -> str:
        content = picture.getvalue() + mark.encode()
        path = path_of(hashlib.sha256(content).hexdigest())
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        return path.name

    def file_row(key: int) -> dict[str, Any]:
        return {
            **file,
            "id": key,
            "digest": stored(f"{key}"),
            "thumbnail_digest": stored(f"-{key}"),
            "stored_at": now(),
        }

    add(File, (file_row(key) for key, _ in places))
    link = {"added_at": now(), "added_by_name": records.TYPED_BY, "words": ""}
    add(RecordFile, ({**link, "file_id": file_id, "meeting_id": key, "position": n} for file_id, (key, n) in places))


def _add_rounds(years: int) -> None:
    """Add a finished round with marks and results for each year. The demo's judge has sat in all of them."""
    panel = [account("gu"), *rounds.bring_in_judges()[: rounds.PANEL - 1]]
    places = rounds.open_places(STATIONS)
    for year in range(today().year - years, today().year):
        title = f"{year}年度评定"
        rounds.hold(rounds.Size(title, STATIONS, INDICATORS), panel, places)
        db.session.execute(update(Round).where(Round.title == title).values(year=year, stage=Stage.DECIDED))
