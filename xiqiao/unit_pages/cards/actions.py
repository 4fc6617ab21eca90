"""Save display cards (展示卡): a unit's brand (一村一品) and a member's pledge (三亮)."""

from xiqiao.audit.changes import apply_changes
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.models import File
from xiqiao.members.models import Member
from xiqiao.members.register.fact_queries import standing_text
from xiqiao.organisation.models import Unit


def save_brand(
    unit: Unit,
    brand: str,
    brand_text: str,
    photo: File | None,
    *,
    removes_photo: bool = False,
    version: int | None,
    by: Person,
) -> None:
    """Save the card of a unit. Its photo is kept unless it is replaced, removed, or the brand is cleared.

    The log lists only changes of the two texts; a new photo got its own entry when it was stored.
    """
    unit.check_version(version)
    if photo and not brand:
        raise RuleBroken("请填写特色项目，照片才能保存。", "brand")
    changes = apply_changes(unit, {"brand": brand, "brand_text": brand_text})
    if photo or removes_photo or not brand:
        unit.brand_photo_id = photo.id if photo else None
    unit.bump_version()
    audit_log("unit.brand_saved", by=by, about=unit, changes=changes)


def save_pledge(member: Member, pledge: str, *, by: Person) -> None:
    """Save a member's pledge; an empty text withdraws the card. The text is never logged."""
    if pledge and not member.is_present:
        raise RuleBroken(f"登记为{standing_text(member)}，不能写三亮卡。")
    member.pledge = pledge
    member.bump_version()
    if pledge and by.member_id != member.id:
        audit_log("member.pledge_entered", by=by, about=member)
    else:
        audit_log("member.pledge_given" if pledge else "member.pledge_withdrawn", by=by, about=member)


def enter_pledge(member: Member, pledge: str, *, version: int | None, by: Person) -> None:
    """Save a pledge from a form. Raises VersionConflict, so that a stale form cannot bring a withdrawn card back."""
    member.check_version(version)
    save_pledge(member, pledge, by=by)
