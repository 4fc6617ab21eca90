"""Rules of signing in, which the system administrator sets, and fixed limits of accounts and grants.

Sources: GB/T 22239-2019 8.1.4 (等保), OWASP ASVS 5.0.
"""

from xiqiao.rulebook.definitions import SYSTEM, First, declare
from xiqiao.rulebook.kinds import YES_NO, Choice, Number

GROUP = "登录与安全"
ASVS = "OWASP ASVS 5.0.0"
DENGBAO = "GB/T 22239-2019 第8.1.4条"

DENGBAO_MODE = declare(
    "accounts.dengbao_mode",
    "等保模式",
    group=GROUP,
    owner=SYSTEM,
    kind=YES_NO,
    first=[First(False, f"{ASVS} 6.2.5、6.2.10")],
    explanation="打开后：密码须含四类字符中的三类、定期更换、半小时内输错 5 次即锁定；三员和党建办登录须用动态口令。"
    "其他人已经启用动态口令的，照旧使用。",
)
#: Lower bound of the two rules for the idle time.
LEAST_IDLE_MINUTES = 5
IDLE_MINUTES = declare(
    "accounts.idle_minutes",
    "无操作自动退出",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("分钟", LEAST_IDLE_MINUTES, 480),
    first=[First(30, DENGBAO)],
    explanation="多久没有操作就需要重新登录。退出前 2 分钟提醒，草稿保留。",
)
IDLE_MINUTES_JUDGE = declare(
    "accounts.idle_minutes_judge",
    "评委无操作自动退出",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("分钟", LEAST_IDLE_MINUTES, 480),
    first=[First(120, DENGBAO)],
    explanation="只有评委（和党员）角色的账号适用，方便在现场打分。",
)
ABSOLUTE_HOURS = declare(
    "accounts.absolute_hours",
    "一次登录最长时间",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("小时", 1, 72),
    first=[First(12, f"{ASVS} 7.3.2")],
    explanation="不论有没有操作，超过这个时间都要重新登录。",
)
REMEMBER_DAYS = declare(
    "accounts.remember_days",
    "党员记住登录",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("天", 1, 180),
    first=[First(90, "便民需要：党员账号只能看本人事项")],
    explanation="只有党员角色的账号可以在自己的设备上保持登录。",
)
SLIP_DAYS = declare(
    "accounts.slip_days",
    "激活条有效期",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("天", 1, 30),
    first=[First(7, f"{ASVS} 6.4.1")],
    explanation="一次性激活条打印后多少天内有效，用过即失效。",
)
ADMINISTRATOR_EXTRA_LENGTH = 2
PASSWORD_LENGTH = declare(
    "accounts.password_length",
    "密码最短长度",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("位", 10, 64),
    first=[First(10, f"{ASVS} 6.2.1")],
    explanation=f"三员账号再加 {ADMINISTRATOR_EXTRA_LENGTH} 位。",
)
PASSWORD_DAYS = declare(
    "accounts.password_days",
    "密码更换周期",
    group=GROUP,
    owner=SYSTEM,
    kind=Number("天", 30, 365),
    first=[First(90, DENGBAO)],
    explanation="只在等保模式下适用。",
)
ADMIN_SPLIT = declare(
    "accounts.admin_split",
    "三员分设",
    group=GROUP,
    owner=SYSTEM,
    kind=Choice({"three": "三人分设", "two": "系统与安全合一，审计独立"}),
    first=[First("three", DENGBAO)],
    explanation="等保二级单位人手不足时，可以由一人兼任系统管理员和安全管理员。",
)
#: The first start of a new installation switches this on, so that an upgrade gives nobody a right.
OFFICE_KEEPS_ACCOUNTS = declare(
    "accounts.office_keeps_accounts",
    "党建办主任管理村和支部的账号",
    group=GROUP,
    owner=SYSTEM,
    kind=YES_NO,
    first=[First(False, DENGBAO)],
    explanation="打开后：村和支部的党员、支部文书、书记、审核人，由党建办主任开通账号、授权、重置密码、停用，并确认他们的交接。"
    "风险：能重置密码的人，就能以这位书记的名义登录。每次制发激活条都留痕，本人看得到是谁制发的。"
    "另有其他角色或正在担任评委的账号，仍只由三员管理。等保模式下这一条不起作用。",
)
#: Number of failed attempts on an account within `GUESS_MINUTES` after which further ones are refused.
GUESSES_PER_ACCOUNT = 5
GUESS_MINUTES = 15
#: Number of failed attempts from one IP address within `ADDRESS_MINUTES` after which further ones are refused.
GUESSES_PER_ADDRESS = 100
ADDRESS_MINUTES = 60
#: In 等保模式, `GUESSES_PER_ACCOUNT` failures within this time lock the account for the same time.
LOCK_MINUTES = 30
#: Most days for which a role can be lent: three months.
DELEGATION_DAYS = 92
#: The review page collapses the list of 书记 without an account if it is longer than this.
MOST_UNFOLDED = 10
