"""Readers of a pasted 接龙: its lines, and the time that it states."""
