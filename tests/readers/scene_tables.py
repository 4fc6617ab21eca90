"""The scene's uploaded scoring table, whose notes stay with its round."""

from tests.appraisal.short import HEAD, THRESHOLDS, file_of
from tests.support.cast import one
from xiqiao.appraisal.models import Round


def dropped_note(stage):
    """Prepare a round whose table has a note that the office keeps from the judges (不读入)."""
    rows = HEAD, [1, "阵地建设", "专项工作", "视情况给分", 100], [f"说明：{stage.marker('table.dropped-note')}。"]
    path = stage.visitor("lin").post("/rounds/new", status=303, file=file_of(*rows)).location
    page = stage.send("lin", path, title="专项评定", act="prepare", remark_3="drop", **THRESHOLDS)
    with stage.app.app_context():
        rubric_id = one(Round, title="专项评定").rubric_id
    for copy in (f"{page}/edit", f"/rounds/short/rubrics/{rubric_id}"):
        stage.assert_shown("lin", copy, "table.dropped-note")
