"""The great round of the demonstration township: as many stations, judges and indicators as 西樵 could ever have."""

import subprocess
import sys
from pathlib import Path

import pytest
from sqlalchemy import func, select

from tests.support import engines
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.installing import install
from xiqiao.operations.schema import migrate

RECOUNT = Path(__file__).parents[2] / "tools/recount.py"


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_full_size_demo_round_is_scored_and_recounted_without_differences(engine, request, tmp_path):
    if not request.config.getoption("--soak"):
        pytest.skip("the whole township is told under make soak")
    with engines.running(engines.empty(engine)) as app, app.app_context():
        migrate()
        install(now(), size=1)
        round_ = db.session.scalars(select(Round).where(Round.stage == Stage.DECIDED)).one()
        judges = select(func.count()).where(Judge.round_id == round_.id)
        indicators = select(func.count()).where(Indicator.rubric_id == round_.rubric_id)
        assert (db.session.scalar(judges), db.session.scalar(indicators)) == (7, 22)
        (tmp_path / "round.jsonl").write_text(valid_set(round_).ledger, "utf-8")
    run = [sys.executable, str(RECOUNT), str(tmp_path / "round.jsonl")]
    done = subprocess.run(run, capture_output=True, text=True, check=False)
    assert done.stdout.strip() == "复算了 120 个站点，全部一致。"
