"""Later acts that change who reads a text, or must not: a join, a deletion, a handover and a restore."""

from sqlalchemy import delete

from tests.accounts.access import give
from tests.home.handing_over import handed_over
from tests.members.people import appoint
from tests.support.cast import member, unit
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.matters.models import Matter
from xiqiao.members.models import Post, PostKind, Visit
from xiqiao.operations.backups.actions import create_backup


def _unit_id(stage, name):
    with stage.app.app_context():
        return unit(name).id


def joined_report(stage):
    """Join a report of 东一 into one of 东二, which gets its words and photograph. 东一 reads only the answer."""
    ids = []
    for name, branch in (("leading-report", "东二"), ("joined-report", "东一")):
        texts = stage.marked(name, "text", "place")
        stage.send("hebo", "/matters/new", **texts)
        ids.append(stage.id_of(Matter, text=texts["text"]))
        stage.send("wen", f"/matters/{ids[-1]}", to=_unit_id(stage, branch), **stage.marked(name, "title"))
    leading, joined = (f"/matters/{key}" for key in ids)
    stage.attach("feng", joined, "joined-report")
    stage.send("wen", f"{joined}/joining", into=ids[0])
    stage.assert_shown("su", joined, "joined-report.text")
    stage.assert_shown("su", joined, "joined-report.file")
    stage.send("su", leading, text="，".join(stage.marked("joint-answer", "text", "phone").values()))
    stage.assert_shown("feng", joined, "joint-answer.text")


def deleted_note(stage):
    """Let the office delete a 驻点 note that has a 补充. Nobody reads either part afterwards, not even in the log."""
    village = f"/outreach/{_unit_id(stage, '樵东村')}"
    writer, office = stage.visitor("deng"), stage.visitor("lin")
    writer.fill_in(f"{village}/visits/new", note="张婶家的私事")
    note = f"/outreach/visits/{stage.id_of(Visit, note='张婶家的私事')}"
    office.fill_in(note, note="补充的私事")
    writer.post(f"{note}/withdrawal", status=409)
    office.fill_in(note, f"{note}/withdrawal")
    for login, path in (("deng", village), ("liang", village), ("lin", village), ("ashen", "/log")):
        assert "私事" not in stage.visitor(login).open(path), login


def clerk_without_her_post(stage):
    """Give the other member 文书 as 组织委员 of 东二, and take the post away. He is listed until the role has ended."""
    with stage.app.app_context():
        post_id = appoint(member("谭永福"), PostKind.ORGANISATION_OFFICER, short="东二").id
        give("tan", Role.RECORDER, "东二")
        db.session.execute(delete(Post).filter_by(id=post_id))
        db.session.commit()
    assert "已不担任组织委员" in stage.visitor("aan").open("/grants/review")
    with stage.app.app_context():
        handed_over("tan", "su")
        db.session.commit()
    stage.forget_visitors()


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
