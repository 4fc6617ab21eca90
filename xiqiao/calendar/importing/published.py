"""Published events of an imported plan, which prevent its roll-back."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import select

from xiqiao.calendar.bulk.models import Act, ActEvent, ActEventState, ActKind
from xiqiao.calendar.days.texts import near_day_text
from xiqiao.calendar.events.actions import revocable_ids
from xiqiao.calendar.models import Event
from xiqiao.calendar.settings import REVOCABLE_FOR
from xiqiao.core.db import db
from xiqiao.imports.importers import split_keys
from xiqiao.imports.obstacles import Obstacle


def publication_obstacles(events: Collection[Event], at: datetime) -> list[str]:
    """Return an obstacle for each published event, with what can still be done about it.

    Those that cannot become drafts again come first, since one of them rules the roll-back out.
    """
    revocable = {event_id for portion in split_keys([*events]) for event_id in revocable_ids(portion, at)}
    bulk_ids = _ids_published_in_bulk(at - REVOCABLE_FOR) if revocable else set()

    def obstacle(event: Event) -> Obstacle:
        if event.id not in revocable:
            advice = "不能再改回草稿，请逐项取消或修改"
        elif event.id in bulk_ids:
            advice = "现在还可以点“撤回发布”，或者在“批量操作记录”里一起撤回"
        else:
            advice = "现在还可以点“撤回发布”"
        return Obstacle(f"{event.title}（{near_day_text(event)}）：已经发布，{advice}。", "event", event.id)

    return [obstacle(event) for event in sorted(events, key=lambda event: (event.id in revocable, event.day, event.id))]


def _ids_published_in_bulk(since: datetime) -> set[int]:
    is_publication = Act.kind == ActKind.PUBLISH, Act.at > since, ActEvent.state == ActEventState.DONE
    return set(db.session.scalars(select(ActEvent.event_id).join(Act).where(*is_publication)))
