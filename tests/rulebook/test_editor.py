"""The editor of a rule: options to tap, 改回这样, and what the preview says."""

from datetime import date, timedelta

from tests.rulebook.rules import set_rule
from tests.support.days import ago, stop_clock
from xiqiao.appraisal import settings as appraisal
from xiqiao.core.clock import now, today
from xiqiao.core.display.formatting import day
from xiqiao.meetings.duties.kind_table import KindTable
from xiqiao.meetings.settings import FINAL_WITHIN, LECTURE_APART, RETENTION_OF_ADDED
from xiqiao.rulebook.definitions import OFFICE, definitions
from xiqiao.rulebook.kinds import Choice, Lines, RuleTable
from xiqiao.rulebook.queries import in_force
from xiqiao.rulebook.settings import NAME_ORDER

PAPERS = {"source": "镇通知", "reason": "修订"}


def path_of(rule, page):
    return f"/rules/{rule.key}/{page}"


def preview_of(person, rule, status=200, query="", **values):
    page = person.open(path_of(rule, "change") + query)
    return person.submit(page, path_of(rule, "preview"), **PAPERS, **values, status=status)


def ticked(page):
    return [box["value"] for box in page.document.all("input") if box.get("type") == "radio" and "checked" in box]


def set_rule_days_ago(monkeypatch, days, value, valid_from):
    with monkeypatch.context() as patch:
        stop_clock(patch, now() - timedelta(days))
        set_rule(FINAL_WITHIN, value, valid_from)


def proposed_day(person, line):
    page = person.open(path_of(FINAL_WITHIN, f"change?line={line}"))
    return date.fromisoformat(page.form(path_of(FINAL_WITHIN, "preview"))["fields"]["valid_from"])


def test_every_choice_is_shown_as_options_with_the_present_one_ticked(visitor, in_db):
    rules = [rule for rule in definitions(()) if isinstance(rule.kind, Choice)]
    assert len(rules) > 20
    office, administrator = visitor("lin"), visitor("axi")
    for rule in rules:
        page = (office if rule.owner == OFFICE else administrator).open(path_of(rule, "change"))
        options = [box["value"] for box in page.document.all("input") if box.get("name") == "value"]
        assert options == list(rule.kind.options.values()), rule.key
        assert ticked(page) == [in_db(lambda rule=rule: rule.kind.show(in_force(rule)))], rule.key


def test_choice_accepts_a_posted_label_and_refuses_other_words(lin, in_db):
    assert "请从这些选项中选一个：姓氏笔画、拼音" in preview_of(lin, NAME_ORDER, 422, value="年龄")
    assert "请选择" in preview_of(lin, NAME_ORDER, 422, value=None)
    for word in ("拼音", " 拼音\n"):
        preview = preview_of(lin, NAME_ORDER, value=word)
        back = lin.post(path_of(NAME_ORDER, "preview"), value=word, valid_from=str(today()), **PAPERS, back="1")
        assert ticked(back) == ["拼音"], word
    lin.submit(preview, path_of(NAME_ORDER, "change"), status=303)
    assert in_db(lambda: in_force(NAME_ORDER)) == "pinyin"


def test_stale_choice_keeps_its_tick_and_can_be_saved_again(lin, in_db):
    preview = preview_of(lin, LECTURE_APART, value="否")
    in_db(lambda: set_rule(LECTURE_APART, True))
    conflict = lin.submit(preview, path_of(LECTURE_APART, "change"), status=409)
    assert "内容 否 是" in conflict.words
    assert ticked(conflict) == ["否"]
    lin.submit(lin.submit(conflict, path_of(LECTURE_APART, "preview")), path_of(LECTURE_APART, "change"), status=303)
    assert in_db(lambda: in_force(LECTURE_APART)) is False


def test_reverting_a_backdated_change_undoes_it_from_its_first_day(lin, in_db):
    in_db(lambda: set_rule(FINAL_WITHIN, 10, ago(300)))
    preview = preview_of(lin, FINAL_WITHIN, query="?line=1")
    assert "今天以前" in preview
    lin.submit(preview, path_of(FINAL_WITHIN, "change"), status=303)
    assert in_db(lambda: {in_force(FINAL_WITHIN, ago(days)) for days in (301, 300, 100, 0)}) == {3}


