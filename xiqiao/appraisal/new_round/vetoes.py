"""Default of the field for vetoes. It depends on the table until the office edits the field."""

from collections.abc import Mapping, Sequence

from wtforms import Form

from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.settings import SAMPLE_VETOES


def propose_vetoes(form: Form, lines: Sequence[DraftLine], defaults: str, sent: Mapping[str, str]) -> dict[str, str]:
    """Leave out the sample vetoes if the table has its own, and return the proposal, for a hidden field.

    Defaults that the office has written on the page 规则 are no samples, and stay.
    """
    vetoes = tuple(defaults.splitlines())
    if vetoes == SAMPLE_VETOES and any(line.kind is IndicatorKind.VETO for line in lines):
        vetoes = ()
    if not sent or "；".join(form["vetoes"].data or ()) == sent.get("proposed_vetoes"):
        form["vetoes"].data = vetoes
    return {"proposed_vetoes": "；".join(vetoes)}
