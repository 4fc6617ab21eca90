"""Ports of the servers that tests start on this computer."""

import http.client
import socket
from contextlib import closing
from random import SystemRandom

from tests.support.machine import PATIENCE
from xiqiao.core.http.hosts import why_not_listen

#: Below 32768, where the ports of outgoing connections begin: a connection could take a server's port while it starts.
#: Even numbers only, so that two pairs of ports never overlap.
_PORTS = range(20_000, 30_000, 2)


def free_port() -> str:
    """Return a free port. The next one is free too, because the launcher may start the public server on it."""
    for port in SystemRandom().sample(_PORTS, len(_PORTS)):  # not seeded, so that parallel tests get different ports
        if not (why_not_listen("127.0.0.1", port) or why_not_listen("127.0.0.1", port + 1)):
            return str(port)
    raise OSError("no port is free on 127.0.0.1")


def is_listening(port: str) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", int(port))) == 0


def status_of(port: str, path: str) -> int:
    with closing(http.client.HTTPConnection("127.0.0.1", int(port), timeout=PATIENCE)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        response.read()
        return response.status
