"""交接 after changes of the register: for a later day, after a withdrawn election, and its list to sign."""

from datetime import timedelta

import pytest

from tests.home.test_handovers import EAST, account, confirmed, handed_over, roles_of, secretary_of, sent_for
from tests.meetings.conftest import task_given
from xiqiao.accounts.role_differences import differences
from xiqiao.core import clock
from xiqiao.core.clock import now, today
from xiqiao.core.text import day
from xiqiao.home.handover_hooks import withdraw_with_post
from xiqiao.home.handovers import carry_out_due
from xiqiao.members.models import PostKind
from xiqiao.members.post_queries import posts_held

MONDAY = today() + timedelta(days=6)
TERM = f"/units/{EAST}/term"


@pytest.fixture
def on_monday(monkeypatch):
    """The day comes: what the calendar says, and what the night before does."""

    def come(in_db):
        monkeypatch.setattr(clock, "now", lambda: now() + timedelta(days=6))
        in_db(lambda: carry_out_due(clock.now()))

    return come


def elect(office, on=MONDAY, status=303, **names):
    return office.fill_in(TERM, status=status, began_on=on.isoformat(), basis="西樵委〔2026〕9号", **names)


def heads(on):
    return [post.member.name for post in posts_held(EAST, on) if post.kind is PostKind.SECRETARY]


def send_and_confirm(visitor, in_db, answer):
    lin = visitor("lin")
    sent = lin.fill_in(answer.location)
    in_db(lambda: confirmed(sent.location))
    return sent.location


def test_an_election_of_today_takes_effect_next_monday_with_its_authority(visitor, in_db, on_monday):
    in_db(lambda: secretary_of("温家兴", "樵东村"))
    lin, aan = visitor("lin"), visitor("aan")
    answer = elect(lin, secretary="何炳坤")
    assert in_db(lambda: (heads(today()), heads(MONDAY))) == (["温家兴"], ["何炳坤"])
    page = lin.open(answer.location)
    assert page.form(answer.location)["fields"]["since"] == MONDAY.isoformat()
    sent = send_and_confirm(visitor, in_db, answer)
    in_db(lambda: carry_out_due(now()))
    assert "请确认温家兴的交接" not in aan.open("/"), "it waits for its day"
    assert in_db(lambda: roles_of("wen")) == {"书记（樵东村）"}
    on_monday(in_db)
    assert in_db(lambda: (roles_of("wen"), roles_of("hebo"))) == (set(), {"书记（樵东村）"})
    assert in_db(lambda: [difference for difference in differences() if difference.unit.id == EAST]) == []
    aan.fill_in(sent, f"{sent}/withdrawal")
    lin.fill_in(f"{TERM}/withdrawal")
    assert in_db(lambda: (heads(today()), roles_of("wen"))) == (["温家兴"], {"书记（樵东村）"})


def withdraw_election(office):
    return office.fill_in(f"{TERM}/withdrawal").location


def test_a_withdrawn_election_takes_its_handover_along(visitor, in_db, on_monday):
    in_db(lambda: secretary_of("温家兴", "樵东村"))
    lin = visitor("lin")
    sent = send_and_confirm(visitor, in_db, elect(lin, secretary="何炳坤"))
    assert withdraw_election(lin) == TERM
    assert "已撤回" in lin.open(sent)
    corrected = elect(lin, secretary="罗耀祥").location
    assert "送出交接" in lin.open(corrected)
    on_monday(in_db)
    assert in_db(lambda: (roles_of("wen"), roles_of("hebo"))) == ({"书记（樵东村）"}, set())


def test_a_withdrawn_election_leads_back_from_a_handover_that_is_done(visitor, in_db):
    """The register knows no earlier 书记, so nothing else would tell of the authority."""
    lin = visitor("lin")
    path = elect(lin, today(), secretary="何炳坤").location
    heir = in_db(lambda: str(account("hebo").id))
    sent = lin.fill_in(path, heir_id=heir, basis="批复").location
    in_db(lambda: confirmed(sent))
    page = lin.open(withdraw_election(lin))
    assert "何炳坤的交接" in page
    assert "请在这里交还" in page
    with in_db:
        post = secretary_of("何炳坤", "樵东村")
        handed_over("hebo", "wen")
        assert withdraw_with_post(post, account("lin")) == "", "it is back already"


def test_a_withdrawn_post_leaves_the_handovers_that_did_not_come_from_it(context):
    post = secretary_of("何炳坤", "樵东村")
    of_clerk, of_secretary = sent_for("feng", "hebo"), sent_for("wen", "hebo", post.since - timedelta(days=1))
    withdraw_with_post(post, account("lin"))
    post.kind, of_secretary.since = PostKind.DEPUTY_SECRETARY, post.since
    withdraw_with_post(post, account("lin"))
    assert (of_clerk.is_waiting, of_secretary.is_waiting) == (True, True)
    post.kind = PostKind.SECRETARY
    withdraw_with_post(post, account("lin"))
    assert (of_clerk.is_waiting, of_secretary.is_waiting) == (True, False)


def test_the_list_to_sign_says_what_went_to_whom_and_the_words_of_tasks_to_those_concerned(visitor, in_db):
    with in_db:
        secretary_of("温家兴", "樵东村")
        task_given("东一", owner="温家兴同志", due=MONDAY)
        task_given("东一", owner="麦小苗").text = "打扫"
        criticism = task_given("东一", owner="温家兴")
        criticism.text, criticism.item.is_criticism = "少喝酒", True

    lin, aan = visitor("lin"), visitor("aan")
    answer = elect(lin, today(), secretary="何炳坤")
    sent = lin.fill_in(answer.location).location

    with_tasks = f"序号 会议任务 期限 1 把路量好 {day(MONDAY)} 2 批评意见的整改，内容见任务页 — "

    def told(person, tasks, confirmed=""):
        assert (
            f"工作交接清单 单位 中共西樵镇樵东村总支部委员会 移交人 温家兴 接手人 何炳坤 从哪天起 {day(today())}"
            f" 依据 西樵委〔2026〕9号 {confirmed}序号 事项 办法 1 书记（樵东村） 交给接手的人 2 2 项会议任务 交给接手的人 {tasks}"
            "纸质材料、印章、钥匙、账册等另列，附在后面。 移交人（签字）： 接手人（签字）： 监交人（签字）： 年 月 日"
        ) in visitor(person).open(f"{sent}/list").words, person

    told("lin", with_tasks)
    aan.fill_in(sent, f"{sent}/confirmation")
    for login, tasks in (("lin", with_tasks), ("hebo", with_tasks), ("wen", ""), ("aan", "")):
        told(login, tasks, f"授权确认 岑安然，{day(today())} ")
    words = lin.open(sent).words
    assert f"已办好 接手的人 何炳坤 从哪天起 {day(today())} 依据 西樵委〔2026〕9号 送出 林素芬，{day(today())}" in words
    assert (
        f"交接的事 书记（樵东村）：交给接手的人 2 项会议任务：交给接手的人 办错了的，{day(today() + timedelta(days=7))}以前可以撤回，请找安全管理员。"
        in words
    )
    assert lin.open(f"{sent}/list.docx").response.mimetype.endswith("document")
