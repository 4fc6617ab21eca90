"""Find the header ("head") of pasted minutes. Its lines may be plain, numbered, under a heading or in a table.

The header is the first run of lines with facts such as time, place and attendance. A later run belongs to it only if it
continues a numbered header, or has something that no topic has: the first 记录人 or the first head count of the text.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import dropwhile
from typing import NamedTuple

from xiqiao.meetings.attendance.models import AbsenceReason
from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.pasted_headings import HEADING
from xiqiao.meetings.reading.text import OFF_TOPIC

#: The number of a line, besides those of `HEADING`: 1. 2、 （三） ④
_NUMBER = re.compile(r"(?:\d{1,2}[、)）]|\d{1,2}[.．](?!\d)|[(（]\w{1,2}[)）]|[一二三四五六七八九十][.．]|[①-⑳])\s*")
_FACT = "时间|日期|地点|主持|(?<!会议)记录|授课人|主讲|[应实未]到|[缺列出]席|缺勤|请假|参[加会]|[到与]会|听课"
#: A label that names a fact and nothing else: 会议时间, 缺席人员及原因. It may be a heading with its value below.
_PLAIN_LABEL = re.compile(
    rf"(?:{marks.LABEL_PREFIX}|开会)(?:{_FACT})(?:[及和与、]?(?:{_FACT}|[人员]|党员|同志|领导|情况|人数|名单|原因))*"
    r"(?:（[^）]*）)?(?:[:：\s]|$)"
)
_LABEL = re.compile(r"([^:：\t，,。]{2,12})[:：\t]")
_ABOUT_A_FACT = re.compile(f"{_FACT}|{marks.AWAY.pattern}|{marks.REASONS[AbsenceReason.AGE].pattern}")
#: A sentence that states a fact without a label. It begins with a day, names or an absentee, counts people, or has a
#: clause that ends in a word of attendance.
_STATEMENT = re.compile(
    rf"^(?:{marks.DAY.pattern}|(?:[一-龥]{{2,3}}、){{2}}|[一-龥]{{2,3}}(?:同志)?(?:{marks.AWAY.pattern}))|"
    rf"应到|{marks.HEAD_COUNT.pattern}|{marks.OTHERS_CAME.pattern}|迟到|早退|线上|"
    rf"(?:{marks.AWAY.pattern}|主持|记录|[列出]席|参加|到会|都[到来]|召开|举行)(?:了?会议|.)?(?:[，,；;（(）)]|$)"
)
#: The title of minutes.
TITLE = re.compile(r"[^，,。；;:：\t]{0,58}(?:记录|纪要)[表本]?\s*(?:[（(][^）)]*[）)])?")
#: A heading above the whole head: 会议基本信息, 活动概况.
FRAME = re.compile(rf"{marks.LABEL_PREFIX}的?(?:基本|组织|召开)?(?:信息|情况|概[况要])[:：]?")
#: A label or heading of the subject, which may stand among the facts.
_SUBJECT = re.compile(r"[一-龥]{0,2}(?:议题|议程|主题|题目|名称)(?:[:：\s]|$)")
#: The label of the body, with all that follows it.
_CONTENT = re.compile(r"(?<![一-龥])(?:[一-龥]{0,4}内容|^会议记录(?=[:：]))(?:[:：\t]|$)(.*)")
#: What only a head has.
_RECORDER = re.compile(r"(?<![一-龥])记录[人员]?(?:（[^）]*）)?[:：\t]")
_ROLL = re.compile("[应实]到|^(?:[出缺]席|请假)")


class _Line(NamedTuple):
    #: The line without its number and without any body.
    words: str
    is_numbered: bool
    #: Numbered like 一、.
    is_heading: bool
    #: The words after the label 内容; None without that label.
    content: str | None

    @property
    def has_plain_label(self) -> bool:
        return bool(_PLAIN_LABEL.match(self.words))

    @property
    def is_bare_label(self) -> bool:
        return bool(_PLAIN_LABEL.fullmatch(self.words))

    @property
    def statements(self) -> list[str]:
        """Return the line's sentences about time, place, people or attendance. The others may begin the first topic."""
        return [part for part in self.words.split("。") if _has_fact_label(part) or _STATEMENT.search(part.strip())]


