"""第几次 is typed, and never counted."""

from tests.meetings.helpers import loaded
from tests.meetings.ready import ready
from tests.support.actions import confirm
from xiqiao.meetings.workflow.content import record_of


def test_record_number_can_be_set_or_cleared_and_is_kept_if_the_field_is_absent(visitor, in_db):
    in_db(lambda: ready("东一"))
    feng = visitor("feng")
    for typed, status, stored in (("3", 303, 3), ("", 303, None), ("１２", 303, 12), ("0", 422, 12), (None, 303, 12)):
        feng.fill_in("/meetings/1/minutes", "/meetings/1/facts", status=status, act="save", number=typed)
        assert in_db(lambda: loaded(1).number) == stored, typed
    with in_db:
        confirm(loaded(1))
        assert record_of(loaded(1), reads_criticism=False).ordinal.endswith("年第12次")


def test_a_brief_record_has_a_number_only_if_one_is_typed(visitor, in_db):
    feng = visitor("feng")
    for day, number in (("昨天", "4"), ("前天", "")):
        feng.fill_in("/meetings/briefs/new?unit=4", day=day, kinds="1", present="8", kept_at="档案柜", number=number)
    assert in_db(lambda: [loaded(key).number for key in (1, 2)]) == [4, None]
