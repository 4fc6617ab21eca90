"""合并办理: what is over, or went past the village, is joined to nothing; and whatever was joined works on."""

import io

from tests.matters.telling import (
    accepted,
    answered,
    begun,
    done,
    dropped,
    edit,
    enter,
    load,
    rated,
    refusal,
    reported,
    unit,
)
from tests.matters.test_figures import joined
from tests.matters.test_public import photograph
from xiqiao.matters.hooks import MatterTargets
from xiqiao.matters.joining import join, separate
from xiqiao.matters.similar_reports import similar_reports


def test_a_lamp_that_breaks_again_is_a_new_matter_beside_the_last_one(context, person):
    last = rated(answered())
    again = reported()
    assert similar_reports(again, person("wen")) == []
    assert "当新的一件办" in refusal(join, again, last, edit(again))
    for other, why in ((dropped(reported()), "不再办理"), (again, "不能和这件事"), (begun(), "不能和这件事")):
        assert why in refusal(joined, again, other)
    assert "没有和别的合并" in refusal(separate, again, edit(again))
    assert "先分开办理" in refusal(dropped, joined(again, reported()))


def test_what_went_straight_to_the_town_is_joined_to_its_like_alone(context, person):
    village, direct, other = reported(), reported(is_direct=True), reported(is_direct=True)
    at_village = accepted(reported(at="西一", is_direct=True), unit("樵东村"))
    for matter, into in ((direct, village), (village, direct), (direct, at_village)):
        assert "直接交镇" in refusal(joined, matter, into)
    assert similar_reports(direct, person("lin")) == [other]
    neighbours = reported(at="西一", is_direct=True)
    joined(other, neighbours)
    assert "直接交镇" in refusal(joined, load(neighbours.id), load(at_village.id)), "it brings the other one along"
    reported(at="西一")
    assert similar_reports(village, person("lin")) == [], "of another village"
    assert [target.id for target in MatterTargets().targets_for(unit("东一"), person("lin"))] == [village.id]
    assert similar_reports(village, person("wen")) == []
    assert MatterTargets().url(direct.reference, person("wen")) == ""
    assert [accepted(reported(at="西一"), unit("樵东村"))] == similar_reports(village, person("wen")), "of one holder"


def test_another_village_that_handles_a_direct_report_reads_no_other_direct_reporter(visitor, in_db):
    def hand_over():
        own = reported(is_direct=True)
        joined(reported(name="李伯", is_direct=True), own)
        accepted(load(own.id), unit("樵西村"), "lin")

    in_db(hand_over)
    page = visitor("jie").post("/matters/1/reporter")
    assert ("陈大妈" in page, "李伯" in page) == (True, False)
    assert "李伯" in visitor("lin").post("/matters/1/reporter")


def test_what_is_alike_is_told_by_words_that_the_person_may_read(context, person):
    own = accepted(reported(text="水沟堵了", place=""), title="水沟堵了")
    secret = accepted(reported(text="水沟堵了，钟秀兰欠了债", place=""), to=unit("东一"), title="巷口很吵")
    asked = reported(text="钟秀兰欠了债", place="")
    assert similar_reports(asked, person("wen")) == []
    assert secret in similar_reports(asked, person("lin"))
    assert similar_reports(own, person("wen")) == []


def test_a_receipt_keeps_its_own_answer_once_it_is_joined_and_shows_what_its_own_reporter_thought(visitor, in_db):
    def tell():
        own, other = done(accepted(reported()), "明天换灯泡。"), accepted(reported(text="祠堂边的水沟堵了"))
        return own.id, other.id, *(f"/m/{matter.report.receipt}" for matter in (own, other))

    own, other, receipt, theirs = in_db(tell)
    villager, unhappy = visitor(), {"satisfaction": "dissatisfied", "text": "没有来"}
    villager.fill_in(receipt, f"{receipt}/rating", **unhappy)
    in_db(lambda: joined(load(own), load(other)).id)
    assert "明天换灯泡。" in villager.open(receipt)
    in_db(lambda: done(load(other), "灯和沟都修好了。").id)
    assert "灯和沟都修好了。" in villager.open(receipt)
    villager.fill_in(receipt, f"{receipt}/rating", satisfaction="satisfied")
    page = villager.open(receipt)
    assert ("评价：不满意" in page, "评价：满意" in page) == (True, True)
    assert "评价：" not in villager.open(theirs)


def test_who_handles_it_reads_what_to_say_and_cannot_rate_as_the_villager(visitor, in_db):
    def tell():
        own = answered(name="钟秀兰")
        other = joined(reported(name="李伯"), own)
        return [load(matter.id).report.receipt for matter in (own, other)]

    codes, wen = in_db(tell), visitor("wen")
    shown = wen.submit(wen.open("/matters/1"), "/matters/1/reporter")
    for word in ("钟秀兰", "李伯", "换好了。", "已答复"):
        assert word in shown, word
    assert not [code for code in codes if code in shown.html]


def test_photographs_are_shown_to_others_once_somebody_has_ticked_it(visitor, in_db):
    hebo, wen, ji = visitor("hebo"), visitor("wen"), visitor("ji")
    photo = (io.BytesIO(photograph()), "井盖.jpg")
    hebo.fill_in("/matters/new", text="井盖松了", photo=photo)
    file = f"/matters/1/files/{in_db(lambda: load(1).files[0].code)}"
    assert [person.client.get(file).status_code for person in (wen, ji)] == [200, 404]
    assert "<img" not in ji.open("/matters/1").html.partition("<main")[2]
    enter(wen, 1, shows_files="y")
    assert ji.client.get(file).status_code == 200
    wen.fill_in("/matters/1/wording", shows_files=None)
    assert ji.client.get(file).status_code == 404


def test_the_accepted_report_goes_on_and_leads_to_the_other(visitor, in_db, matter):
    own, wen = in_db(lambda: accepted(reported(), unit("东一")).id), visitor("wen")
    visitor("feng").fill_in(f"/matters/{own}/joining", into=matter, status=403)  # the village holds the other
    assert "之后改过" in wen.fill_in(f"/matters/{own}/joining", into=matter, version=1, status=422)
    wen.fill_in(f"/matters/{own}/joining", into=matter)
    assert in_db(lambda: load(matter).joined_to_id) == own
    assert f'href="/matters/{matter}"' in wen.open(f"/matters/{own}")
