"""Accounts, sessions, activation slips and grants.

An account is opened by the system administrator, activated by a printed one-time slip, and given roles by the
security administrator; the audit administrator reads what both did. These three have no other role; the
office may let one person be both system and security administrator (`settings.py`).
"""
