"""Table of events and the keys that they end. A key that a row does not name must go on working."""

import ast
import sqlite3
from contextlib import closing
from dataclasses import replace
from importlib import import_module
from operator import attrgetter

import pytest

from tests.accounts.access import FRESH, activate, disable, end_role, enter_today
from tests.accounts.keys import CLERK, JUDGE, Keyring, guest_login, issue_guest_slip
from tests.calendar.helpers import card_path
from tests.home.handing_over import handed_over
from tests.members.people import transfer
from tests.organisation.helpers import end
from tests.rulebook.rules import set_rule
from tests.support import engines
from tests.support.cast import account, member, person, unit
from tests.support.days import ago
from tests.support.visitor import Visitor
from xiqiao.accounts.admin.actions import enable_account, issue_slip, reset_second_factor
from xiqiao.accounts.grants.queries import grants_lent_by
from xiqiao.accounts.settings import DENGBAO_MODE
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.calendar.feeds.actions import feeds_of, revoke_feed
from xiqiao.calendar.settings import REPLIES_BY_CLERK_CARD
from xiqiao.config import ROOT
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.storage.cache import results as cached_results
from xiqiao.demo.township import PASSWORD
from xiqiao.matters.settings import PUBLIC_FORM
from xiqiao.members.facts import FactKind
from xiqiao.operations.administrators import rescue_slip

PUBLIC_URL = "https://huodong.example"
#: Each purpose of a signed code, with a key of `Keyring` that tries it. None means that the code alone opens nothing.
PURPOSES = {
    "card": "card.in",
    "card-feed": "card.feed",
    "door": "door",
    "feed": "feed.in",
    "imported event": None,  # identifies a row of a list
    "judge-slip": "guest.rescan",
    "listed record": None,  # 系统编号 of a downloaded row
    "matter_receipt": "receipt",
    "matter_station": "station",
    "paper-sheet": None,  # check digits against typing errors
    "phone_upload": "upload",
    "public_route": "route",
    "remembered-card": "remembered.in",
    "score-sheet": None,  # tells a judge's sheets apart, within her session
    "sign-in": None,  # the CSRF token of the sign-in form
}


def stored(*acts):
    """Return an event that runs these actions, each in a transaction of its own."""

    def happen(keys):
        for act in acts:
            with keys.intranet.app_context():
                act()
                db.session.commit()

    return happen


def signed_in(keys, login):
    browser = Visitor(keys.intranet)
    browser.sign_in_as(login)
    return browser


def changes_password(login):
    values = {"current": PASSWORD, "password": FRESH, "repeated": FRESH}
    return lambda keys: signed_in(keys, login).fill_in("/me/password", **values)


def uses_new_slip(keys):
    with keys.intranet.app_context():
        code, _ = issue_slip(account(CLERK), by=person("axi"), at=now())
        db.session.commit()
    assert activate(Visitor(keys.intranet), code).status == 303


def signs_out_elsewhere(login):
    return lambda keys: signed_in(keys, login).post("/me/sessions/end-others", status=303)


def is_signed_out(find_login):
    def happen(keys):
        with keys.intranet.app_context():
            account_id = account(find_login()).id
        signed_in(keys, "axi").post(f"/accounts/{account_id}/sessions/end", status=303)

    return happen


def enable(login):
    enable_account(account(login), "调回", version=account(login).version, by=account("axi"))


def withdraw_loan():
    [loan] = grants_lent_by(account(CLERK).id)
    loan.end("收回", by=account(CLERK), at=now())


def stop_feed():
    [feed] = feeds_of(account(CLERK).id)
    revoke_feed(feed, by=account(CLERK), at=now())


