"""现场照片 on a judge's sheet: each is stored once, and nobody else sees it before the close."""

import io
import re

import pytest

from tests.appraisal.rounds.helpers import (
    all_submitted,
    at_hand,
    indicator,
    judge_of,
    loaded,
    moved_to,
    office,
    refused,
    scoring,
    set_stage,
    submitted,
)
from tests.files.samples import photograph
from tests.support.cast import person
from tests.support.log import log_entries
from xiqiao.appraisal.judging.photographs import add_photograph, remove_photograph
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks import begin_sheet
from xiqiao.appraisal.sheets.queries import photographs_at, photographs_on
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_sheet
from xiqiao.core.clock import now
from xiqiao.files.uploads import inspect

A, B = "judge-a", "judge-b"
KEYS = [f"{number:032x}" for number in range(6)]
#: The photographs of indicator 1 at station 1, and the first of them.
PAGE = "/sheets/1/photographs/1"
FIRST = f"{PAGE}/{KEYS[0]}"


def added(sheet, key=KEYS[0], number="1"):
    return add_photograph(sheet, indicator(loaded(1), number), inspect(photograph(), "x.jpg"), key, **office(A))


def begun(login=A):
    """Begin a judge's sheet for station 1."""
    round_, (station,) = at_hand(1, [1])
    return begin_sheet(station, judge_of(round_, login), at=now())


def handed_in():
    round_, (station,) = at_hand(1, [1])
    return submitted(round_, station, A)


def uploads(*contents):
    return [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(contents)]


class TestAPhotograph:
    @pytest.fixture
    def sheet(self, context):
        scoring()
        return begun()

    def test_uploading_the_same_photograph_again_creates_no_duplicate(self, sheet):
        first = added(sheet)
        assert photographs_at(1) == [], "only those of handed-in sheets"
        assert added(handed_in()) is first
        assert [len(photographs_at(key)) for key in (1, 2)] == [1, 0]

    def test_audit_log_omits_the_size_and_digest_of_a_photograph(self, sheet):
        file = added(sheet).file
        (entry,) = log_entries("photograph.added", "file.stored")
        assert (entry.act, entry.ref_title) == ("photograph.added", "东一服务站评分表")
        assert file.digest[:8] not in entry.details
        assert str(file.octets) not in entry.details

    def test_indicator_takes_at_most_five_photographs(self, sheet):
        for key in KEYS[:5]:
            added(sheet, key)
        with refused("已有 5 张照片"):
            added(sheet, KEYS[5])
        assert added(sheet, KEYS[5], number="3")

    def test_photograph_cannot_be_removed_during_a_second_look_at_another_indicator(self, sheet):
        picture = added(sheet)
        again = reopen_sheet(handed_in(), "异议", only=indicator(loaded(1), "3"), **office())
        with refused("只重看"):
            remove_photograph(again, indicator(loaded(1), "1"), picture, by=person(A))

    def test_removing_a_photograph_from_a_reopened_sheet_leaves_the_original_intact(self, sheet):
        picture = added(sheet)
        again = withdraw_sheet(handed_in(), **office(A))
        [copy] = photographs_on(again.id)[1]
        assert (copy.key, copy.file) == (KEYS[0], picture.file)
        remove_photograph(again, indicator(loaded(1), "1"), copy, by=person(A))
        assert (photographs_on(again.id), photographs_on(sheet.id)) == ({}, {1: [picture]})


class TestThePage:
    @pytest.fixture
    def judge(self, in_db, visitor):
        in_db(lambda: (scoring(), begun(A), begun(B)))
        return visitor(A)

    def test_photograph_upload_saves_valid_files_and_reports_the_invalid_one(self, judge):
        judge.fill_in(PAGE, photograph=uploads(b"text", photograph("red"), photograph("blue"), photograph("red")))
        page = judge.open(PAGE)
        assert "IMG_0.jpg：这里只收照片" in page
        assert "收到 3 张照片" in page
        assert "照片 2 张" in judge.open("/sheets/1"), "the same bytes are one picture"
        small = judge.open(page.document.all("img")[0]["src"]).response
        assert (small.mimetype, small.headers["Cache-Control"]) == ("image/jpeg", "no-store")
        assert "sandbox" in small.headers["Content-Security-Policy"]

    def test_upload_without_a_photograph_or_a_valid_key_is_refused(self, judge):
        assert "这里只收照片" in judge.fill_in(PAGE, photograph=uploads(b"text"), status=422)
        assert "请先选照片" in judge.fill_in(PAGE, status=422)
        for path, files, words in (
            (FIRST, uploads(b"text"), "这里只收照片"),
            (FIRST, [], "没有收到照片"),
            (f"{PAGE}/x", uploads(photograph()), "不是从评分表上传的"),
        ):
            assert words in judge.post(path, status=422, photograph=files).response.json["refusal"]

    def test_only_the_judge_can_see_or_remove_a_photograph_during_scoring(self, judge, visitor, lin):
        assert judge.post(FIRST, photograph=uploads(photograph())).response.json == {"count": 1}
        assert "还没有照片" in visitor(B).open(PAGE)
        for other in (visitor(B), lin):
            other.open(FIRST, status=404)
            other.post(f"{FIRST}/removal", status=404)
        judge.post(f"{PAGE}/{KEYS[1]}/removal", status=404)
        judge.fill_in(PAGE, f"{FIRST}/removal")
        assert "还没有照片" in judge.open(PAGE)

    def test_photographs_are_locked_once_the_sheet_is_submitted(self, judge, in_db):
        judge.post(FIRST, photograph=uploads(photograph()))
        in_db(handed_in)
        assert "照片 1 张" in judge.open("/sheets/1")
        page = judge.open(PAGE)
        assert (len(page.document.all("img")), "已经提交" in page, f'action="{PAGE}"' in page) == (1, True, False)
        judge.post(f"{FIRST}/removal", status=409)
        assert judge.post(f"{PAGE}/{KEYS[1]}", photograph=uploads(photograph("blue"))).response.json["closed"]


def test_office_sees_photographs_after_scoring_closes_but_the_station_never_does(visitor, in_db):
    url = "/rounds/1/sheets/1/photographs/1"
    with in_db:
        round_, (station,) = scoring("东一")
        added(begun())
        all_submitted(round_, [station])
    for login in ("lin", "ji", "ashen", "feng", A, B):
        visitor(login).open(url, status=403)
    in_db(lambda: moved_to(loaded(1), Stage.DELIBERATING))
    in_db(lambda: set_stage(Stage.NOTICE))
    for login in ("lin", "zhou", "wu", "chen", "ji"):
        assert visitor(login).client.get(url).mimetype == "image/jpeg"
    for login in ("wen", "feng", "ashen", B):
        visitor(login).open(url, status=403)
    marks = visitor("lin").open("/stations/1/star")
    assert re.search("1 站点标识，评委 [A-E]<", marks.html)
    assert f"{url}?small=y" in marks
    assert f"{url}?small=y" in visitor("lin").open("/rounds/1/sheets/1/versions")
    assert url not in visitor("feng").open("/stations/1/star")
