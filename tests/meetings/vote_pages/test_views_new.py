"""A vote begins with what is decided, and with the item of the agenda that it is about."""

from tests.meetings.conftest import loaded
from tests.meetings.vote_pages.conftest import take, url
from tests.meetings.vote_pages.test_views_persons import follow


def test_the_recorder_first_says_what_is_decided(visitor, key):
    page = visitor("feng").open(f"/meetings/{key}/votes/new")
    for decision, words in (
        ("resolution", "党员大会决议"),
        ("election", "支部选举"),
        ("representatives", "村民代表会议"),
    ):
        assert f'href="{url(key, decision)}"' in page.html
        assert words in page
    assert "支部委员会决定" not in page


def test_a_vote_begins_with_the_item_that_is_named_unless_that_is_criticism(visitor, key, in_db, many):
    feng = visitor("feng")

    def begun(query):
        fields = feng.open(url(key) + query).form(url(key))["fields"]
        return fields.get("item_id"), fields["subject"]

    item = in_db(lambda: loaded(key).sitting.items[0].id)
    assert begun(f"&item={item}") == begun("&subject=修村道") == (str(item), "修村道")
    in_db(lambda: setattr(loaded(key).sitting.items[0], "text", "赞成1票。"))
    assert "请选择表决方法。" in follow(feng, feng.open(f"/meetings/{key}/minutes"), "赞成 1，反对 0")
    in_db(lambda: setattr(loaded(key).sitting.items[0], "is_criticism", True))
    assert begun(f"&item={item}") == (None, "")
    for in_favour, target in ((1, "#new-vote"), (many, "#votes")):
        fields = {"csrf_token": feng.token(), "subject": "修路", "method": "hands", "in_favour": in_favour}
        part = feng.client.post(url(key), data=fields, headers=feng.headers(True) | {"HX-Target": "new-vote"})
        assert part.headers["HX-Retarget"] == target


def test_a_committee_decides_as_a_committee(visitor, hold, in_db):
    key, feng = hold("东一", kinds=("committee_meeting",)), visitor("feng")
    page = feng.open(f"/meetings/{key}/votes/new")
    assert "支部委员会决定" in page
    assert "党员大会决议" not in page
    seats = in_db(lambda: len(loaded(key).attendance))
    take(feng, key, "committee", in_favour=seats)
    assert f"应到委员 {seats} 人，实到 {seats} 人，达到半数" in feng.open(f"/meetings/{key}")


def test_a_group_admits_nobody(visitor, hold):
    key = hold("第一小组", kinds=("group_meeting",))
    assert "党小组会不能决定" in visitor("feng").open(url(key, "admission"), status=409)
