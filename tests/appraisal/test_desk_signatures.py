"""Second signatures stand on the desk of who can give them."""

from tests.appraisal.results import concluded, decided
from tests.appraisal.rounds import loaded_station, office
from tests.appraisal.test_desk import both_engines, links
from tests.appraisal.test_star_management import change
from tests.cast import account, one
from xiqiao.appraisal.models import ChangeKind, StarChange
from xiqiao.appraisal.results.models import SignOff
from xiqiao.appraisal.results.sign_offs import prepare_sign_off
from xiqiao.core.clock import today


def test_a_signature_waits_for_another_than_who_prepared_it(in_db, visitor):
    in_db(lambda: prepare_sign_off(decided()[0], "纪要〔2026〕3号", today(), **office()))
    for login in ("wu", "chen"):
        page = visitor(login).open("/")
        assert "公示等您确认" in page
        assert "/rounds/1" in links(page)
    assert "进入“公示”" not in visitor("lin").open("/")
    in_db(lambda: setattr(one(SignOff), "prepared_by_id", account("wu").id))
    assert "等您确认" not in visitor("wu").open("/")
    assert "核对无误" not in visitor("wu").open("/rounds/1")
    visitor("chen").fill_in("/rounds/1/stop", reason="改期")
    assert "等您确认" not in visitor("chen").open("/")
    assert "恢复这一轮" not in visitor("lin").open("/rounds/1")


@both_engines
def test_a_star_that_is_to_be_lowered_waits_for_another_than_who_entered_it(in_db, visitor):
    in_db(lambda: change(concluded()[1][0], ChangeKind.DOWNGRADE, star=4, reason="抽查不合格"))
    for login in ("wu", "chen"):
        page = visitor(login).open("/")
        assert "东一服务站的降级等您确认" in page
        assert "/stars/1" in links(page)
    assert "等您确认" not in visitor("lin").open("/")
    in_db(lambda: setattr(one(StarChange), "by_id", account("chen").id))
    assert "等您确认" not in visitor("chen").open("/")
    in_db(lambda: change(loaded_station(1), ChangeKind.WITHDRAWAL, reason="站点写错"))
    assert "等您确认" not in visitor("wu").open("/")
