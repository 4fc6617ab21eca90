"""Rules for turning the note of a visit into a matter."""

from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.models import Track
from xiqiao.members.models import Visit


def refuse_without_note(visit: Visit) -> None:
    if not visit.note:
        raise RuleBroken("请先登记走访情况，写明听到的事。")


def may_copy_note(visit: Visit, track: Track) -> bool:
    """Return whether the note may be proposed as the text of a matter.

    Only a team's note and a 微实事 have the same readers, the village and the office.
    """
    return visit.unit_id is not None and track is Track.SMALL
