"""The page of one matter, as those who work with it use it: its steps, and what else is done there."""

import io

from sqlalchemy import select

from tests.matters.telling import (
    LAMP,
    accepted,
    ago,
    begun,
    chosen,
    done,
    dropped,
    edit,
    enter,
    load,
    next_step,
    reported,
    step_url,
    unfolded,
    unit,
)
from tests.matters.test_decisions import consulted
from tests.matters.test_figures import objected
from xiqiao.audit.models import Entry
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.text import day
from xiqiao.matters.models import Matter, MatterState, Track, provisional_title
from xiqiao.matters.notices import post_notice
from xiqiao.matters.steps import steps_now


def read(in_db, key):
    def ask():
        matter = load(key)
        return matter.state, matter.stage, matter.holder.short_name

    return in_db(ask)


def test_a_village_clerk_takes_a_streetlight_up_and_answers_in_two_forms(visitor, in_db, matter):
    wen = visitor("wen")
    page = wen.open("/matters")
    assert ">村口第二盏路灯不亮，晚…</a>" in page.html, "whoever takes it up tells one from the other"
    assert f">{in_db(lambda: provisional_title(unit('东一'), today()))}</a>" in visitor("ji").open("/matters").html
    assert "樵东村，待受理" in page
    enter(wen, matter)  # what others read of it is proposed
    enter(wen, matter, text="灯泡换了，已经亮了。")
    page = wen.open(f"/matters/{matter}")
    assert "灯泡换了，已经亮了。" in unfolded(page), "what one asks about on the phone"
    assert "跳过" not in page.html.partition("<ol")[2].partition("</ol>")[0]
    assert "早于上一步" in enter(wen, matter, status=422, satisfaction="satisfied", on=ago(1))
    enter(wen, matter, satisfaction="satisfied")
    assert f'href="/matters/{matter}/reopening"' in unfolded(wen.open(f"/matters/{matter}"))
    assert "已办结" in wen.open("/matters?state=done")


def test_what_one_body_decided_is_proposed_to_the_next_and_need_not_be_typed_again(visitor, in_db):
    key, wen = in_db(lambda: begun().id), visitor("wen")
    said = {"method": "hands", "entitled": "5", "present": "5", "in_favour": "3", "against": "1", "abstained": "1"}
    wen.fill_in(f"/matters/{key}/naming", text="改成科创园")
    assert in_db(lambda: load(key).text) == "改成科创园"
    too_many = enter(wen, key, status=422, **said | {"against": "2"})
    assert "赞成 3 + 反对 2 + 弃权 1" in too_many
    enter(wen, key, **said, text="公开招标")
    enter(wen, key, **said | {"against": ""}, issued=5, returned=5, invalid=1)
    steps = in_db(lambda: [step.text for step in load(key).steps if step.done_on])
    assert steps == ["旧厂房改造成科创园。", "公开招标", "公开招标"]
    assert 'name="text"' not in wen.open(f"/matters/{key}/naming"), "what was voted on stays"


def test_nothing_lies_with_a_unit_for_which_nobody_can_sign_in(visitor, in_db, matter):
    wen = visitor("wen")
    enter(wen, matter, status=422, to=in_db(lambda: unit("东二").id))
    in_db(lambda: accepted(load(matter), to=unit("东二")))  # where somebody was until now
    for path in ("/", "/matters?mine=y"):
        assert f'href="/matters/{matter}"' in wen.open(path).html, path
    page = wen.open(f"/matters/{matter}")
    assert "只有樵东村和党建办看得到" in page
    assert "13800009999" in wen.submit(page, f"/matters/{matter}/reporter")


def test_what_others_read_is_written_when_it_is_taken_up_and_can_be_mended(visitor, in_db):
    key = in_db(lambda: reported(text="臭水沟没人管，我妈李秀英住隔壁有哮喘").id)
    wen = visitor("wen")
    page = wen.open(f"/matters/{key}")
    assert page.form(step_url(in_db, key))["fields"]["title"] == "祠堂旁边的水沟"
    assert "请写一句话。" in wen.submit(page, step_url(in_db, key), status=422, title="")
    wen.submit(page, step_url(in_db, key), status=303, title="李秀英家旁边的水沟")
    address = f"/matters/{key}/wording"
    wen.fill_in(address, title="文化楼后面的臭水沟")
    listed = wen.open("/matters")
    assert "文化楼后面的臭水沟" in listed
    assert "李秀英" not in listed
    assert "没有符合条件的事项" in visitor("feng").open("/matters?words=李秀英"), "she reads the line, not the report"
    assert not in_db(lambda: [each for each in db.session.scalars(select(Entry.details)) if "李秀英" in each])


def hanging():
    """民生微实事 whose notice hangs."""
    matter = done(done(done(begun(Track.FUNDED))))
    post_notice(matter, next_step(matter.steps), text="拟修文化楼", place="公开栏", on=today(), edit=edit(matter))
    return load(matter.id)


