"""Quiet hours of the channels, which the office sets, and the attempts and time of a job."""

from datetime import timedelta

from xiqiao.rulebook.definitions import First, declare
from xiqiao.rulebook.kinds import Number

GROUP = "活动通知渠道"
HOUR = Number("点", 0, 23)
HABIT = "办公惯例"
EXPLANATION = "免打扰时间里不往通知渠道发消息，结束后再发。开始和结束相同就是不设免打扰。"
#: Number of attempts after which a job or message counts as failed.
MOST_ATTEMPTS = 5
#: Time after which a job is given up, unless its kind has a limit of its own.
LONGEST_JOB = timedelta(minutes=30)

# The office's values are stored under these keys, so they keep the prefix `calendar.`.
QUIET_FROM = declare(
    "calendar.quiet_from",
    "免打扰开始",
    group=GROUP,
    kind=HOUR,
    first=[First(21, HABIT)],
    explanation=EXPLANATION,
)
QUIET_UNTIL = declare(
    "calendar.quiet_until",
    "免打扰结束",
    group=GROUP,
    kind=HOUR,
    first=[First(7, HABIT)],
    explanation=EXPLANATION,
)
