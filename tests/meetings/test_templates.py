"""文书模板 of the office: tried, kept, put in use, taken back; a settled record keeps the form in which it was settled."""

import io

import pytest
from docx import Document
from sqlalchemy import select

from tests.actions import confirm, reopen
from tests.files.words import hostile, word
from tests.meetings.conftest import loaded, started
from tests.meetings.ready import criticised, finalised
from tests.meetings.templates import template_added
from tests.meetings.test_papers import words_of
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.store import path_of
from xiqiao.meetings.documents.template_fields import (
    EXAMPLE_MARK,
    FIELDS,
    SheetSource,
    example_record,
    field_descriptions,
    fill_template,
    try_template,
    values_of,
)
from xiqiao.meetings.documents.templates import DocumentKind, starter_template, versions_of
from xiqiao.meetings.snapshot import is_unchanged

PAGE = "/meetings/templates/1/record"


def uploaded(visitor, content: bytes, **more):
    """What answers when the clerk hands this in."""
    return visitor("zhou").fill_in(PAGE, file=(io.BytesIO(content), "表样.docx"), **more)


def record_words(visitor, key: int, query="") -> str:
    answer = visitor("feng").client.get(f"/meetings/{key}/documents/record.docx{query}")
    assert answer.status_code == 200, answer.get_data(as_text=True)
    return words_of(answer.data)


@pytest.mark.parametrize("document", DocumentKind)
def test_a_starter_can_be_used_as_it_is(document):
    words = words_of(try_template(starter_template(document), "支部党员大会"))
    assert EXAMPLE_MARK in words
    assert "样例" in words
    assert "{" not in words


def every_field(fields=FIELDS, holder="") -> str:
    """A template that names everything that may be named."""
    found = []
    for each in fields:
        if each.fields:
            row = f"行{len(holder)}"
            inner = every_field(each.fields, f"{row}.")
            found.append(f"{{% for {row} in {holder}{each.name} %}}{{{{ {row}.序号 }}}}{inner}{{% endfor %}}")
        else:
            found.append(f"〔{each.name}：{{{{ {holder}{each.name} }}}}〕")
    return "".join(found)


def test_every_field_that_the_page_lists_can_be_filled_and_the_example_has_something_in_each():
    content = try_template(word(every_field()), "支部党员大会")
    words = words_of(content).replace("\n", "")
    values = values_of(SheetSource(example_record("支部党员大会"), "支部党员大会"))
    assert all(values[each.name] for each in FIELDS if each.name not in ("一并召开", "缺席"))
    said = " ".join(values[name] for name in ("应到", "实到", "实到有表决权", "主持人", "记录人", "请假"))
    assert said == "6 5 4 样例甲 样例乙 样例戊（因病，住院）"
    assert [(row["序号"], row["期限"]) for row in values["整改"]] == [("1", "2026年3月1日")]
    assert [row["到会情况"] for row in values["名册"][3:5]] == ["出席", "因病"]
    assert "〔地点：样例村党群服务站二楼会议室〕" in words
    assert {each.name for each in FIELDS} | {"议程.表决.候选人.姓名"} <= dict(field_descriptions()).keys()


def test_a_template_is_kept_but_not_in_use_until_the_clerk_says_so(visitor, hold, in_db):
    key = hold(started, "东一")
    uploaded(visitor, word("镇里的表样：{{ 会议名称 }}"), note="三月版")
    assert "镇里的表样" not in record_words(visitor, key)
    clerk = visitor("zhou")
    page = clerk.open(PAGE)
    assert "表样.docx，三月版" in page
    template = in_db(lambda: versions_of(1, DocumentKind.RECORD)[0].id)
    preview = clerk.client.get(f"/meetings/templates/versions/{template}/example.docx")
    assert "镇里的表样：样例支部党员大会" in words_of(preview.data)
    clerk.submit(page, f"/meetings/templates/versions/{template}/use", status=303)
    assert "已经在用" in clerk.post(f"/meetings/templates/versions/{template}/use")
    words = record_words(visitor, key)
    assert words.strip().startswith("草稿")
    assert "镇里的表样：十一月党员大会" in words
    assert "主持人（签字）" in record_words(visitor, key, "?form=plain")
    clerk.fill_in(PAGE, f"/meetings/templates/versions/{template}/withdrawal")
    assert "镇里的表样" not in record_words(visitor, key)
    assert "不在用" in clerk.post(f"/meetings/templates/versions/{template}/withdrawal")


