"""Stars and stations that change while a round runs."""

from dataclasses import replace

import pytest

from tests.appraisal.results.helpers import MINUTE, amended
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, place_of, refused
from tests.appraisal.short import hand_in, second_round
from tests.appraisal.stars.changing import (
    EVENTS,
    STATION,
    WEEKS,
    confirm,
    move_on,
    prepare,
    register,
    round_after,
    sign,
)
from xiqiao.appraisal.models import ChangeKind
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import Result
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.actions import confirm_sign_off, last_sign_off
from xiqiao.appraisal.sign_offs.blockers import notice_blockers
from xiqiao.appraisal.sign_offs.star_changes import change_warnings
from xiqiao.appraisal.stars.actions import confirm_change, present_record
from xiqiao.appraisal.stars.lists import last_stars
from xiqiao.core.clock import local_day, now, today

ROUND = "/rounds/2"
SIGNING = "/rounds/2/signing"
CONFIRMATION = "/rounds/2/sign-off/confirmation"
DECIDE = f"/rounds/2/review/stars/{STATION}"
#: Star of 东一 on the final list. With ! the signers were warned; with x the round was stopped until its list followed.
#: A cell with - cannot occur, since only a signed list that has no 公示 yet can be withdrawn.
OUTCOMES = """
                                        降级 未确认 摘牌 更正 降级,撤销 停用 合并 撤回 降级,撤回 未确认,撤回
    short                               5!   5!     5!   5!   5         5    5    -    -         -
    short,closed                        5!   5!     5!   5!   5         5    5    -    -         -
    short,closed,notice                 5!   5!     5!   5!   5         5    5    -    -         -
    short,closed,signed                 2!x  5!     0!x  4!x  5         5    5    5    2!x       5!
    short,closed,signed,notice          2!x  5!     0!x  4!x  5         5    5    -    -         -
    short,closed,signed,notice,prepared 2!x  5!     0!x  4!x  5         5    5    -    -         -
    applied                             5!   5!     5!   5!   5         5    5    -    -         -
    applied,closed                      5!   5!     5!   5!   5         5    5    -    -         -
    applied,closed,notice               5!   5!     5!   5!   5         5    5    -    -         -
    applied,closed,notice,prepared      5!   5!     5!   5!   5         5    5    -    -         -
"""


def crossed():
    events, *rows = (line.split() for line in OUTCOMES.strip().splitlines())
    cells = ((steps, *cell) for steps, *outcomes in rows for cell in zip(events, outcomes, strict=True))
    return [cell for cell in cells if cell[-1] != "-"]


def warnings():
    round_ = loaded(2)
    return [
        (warning.text, [line.name for line in warning.lines])
        for warning in change_warnings(round_, lines_of(valid_set(round_)))
    ]


def follow_advice():
    """Do what the refusal says, if there is one, and return whether there was."""
    blockers = [blocker for blocker in notice_blockers(loaded(2)) if "变更过" in blocker]
    for blocker in blockers:
        with refused("变更过"):
            prepare(now() + WEEKS)
        star = next(level for level, name in enumerate(STARS) if f"用“修改星级”改为{name}" in blocker)
        if loaded(2).stage is Stage.NOTICE:
            amended(loaded_station(STATION), star, today())
        else:
            decide_star(loaded_station(STATION), star, reason="已经变更", minute=MINUTE, **office())
    return bool(blockers)


@pytest.mark.sweep
@pytest.mark.parametrize(("steps", "events", "outcome"), crossed())
def test_round_reaches_its_decision_with_the_stars_that_are_held(context, steps, events, outcome):
    round_after(*steps.split(","))
    for event in events.split(","):
        EVENTS[event]()
    if loaded(2).stage is Stage.SCORING:
        move_on()
    named = [name for _, names in warnings() for name in names]
    is_stopped = follow_advice()
    if loaded(2).stage is Stage.DELIBERATING:
        prepare()
        confirm()
    at = now() + WEEKS
    if is_stopped or "prepared" not in steps:
        prepare(at)
    confirm(at)

    listed = {line.result.station.place_id: line.star for line in lines_of(valid_set(loaded(2)))}
    held = {last.place_id: last.star for last in last_stars(local_day(at))}
    place_id = place_of("东一").id
    assert (loaded(2).stage, named) == (Stage.DECIDED, ["东一服务站"] * ("!" in outcome))
    assert f"{listed[place_id]}{'!' * len(named)}{'x' * is_stopped}" == outcome
    assert {key: held.get(key) for key in listed} == listed | ({place_id: None} if events == "停用" else {})


def test_change_that_agrees_with_the_list_is_not_named(context):
    round_after("short", "closed")
    decide_star(loaded_station(STATION), 2, reason="已经降级", minute=MINUTE, **office())
    EVENTS["降级"]()
    assert warnings() == []
    sign()
    register(ChangeKind.CORRECTION, 4)
    decide_star(loaded_station(STATION), 4, reason="已经更正", minute=MINUTE, **office())
    assert warnings() == []


