"""会议记录 in the recorder's own words: her text whole, and below it all stored facts in small print."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from xiqiao.documents.blocks import Block, Note, Text, paragraph
from xiqiao.meetings.papers.blocks import topic_blocks, vote_blocks
from xiqiao.meetings.records.display import Record

#: A short line that is no sentence, label or numbered heading. Final papers rely on these patterns: keep them.
_TITLE_LINE = re.compile(r"(?!\w{1,2}[、.．])[^，,。；;:：\t]{2,60}")
_TITLE_END = re.compile(r"(?:记录|纪要)[表本]?\s*(?:[（(][^）)]*[）)])?$")
#: A title without such an ending: 12月支部主题党日.
_NAME_OF_MEETING = re.compile(r"\S*(?:会|会议|党日|党课|活动)")
#: The last characters are set apart, as in 党 课 记 录（第3次）, but not in 12月2日 村委会.
_SPACED_END = re.compile(r"\s[一-龥]\s*(?:[（(][^）)]*[）)])?$")
_MOST_TITLE_LINES = 3
#: Room to write a name by hand.
_BLANK = "＿" * 14


def own_text_blocks(record: Record, facts: Sequence[tuple[str, str]], grades: Sequence[Block] = ()) -> Iterator[Block]:
    """Yield the text, the `grades`, the `facts`, the votes and the tasks. A blank fact gets a line to write on."""
    minutes = record.topics[0]
    yield from topic_blocks(record, minutes._replace(votes=[], tasks=[]))
    yield from grades
    presenter = record.agenda[0]["presenter"]
    pairs = [("类别", "、".join(record.kinds)), *facts]
    if presenter and "授课人" not in dict(facts):
        pairs.append(("汇报人", presenter))
    lines = (f"{label}：{'；'.join(value.splitlines())}。" for label, value in pairs if value.strip())
    yield _small(f"【登记事项】{''.join(lines)}")
    tasks = (paragraph(record.task_text(task), "落实：") for task in record.content["tasks"])
    for block in (*vote_blocks(record), *tasks):
        yield _small(block.text) if isinstance(block, Text) else block
    yield from (Note(f"{label}：{_BLANK}", is_small=True) for label, value in facts if not value.strip())


def _small(text: str) -> Note:
    return Note(text, is_small=True, is_tight=True)


def split_title(blocks: Sequence[Block], *, may_be_spaced: bool = True) -> tuple[str, Sequence[Block]]:
    """Return the title with which a text begins, or "", and the blocks after it."""
    opening = takewhile(lambda block: isinstance(block, Text), blocks[:_MOST_TITLE_LINES])
    lines = list(takewhile(_TITLE_LINE.fullmatch, (block.text for block in opening)))
    words = ["".join(line.split()) if may_be_spaced and _SPACED_END.search(line) else line for line in lines]
    count = next((number for number, line in enumerate(words, 1) if _TITLE_END.search(line)), 0)
    if not count and lines and _NAME_OF_MEETING.fullmatch(words[0]):
        count = 1
    return "\n".join(lines[:count]), blocks[count:]
