"""kill -9 while minutes save themselves: what got 已保存 is there, whole; of what was not, all or nothing."""

import random
import re
from urllib.parse import urlencode

from tests.meetings.helpers import started
from tests.soak.killing import Writer, kill_while_writing
from xiqiao.audit.queries import first_error
from xiqiao.core.db import db
from xiqiao.meetings.models import AgendaItem

#: Who writes at the same time, each in an item of the own.
RECORDERS = ("feng", "wen", "lin")
SENTENCES = ("大家讨论了修路的事。", "同意先修村口一段。\n", "冯月好领学了公报。", "<b>经费</b>由村集体出😀。")


class Recorder(Writer):
    """Writer of one item of the minutes, with the text that was saved last and the one that is under way."""

    def __init__(self, login, meeting_id, item_id):
        super().__init__(login)
        self.meeting_id, self.item_id = meeting_id, item_id
        self.saved, self.under_way, self.refusals = "", None, []

    def arrive(self, port):
        """Open the page again, as one does after a crash: it shows what is stored."""
        super().arrive(port)
        self._read(self.browser.get(f"/meetings/{self.meeting_id}/minutes").text)

    def _read(self, page: str) -> None:
        found = re.search(rf'name="item{self.item_id}-version" value="(\d+)"', page)
        assert found, page[:1500]
        self.version = int(found.group(1))

    def write(self):
        """One more sentence or three hundred, sent as the form sends itself two seconds after the last key."""
        text = f"第 {random.random()} 稿。" + "".join(random.choices(SENTENCES, k=random.choice((1, 20, 300))))
        self.under_way = text.strip()
        name = f"item{self.item_id}"
        fields = {
            "csrf_token": self.browser.token,
            f"{name}-title": "修路",
            f"{name}-text": text,
            f"{name}-version": str(self.version),
        }
        path = f"/meetings/{self.meeting_id}/items/{self.item_id}"
        response = self.browser.request("POST", path, urlencode(fields), more={"HX-Request": "true"})
        if response.status == 503:  # too busy, and said so: then nothing of it may be stored
            self.under_way = None
            return
        if response.status != 200 or "已保存" not in response.text:
            self.refusals.append(f"{response.status} {response.text[:500]}")
            return
        self._read(response.text)
        self.saved, self.under_way = self.under_way, None
        self.responses += 1


def test_saved_minutes_survive_a_killed_server(app, in_db, settings, amount):
    with in_db:
        meeting = started("东一", headings=["学习", "修路", "其他"])
        recorders = [
            Recorder(login, meeting.id, item.id) for login, item in zip(RECORDERS, meeting.sitting.items, strict=True)
        ]
    for _ in range(amount(2, 150)):
        kill_while_writing(settings, recorders)
        for recorder in recorders:
            assert recorder.refusals == []
            with in_db:
                stored = db.session.get_one(AgendaItem, recorder.item_id).text
            assert stored in (recorder.saved, recorder.under_way)
            recorder.saved, recorder.under_way = stored, None
    assert sum(recorder.responses for recorder in recorders) > amount(0, 500)
    assert in_db(first_error) is None
    checked = app.test_cli_runner().invoke(args=["search", "verify"])
    assert (checked.exit_code, checked.output) == (0, "检索与记录一致。\n")
