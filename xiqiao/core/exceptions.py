"""Exceptions with which actions refuse, and helpers that raise or collect them. People read their sentences."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any


class RuleBroken(Exception):
    """Refusal of an action, as a plain Chinese sentence, with the name of the form field that it is about."""

    def __init__(self, sentence: str, field: str | None = None) -> None:
        super().__init__(sentence)
        self.sentence = sentence
        self.field = field


class SeveralBroken(RuleBroken):
    """Several refusals of one action. A form shows each beside its field."""

    def __init__(self, broken: Sequence[RuleBroken]) -> None:
        super().__init__("".join(error.sentence for error in broken))
        self.broken = broken


class VersionConflict(RuleBroken):
    """Error for a form whose record was changed by somebody else after the form was rendered."""

    def __init__(self) -> None:
        super().__init__("有人在您打开页面之后改过，这次没有办。请看清现在的情况再办。")


class OutdatedPage(VersionConflict):
    """Refusal of a button whose page showed an earlier state. The page at `present_url` shows the present one."""

    def __init__(self, present_url: str = "", sentence: str = "") -> None:
        super().__init__()
        self.sentence = sentence or self.sentence
        self.present_url = present_url


class Busy(Exception):
    """Error for a writer whose turn did not come in time. The person may simply try again."""


def required_text(text: str, sentence: str, field: str = "reason") -> str:
    """Return the text without spaces around it. Raises RuleBroken with the sentence if nothing is left.

    Most such texts are reasons, so the error is shown beside the field `reason` unless `field` names another.
    """
    if not text.strip():
        raise RuleBroken(sentence, field)
    return text.strip()


def refuse(why_not: str | None, field: str | None = None) -> None:
    """Raise RuleBroken with the sentence, if there is one."""
    if why_not:
        raise RuleBroken(why_not, field)


def refuse_all(errors: Iterable[RuleBroken]) -> None:
    """Raise these refusals as one, if there are any."""
    broken = list(errors)
    if broken:
        raise SeveralBroken(broken) if len(broken) > 1 else broken[0]


def refusals(*actions: Callable[[], Any]) -> Iterator[RuleBroken]:
    """Run each action and yield the refusals."""
    for action in actions:
        try:
            action()
        except RuleBroken as error:
            yield error


def refusal_of(action: Callable[..., Any], *arguments: Any) -> str:
    """Run a check; return its refusal, or "" if it passed."""
    try:
        action(*arguments)
    except RuleBroken as error:
        return error.sentence
    return ""
