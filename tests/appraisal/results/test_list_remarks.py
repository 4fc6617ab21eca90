"""The 签字表 says which stations had an unusual number of judges."""

from decimal import Decimal

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.list_remarks import add_list_remarks
from xiqiao.appraisal.results.models import Result


def test_only_a_scored_station_with_an_unusual_panel_gets_a_remark(context):
    results = [
        Result(judges=count, published=Decimal(90) if count > 2 else None, derivation={"how": f"{count} 名评委平均"})
        for count in (3, 4, 4, 2)
    ]
    add_list_remarks(Round(id=1), results)
    assert [result.list_remarks for result in results] == [["3 名评委"], [], [], []]
