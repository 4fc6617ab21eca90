"""Corrections of places and accounts, made on their own pages."""

from tests.appraisal.rounds.helpers import loaded
from tests.support.cast import account, unit
from xiqiao.appraisal.queries import recusals_of

ROUND = "/rounds/1"
ADVANCE = "/rounds/1/advance"
SIGNING = "/rounds/1/signing"
TAKE_OVER = "/rounds/1/corrections"


def edit_place(editor, in_db, place_id: int, unit_name: str = "", **fields) -> None:
    if unit_name:
        fields["unit_id"] = in_db(lambda: unit(unit_name).id)
    editor.fill_in(f"/places/{place_id}/edit", **fields)


def edit_account(visitor, in_db, login: str, unit_name: str = "", **fields) -> None:
    if unit_name:
        fields["unit_id"] = in_db(lambda: unit(unit_name).id)
    visitor("axi").fill_in(f"/accounts/{in_db(lambda: account(login).id)}/edit", **fields)


def recusal_states(round_id: int = 1) -> dict[tuple[str, int], str]:
    """Return the state of each recusal by the judge's name and the station's id."""
    return {(row.judge.name, row.station_id): row.state.value for row in recusals_of(loaded(round_id))}


def decide_as_proposed(lin, in_db, round_id: int = 1, **fields) -> None:
    """Decide all undecided recusals with the answer that their form proposes."""
    keys = in_db(lambda: [row.id for row in recusals_of(loaded(round_id)) if row.state.value == "proposed"])
    for key in keys:
        lin.fill_in(f"/rounds/{round_id}/panel/recusals/{key}", **fields)
