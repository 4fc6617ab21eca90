"""The field in which minutes are written."""

from typing import Any

from xiqiao.core.fields import FormattedField, clean_text
from xiqiao.meetings.reading.room import with_last_room


class MinutesField(FormattedField):
    """Text area that keeps room to sign at the end of its text, where other fields strip empty lines."""

    def process(self, *arguments: Any, **options: Any) -> None:
        super().process(*arguments, **options)
        if self.raw_data:
            self.data = clean_text(with_last_room(self.raw_data[0]))
