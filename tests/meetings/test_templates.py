"""文书模板 of the office: tried, kept, put in use, taken back; a settled record keeps the form in which it was settled."""

import io

import pytest
from sqlalchemy import select

from tests.actions import confirm, reopen
from tests.files.words import hostile, word
from tests.meetings.conftest import loaded, started
from tests.meetings.ready import criticised, finalised
from tests.meetings.templates import template_added
from tests.meetings.test_papers import words_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.models import File
from xiqiao.files.store import path_of
from xiqiao.meetings.documents.template_fields import (
    EXAMPLE_MARK,
    FIELDS,
    SheetSource,
    example_record,
    field_descriptions,
    try_template,
    values_of,
)
from xiqiao.meetings.documents.templates import DocumentKind, bytes_of, starter_template, versions_of
from xiqiao.meetings.snapshot import is_unchanged

PAGE = "/meetings/templates/1/record"


def uploaded(visitor, content: bytes, name="表样.docx", **more):
    """What answers when the clerk hands this in."""
    clerk = visitor("zhou")
    fields = clerk.open(PAGE).form(PAGE)["fields"]
    answer = clerk.client.post(PAGE, data={**fields, "file": (io.BytesIO(content), name), **more})
    return answer.status_code, answer.get_data(as_text=True)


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
    assert "〔地点：样例村党群服务站二楼会议室〕" in words
    assert {each.name for each in FIELDS} | {"议程.表决.候选人.姓名"} <= dict(field_descriptions()).keys()


def test_a_template_is_kept_but_not_in_use_until_the_clerk_says_so(visitor, hold, in_db):
    key = hold(started, "东一")
    status, _ = uploaded(visitor, word("镇里的表样：{{ 会议名称 }}"), note="三月版")
    assert status == 303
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


def test_a_hostile_file_is_refused_in_the_form_and_nothing_is_kept(visitor, in_db):
    for fault in ["macros", "a remote template", "a document type", "a bomb", "cut off", "no Word file"]:
        content, said = hostile()[fault]
        status, html = uploaded(visitor, content)
        assert status == 422, fault
        assert said in html, fault
        assert in_db(lambda: versions_of(1, DocumentKind.RECORD)) == [], fault
        assert in_db(lambda: db.session.scalars(select(File)).all()) == [], fault


def test_a_template_that_fails_the_example_is_refused_with_the_name_of_the_field(visitor, in_db):
    status, html = uploaded(visitor, word("{{ 会议名 }}"))
    assert status == 422
    assert "没有“会议名”这个字段，是不是“会议名称”。" in html
    assert in_db(lambda: versions_of(1, DocumentKind.RECORD)) == []


def test_a_settled_record_keeps_its_form_and_its_digest_until_it_is_opened_again(visitor, hold, in_db):
    key = hold(finalised, "东一")
    in_db(lambda: template_added("新表样：{{ 会议名称 }}", is_used=True).id)
    assert "新表样" not in record_words(visitor, key)
    assert in_db(lambda: is_unchanged(loaded(key).versions[-1]))

    def again():
        reopen(loaded(key), "改地点")
        confirm(loaded(key))
        return loaded(key).versions[-1].number

    assert in_db(again) == 2
    assert "新表样：十一月党员大会" in record_words(visitor, key)


def test_criticism_is_not_given_to_the_template_of_somebody_outside_the_branch(visitor, hold, in_db):
    key = hold(criticised)
    loop = "{% for 项 in 议程 %}{{ 项.发言 }}{{ 项.决议 }}{% endfor %}"
    in_db(lambda: template_added(loop, kind="life_meeting", is_used=True).id)
    for login, reads in (("feng", True), ("liang", False)):
        answer = visitor(login).client.get(f"/meetings/{key}/documents/record.docx")
        assert ("先修屋顶" in words_of(answer.data)) is reads
        assert ("十二月动工" in words_of(answer.data)) is reads


def test_criticism_stands_in_no_minutes_not_even_after_the_template_of_the_office(visitor, hold, in_db):
    key, minutes = hold(criticised), DocumentKind.MINUTES
    loop = "表样：{% for 项 in 议程 %}{{ 项.发言 }}{{ 项.决议 }}{% endfor %}"
    in_db(lambda: template_added(loop, kind="life_meeting", document=minutes, is_used=True).id)
    words = words_of(visitor("feng").client.get(f"/meetings/{key}/documents/minutes.docx").data)
    assert "表样：" in words
    assert "先修屋顶" not in words
    assert "十二月动工" not in words


def test_a_template_whose_file_is_lost_is_said_and_the_plain_form_can_still_be_had(visitor, hold, in_db):
    key = hold(started, "东一")
    with in_db:
        template_added(is_used=True)
        template = versions_of(1, DocumentKind.RECORD)[0]
        path_of(template.file.digest).unlink()
        with pytest.raises(RuleBroken):
            bytes_of(template)
    answer = visitor("feng").open(f"/meetings/{key}/documents/record.docx", status=409)
    assert "通用格式" in answer
    assert "主持人（签字）" in record_words(visitor, key, "?form=plain")
