"""The warning beside a code whose URL a phone at home cannot open."""

import pytest
from jinja2 import Environment, FileSystemLoader

from xiqiao.core.display.qr_codes import is_bare_ip, is_loopback


@pytest.mark.parametrize(
    ("host", "goes_home", "warning"),
    [
        ("192.168.1.20:5000", True, "IP 地址"),
        ("[fd00::20]:5000", True, "IP 地址"),
        ("127.0.0.1:5000", True, "服务器本机"),
        ("dangjian.example", True, ""),
        ("192.168.1.20:5000", False, ""),
    ],
)
def test_warning_about_an_unreachable_url_depends_on_its_host(pytestconfig, host, goes_home, warning):
    templates = Environment(loader=FileSystemLoader(pytestconfig.rootpath / "templates"), autoescape=True)
    templates.filters.update(is_bare_ip=is_bare_ip, is_loopback=is_loopback)

    shown = templates.get_template("ui/badges.html").module.unreachable_notice(f"http://{host}/c/x", goes_home).strip()

    assert warning in shown if warning else not shown
