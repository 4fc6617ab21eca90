"""Endpoint names of earlier releases, which `url_for` still accepts."""

from typing import Any

from flask import url_for

#: The present name for each former one. The URLs are unchanged.
RENAMED_ENDPOINTS = {
    "account.new_for": "account_slip.new_for",
    "account.print_slips": "account_slip.print_slips",
    "grants.accept": "grant_review.accept",
    "grants.give_by_posts": "grant_review.give_by_posts",
    "grants.permissions": "permission.permissions",
    "grants.review": "grant_review.review",
    "matter.begin": "matter_intake.begin",
    "matter.new": "matter_intake.new",
    "matter.send_photograph": "matter_intake.send_photograph",
    "matter_origin.from_visit": "visit_conversion.from_visit",
    "me.end_delegation": "grants.end_delegation",
    "me.lend": "grants.lend",
    "meeting.change_unit": "meeting_unit.change_unit",
    "meeting.choose_event": "event_record.choose_event",
    "meeting.new": "meeting_creation.new",
    "meeting.start": "meeting_creation.start",
    "meeting.withdraw_event": "event_record.withdraw_event",
    "member_fact.transfer": "member_transfer.transfer",
    "minutes.answer": "minutes_answer.answer",
    "network.enable": "first_week.enable",
    "network.first_week": "first_week.first_week",
    "network.town_name": "first_week.town_name",
    "reply.arrive_myself": "reply_door.arrive_myself",
    "reply.at_the_door": "reply_door.at_the_door",
    "reply.enter_others": "reply_sign_up.enter_others",
    "reply.move_up": "reply_sign_up.move_up",
    "reply.take_out": "reply_sign_up.take_out",
    "sign_in.keep_session": "sign_in_expiry.keep_session",
    "sign_in.remaining": "sign_in_expiry.remaining",
    "sign_in.sign_in_again": "sign_in_expiry.sign_in_again",
}


def url_for_former_endpoint(error: Exception, endpoint: str, values: dict[str, Any]) -> str:
    """Build the URL of a renamed endpoint. Flask calls this through `url_build_error_handlers`."""
    if endpoint not in RENAMED_ENDPOINTS:
        raise error
    return url_for(RENAMED_ENDPOINTS[endpoint], **values)
