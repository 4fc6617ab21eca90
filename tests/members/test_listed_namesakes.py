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


def test_book_of_a_branch_tells_namesakes_apart_by_age_alone(visitor, in_db):
    with in_db:
        for birth in ("1970-05", "1981-05"):
            enrol("张伟", short="东一", birth=birth)
    assert "张伟（年长）" in visitor("feng").open("/meetings/books/4/book?year=2026")
