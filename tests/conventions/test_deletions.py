"""Actions that delete a row know all foreign keys that forbid it, and roll-backs all that cascade."""

from xiqiao.core.db import Base
from xiqiao.core.storage.foreign_keys import keys_to
from xiqiao.imports.importers import importers

#: Tables from which a page deletes rows, each with the dependants that its action checks. Events and the roll-backs of
#: imports read the foreign keys themselves.
CHECKED_DEPENDANTS = {"task": {"agenda_item_to_task.task_id"}}
#: Tables from which a page deletes rows without a check.
WITHOUT_DEPENDANTS = """
    agenda_item artwork assignment drill_sample duty_waiver event_arrival event_photograph joint_answer judge_absence
    lesson meeting_file post route_stop rubric_draft sheet_photograph tour_day tour_visit unit_term visit vote
"""
#: The table from which each importer's roll-back deletes, then the cascading tables that are parts of an imported
#: record, and those whose rows block the roll-back (`find_additions`).
MEETINGS = (
    "meeting",
    "search_passage",
    "assessment attendance meeting_file meeting_phone_upload meeting_proposal vote",
)
ROLLED_BACK = {
    "units": ("unit", "guest_answer", ""),
    "members": ("member", "", ""),
    "posts": ("post", "", ""),
    "accounts": ("account", "", ""),
    "places": ("place", "", "place_to_file"),
    "lecturers": ("lecturer", "", ""),
    "routes": ("route_stop", "", ""),
    "lessons": ("lesson", "", ""),
    "events": (
        "event",
        "event_change event_invitee event_to_kind event_unit",
        "artwork event_arrival event_photograph event_reply event_sign_up event_to_file guest_answer joint_answer"
        " tour_day",
    ),
    "meetings_platform": MEETINGS,
    "meetings_workbook": MEETINGS,
    "star_history": ("star_history", "", ""),
    "stations": ("station", "station_step", "inapplicable self_mark station_to_file tour_visit"),
    "projects": ("matter", "matter_step", "matter_report matter_to_file"),
}


def forbidding_keys(table):
    """Yield the foreign keys that forbid the deletion of a row, or of one that is deleted with it."""
    for key in keys_to(table):
        if key.ondelete == "CASCADE" and key.parent.table.name != "search_passage":  # a matter keeps only its own
            yield from forbidding_keys(key.parent.table)
        elif not key.ondelete:
            yield str(key.parent)


def test_every_foreign_key_that_blocks_a_deletion_is_checked_by_the_deleting_action(app):
    for name in [*CHECKED_DEPENDANTS, *WITHOUT_DEPENDANTS.split()]:
        assert set(forbidding_keys(Base.metadata.tables[name])) == CHECKED_DEPENDANTS.get(name, set()), name


def test_every_cascading_table_of_an_imported_record_is_its_own_part_or_blocks_the_roll_back(app):
    assert set(importers()) == {*ROLLED_BACK, "days"}, "the roll-back of holidays deletes nothing"
    for kind, (name, own_tables, blocking_tables) in ROLLED_BACK.items():
        importer = importers()[kind]
        table = Base.metadata.tables[name]
        assert not hasattr(importer, "model") or importer.model.__table__ is table, kind
        cascading = {key.parent.table.name for key in keys_to(table) if key.ondelete == "CASCADE"}
        assert cascading == {*own_tables.split(), *blocking_tables.split()}, kind
        if cascading:
            assert set(importer.own_tables) == set(own_tables.split()), kind
