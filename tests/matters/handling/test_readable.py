"""Names, words and phones on the page of a matter, for those who may read the reporter and for other readers."""

import pytest

from tests.matters.telling import accepted, done, rated, reported
from tests.support.cast import account
from xiqiao.matters.handling.readable import ReadableTexts
from xiqiao.matters.models import EVALUATION, JOINED_EVENT, Matter, Report, Satisfaction, Step, Track
from xiqiao.organisation.models import Unit

HOLDER = ReadableTexts(may_read_reporter=True)
OTHER = ReadableTexts(may_read_reporter=False)
WHOLE = "请打13800000123"
MASKED = "请打138****0123"


@pytest.mark.parametrize(
    ("values", "for_holder", "for_other"),
    [
        ({"by_unit": "东村"}, ("东村 何波", WHOLE), ("东村 何波", MASKED)),
        ({"by_name": ""}, ("", WHOLE), ("", MASKED)),
        ({"satisfaction": Satisfaction.FAIRLY}, ("何波", WHOLE), ("反映人", "")),
        ({"satisfaction": Satisfaction.FAIRLY, "by_name": ""}, ("反映人", WHOLE), ("反映人", "")),
        ({"satisfaction": Satisfaction.FAIRLY, "by_unit": "东村"}, ("东村 何波", WHOLE), ("东村 何波", "")),
        ({"facts": '{"of_reporter": true}'}, ("何波", WHOLE), ("反映人", "")),
        ({"entry": JOINED_EVENT}, ("反映人", WHOLE), ("反映人", MASKED)),
        (
            {"entry": EVALUATION, "satisfaction": Satisfaction.FAIRLY, "by_unit": "东村"},
            ("东村 何波", WHOLE),
            ("东村 何波", MASKED),
        ),
    ],
)
def test_author_and_text_of_a_matter_step_are_shown_according_to_who_views_it(values, for_holder, for_other):
    step = Step(**{"entry": "text", "by_name": "何波", "by_unit": "", "text": WHOLE, **values})
    assert (HOLDER.author(step), HOLDER.step_text(step)) == for_holder
    assert (OTHER.author(step), OTHER.step_text(step)) == for_other


@pytest.mark.parametrize(
    ("reader", "track", "is_listed", "text", "place", "expected"),
    [
        (HOLDER, Track.SMALL, False, WHOLE, WHOLE, (True, False, f"{WHOLE}（{WHOLE}）")),
        (OTHER, Track.SMALL, False, WHOLE, WHOLE, (False, False, "")),
        (OTHER, Track.PROJECT, False, WHOLE, WHOLE, (False, True, f"{MASKED}（{MASKED}）")),
        (HOLDER, Track.PROJECT, True, WHOLE, "", (False, True, WHOLE)),
        (OTHER, Track.PROJECT, True, WHOLE, "", (False, False, "")),
        (HOLDER, Track.VILLAGE, False, "", "村口", (False, False, "")),
    ],
)
def test_matter_description_is_masked_or_hidden_depending_on_who_views_it(
    reader, track, is_listed, text, place, expected
):
    matter = Matter(track=track, text=text, place=place, responsible=Unit() if is_listed else None)
    assert (reader.has_report(matter), reader.has_content(matter), reader.description(matter)) == expected


@pytest.mark.parametrize(
    ("by_unit", "by_name", "values", "printed"),
    [
        ("", "何波", {"satisfaction": Satisfaction.FAIRLY}, "反映人"),
        ("", "何波", {"name": "撤回"}, "反映人"),
        ("", "李四", {"entry": JOINED_EVENT}, "反映人"),
        ("东村", "何波", {"satisfaction": Satisfaction.FAIRLY}, "反映人"),
        ("东村", "李四", {"facts": '{"of_reporter": true, "report": 2}'}, "反映人"),
        ("东村", "温家兴", {"satisfaction": Satisfaction.FAIRLY}, "东村 温家兴"),  # asked by phone
        ("东村", "何波", {}, "东村 何波"),  # as the handler of her own report
        ("", "温家兴", {}, "温家兴"),
        ("", "", {}, ""),
    ],
)
def test_printed_step_names_its_handler_but_no_reporter(by_unit, by_name, values, printed):
    step = Step(**{"entry": "text", "by_name": by_name, "by_unit": by_unit, **values})
    assert HOLDER.printed_author(Matter(report=Report(name="何波")), step) == printed


def test_printed_rating_hides_the_account_of_staff_who_reported_under_another_name(context):
    matter = rated(done(accepted(reported(name="梁女士", account=account("liang"))), "修好了"), by="liang")
    (rating,) = (step for step in matter.steps if step.satisfaction)
    assert HOLDER.printed_author(matter, rating) == "反映人"
