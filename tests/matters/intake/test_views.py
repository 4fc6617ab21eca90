"""Forms that begin a matter: what they propose, and where the matter goes."""

import io

from tests.files.samples import photograph
from tests.matters.telling import load
from tests.meetings.helpers import task_given
from tests.support.cast import account, unit
from tests.support.helpers import cases
from xiqiao.files.uploads import Received
from xiqiao.matters.reports.actions import reporter_account
from xiqiao.matters.reports.photographs import photograph_values


def test_new_report_is_filed_under_the_branch_or_unit_of_its_sender_or_else_the_town(visitor, in_db):
    with in_db:
        account("hebo").unit = unit("西一")
        account("axi").unit = None
    reports = ("wen", 5, "东二"), ("hebo", 7, "东一"), ("gu", "", "樵园社区"), ("axi", "", "西樵镇")
    for key, (login, chosen, name) in enumerate(reports, 1):
        visitor(login).fill_in("/matters/new", text="井盖松了", unit_id=chosen)
        with in_db:
            assert load(key).unit.short_name == name


def test_new_matter_forms_preselect_the_unit_of_the_user_and_the_chosen_list_item(visitor):
    for login, path, field, value in cases("""
        feng | /matters/new                       | unit_id   | 4
        lin  | /matters/new                       | unit_id   |
        wen  | /matters/new/village?listed_as=村5 | listed_as | 村5
    """):
        assert visitor(login).open(path).form(path.partition("?")[0])["fields"][field] == value, login


def test_report_sent_under_another_name_stays_linked_to_the_account_that_sent_it(visitor, in_db):
    visitor("hebo").fill_in(
        "/matters/new", text="井盖松了", name="何伯", phone="13900001111", photo=(io.BytesIO(photograph()), "井盖.jpg")
    )
    with in_db:
        matter = load(1)
        assert matter.files
        assert (matter.report.name, matter.report.phone, reporter_account(matter).login) == (
            "何伯",
            "13900001111",
            "hebo",
        )


def test_report_form_with_errors_keeps_the_photographs_that_were_already_uploaded(app):
    received = [Received(name, "坏" not in name) for name in ("早", "早坏", "晚", "晚坏")]
    with app.test_request_context(method="POST", data={"photo-sent": ["a", "b"]}):
        values = photograph_values(received, "")
    assert (values["sent_before"], values["to_choose_again"]) == (["a"], ["晚"])
    assert values["most"] == 3


def test_new_matter_page_says_who_does_the_first_step(visitor):
    wen = visitor("wen")
    for track, words in (("project", "第一步由西樵镇办"), ("funded", "接着办第一步")):
        assert words in wen.open(wen.fill_in(f"/matters/new/{track}", unit_id=3, title="修桥", text="桥太窄").location)


def test_matter_created_from_a_task_uses_the_typed_text_instead_of_the_task_text(visitor, in_db):
    with in_db:
        url = f"/tasks/{task_given('东一').id}/matter"
    feng = visitor("feng")
    assert "待樵东村受理" in feng.open(feng.fill_in(url, text="桥太窄").location)
    with in_db:
        assert load(1).text == "桥太窄"
