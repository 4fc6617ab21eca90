"""People who leave, and handovers (交接) of their work, for tests."""

from sqlalchemy import select, update
from sqlalchemy.orm import joinedload

from tests.members.people import enter
from tests.support.cast import account, member, unit
from tests.support.days import ago
from xiqiao.accounts.grants.queries import effective_grants, open_grants
from xiqiao.accounts.models import Account, Grant
from xiqiao.core import clock
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.lookups import one_or_404
from xiqiao.home.handovers.actions import confirm_handover, send_handover, withdraw_handover
from xiqiao.home.handovers.parts import parts_of
from xiqiao.home.handovers.queries import all_handovers, leaver_or_404
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member, PostKind
from xiqiao.members.posts.actions import take_post


def member_by_login(login):
    """Return the member who has this account."""
    statement = select(Member).join(Account, Account.member_id == Member.id).where(Account.login == login)
    return db.session.scalars(statement.options(joinedload(Member.branch))).one()


def without_password(login):
    values = {"password_hash": None, "password_changed_at": None}
    db.session.execute(update(Account).where(Account.login == login).values(**values))


def roles_of(login, on=None):
    return {grant.title for grant in effective_grants(account(login).id, on or today())} - {"党员（东一）"}


def secretary(name="温家兴"):
    """Make a member 书记 of 樵东村 since a year ago."""
    return take_post(member(name), unit("樵东村"), PostKind.SECRETARY, since=ago(400), basis="批复", by=None)


def leaver_of(login):
    return leaver_or_404(member_id=0, account_id=account(login).id)


def proposals_for(login):
    """Return the form's values that hand over everything. For somebody with several roles, it chooses nothing."""
    return {part.key: part.proposal.value for part in parts_of(leaver_of(login))}


def sent_for(login, heir, since=None):
    """Send a handover by the office, with its proposals."""
    leaver = leaver_of(login)
    ways = {part.key: part.proposal for part in parts_of(leaver)}
    values = {"since": since or today(), "basis": "调令", "by": account("lin"), "at": clock.now()}
    return send_handover(leaver, account(heir), ways, **values)


def handover_sent():
    """The clerk of 东一 is followed by 麦小苗, as soon as that is confirmed."""
    return sent_for("feng", "mai")


def handed_over(login, heir, since=None):
    sent = sent_for(login, heir, since)
    confirm_handover(sent, by=account("aan"), at=clock.now())
    return sent


def confirmed(url):
    """Confirm a handover that was sent on its page."""
    confirm_handover(one_or_404(all_handovers(), int(url.rpartition("/")[2])), by=account("aan"), at=clock.now())


def withdraw(handover):
    return withdraw_handover(handover, by=account("aan"), at=clock.now())


def held(role, login):
    return open_grants(Grant.role == role, Grant.account_id == account(login).id)[0]


def die(login):
    enter(member_by_login(login), FactKind.DIED, today().isoformat())


def elect(office, name, on=None):
    """Enter the election of a 书记 of 樵东村, and return the URL to which it leads."""
    return office.fill_in("/units/3/term", began_on=on or today(), basis="西樵委〔2026〕9号", secretary=name).location
