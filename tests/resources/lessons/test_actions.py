"""党史大课堂: videos by their URL and documents, found by topic; nobody counts who looks."""

import io

from tests.files.samples import photograph
from tests.support.log import log_entries

NEW, VIDEO = "/lessons/new", "https://video.example.cn/v/1?id=2#t=3"


def add(office, status=303, **fields):
    return office.fill_in(NEW, **{"title": "读懂党章", "speaker": "程晓岚", **fields}, status=status)


def test_member_finds_lessons_by_search_and_opens_their_video_or_file(visitor):
    office, hebo = visitor("zhou"), visitor("hebo")
    add(office, address=VIDEO, minutes="35")
    add(office, title="村史一页", speaker="何炳坤", upload=(io.BytesIO(photograph("red")), "讲稿.jpg"))
    page = hebo.open("/lessons")
    hrefs = {link["href"]: link.get("rel") for link in page.document.all("a")}
    assert hrefs[VIDEO] == "noopener noreferrer"
    assert ("35 分钟" in page, "登记慕课" in page) == (True, False)
    assert page.html.index("村史一页") < page.html.index("读懂党章"), "the newest first"
    office.fill_in("/lessons/2/edit", minutes="5")  # the file stays
    assert hebo.client.get("/lessons/2/file").mimetype == "image/jpeg"
    office.fill_in("/lessons/2/edit", upload=(io.BytesIO(photograph("blue")), "新稿.jpg"))
    assert "新稿" in office.open("/lessons/2/edit")
    hebo.open("/lessons/1/file", status=404)
    for words, is_found in (("dang zhang", True), ("dz", True), ("何炳坤", False), ("没有这课", False)):
        assert ("读懂党章" in hebo.open(f"/lessons?words={words}").html) is is_found, words


def test_a_lesson_needs_a_url_or_a_file(visitor):
    office = visitor("zhou")
    for url in ("vbscript:alert(1)", "党史大课堂", "ftp://example.cn/a", "//example.cn/a"):
        assert "这不是网址" in add(office, address=url, status=422), url
    assert "请填写视频网址，或者选一个文件。" in add(office, status=422)


def test_editing_and_removing_a_lesson_are_logged(visitor, in_db):
    office, edit = visitor("zhou"), "/lessons/1/edit"
    add(office, address=" example.cn/1 ")
    page = office.open(edit)
    assert "http://example.cn/1" in page.html
    office.submit(page, edit, status=303)  # no change, so the page is not stale
    office.submit(page, edit, speaker="何炳坤", status=303)
    assert "读懂党章" in office.open("/lessons?words=何炳坤")
    assert "有人刚刚改过" in office.submit(page, edit, minutes="50", status=409)
    office.fill_in(edit, "/lessons/1/removal")
    assert "还没有慕课" in office.open("/lessons")
    acts = in_db(lambda: [entry.act for entry in reversed(log_entries()[-2:])])
    assert acts == ["lesson.removed", "lesson.saved"]
