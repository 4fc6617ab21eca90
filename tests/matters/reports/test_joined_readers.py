"""The words of a joined report follow the holder of the report that answers it."""

from tests.matters.telling import accepted, edit, joined, load, reported
from tests.support.cast import person, unit
from xiqiao.core.authority import verdict
from xiqiao.matters.reports.joining import separate


def readers(matter):
    """Return who reads the reporter's words."""
    rules, matter = ("read_matter", "read_reporter"), load(matter.id)
    return [
        login for login in ("lin", "wen", "feng", "jie") if all(verdict(rule, person(login), matter) for rule in rules)
    ]


def test_words_go_to_the_answering_holder_and_return_when_separated(context):
    first, second = accepted(reported("垃圾桶满了"), to=unit("东一")), reported("垃圾没人收", at="东二")
    assert readers(second) == ["lin", "wen"]
    joined(second, first)
    assert readers(second) == ["lin", "feng"]
    assert verdict("read_matter_files", person("feng"), load(second.id))
    separate(load(second.id), edit(load(second.id)))
    assert readers(second) == ["lin", "wen"]


def test_joined_report_names_the_unit_that_reads_its_words(visitor, in_db):
    with in_db:
        first, second = accepted(reported("垃圾桶满了"), to=unit("东一")), reported("垃圾没人收", at="东二")
        joined(second, first)
        path = f"/matters/{second.id}"
    assert "只有东一和党建办看得到" in visitor("feng").open(path)


def test_joined_direct_report_stays_with_the_office(context):
    first, second = (reported(text, is_direct=True) for text in ("账目不公开", "账目有问题"))
    joined(second, first)
    accepted(load(first.id), to=unit("樵西村"), by="lin")
    assert (readers(first), readers(second)) == (["lin", "jie"], ["lin"])
    assert not verdict("read_reporter", person("jie"), load(second.id))
