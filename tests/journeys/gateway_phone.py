"""A phone that reaches only the gateway in front of a public server."""

from contextlib import closing, contextmanager
from dataclasses import replace

from tests.journeys import gateway
from tests.journeys.browser_user import PHONE, BrowserUser
from tests.journeys.helpers import ARGUMENTS
from tests.journeys.server import Server
from tests.support import engines
from tests.support.browser import chromium


@contextmanager
def phone_behind_gateway(browser, folder, story, prefix, **options):
    port = gateway.free_port()
    url = f"https://{gateway.NAME}:{port}{prefix}"
    arguments = [*ARGUMENTS, *gateway.make_certificate(folder)]
    with (
        closing(Server(replace(engines.fresh("sqlite"), public=True, public_url=url))) as server,
        gateway.running(folder, port=port, prefix=prefix, upstream=server.url),
        browser.browser_type.launch(executable_path=chromium(), args=arguments) as trusting,
    ):
        server.url = url
        with closing(BrowserUser(trusting, server, story, PHONE, has_touch=True, is_mobile=True, **options)) as user:
            yield user
