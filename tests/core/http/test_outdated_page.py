"""The refusal of a button whose page showed an earlier state."""

from tests.support.visitor import links_on

EVENT = "/calendar/events/1"


def test_refusal_links_to_the_present_state(visitor):
    for htmx in (False, True):
        refusal = visitor("feng").post(f"{EVENT}/publication", htmx=htmx, status=409, seen="0")
        assert "查看现在的情况" in refusal
        assert links_on(refusal, EVENT) == [EVENT]
