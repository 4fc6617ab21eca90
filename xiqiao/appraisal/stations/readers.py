"""Hints that name the readers of an application. They follow `may_read_station` and `judging/briefings.py`."""

from xiqiao.appraisal.models import Round
from xiqiao.core.fields import ReadByTown, SometimesNeeded

_READERS = "站点所在单位和上级的干部、党建办、镇领导、复核人、纪检、本轮有账号的评委看得到。"
_ON_SHEETS = "说明和材料还附在评分表上，用评委条的评委也能看、能下载，文字可能经过外网。请略去党员、群众的个人情况。"


class _OpinionHint(ReadByTown, SometimesNeeded):
    """Hint that names the readers and says when the field is needed."""


def readers_hint(round_: Round) -> str:
    """Name the readers of a station's 自评, note and files."""
    return ReadByTown(_READERS + (_ON_SHEETS if round_.briefs_judges else ""))


def opinion_hint(usage: str) -> str:
    """Name the readers of a reviewer's 意见, after a sentence on its use."""
    return _OpinionHint(f"{usage}{_READERS}审计管理员也看得到。")