def test_what_was_given_up_at_any_step_can_be_read_and_says_what_an_old_page_sent(visitor, in_db):
    sent = {
        reported: {"title": "村口的路灯"},
        consulted: {"in_favour": "30", "text": "就是这件事"},
        hanging: {"remark": "没有人提意见"},
        chosen: {"measures": "靠近市场"},
    }
    lin = visitor("lin")
    for told, said in sent.items():
        key = in_db(lambda told=told: told().id)
        action = step_url(in_db, key)
        in_db(lambda key=key: dropped(load(key)))
        page = lin.open(f"/matters/{key}")
        assert "重新办理" in page, told.__name__
        assert "归物业管" in unfolded(page), told.__name__
        assert f'"{action}"' not in page.html, told.__name__
        late = lin.post(action, **said)
        assert late.status < 500, told.__name__
        assert list(said.values())[-1] in late, told.__name__
    key = in_db(lambda: consulted().id)
    action = step_url(in_db, key)
    in_db(lambda: dropped(load(key)))
    assert "这件事不再办理" in visitor("wen").post(f"{action}/record", on=today().isoformat())


def test_a_wrong_answer_is_taken_back_by_who_gave_it(visitor, in_db):
    key = in_db(lambda: accepted(reported(), unit("东一")).id)
    receipt = in_db(lambda: load(key).report.receipt)
    feng, wen, address = visitor("feng"), visitor("wen"), f"/matters/{key}/taking-back"
    enter(feng, key, text="下水道通了。")
    villager = visitor()
    answered = villager.open(f"/m/{receipt}")
    assert "下水道通了。" in answered
    assert "撤回一步" not in wen.open(f"/matters/{key}")
    assert wen.post(address, text="不对").status == 409
    assert "撤回一步" in feng.open(f"/matters/{key}")
    feng.fill_in(address, text="写到别的事上了")
    page = feng.open(f"/matters/{key}")
    assert "写到别的事上了" in page
    assert "给反映人的答复" in page
    assert "下水道通了。" not in visitor().open(f"/m/{receipt}")
    too_late = villager.submit(answered, f"/m/{receipt}/rating", status=422, satisfaction="satisfied")
    assert "有人在您打开页面之后改过" in too_late, "who rates it on an old page reads why nothing came of it"


def test_a_report_that_belongs_to_another_village_is_given_to_it_with_its_reporter(visitor, in_db, matter):
    wen, jie, feng = visitor("wen"), visitor("jie"), visitor("feng")
    page, address = wen.open(f"/matters/{matter}"), f"/matters/{matter}"
    assert "现在由樵东村承办" in feng.post(f"{address}/steps/1")
    there = in_db(lambda: unit("樵西村").id)
    offered = [int(value) for value, _ in page.form(step_url(in_db, matter))["choices"]["to"]]
    assert in_db(lambda: unit("西一").id) not in offered, "its branches are its own affair"
    wen.submit(page, f"{address}/steps/1", status=303, to=there, theme="交通")
    assert "您写的没有登记" in wen.submit(page, f"{address}/steps/1")
    assert jie.fill_in(f"{address}/return", text="不在本村").location == "/matters"
    hand = in_db(lambda: steps_now(load(matter).steps)[0].id)
    wen.fill_in(f"{address}?step={hand}", f"{address}/steps/{hand}", to=there, text="在交介处")
    visitor("lin").fill_in(f"{address}/rewriting", step=hand, text="在交界处")
    assert [text in wen.open(address) for text in ("交介", "交界", "不在本村", "，交通")] == [False, True, True, True]
    assert read(in_db, matter) == (MatterState.OPEN, "答复", "樵西村")
    assert "陈大妈" in jie.submit(jie.open(address), f"{address}/reporter")
    jie.post(f"{address}/steps/4/record", on=today(), status=403)  # the unit is not theirs
    assert wen.post(f"{address}/reporter").status == 403
    assert LAMP not in wen.open(address), "who handed it on reads the line for everybody, and how it stands"
    assert feng.open(address).response.status_code == 200
    enter(jie, matter, text="灯泡换了。")
    assert read(in_db, matter)[1:] == ("回访", "樵西村"), "they call the reporter too"
    assert f"{address}/return" not in jie.open(address).html
    enter(jie, matter, satisfaction="dissatisfied", text="又灭了")
    assert read(in_db, matter)[1:] == ("答复", "樵西村")


def test_of_two_who_answer_the_second_sees_what_the_first_wrote_and_keeps_the_own_words(visitor, in_db, matter):
    wen, liang = visitor("wen"), visitor("liang")
    enter(wen, matter)
    action = step_url(in_db, matter)
    theirs = liang.open(f"/matters/{matter}")
    wen.fill_in(f"/matters/{matter}", action, text="灯泡换了。")
    late = liang.submit(theirs, action, text="已经叫电工去看。")
    assert late.status == 409
    assert "灯泡换了。" in late
    assert "已经叫电工去看。" in late
    assert "对答复满意吗" in late


