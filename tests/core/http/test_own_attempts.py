"""A page that heard no response sends again: its own earlier attempt is nobody else's change, and later text counts."""

import pytest

from tests.meetings.helpers import loaded, started
from xiqiao.meetings.attendance.models import AbsenceReason, Presence

KEY = "of-one-page.1"


@pytest.fixture
def record(in_db):
    return in_db(lambda: started("东一", headings=["学习"]).id)


@pytest.fixture
def item(in_db, record):
    return lambda: in_db(lambda: vars(loaded(record).sitting.items[0]).copy())


@pytest.fixture
def writer(visitor, record):
    """`writer("feng")(part, number, **fields)` sends that attempt of a form, from a page that gets no response."""

    def make(login):
        person = visitor(login)
        page, headers = person.open(f"/meetings/{record}/minutes"), person.headers

        def send(part, number, status=200, **fields):
            person.headers = lambda htmx: headers(htmx) | {"X-Attempt": str(number)}
            return person.submit(page, f"/meetings/{record}/{part}", htmx=True, status=status, form_key=KEY, **fields)

        return send

    return make


def test_retried_autosave_overwrites_only_text_by_the_same_user(writer, item):
    part, name = f"items/{item()['id']}", f"item{item()['id']}-text"
    feng, wen = writer("feng"), writer("wen")
    for number, text in ((1, "学习"), (2, "学习"), (3, "学习文"), (3, "学习文件")):
        assert "已保存" in feng(part, number, **{name: text}), text
    feng(part, 2, status=409, **{name: "学"})  # it was overtaken on its way
    assert item()["text"] == "学习文件"
    wen(part, 4, **{name: "文书记所写", f"item{item()['id']}-version": item()["version"]})
    assert "文书记所写" in feng(part, 5, status=409, **{name: "学习文件，讨论"})
    assert item()["text"] == "文书记所写"


def test_changing_attendance_after_a_lost_response_causes_no_conflict(writer, in_db, record):
    feng, wen = writer("feng"), writer("wen")
    first, second = in_db(lambda: [line.member_id for line in loaded(record).attendance if line.is_expected][:2])
    feng("absences", 1, ticked=first)
    wen("absences", 1, ticked=second)  # another marks somebody else meanwhile
    feng("absences", 2, ticked=first, **{f"m{first}-absence": "illness"})
    lines = in_db(lambda: {line.member_id: (line.presence, line.absence) for line in loaded(record).attendance})
    assert lines[first] == (Presence.ABSENT, AbsenceReason.ILLNESS)
    assert lines[second][0] is Presence.ABSENT


def test_autosave_without_a_version_returns_409_and_overwrites_nothing(writer, item):
    part, name = f"items/{item()['id']}", f"item{item()['id']}"
    feng, wen = writer("feng"), writer("wen")
    wen(part, 1, **{f"{name}-text": "文书记所写"})
    assert "冯月好所写" in feng(part, 1, status=409, **{f"{name}-text": "冯月好所写", f"{name}-version": None})
    assert item()["text"] == "文书记所写"


def test_truncated_autosave_returns_409_and_keeps_the_checkboxes(writer, item):
    part, name = f"items/{item()['id']}", f"item{item()['id']}"
    feng = writer("feng")
    feng(part, 1, **{f"{name}-text": "学习", f"{name}-is_unfinished": "y"})
    assert "没有收全" in feng(part, 2, status=409, whole="", **{f"{name}-text": "学习文件"})
    assert (item()["text"], item()["is_unfinished"]) == ("学习", True)
