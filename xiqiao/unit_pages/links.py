"""The menu 更多操作 and the list 相关页面 of a unit's page, for the signed-in person."""

from collections.abc import Iterator
from typing import NamedTuple

from flask import url_for

from xiqiao.core.authority import may
from xiqiao.core.db import db
from xiqiao.core.display.buttons import Button
from xiqiao.core.http.features import is_on, is_served
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm


class RelatedPage(NamedTuple):
    label: str
    url: str
    note: str = ""


def unit_menu(unit: Unit) -> list[Button]:
    """Return the buttons of the menu. An office has no members or events, and a unit that has ended has no menu."""
    if unit.ended_on:
        return []
    work_buttons = () if unit.form is UnitForm.OFFICE else _work_buttons(unit)
    return [*work_buttons, *_change_buttons(unit)]


def _work_buttons(unit: Unit) -> Iterator[Button]:
    is_group = unit.form is UnitForm.GROUP
    if may("plan_event_at", unit):
        yield Button("安排活动", url_for("event.new", unit=unit.id))
        yield Button("沿用上月安排", url_for("bulk.copy", unit=unit.id))
    if may("enrol_member", unit):
        if is_group and not db.session.get_one(Unit, unit.parent_id).is_functional:
            yield Button("编入党员", url_for("fact_group.assign", unit_id=unit.id))
        if unit.is_branch or unit.is_functional:
            yield Button("登记党员", url_for("member.enrol", unit_id=unit.id))
    if unit.is_functional and may("import_members"):
        yield Button("粘贴参加人员", url_for("participant.enter", unit_id=unit.id))
    if may("print_cards", unit):
        yield Button("打印个人卡", url_for("card.ask", unit_id=unit.id))
    if is_on("cards") and may("keep_brand", unit) and not unit.brand:
        yield Button(f"写{unit.kind.brand_heading}", url_for("display.edit_brand", unit_id=unit.id))
    if may("keep_unit_phone", unit) and not is_group:
        yield Button("填写对外电话", url_for("unit.edit_phone", unit_id=unit.id))
    if may("keep_posts", unit):
        yield Button("登记任职", url_for("post.take", unit_id=unit.id))
        if not is_group:
            yield Button("登记换届", url_for("term.begin", unit_id=unit.id))
    has_only_guests = unit.is_functional and unit.form in BRANCH_FORMS  # a 党小组 needs a 组织关系 at its branch
    if may("establish_below", unit) and not (is_group or has_only_guests):
        label = "设立党小组" if unit.form in BRANCH_FORMS else "设立下级单位"
        yield Button(label, url_for("unit.establish", unit_id=unit.id))


def _change_buttons(unit: Unit) -> Iterator[Button]:
    if not may("keep_unit", unit):
        return
    yield Button("变更", url_for("unit.edit", unit_id=unit.id))
    if unit.parent_id:
        if unit.form is not UnitForm.GROUP:
            yield Button("移到别的上级", url_for("unit.move", unit_id=unit.id))
        yield Button("撤销或合并", url_for("unit.end", unit_id=unit.id))


def related_pages(unit: Unit, *, has_duty_board: bool) -> list[RelatedPage]:
    """Return the related pages whose features are on. A board of duties has its own link to 应开会议."""
    return [page for page in _related_pages(unit, has_duty_board=has_duty_board) if is_served(page.url)]


def _related_pages(unit: Unit, *, has_duty_board: bool) -> Iterator[RelatedPage]:
    may_read_roll = may("read_roll", unit)
    if may_read_roll and may("list_members"):
        yield RelatedPage("党员名单", url_for("member.index", unit=unit.id))
    if not (has_duty_board or unit.is_functional) and may("read_duties", unit):
        yield RelatedPage("应开会议", url_for("duty.show", unit_id=unit.id))
    if may_read_roll:
        yield RelatedPage("会议记录", url_for("meeting.index", unit=unit.short_name, unit_id=unit.id))
    if may("read_yearbooks", unit):
        yield RelatedPage("年度情况和工作手册", url_for("yearbook.show", unit_id=unit.id))
    if not unit.ended_on:
        yield RelatedPage("阵地", url_for("place.index", village=unit.id))
    if unit.is_village:
        yield RelatedPage("驻点直联", url_for("outreach.show", unit_id=unit.id))
    if unit.brand:
        yield RelatedPage(unit.kind.brand_heading, url_for("display.brands", card=unit.id), unit.brand)
    if not unit.ended_on and (may_read_roll if unit.is_functional else unit.is_branch):
        yield RelatedPage("党员三亮", url_for("display.board", unit_id=unit.id))
    if may("read_figures", unit) and not unit.is_functional:
        yield RelatedPage("基本情况", url_for("figures.show", unit_id=unit.id))
    if may_read_roll:
        yield RelatedPage("某日名册", url_for("list_roll.show", unit_id=unit.id))
