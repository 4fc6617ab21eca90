"""更正 of what is kept elsewhere: opened again with a reason, put right in one form, final again, and comparable."""

from datetime import date
from operator import attrgetter

from sqlalchemy import select

from tests.actions import reopen
from tests.meetings.conftest import committed, loaded, started
from tests.meetings.duties import YEAR, final
from tests.meetings.posts import of_facts
from tests.meetings.test_external_record_views import brief, save
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.external_records import correct_entry
from xiqiao.meetings.models import Meeting, MeetingVersion, Source
from xiqiao.meetings.snapshot import content_in
from xiqiao.meetings.version_differences import differences

ON = date(YEAR - 1, 5, 9)


def opened(meeting):
    reopen(loaded(meeting.id), "实到人数抄错")
    return committed(meeting)


def test_a_line_of_a_register_gets_its_first_version_when_it_is_opened_again(person):
    """As do the briefs that were entered before briefs were frozen."""
    entered = final("东一", ON, source=Source.PLATFORM, title="平台上的会")
    finalised_at = entered.finalised_at
    assert db.session.scalars(select(MeetingVersion)).all() == []
    meeting = opened(entered)
    [version] = meeting.versions
    assert (version.frozen_at, version.reopen_reason) == (finalised_at, "实到人数抄错")
    fixed = brief(title="平台上的会", expected=None, present=None, kept_at="平台编号 17")
    correct_entry(meeting, fixed, is_another=False, drawn_from=meeting.version, by=person("feng"), at=now())
    (change,) = differences(*map(content_in, committed(meeting).versions))
    assert (change.label, change.old, change.new) == ("纸质存放处", "", "平台编号 17")


def test_the_recorder_corrects_it_on_one_page_and_sees_what_changed(visitor, in_db):
    key = in_db(lambda: save(brief(title="春季大会")).id)
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}/reopening", reason="抄错")
    page = feng.open(f"/meetings/{key}")
    assert "更正并重新定稿" in page
    for absent in ("还要补齐", "提交主持人确认", "主持人已在纸质签字", "改基本情况"):
        assert absent not in page
    path = f"/meetings/{key}/entry"
    form = feng.open(path)
    assert form.html.count("（选填）") == 2, "the name and the time"
    refused = feng.submit(form, path, status=422, present="99")
    assert "实到人数不能多于应到人数" in refused
    in_db(lambda: final("东一", ON.replace(day=1)))
    assert "已经有同类的记录" in feng.submit(form, path, status=422, day=str(ON.replace(day=1)))
    assert "全文另存" in feng.post(f"/meetings/{key}/facts", **in_db(lambda: of_facts(loaded(key))))
    assert feng.open(f"/meetings/{key}/minutes", 303).location == path
    feng.submit(refused, path, status=303, present="9", expected="11", day=str(ON.replace(day=2)))
    versions = feng.open(f"/meetings/{key}/versions")
    for words in ("与第 1 版的差别", "按另存的材料登记（冯月好）", "抄错"):
        assert words in versions
    stored = attrgetter("sitting.title", "day", "expected", "present")
    assert in_db(lambda: stored(loaded(key))) == ("春季大会", ON.replace(day=2), 11, 9)
    feng.open(path, status=409)
    for other, words in ((key, "已定稿"), (in_db(lambda: started().id), "写在本系统里")):
        assert words in feng.post(f"/meetings/{other}/entry", **form.form(path)["fields"] | {"form_key": other})


def test_who_corrects_what_somebody_else_corrected_meanwhile_sees_both(visitor, in_db):
    key = in_db(lambda: opened(save(brief())).id)
    feng, path = visitor("feng"), f"/meetings/{key}/entry"
    form = feng.open(path)
    feng.submit(form, path, status=303, present="9")
    feng.fill_in(f"/meetings/{key}/reopening", reason="又抄错")
    refused = feng.submit(form, path, status=409, present="8")
    assert "刚刚改过" in refused
    assert in_db(lambda: db.session.get(Meeting, key).present) == 9


def test_a_line_of_a_register_with_one_figure_shows_that_figure(visitor, in_db):
    for name, words in (("expected", "应到 9 人"), ("present", "实到 9 人")):
        with in_db:
            key = final("东一", ON, source=Source.WORKBOOK, **{name: 9}).id
        pages = [visitor("feng").open(f"/meetings{path}") for path in (f"/{key}", f"/{key}/documents/print", "")]
        assert [(words in page, "None" in page) for page in pages] == [(True, False), (True, False), (False, False)]
    visitor("feng").fill_in(f"/meetings/{key}/reopening", reason="抄错")
    visitor("feng").fill_in(f"/meetings/{key}/entry", is_another="y")
