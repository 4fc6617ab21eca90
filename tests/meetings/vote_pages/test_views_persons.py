"""A vote on a person knows whom it is about, asks when it was too soon, and leads on to the register."""

import re
from datetime import timedelta

import pytest

from tests.actions import confirm
from tests.cast import member
from tests.meetings.conftest import loaded
from tests.meetings.vote_pages.conftest import take, url
from tests.meetings.votes import polled
from tests.members.people import still_on_probation
from xiqiao.core.db import db
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.votes.deciding import take_vote
from xiqiao.meetings.votes.voting import CandidateResult

EARLY = "麦小苗的预备期到"


def as_final(key):
    meeting = loaded(key)
    meeting.sitting.ends_at = meeting.sitting.starts_at + timedelta(hours=1)
    meeting.sitting.items[0].text = "讨论了。"
    meeting.sitting.place, meeting.chair_name, meeting.recorder_name = "党群服务站", "温家兴", "冯月好"
    db.session.commit()
    confirm(loaded(key), Confirmation.PAPER, signed_on=meeting.day)


@pytest.fixture
def finalise(in_db):
    return lambda key: in_db(lambda: as_final(key))


def follow(person, page, word):
    """The form to which the link of this word leads."""
    found = re.search(rf'href="([^"]+)"(?:(?!</a>).)*{word}(?:</span>)?</a>', page.html, re.DOTALL)
    return person.open(found.group(1).replace("&amp;", "&"))


def test_转正_is_of_the_only_one_on_probation_and_asks_when_the_time_is_not_up(visitor, key, many, in_db, finalise):
    in_db(still_on_probation)
    feng = visitor("feng")
    page = feng.open(url(key, "confirmation"))
    assert EARLY in page
    refused = feng.submit(page, url(key, "confirmation"), status=422, in_favour=str(many))
    assert "会上确实表决了的，勾选后再保存" in refused
    assert "请写明是谁" in feng.submit(refused, url(key, "confirmation"), status=422, member_id="0")
    assert "请写明是谁" not in feng.submit(refused, url(key, "confirmation"), member_id="0", subject="转正", against=1)
    feng.submit(refused, url(key, "confirmation"), status=303, is_early="y")
    assert "勾选后再保存" in feng.fill_in(f"/meetings/{key}/votes/1/edit", status=422, is_early=None)
    (vote,) = in_db(lambda: [(each.subject, each.person_name) for each in loaded(key).votes])
    assert vote == ("麦小苗转为正式党员", "麦小苗")
    finalise(key)
    page = feng.open(f"/meetings/{key}")
    assert "报上级党委批准麦小苗转正" in page
    assert "《中国共产党章程》第七条" in page
    form = follow(feng, page, "登记转正")
    assert "支部党员大会" in form or "十一月党员大会" in form
    assert "登记转正" not in visitor("mai").open(f"/meetings/{key}"), "it is the branch's to do"


def test_the_form_tells_nothing_of_a_member_whom_it_does_not_offer(visitor, key, in_db):
    in_db(still_on_probation)
    with in_db:
        lines = {line.name: line for line in loaded(key).attendance}
        lines["麦小苗"].standing, lines["何炳坤"].standing = lines["何炳坤"].standing, lines["麦小苗"].standing
        member_id = lines["麦小苗"].member_id
        lines["李丽华"].standing = lines["何炳坤"].standing
    feng, address = visitor("feng"), url(key, "confirmation")
    assert EARLY not in feng.post(address, status=422, member_id=str(member_id))
    assert "member_id" not in feng.open(address).form(address)["fields"], "of two, nobody is chosen"


