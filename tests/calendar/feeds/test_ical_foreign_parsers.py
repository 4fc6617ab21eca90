"""Programs that we did not write, one of them in C, see in our feeds the same titles, starts and ends."""

import os
import re
import shutil
import subprocess
from datetime import UTC, datetime, timedelta

import ics
import pytest
import vobject

from tests.calendar.feeds.helpers import PARTY_DAY, WHOLE_DAY, event, feed, moment

AHEAD = timedelta(hours=24, minutes=30)
WITH_HOURS = (
    PARTY_DAY,
    event(5, title="重温入党誓词🎉；" * 24, starts=moment(12, 30, 23, 30), ends=moment(12, 31, 0, 30)),
    event(6, title="有提醒的", alarm_ahead=AHEAD),
)
CONTENT = feed(*WITH_HOURS, WHOLE_DAY).decode()
SEEN = {(each.title, each.starts, each.ends) for each in WITH_HOURS}


def test_vobject_validates_the_feed_and_sees_its_events():
    calendar = vobject.readOne(CONTENT, validate=True)
    seen = {(each.summary.value, each.dtstart.value, each.dtend.value) for each in calendar.vevent_list}
    assert seen == SEEN | {(WHOLE_DAY.title, WHOLE_DAY.starts, WHOLE_DAY.ends)}


def test_ics_library_reads_the_events_of_the_feed():
    events = ics.Calendar(CONTENT).events
    assert {(each.name, each.begin.datetime, each.end.datetime) for each in events if not each.all_day} == SEEN


def test_vobject_and_ics_libraries_read_the_alarm_in_the_feed():
    events = vobject.readOne(CONTENT, validate=True).vevent_list
    alarms = [alarm for each in events for alarm in each.contents.get("valarm", ())]
    assert [(alarm.description.value, alarm.trigger.value) for alarm in alarms] == [("明天：有提醒的", -AHEAD)]
    alarms = [alarm for each in ics.Calendar(CONTENT).events for alarm in each.alarms]
    assert [(alarm.display_text, alarm.trigger) for alarm in alarms] == [("明天：有提醒的", -AHEAD)]


@pytest.mark.skipif(not shutil.which("calcurse") and os.environ.get("CI") != "true", reason="!!! calcurse 没有安装")
@pytest.mark.long
def test_calcurse_running_in_utc_reads_the_correct_event_times_from_the_feed(tmp_path):
    def calcurse(*arguments):
        command = ["calcurse", "-q", "-D", tmp_path, "-C", tmp_path, *arguments]
        return subprocess.check_output(command, env=os.environ | {"TZ": "UTC", "LC_ALL": "C.UTF-8"}, text=True)

    (tmp_path / "feed.ics").write_bytes(CONTENT.encode())
    calcurse("-i", tmp_path / "feed.ics")
    listed = calcurse(
        "-Q", "--from", "01/01/2026", "--to", "12/31/2026", "--format-apt", r"%m %(start:epoch) %(end:epoch)\n"
    )
    assert {
        (title, datetime.fromtimestamp(int(start), UTC), datetime.fromtimestamp(int(end), UTC))
        for title, start, end in re.findall(r"(.+) (\d+) (\d+)\n", listed)
    } == SEEN
    assert re.findall(r"!(.+)", (tmp_path / "apts").read_text("utf-8")) == ["有提醒的"], "its mark of an alarm"
