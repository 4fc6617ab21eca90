"""An objector's name and phone, as far as a reader of the 反馈单 may see them."""

from xiqiao.appraisal.results.models import Objection
from xiqiao.core.text.phones import masked_phone


def objector_text(objection: Objection, *, reader_id: int, may_keep: bool) -> str:
    """Return the objector's name and phone for this reader.

    People who may keep objections read both. Others get a masked phone, and the whole name only of a person who
    objected for the station, with an account.
    """
    if objection.objector_id == reader_id:
        name = "您"
    elif objection.objector_name and (objection.objector_id or may_keep):
        name = objection.objector_name
    else:
        name = objection.masked_name
    phone = objection.objector_phone if may_keep else masked_phone(objection.objector_phone)
    return f"{name}　{phone}" if phone else name
