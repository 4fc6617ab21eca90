"""Released hooks that are now signals or direct calls. Only names.txt leads here."""

from collections.abc import Callable

from xiqiao.accounts.models import Account
from xiqiao.accounts.signals import account_edited
from xiqiao.core.authority import Person
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.workflow import content
from xiqiao.resources.models import Place
from xiqiao.resources.signals import place_edited

_place_hooks: list[object] = []


def register_account_hook(hook: Callable[[Account], None]) -> None:
    account_edited.connect(hook, weak=False)


def run_account_hooks(account: Account) -> None:
    account_edited.send(account)


def register_place_hook(hook: Callable[[Place, Person | None], None]) -> None:
    if hook not in _place_hooks:
        _place_hooks.append(hook)
        place_edited.connect(lambda place, by: hook(place, by), weak=False)  # a hook may name `by` differently


def run_place_hooks(place: Place, by: Person | None) -> None:
    place_edited.send(place, by=by)


def register_own_text_check(check: Callable[[Meeting], bool]) -> None:
    """Let a record print as its own text also if `check` says so."""
    earlier_check = vars(content)["prints_own_text"]
    vars(content)["prints_own_text"] = lambda meeting: earlier_check(meeting) or check(meeting)
