"""Columns of a plan that may have an event's theme in the plan's own words, such as 永葆初心.

The column 主题 may also name one of our themes or kinds. Only its header and its cells together tell which it does.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from xiqiao.calendar.importing.cells import MEETING
from xiqiao.imports.cells.columns import Column, plain_header
from xiqiao.imports.tables.rows import Row

# Keys under which a row has a copy of a cell, by what its header says. They are stored, so do not rename them.
TOPIC = "topic"
PARTY_DAY_TOPIC = "party_day_topic"
CONTENT_AS_TITLE = "content_as_title"
#: Key of 本次主题 in a row's values and trace. Rows without a theme, and those of earlier releases, lack it.
OWN_TOPIC = "own_topic"


class TitleColumn(Column):
    def for_header(self, header: str) -> Column:
        """Return this column, or for a header with 内容, 议题 or 党日 a copy that stores the cell under a second key.

        That key tells `rows` that the title is really a content, or the theme of a 主题党日.
        """
        if re.search("(内容|议题)$", plain_header(header)):
            return replace(self, second_value=(CONTENT_AS_TITLE, self.read))
        return replace(self, second_value=(PARTY_DAY_TOPIC, self.read)) if "党日" in header else self


class ThemeColumn(Column):
    def for_header(self, header: str) -> Column:
        """Return a copy of this column that also stores the cell as a possible theme in the plan's own words.

        A header that names categories, such as 活动类别, gets the column unchanged.
        """
        key = PARTY_DAY_TOPIC if "党日" in header else TOPIC
        return self if "类" in header else replace(self, second_value=(key, self.read))


def has_own_topics(rows: Sequence[Row], known_names: Iterable[str]) -> bool:
    """Return whether the column 主题 mostly has the plan's own words, and not the names of our themes and kinds."""
    known = re.compile("|".join((MEETING, *map(re.escape, known_names))))
    topics = [str(row.values[TOPIC]).split("、")[0] for row in rows if row.values.get(TOPIC)]
    return sum(not known.fullmatch(topic) for topic in topics) * 2 > len(topics)
