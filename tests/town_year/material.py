"""The files and texts that the office of an invented 街道 has before it meets the program."""

import io

from docx import Document

from tests.imports.books import book

FIRST, SECOND, THIRD = "河湾社区第一党支部", "河湾社区第二党支部", "柳塘社区党支部"
SECRETARY, CLERK, CARD_HOLDER, ON_LEAVE, ABSENT = "孙建平", "许秋萍", "曹德旺", "范小雨", "蒋文博"
MOVER, NEWCOMER, ILL = "韩立新", "唐婉清", "姚桂英"
NEW_SECRETARY = "石永康"
#: Name, sex, birth, admission and post of each member, by branch.
MEMBERS = {
    FIRST: (
        "孙建平 男 1971.04 1996.07.01 书记",
        "许秋萍 女 1985.09 2009.06.18 组织委员",
        "邹海涛 男 1979.12 2004.11.05 宣传委员",
        "曹德旺 男 1952.02 1975.10.20",
        "范小雨 女 1994.06 2017.05.12",
        "蒋文博 男 1990.01 2013.12.09",
        "姚桂英 女 1960.08 1988.03.15",
        "石永康 男 1967.03 1992.06.30",
    ),
    SECOND: (
        "贺春梅 女 1976.05 2001.06.25 书记",
        "韩立新 男 1983.10 2008.04.16",
        "毛振华 男 1958.07 1984.09.10",
        "邱雅琴 女 1988.11 2011.12.02",
    ),
    THIRD: (
        "段国良 男 1969.09 1994.05.04 书记",
        "雷晓芳 女 1981.02 2006.06.28",
        "钱守义 男 1955.12 1979.08.01",
    ),
}
FIRST_NAMES = [line.split()[0] for line in MEMBERS[FIRST]]
STATIONS = {"河湾东党群服务站": FIRST, "河湾西党群服务站": SECOND, "柳塘党群服务站": THIRD}

#: Lines that the group chat adds to the notice. One who promises to come stays away.
CHAIN = f" {SECRETARY}\n2. {CLERK}\n3. 邹海涛 参加\n4. {ABSENT}\n5. {ON_LEAVE} 请假 出差"
HEAD = f"地点：河湾东党群服务站\n主持人：{SECRETARY}\n记录人：{CLERK}"
PARTY_DAY_MINUTES = f"""3月主题党日记录
时间：2026年3月5日下午
{HEAD}
应到8人，实到6人。
一、学习雷锋事迹
孙建平领学，大家谈了体会。
二、走访独居老人
会后分两组走访了四户老人。"""
ASSEMBLY_MINUTES = f"""支部党员大会记录
时间：2026年4月16日9:00
{HEAD}
一、讨论支部年度工作计划
会议对支部年度工作计划进行举手表决，赞成8票，反对0票，弃权1票。"""
#: Minutes of a meeting before the later roster, which are entered after it.
LECTURE_MINUTES = f"""党课记录
时间：2026年3月20日15:00
{HEAD}
授课人：邹海涛
邹海涛讲了怎样做好楼栋里的群众工作。"""
ELECTED = (NEW_SECRETARY, CLERK, SECRETARY)
ELECTION_MINUTES = f"""换届选举记录
时间：2026年12月30日9:00
{HEAD}
经街道党工委同意、本次大会通过，{ILL}、{ABSENT}不计入应到。
以无记名投票选举委员，应选3名。发出选票7张，收回7张。
{NEW_SECRETARY}7票，{CLERK}6票，{SECRETARY}5票，邹海涛3票。{"、".join(ELECTED)}当选。"""
FIRST_COMMITTEE_MINUTES = f"""新一届支委会第一次会议记录
时间：2026年12月30日11:00
{HEAD}
以无记名投票选举支部书记，应选1名。发出选票3张，收回3张。{NEW_SECRETARY}得3票，当选为支部书记。"""

#: Marks of each guest judge for 阵地建设 and 服务群众, in the order of the stations.
MARKS = {
    "方志远": ((25, 33), (26, 35), (20, 28)),
    "陆美华": ((26, 32), (24, 34), (21, 27)),
    "严国栋": ((24, 34), (25, 36), (19, 29)),
}
#: The office's 日常考核 out of 100, and its 加分. The first station reaches five stars only with all eight points.
OFFICE_FIGURES = ((80, 8), (90, 0), (60, 0))


def roster(*, is_later=False):
    """Return the town's roster. In the later one the first branch has a newcomer, and a member of the second."""
    people = [(branch, *line.split()) for branch, lines in MEMBERS.items() for line in lines]
    if is_later:
        people = [(FIRST if name == MOVER else branch, name, *facts) for branch, name, *facts in people]
        people.append((FIRST, NEWCOMER, "女", "1997.03", "2020.11.20"))
    header = ["序号", "所在党支部", "姓名", "性别", "出生年月", "入党时间", "党内职务"]
    return book([["青石街道党员花名册"], header, *([n, *row] for n, row in enumerate(people, 1))], "Sheet1")


def stations():
    return book([["站点名称", "所属党支部"], *STATIONS.items()], "Sheet1")


def year_plan():
    rows = [
        ["青石街道2026年主题党日计划"],
        ["月份", "主题", "主要内容"],
        ["3月", "学雷锋见行动", "走访独居老人"],
        ["4月", "清明祭英烈", "讲本地烈士的故事"],
        ["5月", "劳动最光荣", "清理背街小巷"],
    ]
    return book(rows, "Sheet1")


def scoring_table():
    rows = [
        ["青石街道党群服务站星级评定考评表"],
        ["序号", "考评项目", "评分标准", "分值"],
        [1, "阵地建设", "场所整洁，按时开放", 30],
        [2, "服务群众", "群众的事有人办、有回音", 40],
        [3, "日常考核", "由街道党建办按平时掌握的情况评定", 30],
        [4, "加分项", "获区级以上表彰", 10],
    ]
    return book(rows, "Sheet1")


def word_file(text):
    document = Document()
    for line in text.splitlines():
        document.add_paragraph(line)
    stream = io.BytesIO()
    document.save(stream)
    return stream.getvalue()


def word_text(content):
    return "".join(Document(io.BytesIO(content)).element.xpath("//w:t/text()"))
