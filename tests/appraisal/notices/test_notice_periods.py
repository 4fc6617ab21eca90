"""公示期: whoever objects in time is heard, and only then comes 定级."""

from datetime import timedelta

from tests.appraisal.results.helpers import amended, announced, signed
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, refused
from tests.support.days import ago
from xiqiao.appraisal.notices.actions import read_stored
from xiqiao.appraisal.notices.queries import last_objection_day, published_amendments, published_notice_end
from xiqiao.appraisal.objections.actions import ObjectionFacts, receive_objection
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.round_page.papers import issue_day
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.schedule import steps_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.actions import prepare_sign_off
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import add_working_days, next_working_day
from xiqiao.core import clock
from xiqiao.core.clock import at_hour, today

UNSIGNED = ["还没有登记镇党委会议纪要。"]


def against(station, day, *, registered):
    facts = ObjectionFacts(loaded_station(station.id), "温家兴", "分数偏低", day)
    return receive_objection(loaded(station.round_id), facts, **office(at=at_hour(registered, 12)))


def until_a_weekend():
    """Return a length of the notice that makes it end before a day off."""
    ends = ((count, add_working_days(today(), count, known_days()).day) for count in range(6, 20))
    return next(count for count, end in ends if next_working_day(end, known_days()).day > end + timedelta(days=1))


class TestTheLastDay:
    def test_objection_received_on_the_last_day_can_be_registered_the_next_working_day(self, context):
        round_, (first, *_) = announced(days={Stage.NOTICE: until_a_weekend()})
        until = published_notice_end(round_.id)
        monday = next_working_day(until, known_days()).day
        assert "起才能定级" in blockers(round_, until + timedelta(days=1))[0]
        assert blockers(round_, monday) == UNSIGNED
        assert against(first, until, registered=monday).received_on == until
        with refused("公示期已过"):
            against(first, monday, registered=monday)

    def test_committee_meeting_must_be_dated_after_the_notice_period(self, context):
        round_, _ = announced()
        until = published_notice_end(round_.id)
        later_day = until + timedelta(days=14)
        for met_on, sentence in (
            (until, "要在这以后召开"),
            (later_day + timedelta(days=1), "在今天以后"),
            (ago(1), "早于进入“公示”"),
        ):
            with refused(sentence) as refusal:
                prepare_sign_off(round_, "党委纪要1号", met_on, **office(at=at_hour(later_day, 12)))
            assert refusal.value.field == "met_on"
        met_on = until + timedelta(days=1)
        assert prepare_sign_off(round_, "党委纪要1号", met_on, **office(at=at_hour(later_day, 12))).met_on == met_on


class TestAnAmendment:
    def test_amendment_extends_the_deadline_of_the_notice_stage(self, context, monkeypatch):
        round_, (*_, third) = announced()
        amended(third, 5, published_notice_end(round_.id))
        until = last_objection_day(round_.id)
        for day, is_late in ((until, False), (until + timedelta(days=1), True)):
            monkeypatch.setattr(clock, "today", lambda day=day: day)
            (step,) = (step for step in steps_of(loaded(round_.id)) if step.stage is Stage.NOTICE)
            assert (step.until.day, step.is_late) == (until, is_late)

    def test_papers_with_an_amended_star_bear_the_day_of_the_amendment(self, context):
        round_, (*_, third) = announced()
        day = published_notice_end(round_.id)
        amended(third, 5, day)
        assert issue_day(loaded(round_.id), valid_set(round_)) == day

    def test_amendment_opens_a_new_objection_period_for_its_stations_only(self, context):
        round_, (first, _, third) = announced()
        day = published_notice_end(round_.id) + timedelta(days=7)
        amended(third, 5, day)
        until = add_working_days(day, 5, known_days()).day
        assert last_objection_day(round_.id) == until
        (amendment,) = published_amendments(round_.id)
        assert f"至{until.year}年{until.month}月{until.day}日（5 个工作日）" in read_stored(amendment.page)
        assert f"更正的站点，公示还没有结束，到{until.year}年" in blockers(loaded(round_.id), until)[0]
        with refused("公示还没有结束"):
            signed(loaded(round_.id), at_hour(day, 12))
        against(third, until, registered=until)
        with refused("公示期已过"):
            against(first, until, registered=until)
