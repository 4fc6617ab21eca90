"""Signals for features that this package may not import."""

from blinker import Signal

account_edited = Signal("An account has a new name, unit or member. The sender is the account.")
account_reset = Signal("Somebody else may have the keys of an account, which is the sender. It passes `by` and `at`.")
