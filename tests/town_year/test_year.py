"""A 街道's first year, from an empty installation and by the Chinese manuals alone. `make smoke` prints its stages.

If it fails, repair the product or the manual. Never give a field a value that no manual asks for.
"""

import pytest

from tests.town_year import appraisal, calendar, meetings, operations, setup
from tests.town_year.town import Town

pytestmark = pytest.mark.slow


@pytest.fixture
def town(tmp_path, monkeypatch):
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def test_town_completes_its_first_year_by_following_the_manuals(town):
    with town.part("installation and 建档", month=2, day=25):
        operations.install(town)
        setup.enter_town(town)
    with town.part("accounts, phones and cards", month=2, day=26):
        setup.open_accounts(town)
        operations.open_to_phones(town)
        cards = setup.print_cards(town)
    with town.part("the year's party days", month=2, day=27):
        calendar.plan_year(town)

    with town.part("notice and replies", month=3, day=2):
        calendar.collect_replies(town, cards)
    with town.part("arrivals", month=3, day=5, hour=14):
        calendar.tick_arrivals(town)
    with town.part("the party day's record", month=3, day=6):
        meetings.record_party_day(town)

    with town.part("next month's roster", month=4, day=1):
        setup.import_later_roster(town)
    with town.part("a record from before that roster", month=4, day=2):
        meetings.record_lecture_late(town)
    with town.part("a meeting with a vote", month=4, day=17):
        meetings.record_assembly(town)

    with town.part("beginning a round", month=11, day=23):
        operations.let_judges_score_outside(town)
        slips = appraisal.begin_round(town)
    with town.part("three judges at three stations", month=11, day=24):
        appraisal.score(town, slips)
    with town.part("the office's figures, the list and a 反馈单", month=11, day=25):
        appraisal.enter_office_figures(town)
        appraisal.sign_list(town)
        appraisal.read_feedback(town)

    with town.part("the year's page and the 工作手册", month=12, day=28):
        meetings.read_year(town)
    with town.part("backup, a mistake, and restore", month=12, day=29):
        operations.back_up(town)
        meetings.void_assembly_by_mistake(town)
        operations.restore(town)
        meetings.read_year(town)
        appraisal.read_feedback(town)
        calendar.read_card(town, cards)
    with town.part("a forgotten password", month=12, day=30):
        setup.reset_forgotten_password(town)
    with town.part("a 换届 with both meetings on one day", month=12, day=30, hour=15):
        meetings.elect_committee(town)
        meetings.elect_secretary(town)
    with town.part("the new 书记 after the 批复", month=12, day=31, hour=8):
        meetings.register_secretary(town)
    with town.part("a new clerk", month=12, day=31):
        setup.replace_clerk(town)
