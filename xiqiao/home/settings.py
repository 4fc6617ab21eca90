"""Time limits of the dashboard, of 全镇概览 and of 交接."""

from datetime import timedelta

#: Time within which a 交接 can be undone, and for which the successor's dashboard shows it.
WITHDRAWN_WITHIN = timedelta(days=7)
#: Time before the end of a role at which its holder is reminded. `account_dashboard` writes it out as 两周.
ROLE_ENDS_WITHIN = timedelta(days=14)