def test_what_was_typed_for_a_finished_step_is_shown_and_not_put_into_the_next_form(visitor, in_db):
    key, wen, liang = in_db(lambda: begun().id), visitor("wen"), visitor("liang")
    action, old_page = step_url(in_db, key), liang.open(f"/matters/{key}")
    figures = {"entitled": "5", "present": "5", "in_favour": "5"}
    enter(wen, key, **figures, text="公开招标")
    next_action = step_url(in_db, key)
    fresh = liang.open(f"/matters/{key}").form(next_action)["fields"]
    for in_favour, status in (("4", 409), ("四五个", 422)):
        late = liang.submit(old_page, action, status=status, **figures | {"in_favour": in_favour, "text": "直接发包"})
        assert late.form(next_action)["fields"] | {"form_key": "", "csrf_token": ""} == fresh | {
            "form_key": "",
            "csrf_token": "",
        }
        for words in ("这次没有办", "您写的议定的内容：直接发包", f"您写的赞成：{in_favour}"):
            assert words in late


def test_a_notice_that_a_colleague_posted_first_stays_and_the_own_text_is_shown(visitor, in_db):
    key, wen = in_db(lambda: hanging().id), visitor("wen")
    action, version = step_url(in_db, key), in_db(lambda: load(key).version)
    for drawn_from in (version - 1, version):
        late = wen.post(action, version=drawn_from, text="拟修祠堂", where="微信群", remark="还没有意见")
        assert "您写的公开的内容：拟修祠堂" in late
        assert not late.form(action)["fields"]["remark"]
    assert in_db(lambda: load(key).steps[3].text) == "拟修文化楼"


def test_a_member_who_rates_an_answer_is_named_to_the_holder_and_the_office_alone(visitor, in_db):
    hebo = visitor("hebo")
    sent = hebo.fill_in("/matters/new", text="祠堂边的水沟堵了")
    key = in_db(lambda: db.session.scalars(select(Matter.id)).one())
    in_db(lambda: done(accepted(load(key), unit("东一")), "通了。", by="feng").id)
    rating = f"{sent.location}/rating"
    visitor().fill_in(sent.location, rating, satisfaction="dissatisfied", text="又堵了")
    for login, is_told in (("feng", False), ("chen", False), ("wen", True), ("lin", True)):
        page = visitor(login).open(f"/matters/{key}")
        assert ("何炳坤" in page) is is_told, login
        assert "回访" in page


def test_what_would_be_refused_is_not_offered_and_a_page_from_before_is_told_why(visitor, in_db, matter):
    in_db(lambda: accepted(load(matter), unit("东一")).id)
    wen = visitor("wen")
    for act, happens in (("extension", lambda matter: setattr(matter, "due_on", ago(1))), ("return", done)):
        address = f"/matters/{matter}/{act}"
        before = wen.open(address)
        assert address in wen.open(f"/matters/{matter}"), act
        in_db(lambda happens=happens: happens(load(matter)))
        assert address not in wen.open(f"/matters/{matter}"), act
        assert "现在不能" in wen.submit(before, address, status=409, text="等配件", days="1"), act


def test_a_file_is_added_by_whoever_handles_the_matter(visitor, matter):
    for login, status in (("feng", 403), ("wen", 303)):
        visitor(login).post(f"/matters/{matter}/files", status=status, file=(io.BytesIO(b"%PDF-1.4"), "勘查表.pdf"))
    assert "勘查表.pdf" in visitor("wen").open(f"/matters/{matter}")


def test_a_stale_form_does_not_show_the_words_of_the_reporter(visitor, in_db, matter):
    in_db(lambda: accepted(load(matter), unit("东一")).id)
    wen, address = visitor("wen"), f"/matters/{matter}/extension"
    old_page = wen.open(address)
    in_db(lambda: objected(dropped(load(matter))).id)
    assert "还是要办" not in wen.submit(old_page, address, status=409, text="等配件", days="1")
    in_db(lambda: dropped(load(matter)))
    assert "/return" not in wen.open(f"/matters/{matter}")


def test_opinions_on_a_notice_wait_for_its_last_day(visitor, in_db):
    key = in_db(lambda: done(done(done(begun(Track.FUNDED)))).id)
    wen, page, action = visitor("wen"), f"/matters/{key}", step_url(in_db, key)
    assert "还在公开" in wen.fill_in(page, action, status=422, where="公开栏", remark="无")
    wen.fill_in(page, action, where="公开栏")
    assert "提前结束的请写明原因" in wen.fill_in(page, action, status=422, remark="无")
    enter(wen, key, remark="有人问价钱", reason="急着开工")
    assert in_db(lambda: load(key).steps[3].remark.split()) == ["有人问价钱", f"{day(today())}提前结束：急着开工"]
    key = in_db(lambda: hanging().id)
    in_db(lambda: setattr(load(key).steps[3], "until", today()))
    enter(wen, key, remark="无")  # on its last day without a reason
