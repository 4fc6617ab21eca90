"""Actions that delete a row know all foreign keys that forbid it."""

from xiqiao.core.db import Base
from xiqiao.core.storage.foreign_keys import keys_to

#: Tables from which a page deletes rows, each with the dependants that its action checks. Events and the roll-backs of
#: imports read the foreign keys themselves.
CHECKED_DEPENDANTS = {"task": {"agenda_item_to_task.task_id"}}
#: Tables from which a page deletes rows without a check.
WITHOUT_DEPENDANTS = """
    agenda_item artwork assignment drill_sample duty_waiver event_arrival event_photograph joint_answer judge_absence
    lesson meeting_file post route_stop rubric_draft sheet_photograph tour_day tour_visit unit_term visit vote
"""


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
