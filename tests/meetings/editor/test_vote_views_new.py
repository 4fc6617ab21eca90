"""A vote begins with what is decided, and with the item of the agenda that it is about."""

from tests.meetings.editor.vote_pages import fields_of, follow, url
from tests.meetings.helpers import loaded
from tests.rulebook.rules import set_rule
from xiqiao.meetings.votes.settings import DECISIONS


def test_vote_form_shows_the_fields_of_the_chosen_decision(feng):
    page = feng.open("/meetings/1/votes/new")
    assert (page.html.count(url()), "其他表决（9）" in page) == (1, True)
    assert "不是支委会" in feng.open(url("committee"), 409)
    assert "延长谁的预备期" in feng.open(url("extension"))
    common = fields_of(feng.open(url())).keys()
    for decision, names in (
        ("admission", "method person_name introducers written written_against written_abstained"),
        ("extension", "method member_id introducers written written_against written_abstained"),
        ("election", "method seats candidates in_favour against abstained not_voting"),
        ("villagers", "entitled present"),
    ):
        assert fields_of(feng.open(url(decision))).keys() ^ common == set(names.split()), decision


def test_vote_form_has_no_ballot_fields_if_the_rule_allows_no_secret_ballot(feng, in_db):
    lines = [line.replace("、无记名投票", "") for line in DECISIONS[0].first[0].value]
    in_db(lambda: set_rule(DECISIONS[0], lines, loaded(1).day))
    assert fields_of(feng.open(url())).keys().isdisjoint({"issued", "returned", "invalid", "scrutineer", "teller"})


def test_vote_form_preselects_the_given_item_unless_it_is_criticism(recorder_of, in_db):
    feng = recorder_of(headings=["修村道", "装灯", "互评"])
    in_db(lambda: setattr(loaded(1).sitting.items[2], "is_criticism", True))
    for link, item, subject in (
        (url() + "&item=2", "2", "装灯"),
        (url() + "&subject=装灯", "2", "装灯"),
        (url() + "&item=3", "0", ""),
        (url() + "&subject=" + "长" * 101, "0", "长" * 100),
        (url("admission") + "&item=2", "2", ""),
    ):
        page = feng.open(link)
        assert (fields_of(page)["item_id"], fields_of(page)["subject"], "互评" in page) == (item, subject, False)


def test_vote_form_does_not_offer_the_only_agenda_item_if_it_is_criticism(feng, in_db):
    assert fields_of(feng.open(url()))["item_id"] == "1"
    in_db(lambda: setattr(loaded(1).sitting.items[0], "is_criticism", True))
    assert "item_id" not in fields_of(feng.open(url()))
    assert "上级也看得到这一句" in feng.open("/meetings/1/minutes")


def test_vote_form_prefilled_from_the_minutes_asks_for_the_missing_voting_method(feng, in_db):
    in_db(lambda: setattr(loaded(1).sitting.items[0], "text", "赞成1票。"))
    assert "请选择表决方法。" in follow(feng, feng.open("/meetings/1/minutes"), "赞成 1，反对 0")


def test_confirmation_vote_asks_for_a_subject_if_no_probationer_is_on_the_roll(visitor, begin):
    begin("东二")
    assert "请写明表决的是什么" in visitor("wen").fill_in(url("confirmation"), status=422, in_favour=2)


def test_htmx_response_replaces_the_vote_form_on_error_and_the_vote_list_on_success(feng):
    feng.client.environ_base["HTTP_HX_TARGET"] = "new-vote"
    for in_favour, status, target in ((1, 422, "#new-vote"), (9, 200, "#votes")):
        part = feng.post(url(), htmx=True, status=status, subject="修路", method="hands", in_favour=in_favour)
        assert part.response.headers["HX-Retarget"] == target
    assert ("更正" in part, 'id="next-step"' in part) == (True, True)
