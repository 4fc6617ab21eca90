"""The 工作手册 of a year that was entered late, with its files."""

from datetime import date
from io import BytesIO

import pytest
from docx import Document
from PIL import Image
from sqlalchemy import update

from tests.files.samples import pdf, photograph
from tests.meetings.duties.helpers import final
from tests.meetings.helpers import committed, loaded
from tests.meetings.papers.helpers import read, words_of
from tests.meetings.ready import finalised, ready
from tests.support.actions import confirm, void
from tests.support.cast import account, member, unit
from tests.support.visitor import links_on
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import own_transaction
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments.actions import add_files
from xiqiao.meetings.papers import record
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.yearbook.content import Yearbook
from xiqiao.meetings.yearbook.figures import YearFigures, kind_lines
from xiqiao.meetings.yearbook.papers import yearbook_papers
from xiqiao.organisation.models import Unit

YEAR = 2025


def with_files(name, kind):
    meeting = ready("东一", day=date(YEAR, 5, 8), kinds=(kind,))
    files = {f"{name}.jpg": photograph(size=(1600, 1200)), f"{name}.pdf": pdf()}
    add_files(meeting, [Received(key, inspect(files[key], key)) for key in files], by=account("feng"), at=now())
    meeting.files[0].words = f"{name}现场"
    confirm(committed(meeting))


def test_yearbook_does_not_depend_on_the_order_of_entry(context):
    meetings = [
        (1, "19:30", "members_meeting"),
        (6, "09:00", "party_lecture"),
        (6, "19:30", "members_meeting"),
        (6, "19:30", "party_day"),
    ]
    books = []
    for order in (meetings, meetings[::-1]):
        ids = [
            finalised("东一", day=date(YEAR, month, 8), starts=starts, kinds=(kind,)).id
            for month, starts, kind in order
        ]
        book = Yearbook(unit("东一"), YEAR, today())
        assert [entry.ordinal for _, entry in book.entries] == [""] * 4
        books.append(read(*yearbook_papers(book, "")))
        for key in ids:
            void(loaded(key), "重新录入")
    assert books[0] == books[1]


def test_yearbook_has_scaled_photographs_and_file_names_but_nothing_restricted(visitor, in_db):
    in_db(lambda: [with_files("植树", "party_day"), with_files("互评", "life_meeting")])
    zhou = visitor("zhou")
    (link,) = links_on(zhou.open(f"/meetings/books/4?year={YEAR}"), "/meetings/books/4/book.docx")
    content = zhou.open(link).response.data
    page = zhou.open(link.replace(".docx", ""))
    for text in (words_of(content), page.html):
        assert all(words in text for words in ("活动照片", "植树现场", "附件：植树.pdf", "另有 2 个照片或附件"))
        assert "互评" not in text
    document = Document(BytesIO(content))
    (part,) = document.part.package.image_parts
    (source,) = (image["src"] for image in page.document.all("img") if "photographs" in image["src"])
    assert (len(document.inline_shapes), Image.open(BytesIO(part.blob)).size) == (1, (800, 600))
    assert zhou.open(source).response.data == part.blob


@pytest.mark.both_engines
def test_building_a_yearbook_does_not_block_other_writers(visitor, in_db, monkeypatch):
    saves = []

    def save_meanwhile(*_):
        with own_transaction(db.engine, patience=0.05) as session:
            saves.append(session.execute(update(Unit).filter_by(id=5).values(phone="1")).rowcount)
        return photograph()

    in_db(lambda: with_files("植树", "party_day"))
    monkeypatch.setattr(record, "as_jpeg", save_meanwhile)
    visitor("zhou").open(f"/meetings/books/4/book.docx?year={YEAR}")
    assert saves == [1]


def test_yearbook_shows_the_start_date_of_duties_if_they_began_late_in_that_year(visitor, in_db):
    with in_db:
        unit("东一").enabled_on = date(YEAR, 12, 27)
    feng = visitor("feng")
    for path in ("/meetings/books/4", "/meetings/books/4/book"):
        assert "启用日期是2025年12月27日" in feng.open(f"{path}?year={YEAR}")
    assert "启用日期" not in feng.open(f"/meetings/books/4?year={YEAR + 1}")


@pytest.mark.both_engines
def test_yearbook_mentions_but_does_not_count_a_committee_meeting_without_a_quorum(context):
    for month, present in ((5, 1), (6, 2)):
        final("东一", date(YEAR, month, 8), "committee_meeting", expected=3, present=present)
    figures = YearFigures(unit("东一"), YEAR, today())
    (line,) = (line for line in kind_lines(figures) if line.name == "支委会")
    assert (figures.total.meetings["committee_meeting"], line.held, line.months[4:6]) == (1, 1, [0, 1])
    assert "另有支委会 1 次到会人数不够" in read(*yearbook_papers(Yearbook(unit("东一"), YEAR, today()), ""))


def test_yearbook_has_the_grade_totals_of_the_member_review_without_names(context):
    meeting = final("东一", date(YEAR, 12, 8), "member_review")
    for position, (name, grade) in enumerate((("何炳坤", Grade.EXCELLENT), ("李丽华", Grade.QUALIFIED))):
        db.session.add(
            Assessment(meeting_id=meeting.id, member_id=member(name).id, position=position, name=name, grade=grade)
        )
    db.session.commit()
    text = read(*yearbook_papers(Yearbook(unit("东一"), YEAR, today()), ""))
    assert "评定 2 人：优秀 1 人，合格 1 人，基本合格 0 人，不合格 0 人。" in text
    assert text.count("优秀") == 1


@pytest.mark.parametrize(("more", "heads"), [({"title": "支部党员大会"}, []), ({"number": 2}, ["次数", "名称"])])
def test_printed_meeting_list_omits_unused_columns_but_the_word_file_keeps_them(visitor, in_db, more, heads):
    in_db(lambda: final("东一", date(YEAR, 5, 8), **more).id)
    feng = visitor("feng")
    printed = feng.open(f"/meetings/books/4/book?year={YEAR}").document.texts["th"]
    assert [head for head in ("次数", "名称") if head in printed] == heads
    word_file = Document(BytesIO(feng.client.get(f"/meetings/books/4/book.docx?year={YEAR}").data))
    assert ["次数", "日期", "名称", "类别"] in [
        [cell.text for cell in table.rows[0].cells[:4]] for table in word_file.tables
    ]
