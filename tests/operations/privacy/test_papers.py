"""个人信息说明 and the auditor's paper say what is true of this installation."""

from tests.matters.telling import code_of, switch
from tests.meetings.ready import ready
from tests.rulebook.rules import set_rule
from tests.support.actions import give_task
from tests.support.cast import account, unit
from xiqiao.accounts.settings import DENGBAO_MODE, PASSWORD_DAYS
from xiqiao.audit.queries import head
from xiqiao.core.clock import today
from xiqiao.meetings.models import Task
from xiqiao.operations.privacy.notice import privacy_notice
from xiqiao.operations.privacy.settings import FORGETTING, MONTHS_KEPT

PAPER = "/system/self-check"


def test_privacy_notice_for_reporters_shows_the_current_retention_rules(visitor, in_db):
    in_db(lambda: switch(True))
    villager = visitor()
    assert 'href="/privacy"' in villager.open(f"/s/{in_db(code_of)}")
    assert villager.open("/privacy").words.count("满 12 个月后自动删除") == 2
    with in_db:
        set_rule(MONTHS_KEPT, 6)
        unit("党建办").phone = "0757-86880000"
    assert all(words in villager.open("/privacy") for words in ("满 6 个月后", "党建办，电话 0757-86880000"))
    in_db(lambda: set_rule(FORGETTING, False))
    assert "个月后自动删除" not in villager.open("/privacy")


def readers_of(beginning):
    [readers] = [readers for what, _, readers, _ in privacy_notice().kinds if what.startswith(beginning)]
    return readers


def test_privacy_notice_says_that_town_readers_see_the_member_list_in_the_yearbook(visitor, in_db):
    url = in_db(lambda: f"/meetings/books/{unit('东一').id}/book?year={today().year}")
    assert "姓名 性别 身份 入党日期 转正日期 党小组" in visitor("ji").open(url).words
    readers = in_db(lambda: readers_of("党员名册"))
    assert "镇级查阅人在支部工作手册里看得到姓名、性别、身份、入党和转正日期、党小组" in readers


def test_privacy_notice_says_that_a_task_owner_sees_the_problem_behind_the_task(visitor, in_db):
    with in_db:
        draft = ready("东一", kinds=("life_meeting",))
        give_task(draft, None, Task(text="改进作风", owner_name="何炳坤", problem="说话难听"))
    assert "说话难听" in visitor("hebo").open("/tasks/1")
    assert "责任人看得到这一项查出的问题" in in_db(lambda: readers_of("批评"))


def test_security_document_shows_the_current_settings_of_the_installation(visitor, in_db, run):
    axi = visitor("axi")
    assert f'href="{PAPER}"' in axi.open("/system")
    first = axi.open(PAPER).words
    for words in (
        "等保模式 未打开",
        "不要求定期更换",
        "未设置 HTTPS",
        "还没有备份",
        "恢复演练 没有记录",
        "没有在用的默认",
    ):
        assert words in first
    assert "系统管理员：何系明；安全管理员：岑安然；审计管理员：沈审之" in first
    with in_db:
        set_rule(DENGBAO_MODE, True)
        set_rule(PASSWORD_DAYS, 60)
        account("aan").totp_secret = "A" * 32
        account("aan").login = "anquan"
    assert [run("backup", command)[0] for command in ("create", "drill")] == [0, 0]
    second = axi.open(PAPER).words
    for words in (
        "每 60 天更换",
        "共 5 个账号，已启用 1 个",
        "未改名：anquan",
        "最近一份",
        "最近一次通过",
        in_db(head).hash,
    ):
        assert words in second
    assert all(text in second for kind in in_db(privacy_notice).kinds for text in kind)
    assert axi.open(f"{PAPER}.docx").response.data.startswith(b"PK")
