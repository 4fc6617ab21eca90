"""合并办理: what is over, or went past the village, is joined to nothing; and whatever was joined works on."""

from io import BytesIO

from tests.accounts.access import give
from tests.files.samples import photograph
from tests.matters.telling import (
    accepted,
    answered,
    begun,
    done,
    dropped,
    edit,
    joined,
    load,
    rated,
    receipt_url,
    refusal,
    reported,
)
from tests.support.cast import account, unit
from xiqiao.core.roles import Role
from xiqiao.matters.hooks import MatterTargets
from xiqiao.matters.models import NO_LIMIT, Satisfaction
from xiqiao.matters.reports.joining import separate
from xiqiao.matters.reports.similar import joinable_to, likeness, similar_reports
from xiqiao.matters.workflow.closing import is_rateable, rate
from xiqiao.matters.workflow.rewriting import rewritable_steps


def test_report_cannot_be_joined_to_a_closed_matter_a_decision_or_itself(context, person):
    last = rated(answered())
    again = reported()
    assert not similar_reports(again, person("wen"))
    assert "当新的一件办" in refusal(joined, again, last)
    for other, why in ((dropped(reported()), "不再办理"), (again, "不能和这件事"), (begun(), "不能和这件事")):
        assert why in refusal(joined, again, other)
    assert "没有和别的合并" in refusal(separate, again, edit(again))
    assert "先分开办理" in refusal(dropped, joined(again, reported()))


def test_direct_report_can_be_joined_only_to_another_direct_report(context, person):
    village, direct, other = reported(), reported(is_direct=True), reported(is_direct=True)
    at_village = accepted(reported(at="西一", is_direct=True), unit("樵东村"))
    for matter, into in ((direct, village), (village, direct), (direct, at_village)):
        assert "直接交镇" in refusal(joined, matter, into)
    assert similar_reports(direct, person("lin")) == [other]
    neighbours = reported(at="西一", is_direct=True)
    joined(other, neighbours)
    assert "直接交镇" in refusal(joined, load(neighbours.id), load(at_village.id)), "it brings the other one along"
    assert "直接交镇" in refusal(accepted, load(neighbours.id), unit("樵东村"), "lin")
    reported(at="西一")
    assert similar_reports(village, person("lin")) == [], "of another village"
    dropped(reported())
    newer = begun(at="东一")
    assert [target.id for target in MatterTargets().targets_for(unit("东一"), person("lin"))] == [newer.id, village.id]
    assert not list(MatterTargets().targets_for(unit("东一"), person("jie")))
    assert similar_reports(village, person("wen")) == []
    assert MatterTargets().url(direct.reference, person("wen")) == ""


def test_reports_of_two_villages_are_not_joined_even_by_one_holder(context, person):
    own, neighbours = reported(), accepted(reported(at="西一"), unit("樵东村"))
    assert (joinable_to(own, person("wen")), joinable_to(own, person("lin"))) == ([], [])
    assert "两个村（社区）的事不能合并办理" in refusal(joined, own, neighbours)


def test_joined_report_shows_its_branch_the_state_and_the_answer_without_phones(visitor, in_db):
    with in_db:
        first = accepted(reported(), unit("东一"))
        joined(accepted(reported(at="东二"), unit("东二")), load(first.id))
        give("mai", Role.RECORDER, "东二")
    clerk, other_clerk = visitor("feng"), visitor("mai")
    other_clerk.open("/matters/1", status=404)
    assert "和另一件合并办理，那一件在办。" in other_clerk.open("/matters/2")
    clerk.fill_in("/matters/1", "/matters/1/steps/4", text="灯已换好，电工 13912345678")
    words = other_clerk.open("/matters/2").words
    assert ("答复 灯已换好" in words, "13912345678" in words) == (True, False)
    assert "13912345678" in visitor("lin").open("/matters/2")
    in_db(lambda: rated(load(1), Satisfaction.DISSATISFIED))
    assert "灯已换好" not in other_clerk.open("/matters/2"), "it is being handled again"
    visitor("lin").fill_in("/matters/1/closing", text="属于私人物业")
    words = other_clerk.open("/matters/2").words
    assert "那一件不再办理。 原因 属于私人物业" in words


def test_former_holder_cannot_release_the_photographs_of_a_joined_report(visitor, in_db):
    in_db(lambda: (accepted(reported(), unit("东一")), accepted(reported())))
    clerk, wording = visitor("feng"), "/matters/1/wording"
    clerk.post("/matters/1/files", status=303, file=(BytesIO(photograph()), "井盖.jpg"))
    file = f"/matters/1/files/{in_db(lambda: load(1).files[0].code)}"
    assert "照片也给他们看" in clerk.open(wording)
    version = in_db(lambda: (joined(load(1), load(2)), load(1).version)[1])
    clerk.post(wording, status=303, title="路灯", shows_files="y", version=version)
    clerk.open(file, status=404)
    visitor("wen").fill_in(wording, shows_files="y")
    clerk.open(file)


def test_village_handling_a_direct_report_cannot_see_the_reporters_of_joined_reports(visitor, in_db):
    with in_db:
        own = reported(is_direct=True)
        joined(reported(name="李伯", is_direct=True), own)
        accepted(load(own.id), unit("樵西村"), "lin")
    page = visitor("jie").post("/matters/1/reporter")
    assert ("陈大妈" in page, "李伯" in page) == (True, False)
    assert "李伯" in visitor("lin").post("/matters/1/reporter")


