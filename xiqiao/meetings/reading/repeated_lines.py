"""Lines of pasted minutes that say exactly what the table at the top of the paper says."""

import re
from collections.abc import Mapping

from xiqiao.core.dates import parse_day
from xiqiao.core.times.times_of_day import parse_minutes
from xiqiao.documents.blocks import Text
from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.formatted_text import blocks_of
from xiqiao.meetings.reading.pasted_headings import HEADING

ROW_LABEL = re.compile(rf"{marks.LABEL_PREFIX}(时间|地点|主持人?|记录人?|授课人)\s*[:：]")
_ROW_LABELS = {"主持": "主持人", "记录": "记录人"}


def repeated_lines(text: str, time: marks.DayMark, facts: Mapping[str, str]) -> dict[int, list[str]]:
    """Find the paragraphs before the first heading that only repeat the table printed above the minutes.

    Map the index of each, in `blocks_of(text)`, to the labels that it repeats. `time` is the table's 时间, and `facts`
    has its other values by label. If the table's 地点 is 祠堂, a first line 地点：祠堂 gives {0: ["地点"]}.
    """
    lines = {}
    for index, block in enumerate(blocks_of(text) if ROW_LABEL.search(marks.plain_text(text)) else ()):
        if HEADING.search(block.text):
            break
        pairs = _labelled_values(block.text) if isinstance(block, Text) else []
        if pairs and all(_is_time(value, time) if label == "时间" else value == facts[label] for label, value in pairs):
            lines[index] = [label for label, _ in pairs]
    return lines


def _labelled_values(line: str) -> list[tuple[str, str]]:
    """Split a line into labels and values: 地点：祠堂 主持：陈明 gives [("地点", "祠堂"), ("主持人", "陈明")].

    Return [] if the line does not begin with a label, or a label has no value.
    """
    opening, *parts = ROW_LABEL.split(marks.with_plain_labels(line))
    labels = [_ROW_LABELS.get(label, label) for label in parts[::2]]
    values = [value.strip(" 　\t，,；;。") for value in parts[1::2]]
    return [] if opening or not all(values) else list(zip(labels, values, strict=True))


def _is_time(value: str, time: marks.DayMark) -> bool:
    """Return whether the words give this day, start and end, with at most the right weekday beside them."""
    day = marks.DAY.match(value)
    hours = marks.HOURS.search(value, day.end()) if day else None
    if day is None or (hours and hours.end() != len(value)):
        return False
    try:
        starts = parse_minutes(hours[1]) if hours else None
        ends = parse_minutes(hours[2], hours[1]) if hours and hours[2] else None
        written_day = parse_day(value[: hours.start()] if hours else value, time.day)
    except ValueError:
        return False
    return (written_day, starts, ends) == (time.day, time.starts, time.ends)
