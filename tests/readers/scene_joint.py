"""The scene's joint meetings of 东三 and 东四, which the village records, and 东一, which keeps its own record."""

from io import BytesIO

from tests.files.samples import photograph
from tests.meetings.helpers import kinds_of, loaded
from tests.meetings.village import open_account
from tests.members.people import enrol
from tests.support.cast import member, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.core.text.fingerprints import text_fingerprint
from xiqiao.meetings.proposals.questions import criticism_stamp
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

FACTS = {"place": "祠堂", "chair_name": "东三党员", "recorder_name": "梁彩霞"}


def play(stage):
    with stage.app.app_context():
        for name in ("东三", "东四"):
            create_unit(UnitKind.COOPERATIVE_BRANCH, f"{name}党支部", name, unit("樵东村"))
            enrol(f"{name}党员", short=name)
        open_account("si", "东四党员", "东四", Role.MEMBER).member_id = member("东四党员").id
        db.session.commit()
    shared_photograph(stage)
    corrected_caption(stage)
    later_criticism(stage)


def begin(stage, name, days_ago, colour, text):
    """Begin the records with a marked photograph. Return the joint page, and the ids in the order of the branches."""
    with stage.app.app_context():
        values = {"units": [unit(short).id for short in ("东一", "东三", "东四")], "kinds": kinds_of("party_day")[0].id}
    file = BytesIO(photograph(colour)), stage.marker(f"{name}.file") + ".jpg"
    page = stage.send(
        "liang", "/meetings/new", day=ago(days_ago), text=text, pictures_are="photographs", file=file, **values
    )
    host_id = int(page.split("/")[2])
    keys = host_id - 1, host_id, host_id + 1
    for key in keys:
        stage.watch(f"/meetings/{key}")
    return page, keys


def write_caption(stage, key, caption):
    with stage.app.app_context():
        (file,) = loaded(key).files
        fields = {f"words-{file.id}": caption, f"shown-{file.id}": text_fingerprint(file.words)}
    stage.press("liang", f"/meetings/{key}/photographs/words", **fields)


def shared_photograph(stage):
    """Let the village finalise its two records together, without waiting for 东一."""
    page, (own, _, guest) = begin(stage, "shared-photograph", 13, "teal", "学习。")
    stage.send("liang", stage.send("liang", page, act="sign", **FACTS), signed_on=today())
    stage.assert_shown("si", f"/meetings/{guest}", "shared-photograph.file")
    assert stage.text_of("shared-photograph.file") not in stage.visitor("feng").open(f"/meetings/{own}/minutes")


def corrected_caption(stage):
    """Share a photograph by 保存, correct its caption in one draft, and finalise the other."""
    page, (own, host, guest) = begin(stage, "saved-photograph", 14, "olive", "学习。")
    write_caption(stage, host, "走访困难户")
    stage.send("liang", page, act="save", **FACTS)
    assert "走访困难户" in stage.visitor("liang").open(f"/meetings/{guest}/minutes").html
    write_caption(stage, host, stage.marker("shared.caption"))
    with stage.app.app_context():
        stamp = criticism_stamp(loaded(guest))
    stage.press("liang", f"/meetings/{guest}/answers", question="neither", value="y", stamp=stamp)
    stage.send("liang", f"/meetings/{guest}/confirmation/paper", signed_on=today())
    paper = f"/meetings/{guest}/documents/record"
    stage.assert_shown("si", paper, "shared.caption")
    assert "走访困难户" not in stage.visitor("lin").open(paper)
    assert stage.text_of("shared.caption") not in stage.visitor("feng").open(f"/meetings/{own}/minutes")


def later_criticism(stage):
    """Let 东一 say that the text has criticism after the other branches have become final."""
    page, (own, _, guest) = begin(stage, "closed-later", 15, "maroon", stage.marker("closed-later.text"))
    stage.send("liang", stage.send("liang", page, act="sign", **FACTS), signed_on=today())
    stage.assert_shown("ji", f"/meetings/{guest}", "closed-later.text")
    stage.press("feng", f"/meetings/{own}/answers", question="criticism", value="yes")
    stage.assert_shown("si", f"/meetings/{guest}", "closed-later.text")
