"""留痕: the append-only audit log, whose entries are chained by their hashes.

An action writes its entry in its own transaction (`audit_log`). Sensitive pages, refusals and failed sign-ins write
theirs after the request (`record_access`).
"""
