"""现场照片: add photographs to a mark, and remove them."""

import re
from datetime import datetime

from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.settings import MOST_PHOTOGRAPHS
from xiqiao.appraisal.sheets.marks import log_digest, refuse_unmarkable
from xiqiao.appraisal.sheets.models import Photograph, ScoreSheet
from xiqiao.appraisal.sheets.queries import photographs_on
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.settings import SUFFIXES
from xiqiao.files.store import digest_of, repair_content, store_unlogged
from xiqiao.files.uploads import Inspected, clean_file_name
from xiqiao.rulebook.queries import in_force

#: Number of hexadecimal digits in the key of a photograph.
KEY_LENGTH = 32


def add_photograph(
    sheet: ScoreSheet, indicator: Indicator, image: Inspected, key: str, *, by: Person, at: datetime
) -> Photograph:
    """Add a photograph to a mark. Raises RuleBroken.

    Repeating a request with the same key returns the stored photograph, even if the sheet has been handed in since.
    """
    photographs = photographs_on(sheet.id)[indicator.id]
    for photograph in photographs:
        if photograph.key == key:
            if photograph.file.digest == digest_of(image.content):
                repair_content(image)
            return photograph
    refuse_unmarkable(sheet, indicator)
    if not re.fullmatch(f"[0-9a-f]{{{KEY_LENGTH}}}", key):
        raise RuleBroken("这张照片不是从评分表上传的，没有保存。")
    if len(photographs) >= in_force(MOST_PHOTOGRAPHS):
        raise RuleBroken(f"“{indicator.title}”已有 {len(photographs)} 张照片，没有再收。可以先去掉一张。")
    file = store_unlogged(image, clean_file_name(f"{indicator.name}.{SUFFIXES[image.mime]}"), by=by, at=at)
    photograph = Photograph(sheet_id=sheet.id, indicator_id=indicator.id, key=key, file=file)
    db.session.add(photograph)
    db.session.flush()
    audit_log(
        "photograph.added", by=by, about=sheet, indicator=indicator.name, digest=_log_digest_of(sheet, photograph)
    )
    return photograph


def remove_photograph(sheet: ScoreSheet, indicator: Indicator, photograph: Photograph, *, by: Person) -> None:
    """Remove a photograph from this sheet. The file stays, since an earlier sheet may have it too."""
    refuse_unmarkable(sheet, indicator)
    audit_log(
        "photograph.removed", by=by, about=sheet, indicator=indicator.name, digest=_log_digest_of(sheet, photograph)
    )
    db.session.delete(photograph)


def _log_digest_of(sheet: ScoreSheet, photograph: Photograph) -> str:
    return log_digest([sheet.id, photograph.indicator_id, photograph.file.digest], salt=sheet.station.round.salt)
