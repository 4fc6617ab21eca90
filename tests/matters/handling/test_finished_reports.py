"""A finished report stays finished; a project for the same cause is registered anew."""

from tests.matters.telling import answered, rated


def test_finished_report_points_to_a_new_project_instead_of_becoming_one(visitor, in_db):
    in_db(lambda: (rated(answered()), answered()))
    wen = visitor("wen")
    offers = [[label in wen.open(f"/matters/{key}") for label in ("列为重点项目候选", "登记项目")] for key in (1, 2)]
    assert offers == [[False, True], [True, False]]
    wen.post("/matters/1/proposal", status=409)
    wen.open("/matters/new/project")
