"""An event on a weekend day that is worked says so."""

from datetime import date

from tests.calendar.helpers import published
from xiqiao.calendar.announcements.card_texts import card_entry
from xiqiao.calendar.announcements.pictures import notice_picture
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.guides.local_facts import local_facts_of


def test_notice_card_and_page_name_a_make_up_workday_but_no_other_sunday(context, visitor):
    for day, is_named in ((7, False), (14, True), (21, False)):
        event = published("东一", date(2027, 2, day))
        texts = [
            event_text(event),
            str(notice_picture(event, "")),
            card_entry(event, local_facts_of(event), [], None).when,
            visitor().open(f"/p/{event.uid}").words,
        ]
        assert ["调休上班" in text for text in texts] == [is_named] * 4, day
