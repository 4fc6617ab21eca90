"""Signals by which a feature notifies features that it may not import. Receivers run in the sender's transaction."""

from blinker import Signal

account_edited = Signal("An account has a new name, unit or member. The sender is the account.")
place_edited = Signal("A place was edited. The sender is the place, and `by` the editor or None.")
