"""Rules of authority for 交接."""

from xiqiao.accounts.roles import LOCAL, OFFICE, by_unit, serves
from xiqiao.core.authority import No, Person, Verdict, rule
from xiqiao.home.handover_models import Handover

by_unit(
    "hand_over",
    "办理交接：党建办；本单位或上级的书记、文书、审核人。涉及授权的，由安全管理员确认。",
    "交接由本单位、上级或党建办办理。",
)


@rule
def may_read_handover(person: Person, handover: Handover) -> Verdict:
    """查看交接：办理的单位、党建办、安全管理员；移交和接手的人。"""
    if person.id in (handover.account_id, handover.heir_id):
        return True
    return serves(person, handover.unit, roles=LOCAL, town=(*OFFICE, "security_admin")) or No(
        "交接由办理的单位、党建办、安全管理员和交接双方查看。"
    )


@rule
def may_confirm_handover(person: Person, handover: Handover) -> Verdict:
    """确认交接中的授权：安全管理员。"""
    return person.holds("security_admin") or No("交接中的授权由安全管理员确认。")


@rule
def may_withdraw_handover(person: Person, handover: Handover) -> Verdict:
    """撤回交接：办理的单位、党建办；授权已经移交的，由安全管理员撤回。别人办理的，移交的人自己不能撤回。"""
    if person.id == handover.account_id and person.id != handover.sent_by_id:
        return No("这份交接由办理的单位撤回。")
    if handover.done_at is not None and handover.gives_authority:
        return may_confirm_handover(person, handover)
    return serves(person, handover.unit, roles=LOCAL, town=(*OFFICE, "security_admin")) or No("交接由办理的单位撤回。")
