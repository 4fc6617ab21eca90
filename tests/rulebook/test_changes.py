"""The rule in force on a day; changes with source and reason; nothing overwritten."""

import re
from datetime import date, timedelta

from tests.members.people import assert_refused
from tests.rulebook.rules import set_rule
from tests.support.cast import one
from tests.support.days import ago
from xiqiao import create_app
from xiqiao.accounts.settings import IDLE_MINUTES, SLIP_DAYS
from xiqiao.audit.models import Entry
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.rulebook.definitions import Definition, First, definitions
from xiqiao.rulebook.kinds import Number
from xiqiao.rulebook.queries import history, in_force
from xiqiao.rulebook.settings import APPRAISAL_LABEL
from xiqiao.rulebook.views import COMMON_RULES

ON = date(2026, 7, 1)


def test_rule_in_force_is_chosen_by_start_date_and_then_by_order_of_entry(context):
    september = date(2026, 9, 1)
    for value, valid_from in (14, september), (10, ON), (12, ON):
        set_rule(SLIP_DAYS, value, valid_from)
    days = date(2026, 6, 30), ON, date(2026, 8, 31), september
    assert [in_force(SLIP_DAYS, on) for on in days] == [7, 12, 12, 14]
    assert [line.value for line in history(SLIP_DAYS)] == [14, 12, 10, 7]


def test_default_appraisal_label_is_star_rating(context):
    assert in_force(APPRAISAL_LABEL) == "星级评定"


def test_dated_default_of_a_rule_applies_only_from_its_start_date(context):
    """As with the yearly notice of holidays: each year is a first value of its own."""
    yearly = Definition(
        "test.yearly", "年度", "试验", Number("天", 0, 99), (First(1, "甲"), First(2, "乙", ON)), "office", ""
    )
    assert [in_force(yearly, day) for day in (ON - timedelta(days=1), ON)] == [1, 2]


def test_rule_change_with_the_same_value_and_source_is_refused(context):
    set_rule(SLIP_DAYS, 7)
    assert_refused("相同", set_rule, SLIP_DAYS, 7)


VALUES = {"value": "45", "source": "等保测评意见", "reason": "老同志反映太短"}
PATH = "/rules/accounts.idle_minutes"


def test_administrator_previews_a_rule_change_before_saving_it(in_db, visitor):
    admin = visitor("axi")
    page = admin.open(f"{PATH}/change")
    assert "今天以前" in admin.submit(page, f"{PATH}/preview", **VALUES, valid_from="2026-1-1", status=200)
    preview = admin.submit(page, f"{PATH}/preview", **VALUES, status=200)
    assert "还没有保存" in preview
    assert "今天以前" not in preview
    assert in_db(lambda: in_force(IDLE_MINUTES)) == 30
    page = admin.post(f"{PATH}/preview", **VALUES, valid_from="2026-7-1", back="1")
    assert page.form(f"{PATH}/preview")["fields"]["value"] == "45"
    admin.submit(preview, f"{PATH}/change", status=303)
    with in_db:
        row = history(IDLE_MINUTES)[0]
        assert (row.value, row.valid_from, row.source) == (45, today(), VALUES["source"])
        logged = {"old": "30 分钟", "new": "45 分钟", "valid_from": day(today())}
        assert one(Entry, act="rule.changed").facts == logged | {"source": row.source, "reason": VALUES["reason"]}
    assert "老同志反映太短" in admin.open(PATH)


def test_invalid_rule_change_returns_422_and_keeps_the_input(visitor):
    admin = visitor("axi")
    page = admin.open(f"{PATH}/change")
    for change, sentence in [
        ({"value": "4"}, "5 到 480"),
        ({"source": " "}, "依据"),
        ({"reason": ""}, "原因"),
        ({"valid_from": "哪天"}, "日期"),
        ({"valid_from": "1999-12-31"}, "不能早于 2000 年"),
    ]:
        response = admin.submit(page, f"{PATH}/preview", **{**VALUES, **change}, status=422)
        assert sentence in response, change
        fields = response.form(f"{PATH}/preview")["fields"]
        assert fields["value"] == change.get("value", VALUES["value"]), change


def test_stale_rule_change_shows_the_current_and_the_submitted_value(visitor, in_db):
    admin = visitor("axi")
    preview = admin.fill_in(f"{PATH}/change", f"{PATH}/preview", status=200, **VALUES)
    in_db(lambda: set_rule(IDLE_MINUTES, 60))
    response = admin.submit(preview, f"{PATH}/change", status=409)
    assert "60 分钟" in response
    assert response.form(f"{PATH}/preview")["fields"]["value"] == "45"
    admin.submit(admin.submit(response, f"{PATH}/preview"), f"{PATH}/change", status=303)


def test_url_of_a_removed_rule_redirects_to_the_list(visitor):
    assert visitor("axi").open("/rules/accounts.card_days", status=303).location == "/rules"


def test_rules_page_reads_all_rules_in_one_query(visitor, statements):
    person = visitor("axi")
    with statements() as seen:
        person.open("/rules")
    assert sum("rule_row" in statement for statement in seen) == 1


def test_long_running_process_sees_a_rule_changed_by_another_process(app, settings):
    """The worker keeps one session for weeks; each transaction reads the rules anew."""
    with app.app_context():
        assert in_force(SLIP_DAYS) == 7
        db.session.rollback()
        other_app = create_app(settings)
        with other_app.app_context():
            set_rule(SLIP_DAYS, 10)
            db.session.commit()
            db.engine.dispose()
        assert in_force(SLIP_DAYS) == 10


def test_user_who_may_not_edit_a_rule_gets_no_button_and_a_403(visitor):
    security = visitor("aan")
    assert f'href="{PATH}/change"' not in security.open(PATH).html
    assert "系统管理员" in security.open(f"{PATH}/change", status=403)


def test_only_editors_of_a_rule_can_revert_to_an_earlier_value(visitor, in_db):
    path = f"/rules/{SLIP_DAYS.key}"
    in_db(lambda: set_rule(SLIP_DAYS, 10, ago(-30)))
    axi = visitor("axi")
    assert f"{path}/change?line=1" in axi.open(path)
    fields = axi.open(f"{path}/change?line=1").form(f"{path}/preview")["fields"]
    assert (fields["value"], fields["valid_from"]) == ("7 天", str(ago(-30)))
    assert "改回这样" not in visitor("hebo").open(path)


def test_rules_search_matches_the_current_value(visitor):
    hebo = visitor("hebo")
    page = hebo.open("/rules?words=党小组会 每月")
    assert "会议频次" in page
    assert "保管期限：党小组会" not in page
    assert "没有符合条件的规则" in hebo.open("/rules?words=火星")


def test_each_regulation_that_a_rule_cites_names_its_edition(context):
    for definition in definitions([today().year]):
        for first in definition.first:
            text = f"{first.source}{first.value}{definition.explanation}"
            assert not re.findall(r"《[^》]*(?:法|条例|细则|章程|规定|（试行）)》(?!（\d{4}年)", text), definition.key


def test_rules_page_begins_with_the_common_rules_and_a_search_finds_the_others(visitor):
    lin = visitor("lin")
    first, _, others = lin.open("/rules").html.partition("<h2>全部规则")
    assert [key for key in COMMON_RULES if f'"/rules/{key}"' in first] == list(COMMON_RULES)
    assert (first.count('href="/rules/'), "/rules/voting.election" in others) == (11, True)
    found = lin.open("/rules?words=支部选举")
    assert ("常改的规则" in found, "/rules/voting.election" in found.html) == (False, True)
