"""Hooks by which features that this package may not import follow an account's new name, unit or member."""

from collections.abc import Callable

from xiqiao.accounts.models import Account

_hooks: list[Callable[[Account], None]] = []


def register_account_hook(hook: Callable[[Account], None]) -> None:
    if hook not in _hooks:  # a process may create several applications
        _hooks.append(hook)


def run_account_hooks(account: Account) -> None:
    for hook in _hooks:
        hook(account)
