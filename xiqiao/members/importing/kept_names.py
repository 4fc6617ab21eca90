"""Names of members that an import leaves as they are after the answer 是同一个人."""

from flask import url_for
from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.imports.cells.names import name_alone
from xiqiao.imports.importers import KeptName
from xiqiao.imports.models import Batch, StagedRow
from xiqiao.members.importing.matches import IS_SAME
from xiqiao.members.models import Member


def kept_member_names(batch_id: int) -> list[KeptName]:
    """Return the members whose stored name differs from that in the imported list, each with a link to edit it.

    The list is empty unless the user answered 是同一个人 (same person). A member drops out once the name is corrected.
    """
    if IS_SAME not in db.session.get_one(Batch, batch_id).given_answers.values():
        return []
    rows = (
        select(Member.id, Member.name, StagedRow.cells)
        .join(StagedRow, StagedRow.target_id == Member.id)
        .where(StagedRow.batch_id == batch_id, StagedRow.number > 0, StagedRow.title == Member.name)
        .order_by(StagedRow.id)
    )
    kept_names = (
        KeptName(cells["name"], name, action="修改资料", url=url_for("member.edit", member_id=member_id))
        for member_id, name, cells in db.session.execute(rows)
        if name_alone(cells["name"]) != name_alone(name)
    )
    return [*dict.fromkeys(kept_names)]
