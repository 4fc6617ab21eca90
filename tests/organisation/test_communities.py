"""A village becomes a community, or joins one. Its papers keep the name and kind of their own day."""

import pytest

from tests.matters.telling import begun, enter, load
from tests.members.people import assert_refused
from tests.organisation.helpers import BASIS, branch, change, end
from tests.support.cast import unit
from tests.support.days import ago
from tests.support.log import log_entries
from xiqiao.core.clock import today
from xiqiao.core.dates import eve
from xiqiao.matters.handling.papers import form_papers, notice_paper, notice_text
from xiqiao.matters.models import Track
from xiqiao.organisation.mergers import why_not_merge
from xiqiao.organisation.models import UnitForm, UnitKind
from xiqiao.organisation.queries import states_of

COMMUNITY = {"kind": "community", "name": "中共西樵镇樵东社区委员会", "short_name": "樵东社区", "form": "committee"}
FIGURES = {"method": "hands", "entitled": "9", "present": "8", "in_favour": "8", "text": "同意发包方案。"}


@pytest.fixture
def edit_path(in_db):
    return f"/units/{in_db(lambda: unit('樵东村').id)}/edit"


@pytest.fixture
def posted_decision(visitor, in_db):
    """Decision of 樵东村, whose first notice was posted a month ago."""
    wen = visitor("wen")
    pond = {"unit_id": in_db(lambda: unit("樵东村").id), "listed_as": "村4", "title": "鱼塘发包", "text": "重新发包。"}
    page = wen.fill_in("/matters/new/village", **pond).location
    for days in (40, 37):
        enter(wen, 1, on=ago(days), **FIGURES)
    form = wen.open(f"{page}?on_paper=y")
    step_path = next(each["action"] for each in form.document.forms if "in_favour" in each["fields"])
    wen.submit(form, step_path, status=303, on=ago(35), **FIGURES)
    enter(wen, 1, on=ago(33), **FIGURES)
    enter(wen, 1, on=ago(32), where="村务公开栏")


def papers_of_decision():
    """Return the signer of each posted notice, the unit on each sheet of the 登记表, and its fourth heading."""
    matter = load(1)
    sheets = form_papers(matter)
    signers = [notice_paper(matter, step).blocks[-1].author for step in matter.steps if step.since]
    return signers, [sheet.blocks[1].pairs[0][1] for sheet in sheets], sheets[3].blocks[0].text


def test_papers_from_before_a_village_became_a_community_keep_its_name(posted_decision, edit_path, visitor, in_db):
    old_name, old_text = in_db(lambda: (unit("樵东村").name, notice_text(load(1))))
    office = visitor("lin")
    assert "村改社区的，要填“从哪天起变更”" in office.open(edit_path)
    office.fill_in(edit_path, since=ago(20), basis=BASIS, **COMMUNITY)
    enter(visitor("wen"), 1, on=ago(2), text="都包出去了。")
    with in_db:
        assert papers_of_decision() == (
            ["樵东村村民委员会", "樵东社区居民委员会"],
            [*[old_name] * 5, COMMUNITY["name"]],
            "（四）村民（代表）会议决议",
        )
        assert notice_text(load(1)) == old_text
        assert log_entries("unit.edited")[-1].facts["changes"]["类别"] == ["村党组织", "社区党组织"]


def test_change_of_kind_without_a_day_corrects_earlier_papers(posted_decision, edit_path, visitor, in_db):
    visitor("lin").fill_in(edit_path, **COMMUNITY)
    assert in_db(papers_of_decision) == (["樵东社区居民委员会"], [COMMUNITY["name"]] * 6, "（四）居民（代表）会议决议")


