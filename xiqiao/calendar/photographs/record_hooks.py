"""Hooks through which an event's photographs learn about its records, which a later package keeps."""

from collections.abc import Collection, Sequence

from xiqiao.calendar.photographs.models import EventPhotograph
from xiqiao.core.authority import Person
from xiqiao.core.hooks import Hook
from xiqiao.organisation.models import Unit

#: Returns those of the event ids whose photographs may show criticism that this reader must not see.
closed_events: Hook[[Collection[int], Person | None], set[int]] = Hook()
#: Returns the units whose record has a copy of the photograph; given a caption, only those with another one.
copy_holders: Hook[[EventPhotograph, str | None], Sequence[Unit]] = Hook()
