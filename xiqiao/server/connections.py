"""Connections of the web server, of which only a limited number may be idle.

A browser leaves up to six connections open after a page. waitress would keep them for two minutes and then, at its
limit, accept nobody. It also looks at each of them in every turn of its loop.
"""

import time
from typing import Any, override

from waitress.channel import HTTPChannel

#: Idle connections that a process keeps. Opening one anew costs a browser one round trip.
MOST_IDLE = 150
#: Seconds after which a download that takes no byte is cut off. waitress would keep its thread for ever.
STALLED_SECONDS = 120


class Connection(HTTPChannel):  # type: ignore[misc]  # waitress has no types
    """Connection that makes room for itself by closing those that have been idle longest."""

    def __init__(self, server: Any, *arguments: Any, **keywords: Any) -> None:
        if len(server.active_channels) >= MOST_IDLE:
            idle = [other for other in server.active_channels.values() if other.is_idle]
            for other in sorted(idle, key=lambda other: other.last_activity, reverse=True)[MOST_IDLE:]:
                other.will_close = True
        super().__init__(server, *arguments, **keywords)

    @override
    def writable(self) -> bool:
        """Cut off a stalled download. waitress calls this in every turn of its loop."""
        if self.requests and self.total_outbufs_len and time.time() - self.last_activity > STALLED_SECONDS:
            self.handle_close()
        return bool(super().writable())

    @property
    def is_idle(self) -> bool:
        """Return whether no request is being received or handled, and no response is being sent."""
        return self.request is None and not (self.requests or self.total_outbufs_len or self.will_close)
