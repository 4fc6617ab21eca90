"""The order of people in the search."""

from flask import current_app

from tests.cast import member
from tests.members.people import appoint, enrol, enter
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.members.search import members_found, posts_found


def test_present_members_and_higher_posts_come_first(person):
    def names(find, login, *words):
        with current_app.test_request_context():
            return [hit.title for hit in find(person(login), words)]

    enter(enrol("莫安东", short="东一"), FactKind.DIED, "2026-01-01")
    enrol("莫安", short="东一")
    enrol("莫振东", short="东一")
    assert names(members_found, "lin", "东", "莫") == ["莫振东", "莫安", "莫安东"]
    appoint(member("黄国权"), PostKind.DEPUTY_SECRETARY)
    for find, login in ((members_found, "lin"), (posts_found, "jie")):
        assert names(find, login, "东一书记") == ["温家兴", "黄国权"], login
    assert names(posts_found, "feng", "温") == [], "she finds him as a member"
