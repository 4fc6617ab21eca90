"""The step 手机在外面打开: a request for the district, and then a code to try."""

from tests.rulebook.rules import set_rule
from xiqiao.calendar.settings import REPLIES_SHOWN
from xiqiao.core.display.qr_codes import qr

PHONES = "/first-week/phones"


def test_phone_setup_page_shows_the_local_address_if_there_is_no_public_url(visitor):
    office = visitor("zhou")
    setup = office.open("/first-week")
    assert PHONES in setup
    assert setup.words.index("手机在外面打开") < setup.words.index("打印个人卡")
    page = office.open(PHONES)
    assert page.document.all("img") == []
    for words in ("（服务器的 IP 地址）:5001", "接龙", "纸质评分表", "单位的无线网"):
        assert words in page
    office.client.set_cookie("xiqiao", office.client.get_cookie("xiqiao").value, domain="192.168.1.20")
    assert "http://192.168.1.20:5001" in office.client.get(PHONES, base_url="http://192.168.1.20:5000").text


def test_phone_setup_page_shows_a_qr_code_of_the_public_url(app, visitor, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://www.district.example/xqdj/")
    (code,) = visitor("zhou").open(PHONES).document.all("img")
    assert code["src"] == qr("https://www.district.example/xqdj/privacy")


def test_phone_setup_page_says_whether_members_see_the_replies_of_their_branch(visitor, in_db):
    office = visitor("zhou")
    assert "现在<strong>关着" in office.open(PHONES)
    in_db(lambda: set_rule(REPLIES_SHOWN, True))
    assert "现在<strong>开着" in office.open(PHONES)
