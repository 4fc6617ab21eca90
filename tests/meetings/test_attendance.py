"""应到、实到, at the end of a sitting and at one minute of it."""

import pytest

from xiqiao.meetings.attendance import Attendance, Counts, Presence, counts


def line(presence=None, *, expected=True, entitled=True, elects=None, came=None, left=None):
    return Attendance(
        presence=presence,
        is_expected=expected,
        is_entitled=entitled,
        is_entitled_to_elect=entitled if elects is None else elects,
        arrived_minute=came,
        left_minute=left,
    )


HERE, LINE, AWAY = Presence.PRESENT, Presence.ONLINE, Presence.ABSENT


@pytest.mark.parametrize(
    ("lines", "options", "wanted"),
    [
        ([], {}, Counts(0, 0, 0, 0, 0)),
        ([line(HERE), line(LINE), line(AWAY), line()], {}, Counts(4, 2, 4, 2, 1)),
        ([line(HERE), line(LINE)], {"counts_online": False}, Counts(2, 1, 2, 1, 0)),
        ([line(HERE, entitled=False), line(HERE)], {}, Counts(2, 2, 1, 1, 0)),
        ([line(HERE, expected=False, entitled=False)], {}, Counts(0, 0, 0, 0, 0)),
        ([line(HERE, entitled=False, elects=True)], {"electing": True}, Counts(1, 1, 1, 1, 0)),
        ([line(HERE, came=600)], {"minute": 599}, Counts(1, 0, 1, 0, 0)),
        ([line(HERE, came=600)], {"minute": 600}, Counts(1, 1, 1, 1, 0)),
        ([line(HERE, left=660)], {"minute": 660}, Counts(1, 0, 1, 0, 0)),
        ([line(HERE, left=660)], {"minute": 659}, Counts(1, 1, 1, 1, 0)),
        ([line(HERE, came=600, left=660)], {}, Counts(1, 1, 1, 1, 0)),
    ],
)
def test_figures(lines, options, wanted):
    assert counts(lines, options.pop("minute", None), **options) == wanted
