"""Writing down what was said: items that save themselves one by one, for two recorders at once."""

from datetime import timedelta

import pytest

from tests.actions import start_record
from tests.meetings.conftest import kinds_of, loaded, outlined, task_given
from tests.meetings.ready import a_vote, ready
from xiqiao.core.clock import now, today
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.minutes import MOST_ITEMS, add_item, remove_item
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.roll_names import on_roll


@pytest.fixture
def item_of(in_db, record):
    """The nth item as it is stored now, as a plain copy."""

    def read(number):
        return dict(vars(loaded(record[0]).sitting.items[number]))

    return lambda number: in_db(lambda: read(number))


def minutes(record):
    return f"/meetings/{record[0]}/minutes"


def address(record, number):
    return f"/meetings/{record[0]}/items/{record[number]}"


def test_an_item_is_saved_by_itself_and_answers_when(visitor, record, item_of):
    feng = visitor("feng")
    page = feng.open(minutes(record))
    typed = {"title": "公报", "presenter": "何站长", "points": "甲：好。", "decision": "同意。", "is_unfinished": True}
    text = {f"item{record[1]}-{name}": value for name, value in typed.items()}
    text[f"item{record[1]}-text"] = "冯月好领学了公报。\r\n大家讨论。"
    answer = feng.submit(page, address(record, 1), htmx=True, status=200, **text)
    assert "已保存" in answer
    assert answer.response.headers["HX-Retarget"] == f"#item{record[1]}-answer"
    stored = item_of(0)
    assert stored | typed | {"text": "冯月好领学了公报。\n大家讨论。", "changed_by_name": "冯月好"} == stored
    assert f'name="item{record[1]}-version" value="{stored["version"]}"' in answer
    assert "冯月好领学了公报" in feng.open(f"/meetings/{record[0]}")


@pytest.mark.parametrize("htmx", [True, False])
def test_in_the_same_item_the_second_sees_both_versions_and_decides(visitor, record, item_of, htmx):
    feng, wen = visitor("feng"), visitor("wen")
    mine, theirs = (each.open(minutes(record)) for each in (feng, wen))
    name = f"item{record[1]}-text"
    wen.submit(theirs, address(record, 1), status=303, act="save", **{name: "文书记所写"})
    for _ in range(2):  # what saves itself again overwrites nobody
        both = feng.submit(mine, address(record, 1), htmx=htmx, status=409, **{name: "冯月好所写"})
        assert "文书记所写" in both
        assert "冯月好所写" in both
    theirs = feng.submit(mine, address(record, 1), htmx=True, status=200, act="theirs", **{name: "冯月好所写"})
    assert "冯月好所写" not in theirs.html.partition("</form>")[0]
    assert item_of(0)["text"] == "文书记所写"
    decided = {f"item{record[1]}-version-decided": item_of(0)["version"]}
    feng.submit(mine, address(record, 1), htmx=htmx, **{name: "两份合一", **decided})
    assert item_of(0)["text"] == "两份合一"


def test_what_is_too_long_or_missing_is_said_in_place_with_all_that_was_typed(visitor, record, item_of):
    feng = visitor("feng")
    page = feng.open(minutes(record))
    for fields, words in [({"title": ""}, "请填写议题"), ({"presenter": "名" * 41}, "最多 40 个字")]:
        posted = {f"item{record[1]}-{name}": value for name, value in fields.items()}
        posted[f"item{record[1]}-points"] = "张三：先修水渠"
        assert words in feng.submit(page, address(record, 1), htmx=True, status=422, **posted), fields
    whole = feng.submit(page, address(record, 1), status=422, act="save", **posted)
    assert words in whole
    assert "张三：先修水渠" in whole
    assert item_of(0)["version"] == 1


def test_items_are_moved_and_only_empty_ones_removed(visitor, record, item_of, in_db):
    feng = visitor("feng")
    feng.post(f"{address(record, 2)}/move", step="up")
    assert [item_of(0)["title"], item_of(1)["title"]] == ["修路", "学习"]
    feng.post(f"{address(record, 2)}/move", step="up")
    assert item_of(0)["title"] == "修路"
    feng.fill_in(minutes(record), address(record, 1), act="save", **{f"item{record[1]}-text": "学了。"})
    assert feng.post(f"{address(record, 1)}/removal").status == 409
    assert feng.post(f"{address(record, 2)}/removal").status == 303
    assert item_of(0)["title"] == "学习"


def test_criticism_is_written_and_read_by_few(visitor, record, in_db):
    feng, liang = visitor("feng"), visitor("liang")
    page = feng.open(minutes(record))
    fields = {f"item{record[1]}-text": "何某批评张某", f"item{record[1]}-is_criticism": "y"}
    feng.submit(page, address(record, 1), status=303, act="save", **fields)
    for path in ("", "/minutes"):
        assert "何某批评张某" in feng.open(f"/meetings/{record[0]}{path}")
        assert "何某批评张某" not in liang.open(f"/meetings/{record[0]}{path}")
    assert liang.post(address(record, 1), **fields).status == 403
    liang.fill_in(minutes(record), address(record, 2), **{f"item{record[2]}-points": "互相批评"})
    assert "互相批评" in liang.open(f"/meetings/{record[0]}"), "nothing is hidden from its own writer"


