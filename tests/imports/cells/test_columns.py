"""Which column is which, by headers as offices write them; what is not sure is asked, and never guessed."""

from dataclasses import replace

from tests.imports.books import raw_sheet
from tests.imports.staged import reading, tables_of
from xiqiao.accounts.admin.importer import AccountsImporter
from xiqiao.appraisal.stations.importer import StationsImporter
from xiqiao.imports.cells.columns import Column
from xiqiao.imports.cells.dates import whole_date
from xiqiao.imports.cells.model_columns import column_of
from xiqiao.imports.cells.readers import choice, text
from xiqiao.meetings.external.importer import RegisterImporter
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.organisation.importing.importer import UnitsImporter
from xiqiao.resources.lecturers.importer import LecturersImporter
from xiqiao.resources.lessons.importer import LessonsImporter
from xiqiao.resources.models import Place
from xiqiao.resources.places.importer import PlacesImporter

ROSTER_WITH_ALL = """序号 姓名 性别 民族 籍贯 出生年月 公民身份证号码 学历 入党时间 转正时间 参加工作时间 工作单位及职务 联系电话 家庭住址
所在党支部 党内职务 组织关系转入时间 是否流动党员 党费基数 进入支部类型 人员类别 入党时所在支部 入党介绍人 转为正式党员时所在支部 党龄 婚姻状况 是否村（社区）干部 所在村小组"""


def test_ordinary_roster_has_no_doubtful_columns():
    tables = tables_of(MembersImporter, " ".join(ROSTER_WITH_ALL.split()) + "|1 陆金 女" + " 甲" * 25)
    assert {
        heading.word: heading.key for heading in tables.headings.values() if heading.key or heading.is_doubtful
    } == {
        "姓名": "name",
        "性别": "sex",
        "出生年月": "birth",
        "入党时间": "joined",
        "转正时间": "confirmed",
        "联系电话": "phone",
        "所在党支部": "branch",
        "组织关系转入时间": "arrived",
        "人员类别": "standing",
    }


def test_headers_on_several_levels_are_joined():
    for header, merged in {
        "姓名 性别 党籍 _ 联系方式|_ _ 时间|_ _ 入党 转正": "C1:D1 C2:D2 A1:A3 B1:B3 E1:E3",
        "基本信息 _ 党籍信息|姓名 性别 入党 转正": "",
        "姓名 性别 党籍 党籍|姓名 性别 入党时间 转正时间": "",
        "姓名 性别 入党日期 转正日期|_ _ （年月日） （年月日）": "",
    }.items():
        sheet = raw_sheet(f"{header}|陆金 女 2005.7 2006.7", merged)
        (line,) = reading(MembersImporter, sheet)
        assert line.endswith("name=陆金 sex=female joined=2005-07 confirmed=2006-07"), header
    header = "姓名 性别 党籍|_ _ 入党 转正"
    assert len(tables_of(MembersImporter, raw_sheet(f"{header}|陆金 女|{header}", "C1:D1 C4:D4")).rows) == 1, "repeated"


#: A list with the headers that offices give it, and its row as it is read.
USUAL_HEADERS = [
    (PostsImporter, "党组织名称 姓名 现任党内职务 任职时间|东一 陆金 书记 2026-3-1", "2 unit=东一 name=陆金 post=secretary since=2026-03-01"),
    (PlacesImporter, "阵地名称 阵地类型 所属党组织名称 详细地址|东一站 服务站 东一 榕树旁", "2 name=东一站 kind=服务站 unit=东一 address=榕树旁"),
    (PlacesImporter, "名称 所属村居 是否需要预约 联系人姓名|东一讲堂 东一 是 陆金", "2 name=东一讲堂 unit=东一 access=booking contact=陆金"),
    (PlacesImporter, "名称 类型 所属单位 是否对外开放|东一讲堂 站 东一 是", "2 name=东一讲堂 kind=站 unit=东一 access=open"),
    (StationsImporter, "站点名称 所属村居 自评得分|东一站 樵东村 90", "2 name=东一站 unit=樵东村 self_total=90"),
    (AccountsImporter, "姓名 所在单位 手机号码|陆金 东一 13900000001", "2 name=陆金 unit=东一 phone=13900000001"),
    (RegisterImporter, "所属党支部 会议时间 会议种类|东一 2025年9月5日（周五）上午9:00 党课", "2 unit=东一 day=2025-09-05 kinds=党课"),
    (UnitsImporter, "简称 组织类型 上级党组织|东三 经济社 樵东村", "2 short_name=东三 kind=cooperative_branch parent=樵东村"),
    (LecturersImporter, "姓名 单位 职务/职称 授课专题|陆金 东一 书记 家风", "2 name=陆金 unit=东一 introduction=书记 topics=家风"),
    (LessonsImporter, "微党课名称 主讲人 视频链接|荔枝树下 陆金 v.qq.com/1", "2 title=荔枝树下 speaker=陆金 address=http://v.qq.com/1"),
]  # fmt: skip


def test_importers_recognise_the_usual_header_variants():
    for importer, rows, line in USUAL_HEADERS:
        assert reading(importer, rows) == [line]


def test_import_column_knows_its_choices_and_recognises_matching_cell_values():
    sex = Column("sex", "性别", choice({"男": 1, "男性": 1, "女": 2}), hint="男不用填")
    post = Column("post", "职务", text(5), suggestions=("书记", "委员"))
    theme = Column("theme", "主题", text(5), header_values="党课")
    day = Column("day", "日期", whole_date, year_above=True)
    assert (sex.fixed_values, post.fixed_values) == (("男", "女"), ())
    assert (sex.instructions, post.instructions) == ("女；男不用填", "书记、委员")
    words = ["男性", "书记", "党课", "党课二", "2月29日", "12", ""]
    columns = sex, post, theme, day, replace(day, year_above=False), column_of(Place, "capacity")
    assert [[*filter(column.is_value, words)] for column in columns] == [
        ["男性"],
        ["书记"],
        ["党课"],
        ["2月29日"],
        [],
        [],
    ]


#: Rows as text, and the values of the sound rows.
SHEETS = [
    (MembersImporter, "姓名 性别 备注|陆金 女 其父留党察看", "陆金 female 其父留党察看"),
    (MembersImporter, "姓名 性别|陆金 女|二、已转正党员|陆银 女", "陆金 female|陆银 female"),
    (MembersImporter, "姓名 性别|陆金 女|二、已转入党员|陆银 女", "陆金 female|陆银 female"),
    (MembersImporter, "迁出党员名单|姓名 性别|陆金 女", ""),
    (MembersImporter, "离世党员名单|姓名 性别|陆金 女", ""),
    (PostsImporter, "党组织 书记 副书记|_ 姓名 姓名|东一 甲一 甲二", "东一 甲一 secretary|东一 甲二 deputy_secretary"),
    (LecturersImporter, "姓名 单位 课题1 课题2|陆金 东一 家风 党史", "陆金 东一 家风\n党史"),
]


def test_sample_sheets_yield_the_expected_rows():
    for importer, rows, expected in SHEETS:
        sound = [row for row in tables_of(importer, rows).rows if row.is_sound]
        assert "|".join(" ".join(filter(None, row.values.values())).strip() for row in sound) == expected
