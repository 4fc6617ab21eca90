"""Every project is on the list of some year, however its days lie around New Year."""

from datetime import date, timedelta

import time_machine
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.matters.telling import chosen, done, edit, plan, read_whole
from xiqiao.core.clock import at_hour
from xiqiao.core.db import db
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.projects.rules import projects_of_year, projects_on
from xiqiao.matters.workflow.closing import drop

PLANNED_ON = date(2026, 12, 28)
days = st.dates(PLANNED_ON, date(2027, 1, 4))


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(start=days, length=st.integers(0, 6), finish=days, ending=st.sampled_from(["open", "done", "dropped"]))
@example(start=date(2027, 3, 1), length=294, finish=date(2026, 12, 29), ending="done")
@example(start=date(2027, 1, 1), length=0, finish=date(2026, 12, 31), ending="dropped")
def test_project_is_listed_in_the_year_of_its_end_or_else_of_its_start(person, start, length, finish, ending):
    db.session.rollback()
    with time_machine.travel(at_hour(PLANNED_ON, 10)) as clock:
        project = chosen()
        deadline = start + timedelta(days=length)
        plan(project, [(deadline, "完工")], starts_on=start, ends_on=deadline)
        clock.move_to(at_hour(finish, 11))
        if ending == "done":
            done(done(read_whole(project)), by="lin", satisfaction=Satisfaction.SATISFIED)
        elif ending == "dropped":
            drop(project, "不再需要", edit(project, "lin"))
        for seen_on in finish, date(2027, 6, 1):
            clock.move_to(at_hour(seen_on, 12))
            years = [year for year in (2026, 2027) if projects_of_year(person("lin"), year)[0]]
            if ending == "open":
                assert years[0] == start.year
            else:
                assert years[-1] == finish.year
                assert projects_on(person("lin"), finish)[0], "the bulletin has it too"
