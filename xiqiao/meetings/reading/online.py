"""Find the members who joined a meeting online, according to its minutes. The result only preselects checkboxes."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.text import COUNT
from xiqiao.meetings.reading.unread import AFAR

#: Words allowed between a medium, such as 电话, and its verb. Any other may be a denial: 电话告知不能参加.
_MEANS = rf"(?:{AFAR.pattern}|会议室?|软件|系统|平台|的?[方形]式|群聊?|通话|连接|同[步时]|全程|实时|(?i:app)){{0,4}}?"
_VERB = "(?:参[会加]|[列出]席|接入|连线|发言|投票|表决|听会|旁听)"
_JOINING = rf"(?:{AFAR.pattern}){_MEANS}{_VERB}"
#: The end of a clause about this meeting: 视频参加了本次会议, but not 视频参加镇里的培训.
_ENDING = "了?(?:本次|此次)?(?:会议|大会|学习|讨论|活动|党课|主题党日|组织生活会?|[和并]?(?:表决|发言|投票))?"
#: Each name of the roll is replaced by one character of the private use area.
_NAME = "[\ue000-\uf8ff]"
_PEOPLE = rf"(?:其中|另有?|外出|流动|预备|党员)*(?:{_NAME}(?:同志)?[、和及与\s]*)+(?:等?{COUNT}[人名位](?:党员|同志)?)?"
#: A reason for joining online. A final 不便 may be a denial (在外不便视频参加), except in phrases such as 行动不便.
_WHY = r"(?:因|在外|外出)\w{0,6}?(?:(?<!不便)(?<!不方便)|(?<=(?:行动|腿脚|出行|交通)不便))"
_DENIAL = "[未没]有?能?|不[能会愿]?|(?:无|没办?)法|难以|拒绝"
_HOW = rf"[均都]?(?P<denied>{_DENIAL})?(?:通过|以|[采使]?用)?{_JOINING}{_ENDING}"
_CLAUSE = re.compile(rf"(?P<people>{_PEOPLE})(?:{_WHY})?{_HOW}")
_SEQUEL = re.compile(_HOW)
_SUBJECT = re.compile(rf"(?P<people>{_PEOPLE})(?:{_WHY})?")
_LABEL = re.compile(rf"(?:其中|另有?)?(?:通过)?{_JOINING}(?:人员|党员|的)?(?:{COUNT}[人名])?[:：]")
_LIST = re.compile(rf"{_LABEL.pattern}\s*(?P<people>{_PEOPLE})")
_BRACKETS = re.compile(rf"(?P<people>{_NAME})(?:同志)?[（(](?:{_WHY}[，,]?)?{_HOW}[）)]")
_ROLE = re.compile(r"(?:主持|记录)人?[:：]\s*\w+")
_CLAUSE_END = re.compile(r"[，,]|\s(?=\w{2,6}[:：])")
_ABSENCE = re.compile("缺[席勤]|假|未到")
_BY_CALL = re.compile(
    rf"(?:地点|[形方]式)[:：].{{0,12}}(?:{AFAR.pattern})|(?:{AFAR.pattern})\w{{0,4}}(?:召开|举行)|"
    rf"(?:其[余他]|全[体部员])\w{{0,8}}(?:{AFAR.pattern})\w{{0,4}}{_VERB}"
)


def is_held_by_call(place: str, sentences: Sequence[str]) -> bool:
    """Return whether the stored place, or the place or form in these sentences, is a way of calling."""
    return bool(AFAR.search(place) or marks.with_word(sentences, _BY_CALL))


def lists_only_callers(sentence: str) -> bool:
    """Return whether the sentence lists those who joined by a call, and nobody in the room: 线上参加：陈明."""
    label = _LABEL.search(sentence)
    return label is not None and not marks.CAME_LIST.search(sentence[: label.start()])


def calls_in(sentences: Sequence[str], names: Sequence[str]) -> dict[str, bool]:
    """Map names to whether they joined: 陈明通过视频参加 gives True, and 陈明未能线上参加 gives False.

    A clause counts only if it is understood whole. Namesakes, and people of whom both is said, are left out.
    """
    calls = {call for sentence in marks.with_word(sentences, AFAR) for call in _calls(sentence, names)}
    return {
        name: has_joined
        for name, has_joined in calls
        if (name, not has_joined) not in calls and marks.names_in(name, names) == [name]
    }


def _calls(sentence: str, names: Sequence[str]) -> Iterator[tuple[str, bool]]:
    people = {chr(0xE000 + index): name for index, name in enumerate(marks.whole_names_in(sentence, names))}
    text = _ROLE.sub("，", sentence)
    for sign, name in people.items():
        text = text.replace(name, sign)
    for words, has_joined in _subjects(text):
        yield from ((people[sign], has_joined) for sign in words if sign in people)


def _subjects(text: str) -> Iterator[tuple[str, bool]]:
    """Yield the words that name the people of each call, and whether they joined."""
    for entry in _BRACKETS.finditer(text):
        lead = text[: entry.start()]
        if not (_ABSENCE.search(_CLAUSE_END.split(lead)[-1] + entry[0]) or marks.is_of_other_occasion(lead)):
            yield entry["people"], not entry["denied"]
    clauses = [clause.strip() for clause in _CLAUSE_END.split(text)]
    for index, (before, clause) in enumerate(pairwise(["", *clauses])):
        if not AFAR.search(clause) or marks.is_of_other_occasion("，".join(clauses[: index + 1])):
            continue
        if listed := _LIST.fullmatch(clause):
            yield listed["people"], True
        elif (call := _CLAUSE.fullmatch(clause)) and not _ABSENCE.search(clause):
            yield call["people"], not call["denied"]
        elif (call := _SEQUEL.fullmatch(clause)) and _SUBJECT.fullmatch(before) and not _ABSENCE.search(before):
            yield before, not call["denied"]