def test_forgotten_day_is_not_dropped_silently_and_can_be_added_as_the_refusal_says(edit_path, visitor, in_db):
    office = visitor("lin")
    village = {name: office.open(edit_path).form(edit_path)["fields"][name] for name in COMMUNITY}
    office.fill_in(edit_path, **COMMUNITY)
    assert "这个日期没有记下" in office.fill_in(edit_path, status=422, since=ago(20), basis=BASIS)
    office.fill_in(edit_path, **village)
    office.fill_in(edit_path, since=ago(20), basis=BASIS, **COMMUNITY)
    with in_db:
        community, former = states_of(unit("樵东社区"))
        assert (community.since, former.kind) == (ago(20), UnitKind.VILLAGE)


def test_steps_from_before_a_village_joined_a_community_keep_its_name(posted_decision, in_db):
    with in_db:
        village, community = unit("樵东村"), unit("樵园社区")
        end(village, community, on=ago(1))
        signers, names, _ = papers_of_decision()
        assert (signers, names) == (["樵东村村民委员会"], [*[village.name] * 5, community.name])
        assert unit("东一").parent_id == community.id


def test_monthly_poster_has_the_name_and_kind_of_its_month(edit_path, visitor):
    office, first_day = visitor("lin"), today().replace(day=1)
    office.fill_in(edit_path, since=first_day, basis=BASIS, **COMMUNITY)
    for on, name, body in (eve(first_day), "樵东村", "村民委员会"), (first_day, "樵东社区", "居民委员会"):
        words = office.open(f"/matters/done/{edit_path.split('/')[2]}/{on.year}/{on.month}").words
        assert f"{name}{on.month}月办了哪些事" in words
        assert f"{name}{body}" in words


def test_form_without_the_kind_keeps_it(edit_path, visitor, in_db):
    visitor("lin").fill_in(edit_path, kind=None, short_name="樵东")
    assert in_db(lambda: [state.kind for state in states_of(unit("樵东"))]) == [UnitKind.VILLAGE]


def test_only_villages_and_communities_change_their_kind(context):
    assert_refused("只有村和社区", change, unit("樵东村"), kind=UnitKind.ORGAN_BRANCH)
    assert_refused("只有村和社区", change, unit("东一"), kind=UnitKind.COMMUNITY)


def test_only_villages_and_communities_merge_across_general_branch_and_committee(context):
    small = branch("新涌村", "西樵镇", UnitKind.VILLAGE, form=UnitForm.BRANCH)
    organ = branch("机关党委", "西樵镇", UnitKind.ORGAN_BRANCH, form=UnitForm.COMMITTEE)
    village, community = unit("樵东村"), unit("樵园社区")
    assert why_not_merge(village, community) is why_not_merge(community, village) is None
    for merged, successor in (small, community), (village, small), (village, organ), (organ, village):
        assert why_not_merge(merged, successor), f"{merged.short_name} into {successor.short_name}"


def test_merger_form_says_which_units_it_offers(visitor, in_db):
    office = visitor("lin")
    village, east = (
        office.open(f"/units/{key}/end").words for key in in_db(lambda: (unit("樵东村").id, unit("东一").id))
    )
    assert ("樵园社区" in village, "只设党支部的村（社区）不能接收" in village) == (True, True)
    assert ("樵园社区" in east, "请选它下面的一个支部" in east) == (False, True)


def test_office_and_village_open_the_yearbook_of_a_merged_branch(visitor, in_db):
    with in_db:
        key = unit("东二").id
        end(unit("东二"), unit("东一"), on=ago(1))
    path = f"/meetings/books/{key}"
    for login in ("lin", "wen"):
        person = visitor(login)
        assert path in person.open(f"/units/{key}")
        assert "东二" in person.open(f"{path}/book?year={ago(1).year}")
    visitor("feng").open(path, status=403)


def test_cooperative_in_a_community_is_reviewed_by_the_communitys_organisation(edit_path, visitor, in_db):
    key = in_db(lambda: begun(Track.COOPERATIVE, "东一", listed_as="社4").id)
    office = visitor("lin")
    assert "村党组织审议" in office.open(f"/matters/{key}/form")
    office.fill_in(edit_path, **COMMUNITY)
    assert "社区党组织审议" in office.open(f"/matters/{key}/form")
