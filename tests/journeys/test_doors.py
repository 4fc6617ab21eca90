"""From the first start to the three jobs, as the READMEs show them."""

from tests.pictures import demonstration, take_pictures


def test_each_job_is_done_behind_its_door(browser, tmp_path):
    with demonstration() as address:
        take_pictures(browser, address, tmp_path)
    assert {path.stem for path in tmp_path.iterdir()} == {"stars", "sheet", "record", "member"}
