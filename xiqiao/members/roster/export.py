"""党员名册 as a workbook, in a layout that the import of members can read."""

from collections.abc import Sequence

from sqlalchemy.orm import joinedload

from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.documents.workbooks import Sheet, write_workbook
from xiqiao.imports.headers.matcher import NOT_IMPORTED
from xiqiao.members.models import Member, Post
from xiqiao.members.register.queries import posts_on
from xiqiao.organisation.models import Unit

HEADERS = ("姓名", "性别", "出生年月", "支部", "党小组", "身份", "入党日期", "转正日期", "备注")


def roster_workbook(unit: Unit, people: Sequence[Member], footer: str, *, with_phone: bool) -> bytes:
    """Write the roster. Phones come with the posts, so that the file serves as a directory of the secretaries."""
    held = db.session.scalars(posts_on(today()).order_by(Post.id).options(joinedload(Post.unit))) if with_phone else ()
    posts = grouped_rows((post.member_id, post.unit.short_name + post.kind.label) for post in held)
    headers = [*HEADERS, "手机", f"现任职务{NOT_IMPORTED}"] if with_phone else HEADERS
    rows = ([*_cells(member), member.phone or "", "、".join(posts[member.id])][: len(headers)] for member in people)
    return write_workbook([Sheet("党员名册", headers, rows, title=f"{unit.name}党员名册", footer=[footer])])


def _cells(member: Member) -> list[str]:
    return [
        member.name,
        member.sex.label,
        member.birth.iso if member.birth else "",
        member.branch.name if member.branch else "",
        member.group.short_name if member.group else "",
        member.standing.label,
        member.joined.iso if member.joined else "",
        member.confirmed.iso if member.confirmed else "",
        member.note,
    ]