def test_only_a_backdated_change_of_the_last_31_days_is_reverted_from_its_first_day(lin, in_db, monkeypatch):
    for value, saved_days_ago, first_day, proposed in [
        (4, 32, ago(300), today()),
        (5, 31, ago(200), ago(200)),
        (6, 10, ago(10), today()),  # a deliberate rule of ten days keeps its past
        (7, 10, ago(5), today()),
    ]:
        with in_db:
            set_rule_days_ago(monkeypatch, saved_days_ago, value, first_day)
        assert proposed_day(lin, line=1) == proposed, (saved_days_ago, first_day)


def test_reverting_past_two_changes_holds_from_today(lin, in_db):
    """From the first day of the earlier change, the later one would stay in force."""
    in_db(lambda: set_rule(FINAL_WITHIN, 10, ago(20)))
    in_db(lambda: set_rule(FINAL_WITHIN, 5, ago(10)))
    assert proposed_day(lin, line=2) == today()


def test_preview_names_each_later_change_that_overrules_the_new_one(lin, in_db):
    with in_db:
        for value, first_day in (9, ago(20)), (5, ago(15)), (8, ago(10)), (7, ago(10)), (10, today()):
            set_rule(FINAL_WITHIN, value, first_day)
    words = preview_of(lin, FINAL_WITHIN, value="5", valid_from=str(ago(20))).words
    assert "那一天的内容 9 个工作日" in words
    assert f"为止 {day(ago(10))}起仍按： 7 个工作日 {day(today())}起仍按： 10 个工作日 那以后" in words
    assert "次数、期限、星级的有效期和打印样式会按新内容重算" in words
    words = preview_of(lin, FINAL_WITHIN, value="5").words
    assert "现在的内容 10 个工作日" in words
    assert "仍按" not in words


def test_rules_that_later_rounds_do_not_follow_say_where_their_value_is_set(lin):
    copied = [appraisal.VETOES, *appraisal.STAGE_DAYS.values()]
    of_tables = [appraisal.THRESHOLDS, appraisal.BONUS_CAP, appraisal.MALUS_CAP, *appraisal.CAPS.values()]
    of_tables += [appraisal.SMALLEST_PANEL, appraisal.TRIM_FROM]
    sentence = "以后每轮沿用上一轮的，要改请在“发起评定”的页面上改"
    assert len(copied + of_tables) == 15
    for words, rules in ((sentence, copied), ("再点“使用此表”就沿用上一轮的", of_tables)):
        assert {rule.key for rule in definitions(()) if words in rule.explanation} == {rule.key for rule in rules}
    assert sentence in lin.open(f"/rules/{appraisal.VETOES.key}")
    assert "再点“使用此表”就沿用上一轮的" in preview_of(lin, appraisal.SMALLEST_PANEL, value="5")


def test_only_the_table_of_added_retention_periods_can_be_emptied(lin, in_db):
    for rule in definitions(()):
        if isinstance(rule.kind, KindTable | RuleTable | Lines) and rule is not RETENTION_OF_ADDED:
            assert not rule.kind.may_be_empty, rule.key
    assert "请填写内容" in lin.post("/rules/meetings.frequencies/preview", value=" \n", **PAPERS, status=422)
    in_db(lambda: set_rule(RETENTION_OF_ADDED, [["reading", "thirty"]]))
    preview = preview_of(lin, RETENTION_OF_ADDED, value="")
    assert "改为 （空）" in preview.words
    lin.submit(preview, path_of(RETENTION_OF_ADDED, "change"), status=303)
    assert in_db(lambda: in_force(RETENTION_OF_ADDED)) == []


def test_search_for_the_three_meetings_finds_their_frequencies(lin):
    assert "/rules/meetings.frequencies" in lin.open("/rules?words=三会一课")
