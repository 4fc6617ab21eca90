"""Correcting and withdrawing the dated facts of members."""
