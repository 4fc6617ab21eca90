"""Every reader of typed text raises nothing but its refusal, and ends, whatever it is given."""

from collections.abc import Callable, Iterator
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.appraisal.rubrics import criteria
from xiqiao.calendar.chains.lines import read_chain
from xiqiao.calendar.days.holiday_notice import read_notice
from xiqiao.calendar.importing.days import planned_days, split_days
from xiqiao.core.dates import parse_day
from xiqiao.core.text.names import is_among, registered_name
from xiqiao.core.times.times_of_day import parse_minutes, parse_start
from xiqiao.imports.cells import dates, plan_dates, readers
from xiqiao.imports.cells.columns import plain_header
from xiqiao.imports.cells.names import split_people
from xiqiao.jobs.time_limit import time_limit
from xiqiao.matters.projects.import_cells import parse_period
from xiqiao.meetings.reading import formatted_text, marks, pasted_headings
from xiqiao.meetings.reading.facts import read_lecture
from xiqiao.meetings.reading.head import count_heads, title_of
from xiqiao.meetings.reading.tasks import read_tasks
from xiqiao.meetings.reading.text import Minutes, RollName
from xiqiao.meetings.reading.unread import uncertain_counts, unread_absences
from xiqiao.meetings.reading.votes import read_votes
from xiqiao.members.register.typed_names import typed_names_in
from xiqiao.organisation.unit_names import form_meant, normalised_name, without_council

DAY = date(2026, 12, 2)
NAMES = ["陈明", "黄国权", "陆阿金"]
#: A reader whose time doubles with each repetition needs days for this many.
REPETITIONS = 40
LONGEST_PIECE = 6
#: Ends a reader that hangs. It does not measure speed.
PATIENCE = timedelta(minutes=2)
#: Characters that the readers use as placeholders, digits of other scripts, and numbers at the edges.
ODD_PIECES = [
    "\ue000",
    "\uf06c",
    "\uf06c\ue000",
    "²",
    "٣",
    "①",
    "〇",
    "十",
    "0000",
    "0001",
    "9999",
    "9" * 30,
    "（",
    "\n",
    "\t",
]


class Reader(NamedTuple):
    """Functions that read the same kind of text, inputs that they know, and whether they refuse with ValueError."""

    functions: list[Callable[[str], object]]
    known_texts: list[str]
    refuses: bool = False


def minutes_of(text: str) -> Minutes:
    return Minutes(text, [RollName(key, name) for key, name in enumerate(NAMES)], DAY)


def read_marks(text: str) -> None:
    sentences = marks.sentences_in(text)
    for mark in marks.meeting_days_in(sentences, DAY):
        marks.has_whole_hours(mark)
    marks.names_in_order(text, NAMES)
    marks.places_in(sentences)
    marks.people_in_role(sentences, "chair", NAMES)
    marks.away_in(sentences, NAMES)
    marks.came_lists(sentences)
    marks.guests_in(sentences)
    unread_absences(sentences, NAMES, sentences)
    uncertain_counts(sentences)
    count_heads(text)
    title_of(text)
    for sentence in sentences:
        marks.head_counts_in(sentence)
        marks.in_favour_in(sentence)


