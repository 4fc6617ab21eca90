"""Pages for beginning a record."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from werkzeug.datastructures import FileStorage, MultiDict
from wtforms import BooleanField, MultipleFileField, StringField
from wtforms.validators import Length, Optional

from xiqiao.calendar.days.texts import long_day_text
from xiqiao.calendar.events.fields import unit_choices
from xiqiao.calendar.events.queries import units_to_join, units_to_plan_for
from xiqiao.calendar.models import Event
from xiqiao.calendar.planning.unit_choice import unit_from_query
from xiqiao.calendar.themes.queries import kinds
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import Person, may, require, verdict
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve, later
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import ClockField, DayField, FormattedField, TicksField, not_blank, text_field
from xiqiao.core.forms import Form
from xiqiao.core.http.ids import id_of
from xiqiao.core.pages import flash_message, is_target, redirect_to, render_page, render_partial, swap_into, wants_part
from xiqiao.core.roles import LOCAL
from xiqiao.meetings.attachments.actions import add_attachments, add_photographs
from xiqiao.meetings.editor.chosen_files import ChosenFiles, keep_pictures, kept_pictures, read_chosen_files
from xiqiao.meetings.editor.event_records import event_of_outline, readable_record
from xiqiao.meetings.models import MINUTES, Meeting
from xiqiao.meetings.policy import event_units_to_record_for
from xiqiao.meetings.proposals.differences import day_label, day_value, guess_key
from xiqiao.meetings.proposals.former_forms import begin_as_before, is_guessing_form
from xiqiao.meetings.proposals.questions import Offer
from xiqiao.meetings.queries import load_meeting, recorded_event, sibling_records
from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.formatted_text import unformatted
from xiqiao.meetings.reading.word_file import LONGEST_TEXT
from xiqiao.meetings.records.creation import can_start_at_once, outline_of, start_chosen_records, start_record
from xiqiao.meetings.records.forms import (
    PLACE_LENGTH,
    form_values,
    full_outline_from,
    holding_units,
    kinds_field,
    offer_groups,
    party_group_field,
)
from xiqiao.meetings.records.items import write_item
from xiqiao.meetings.unit_choice import units_page
from xiqiao.meetings.unit_queries import existing_units_at, units_even_if_ended
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import with_branches

#: A text states its day outright with this label in its first sentences, and its kind before such an end of its title.
OWN_TIME = re.compile(rf"(?:会议|活动)?{marks.TIME_LABEL.pattern}")
HEAD_SENTENCES = 5
HEADING_ENDS = ("记录", "会议记录", "活动记录")


class StartForm(Form):
    """Form that begins a record. Its buttons are called `begin`, and hold a day of the text with its hours."""

    units = TicksField(
        "单位",
        [not_blank("请选择单位。")],
        coerce=int,
        description="内容记一次；名册、表决和确认，各支部分别办理",
    )
    kinds = kinds_field()
    title = text_field("名称", 60, hint="不填就用类别作名称")
    day = DayField("其他日期", [not_blank("请选择或者填写日期。")], is_past=True, description="例如 昨天、上周五")
    starts = ClockField("开始", [Optional()])
    ends = ClockField("结束", [Optional()], start_field="starts")
    #: Only the forms of earlier releases send the place.
    place = StringField("地点", PLACE_LENGTH)
    online = text_field("线上方式", 100, hint="现场举行的不填")
    is_another = BooleanField("确实是另一次会议")
    group = party_group_field()
    text = FormattedField(
        "原文",
        [Length(max=LONGEST_TEXT, message=f"最多 {LONGEST_TEXT} 个字。")],
        render_kw={"rows": 12, "autofocus": True, "placeholder": "把写好的记录粘贴在这里。还没有写的，可以不填。"},
    )
    file = MultipleFileField(
        "Word 文件或记录本的照片", description="Word 文件（.docx）读成原文，里面的图片收作照片；记录本的照片照印"
    )

    def take_day(self, value: str) -> None:
        """Fill in day and hours from the value of a button. Hours that were typed stay."""
        words = value.split()
        has_typed_hours = self.starts.data is not None or self.ends.data is not None
        for field, word in zip(
            (self.day, self.starts, self.ends), words[:1] if has_typed_hours else words, strict=False
        ):
            field.process(MultiDict({field.name: word}))

    def fill_in_as_before(self, latest: date) -> list[str]:
        """Fill day and kinds from the text, if the form of an earlier release left them empty.

        Return a `guess_key` for each that the head of the text does not state outright, so that the check asks.
        """
        guesses = []
        sentences = marks.sentences_in(self.text.data or "")
        days = marks.meeting_days_in(sentences, latest) if sentences else [marks.DayMark(today(), "")]
        if len(days) == 1 and (sentences or latest == today()) and not "".join(self.day.raw_data or ()).strip():
            self.take_day(day_value(days[0]))
            if sentences and days[0].passage not in filter(OWN_TIME.match, sentences[:HEAD_SENTENCES]):
                guesses.append(guess_key(days[0].day))
        heading = unformatted(self.text.data or "").strip().partition("\n")[0].strip()
        if not self.kinds.data and heading.endswith("记录"):
            named_kinds = [kind for kind in kinds() if kind.name in heading]
            self.kinds.data = [kind.id for kind in named_kinds]
            if any(heading.rpartition(kind.name)[2] not in HEADING_ENDS for kind in named_kinds):
                guesses.append(guess_key(*sorted(self.kinds.data)))
        return guesses

    def take_texts(self, texts: Sequence[str]) -> None:
        """Add the texts of Word files to the pasted one, unless it has them already."""
        for text in texts:
            if text not in (self.text.data or ""):
                self.text.process(MultiDict({"text": f"{self.text.data or ''}\n{text}".strip()}))


bp = Blueprint("meeting_creation", __name__, url_prefix="/meetings")


@bp.post("/start/<int:event_id>")
def start(event_id: int) -> Response:
    """Begin the record of an event (开始记录). Go to the existing one instead, or to the form if facts are unclear."""
    event = recorded_event(event_id)
    require("record_meetings")
    if meeting := readable_record(event):
        is_writable = meeting.is_open and may("keep_meeting", meeting)
        return redirect_to("minutes.edit" if is_writable else "meeting.show", meeting_id=meeting.id)
    units = event_units_to_record_for(event, current_user)
    if not can_start_at_once(event, units):
        return redirect_to("meeting_creation.new", event=event.id)
    (meeting,) = start_record(outline_of(event, units), event=event, asks=True, by=current_user, at=now())
    begin_as_before(meeting)
    return show_new_record(meeting)


def show_new_record(meeting: Meeting) -> Response:
    """Say that the record was begun, and go to the page where it is written."""
    flash_message(f"已开始记录{long_day_text(meeting.day)}的会议，名册按当天的党员名册填好了。")
    return redirect_to("minutes.edit", meeting_id=meeting.id)


def _permitted_units_and_event() -> tuple[list[Unit], Event | None]:
    """Return the units and the event that the query string names. Abort if the person may not record for them."""
    require("record_meetings")
    if event_id := id_of(request.args.get("event", "")):
        event = recorded_event(event_id)
        return event_units_to_record_for(event, current_user), event
    unit = unit_from_query()
    if unit is not None:
        require("record_meeting_at", unit)
    return [unit] if unit else [], None


@bp.route("/new", methods=["GET", "POST"])
def new() -> Response:
    """Ask for text, kind and day of a new record, and first for the unit if the person has several."""
    require("record_meetings")
    uploads = [upload for upload in request.files.getlist("file") if upload.filename]
    chosen = _read_files(uploads)
    units, event = _permitted_units_and_event()  # no units if the address names none
    if request.method == "POST":
        form = StartForm()
    else:
        if not units and "choose" not in request.args:  # the link 换单位 lists all units
            units = list(existing_units_at(current_user.reach(*LOCAL)))
        if len(units) != 1 and event is None:
            all_units = with_branches(units_to_plan_for(viewer_of(current_user)))
            back = url_for("meeting.index"), "会议记录"
            return units_page(heading="选择会议单位", units=all_units, endpoint="meeting_creation.new", back=back)
        form = StartForm(data=initial_values(units, event))
    # A form that was sent to an address without a unit may name any unit of the person.
    offer_units(form, units or units_to_plan_for(viewer_of(current_user)), current_user)
    offer_groups(form, units_even_if_ended(form.units.data or ()))
    since = _late_entry_since()
    latest = min(today(), eve(later(since, years=1))) if since else today()
    if request.method == "POST" and _is_begun(form, chosen, event, latest):
        if event is None and (found_event := form.action_result.sitting.event):
            flash_message(f"这是日程里当天“{found_event.title}”的记录，那里登记的签到和请假也算在内。")
        return show_new_record(form.action_result)
    days = _day_offers(form, event, latest)
    context: dict[str, Any] = {"form": form, "units": units, "event": event, "since": since, "days": days}
    context["pictures"] = _picture_digests(form, chosen)
    whole_page = render_page("meetings/editor/new.html", form.status, **context)
    if is_target("days"):
        return render_partial("meetings/editor/_days.html", whole_page, **context)
    if form.errors and uploads and not (form.file.errors or form.text.errors):  # the chosen photographs stay
        return swap_into(render_partial("meetings/editor/_begin.html", whole_page, form.status, **context), "#begin")
    return whole_page


def _read_files(uploads: Sequence[FileStorage]) -> ChosenFiles | RuleBroken:
    """Read the uploads, or return their refusal. The form that shows it is made later, in a new transaction."""
    try:
        return read_chosen_files(uploads) if uploads else ChosenFiles()
    except RuleBroken as error:
        return error


def _picture_digests(form: StartForm, chosen: ChosenFiles | RuleBroken) -> list[str]:
    """Return the pictures of Word files that the page carries on. A refused request cannot store new ones."""
    digests = request.form.getlist("picture")
    if isinstance(chosen, ChosenFiles) and chosen.pictures:
        if not form.errors:
            digests += keep_pictures(chosen.pictures, by=current_user, at=now())
        elif not wants_part() or form.text.errors:  # the whole page is drawn anew, without the chosen file
            flash_message(f"Word 文件里的 {len(chosen.pictures)} 张图片还没有收，请再选一次这个文件。", "warning")
    return list(dict.fromkeys(digests))


def _is_begun(form: StartForm, chosen: ChosenFiles | RuleBroken, event: Event | None, latest: date) -> bool:
    """Begin the record, unless the form is refused or only asks for the days of its text (`act=read`)."""
    if isinstance(chosen, RuleBroken):
        form.refuse(chosen)
        return False
    form.take_texts(chosen.texts)
    for warning in chosen.warnings:
        flash_message(warning, "warning")
    if request.form.get("act") == "read":
        return False
    guesses = []
    if "begin" in request.form:
        form.take_day(request.form["begin"])
    elif is_guessing_form():
        guesses = form.fill_in_as_before(latest)
    return form.validate_and_run(lambda: _begin(form, chosen, event, guesses))


def _begin(form: StartForm, chosen: ChosenFiles, event: Event | None, guesses: Sequence[str]) -> Meeting:
    """Begin the record that the form describes, and store its text and photographs in it."""
    units = holding_units(form, units_even_if_ended(form.units.data or ()))
    outline = replace(full_outline_from(form, units), headings=[MINUTES])
    if event is None and not form.is_another.data:
        event = event_of_outline(outline, now())
    meeting = start_chosen_records(outline, is_another=form.is_another.data, event=event, by=current_user, at=now())
    meeting = load_meeting(meeting.id)
    if item := meeting.sitting.minutes:
        write_item(meeting, item, {"text": form.text.data}, drawn_from=item.version, by=current_user, at=now())
    _add_pictures(meeting, chosen, has_text=bool(form.text.data))
    for unit_record in (meeting, *sibling_records(meeting)):
        unit_record.note_answers(*guesses)
    begin_as_before(meeting)
    return meeting


def _add_pictures(meeting: Meeting, chosen: ChosenFiles, *, has_text: bool) -> None:
    """Add the chosen photographs and those of Word files. Without any text, they are pages of the paper book."""
    pictures = [*kept_pictures(request.form.getlist("picture"), current_user), *chosen.pictures]
    if files := [*chosen.pages, *pictures]:
        add = add_photographs if has_text else add_attachments
        result = add(meeting, files, by=current_user, at=now())
        for message in (*result.faults, *result.warnings):
            if message not in chosen.warnings:
                flash_message(message, "warning")


def _day_offers(form: StartForm, event: Event | None, latest: date) -> list[tuple[str, Offer]]:
    """Return label and offer for each past day of the text, and then for the day of the event or today."""
    days = [mark for mark in marks.days_in(marks.sentences_in(form.text.data or ""), latest) if mark.day <= today()]
    days = days[: marks.MOST_OFFERS]
    default = marks.DayMark(today(), "今天")
    if event:
        values = form_values(event)
        default = marks.DayMark(event.day, "活动安排的时间", values["starts"], values["ends"])
        # The text's day without an hour would displace the event's, which has one.
        days = [mark for mark in days if mark.day != event.day or mark.starts is not None]
    offers = [(day_label(mark), Offer(day_value(mark), f"原文：{mark.passage}")) for mark in days]
    if (event or latest == today()) and all(mark.day != default.day for mark in days):
        offers.append((day_label(default), Offer(day_value(default), default.passage, is_default=True)))
    return offers


def _late_entry_since() -> date | None:
    """Return `?since=`, the first day of the period whose meeting is entered late (补录); None if it is no date."""
    try:
        return date.fromisoformat(request.args.get("since", ""))
    except ValueError:
        return None


def offer_units(form: StartForm, units: Sequence[Unit], person: Person) -> None:
    """Offer these units, and those below and beside them that may hold a joint meeting with them."""
    offered_units = dict.fromkeys(units)
    for unit in units:
        units_below, neighbours = units_to_join(unit)
        offered_units |= dict.fromkeys([*units_below, *neighbours])
    form.units.choices = unit_choices(unit for unit in offered_units if verdict("sit_together_with", person, unit))


def initial_values(units: Sequence[Unit], event: Event | None) -> dict[str, Any]:
    """Return the initial values of a `StartForm`."""
    values = {"units": [unit.id for unit in units]}
    if event is None:
        kind_ids = [kind.id for kind in kinds() if kind.key == request.args.get("kind")]
        return values | {"kinds": kind_ids}
    # A title that only names the kinds stays empty, and so follows further kinds that are ticked.
    title = "" if event.title == "、".join(kind.name for kind in event.kinds) else event.title
    return values | {"title": title, "kinds": [kind.id for kind in event.kinds]}