def test_接收_leads_to_the_form_of_the_register_with_the_name_in_it(visitor, key, many, in_db, finalise):
    feng = visitor("feng")
    ballot = {"method": "secret_ballot", "subject": "", "in_favour": many}
    take(feng, key, "admission", introducers="李丽华", **ballot)
    take(feng, key, "admission", person_name="陈暂缓", is_deferred="y", **ballot)
    finalise(key)
    page = feng.open(f"/meetings/{key}")
    assert ("入党介绍人：李丽华" in page, "批准接收陈暂缓" in page) == (True, False)
    form = follow(feng, feng.open(f"/meetings/{key}"), "登记党员")
    action = f"/members/enrol/{in_db(lambda: loaded(key).unit_id)}"
    fields = form.form(action)["fields"]
    assert (fields["name"], fields["joined"]) == ("黄示例", in_db(lambda: loaded(key).day.isoformat()))
    feng.submit(form, action, status=303, sex="female")
    assert "批准后登记为预备党员" not in feng.open(f"/meetings/{key}")


def elect(key, *names, failed=(), subject="选举委员"):
    meeting = loaded(key)
    count = sum(line.is_entitled_to_elect for line in meeting.attendance)
    candidates = [
        *(CandidateResult(name, count, 0, 0) for name in names),
        *(CandidateResult(name, 0, count, 0) for name in failed),
    ]
    take_vote(meeting, **polled("election", subject=subject, seats=len(candidates), candidates=candidates), by=None)


def test_who_was_elected_is_led_to_the_posts(visitor, key, in_db, finalise):
    in_db(lambda: elect(key, "郭美玲", subject="选举党代表"))
    in_db(lambda: elect(key, "郭美玲", subject="选举出席镇党代会人选"))
    in_db(lambda: elect(key, "何炳坤", "温家兴", failed=["黄国权"], subject="党员代表补选委员"))
    finalise(key)
    steps = visitor("feng").open(f"/meetings/{key}")
    assert [f"{name}当选：" in steps for name in ("温家兴", "郭美玲", "黄国权")] == [True, False, False], (
        "an old post is no entry"
    )
    form = follow(visitor("feng"), visitor("feng").open(f"/meetings/{key}"), "登记任职")
    fields = next(each["fields"] for each in form.document.forms if "member_id" in each["fields"])
    chosen = in_db(lambda: member("何炳坤").id)
    assert (fields["member_id"], fields["kind"]) == (str(chosen), "committee_member")


def test_a_new_committee_is_registered_on_one_page(visitor, key, in_db, finalise):
    in_db(lambda: elect(key, "温家兴", "黄国权", "郭美玲"))
    finalise(key)
    feng = visitor("feng")
    form = follow(feng, feng.open(f"/meetings/{key}"), "登记换届")
    action = f"/units/{in_db(lambda: loaded(key).unit_id)}/term"
    assert form.form(action)["fields"]["committee_member"] == "黄国权、郭美玲"
    feng.submit(form, action, status=303)
    assert "支部委员会换届的先登记" not in feng.open(f"/meetings/{key}")


def test_the_new_committee_elects_its_secretary(visitor, hold, in_db, finalise):
    key, feng = hold("东一", kinds=("committee_meeting",), headings=["选举书记"]), visitor("feng")
    assert "选举书记、副书记" in feng.open(f"/meetings/{key}/votes/new")
    assert "选举书记、副书记" not in feng.open(f"/meetings/{key}/minutes"), "a committee does this once a term"
    page, count = feng.open(url(key, "officers")), in_db(lambda: len(loaded(key).attendance))
    assert "应到委员" in page
    feng.submit(page, url(key, "officers"), status=303, subject="选举书记", seats=1, candidates=f"罗耀祥 {count} 0 0")
    finalise(key)
    page = feng.open(f"/meetings/{key}")
    assert "罗耀祥当选：报上级党组织" in page
    form = follow(feng, page, "登记任职")
    assert next(each["fields"]["kind"] for each in form.document.forms if "member_id" in each["fields"]) == "secretary"


def test_接收_is_voted_on_one_by_one(visitor, key, many, in_db, votes):
    feng, ballot = visitor("feng"), {"method": "secret_ballot", "subject": "", "in_favour": many}
    for both in ("王小明、陈美美", "王小明 陈美美", "王小明，陈美美"):
        refused = take(feng, key, "admission", status=422, **ballot | {"person_name": both})
        assert "这里只写一个人" in refused, both
    assert votes() == []
    take(feng, key, "admission", **ballot | {"person_name": "冯 月 好同志"})
    assert len(votes()) == 1
