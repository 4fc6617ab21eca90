"""Next steps after an import."""

from functools import partial

from tests.imports.staged import stored_batch
from xiqiao.imports.models import BatchState
from xiqiao.imports.next_steps import next_steps


def test_units_lead_to_the_five_newest_own_lists_that_lacked_units(app, context):
    lacking = partial(stored_batch, unclear={"units": ["东九"]})
    for name in "甲乙丙丁":
        lacking(name=name)
    lacking(name="戊", state=BatchState.READING)
    lacking(name="己")  # replaced by the next
    last = stored_batch(name="己", unclear={"units_before": ["东九"]})
    lacking(name="别人的", by_id=2)
    lacking(name="单位", kind="units")
    lacking(name="导入了", state=BatchState.CONFIRMED)
    stored_batch(name="不缺")
    units = stored_batch(kind="units")
    with app.test_request_context():
        steps = next_steps(units)
        assert [step.title for step in next_steps(stored_batch(kind="lessons"))] == ["看党史大课堂"]
    assert [step.title for step in steps if step.action == "继续"] == [f"接着导入{name}" for name in "己戊丁丙乙"]
    assert steps[0].url == f"/imports/batches/{last.id}"
    assert "查看" not in [step.action for step in steps]
