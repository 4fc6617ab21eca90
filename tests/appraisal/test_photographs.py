"""现场照片 on a judge's sheet: welcome, never asked for; each arrives once; until the close nobody else has a byte of it."""

import io
import re

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import (
    account,
    all_submitted,
    at_hand,
    count_of,
    indicator,
    judge_of,
    loaded,
    moved_to,
    office,
    refused,
    scoring,
    submitted,
)
from tests.meetings.ready import photograph
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks import begin_sheet
from xiqiao.appraisal.sheets.models import Photograph
from xiqiao.appraisal.sheets.photographs import add_photograph, remove_photograph
from xiqiao.appraisal.sheets.queries import photographs_at, photographs_on
from xiqiao.appraisal.sheets.submissions import reopen_sheet, take_back
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.uploads import inspect

A, B = "judge-a", "judge-b"
KEYS = [f"{number:032x}" for number in range(9)]


def added(round_, sheet, key=KEYS[0], colour="red", number="1", login=A):
    found = inspect(photograph(colour), "x.jpg")
    return add_photograph(sheet, indicator(round_, number), found, key, **office(login))


class TestAPhotograph:
    @pytest.fixture
    def round_(self, context):
        return scoring()

    @pytest.fixture
    def sheet(self, round_):
        return begin_sheet(round_[1][0], judge_of(round_[0], A), at=now())

    def test_sent_twice_is_one_even_after_the_sheet_was_handed_in(self, round_, sheet):
        first = added(round_[0], sheet)
        assert photographs_at(sheet.station_id) == [], "only those of handed-in sheets"
        sheet = submitted(round_[0], round_[1][0], A)
        assert added(round_[0], sheet) is first
        assert [len(photographs_at(station.id)) for station in round_[1]] == [1, 0, 0]
        assert count_of(Photograph) == count_of(File) == 1
        with refused("已经提交"):
            added(round_[0], sheet, KEYS[1])

    def test_leaves_neither_size_nor_digest_in_the_log(self, round_, sheet):
        file = added(round_[0], sheet).file
        told = db.session.scalars(select(Entry).where(Entry.act.in_(["photograph.added", "file.stored"]))).one()
        assert (told.act, told.ref_title) == ("photograph.added", "东一服务站评分表")
        assert file.digest[:8] not in told.details
        assert str(file.octets) not in told.details

    def test_is_one_of_a_few(self, round_, sheet):
        for key in KEYS[:5]:
            added(round_[0], sheet, key)
        with refused("已有 5 张照片"):
            added(round_[0], sheet, KEYS[5])
        assert added(round_[0], sheet, KEYS[5], number="3")

    def test_stays_when_another_indicator_is_looked_at_again(self, round_, sheet):
        picture = added(round_[0], sheet)
        again = reopen_sheet(submitted(round_[0], sheet.station, A), "异议", only=indicator(round_[0], "3"), **office())
        with refused("只重看"):
            remove_photograph(again, indicator(round_[0], "1"), picture, by=account(A))

    def test_is_on_the_next_sheet_too_and_taken_off_there_stays_on_the_first(self, round_, sheet):
        added(round_[0], sheet)
        submitted(round_[0], round_[1][0], A)
        again = take_back(sheet, **office(A))
        key = indicator(round_[0], "1").id
        [copy] = photographs_on(again.id)[key]
        assert (copy.key, copy.file) == (KEYS[0], photographs_on(sheet.id)[key][0].file)
        remove_photograph(again, indicator(round_[0], "1"), copy, by=account(A))
        db.session.flush()
        assert (photographs_on(again.id), len(photographs_on(sheet.id)[key])) == ({}, 1)


@pytest.fixture
def here(in_db):
    """The photographs of indicator 1 at station 1, where two judges have begun their sheets."""
    with in_db:
        round_, stations = scoring()
        for login in (A, B):
            begin_sheet(stations[0], judge_of(round_, login), at=now())
    return "/sheets/1/photographs/1"


def uploads(*contents):
    return [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(contents)]


