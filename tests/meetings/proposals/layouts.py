"""The labelled minutes, rewritten in the layouts that branches use for their head."""

import re

from xiqiao.meetings.reading.formatted_text import TABLE, TABLE_END

NUMERALS = [*"一二三四五六七八九十", *(f"十{digit}" for digit in "一二三四五六七八九")]
LABELLED = re.compile(r"([一-龥 　]{2,8})：(.*)")
#: The first line of the body of the texts that have neither a heading nor the label 内容.
FIRST_OF_BODY = (
    "讨论",
    "选举新",
    "以无记名",
    "党员清理",
    "温家兴通报",
    "学习了",
    "审议内容",
    "应选",
    "各培养",
    "会议学习",
    "同志们",
)
BODY = re.compile(f"一、|1、|(?:会议|主要)内容：$|{'|'.join(FIRST_OF_BODY)}")


def parts_of(case):
    """Return the lines of title, head and body; None for a text without a plain head."""
    lines = case["text"].splitlines()
    title = lines[:1] if re.search("(记录|主题党日)$", lines[0]) else []
    start = next((index for index, line in enumerate(lines) if index >= len(title) and BODY.match(line)), 0)
    head = lines[len(title) : start]
    return (title, head, lines[start:]) if head and TABLE not in lines else None


def renumbered(lines, first):
    numerals = iter(NUMERALS[first:])
    return [re.sub("^[一二三四五六七八九十]、", lambda _: f"{next(numerals)}、", line) for line in lines]


def numbered(title, head, body):
    return [*title, *renumbered([*(f"一、{line}" for line in head), *body], 0)]


def numbered_with_figures(title, head, body):
    return [*title, *(f"{number}. {line}" for number, line in enumerate(head, 1)), *body]


def under_a_heading(title, head, body):
    return [*title, "一、会议基本信息", *head, "二、会议内容", *renumbered(body, 2)]


def as_a_table(title, head, body):
    pairs = [pair for line in head for pair in re.split("[ 　]+(?=(?:地点|记录人?|实到人数)：)", line)]
    rows = ["｜".join(match.groups()) if (match := LABELLED.fullmatch(pair)) else f"{pair}｜[并左]" for pair in pairs]
    return [*title, TABLE, *rows, f"会议内容｜{'[换行]'.join(body)}", TABLE_END]


def without_headings(title, head, body):
    return [
        *title,
        *head,
        *filter(None, (re.sub(r"^(?:[一二三四五六七八九十\d]、|..内容：)", "", line) for line in body)),
    ]


LAYOUTS = (numbered, numbered_with_figures, under_a_heading, as_a_table, without_headings)


def rewritten(case, layout):
    return case | {"text": "\n".join(layout(*parts_of(case)))}
