"""换届 is one page: the day, the approval, and the names of the new committee as it lists them."""

from datetime import date

from sqlalchemy import func, select

from tests.members.helpers import BRANCH
from tests.members.people import appoint, enrol, enter
from tests.support.cast import member, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.members.facts import FactKind
from xiqiao.members.models import COMMITTEE, Member, Post, PostKind
from xiqiao.members.posts.holders import proposed_committee
from xiqiao.organisation.models import Term

PATH = f"/units/{BRANCH}/term"
BEFORE = date(2026, 3, 1)


def send_term(person, status=303, **names):
    values = {"began_on": str(today()), "basis": "西樵委〔2026〕88号", **names}
    return person.fill_in(PATH, status=status, **values)


def committee(stored, on):
    """Who holds what in the branch on a day, and since when."""
    posts = select(Post).where(Post.unit_id == BRANCH, Post.since <= on, func.coalesce(Post.until, on) >= on)
    names = {member.id: member.name for member in stored(select(Member))}
    return {(post.kind.label, names[post.member_id], post.since) for post in stored(posts)}


def test_new_term_keeps_the_posts_of_reelected_holders_and_ends_the_others(visitor, stored):
    # As approvals list them: the 书记 once more among the 委员, and names of two characters drawn apart.
    send_term(
        visitor("feng"),
        organisation_officer="黄国权",
        publicity_officer="",
        secretary="温家兴同志",
        due_on="2099-1-1",
        committee_member="温家兴（兼）、李 丽 华 同志，郭美玲（女）同志",
    )
    assert committee(stored, today()) == {
        ("书记", "温家兴", BEFORE),
        ("组织委员", "黄国权", today()),
        ("委员", "李丽华", today()),
        ("委员", "郭美玲", today()),
    }
    assert set(stored(select(Post.left_basis).where(Post.until == ago(1)))) == {"西樵委〔2026〕88号"}
    assert stored(select(Term.basis).where(Term.due_on == date(2099, 1, 1))) == ["西樵委〔2026〕88号"]


def test_refused_term_form_keeps_its_input_and_saves_nothing(visitor, stored):
    old_committee, person = committee(stored, today()), visitor("lin")
    for names, sentence in [
        ({"secretary": "王大明"}, "没有认出来：王大明（名册里没有）。"),
        ({"secretary": "温家兴、黄国权"}, "书记只能有一人。"),
        ({"committee_member": "区文杰"}, "区文杰（名册里没有）"),
        ({"committee_member": "麦小苗"}, "预备党员没有表决权"),
        ({"began_on": "2026-3-1"}, "当选日期应在上一届"),
    ]:
        response = send_term(person, status=422, publicity_officer="郭美玲", **names)
        assert sentence in response, names
        assert response.form(PATH)["fields"]["publicity_officer"] == "郭美玲", names
    assert committee(stored, today()) == old_committee
    assert len(stored(select(Term).where(Term.unit_id == BRANCH))) == 1


def test_new_term_is_refused_while_a_post_ends_after_the_election(visitor, stored):
    (key,) = stored(select(Post.id).where(Post.unit_id == BRANCH, Post.kind == PostKind.PUBLICITY_OFFICER))
    lin = visitor("lin")
    lin.fill_in(f"/posts/{key}/end", until=ago(-40), basis="批复")
    assert "李丽华的免职日期在当选以后" in send_term(lin, status=422, publicity_officer="郭美玲")
    lin.fill_in(f"/posts/{key}/end", until=today())
    send_term(lin, publicity_officer="郭美玲")
    assert stored(select(Post.left_basis).filter_by(id=key, until=today())) == ["批复"]


def test_term_form_resolves_an_ambiguous_name_to_the_current_post_holder(in_db, visitor, stored):
    in_db(lambda: [enrol("温家兴", short="东一"), enrol("黄国权", short="东一")])
    send_term(visitor("lin"))
    assert ("书记", "温家兴", BEFORE) in committee(stored, today())
    assert "黄国权" in send_term(visitor("lin"), status=422, secretary="黄国权")


def test_term_form_is_prefilled_with_those_elected_in_the_minutes(visitor):
    """Those who held a post keep it, and who is new is 委员 until the committee has met."""
    page = visitor("feng").open(f"{PATH}?name=李丽华、黄国权、温家兴&on=2026-12-18&basis=党员大会")
    fields = page.form(PATH)["fields"]
    assert [fields[kind.value] for kind in COMMITTEE] == ["", "", "", "李丽华", "", "黄国权、温家兴"]
    assert (fields["began_on"], fields["basis"]) == ("2026-12-18", "党员大会")


def test_proposed_committee_recognises_a_holder_whose_name_includes_a_birth_month(context):
    names = proposed_committee(unit("东一"), member("温家兴").display_name)
    assert (names["secretary"], names["committee_member"]) == ("温家兴", "")


def test_lapsed_post_does_not_continue_into_the_new_term(in_db, visitor, stored):
    in_db(lambda: enter(member("温家兴"), FactKind.DISCIPLINARY_PROBATION, "2026-03-05", "2026-04-05"))
    in_db(lambda: enter(member("罗耀祥"), FactKind.DIED, "2026-04-05"))
    lin = visitor("lin")
    assert "罗耀祥已去世" in send_term(lin, status=422, organisation_officer="罗耀祥")
    send_term(lin, secretary="温家兴")
    assert committee(stored, today()) == {("书记", "温家兴", today()), ("宣传委员", "李丽华", BEFORE)}


def test_term_form_of_a_party_group_has_no_committee_fields(visitor):
    assert "secretary" not in visitor("lin").open("/units/15/term").form("/units/15/term")["fields"]


def test_withdrawing_a_term_restores_the_previous_term_and_posts(visitor, stored):
    old_committee, lin = committee(stored, today()), visitor("lin")
    send_term(lin, secretary="黄国权", publicity_officer="")
    withdrawal = f"{PATH}/withdrawal"
    stale = lin.open(withdrawal)
    lin.fill_in(withdrawal)
    assert "换届又有变动" in lin.submit(stale, withdrawal, status=422)
    assert committee(stored, today()) == old_committee
    (term,) = stored(select(Term).where(Term.unit_id == BRANCH))
    assert (term.began_on, term.ended_on) == (BEFORE, None)
    assert set(stored(select(Post.left_basis).where(Post.unit_id == BRANCH))) == {""}


def test_term_form_is_prefilled_with_all_current_post_holders(context):
    enter(member("罗耀祥"), FactKind.DIED, "2026-04-05")
    appoint(member("黄国权"), PostKind.PUBLICITY_OFFICER)
    assert "|".join(proposed_committee(unit("东一"), "").values()) == "温家兴|||李丽华、黄国权||"


def test_future_term_also_ends_posts_that_have_not_yet_begun(in_db, lin, stored):
    in_db(lambda: appoint(member("黄国权"), PostKind.DEPUTY_SECRETARY, ago(-2)))
    send_term(lin, began_on=ago(-3))
    assert stored(select(Post.until).filter_by(kind="deputy_secretary")) == [ago(-2)]
