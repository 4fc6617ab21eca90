"""Template filters for URLs that are shown as QR codes."""

from ipaddress import ip_address
from urllib.parse import urlsplit

import segno


def qr(url: str) -> str:
    """Return the QR code of a URL as a data URI, so that no other server learns the URL.

    Its background is white, since some apps darken pages.
    """
    return segno.make(url, micro=False).svg_data_uri(scale=3, light="#fff")


def is_bare_ip(url: str) -> bool:
    """Return whether the URL names its host by number, which seldom opens on mobile data and stops WeChat."""
    try:
        ip_address(urlsplit(url).hostname or "")
    except ValueError:
        return False
    return True


def is_loopback(url: str) -> bool:
    """Return whether the URL has a loopback host, which is useless in a QR code."""
    return urlsplit(url).hostname in ("127.0.0.1", "localhost", "::1")
