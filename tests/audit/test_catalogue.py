"""Facts of entries, and the sentences that are printed from them."""

import pytest

from tests.support.cast import one
from xiqiao.audit.catalogue import describe
from xiqiao.audit.models import Entry
from xiqiao.audit.record import audit_log


@pytest.mark.parametrize(
    ("act", "title", "facts", "printed"),
    [
        ("account.disabled", "何某", {"reason": "转出"}, "停用了账号 何某：转出"),
        (
            "account.disabled",
            "{reason.__class__}",
            {"reason": "{0} {title} %s"},
            "停用了账号 {reason.__class__}：{0} {title} %s",
        ),
        ("account.disabled", "何某", {}, "停用了账号 何某：—"),
        ("task.corrected", "修路", {"changes": {"期限": ["无", "5月1日"]}}, "更正了任务 修路"),
        ("judge.appointed", "何某", {"round": "初评", "background": "", "reason": ""}, "聘请 何某 为初评的评委"),
        (
            "judge.appointed",
            "何（）",
            {"round": "初评", "background": "教师", "reason": "补聘"},
            "聘请 何（） 为初评的评委（教师）：补聘",
        ),
        ("act.of.a.later.version", "何某", {"x": 1}, "act.of.a.later.version"),
    ],
)
def test_audit_entry_is_rendered_as_a_sentence(act, title, facts, printed):
    assert describe(act, title, facts) == printed


def test_phone_numbers_in_logged_changes_are_masked_whatever_the_field_label(context):
    audit_log("lecturer.edited", by=None, changes={"电话": ("86881234", "打 13800138000"), "人数": ("无", "1200")})
    assert one(Entry, act="lecturer.edited").facts["changes"] == {
        "电话": ["****", "打 138****8000"],
        "人数": ["无", "1200"],
    }
