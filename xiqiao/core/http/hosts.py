"""Names and addresses of this computer."""

import ipaddress


def is_loopback_host(host: str) -> bool:
    """Return whether the host is `localhost` or a loopback address, also one of IPv4 that is written as IPv6."""
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return host == "localhost"
    return bool((getattr(address, "ipv4_mapped", None) or address).is_loopback)
