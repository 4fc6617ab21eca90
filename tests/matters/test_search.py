"""Matters in the one search: the likeliest first, by words that one may read, and all of them in the list."""

import pytest
from sqlalchemy import insert, select

from tests.matters.telling import LAMP, accepted, account, answered, done, dropped, load, reported, unit
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.search import search
from xiqiao.matters.models import MatterOrigin
from xiqiao.matters.queries import visible_matters
from xiqiao.matters.reports import report_matter
from xiqiao.matters.search import matters_with_words, own_reports, with_words
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import of_units

pytestmark = pytest.mark.both_engines


def found(person, words):
    """Matters and one's own reports, as the one search asks for them."""
    return [hit.title for find in (matters_with_words, own_reports) for hit in find(person, [words])]


def test_one_finds_what_one_reported_oneself(app, person):
    with app.test_request_context():
        hebo = account("hebo")
        report_matter(
            unit("东一"),
            text=LAMP,
            place="祠堂",
            origin=MatterOrigin.ACCOUNT,
            name=hebo.name,
            account=hebo,
            by=hebo,
            at=now(),
        )
        db.session.commit()
        assert found(person("hebo"), "第二盏路灯") == ["村口第二盏路灯不亮，晚上看不见路"]
        assert found(person("mai"), "第二盏路灯") == found(person("hebo"), "井盖") == []
        assert not list(own_reports(person("hebo"), ["路灯", "井盖"])), "every word must fit"
        assert found(person("chen"), "东一")[0].startswith("东一，"), "a leader reads the provisional title"
        reported("井盖松了", account=account("wen"))
        assert found(person("wen"), "井盖") == ["井盖松了"], "once"


def test_the_words_of_a_report_find_it_for_exactly_those_who_may_read_them(app, person):
    """Before 受理 and after it, answered, handed on to a branch, and held by a unit that has ended since."""
    logins = ("lin", "wen", "jie", "feng", "chen", "gu", "hebo")  # others have the rights of one of these
    steps = {
        "上报": lambda: reported("祠堂后面下雨就淹", at="东二"),
        "受理": lambda: accepted(reported("祠堂后面下雨就淹", at="东二")),
        "答复": lambda: answered(text="祠堂后面下雨就淹", at="东二"),
        "交办": lambda: accepted(reported("祠堂后面下雨就淹"), to=unit("东一")),
        "没有人能登录": lambda: accepted(reported("祠堂后面下雨就淹"), to=unit("东二")),
        "并入": lambda: ended(accepted(reported("祠堂后面下雨就淹", at="东二"), to=unit("东二")), "东二", "东一"),
    }
    with app.test_request_context():
        if db.engine.dialect.name == "postgresql":  # it is sent the same statements at each step
            steps = {"并入": steps["并入"]}
        for name, tell in steps.items():
            matter = tell()
            db.session.commit()
            people = {login: person(login) for login in logins}
            read = {login for login, each in people.items() if verdict("read_reporter", each, load(matter.id))}
            assert ("lin" in read, "feng" in read) == (True, name in ("交办", "并入")), name
            assert {login for login, each in people.items() if found(each, "下雨就淹")} == read, name
            listed = {
                login
                for login, each in people.items()
                if db.session.scalars(with_words(visible_matters(each), each, "下雨就淹")).all()
            }
            assert listed == read, name
            assert not any(found(each, words) for each in people.values() for words in ("陈大妈", "13800009999")), name
            matter = load(matter.id)
            matter.text = matter.place = ""
            db.session.commit()


def ended(matter, old, new):
    """Past records stay with the unit that has ended."""
    dropped(matter)
    end_unit(unit(old), unit(new), on=today(), basis="镇党委会议", by=account("lin"))
    return matter


def test_titles_come_first_then_open_matters_then_the_newest(app, person):
    with app.test_request_context():
        _, _, over, _ = (accepted(reported(), title=title) for title in ("旧路灯", "新路灯", "坏路灯", "很黑"))
        dropped(over)
        assert found(person("lin"), "路灯")[:3] == ["新路灯", "旧路灯", "坏路灯"]
        assert "state=all" in str(search(person("lin"), "路灯")), "the list of all has those that are over too"
        assert found(person("jie"), "路灯") == []


def test_the_list_finds_by_holder_and_answer_but_not_by_punctuation(context, person):
    matter, office = done(accepted(reported()), "换了灯泡"), person("lin")
    for words, expected in (("樵东村", [matter]), ("灯泡", [matter]), ("？？", [])):
        assert db.session.scalars(with_words(visible_matters(office), office, words)).all() == expected, words


def test_the_filter_by_unit_covers_more_units_than_a_search_lists(context):
    branch = dict(db.session.execute(select(Unit.__table__).where(Unit.id == unit("东一").id)).one()._mapping)
    ids = range(1000, 1031)
    copies = [
        branch
        | {"id": key, "path": f"/1/{key}/", "name": f"同名{key}", "short_name": f"同名{key}", "search_key": "同名"}
        for key in ids
    ]
    db.session.execute(insert(Unit), copies)
    assert set(db.session.scalars(select(Unit.id).where(of_units(Unit.id, "同名")))) == set(ids)