CARD = "card.in card.out remembered.in remembered.out replies.for.others card.feed"
HER_ROLE = "slip.she.issued her.loan replies.for.others upload"
HER_ACCOUNT = f"clerk.password clerk.session clerk.slip feed.in feed.out {HER_ROLE}"
OWN_SLIP = "own.slip.session own.slip.rescan"
GUEST = "guest.session guest.rescan"
#: Each event, what makes it happen, and the keys that it ends.
EVENTS = {
    "nothing": (stored(), ""),
    "clerk changes password": (changes_password(CLERK), "clerk.password clerk.session clerk.slip"),
    "clerk uses a new slip": (uses_new_slip, "clerk.password clerk.session clerk.slip"),
    "clerk: 在其他设备退出": (signs_out_elsewhere(CLERK), "clerk.session"),
    "clerk: 结束所有登录": (is_signed_out(lambda: CLERK), "clerk.session"),
    "clerk: 换发新卡": (stored(lambda: card_path("冯月好")), CARD),
    "clerk: 停用订阅链接": (stored(stop_feed), "feed.in feed.out"),
    "clerk: --void-password": (
        stored(lambda: rescue_slip(CLERK, "手机丢了", now(), resets_factor=True)),
        "clerk.password clerk.session clerk.slip feed.in feed.out replies.for.others",
    ),
    "clerk disabled": (stored(lambda: disable(CLERK)), HER_ACCOUNT),
    "clerk disabled, restored": (
        stored(lambda: disable(CLERK), lambda: enable(CLERK)),
        "clerk.session clerk.slip her.loan",
    ),
    "clerk's grant ended": (stored(lambda: end_role(CLERK)), HER_ROLE),
    "loan withdrawn": (stored(withdraw_loan), "her.loan"),
    "交接": (stored(lambda: handed_over(CLERK, "hebo")), HER_ROLE),
    "transfer in town": (stored(lambda: transfer(member("冯月好"), "东二")), "replies.for.others"),
    "transfer out": (stored(lambda: transfer(member("冯月好"), None, destination="外镇")), f"{HER_ACCOUNT} {CARD}"),
    "death": (stored(lambda: enter_today(CLERK, FactKind.DIED)), f"{HER_ACCOUNT} {CARD}"),
    "出党": (stored(lambda: enter_today(CLERK, FactKind.LEFT_PARTY)), f"{HER_ACCOUNT} {CARD}"),
    "停止党籍": (stored(lambda: enter_today(CLERK, FactKind.SUSPENDED)), f"{HER_ACCOUNT} {CARD}"),
    "merger": (
        stored(lambda: end(unit("东一"), unit("东二"), on=ago(1))),
        HER_ROLE,
    ),
    "judge changes password": (changes_password(JUDGE), f"judge.password judge.session judge.act.slip {OWN_SLIP}"),
    "judge: 在其他设备退出": (signs_out_elsewhere(JUDGE), "judge.session own.slip.session"),
    "judge: 结束所有登录": (is_signed_out(lambda: JUDGE), "judge.session own.slip.session"),
    "judge: 重置动态口令": (
        stored(lambda: reset_second_factor(account(JUDGE), by=account("axi"), at=now())),
        f"judge.password judge.factor judge.session {OWN_SLIP}",
    ),
    "judge: --reset-factor": (
        stored(lambda: rescue_slip(JUDGE, "手机丢了", now(), resets_factor=True)),
        f"judge.password judge.factor judge.session judge.act.slip {OWN_SLIP}",
    ),
    "judge disabled": (
        stored(lambda: disable(JUDGE)),
        f"judge.password judge.factor judge.session judge.act.slip {OWN_SLIP}",
    ),
    "judge disabled, restored": (
        stored(lambda: disable(JUDGE), lambda: enable(JUDGE)),
        "judge.session judge.act.slip own.slip.session",
    ),
    "judge signs out on the phone": (lambda keys: keys.judges_phone.fill_in("/leave", "/sign-out"), "own.slip.session"),
    "guest: 结束所有登录": (is_signed_out(guest_login), "guest.session"),
    "guest disabled": (stored(lambda: disable(guest_login())), GUEST),
    "guest: 换发": (stored(issue_guest_slip), GUEST),
    "member disabled": (stored(lambda: disable("mai")), "member.stays"),
    "round stopped": (
        lambda keys: signed_in(keys, "lin").fill_in("/rounds/1/stop", reason="点错了"),
        f"{OWN_SLIP} {GUEST}",
    ),
    "外网评分 off": (stored(lambda: set_rule(SCORES_OUTSIDE, False)), f"{OWN_SLIP} {GUEST}"),
    "扫码反映 off": (stored(lambda: set_rule(PUBLIC_FORM, False)), "station"),
    "代为回复 off": (stored(lambda: set_rule(REPLIES_BY_CLERK_CARD, False)), "replies.for.others"),
    "等保模式 on": (stored(lambda: set_rule(DENGBAO_MODE, True)), ""),
}


@pytest.fixture
def keys(app, settings, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", PUBLIC_URL)
    public = engines.test_app(replace(settings, public=True, public_url=PUBLIC_URL))
    yield Keyring(app, public)
    with public.app_context():
        db.engine.dispose()


@pytest.mark.sweep
@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
@pytest.mark.parametrize("part", [slice(1), slice(1, None)], ids=["first", "others"])
def test_each_event_ends_exactly_its_keys(keys, settings, part):
    assert set(PURPOSES.values()) - {None} <= keys.probes.keys()
    wrong_keys = {}
    with closing(sqlite3.connect(settings.sqlite_path)) as database, closing(sqlite3.connect(":memory:")) as before:
        database.backup(before)
        for event, (happen, names) in [*EVENTS.items()][part]:
            happen(keys)
            if difference := keys.ended() ^ set(names.split()):
                wrong_keys[event] = difference
            before.backup(database)
            cached_results.clear()
    assert wrong_keys == {}


def signed_purposes():
    """Yield the first argument of each call of `code_for`, which must be a constant."""
    for path in (ROOT / "xiqiao").rglob("*.py"):
        source = path.read_text("utf-8")
        if "code_for(" not in source or "def code_for(" in source:
            continue
        module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Call) and ast.unparse(node.func).split(".")[-1] == "code_for":
                purpose = (
                    node.args[0] if node.args else next(each.value for each in node.keywords if each.arg == "purpose")
                )
                yield purpose.value if isinstance(purpose, ast.Constant) else attrgetter(ast.unparse(purpose))(module)


def test_every_purpose_of_a_signed_code_is_listed():
    assert set(signed_purposes()) == PURPOSES.keys()
