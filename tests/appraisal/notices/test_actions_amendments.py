"""更正公告: a published star was decided otherwise during the 公示; two sign what everybody is told, beside the original."""

from tests.appraisal.results.helpers import (
    DECIDED,
    MINUTE,
    adjustment,
    announced,
    conclude,
    recomputed,
    survey_corrected,
    text_of,
    together,
)
from tests.appraisal.rounds.helpers import FIGURES, at_hand, loaded, office, refused
from tests.support.once import told_once
from xiqiao.appraisal.notices.queries import latest_publication, published_amendments, published_notice_end
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.models import PublicationKind
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.sign_offs.actions import sign_offs_of
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment, waiting_amendment
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day


@told_once(at_hand, FIGURES)
def lowered():
    """An upheld objection: nobody at 东一 was satisfied, so it has four stars and no more five."""
    round_, (first, *_) = announced({"东一": ["24"] * 5, "东二": ["15"] * 5, "西一": ["5"] * 5})
    survey_corrected()
    recomputed()
    decide_star(first, 4, minute=MINUTE, **office())
    db.session.commit()
    return together(round_, [first])


def prepared(round_, station):
    return prepare_amendment(round_, {station.id: "满意度有误"}, MINUTE, today(), **office())


class TestAnAmendment:
    def test_changed_star_needs_an_amendment_that_keeps_the_notice_dates(self, context):
        round_, (first,) = lowered()
        until = published_notice_end(round_.id)
        assert "东一服务站的星级和公布的不同，还没有发布更正公告。" in blockers(round_, DECIDED)
        confirm_amendment(prepared(round_, first), **office("wu"))
        assert published_notice_end(round_.id) == until
        conclude(round_)
        assert [label for label, _ in sign_offs_of(round_.id)] == ["定级", "更正公告", "公示"]

    def test_amendment_is_confirmed_only_by_a_second_person_and_if_results_are_unchanged(self, context):
        round_, (first,) = lowered()
        amendment = prepared(round_, first)
        with refused("两个人"):
            confirm_amendment(amendment, **office())
        decide_star(first, 3, reason="另有整改", minute=MINUTE, **office())
        with refused("又有变动"):
            confirm_amendment(amendment, **office("wu"))
        second_amendment = prepared(round_, first)
        with refused("重新准备过"):
            confirm_amendment(amendment, **office("wu"))
        malus = make_adjustment(first, **adjustment(), **office())
        with refused("不是最新"):
            confirm_amendment(second_amendment, **office("wu"))
        db.session.delete(malus)
        confirm_amendment(second_amendment, **office("wu"))
        assert waiting_amendment(round_.id) is None
        assert [(star.old_star, star.new_star) for star in second_amendment.stars] == [(5, 3)]
        with refused("没有要更正的"):
            prepared(round_, first)

    def test_amendment_shows_the_corrected_star_but_no_scores_ranks_or_judges(self, context):
        round_, (first,) = lowered()
        notice = latest_publication(round_.id, PublicationKind.NOTICE).file.digest
        confirm_amendment(prepared(round_, first), **office("wu"))
        assert latest_publication(round_.id, PublicationKind.NOTICE).file.digest == notice
        (amendment,) = published_amendments(round_.id)
        for paper in (amendment.page, amendment.document, amendment.copy):
            text = text_of(paper)
            assert f"东一服务站（{first.unit_name}）由五星更正为四星。理由：满意度有误。" in text
            assert f"（{MINUTE}）" in text
            assert f"{day(today())}至{day(amendment.until)}（5 个工作日）" in text
            for hidden in ("分数", "84.", "评委", "名次"):
                assert hidden not in text
            assert (valid_set(round_).digest[:12] in text) is (paper is amendment.copy), "on the office's copy alone"


def internal_papers(clerk):
    """URL → bytes of the internal papers of the 公示."""
    links = clerk.open("/rounds/1/notice").document.all("a")
    found = [link["href"] for link in links if "/notice/papers/" in link["href"]]
    return {each: clerk.client.get(each).data for each in found}


def test_amendment_is_prepared_confirmed_and_read_through_the_pages(in_db, visitor):
    in_db(lowered)
    clerk = visitor("zhou")
    verifier = visitor("wu")
    member = visitor("hebo")
    path = "/rounds/1/amendments"
    clerk.fill_in(path, status=422)
    clerk.fill_in(path, reason_1="满意度有误")
    assert "满意度有误" not in member.open(path)
    assert "满意度有误" not in member.open("/rounds/1/notice")
    member.open(f"{path}/1", status=404)
    assert "★★★★★ 五星 84.00 分" in visitor("feng").open("/stations/1/star").words, "the star as published"
    clerk.post(f"{path}/1/confirmation", status=403)
    waits = "还要由复核人或镇领导确认"
    assert waits in clerk.open(path)
    page = verifier.open(path)
    assert "更正公告待您确认" in verifier.open("/")
    assert waits not in page
    old_papers = internal_papers(clerk)
    verifier.submit(page, f"{path}/1/confirmation", status=303)
    new_papers = internal_papers(clerk)
    assert {name: new_papers[name] for name in old_papers} == old_papers
    assert len(new_papers) > len(old_papers)
    notice = member.open("/rounds/1/notice")
    assert "五星（1 个）" in notice
    assert "由五星更正为四星" in notice
    assert "由五星更正为四星" in member.open(f"{path}/1")
    assert member.client.get(f"{path}/1/file").status_code == 200
    member.open(f"{path}/1/copy", status=403)
    assert verifier.client.get(f"{path}/1/copy").status_code == 200
    assert "更正公告存档件" in visitor("ashen").open("/log")
    assert "评定星级：<strong>四星" in visitor("feng").open("/stations/1/star")
    in_db(lambda: conclude(loaded(1)))
    assert ["更正为" in member.open(f"/rounds/1/notice{step}") for step in ("", "?step=notice")] == [False, True]