def test_search_for_similar_reports_ignores_text_that_the_user_may_not_read(context, person):
    secret = accepted(reported(text="水沟堵了，钟秀兰欠了债", place=""), to=unit("东一"), title="巷口很吵")
    asked = reported(text="钟秀兰欠了债", place="")
    assert similar_reports(asked, person("wen")) == []
    assert secret in similar_reports(asked, person("lin"))
    assert similar_reports(reported("巷口很吵", place=""), person("wen")) == [secret], "by its title"


def test_the_most_similar_report_is_offered_first(person):
    same, other = reported(), reported("井盖松了", place="")
    begun()
    assert joinable_to(reported(), person("wen")) == [same, other]


def test_open_report_lists_up_to_three_similar_reports_from_the_same_place(person):
    *others, own = [reported(text) for text in "甲乙丙丁戊"]
    assert similar_reports(own, person("wen")) == others[:0:-1]
    assert not similar_reports(dropped(own), person("wen"))


def test_similarity_of_two_reports_is_measured_relative_to_the_shorter_text():
    assert [likeness(text, "村口的路灯不亮了") for text in ("路灯", "路灯坏", "路灯不亮")] == [0, 0.5, 1]


def test_reporters_of_joined_reports_rate_the_answer_on_their_own_receipts(visitor, in_db):
    with in_db:
        receipt, theirs = receipt_url(done(accepted(reported()), "明天换灯泡。")), receipt_url(accepted(reported()))
    villager, rating = visitor(), f"{receipt}/rating"
    villager.fill_in(receipt, rating, satisfaction="dissatisfied", text="没有来")
    in_db(lambda: joined(load(1), load(2)))
    assert "明天换灯泡。" in villager.open(receipt)
    in_db(lambda: done(load(2), "灯和沟都修好了。"))
    villager.fill_in(receipt, rating, satisfaction="satisfied")
    page = villager.open(receipt)
    for words in ("灯和沟都修好了。", "评价：不满意", "评价：满意", "已答复"):
        assert words in page
    assert "提交评价" not in page
    villager.post(rating, status=422, satisfaction="satisfied")
    assert "评价：" not in villager.open(theirs)
    assert in_db(lambda: load(2).stage) == "回访", "the other reporter is still asked"


def test_a_joined_reporter_who_is_not_satisfied_reopens_the_matter(context):
    own = joined(reported(), answered())
    matter = rated(load(own.joined_to_id))
    rate(matter, Satisfaction.DISSATISFIED, "还是黑", own_matter=own, edit=edit(matter, None))
    assert (matter.stage, rewritable_steps(matter, account("lin"))) == ("答复", [])
    assert "还是黑" in [step.text for step in matter.steps]
    assert (is_rateable(own, matter), is_rateable(own, done(matter))) == (False, True), "once for each answer"


def test_holder_sees_all_joined_reporters_but_not_their_receipt_codes(visitor, in_db):
    with in_db:
        first = answered()
        joined(reported(name="李伯"), first)
        codes = [load(key).report.receipt for key in (1, 2)]
    shown = visitor("wen").post("/matters/1/reporter")
    for word in ("陈大妈", "李伯", "换好了。", "已答复"):
        assert word in shown, word
    assert not [code for code in codes if code in shown]


def test_joining_merges_a_new_report_into_the_accepted_one(visitor, in_db, matter):
    own, wen = in_db(lambda: accepted(reported(), unit("东一")).id), visitor("wen")
    assert "村口的路灯不亮（在办" in wen.open(f"/matters/{matter}"), "it is proposed as the same"
    assert "可能说的是同一件事" not in visitor("chen").open(f"/matters/{matter}"), "he only reads"
    assert wen.open("/matters/1/joining?into=2").form("/matters/1/joining")["fields"]["into"] == "2"
    visitor("feng").fill_in(f"/matters/{own}/joining", into=matter, status=403)  # the village holds the other
    assert "之后改过" in wen.fill_in(f"/matters/{own}/joining", into=matter, version=1, status=422)
    wen.fill_in(f"/matters/{own}/joining", into=matter)
    assert in_db(lambda: load(matter).joined_to_id) == own
    assert f'href="/matters/{matter}"' in wen.open(f"/matters/{own}")
    wen.fill_in(f"/matters/{matter}/parting")
    assert in_db(lambda: load(matter).is_open)
    assert "-1 反映的是同一件事" in wen.open(f"/matters/{own}")


def test_joining_two_accepted_reports_keeps_the_chosen_one(visitor, in_db):
    in_db(lambda: (answered(), answered()))
    visitor("wen").fill_in("/matters/1/joining", into=2)
    assert in_db(lambda: (load(1).joined_to_id, load(1).due_on)) == (2, NO_LIMIT)


def test_reports_are_similar_if_two_fifths_of_their_text_match(person):
    same, _, own = [reported(text, place="") for text in ("村口路很难走", "村口水沟堵了", "村口路灯不亮")]
    assert similar_reports(own, person("wen")) == [same]
