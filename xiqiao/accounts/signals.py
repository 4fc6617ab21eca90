"""Signals for features that this package may not import."""

from blinker import Signal

account_edited = Signal("An account has a new name, unit or member. The sender is the account.")
