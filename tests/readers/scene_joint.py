"""The scene's joint meetings of 东三 and 东四, which the village records, and 东一, which keeps its own record."""

from io import BytesIO

from tests.files.samples import photograph
from tests.meetings.helpers import kinds_of, loaded
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.text.fingerprints import text_fingerprint
from xiqiao.meetings.proposals.questions import criticism_stamp

FACTS = {"place": "祠堂", "chair_name": "东三党员", "recorder_name": "梁彩霞"}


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


def corrected_caption(stage):
    """Share a photograph by 保存, correct its caption in one draft, and finalise the other."""
    page, (own, host, guest) = begin(stage, "saved-photograph", 14, "olive", "学习。")
    write_caption(stage, host, stage.marker("replaced.caption"))
    stage.send("liang", page, act="save", **FACTS)
    stage.assert_shown("liang", f"/meetings/{guest}/minutes", "replaced.caption")
    write_caption(stage, host, stage.marker("shared.caption"))
    with stage.app.app_context():
        stamp = criticism_stamp(loaded(guest))
    stage.press("liang", f"/meetings/{guest}/answers", question="neither", value="y", stamp=stamp)
    stage.send("liang", f"/meetings/{guest}/confirmation/paper", signed_on=today())
    paper = f"/meetings/{guest}/documents/record"
    assert stage.names_in(stage.visitor("si").open(paper).html) >= {"shared.caption"}
    assert stage.text_of("replaced.caption") not in stage.visitor("lin").open(paper)
    assert not stage.names_in(stage.visitor("feng").open(f"/meetings/{own}/minutes").html)


def later_criticism(stage):
    """Let 东一 say that the text has criticism after the other branches have become final."""
    page, (own, _, guest) = begin(stage, "closed-later", 15, "maroon", stage.marker("closed-later.text"))
    stage.send("liang", stage.send("liang", page, act="sign", **FACTS), signed_on=today())
    stage.assert_shown("ji", f"/meetings/{guest}", "closed-later.text")
    stage.press("feng", f"/meetings/{own}/answers", question="criticism", value="yes")
    stage.assert_shown("si", f"/meetings/{guest}", "closed-later.text")
