"""Recognise rows of a list that are no longer valid, by a column of states or by words in any cell.

People who left or died must not be imported as members, and cancelled events not as events.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from xiqiao.imports.cells.columns import spaceless

#: Key for a column of states, which says whether a row is still valid.
ROW_STATE = "row_state"
#: Headers of columns of states: 状态 (but not 婚姻状态), 党籍, 是否有效, 在册情况.
STATE = re.compile(
    r"(?<!婚姻)(?<!健康)(?<!就业)(?<!工作)(?<!政治)状态|党籍$|是否有效|^有效(性|否)?$|(在世|健在|在[册籍])(情况|与否)?$"
)
#: Words in headers for the end of a membership.
_ENDS = (
    r"去世|死亡|逝世|离世|病故|转出|转走|转离|迁出|调出|离开(本?(党?支部|党?组织|村|社区))?"
    r"|出册|除名|开除|减少|停止党籍"
)
_IS_VOID = r"作废|注销|停用|撤销|删除|取消"  # of things and events
_LEAVES = r"任职结束|离任|卸任|免职|离职"  # of people who held a post
#: Headers of columns of states that are filled in when something has ended: 是否转出, 去世日期.
ENDED = re.compile(rf"是否.*({_ENDS}|{_IS_VOID})|({_ENDS}|{_LEAVES}|停用|注销|作废|撤销)(时间|日期|年月日?|原因|情况)$")
#: People who are no members yet, and so have not left: 入党积极分子.
CANDIDATES = re.compile(r"积极分子|发展对象|申请(入党)?人|入党申请|群众|团员")
#: Values below a `STATE` header that leave the row valid.
VALID_STATE = re.compile(
    # In use, or present.
    r"(党籍)?(状态)?(正常|有效|在用|(正常)?(开放|运行|运营|使用)中?|正在使用|使用中|已?启用|在[册籍世任]|现任|健在|已定稿|已归档"
    # Held, or a member.
    r"|已完成|已召开|已开展|已举行|已?结束|已发布|是|√|正式(党员)?|预备(党员)?"
    # Approved.
    r"|已?(审核|审批|审定)?(已|合格|予以)?通过(审核|审批)?|已(审核|审批|审定|上报|录入|归档))"
)
#: Words for members who are away or out of touch. They remain members, while visitors (流入) belong to another branch.
AWAY = re.compile(r"流动|流出|外出|失联|失去联系")
COME_IN = "流入"
#: Values below an `ENDED` header that leave the row valid.
VALID_END = re.compile(rf"否|无|没有|暂无|×|[-—/]+|在[册籍世任]|健在|正常|至今|现任|未({_ENDS}|{_LEAVES}|{_IS_VOID})")

#: Remarks that a member's papers were sent away: 档案已转桂城, 关系不在本支部.
_PAPERS_LEFT = (
    # The papers, and a few characters without a negation.
    r"(关系|档案|党籍|材料)[^,，。;；、\n未没拟待无非不]{0,8}?"
    # A word for going away, but not for arriving.
    r"([转迁移](?![入来进回正接业]|[至到]?[本我])|寄[往到]|[提拿带调]?走|不在)"
)
#: Short words count only as a whole part of a cell: 走了, 人已不在, 2024年故.
_WHOLE = r"(?=$|[),，。;；、])"
_LEFT = (
    # The beginning of a part or the end of a date, and filler words.
    r"(^|[\d年月日号底初(,，。;；、])(人|本人|全家|举家|已经?|早[已就]|现已?|都|也)*"
    # The short word itself.
    r"((故|亡|殁|死|走|离开|搬走|过身|作古|归西|仙游|往生)[了啦]?|[去没][了啦]|不在[了啦]|(?<=[人已经])不在)" + _WHOLE
)
#: Words for people who left the branch, but not 拟转出 or 没有转出. Examples: tests/imports/words_of_end.csv.
HAS_LEFT = re.compile(
    # Not after a negation or a plan.
    r"(?<![未拟待无非不没])(?<!没有)"
    # Transferred: 转出, 转至桂城, 转桂城街道; not 转入, 转正 or 转到本支部.
    r"(转(出|往|走|离|去|[至到](?!本|我)|(?![入来正业到至本我为接干制型])[^,，。;；、\n]{1,8}(镇|街道|市|省|县|支部|党委))"
    # Died, but not about others: 慰问已故老党员.
    r"|(去世|逝世|逝(?!世)|已故|过世|离世|辞世)(?!老|的|革命|党员.|烈士|先烈|同志.|战友)|死亡|身故|亡故|卒于|病故|病逝"
    # Suspended, resigned, expelled or struck off.
    r"|停止党籍|[退脱]党|除名|开除|劝退|[被已]清除|清除出党|出册|历史党员"
    # Moved away, but not seconded: 借调.
    r"|迁[出往]|(?<![借抽外选])调[出离走往]|党籍已?注销|注销党籍|离开(本?支部|党组织)|不在(本?支部|世)"
    # 组织关系已转, but not to this branch.
    r"|组织关系[\d年月日.已]*转(?![入来正接移]|[至到]?[本我])"
    # No member any more: 取消预备党员资格, 非党员.
    r"|取消(预备)?(党员资格|资格|党员)|(?<!\w)[现已并]?(非|不是)(中共)?党员(?!\w))"
    rf"|{_PAPERS_LEFT}|{_LEFT}",
    re.MULTILINE,
)
#: A present 留党察看, which has to be entered with its days and not by a list.
SANCTIONED = re.compile(r"留党察看(?!.*(期满|恢复|解除|撤销|结束))")
#: Beginnings of remarks about somebody else: 2024年父亲去世, 其子已转出, 慰问已故党员家属.
ABOUT_RELATIVES = re.compile(
    r"[\d年月日.]*(其?(祖?[父母]|丈夫|妻|配偶|爱人|老伴|儿子|女儿|子女|家属|岳|公公|婆婆|哥哥|弟弟|姐姐|妹妹)"
    r"|其[夫子女兄弟姐妹])|负责|走访|慰问|照顾|帮扶"
)
#: Words for the end of an office, which a member may have left without leaving the Party.
_RETIRES = (
    r"免职|免去|罢免|撤职|卸任|[离退]任|[离辞]职|请辞|辞去|解聘|退出|停用|注销|停职|落选"
    r"|(不再|停止|终止)(继续)?(担?任|兼任?|履职|聘[任用]?|从事)|(任期|聘期|合同)(已经?)?(届满|到期|结束)"
)
#: Such a word in brackets after a name, as in 王明（已免职）, or a whole cell such as 已退出.
HAS_RETIRED = re.compile(rf"(?<=.)\([现已]*({_RETIRES})\)$|^[现已]+(退出|停用|注销|解聘)$", re.MULTILINE)
#: Words for a former or future office in a list of office holders. A part of the cell is enough there.
NOT_IN_OFFICE = re.compile(
    # 已免职, 辞去支部书记职务.
    rf"(?<![未拟非])(?<!接替)({_RETIRES})了?([^\W\d]{{0,6}}(书记|委员|组长|讲师))?(一?职务?)?(?=$|[),，。;；、])"
    # 2024年免.
    r"|(^|[\d年月日底初已被])免(?=$|[),，。;；、])"
    # Not yet appointed: 拟任, 待批复.
    r"|^\(?([拟待候]任|拟(提名|聘|任命|免)|待(任命|批复?|聘|选举)|提名|候选|人选)"
    # 原支部书记.
    r"|^[原前]任?[^,，。;；、]{0,8}(书记|委员|组长)$",
    re.MULTILINE,
)
#: Date before a word: 2024年5月起.
_SINCE = r"(20\d\d(年|[-./](?=\d))?(\d{1,2}([月日]|[-./](?=\d))?){0,2}[底初起]?)"
#: Cause for which an event was not held: 因台风, 受疫情影响, 人数不足. After 如 or 遇 it is only a plan.
_CAUSE = (
    r"(([^因如若遇]{0,12}因|由于|受)[^,;。]{1,14}?[,;]?"
    r"|(台风|暴雨|大雨|天气|疫情|防汛|防疫|停电|时间冲突|人数不[足够]|人员不[足够齐])(原因|影响)?[,;]?)"
)
_NOTED = r"([(,;。].*)?"  # an explanation: 取消（疫情）, 已撤销，党员并入水藤支部
#: Whole cells that make a row invalid.
VOID = re.compile(
    # 已撤销, 2024年关闭, 作废.
    rf"\(?({_SINCE}?已经?({_IS_VOID}|下架|拆除|关闭|撤并|废止|失效|终止)|{_SINCE}({_IS_VOID}|拆除|关闭|撤并)|作废|取消|撤销|下架"
    # 因台风取消, 会议已取消.
    rf"|{_CAUSE}(已|被|临时)*(取消|作罢)|(临时|全部|本次|会议|活动)+(已|被)?取消)\)?{_NOTED}"
    # 已并入水藤支部.
    rf"|\(?{_SINCE}?已?经?(被|整体)?(合并[到至入]|并[入到至])[^,;。]{{1,30}}{_NOTED}"
    # 已与水藤支部合并.
    rf"|\(?{_SINCE}?已经?[与和同][^,;。]{{1,20}}合并{_NOTED}"
)
#: Text in brackets after a name, which is tested like a whole cell.
IN_BRACKETS = re.compile(r"(?<=.)\(([^()]+)\)$")
#: Postponement: 延期至5月, 改到12月补课, 推迟.
_LATER = (
    r"(已|暂|临时|会议|活动)*((延期|延后|推迟|顺延|改期|缓[开办]|另行?(择期|安排|通知))(召开|举行|开展|进行)?"
    r"|(延期|延后|推迟|顺延|改期|改|延|推|挪)[到至在为]?(\d|[一二三四五六七八九十]+月|[下次本明]|[春暑国节假]|年[后底]|另行|择期|待定)[^,;。]{0,12})"
)
_HELD = r"(召开|举行|举办|开展|进行|组织|开[成会]?|办成?|成功)"
#: An event that did not take place: 未能如期召开, 流会.
_NOT_HELD = (
    rf"((尚|还|仍|并|均|都)?(未能?|没有?能?|无法|不能)(如期|按[期时]|正常|成功)?{_HELD}|停[开办]|流会|不开了?|没开成)"
)
#: Whole cells of rows that are not valid yet.
NOT_YET = re.compile(
    # Drafts: 未提交, 已退回.
    r"\(?(草稿|暂存|[尚还]?未(开始|提交|上报|发布|审核|通过)|待(召开|开展|提交|审核|发布)|已?退回"
    # Events that are postponed or were not held.
    rf"|{_CAUSE}?({_LATER}|(会议|活动|本次|已|临时)*{_NOT_HELD})"
    # Places that are closed.
    r"|[装维整]修中|(暂停|暂不|停止|[尚还]?未)(对外)?(开放|使用)"
    # Units that are being established.
    rf"|筹|筹[备建]中?|正在筹[备建]|[拟待](设立?|成立|组建|建|批复?))\)?{_NOTED}"
)
#: Columns of progress, in which 未开始 is a normal value.
PROGRESS = re.compile(r"进度|进展|状态|完成情况")


def is_invalid_state(header: str, word: str) -> bool:
    """Return whether `word` in the status column `header` keeps its row from being imported.

    Every word does unless it is known to be harmless. Below 状态, "已转出" gives True, and "正常" and "外出" give
    False. Below 是否转出, "否" gives False.
    """
    is_of_absence = AWAY.search(header) or AWAY.search(word)
    if is_of_absence and not ENDED.search(header) and COME_IN not in header + word and not HAS_LEFT.search(word):
        return False
    return not (VALID_END if ENDED.search(header) else VALID_STATE).fullmatch(word)


def find_end_words(cells: Sequence[Any], *, of_people: bool, of_members: bool) -> Iterator[tuple[int, str]]:
    """Yield (index, matching text) for each cell that says that a person has left or that an item is cancelled.

    In a list of people, part of a cell is enough: ["王明", "退休，已转出"] yields (1, "已转出"). Elsewhere the whole
    cell has to match, because 慰问已故老党员家属 is a valid event. A list of people that is not `of_members` has office
    holders, so leaving the office counts too.
    """
    texts = [spaceless(cell) if isinstance(cell, str) else "" for cell in cells]
    if not of_people:
        yield from _void_cells(texts)
        return
    end_patterns = (HAS_RETIRED, SANCTIONED) if of_members else (HAS_RETIRED, NOT_IN_OFFICE)
    # Most rows have no such words, and one search in the whole row is faster than one in each cell.
    row_text = "\n".join(texts)
    if not any(pattern.search(row_text) for pattern in (HAS_LEFT, *end_patterns)):
        return
    for index, text in enumerate(texts):
        if any(pattern.search(text) for pattern in end_patterns) and not ABOUT_RELATIVES.match(text):
            yield index, text
            continue
        parts = re.split(r"[,，。;；、]+", text)
        if part := next((part for part in parts if HAS_LEFT.search(part) and not ABOUT_RELATIVES.match(part)), ""):
            yield index, part


def _void_cells(texts: Sequence[str]) -> Iterator[tuple[int, str]]:
    for index, text in enumerate(texts):
        candidates = [text, *IN_BRACKETS.findall(text)]
        if any(pattern.fullmatch(candidate) for pattern in (VOID, NOT_YET) for candidate in candidates):
            yield index, text