def test_a_record_of_two_kinds_follows_the_template_of_the_kind_that_is_chosen(visitor, hold, in_db):
    key, feng = hold(started, "东一", kinds=("members_meeting", "party_day")), visitor("feng")
    with in_db:
        assert [template_added(is_used=True).number for _ in range(2)] == [1, 2]
        template_added("另有{{ 一并召开 }}。", kind="party_day", is_used=True)
        template_added("请签到{{ 单位 }}", document=DocumentKind.SIGN_IN, is_used=True)
    page = feng.open(f"/meetings/{key}/documents")
    assert ("record.docx?kind=party_day" in page, "record.docx?form=plain" in page) == (True, True)
    assert "主持人（签字）" in record_words(visitor, key)
    assert "另有支部党员大会。" in record_words(visitor, key, "?kind=party_day")
    assert words_of(feng.client.get(f"/meetings/{key}/documents/sign-in.docx").data).strip().startswith("请签到")


def test_bold_words_and_tables_keep_their_form_in_a_template():
    record = example_record("党课")
    record.agenda[0]["text"] = "先[粗]修[/粗]路\n\n[表格]\n甲｜乙\n[/表格]"
    record.agenda[0]["decision"] = "[表格]\n\t金额\n路\t100\n[/表格]"
    template = word("{%p for 项 in 议程 %}", "{{ 项.内容 }}", "决议：{{ 项.决议 }}", "{%p endfor %}")
    document = Document(io.BytesIO(fill_template(template, record, "党课", mark="")))
    assert [run.text for run in document.paragraphs[0].runs if run.bold] == ["修"]
    assert [cell.text for cell in document.tables[0].rows[0].cells] == ["甲", "乙"]
    assert [cell.text for cell in document.tables[1].rows[0].cells] == ["", "金额"]
    assert document.tables[1]._tbl.getprevious().text == "决议："
    assert not any("[" in paragraph.text for paragraph in document.paragraphs)


def test_a_hostile_file_is_refused_in_the_form_and_nothing_is_kept(visitor, in_db):
    faults = ["macros", "a remote template", "a document type", "a bomb", "cut off", "no Word file"]
    mistakes = [(word("{{ 会议名 }}"), "是不是“会议名称”。"), (word("表样"), "文件里没有字段")]
    for content, said in [*map(hostile().get, faults), *mistakes]:
        assert said in uploaded(visitor, content, status=422)
    assert in_db(lambda: db.session.scalars(select(File)).all()) == []
    visitor("zhou").open("/meetings/templates/1/other", status=404)


def test_a_settled_record_keeps_its_form_and_its_digest_until_it_is_opened_again(visitor, hold, in_db):
    key = hold(finalised, "东一")
    in_db(lambda: template_added("新表样：{{ 会议名称 }}", is_used=True).id)
    assert "新表样" not in record_words(visitor, key)
    assert in_db(lambda: is_unchanged(loaded(key).versions[-1]))
    in_db(lambda: reopen(loaded(key), "改地点"))
    assert "新表样" in record_words(visitor, key)
    assert in_db(lambda: confirm(loaded(key)).number) == 2
    assert "新表样：十一月党员大会" in record_words(visitor, key)
    assert "新表样" not in record_words(visitor, key, "?form=plain")


def test_no_template_is_given_criticism_for_outsiders_or_for_minutes(visitor, hold, in_db):
    key = hold(criticised)
    loop = "表样：{% for 项 in 议程 %}{{ 项.发言 }}{{ 项.决议 }}{% endfor %}"
    in_db(lambda: [template_added(loop, kind="life_meeting", document=each, is_used=True).id for each in DocumentKind])
    for login, name, reads in (("feng", "record", True), ("liang", "record", False), ("feng", "minutes", False)):
        words = words_of(visitor(login).client.get(f"/meetings/{key}/documents/{name}.docx").data)
        assert ("表样：" in words, "先修屋顶" in words, "十二月动工" in words) == (True, reads, reads), (login, name)


def test_a_template_whose_file_is_lost_is_said_and_the_plain_form_can_still_be_had(visitor, hold, in_db):
    key = hold(started, "东一")
    with in_db:
        path_of(template_added(is_used=True).file.digest).unlink()
    answer = visitor("feng").open(f"/meetings/{key}/documents/record.docx", status=409)
    assert "通用格式" in answer
    assert "主持人（签字）" in record_words(visitor, key, "?form=plain")
