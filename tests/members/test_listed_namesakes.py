"""Namesakes of one branch in search results and on its page."""

from tests.members.helpers import BRANCH
from tests.members.people import appoint, enrol
from xiqiao.members.models import PostKind


def test_namesakes_differ_in_search_results_and_among_the_holders_of_posts(visitor, in_db):
    with in_db:
        for birth in ("1970-05", "1981-05"):
            appoint(enrol("张伟", short="东一", birth=birth), PostKind.COMMITTEE_MEMBER)
    assert "1981-05生" in visitor("lin").open("/find?words=张伟").words
    words = visitor("hebo").open(f"/units/{BRANCH}").words
    assert ("张伟（年长）" in words, "生）" in words) == (True, False)