FACTS = "时间：2026年12月2日 下午2:30-4:00\n地点：祠堂\n主持人：陈明\n应到9人，实到八人。黄国权因病请假。\n列席：陆阿金、李二"
OUTLINE = "# 记录\n一、学习《党章》：**第一章**。\n1. 修路\n  （1）量路\n- 议题二：评议\n| 姓名 | 意见 |\n|---|---|"
VOTES = "讨论接收陈明为预备党员。应到9人，实到8人，无记名投票，赞成7票，反对1票，弃权〇票，通过。选举委员：黄国权 6票、陆阿金 五票。"
TASKS = "由陈明、黄国权负责量路，12月28日前完成。陆阿金讲党课《党的纪律》，共45分钟。"
PLANNED_DAYS = [
    "2027/1/8、1/15、1/22（每周五晚）",
    "2027年3月5日（周五）下午2:30-4:00",
    "2027.3.5 9:00至2027.3.7 17:00",
    "2027年元旦前",
    "2027年3月上旬、4-6月",
    "二〇二七年第一季度",
    "3月第2个周五晚上7点半",
]
READERS = {
    "minutes: marks": Reader([read_marks], [FACTS, VOTES]),
    "minutes: formatting": Reader([formatted_text.blocks_of, formatted_text.unformatted], [OUTLINE]),
    "minutes: headings": Reader(
        [pasted_headings.headings_in, pasted_headings.titles_in, pasted_headings.subject_offers], [OUTLINE]
    ),
    "minutes: votes": Reader([lambda text: [*read_votes(minutes_of(text))]], [VOTES]),
    "minutes: tasks": Reader([lambda text: [*read_tasks(minutes_of(text))]], [TASKS, "由\uf06c\ue000负责"]),
    "minutes: lecture": Reader([lambda text: read_lecture(minutes_of(text))], [TASKS]),
    "chain": Reader(
        [lambda text: read_chain(text, dict(enumerate(NAMES)), ["东一"])],
        ["#接龙\n1. 东一 陈明 参加+2人\n2、黄国权（请假，外出务工）\n3. 陆阿金 13800000000"],
    ),
    "criteria": Reader(
        [lambda text: criteria.read_wording(text, Decimal(10)), criteria.points_of_parts, criteria.has_criteria],
        [
            "（1）有制度得2分，每少1项扣0.5分，扣完为止；好得8-10分，一般得5分。",
            "访谈10人，满意得1分/人，基本满意0.5分/人；达90%以上得3分",
        ],
    ),
    "holiday notice": Reader(
        [lambda text: read_notice(text, 2026)],
        ["二、春节：2月15日（周日）至23日、24日放假调休，共9天。2月14日（周六）上班。\n2026-1-1 周四 休 元旦"],
        refuses=True,
    ),
    "days of plans": Reader([planned_days, split_days], PLANNED_DAYS, refuses=True),
    "hours of plans": Reader(
        [plan_dates.hours, plan_dates.day_and_hours, plan_dates.days_and_hours, plan_dates.day_by_weekday],
        PLANNED_DAYS,
        refuses=True,
    ),
    "years of plans": Reader([plan_dates.is_yearless, plan_dates.year_in], PLANNED_DAYS),
    "dates": Reader(
        [lambda text: parse_day(text, DAY), dates.partial_date, dates.date_or_year, dates.birth, dates.whole_date],
        ["2026年12月2日（周三）", "二〇二六年十二月", "1980.05", "2026-06-30T16:00:00Z", "下周五", "12月底"],
        refuses=True,
    ),
    "periods of projects": Reader(
        [lambda text: parse_period(text, DAY.year, DAY)],
        ["3月", "2026年3月—11月底前", "11-3月", "第三季度", "2027年年底"],
    ),
    "times of day": Reader(
        [parse_start, lambda text: parse_minutes("1:00", text), parse_minutes],
        ["下午两点三刻", "14:30:00", "2:30 pm"],
        refuses=True,
    ),
    "names of units": Reader(
        [normalised_name, without_council, form_meant], ["中共西樵镇樵东村委会股份经济合作社第1支部委员会"]
    ),
    "names of people": Reader(
        [registered_name, split_people, lambda text: is_among("陈明", text), lambda text: typed_names_in(text, NAMES)],
        ["1. 陈 明同志（男）、古丽·买买提，黄国权（1980-05生）"],
    ),
    "cells": Reader(
        [readers.person_name, readers.phone, readers.title(60), readers.text(60), readers.yes_no, plain_header],
        ["王明 外出务工★", "+86 138-0000-0000/0757-1234567", "*姓名（必填）："],
        refuses=True,
    ),
}


def read(reader: Reader, text: str) -> None:
    """Call each function of the reader. A refusal is a Chinese sentence, unlike a ValueError of Python's own."""
    for function in reader.functions:
        try:
            with time_limit(PATIENCE):
                function(text)
        except ValueError as error:
            if not reader.refuses or str(error).isascii() or not str(error).endswith(("。", "？")):
                raise AssertionError(text) from error


def with_repeated_piece(text: str, start: int, length: int) -> str:
    return text[:start] + text[start : start + length] * REPETITIONS + text[start + length :]


def repetitions_of(text: str) -> Iterator[str]:
    for start in range(len(text)):
        for length in range(1, LONGEST_PIECE + 1):
            yield with_repeated_piece(text, start, length)


@pytest.mark.parametrize("name", READERS)
def test_text_parsers_do_not_crash_on_input_with_a_repeated_part(name):
    for known_text in READERS[name].known_texts:
        for text in repetitions_of(known_text):
            read(READERS[name], text)


@pytest.mark.sweep
@pytest.mark.parametrize("name", READERS)
@given(data=st.data())
def test_text_parsers_do_not_crash_on_randomly_mutated_input(name, data):
    text = data.draw(st.sampled_from(READERS[name].known_texts))
    for piece in data.draw(st.lists(st.sampled_from(ODD_PIECES) | st.text(max_size=8), max_size=4)):
        start = data.draw(st.integers(0, len(text)))
        text = text[:start] + piece + text[start + data.draw(st.integers(0, 4)) :]
    read(READERS[name], text)
    read(READERS[name], with_repeated_piece(text, data.draw(st.integers(0, len(text))), data.draw(st.integers(1, 12))))
