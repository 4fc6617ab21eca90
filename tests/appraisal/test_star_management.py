"""What becomes of a star after the round: dated rows, each with its reason."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.appraisal.results import concluded
from tests.appraisal.rounds import account, add_past_star, loaded, loaded_station, office, place_of, refused
from tests.appraisal.short import hand_in, last_round, short_round, stations_of
from xiqiao.appraisal import star_views as star_management
from xiqiao.appraisal.models import ChangeKind, Station
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.results.signed_lists import sign_list
from xiqiao.appraisal.rounds.lifecycle import advance
from xiqiao.appraisal.settings import VALID_YEARS
from xiqiao.appraisal.star_changes import change_star, confirm_change, present_record
from xiqiao.appraisal.star_record import last_day
from xiqiao.appraisal.stars import present_records, reminder_counts
from xiqiao.appraisal.texts import short_title
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.resources.models import Place
from xiqiao.rulebook.actions import change_rule

#: The 定级 that is told here.
DECIDED = today() + timedelta(days=21)
A_YEAR_ON = last_day(DECIDED, years=1) + timedelta(days=1)
MINUTE = "纪要〔2027〕6号"


def change(station, kind, after=0, **more):
    """`after`: so many days after the 定级."""
    said = {"since": DECIDED + timedelta(days=after), "reason": "年度复核", "minute": MINUTE, **more}
    return change_star(
        station,
        kind,
        **said,
        drawn_from=present_record(station).version,
        **office(at=now() + timedelta(days=21 + after)),
    )


def settled(station, kind, after=0, **more):
    """What two persons have to say, and said."""
    made = change(station, kind, after, **more)
    confirm_change(station, made.id, **office("wu", now() + timedelta(days=21 + after)))


def signs(station, day):
    return [reminder.text for reminder in present_record(station).reminders(day)]


class TestAStar:
    def test_follows_its_signed_list_also_after_a_check(self, context):
        short_round()
        hand_in()
        round_ = loaded(last_round().id)
        advance(round_, drawn_from=round_.version, **office())
        sign_list(round_, today(), **office())
        station = loaded_station(stations_of(round_)[0])
        change_star(station, ChangeKind.SPOT_CHECK, today(), "抽查合格", drawn_from=1, **office())
        decide_star(station, 3, reason="异议成立", minute=MINUTE, **office())
        assert present_record(station).star == 3

    def test_is_changed_only_in_the_order_of_time(self, context):
        _, (first, *_) = concluded()
        for kind, more, sentence in (
            (ChangeKind.RECHECK, {"since": DECIDED + timedelta(days=1)}, "今天以后"),
            (ChangeKind.RECHECK, {"since": DECIDED - timedelta(days=1)}, "早于定级"),
            (ChangeKind.RECTIFY, {"deadline": DECIDED}, "整改期限"),
            (ChangeKind.DOWNGRADE, {"star": 5}, "新的星级"),
            (ChangeKind.WITHDRAWAL, {}, "现在不能登记"),
            (ChangeKind.RECTIFIED, {}, "现在不能登记"),
        ):
            with refused(sentence):
                change(first, kind, **more)

    def test_is_valid_for_years_and_checked_every_year(self, context):
        _, (first, *_) = concluded()
        record, decided = present_record(first), DECIDED
        assert (record.decided_on, record.valid_until) == (decided, last_day(decided, years=3))
        assert record.is_held(record.valid_until)
        assert not record.is_held(record.valid_until + timedelta(days=1))
        assert not replace(record, station=Station(place=Place(closed_on=decided))).is_held(record.valid_until)
        assert signs(first, last_day(decided, years=1)) == []
        assert signs(first, A_YEAR_ON) == ["待年度复核"]
        assert signs(first, record.valid_until) == ["待年度复核"]
        assert signs(first, record.valid_until + timedelta(days=1)) == ["已过有效期"]
        days = record.valid_until, record.valid_until + timedelta(days=1)
        assert [record.due_change(day) for day in days] == [ChangeKind.RECHECK, None]
        assert not replace(record, replaced_on=decided).is_recheck_due(days[0])
        first.round.signed_on, first.round.signed_by_name = today(), "林素芬"
        assert present_record(first).decided_on == decided, "a list that was signed before"
        change_rule(VALID_YEARS, 2, today(), source="党建办", reason="新办法", drawn_from=0, **office("ashen"))
        assert present_record(first).valid_until == last_day(decided, years=2)

    def test_is_checked_a_year_after_the_last_check_whatever_else_happened(self, context):
        _, (first, *_) = concluded()
        change(first, ChangeKind.SPOT_CHECK, after=300, reason="抽查合格")
        with refused("早于上一次登记"):
            change(first, ChangeKind.RECHECK, after=299)
        assert signs(first, A_YEAR_ON) == ["待年度复核"]
        change(first, ChangeKind.RECHECK, after=370)
        assert signs(first, DECIDED + timedelta(days=400)) == []
        change(first, ChangeKind.WITHDRAWAL, after=380, reason="复核的是另一个站点")
        assert signs(first, DECIDED + timedelta(days=400)) == ["待年度复核"]
        for after in (390, 700):
            change(first, ChangeKind.RECHECK, after)
        assert signs(first, DECIDED + timedelta(days=800)) == []

    def test_has_correction_only_once_somebody_says_so(self, context):
        _, (first, *_) = concluded()
        change(first, ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30), reason="标识破损")
        change(first, ChangeKind.SPOT_CHECK, after=10, reason="还没有换")
        assert signs(first, DECIDED + timedelta(days=30)) == ["正在整改"]
        assert signs(first, DECIDED + timedelta(days=31)) == ["整改已逾期"]
        assert present_record(first).due_change(DECIDED) is ChangeKind.RECTIFIED
        assert reminder_counts(DECIDED + timedelta(days=2000))["整改已逾期"] == 0, "the star has expired"
        change(first, ChangeKind.RECTIFIED, after=40)
        assert signs(first, DECIDED + timedelta(days=41)) == []

    @pytest.mark.parametrize(("kind", "more"), [(ChangeKind.DOWNGRADE, {"star": 4}), (ChangeKind.REMOVAL, {})])
    def test_is_lowered_or_taken_away_only_once_a_second_person_confirms_it(self, context, kind, more):
        _, (first, *_) = concluded()
        made = change(first, kind, **more)
        assert present_record(first).star == 5
        assert signs(first, DECIDED) == [f"{kind.label}待复核"]
        with refused("先复核"):
            change(first, ChangeKind.RECHECK)
        with refused("重新打开"):
            confirm_change(first, made.id + 1, **office("wu"))
        with refused("两个人"):
            confirm_change(first, made.id, **office())
        confirm_change(first, made.id, **office("wu"))
        assert present_record(first).star == more.get("star", 0)
        assert "star.changed" in db.session.scalars(select(Entry.act)).all()
        assert (signs(first, DECIDED), made.confirmed_by_name) == ([], account("wu").name)
        assert present_record(first).is_recheck_due(A_YEAR_ON) == bool(more)
        with refused("重新打开"):
            confirm_change(first, made.id, **office("chen"))

    def test_comes_back_by_two_persons_when_a_change_was_entered_by_mistake(self, context):
        _, (first, *_) = concluded()
        settled(first, ChangeKind.DOWNGRADE, star=4, reason="抽查不合格")
        settled(first, ChangeKind.REMOVAL, reason="已停用")
        with refused("现在不能登记"):
            change(first, ChangeKind.RECHECK)
        made = change(first, ChangeKind.WITHDRAWAL, reason="停用的是另一个站点", minute="")
        assert present_record(first).star == 0
        confirm_change(first, made.id, **office("wu"))
        record = present_record(first)
        assert record.star == 4
        assert record.possible_levels(ChangeKind.DOWNGRADE) == [3, 2, 1]
        assert record.possible_levels(ChangeKind.CORRECTION) == [5, 3, 2, 1]
        settled(first, ChangeKind.WITHDRAWAL, reason="抽查的也是")
        assert present_record(first).star == 5
        with refused("现在不能登记"):
            change(first, ChangeKind.WITHDRAWAL)
        settled(first, ChangeKind.DOWNGRADE, star=1)
        assert ChangeKind.DOWNGRADE not in present_record(first).possible_kinds


@pytest.mark.parametrize(
    ("since", "years", "last"),
    [
        (date(2028, 2, 28), 3, date(2031, 2, 27)),
        (date(2028, 2, 29), 3, date(2031, 2, 28)),
        (date(2028, 2, 29), 4, date(2032, 2, 28)),
        (date(2028, 3, 1), 3, date(2031, 2, 28)),
        (date(2025, 3, 1), 3, date(2028, 2, 29)),
        (date(2027, 1, 1), 1, date(2027, 12, 31)),
    ],
)
def test_whole_years_end_the_day_before_they_would_begin_again(since, years, last):
    assert last_day(since, years=years) == last


class TestAPlaceOfTwoRounds:
    def test_stands_once_with_the_newest_star_that_the_reader_may_see(self, in_db, visitor):
        def tell():
            public, (first, *_) = concluded()
            public.stage_since -= timedelta(days=30)
            short_round()
            hand_in()
            own = loaded(last_round().id)
            advance(own, drawn_from=own.version, **office())
            sign_list(own, today(), **office())
            return first.id, own.title

        first, own = in_db(tell)
        for login, is_inside in (("hebo", False), ("lin", True)):
            page = visitor(login).open("/stars")
            assert page.html.count("东一服务站") == 1, login
            assert (short_title(own) in page) == is_inside
            assert ("/rounds/1/notice" in page.html) != is_inside
        assert "重新定级为止" in visitor("lin").open(f"/stations/{first}/star")

        def take_away():
            station = loaded_station(stations_of(last_round())[0])
            made = change_star(station, ChangeKind.REMOVAL, today(), "已撤销", minute=MINUTE, drawn_from=1, **office())
            confirm_change(station, made.id, **office("wu"))

        in_db(take_away)
        for login in ("hebo", "lin"):
            assert "东一服务站" not in visitor(login).open("/stars"), f"{login} reads no older star"

    def test_has_the_star_of_the_newer_one_alone_or_none_if_that_gave_none(self, in_db, visitor, monkeypatch):
        """东一 got five stars, then, the year after, four; 东二 four and then none."""
        monkeypatch.setattr(star_management, "today", lambda: DECIDED)

        def tell():
            _, (old, given_none, _) = concluded()
            _, (new, *_) = concluded({"东一": ["20"] * 5, "东二": ["0"] * 5}, title="2027年星级评定", year=2027)
            old.round.stage_since = new.round.stage_since + timedelta(seconds=1)  # registered late
            return old.id, new.id, given_none.id

        old, new, given_none = in_db(tell)
        for key in (old, new):
            page = visitor("lin").open(f"/stations/{key}/star")
            assert page.html.count("现为") == 1
            assert "评定四星，现为四星" in page
            assert "评定五星，到" in page
            assert "重新定级为止" in page
            assert f"/stars/{old}/changes/new" not in page
        assert in_db(lambda: [record.star for record in present_records()]) == [4, 0, 3]
        assert "重新定级" in visitor("lin").open(f"/stars/{old}/changes/new?kind=removal", 409)
        listed = visitor("lin").open("/stars")
        assert "东一服务站" in listed
        assert "东二服务站" not in listed
        assert "现为四星" not in visitor("lin").open(f"/stations/{given_none}/star")


class TestTheStarsOfAnImportedList:
    @pytest.fixture
    def imported(self, monkeypatch):
        """东一 and 东二 got stars before this program held the rounds, 西一 took part and got none."""
        monkeypatch.setattr(star_management, "today", lambda: DECIDED)

        def enter():
            for unit, year, star in (
                ("东一", DECIDED.year - 2, 5),
                ("东一", DECIDED.year - 1, 4),
                ("东二", DECIDED.year - 4, 3),
                ("西一", DECIDED.year - 1, 0),
                ("樵西村", DECIDED.year - 3, 3),
            ):
                add_past_star(unit, year, star)
            add_past_star("樵东村", DECIDED.year - 1, 5)
            place = place_of("樵东村")
            place.closed_on, place.closing_reason = today(), "撤并"

        return enter

    def test_are_shown_with_their_year_while_no_round_was_decided_here(self, imported, in_db, visitor):
        in_db(imported)
        page = visitor("hebo").open("/stars")
        assert "还没有定级的评定" not in page
        assert f"{DECIDED.year - 1}年评定，往年名单导入" in page
        assert f"{DECIDED.year - 2}年评定" not in page
        assert "东二服务站" not in page, "valid no longer"
        assert "樵西村服务站" in page, "in its last year"
        assert "西一服务站" not in page
        assert "樵东村服务站" not in page, "closed since"

    def test_give_way_to_the_star_of_a_round(self, imported, in_db, visitor):
        in_db(concluded)
        in_db(imported)
        page = visitor("hebo").open("/stars")
        assert page.html.count("东一服务站") == 1
        assert f"{DECIDED.year - 1}年评定" not in page


def test_pages_show_them_by_village_and_the_history_of_a_place(in_db, visitor, monkeypatch):
    monkeypatch.setattr(star_management, "today", lambda: DECIDED)
    monkeypatch.setattr(star_management, "now", lambda: now() + timedelta(days=21))

    def make():
        concluded()
        add_past_star("东一", 2018, 2)
        add_past_star("东一", 2019, 3)

    in_db(make)
    office = visitor("lin")
    assert "/stars" in [link["href"] for link in office.open("/rounds").document.all("a")]
    assert "樵东村" in office.open("/stars")
    action = "/stars/1/changes/new"
    page = office.open("/stations/1/star")
    assert page.html.index("2019年，三星（西樵委〔2019〕9号）") < page.html.index("2018年，二星")
    offered = [link["href"].partition("kind=")[2] for link in page.document.all("a") if action in link["href"]]
    assert offered == ["recheck", "spot_check", "rectify", "downgrade", "removal", "correction"]
    assert "请写明整改期限" in office.fill_in(f"{action}?kind=rectify", action, reason="旧", status=422)
    assert office.open(action, 303).location == "/stars/1"
    page = office.open(f"{action}?kind=downgrade")
    assert "改过" in office.submit(page, action, reason="旧", star="4", minute=MINUTE, version=None)
    refusal = office.submit(page, action, status=422)
    for sentence in ("请写明事由", "请写明会议纪要编号", "请选择"):
        assert sentence in refusal
    assert "早于定级" in office.submit(page, action, reason="旧", star="4", minute=MINUTE, since=today())
    office.submit(page, action, reason="抽查不合格", star="4", minute=MINUTE, status=303)
    assert f"{action}?kind=withdrawal" in office.open("/stations/1/star")
    assert ["降级待复核" in reader.open("/stars") for reader in (office, visitor("hebo"))] == [True, False]
    stale_withdrawal = office.submit(page, action, kind="withdrawal", reason="写错", status=422)
    assert "上一次登记的是降级：抽查不合格" in stale_withdrawal
    visitor("zhou").post("/stars/1/changes/1/confirmation", status=403)
    assert "现为五星" in visitor("feng").open("/stations/1/star")
    visitor("wu").fill_in("/stations/1/star", "/stars/1/changes/1/confirmation")
    page = visitor("feng").open("/stations/1/star")
    assert "降为四星：抽查不合格" in page
    assert MINUTE in page
    assert "<b>五星</b>，现为四星" in page
    assert "四星" in visitor("hebo").open("/stars")
    page = office.open(f"{action}?kind=correction")
    office.submit(page, action, reason="抽查有误", star="5", minute=MINUTE, status=303)
    assert "更正为五星：抽查有误" in visitor("feng").open("/stations/1/star")
    visitor("hebo").open("/stations/1/star", status=403)
