"""Files of Word Online, whose main part has a number, and of old WPS, which refer to parts that they lack."""

import pytest

from tests.meetings.reading.word_files import packed, paragraph, run, unzipped, zipped
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.secrecy import MARKED
from xiqiao.files.settings import DOCX
from xiqiao.files.uploads import inspect
from xiqiao.files.word_templates import refuse_unsafe_template
from xiqiao.imports.formats.workbook import refuse_unsuitable_file
from xiqiao.meetings.reading import word_file
from xiqiao.meetings.reading.word_file import LONGEST_TEXT, MOST_TAGS, read_word_file
from xiqiao.meetings.word.elements import Omitted, omissions_text

WORDS = paragraph(run("修路"))
NUMBERED = paragraph(run("修路"), '<w:numPr><w:numId w:val="1"/></w:numPr>')
PICTURE = paragraph(run('<w:drawing><a:blip r:embed="lost"/></w:drawing>'))
ROOT = "_rels/.rels"


def online(words, name="document2.xml"):
    parts = unzipped(packed(paragraph(run(words))))
    parts[ROOT] = parts[ROOT].replace(b'"word/document.xml', f'"/word/{name}'.encode())
    parts["[Content_Types].xml"] = parts["[Content_Types].xml"].replace(b"document.xml", name.encode())
    return {part.replace("document.xml", name): content for part, content in parts.items()}


def referring(body, target, source="word/_rels/document.xml.rels"):
    parts = unzipped(packed(body))
    reference = f'<Relationship Id="lost" Type="image" Target="{target}"/></Relationships>'
    return parts | {source: parts[source].replace(b"</Relationships>", reference.encode())}


def without(name, body):
    return {part: content for part, content in unzipped(packed(body)).items() if part != name}


@pytest.mark.parametrize(
    ("parts", "omissions"),
    [
        (referring(WORDS, "userCustomization/customUI.xml", ROOT), []),
        (referring(WORDS + PICTURE, "../NULL"), [Omitted.PICTURE]),
        (without("word/numbering.xml", NUMBERED), [Omitted.NUMBERING]),
        (without("word/numbering.xml", WORDS), []),
        (without("word/styles.xml", WORDS), []),
        (without("customXml/itemProps1.xml", WORDS), []),
    ],
)
def test_file_that_lacks_a_part_is_read_and_the_loss_is_named(parts, omissions):
    notices = []
    assert read_word_file(zipped(parts), notices.append) == ("修路", [])
    assert notices == ([omissions_text(omissions)] if omissions else [])


@pytest.mark.parametrize(
    "body", ["<w:p/>" * MOST_TAGS, paragraph(run("修" * (LONGEST_TEXT + 1)))], ids=["tags", "text"]
)
def test_oversized_file_is_refused_before_it_is_repaired(body, monkeypatch):
    monkeypatch.delattr(word_file, "without_broken_references")
    with pytest.raises(RuleBroken, match="超过"):
        read_word_file(zipped(referring(body, "NULL")))


@pytest.mark.parametrize("leftover", [{}, {"word/document.xml": "<w:t>旧稿</w:t>"}])
def test_type_warning_length_and_text_come_from_the_declared_part(leftover):
    content = zipped(online("机密★1年") | leftover)
    upload = inspect(content, "记录.docx")
    assert (upload.mime, upload.warning, upload.content) == (DOCX, MARKED, content)
    assert read_word_file(content).text == "机密★1年"
    with pytest.raises(RuleBroken, match="超过 100000 个字"):
        read_word_file(zipped(online("修" * (LONGEST_TEXT + 1)) | leftover))


def test_text_is_not_read_from_a_part_that_was_not_checked():
    parts = online("机密") | {"word/document.xml": "<w:t>旧稿</w:t>"}
    parts[ROOT] = parts[ROOT].replace(b"</Relationships>", b" " * 70_000 + b"</Relationships>")
    with pytest.raises(RuleBroken, match="打不开"):
        read_word_file(zipped(parts))


@pytest.mark.parametrize(
    "parts", [online("修路", "main.xml"), {"word/document2.xml": ""}, without("word/document.xml", WORDS)]
)
def test_archive_without_a_declared_main_part_is_no_word_file(parts):
    with pytest.raises(RuleBroken, match="压缩包"):
        inspect(zipped(parts), "记录.docx")


def test_templates_and_lists_accept_no_numbered_main_part():
    content = zipped(online("{{ 单位 }}"))
    with pytest.raises(RuleBroken, match="不能做模板"):
        refuse_unsafe_template(content)
    with pytest.raises(RuleBroken):
        refuse_unsuitable_file(content, "名单.docx")
