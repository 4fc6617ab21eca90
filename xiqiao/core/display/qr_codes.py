"""Template filters for addresses that are shown as QR codes."""

from ipaddress import ip_address
from urllib.parse import urlsplit

import segno


def qr(address: str) -> str:
    """Return the QR code of an address as a data URI, so that no other server learns the address.

    Its background is white, since some apps darken pages.
    """
    return segno.make(address, micro=False).svg_data_uri(scale=3, light="#fff")


def is_bare_ip(address: str) -> bool:
    """Return whether the address names its host by number, which seldom opens on mobile data and stops WeChat."""
    try:
        ip_address(urlsplit(address).hostname or "")
    except ValueError:
        return False
    return True


def is_loopback(address: str) -> bool:
    """Return whether the address is a loopback one, which is useless in a QR code."""
    return urlsplit(address).hostname in ("127.0.0.1", "localhost", "::1")
