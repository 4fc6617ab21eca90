"""One key of each kind, and a probe for each that says whether it still opens anything."""

from collections.abc import Callable
from contextlib import suppress

import pyotp
from flask.testing import FlaskClient
from sqlalchemy import select

from tests.accounts.access import lend
from tests.appraisal.rounds.helpers import judge_of, loaded, office
from tests.appraisal.short import PANEL, short_round
from tests.calendar.helpers import card_path, published
from tests.matters import telling
from tests.meetings.helpers import started
from tests.rulebook.rules import set_rule
from tests.support.cast import account, member, person
from tests.support.visitor import Visitor
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.accounts.cards.actions import valid_cards
from xiqiao.accounts.sign_in import authentication
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.panel import slips
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.calendar.feeds.actions import card_feed_code, make_feed
from xiqiao.calendar.feeds.models import FeedKind
from xiqiao.calendar.models import Event
from xiqiao.calendar.replies.arrivals import door_code, is_door_code
from xiqiao.calendar.settings import REPLIES_BY_CLERK_CARD, REPLIES_SHOWN
from xiqiao.core.app import Intranet
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http.ids import code_for
from xiqiao.core.roles import Role
from xiqiao.demo.township import PASSWORD
from xiqiao.matters.settings import PUBLIC_FORM
from xiqiao.meetings.records.phone_uploads import open_upload
from xiqiao.resources.models import Route
from xiqiao.resources.routes.views import CODE_PURPOSE, NO_NONCE

CLERK, JUDGE = "feng", PANEL[0]


def issue_own_slip(login: str = JUDGE) -> str:
    """Let a judge of round 1 issue a slip, and return its path. It needs a `PUBLIC_URL`."""
    set_rule(SCORES_OUTSIDE, True)
    round_ = loaded(1)
    judge = judge_of(round_, login)
    slips.issue_slip(judge, by=account(login), at=now())
    return f"/judge-slips/{slips.code_of(slips.valid_slip(judge))}"


def guest_login() -> str:
    return loaded(1).judges[-1].account.login


def issue_guest_slip() -> str:
    """Issue a slip to the guest of round 1, and return its path."""
    round_ = loaded(1)
    guest = round_.judges[-1]
    slips.issue_slip(guest, **office())
    return f"/judge-slips/{slips.code_of(slips.valid_slip(guest))}"


def issue_feed(login: str = CLERK) -> str:
    return f"/feeds/{make_feed(FeedKind.TOWN, unit=None, theme=None, by=account(login), at=now()).code}.ics"