def test_removal_is_named_while_its_withdrawal_waits(context):
    round_after("short", "closed")
    EVENTS["摘牌"]()
    register(ChangeKind.WITHDRAWAL, is_confirmed=False)
    text = "这一轮开始以后，有站点登记了“摘牌”。这一轮生效以后，那次登记就不再算。"
    assert warnings() == [(text, ["东一服务站"])]


def test_change_that_was_confirmed_after_the_round_began_is_named(context):
    round_after()
    EVENTS["未确认"]()
    second_round()
    record = present_record(loaded_station(1))
    confirm_change(record.station, record.unconfirmed_change.id, **office("wu"))
    hand_in()
    move_on()
    assert [names for _, names in warnings()] == [["东一服务站"]]


def test_station_without_a_score_is_not_named_since_it_keeps_its_star(context):
    round_after("short", "closed")
    EVENTS["降级"]()
    (line,) = lines_of(valid_set(loaded(2)))
    unrated = replace(line, result=Result(station=line.result.station, computed_star=0, derivation={"vetoes": []}))
    assert (unrated.is_unrated, change_warnings(loaded(2), [unrated])) == (True, [])


def test_signed_list_does_not_name_the_changes_that_it_has_undone(context):
    round_after("short", "closed")
    EVENTS["摘牌"]()
    sign()
    assert warnings() == []


def test_replaced_star_can_still_follow_its_change_and_is_named_as_replaced(in_db, lin):
    in_db(lambda: round_after("short", "closed"))
    in_db(EVENTS["降级"])
    in_db(sign)
    lin.fill_in("/rounds/1/review/stars/1", star=2, reason="已经降级", minute=MINUTE)
    lin.fill_in("/rounds/1", "/rounds/1/signing", minute=MINUTE)
    with in_db:
        confirm_sign_off(loaded(1), last_sign_off(loaded(1), Stage.NOTICE).id, **office("wu"))
        move_on(1)
    assert "“现有星级”以那一轮为准。请核对评审会定的星级： 东一服务站 （二星）。" in lin.open("/rounds/1").words


@pytest.mark.both_engines
def test_list_that_is_signed_again_names_the_change_of_its_own_star(in_db, lin):
    in_db(lambda: round_after("short", "closed", "signed"))
    in_db(EVENTS["降级"])
    assert "和名单不一样" not in lin.open(ROUND)
    in_db(EVENTS["撤回"])
    assert "登记了“降级”，改为二星。“现有星级”按那次登记算，和名单不一样。" in lin.open(ROUND)
    assert "用“修改星级”改为二星" in lin.fill_in(ROUND, SIGNING, minute=MINUTE, status=422)
    lin.fill_in(DECIDE, star=2, reason="已经降级", minute=MINUTE)
    lin.fill_in(ROUND, SIGNING, minute=MINUTE)


def test_list_that_needs_a_new_signature_names_the_change_of_its_own_star(in_db, lin):
    in_db(lambda: round_after("short", "closed", "signed"))
    lin.fill_in(DECIDE, star=4, reason="再议", minute=MINUTE)
    in_db(EVENTS["降级"])
    assert "和名单不一样" in lin.open(ROUND)


def test_page_that_did_not_name_a_change_does_not_sign(in_db, lin):
    in_db(lambda: round_after("short", "closed"))
    page = lin.open(ROUND)
    in_db(EVENTS["摘牌"])
    asked = lin.submit(page, SIGNING, status=422)
    assert ("那次登记就不再算" in asked, in_db(lambda: loaded(2).signed_on)) == (True, None)
    lin.submit(asked, SIGNING, status=303)


def test_page_that_did_not_name_a_change_does_not_confirm(in_db, visitor):
    in_db(lambda: round_after("applied", "closed"))
    in_db(prepare)
    wu = visitor("wu")
    page = wu.open(ROUND)
    in_db(EVENTS["未确认"])
    wu.submit(page, CONFIRMATION)
    assert in_db(lambda: loaded(2).stage) is Stage.DELIBERATING
    assert "登记了“降级”，改为二星，还没有确认" in wu.open(ROUND)
    wu.fill_in(ROUND, CONFIRMATION)
    assert in_db(lambda: loaded(2).stage) is Stage.NOTICE


def test_both_signers_see_a_change_that_stops_a_prepared_step(in_db, visitor):
    in_db(lambda: round_after("short", "closed", "signed"))
    in_db(prepare)
    in_db(EVENTS["降级"])
    for page in (visitor("lin").open(ROUND), visitor("wu").open(ROUND)):
        assert ("用“修改星级”改为二星" in page, CONFIRMATION in page) == (True, False)


def test_town_list_says_that_a_signed_list_is_in_its_notice_only_to_its_readers(in_db, visitor):
    in_db(lambda: round_after("short", "closed", "signed", "notice"))
    rows = visitor("lin").open("/stars/list").words
    assert (rows.count("补评，公示中"), rows.count("内部评定，没有公示")) == (1, 2)
    assert ["公示中" in visitor(login).open("/stars/list") for login in ("feng", "jie")] == [True, False]
