"""Names and addresses of this computer."""

import ipaddress
import os
import socket


def is_loopback_host(host: str) -> bool:
    """Return whether the host is `localhost` or a loopback address, also one of IPv4 that is written as IPv6."""
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return host == "localhost"
    return bool((getattr(address, "ipv4_mapped", None) or address).is_loopback)


def why_not_listen(host: str, port: int | str) -> str | None:
    """Return the system's reason if no server can listen on this address."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
        if os.name != "nt":  # there the option would allow a port that is taken
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, int(port)))
        except (OSError, ValueError, OverflowError) as error:
            return str(error)
    return None
