"""Hooks that tell an event's photographs about its records. `meetings` implements them."""

from collections.abc import Collection, Sequence

from xiqiao.calendar.photographs.models import EventPhotograph
from xiqiao.core.authority import Person
from xiqiao.core.hooks import Hook
from xiqiao.organisation.models import Unit

#: Returns the ids of the events whose photographs are closed to this reader, since they may show criticism.
closed_events: Hook[[Collection[int], Person | None], set[int]] = Hook()
#: Returns the units whose record has a copy of the photograph; with a caption, only copies that differ count.
copy_holders: Hook[[EventPhotograph, str | None], Sequence[Unit]] = Hook()
