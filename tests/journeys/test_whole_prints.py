"""Printouts keep the text that is folded on the screen, or longer than usual."""

from tests.files.samples import photograph
from tests.matters.telling import accepted, done, rated, reported
from tests.support.cast import member, unit
from tests.support.office_suite import sheets_of
from tests.support.visitor import Visitor, links_on
from xiqiao.core.db import db

LONG_TEXT = "党员带头走访独居长者并且帮助他们解决困难" * 6


def printed(person, path):
    return sheets_of(person.open(path).page.pdf(prefer_css_page_size=True))


def test_longest_cards_print_whole_on_one_sheet(walker, house):
    with house.app.app_context():
        village, author = unit("樵东村"), member("何炳坤")
        author.pledge = LONG_TEXT.replace("难", "\n").strip()
        village_id, village_name, member_id = village.id, village.name, author.id
        db.session.commit()
    lin = walker("lin").open(f"/units/{village_id}/brand")
    lin.fill("特色项目", "红棉聊天室" * 6)
    lin.fill("做什么", LONG_TEXT)
    lin.page.set_input_files("[name=upload]", {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": photograph("red")})
    lin.press("保存")
    lin.waits_for(lin.page.locator(".shown-card img"))
    assert printed(lin, f"/brands?card={village_id}") == [f"一村一品{'红棉聊天室' * 6}{LONG_TEXT}{village_name}"]
    (sheet,) = printed(lin, f"/pledges?card={member_id}")
    assert (sheet.startswith("党员三亮何炳坤"), sheet.count("解决困")) == (True, 6)


def test_card_with_many_short_lines_stays_on_one_sheet(walker, house):
    with house.app.app_context():
        village, author = unit("樵东村"), member("何炳坤")
        village.brand = "红棉聊天室"
        village.brand_text = author.pledge = "\n\n".join(["走访独居长者"] * 15)
        paths = f"/brands?card={village.id}", f"/pledges?card={author.id}"
        db.session.commit()
    lin = walker("lin")
    for path in paths:
        assert [sheet.count("走访独居长者") for sheet in printed(lin, path)] == [15]


def test_shorter_cards_share_a_sheet_and_wrap_a_long_word(walker, house):
    with house.app.app_context():
        member("何炳坤").pledge = "W" * 60
        member("冯月好").pledge = "带头走访"
        db.session.commit()
    (sheet,) = printed(walker("lin"), "/pledges")
    assert (sheet.count("党员三亮"), sheet.count("W")) == (2, 60)


def test_decision_list_prints_the_notice_period_of_each_row(walker):
    wen = walker("wen")
    text = "".join(printed(wen, "/matters/decisions"))
    assert text.count("个工作日") == wen.page.locator(".unfolds > li").count() > 0


def test_matter_prints_whole_steps_without_the_reporters_name_or_its_forms(walker, house):
    with house.app.app_context():
        matter = done(accepted(reported(name="何炳坤")), LONG_TEXT)
        path = f"/matters/{rated(matter, by='hebo').id}"
        db.session.commit()
    wen = walker("wen")
    text = "".join(printed(wen, path))
    assert f"{LONG_TEXT}樵东村温家兴" in text
    assert ("反映人，" in text, "何炳坤" in text, "添加或去掉附件" in text) == (True, False, False)
    wen.sees("何炳坤")


def test_grant_review_prints_the_accepted_differences(walker, house):
    reviewer, action = Visitor(house.app), "/grants/review/accepted"
    reviewer.sign_in_as("aan")
    reviewer.fill_in(links_on(reviewer.open("/grants/review"), action)[0], action, reason="另有人办")
    assert "另有人办" in "".join(printed(walker("aan"), "/grants/review"))


def test_grant_review_prints_the_heading_of_the_grants_and_no_buttons(walker):
    aan = walker("aan").open("/grants/review")
    aan.page.emulate_media(media="print")
    assert aan.page.get_by_role("heading", name="现有授权").is_visible()
    assert aan.page.locator("main .button:visible").count() == 0