def test_pasted_criticism_is_ticked_at_once_and_can_be_unticked(visitor, record, item_of):
    feng, item = visitor("feng"), f"item{record[1]}"
    page, save = feng.open(minutes(record)), address(record, 1)
    answer = feng.submit(page, save, htmx=True, **{f"{item}-text": "互相批评：李丽华批评黄国权。"})
    assert "已勾选“含批评意见”" in answer
    assert item_of(0)["is_criticism"]
    assert "李丽华批评" not in visitor("liang").open("/search?words=批评黄国权")
    page = feng.open(minutes(record))
    unticked = {f"{item}-text": "批评迟到现象。", f"{item}-is_criticism": None}
    feng.submit(page, save, status=303, act="save", **unticked)
    assert not item_of(0)["is_criticism"]


def test_what_becomes_a_life_meeting_holds_criticism_also_in_forms_drawn_before(visitor, record, item_of, in_db):
    feng, liang = visitor("feng"), visitor("liang")
    life_meeting = in_db(lambda: kinds_of("life_meeting")[0].id)
    drawn = feng.open(minutes(record))
    liang.fill_in(minutes(record), f"/meetings/{record[0]}/facts", act="save", kinds=life_meeting)
    assert item_of(0)["is_criticism"]
    feng.submit(drawn, address(record, 1), htmx=True, status=409, **{f"item{record[1]}-text": "何某批评张某"})
    assert item_of(0)["is_criticism"]
    assert "由本支部填写" in liang.open(minutes(record))
    assert liang.post(f"/meetings/{record[0]}/items", title="会议内容").status == 403


def test_the_content_of_a_joint_sitting_is_fixed_when_one_record_is_settled(visitor, in_db):
    with in_db:
        first, second = start_record(outlined("东一", "东二"))
        second.state, second.finalised_at = MeetingState.FINAL, now()
        key = first.id
    wen = visitor("wen")
    answer = wen.post(f"/meetings/{key}/items", title="修路")
    assert answer.status == 422
    assert "东二的记录已定稿，共用的内容不能再改" in answer
    page = wen.open(f"/meetings/{key}/minutes")
    assert "东二的记录已定稿，共用的内容不能再改" in page
    name = in_db(lambda: loaded(key).attendance[0].name)
    wen.submit(page, f"/meetings/{key}/facts", status=303, act="save", chair_name=name, recorder_name=name)
    assert in_db(lambda: loaded(key).recorder_name) == name
    wen.submit(page, f"/meetings/{key}/facts", status=422, act="save", place="别处")


def test_the_facts_are_put_right_and_another_day_reads_the_roll_anew(visitor, in_db):
    key = in_db(lambda: ready().id)
    in_db(lambda: setattr(loaded(key), "recorder_id", loaded(key).chair_id))
    feng = visitor("feng")
    page = feng.open(f"/meetings/{key}/minutes")
    tomorrow = str(today() + timedelta(days=2))
    assert "会议还没有开" in feng.submit(page, f"/meetings/{key}/facts", status=422, day=tomorrow)
    chair = "罗耀祥"
    other_day = today() - timedelta(days=10)
    more = {
        "title": "改名的党课",
        "day": str(other_day),
        "starts": "9:00",
        "ends": "11点",
        "chair_name": chair,
        "recorder_name": chair,
        "online": "腾讯会议",
        "observers": "何站长，镇驻村工作队",
    }
    kind = in_db(lambda: kinds_of("party_lecture")[0].id)
    shown = feng.open(feng.submit(page, f"/meetings/{key}/facts", status=303, kinds=kind, **more).location)
    for words in ("改名的党课", "09:00–11:00", "何站长", chair):
        assert words in shown
    with in_db:
        meeting = loaded(key)
        assert (meeting.day, meeting.sitting.online) == (other_day, "腾讯会议")
        assert meeting.chair_id == meeting.recorder_id == on_roll(meeting, chair)


def test_an_item_with_a_task_or_a_vote_is_not_removed_and_an_agenda_has_a_limit(context):
    meeting = loaded(task_given("东一", headings=[*map(str, range(MOST_ITEMS))]).meeting_id)
    meeting.votes.append(a_vote(item_id=meeting.sitting.items[1].id))
    for item in meeting.sitting.items[:2]:
        with pytest.raises(RuleBroken, match="有任务或表决"):
            remove_item(meeting, item, by=None)
    with pytest.raises(RuleBroken, match="最多 60 项"):
        add_item(meeting, "其他", by=None, at=now())


def test_an_old_page_writes_nothing_into_the_item_that_came_after_a_removed_one(visitor, record, item_of):
    feng, wen, removed = visitor("feng"), visitor("wen"), address(record, 2)
    page = feng.open(minutes(record))
    wen.post(f"{removed}/removal")
    wen.fill_in(minutes(record), f"/meetings/{record[0]}/items", title="接收黄国权")
    text = {f"item{record[2]}-text": "先修东边。\n再修西边。"}
    assert "刚被别人删除" in feng.submit(page, removed, htmx=True, status=409, **text)
    assert "再修西边。" in feng.submit(page, removed, status=409, **text), "what was typed is not lost"
    assert (item_of(1)["title"], item_of(1)["text"]) == ("接收黄国权", "")