class TestThePage:
    def test_takes_several_by_a_plain_form_and_shows_them_on_the_sheet(self, visitor, here):
        judge = visitor(A)
        pictures = uploads(photograph("red"), photograph("blue"), photograph("red"))
        page = judge.fill_in(here, photograph=pictures)
        page = judge.open(here)
        assert "收到 3 张照片" in page
        assert len(page.document.all("img")) == 2  # the same bytes are one picture
        assert "照片 2 张" in judge.open("/sheets/1")
        small = judge.client.get(page.document.all("img")[0]["src"])
        assert (small.status_code, small.mimetype, small.headers["Cache-Control"]) == (200, "image/jpeg", "no-store")
        assert "sandbox" in small.headers["Content-Security-Policy"]

    def test_refuses_what_is_no_photograph_in_words_either_way(self, app, visitor, here):
        judge, sentence = visitor(A), "这里只收照片"
        assert sentence in judge.fill_in(here, photograph=uploads(b"text"), status=422)
        answer = judge.post(f"{here}/{KEYS[0]}", htmx=True, photograph=uploads(b"text")).response
        assert (answer.status_code, sentence in answer.json["refusal"]) == (422, True)
        assert "请先选照片" in judge.fill_in(here, status=422)
        assert "没有收到照片" in judge.post(f"{here}/{KEYS[0]}").response.json["refusal"]
        assert (
            "不是从评分表上传的" in judge.post(f"{here}/x", photograph=uploads(photograph())).response.json["refusal"]
        )
        with app.app_context():
            assert count_of(Photograph) == 0

    def test_names_the_spoilt_one_and_takes_the_others(self, visitor, here):
        judge = visitor(A)
        judge.fill_in(here, photograph=uploads(b"no picture", photograph()))
        page = judge.open(here)
        assert "IMG_0.jpg：这里只收照片" in page
        assert "收到 1 张照片" in page
        assert len(page.document.all("img")) == 1

    def test_takes_one_off_while_the_sheet_is_open(self, visitor, here):
        judge = visitor(A)
        assert judge.post(f"{here}/{KEYS[0]}", photograph=uploads(photograph())).response.json == {"count": 1}
        assert judge.post(f"{here}/{KEYS[0]}", photograph=uploads(photograph())).response.json == {"count": 1}
        judge.post(f"{here}/{KEYS[1]}/removal", status=404)
        judge.fill_in(here, f"{here}/{KEYS[0]}/removal")
        assert "还没有照片" in judge.open(here)

    def test_of_another_judge_is_not_found_and_takes_no_more_once_it_is_handed_in(self, visitor, here, in_db):
        judge = visitor(A)
        judge.post(f"{here}/{KEYS[0]}", photograph=uploads(photograph()))
        other = visitor(B)
        assert "还没有照片" in other.open(here)
        assert other.open(f"{here}/{KEYS[0]}", status=404)
        assert other.post(f"{here}/{KEYS[0]}/removal").status == 404
        assert visitor("lin").open(f"{here}/{KEYS[0]}", status=404)
        with in_db:
            round_, (station,) = at_hand(1, [1])
            submitted(round_, station, A)
        assert "照片 1 张" in judge.open("/sheets/1")
        page = judge.open(here)
        assert (len(page.document.all("img")), "已经提交" in page, f'action="{here}"' in page) == (1, True, False)
        judge.post(f"{here}/{KEYS[0]}/removal", status=409)
        assert judge.post(f"{here}/{KEYS[1]}", photograph=uploads(photograph("blue"))).response.json["closed"]


def test_others_see_it_with_the_marks_once_scoring_has_closed_but_never_the_station(visitor, in_db):
    url = "/rounds/1/sheets/1/photographs/1"
    with in_db:
        round_, (station,) = scoring("东一")
        added(round_, begin_sheet(station, judge_of(round_, A), at=now()))
        all_submitted(round_, [station])
    for login in ("lin", "ji", "ashen", "feng", A, B):
        visitor(login).open(url, status=403)
    in_db(lambda: moved_to(loaded(1), Stage.DELIBERATING))
    in_db(lambda: setattr(loaded(1), "stage", Stage.NOTICE))
    for login in ("lin", "zhou", "wu", "chen", "ji"):
        assert visitor(login).client.get(url).mimetype == "image/jpeg"
    for login in ("wen", "feng", "ashen", B):
        visitor(login).open(url, status=403)
    marks = visitor("lin").open("/stations/1/star")
    assert re.search("1 站点标识，评委 [A-E]<", marks.html)
    assert f"{url}?small=y" in marks
    assert f"{url}?small=y" in visitor("lin").open("/rounds/1/sheets/1/versions")
    assert url not in visitor("feng").open("/stations/1/star")