@dataclass
class _Run:
    """Consecutive lines that state facts."""

    #: Number of topics that began before it.
    topics: int = 0
    lines: list[_Line] = field(default_factory=list)
    texts: list[str] = field(default_factory=list)
    #: The last label had no value, so the next lines are its list.
    is_below_label: bool = False
    #: The last line had a label that names no fact, such as 议题 or a speaker.
    is_after_other_label: bool = False

    def take(self, line: _Line) -> bool:
        """Append the line to this run if it gives a header fact, such as time or attendance; return whether it did."""
        is_counted = line.is_numbered and bool(self.lines) and self.lines[-1].is_numbered
        may_be_prose = is_counted or not line.is_numbered
        if line.has_plain_label or (may_be_prose and _has_fact_label(line.words)):
            self.is_below_label = line.is_bare_label
            text = f"{line.words.rstrip(':：')}：" if line.is_bare_label else "。".join(line.statements)
        elif self.is_below_label and not line.is_heading and _is_entry(line):
            text = line.words
        elif _LABEL.match(line.words) and not marks.DAY.match(line.words) and not _begins_with_count(line.words):
            return False
        elif _begins_with_count(line.words) or (may_be_prose and not self.is_after_other_label and line.statements):
            self.is_below_label = False
            text = "。".join(line.statements)
        else:
            return False
        self.lines.append(line)
        self.texts.append(text)
        self.is_after_other_label = False
        return True


def _has_fact_label(words: str) -> bool:
    """Return whether a line has a label for time, place, people or attendance, as 地点：祠堂 has."""
    label = _LABEL.match(words)
    return bool(_PLAIN_LABEL.match(words) or (label and _ABOUT_A_FACT.search(label[1])) or _is_row_of_facts(words))


def _is_row_of_facts(words: str) -> bool:
    """Return whether a later label of the line names a fact: 党组织：东一　地点：祠堂."""
    return bool(_LABEL.match(words)) and any(_PLAIN_LABEL.match(part) for part in words.split()[1:])


def _begins_with_count(words: str) -> bool:
    """Return whether the first sentence has a head count of this meeting: 应到12人, but not 上次应到12人."""
    count = re.match("([^。:：]*?)[应实]到", words)
    return count is not None and not OFF_TOPIC.search(count[1])


def _is_entry(line: _Line) -> bool:
    """Return whether a line may be the value of the label above it, or an entry of its list."""
    return bool(line.words) and not _SUBJECT.match(line.words) and ("。" not in line.words or bool(line.statements))


def _lines(text: str) -> Iterator[_Line]:
    """Yield each non-empty line, with its bullet or number removed and any text after the label 内容 split off."""
    for line in marks.plain_text(text).splitlines():
        line = line.strip().lstrip("•-*· ")
        heading = HEADING.match(line)
        number = _NUMBER.match(line)
        words = heading[1] if heading else line[number.end() if number else 0 :]
        content = _CONTENT.search(words)
        if content:
            words = words[: content.start()]
        if line:
            yield _Line(words.strip(), bool(heading or number), bool(heading), content[1].strip() if content else None)


def _runs(text: str) -> Iterator[_Run]:
    """Yield the groups of consecutive lines that give header facts, such as time and place. A group may be empty.

    The first group is that of the text's opening, so it is empty if the body begins before any such line.
    """
    run = _Run()
    is_opening = True
    is_in_agenda = False  # the numbered lines below 议题： only announce the topics
    for line in _lines(text):
        if FRAME.fullmatch(line.words) or (is_opening and not run.lines and TITLE.fullmatch(line.words)):
            continue
        if run.take(line) and line.content is None:
            continue
        is_subject = bool(_SUBJECT.match(line.words))
        is_title = is_opening and not (run.lines or line.is_numbered or "。" in line.words) and line.content is None
        if line.content or is_subject or (_LABEL.match(line.words) and not line.is_numbered and line.content is None):
            run.is_after_other_label = True
            run.is_below_label = False
            is_in_agenda = is_subject
        elif not is_title:
            yield run
            is_in_agenda = is_in_agenda and line.is_numbered and not line.is_heading
            run = _Run(run.topics + (line.is_numbered and not is_in_agenda))
            is_opening = False
    yield run


def head_lines(text: str) -> list[str]:
    """Return the lines of the minutes' header, without numbering and without sentences that give no fact.

    The lines "1. 地点：祠堂", "2. 主持人：陈明" and "一、修路" give ["地点：祠堂", "主持人：陈明"].
    """
    first, *others = _runs(text)
    head = first.texts
    has_headings = any(line.is_heading for line in first.lines)
    for run in filter(lambda run: run.lines, others):
        if has_headings and run.lines[0].is_heading:
            head += run.texts
        elif rest := _from_sign_of_head(run, head):
            head += run.texts if run.topics <= (0 if head else 1) else rest
    return head


def _from_sign_of_head(run: _Run, head: Sequence[str]) -> list[str]:
    """Return the run's lines from the first one that can only belong to a header; [] if there is none.

    That is a label 记录人 or, before the second topic, a line about attendance. Each counts only if `head`, the header
    found so far, has none yet.
    """
    patterns = (_RECORDER, _ROLL) if run.topics <= 1 else (_RECORDER,)
    signs = [pattern for pattern in patterns if not marks.with_word(head, pattern)]

    def has_no_sign(line: str) -> bool:
        matches = filter(None, (sign.search(line) for sign in signs))
        return all(OFF_TOPIC.search(line, 0, match.start()) for match in matches)

    return list(dropwhile(has_no_sign, run.texts))
