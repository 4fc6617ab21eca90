"""Votes are corrected and withdrawn by those who keep the record, until it is settled."""

from tests.meetings.conftest import loaded
from tests.meetings.vote_pages.conftest import take
from tests.meetings.votes import voters
from xiqiao.meetings.attendance import Presence


def test_a_vote_is_corrected_and_the_second_to_save_sees_both(visitor, key, many, votes):
    feng, wen = visitor("feng"), visitor("wen")
    take(feng, key, in_favour=many)
    (vote,) = votes()
    address = f"/meetings/{key}/votes/{vote.id}/edit"
    first, second = feng.open(address), wen.open(address)
    feng.submit(first, address, status=303, subject="修东一村道")
    refused = wen.submit(second, address, status=409, subject="修西一村道")
    assert "修东一村道" in refused
    assert "修西一村道" in refused
    wen.submit(refused, address, status=303)
    assert votes()[0].subject == "修西一村道"


def test_a_vote_after_which_the_attendance_was_changed_is_counted_anew_with_one_press(visitor, key, many, votes, in_db):
    feng = visitor("feng")
    take(feng, key, in_favour=many)
    (vote,) = votes()
    in_db(lambda: setattr(voters(loaded(key))[0], "presence", Presence.ABSENT))
    assert "到会情况在表决后改过" in feng.open(f"/meetings/{key}")
    address = f"/meetings/{key}/votes/{vote.id}/edit"
    page = feng.open(address)
    assert f"实到 {many - 1} 人" in page
    assert f"多于实到有表决权的 {many - 1} 人" in page, "before anything is pressed"
    assert f"多于实到有表决权的 {many - 1} 人" in feng.submit(page, address, status=422)
    feng.submit(page, address, status=303, in_favour=str(many - 1))
    assert "到会情况在表决后改过" not in feng.open(f"/meetings/{key}")
    in_db(lambda: setattr(voters(loaded(key))[0], "presence", Presence.PRESENT))
    feng.fill_in(address, in_favour=str(many))
    assert "到会情况在表决后改过" not in feng.open(f"/meetings/{key}")
    assert "recounts" not in feng.open(address).form(address)["fields"], "nothing is counted anew without a reason"


def test_a_vote_is_withdrawn_once(visitor, key, many, votes):
    feng = visitor("feng")
    take(feng, key, in_favour=many)
    (vote,) = votes()
    page = feng.open(f"/meetings/{key}/votes/{vote.id}/edit")
    action = f"/meetings/{key}/votes/{vote.id}/withdrawal"
    for wrong in ({}, {"version": "x"}, {"version": "9" * 5000}):
        assert feng.post(action, **wrong).status == 409  # without the version that was seen
    feng.submit(page, action, status=303)
    assert votes() == []
    assert feng.post(action).status == 404


def test_a_corrected_vote_stays_with_its_item_that_became_criticism(visitor, key, many, votes, in_db):
    feng = visitor("feng")
    take(feng, key, in_favour=many, dissent="张某总是迟到")
    in_db(lambda: setattr(loaded(key).sitting.items[0], "is_criticism", True))
    feng.fill_in(f"/meetings/{key}/votes/{votes()[0].id}/edit", subject="修桥")
    assert "总是迟到" not in visitor("liang").open(f"/meetings/{key}")
