"""People in the search: who is found, and in which order."""

from flask import current_app

from tests.members.people import appoint, enrol, enter
from tests.support.cast import member, person
from tests.support.days import ago
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.members.search import members_found, posts_found, split_posts


def hits(find, login, *words):
    with current_app.test_request_context():
        return list(find(person(login), words))


def names(*search):
    return [hit.title for hit in hits(*search)]


def test_search_ranks_current_members_and_higher_posts_first(context):
    enter(enrol("莫安东", short="东一"), FactKind.DIED, "2026-01-01")
    enrol("莫安", short="东一")
    enrol("莫振东", short="东一")
    assert names(members_found, "lin", "东", "莫") == ["莫振东", "莫安", "莫安东"]
    appoint(member("黄国权"), PostKind.DEPUTY_SECRETARY)
    appoint(member("谭永福"), PostKind.DEPUTY_SECRETARY, short="樵东村")
    for find, login in ((members_found, "lin"), (posts_found, "jie")):
        assert names(find, login, "樵东书记") == ["谭永福", "温家兴", "黄国权"], login


def test_search_shows_the_post_of_a_member_only_during_its_term(context):
    post = appoint(member("黄国权"), PostKind.DEPUTY_SECRETARY)
    for first, last, note in (0, 0, "东一副书记"), (1, 1, "东一，正式党员"), (-1, -1, "东一，正式党员"):
        post.since, post.until = ago(first), ago(last)
        assert [hit.note for hit in hits(members_found, "lin", "黄国权")] == [note]


def test_search_finds_a_post_holder_only_once(context):
    for login, counts in {"lin": [1, 0], "feng": [1, 0], "jie": [0, 1]}.items():
        assert [len(hits(find, login, "温家兴")) for find in (members_found, posts_found)] == counts, login
    assert not hits(members_found, "lin", "东一")
    assert names(posts_found, "jie", "第一小组", "组长") == ["罗耀祥"]
    assert split_posts(["书记"]) == (["书记"], ())
