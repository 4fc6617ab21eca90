"""A station that too few judges scored is 未评定 wherever its star is named."""

from tests.appraisal.results.helpers import (
    MINUTE,
    POINTS,
    adjusted,
    amended,
    downloaded,
    recomputed,
    scored,
    signed,
    summary_of,
    text_of,
)
from tests.appraisal.rounds.helpers import JUDGES, loaded, loaded_station, moved_to, office, recused
from tests.support.days import soon
from xiqiao.appraisal.notices.queries import amendments_of
from xiqiao.appraisal.notices.star_labels import star_label_at
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.results.review import decide_as_computed
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import now


def close_with_two_judges_at_the_first_station():
    round_, stations = scored(POINTS)
    for login in JUDGES[2:]:
        recused(round_, stations[0], login)
    round_.stage = Stage.DELIBERATING
    recomputed()
    decide_as_computed(loaded(1), stations, minute=MINUTE, **office())


def test_unrated_station_has_not_failed_on_any_page_or_paper(lin, visitor, in_db):
    in_db(close_with_two_judges_at_the_first_station)
    texts = [lin.open(path).words for path in ("/rounds/1", "/rounds/1/results", "/stations/1/star")]
    texts += [downloaded(lin, "/rounds/1/results/sheet.docx"), str(list(summary_of(lin).values))]
    with in_db:
        signed(loaded(1))
        moved_to(loaded(1), Stage.NOTICE)
    texts += [visitor("feng").open(path).words for path in ("/rounds/1", "/stations/1/star")]
    with in_db:
        amended(loaded_station(1), 3, soon(1))
        texts.append(text_of(amendments_of(1)[0].page))
    texts.append(lin.open("/stations/1/star").words)
    for text in texts:
        assert ("未评定" in text, "评委不足" in text, "未评上星级" in text) == (True, True, False), text


def test_veto_fails_a_station_without_a_score_from_then_on(lin, in_db):
    with in_db:
        close_with_two_judges_at_the_first_station()
        before = now()
        adjusted(loaded_station(1), AdjustmentKind.VETO, points=None)
        assert (star_label_at(1, 0, before), star_label_at(1, 0)) == ("未评定（评委不足）", "未评上星级")
    assert [row[8:10] for row in summary_of(lin).values if row[0] == "东一服务站"] == [("未评上星级", "未评上星级")]
