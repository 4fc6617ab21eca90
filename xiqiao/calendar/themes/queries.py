"""Queries for the themes (主题) and kinds (类别) of events, and their defaults. The actions are in `actions.py`."""

import re
from collections.abc import Callable, Iterable, Sequence

from sqlalchemy import Select, select

from xiqiao.calendar.models import ACTIVITY, Event, EventState, Kind, Theme, Whose, has_any_kind, kinds_text
from xiqiao.core.db import db
from xiqiao.core.display.formatting import shortened
from xiqiao.core.storage.statements import built_once
from xiqiao.core.text.characters import folded

#: Aliases of kinds in imported lists, with the key of each kind.
KIND_WORDS = {
    "党员大会": "members_meeting", "支部大会": "members_meeting",
    "支部委员会": "committee_meeting", "支部委员会会议": "committee_meeting",
    "支委会会议": "committee_meeting", "党小组会议": "group_meeting", "民主评议": "member_review",
    "支部委员会换届选举": "committee_election", "支委会换届选举": "committee_election",
    "专题组织生活会": "life_meeting", "主题党日活动": "party_day", "上党课": "party_lecture", "谈话谈心": "talk",
}  # fmt: skip


def themes(year: int | None = None) -> list[Theme]:
    """Return the themes in the office's order; with a year those that are active in it."""
    return [theme for theme in db.session.scalars(_all_themes()) if year is None or theme.is_active_in(year)]


@built_once
def _all_themes() -> Select[Theme]:
    return select(Theme).order_by(Theme.position, Theme.id)


def usual_theme(of_kinds: Sequence[Kind], year: int, unit_id: int | None = None) -> Theme | None:
    """Return the theme to propose for these kinds; None if there is no good guess.

    The first choice is the theme of the latest published event of these kinds, with `unit_id` of that unit alone. The
    second is a theme whose name or explanation mentions a kind; for branch meetings, a mention of 党员大会 is enough.
    A 群众性活动 has only the second choice. A theme that needs 教学内容 is never proposed.
    """
    if all(kind.key != ACTIVITY for kind in of_kinds):
        last_theme = _last_theme(of_kinds, unit_id)
        if last_theme is not None and last_theme.is_active_in(year):
            return last_theme
    active = [theme for theme in themes(year) if not theme.needs_teaching]
    names = [kind.name for kind in of_kinds]
    if any(kind.whose is not Whose.ANYBODY for kind in of_kinds):
        names.append(kind_of("members_meeting").name)
    return next((theme for name in names for theme in active if name in f"{theme.name}{theme.explanation}"), None)


def _last_theme(of_kinds: Sequence[Kind], unit_id: int | None) -> Theme | None:
    has_kind = has_any_kind(Event.kinds, of_kinds)
    used_themes = select(Theme).join(Event).where(has_kind, Event.state != EventState.DRAFT, ~Theme.needs_teaching)
    if unit_id is not None:
        used_themes = used_themes.where(Event.unit_id == unit_id)
    return db.session.scalar(used_themes.order_by(Event.id.desc()).limit(1))


def kinds(*, with_former: bool = False) -> list[Kind]:
    """Return the kinds in the office's order; `with_former` includes those that are out of use."""
    all_kinds = db.session.scalars(select(Kind).order_by(Kind.position, Kind.id))
    return [kind for kind in all_kinds if kind.is_active or with_former]


def kind_of(key: str) -> Kind:
    """Return the kind of event that the program itself knows by this key."""
    return db.session.scalars(select(Kind).where(Kind.key == key)).one()


def kinds_by_ids(kind_ids: Sequence[int]) -> list[Kind]:
    return [kind for kind in kinds(with_former=True) if kind.id in kind_ids]


def default_title(of_kinds: Sequence[Kind]) -> str:
    """Return the default title of an event: the names of its kinds."""
    return shortened(kinds_text(of_kinds), 60)


def kind_finder(all_kinds: Iterable[Kind]) -> Callable[[str], list[Kind]]:
    """Return a function that finds the kinds in a text, in its order: two in 组织生活会暨民主评议党员.

    `all_kinds` must not be empty.
    """
    by_key = {kind.key: kind for kind in all_kinds}
    by_name = {folded(word): by_key[key] for word, key in KIND_WORDS.items() if key in by_key}
    by_name |= {folded(kind.name): kind for kind in by_key.values()}
    longest_first = re.compile("|".join(map(re.escape, sorted(by_name, key=len, reverse=True))))
    return lambda text: list(dict.fromkeys(by_name[name] for name in longest_first.findall(folded(text))))
