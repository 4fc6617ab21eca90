"""Hooks by which a saved place, unit or account reaches the rounds that are still open to corrections."""

from xiqiao.accounts.models import Account
from xiqiao.appraisal.corrections.grounds import review_grounds
from xiqiao.appraisal.corrections.names import correctable_rounds, follow_names, follows_by_itself
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.organisation.unit_hooks import UnitHooks
from xiqiao.resources.models import Place


def follow_place(place: Place, by: Person | None) -> None:
    rounds = correctable_rounds().join(Station, Station.round_id == Round.id).where(Station.place_id == place.id)
    for round_ in db.session.scalars(rounds).all():
        follow_names(round_, by=by, at=now())


def follow_account(account: Account) -> None:
    for round_ in db.session.scalars(
        correctable_rounds().where(Round.judges.any(Judge.account_id == account.id))
    ).all():
        if follows_by_itself(round_):
            for judge in round_.judges:
                judge.name = judge.account.name
        # A new ground also has to stop a list that still waits for its second signature.
        review_grounds(round_, at=now())


class RoundsOnUnits(UnitHooks):
    def follow_tree(self, by: Person | None) -> None:
        """Copy corrected names of units. Nothing is recomputed, since the undo of an act cannot delete results."""
        for round_ in db.session.scalars(correctable_rounds()).all():
            follow_names(round_, by=None, at=now())
