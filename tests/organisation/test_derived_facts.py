"""Facts that follow from the name of a unit."""

import pytest

from xiqiao.organisation.derived_facts import form_by_names
from xiqiao.organisation.models import UnitForm, UnitKind


@pytest.mark.parametrize(
    ("name", "form"),
    [
        ("樵东村经济联合社党支部", UnitForm.BRANCH),
        ("南海联合纺织有限公司党支部", UnitForm.BRANCH),
        ("中共西樵镇轻纺城联合支部委员会", UnitForm.JOINT_BRANCH),
        ("两新联合第二党支部", UnitForm.JOINT_BRANCH),
        ("联合组建", UnitForm.JOINT_BRANCH),
    ],
)
def test_a_branch_is_joint_only_if_its_form_is_called_so(name, form):
    assert form_by_names(UnitKind.ENTERPRISE_BRANCH, name) is form
