"""A vote that is corrected after its notice was posted."""

from tests.matters.deciding import consulted, voted
from tests.matters.telling import done, load, posted, undone
from xiqiao.core.clock import today
from xiqiao.matters.handling.notice_warnings import notice_warning
from xiqiao.matters.handling.papers import notice_text
from xiqiao.matters.steps import next_step
from xiqiao.meetings.votes.voting import Figures

VOTE = "村民（代表）会议决议"
WRONG = Figures(100, 100, in_favour=89, against=11)
RIGHT = Figures(100, 100, in_favour=98, against=2)


def decided():
    return voted(voted(consulted()), WRONG)


def corrected(matter, figures=RIGHT):
    return voted(undone(matter, VOTE), figures)


def test_warning_lasts_until_the_notice_has_the_corrected_count(context):
    matter = decided()
    old_text = notice_text(matter)
    assert notice_warning(posted(matter, old_text)) == ""
    assert "已经撤回" in notice_warning(undone(matter, VOTE))
    assert notice_warning(voted(matter, WRONG)) == "", "the same figures again"
    assert "赞成 98 票" in notice_warning(corrected(matter))
    assert notice_warning(undone(matter, "决议公开")) == ""
    assert notice_warning(posted(matter, old_text))
    assert notice_warning(posted(undone(matter, "决议公开"), "九十八人同意")) == ""


def test_pages_warn_of_a_notice_in_any_wording_and_keep_its_text(visitor, in_db):
    with in_db:
        matter = corrected(posted(decided(), "八十九人同意"))
        notice = next_step(matter.steps)
        notice_id = notice.id
        notice.until = today()
        done(matter, notice.text)
        next_step(posted(load(1)).steps).until = today()
        done(matter)
    clerk = visitor("wen")
    for path in "", "/form", f"/steps/{notice_id}/notice":
        page = clerk.open(f"/matters/1{path}")
        assert "已经贴出的“决议公开”不会跟着改" in page
        assert "八十九人同意" in page
        assert "步骤齐全" not in page


def test_notice_without_its_fingerprint_is_refused_once_and_keeps_the_typed_values(visitor, in_db):
    with in_db:
        matter = decided()
        path, action = f"/matters/{matter.id}", f"/matters/{matter.id}/steps/{next_step(matter.steps).id}"
    wen = visitor("wen")
    page = wen.fill_in(path, action, status=409, where="祠堂门口", seen=None)
    assert (page.form(action)["fields"]["where"], page.form(action)["fields"]["seen"]) == ("祠堂门口", "")
    wen.submit(page, action, status=303)
