"""What both signers read before they sign, and what stays to be read of it for good."""

from tests.appraisal.results import announced, concluded, decided, signed
from tests.appraisal.rounds import account, loaded, office
from xiqiao.appraisal.results.review import decide_star, latest_minute
from xiqiao.appraisal.results.sign_offs import prepare_sign_off
from xiqiao.appraisal.settings import CONTACT
from xiqiao.core.clock import today
from xiqiao.rulebook.actions import change_rule


def test_who_signs_reads_what_is_to_be_published_and_that_it_has_no_telephone_number(in_db, visitor):
    path = f"/rounds/{in_db(lambda: decided()[0].id)}"
    clerk = visitor("lin")
    verifier = visitor("wu")
    clerk.fill_in(path, f"{path}/signing")
    page = verifier.open(path)
    assert "纪要〔2026〕3号" in page, "the minute of the meeting that decided was proposed"
    for words in ("拟评定 3 个站点的星级", "五星（1 个）", "东一服务站（", "没有电话", "核对无误，进入“公示”"):
        assert words in page
    assert f"/rules/{CONTACT.key}" in [link["href"] for link in page.document.all("a")]
    phone = "西樵镇党建工作办公室（0757-86880000）"
    in_db(
        lambda: change_rule(
            CONTACT, phone, today(), source="党建办", reason="写上电话", drawn_from=0, **office("ashen")
        )
    )
    assert "没有电话" not in verifier.open(path)
    in_db(lambda: prepare_sign_off(loaded(1), "纪要4号", today(), **office("wu")))
    assert "核对无误" not in verifier.open(path), "nobody confirms their own signature"


def test_a_mistyped_minute_is_mended_after_both_have_signed(in_db, visitor):
    with in_db:
        round_, (first, *_) = decided()
        decide_star(first, 5, minute="纪要〔2026〕4号", **office())
        assert latest_minute(round_) == "纪要〔2026〕4号"
        signed(round_)
    path = "/rounds/1"
    clerk = visitor("lin")
    clerk.fill_in(path, f"{path}/signing", minute="纪要〔2026〕8号")
    assert "林素芬已按纪要〔2026〕8号提交，等复核人或镇领导核对" in clerk.open(path)


def test_the_office_and_those_who_check_read_for_good_who_signed_by_which_minute(in_db, visitor):
    path = f"/rounds/{in_db(lambda: concluded()[0].id)}"
    for login in ("zhou", "wu", "chen", "ji"):
        page = visitor(login).open(path)
        for words in ("会签记录", "纪要〔2026〕3号", "林素芬", in_db(lambda: account("wu").name), "公示", "定级"):
            assert words in page
        assert f"{path}/review" not in page.html
    assert "会签记录" not in visitor("feng").open(path)


def test_a_minute_of_an_earlier_stage_is_not_proposed(context):
    assert latest_minute(announced()[0]) == ""
