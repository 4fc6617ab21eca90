"""A 支委会 that is a 组织生活会 too needs its quorum, unless its figures count all members."""

from datetime import date

from tests.meetings.duties.helpers import YEAR, bare, enable, final, sit_on_committee
from tests.meetings.helpers import committed, started
from tests.meetings.ready import made_ready
from tests.support.actions import confirm, reopen
from tests.support.cast import unit
from xiqiao.calendar.models import Whose
from xiqiao.meetings.duties.corrections import reopened_records
from xiqiao.meetings.duties.counted_records import shortfalls
from xiqiao.meetings.duties.queries import findings_of
from xiqiao.meetings.models import Source

BOTH = ("committee_meeting", "life_meeting")
BRIEF = {"source": Source.BRIEF, "kept_at": "档案柜"}


def kinds_with_too_few(meeting):
    return [name for name, finding in findings_of(committed(meeting)) if "未达到" in finding.why_not]


def test_only_figures_of_the_committee_decide_whether_its_meeting_counts(context):
    bare()
    enable("东一", "东二")
    sit_on_committee("东一")
    for month, (branch, kinds, expected, present, more, is_short) in enumerate(
        [
            ("东一", BOTH, 5, 2, {"whose": Whose.COMMITTEE}, True),
            ("东一", BOTH, 4, 2, {"whose": Whose.COMMITTEE}, False),
            ("东一", BOTH, 7, 2, {"whose": Whose.MEMBERS}, False),
            ("东一", BOTH, 5, 2, BRIEF, True),
            ("东一", BOTH, 1, 1, BRIEF, True),
            ("东一", BOTH, 12, 5, BRIEF, False),
            ("东一", (*BOTH, "members_meeting"), 7, 2, BRIEF, False),
            ("东二", BOTH, 5, 2, BRIEF, False),
        ],
        1,
    ):
        meeting = final(branch, date(YEAR, month, 9), *kinds, expected=expected, present=present, **more)
        assert kinds_with_too_few(meeting) == ["支委会"] * is_short, month


def test_draft_warns_of_too_few_and_its_correction_is_not_awaited_as_a_committee_meeting(context):
    meeting = started(kinds=BOTH)
    meeting = made_ready(meeting, absent=len(meeting.attendance) - 1)
    assert "不计入应开会议" in shortfalls(meeting)[0]
    confirm(meeting)
    reopen(committed(meeting), "抄错")
    committed(meeting)
    assert [record.kind_keys for record in reopened_records((unit("东一").path,))] == [("life_meeting",)]
