"""Photographs that come with a new report: check them, keep them after a refused form, and attach them."""

from collections.abc import Sequence
from typing import Any

from flask_login import current_user

from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.chosen import inspect_chosen, receipts_in
from xiqiao.files.store import store_unlogged
from xiqiao.files.uploads import Received
from xiqiao.matters.models import Matter
from xiqiao.matters.settings import MOST_FILES


def inspect_photographs() -> list[Received]:
    """Validate the uploaded photographs. Call this before any write, since it is slow."""
    return inspect_chosen("photo", limit=MOST_FILES)


def photograph_values(received: Sequence[Received], send_to: str) -> dict[str, Any]:
    """Return the template values for the photograph field.

    After a refused form, photographs that were uploaded in advance are kept. Photographs that came with the form must
    be chosen again, since browsers clear file inputs.
    """
    sent_names = receipts_in("photo")
    sent_before = [name for name, photograph in zip(sent_names, received, strict=False) if photograph.inspected]
    to_choose_again = [photograph.name for photograph in received[len(sent_names) :] if photograph.inspected]
    return {"sent_before": sent_before, "to_choose_again": to_choose_again, "send_to": send_to, "most": MOST_FILES}


def add_photographs(matter: Matter, received: Sequence[Received]) -> Matter:
    """Attach the photographs to a new report, and return the report. Raises RuleBroken for an invalid file."""
    by = current_user if current_user.is_authenticated else None
    for photograph in received:
        if photograph.inspected is None:
            raise RuleBroken(
                f"照片“{photograph.name}”没有收下：{photograph.error}其他内容都还在，照片请重新选，或不选直接提交。"
            )
        matter.files.append(store_unlogged(photograph.inspected, photograph.name, by=by, at=now()))
    return matter
