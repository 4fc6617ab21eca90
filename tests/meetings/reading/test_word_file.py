"""Numbers of lists in Word files, and the limit of their tags."""

import pytest

from tests.meetings.reading.word_files import packed
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.reading import word_file
from xiqiao.meetings.reading.word_file import MOST_TAGS, read_word_file


def entry(list_id, depth=0):
    numbering = f'<w:numPr><w:ilvl w:val="{depth}"/><w:numId w:val="{list_id}"/></w:numPr>'
    return f"<w:p><w:pPr>{numbering}</w:pPr><w:r><w:t>修渠</w:t></w:r></w:p>"


def test_each_list_is_numbered_by_its_own_definition_among_many():
    level = '<w:lvl w:ilvl="0"><w:start w:val="{}"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%1."/></w:lvl>'
    numbering = "".join(
        f'<w:abstractNum w:abstractNumId="{key}">{level.format(key)}</w:abstractNum>'
        f'<w:num w:numId="{key + 1}"><w:abstractNumId w:val="{key}"/></w:num>'
        for key in range(1, 300)
    )
    body = entry(8) + entry(300) + entry(8) + entry(999) + entry(8, depth=10**12)
    assert read_word_file(packed(body, numbering)).text.splitlines() == [
        "7. 修渠",
        "299. 修渠",
        "8. 修渠",
        "修渠",
        "修渠",
    ]


@pytest.mark.parametrize("part", ["body", "numbering"])
@pytest.mark.parametrize(
    ("tag", "count"), [("<w:p/>", MOST_TAGS), (f"<w:p{' a=1' * 100}/>", MOST_TAGS // 30)], ids=["tags", "attributes"]
)
def test_file_with_too_many_tags_is_refused_before_parsing(part, tag, count, monkeypatch):
    monkeypatch.delattr(word_file, "Document")
    with pytest.raises(RuleBroken, match="超过 30 万个"):
        read_word_file(packed(**{part: tag * count}))


def test_long_formatted_form_is_read_with_a_fifth_of_the_limit(monkeypatch):
    style = '<w:rPr><w:rFonts w:eastAsia="仿宋"/><w:color w:val="0"/><w:sz w:val="24"/><w:szCs w:val="24"/></w:rPr>'
    paragraph = f'<w:p><w:pPr><w:jc w:val="center"/>{style}</w:pPr><w:r>{style}<w:t>修路</w:t></w:r></w:p>'
    cell = f'<w:tc><w:tcPr><w:tcW w:w="900"/><w:vAlign w:val="center"/></w:tcPr>{paragraph}</w:tc>'
    monkeypatch.setattr(word_file, "MOST_TAGS", MOST_TAGS // 5)
    assert read_word_file(packed(f"<w:tbl>{f'<w:tr>{cell * 6}</w:tr>' * 300}</w:tbl>")).text.count("修路") == 1800


def test_text_outside_runs_counts_towards_the_length():
    with pytest.raises(RuleBroken, match="超过 100000 个字"):
        read_word_file(packed(f'<w:p><w:fldSimple w:instr="MACROBUTTON A {"修" * 300_001}"/></w:p>'))
