"""A server that a test starts finds its port still free."""

import socket

from tests.support import ports


def test_free_port_and_the_next_are_never_those_of_outgoing_connections():
    assert all(int(ports.free_port()) + 1 < 32768 for _ in range(20))


def test_port_is_not_offered_if_it_or_the_next_is_taken(monkeypatch):
    free = int(ports.free_port())
    with socket.create_server(("127.0.0.1", 0)) as listener:
        taken = listener.getsockname()[1]
        monkeypatch.setattr(ports, "_PORTS", [*[taken, taken - 1] * 50, free])
        assert {ports.free_port() for _ in range(5)} == {str(free)}
