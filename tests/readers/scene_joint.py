"""The scene's joint meetings of 东三 and 东四, which the village records, and 东一, which keeps its own record."""

from io import BytesIO

from tests.files.samples import photograph
from tests.meetings.helpers import kinds_of, loaded, started
from tests.meetings.ready import made_ready
from tests.meetings.village import open_account
from tests.members.people import enrol
from tests.readers.scene_records import deny_criticism
from tests.support.actions import confirm
from tests.support.cast import member, person, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.core.text.fingerprints import text_fingerprint
from xiqiao.meetings.models import MINUTES
from xiqiao.meetings.proposals.questions import criticism_stamp
from xiqiao.meetings.records.items import write_item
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
    awaited_answer(stage, "awaited", 16)
    last_answer(stage)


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


def awaited_answer(stage, name, days_ago):
    """Let 东一 write words that seem critical, say 没有, and finalise. Return the record of 东二, which has not answered."""
    with stage.app.app_context():
        own = started("东一", "东二", "东四", kinds=("party_day",), day=ago(days_ago), headings=[MINUTES])
        item, text = own.sitting.minutes, f"大家批评{stage.marker(f'{name}.text')}。"
        write_item(own, item, {"text": text}, version=item.version, by=person("feng"), at=now())
        key = own.id
        db.session.commit()
    deny_criticism(stage, "feng", key)
    with stage.app.app_context():
        confirm(made_ready(loaded(key), absent=0))
        db.session.commit()
    stage.assert_shown("feng", f"/meetings/{key}/versions/1", f"{name}.text")
    stage.watch(f"/meetings/{key + 2}")
    stage.watch(f"/meetings/{key + 1}")
    return key + 1


def last_answer(stage):
    deny_criticism(stage, "su", awaited_answer(stage, "denied-by-all", 17))
