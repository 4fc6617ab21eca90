"""Properties of an imported row."""

from xiqiao.imports.rows import ERROR, NOTE, WARNING, Row, RowFinding


def test_the_title_is_a_name_else_the_unit_a_faulty_cell_or_the_number():
    values = {"unit": "丁", "title": "丙", "short_name": "乙", "name": "甲"}
    row = Row("东一", 7, values, [RowFinding(ERROR, "东一"), RowFinding(ERROR, "东一", cell_text="戊")])
    for key in reversed([*values]):
        assert row.title == values.pop(key)
    assert (row.title, Row("东一", 7, {}).title) == ("戊", "第7行")


def test_a_row_is_asked_if_it_has_no_more_errors_than_questions():
    def row(*levels, **asks):
        return Row("东一", 2, {}, [RowFinding(level, "东一") for level in levels], asks=asks)

    rows = row(), row(WARNING, NOTE), row(ERROR, WARNING, sex=[]), row(ERROR, ERROR, sex=[])
    assert [(each.is_sound, each.is_asked) for each in rows] == [
        (True, False),
        (True, False),
        (False, True),
        (False, False),
    ]


def test_an_unclear_name_means_the_unit_that_was_chosen_for_it():
    assert [*map(Row("东一", 2, {}, answers={"甲": "东二"}).chosen_unit, "甲乙")] == ["东二", "乙"]
