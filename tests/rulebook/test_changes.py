"""The rule in force on a day; changes with source and reason; nothing overwritten."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.cast import account
from xiqiao import create_app
from xiqiao.accounts.settings import IDLE_MINUTES, SLIP_DAYS
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import Outdated, RuleBroken
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.definitions import Definition, First
from xiqiao.rulebook.kinds import Number
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import history, in_force, last_row_id

ON = date(2026, 7, 1)


def change(value, valid_from=ON, definition=SLIP_DAYS, **more):
    facts = {
        "source": "镇党建办〔2026〕5号",
        "reason": "来不及送达",
        "drawn_from": last_row_id(definition),
        "by": account("axi"),
        "at": now(),
    }
    return change_rule(definition, value, valid_from, **{**facts, **more})


@pytest.mark.parametrize(
    ("on", "value"),
    [
        (date(2026, 6, 30), 7),
        (date(2026, 7, 1), 10),
        (date(2026, 8, 31), 10),
        (date(2026, 9, 1), 14),
        (date(2030, 1, 1), 14),
    ],
)
def test_the_value_of_a_day_is_the_last_one_that_began_by_then(context, on, value):
    change(14, date(2026, 9, 1))
    change(10)  # added later, begins earlier
    assert in_force(SLIP_DAYS, on) == value


def test_a_correction_of_the_same_day_wins_and_both_stay_visible(context):
    change(10)
    change(12)
    assert in_force(SLIP_DAYS, ON) == 12
    assert [line.value for line in history(SLIP_DAYS)] == [12, 10, 7]


def test_later_first_values_hold_from_their_own_day(context):
    """As with the yearly notice of holidays: each year is a first value of its own."""
    yearly = Definition(
        "test.yearly", "年度", "试验", Number("天", 0, 99), (First(1, "甲"), First(2, "乙", ON)), "office", ""
    )
    assert [in_force(yearly, day) for day in (ON - timedelta(days=1), ON)] == [1, 2]


def test_a_change_is_recorded_with_old_and_new(context):
    change(10)
    entry = db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first()
    assert entry.act == "rule.changed"
    assert (entry.facts["old"], entry.facts["new"], entry.facts["source"]) == ("7 天", "10 天", "镇党建办〔2026〕5号")
    assert (entry.facts["valid_from"], entry.facts["reason"]) == ("2026年7月1日", "来不及送达")


def test_a_new_source_alone_is_a_change_and_the_same_once_more_is_refused(context):
    change(7)
    with pytest.raises(RuleBroken, match="相同"):
        change(7)


def test_a_stale_change_is_refused(context):
    former_row_id = last_row_id(SLIP_DAYS)
    change(10)
    with pytest.raises(Outdated):
        change(12, drawn_from=former_row_id)


VALUES = {"value": "45", "source": "等保测评意见", "reason": "老同志反映太短"}
PATH = "/rules/accounts.idle_minutes"


def test_the_administrator_previews_and_then_changes(app, visitor):
    admin = visitor("axi")
    page = admin.open(f"{PATH}/change")
    assert "今天以前" in admin.submit(page, f"{PATH}/preview", **VALUES, valid_from="2026-1-1", status=200)
    preview = admin.submit(page, f"{PATH}/preview", **VALUES, status=200)
    assert "还没有保存" in preview
    assert "今天以前" not in preview
    with app.app_context():
        assert db.session.query(RuleRow).count() == 0
    page = admin.post(f"{PATH}/preview", **VALUES, valid_from="2026-7-1", back="1")
    assert page.form(f"{PATH}/preview")["fields"]["value"] == "45"
    admin.submit(preview, f"{PATH}/change", status=303)
    with app.app_context():
        row = history(IDLE_MINUTES)[0]
        assert (row.value, row.valid_from, row.source) == (45, today(), VALUES["source"])
    assert "老同志反映太短" in admin.open(PATH)


def test_a_faulty_change_comes_back_whole(visitor):
    admin = visitor("axi")
    page = admin.open(f"{PATH}/change")
    for change, sentence in [
        ({"value": "4"}, "5 到 480"),
        ({"value": "很久"}, "整数"),
        ({"source": " "}, "依据"),
        ({"reason": ""}, "原因"),
        ({"valid_from": "哪天"}, "日期"),
        ({"valid_from": "1999-12-31"}, "不能早于 2000 年"),
    ]:
        answer = admin.submit(page, f"{PATH}/preview", **{**VALUES, **change}, status=422)
        assert sentence in answer, change
        fields = answer.form(f"{PATH}/preview")["fields"]
        assert fields["value"] == change.get("value", VALUES["value"]), change


def test_a_stale_change_on_the_page_shows_both_values(visitor):
    first, second = visitor("axi"), visitor("axi")
    second_preview = second.submit(second.open(f"{PATH}/change"), f"{PATH}/preview", **VALUES)
    first_preview = first.submit(first.open(f"{PATH}/change"), f"{PATH}/preview", **{**VALUES, "value": "60"})
    first.submit(first_preview, f"{PATH}/change", status=303)
    answer = second.submit(second_preview, f"{PATH}/change", status=409)
    assert "60 分钟" in answer
    assert answer.form(f"{PATH}/preview")["fields"]["value"] == "45"
    preview = second.submit(answer, f"{PATH}/preview", status=200)
    second.submit(preview, f"{PATH}/change", status=303)


def test_the_address_of_a_former_rule_leads_to_the_list(visitor):
    assert visitor("axi").open("/rules/accounts.card_days", status=303).location == "/rules"


def test_all_rules_cost_one_read(app, visitor, statements):
    person = visitor("axi")
    with statements() as seen:
        person.open("/rules")
    assert sum("rule_row" in statement for statement in seen) == 1


def test_a_process_that_lives_long_sees_a_change_of_another(app, settings):
    """The worker keeps one session for weeks; each transaction reads the rules anew."""
    with app.app_context():
        assert in_force(SLIP_DAYS) == 7
        db.session.rollback()
        other_app = create_app(settings)
        with other_app.app_context():
            change(10, date(2026, 1, 1))
            db.session.commit()
            db.engine.dispose()
        assert in_force(SLIP_DAYS) == 10


def test_who_does_not_keep_a_rule_has_no_button_and_is_told_who_does(visitor):
    security = visitor("aan")
    assert f'href="{PATH}/change"' not in security.open(PATH).html
    assert "系统管理员" in security.open(f"{PATH}/change", status=403)


def test_a_change_is_taken_back_by_taking_up_what_held_before(visitor, in_db):
    path = f"/rules/{SLIP_DAYS.key}"
    in_db(lambda: change(10, valid_from=today() + timedelta(days=30)) and None)
    axi = visitor("axi")
    assert f"{path}/change?line=1" in axi.open(path)
    fields = axi.open(f"{path}/change?line=1").form(f"{path}/preview")["fields"]
    assert (fields["value"], fields["valid_from"]) == ("7 天", (today() + timedelta(days=30)).isoformat())
    assert "改回这样" not in visitor("hebo").open(path)


def test_a_rule_is_found_on_its_page_by_what_it_says_now(visitor):
    hebo = visitor("hebo")
    page = hebo.open("/rules?words=党小组会 每月")
    assert "会议频次" in page
    assert "保管期限：党小组会" not in page
    assert "没有符合条件的规则" in hebo.open("/rules?words=火星")
