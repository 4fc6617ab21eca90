"""WSGI middleware for the proxies in front: whose forwarded headers count, and the public server's own URL."""

from collections.abc import Iterable, Sequence
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from urllib.parse import unquote_to_bytes
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

from werkzeug.middleware.proxy_fix import ProxyFix

from xiqiao.config import Settings

Networks = Sequence[IPv4Network | IPv6Network]
LOOPBACK = (ip_network("127.0.0.0/8"), ip_network("::1"))


def behind_proxies(application: WSGIApplication, settings: Settings) -> WSGIApplication:
    """Wrap the application as `gateway`, `trusted_proxies` and `public_url` ask for."""
    hops = settings.trusted_proxies or int(bool(settings.gateway))
    senders: Networks = settings.gateway_networks
    if settings.public and settings.public_url:
        application = _at_url(application, prefix=settings.public_prefix, is_secure=settings.is_secure)
        senders = senders or LOOPBACK  # it listens on the network, even where the intranet does not
    return _believing(application, hops=hops, senders=senders) if hops else application


def _believing(application: WSGIApplication, *, hops: int, senders: Networks) -> WSGIApplication:
    """Believe the forwarded headers of these senders; without any, those of everybody."""
    forwarded = ProxyFix(application, x_for=hops, x_proto=hops, x_host=hops)

    def choose(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        is_believed = not senders or _is_among(environ.get("REMOTE_ADDR", ""), senders)
        return (forwarded if is_believed else application)(environ, start_response)

    return choose


def _is_among(sender: str, networks: Networks) -> bool:
    try:
        address = ip_address(sender.removeprefix("::ffff:"))  # IPv4 on a socket of IPv6
    except ValueError:
        return False
    return any(address in network for network in networks)


def _at_url(application: WSGIApplication, *, prefix: str, is_secure: bool) -> WSGIApplication:
    """Serve under the scheme and path of `public_url`. The gateway may pass that path on, or cut it off."""
    script_name = unquote_to_bytes(prefix).decode("latin-1")  # as WSGI writes paths

    def mount(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        path = environ.get("PATH_INFO", "")
        if f"{path}/".startswith(f"{script_name}/"):
            environ["PATH_INFO"] = path.removeprefix(script_name)
        environ["SCRIPT_NAME"] = script_name
        environ["wsgi.url_scheme"] = "https" if is_secure else "http"
        return application(environ, start_response)

    return mount
