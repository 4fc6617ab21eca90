"""Acts that must add no reader: joining two reports, and restoring a backup."""

from tests.support.cast import unit
from xiqiao.matters.models import Matter
from xiqiao.operations.backups.actions import create_backup


def _unit_id(stage, name):
    with stage.app.app_context():
        return unit(name).id


def joined_report(stage):
    """Join a report of 东一 into one of 东二. The clerk of 东一 reads the answer, but neither its phone nor the report."""
    ids = []
    for name, branch in (("leading-report", "东二"), ("joined-report", "东一")):
        texts = stage.marked(name, "text", "place")
        stage.send("hebo", "/matters/new", **texts)
        ids.append(stage.id_of(Matter, text=texts["text"]))
        stage.send("wen", f"/matters/{ids[-1]}", to=_unit_id(stage, branch), **stage.marked(name, "title"))
    leading, joined = (f"/matters/{key}" for key in ids)
    stage.send("wen", f"{joined}/joining", into=ids[0])
    stage.send("su", leading, text="，".join(stage.marked("joint-answer", "text", "phone").values()))
    stage.assert_shown("feng", joined, "joint-answer.text")


def restored_team(stage):
    """Restore a backup in which the other member still sits in the 驻点 team. He must not read its notes."""
    village = f"/outreach/{_unit_id(stage, '樵东村')}"
    stage.send("lin", f"{village}/arrangement", team="邓建业 谭永福")
    stage.assert_shown("tan", village, "outreach.note")
    with stage.app.app_context():
        backup = create_backup()
    stage.send("lin", f"{village}/arrangement", team="邓建业")
    restoring = stage.app.test_cli_runner().invoke(args=["backup", "restore", backup.name, "--yes"])
    assert "退出驻点团队的：谭永福" in restoring.output
    stage.forget_visitors()
