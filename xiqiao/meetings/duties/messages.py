"""催办通知: one message about missing meetings, to paste into a chat group."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from xiqiao.core.display.formatting import day
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.duties.kind_table import kind_names
from xiqiao.meetings.duties.queries import by_unit_below
from xiqiao.meetings.duties.rules import Duty
from xiqiao.organisation.models import Unit, path_order


def reminder_message(unit: Unit, duties: Sequence[Duty], today: date) -> str:
    """Write a line for each branch or 党小组, for the town under the name of its village; "" without duties."""
    names = kind_names()
    lines = ["以下会议还没有记录。开过的请补录并定稿，没有开的请尽快召开："]
    in_order = sorted(duties, key=lambda duty: (path_order(duty.debtor.path), duty.period.since))
    for below, below_duties in by_unit_below(unit, in_order):
        if unit.parent_id is None:
            lines.append(f"【{below.short_name}】")
        for own in grouped_rows((duty.debtor.unit_id, duty) for duty in below_duties).values():
            lines.append(f"{own[0].debtor.name}：{_meetings_text(own, names, today)}")
    return "\n".join(lines) if duties else ""


def _meetings_text(duties: Sequence[Duty], names: Mapping[str, str], today: date) -> str:
    by_kind = grouped_rows((duty.rule.kind_key, duty) for duty in duties)
    texts = (f"{name}（{'、'.join(_periods(by_kind[key], today))}）" for key, name in names.items() if key in by_kind)
    return "；".join(texts)


def _periods(duties: Sequence[Duty], today: date) -> Iterator[str]:
    """Name each period, with its year where that changes, and with its deadline if that is still to come."""
    year = None
    for duty in duties:
        text = duty.period.label_in_year if duty.period.since.year == year else duty.period.label
        text += f"差{duty.lacking}次" if duty.rule.least > 1 else ""
        deadline = duty.deadline(today)
        yield f"{text}，{day(deadline)}前" if today <= deadline else text
        year = duty.period.since.year