class Keyring:
    """The keys of a clerk, a judge, a guest, a member and the public. "in" and "out" name the two servers."""

    def __init__(self, intranet: Intranet, public: Intranet) -> None:
        self.intranet, self.public = intranet, public
        self.probes: dict[str, Callable[[], bool]] = {}
        self.browsers: list[Visitor] = []
        with intranet.app_context():
            short_round(Guest("何佩珊", None))
            self.event_uid = published(wants_reply=True).uid
        self._add_account_keys()
        self._add_card_keys()
        self._add_judges_slips()
        self._add_public_codes()
        self._cookies = [dict(browser.client._cookies) for browser in self.browsers]

    def ended(self) -> set[str]:
        """Return the names of the keys that open nothing now. Each browser has the cookies of the beginning."""
        for browser, cookies in zip(self.browsers, self._cookies, strict=True):
            browser.client._cookies = dict(cookies)
        return {name for name, works in self.probes.items() if not works()}

    def _browser(self, server: Intranet, login: str = "") -> Visitor:
        browser = Visitor(server)
        if login:
            browser.sign_in_as(login)
        self.browsers.append(browser)
        return browser

    def _add_page(self, name: str, browser: Visitor, path: str, containing: str = "") -> None:
        self.probes[name] = lambda: _opens(browser.client, path, containing)

    def _add_check(self, name: str, check: Callable[[], object]) -> None:
        """Add a key that is tried without a page, since the page would use it up. It may raise RuleBroken."""

        def works() -> bool:
            with self.intranet.test_request_context(), suppress(RuleBroken):
                return bool(check())
            return False

        self.probes[name] = works

    def _add_activation_slip(self, name: str, holder: str, issuer: str) -> None:
        with self.intranet.app_context():
            code, _ = issue_slip(account(holder), by=person(issuer), at=now())
            db.session.commit()
        self._add_check(name, lambda: authentication.usable_slip(code, now()))

    def _add_account_keys(self) -> None:
        with self.intranet.app_context():
            judge = account(JUDGE)
            judge.password_hash = account(CLERK).password_hash
            secret = judge.totp_secret = pyotp.random_base32()
            lend(by=CLERK, to="gu")
            feed = issue_feed()
            db.session.commit()
            upload = f"/u/{open_upload(started('东一'), by=account(CLERK), at=now()).code}"
            db.session.commit()
        self._add_check("clerk.password", lambda: authentication.check_password(CLERK, PASSWORD, now()))
        self._add_check("judge.password", lambda: authentication.check_password(JUDGE, PASSWORD, now()))
        self._add_check("judge.factor", lambda: _passes_second_factor(pyotp.TOTP(secret).at(now())))
        self._add_check("her.loan", lambda: Role.RECORDER in person("gu").roles)
        self._add_activation_slip("clerk.slip", CLERK, issuer="axi")
        self._add_activation_slip("judge.act.slip", JUDGE, issuer="axi")
        self._add_activation_slip("slip.she.issued", "hebo", issuer=CLERK)
        self._add_page("clerk.session", self._browser(self.intranet, CLERK), "/me/password")
        self._add_page("judge.session", self._browser(self.intranet, JUDGE), "/me/password")
        self._add_page("feed.in", self._browser(self.intranet), feed)
        self._add_page("feed.out", self._browser(self.public), feed)
        self._add_page("upload", self._browser(self.intranet), upload)
        members_phone = self._browser(self.intranet)
        members_phone.fill_in("/sign-in", login="mai", password=PASSWORD, remember="y")
        self._add_page("member.stays", members_phone, "/me/password")

    def _add_card_keys(self) -> None:
        with self.intranet.app_context():
            set_rule(REPLIES_SHOWN, True)
            set_rule(REPLIES_BY_CLERK_CARD, True)
            path = card_path("冯月好")
            [card] = valid_cards([member("冯月好").id]).values()
            remembered, feed = f"/c/{card.id}", f"/feeds/cards/{card_feed_code(card)}.ics"
            db.session.commit()
        for side, server in (("in", self.intranet), ("out", self.public)):
            self._add_page(f"card.{side}", self._browser(server), path)
            phone = self._browser(server)
            phone.fill_in(path, f"{path}/remembrance")
            self._add_page(f"remembered.{side}", phone, remembered)
        self._add_page("replies.for.others", phone, f"/p/{self.event_uid}", containing='/replies"')
        self._add_page("card.feed", self._browser(self.public), feed, containing="BEGIN:VEVENT")  # else it is empty

    def _add_judges_slips(self) -> None:
        with self.intranet.app_context():
            paths = {"own.slip": issue_own_slip(), "guest": issue_guest_slip()}
            db.session.commit()
        self.judges_phone = self._add_judges_slip("own.slip", paths["own.slip"])
        self._add_judges_slip("guest", paths["guest"])

    def _add_judges_slip(self, name: str, path: str) -> Visitor:
        phone = self._browser(self.public)
        phone.fill_in(path)
        self._add_page(f"{name}.session", phone, "/sheets/day")
        self._add_page(f"{name}.rescan", phone, path)
        return phone

    def _add_public_codes(self) -> None:
        with self.intranet.app_context():
            set_rule(PUBLIC_FORM, True)
            event = select(Event).filter_by(uid=self.event_uid)
            door = door_code(db.session.scalars(event).one())
            paths = {
                "notice": f"/p/{self.event_uid}",
                "station": f"/s/{telling.code_of()}",
                "receipt": telling.receipt_url(telling.reported()),
                "route": f"/r/{code_for(CODE_PURPOSE, db.session.scalar(select(Route.id)), NO_NONCE)}",
            }
            db.session.commit()
        for name, path in paths.items():
            self._add_page(name, self._browser(self.public), path)
        self._add_check("door", lambda: is_door_code(db.session.scalars(event).one(), door))


def _opens(client: FlaskClient, path: str, containing: str) -> bool:
    response = client.get(path)
    return response.status_code == 200 and containing in response.text


def _passes_second_factor(code: str) -> bool:
    """Try the judge's code, as the step after the password does. Nothing is committed."""
    judge = account(JUDGE)
    if not judge.totp_secret or not authentication.is_open_to(judge, now()):
        return False
    authentication.use_one_time_code(judge, code, now())
    return True
