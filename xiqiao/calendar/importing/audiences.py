"""Parser of the column 参加范围 (who attends).

A row that is not for all members becomes a draft for 受邀人员, with no invitees yet.
"""

import re

from xiqiao.core.text.characters import plain_signs
from xiqiao.imports.importers import OptionalAnswer
from xiqiao.organisation.models import Unit, UnitKind

#: Key in the values of a row that is for invitees only. Other rows lack it, so stored previews keep their fingerprint.
INVITED = "is_invited"
#: Label under which the preview shows the words of such a row.
AUDIENCE = "参加范围"
ALL_MEMBERS = OptionalAnswer(
    AUDIENCE,
    advice="有的行的“参加范围”只是一部分人。如果整列其实都是指全体党员，请点下面的按钮，不用逐项改。",
    question="“参加范围”一列：",
    answer="整列都是全体党员",
)
_EVERYBODY = re.compile(
    r"(全镇|全街道|各村居|[本各全]?(基层)?党?(\(总\)|总)?支部|各(基层)?党组织|各单位|各?党小组(成员)?)*的?"
    r"((全体|全部|所有|广大)?(党员(同志|群众)?)?|全体人员|全员|(全镇|全体)党员干部)"
)
#: Cell that only repeats the 参加人员 of a notice.
JUST_MEMBERS = re.compile(r"(本?党?支部)?全体党员([、，,及和(（]+(含|包括)?预备党员[)）]?)?")


def means_everybody(cell: str, unit: Unit) -> bool:
    """Return whether a 参加范围 cell means all members of the unit: each of its parts does, or one is just 全体党员.

    "本支部全体党员" and "" give True; "党员、入党积极分子" gives False. Unknown words give False, since it is the
    smaller harm to ask for the names of the invitees.
    """
    own_names = [unit.name, unit.short_name]
    if unit.kind not in (UnitKind.TOWN, UnitKind.PARTY_OFFICE):
        own_names += ["全村", "本村", "全社区", "本社区"]
    text = re.sub(r"(?<=党员)\s+(?=\w)", "、", plain_signs(cell))  # other white space only wraps a long name
    text = re.sub(r"\s|\((含|包括)[^()]*\)", "", text)
    text = re.sub(r"各村[、和及/]?\(?各?(社区|居)\)?", "各村居", text)
    text = re.sub("|".join(map(re.escape, own_names)), "本支部", text)
    parts = re.split(r"(?:以及|[、,;./+及和与])(?![^(]*\))", text)
    return "全体党员" in parts or all(map(_EVERYBODY.fullmatch, parts))
