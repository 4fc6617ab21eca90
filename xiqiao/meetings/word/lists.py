"""Numbers and bullets of the lists in a Word file. Word does not store the numbers, so they are counted."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from string import ascii_lowercase, ascii_uppercase
from typing import Any, NamedTuple

from docx.opc.constants import RELATIONSHIP_TYPE

from xiqiao.core.display.formatting import numeral
from xiqiao.meetings.word.elements import Omitted, child, child_value, part_children, tag
from xiqiao.meetings.word.styles import Formatting, WordStyles, displayed_text, own_formatting

#: Levels of a list in Word.
LEVELS = 9
BULLET = "• "
#: Most characters of the number or bullet of a list.
_LONGEST_MARK = 40
#: Bullets that give an answer. All others are decoration.
_ANSWER_BULLETS = frozenset("□☐☑☒√✓✔×✗✘")
_LEVEL_NUMBER = re.compile("%([1-9])")
_ROMAN_UNITS = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")
_ROMAN = ["X" * (number // 10) + _ROMAN_UNITS[number % 10] for number in range(1, 40)]
_CIRCLED = "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳"
#: Formats of numbers that are listed from 1, and those that are calculated.
_SEQUENCES: dict[str, Sequence[str]] = {
    "lowerLetter": ascii_lowercase,
    "upperLetter": ascii_uppercase,
    "lowerRoman": [number.lower() for number in _ROMAN],
    "upperRoman": _ROMAN,
    "decimalEnclosedCircle": _CIRCLED,
    "decimalEnclosedCircleChinese": _CIRCLED,
    "ideographTraditional": "甲乙丙丁戊己庚辛壬癸",
    "chineseLegalSimplified": "壹贰叁肆伍陆柒捌玖拾",
}
_FORMATS: dict[str, Callable[[int], str]] = {
    **dict.fromkeys(("", "decimal", "decimalFullWidth", "decimalHalfWidth"), str),
    **dict.fromkeys(("none", "bullet"), lambda _: ""),
    "decimalZero": "{:02}".format,
    "decimalEnclosedParen": "({})".format,
    "decimalEnclosedFullstop": "{}.".format,
    "ideographDigital": numeral,
    "ideographEnclosedCircle": lambda number: f"（{numeral(number)}）",
}


class _Level(NamedTuple):
    number_format: str = ""
    #: The bullet, or a pattern such as %1.%2.
    text: str = ""
    start: int = 1


def _start(element: Any, name: str) -> int:
    value = child_value(element, name)[:_LONGEST_MARK]
    return int(value) if value.isdecimal() else 1


def _level(element: Any) -> _Level:
    number_format = child_value(element, "w:numFmt")[:_LONGEST_MARK]
    text = child_value(element, "w:lvlText")[:_LONGEST_MARK]
    if number_format == "bullet":
        text = displayed_text(text, own_formatting(element))
    return _Level(number_format, text, _start(element, "w:start"))


class WordLists:
    """Counter for the lists of one document. Lists with one definition share their numbers, unless they restart."""

    def __init__(self, document: Any, styles: WordStyles, omissions: set[Omitted]) -> None:
        #: Last number of each definition and depth.
        self.counts = Counter[tuple[str, int]]()
        self._omissions = omissions
        self._definition_ids = dict[str, str]()
        #: The levels of definitions, and the levels and first numbers that single lists set, by id and depth.
        self._levels = dict[tuple[str, str], _Level]()
        self._overrides = dict[tuple[str, str], _Level]()
        self._restarts = dict[tuple[str, str], int]()
        #: Definitions that only refer to another one through a style.
        self._links = dict[str, str]()
        for entry in part_children(document, RELATIONSHIP_TYPE.NUMBERING, "w:num"):
            self._add_list(entry)
        for definition in part_children(document, RELATIONSHIP_TYPE.NUMBERING, "w:abstractNum"):
            definition_id = definition.get(tag("w:abstractNumId"))
            for level in definition.iterchildren(tag("w:lvl")):
                self._levels[definition_id, level.get(tag("w:ilvl"))] = _level(level)
            if list_id := styles.of_style(child_value(definition, "w:numStyleLink")).get("numId"):
                self._links[definition_id] = self._definition_ids.get(list_id, "")

    def _add_list(self, entry: Any) -> None:
        list_id = entry.get(tag("w:numId"))
        self._definition_ids[list_id] = child_value(entry, "w:abstractNumId")
        for override in entry.iterchildren(tag("w:lvlOverride")):
            key = list_id, override.get(tag("w:ilvl"))
            if (level := child(override, "w:lvl")) is not None:
                self._overrides[key] = _level(level)
            if child_value(override, "w:startOverride"):
                self._restarts[key] = _start(override, "w:startOverride")

    def next_mark(self, formatting: Formatting) -> str:
        """Count a paragraph, and return the number or bullet that Word shows before it; "" outside lists."""
        list_id = formatting.get("numId", "0")
        if list_id != "0" and not self._definition_ids:  # the file lacks the part that defines its lists
            self._omissions.add(Omitted.NUMBERING)
        if list_id == "0" or list_id not in self._definition_ids:
            return ""
        definition_id = self._links.get(self._definition_ids[list_id], self._definition_ids[list_id])

        def level_at(depth: int) -> _Level:
            return self._overrides.get((list_id, str(depth))) or self._levels.get((definition_id, str(depth)), _Level())

        def number_at(depth: int) -> str:
            level = level_at(depth)
            return self._number_text(self.counts.get((definition_id, depth), level.start), level.number_format)

        depth = max(0, min(int(formatting.get("ilvl", 0)), LEVELS - 1))
        level = level_at(depth)
        number = self.counts.get((definition_id, depth), level.start - 1) + 1
        self.counts[definition_id, depth] = self._restarts.pop((list_id, str(depth)), number)
        for deeper in range(depth + 1, LEVELS):
            self.counts.pop((definition_id, deeper), None)
        if level.number_format == "bullet":
            return f"{level.text} " if level.text in _ANSWER_BULLETS else BULLET
        numbers = {digit: number_at(int(digit) - 1) for digit in set(_LEVEL_NUMBER.findall(level.text))}
        mark = _LEVEL_NUMBER.sub(lambda match: numbers[match[1]], level.text)[:_LONGEST_MARK]
        return mark if "Counting" in level.number_format else f"{mark} "

    def _number_text(self, number: int, number_format: str) -> str:
        if "Counting" in number_format:
            return numeral(number)
        if number_format in _FORMATS:
            return _FORMATS[number_format](number)
        if 0 < number <= len(sequence := _SEQUENCES.get(number_format, ())):
            return sequence[number - 1]
        self._omissions.add(Omitted.NUMBERING)
        return str(number)
