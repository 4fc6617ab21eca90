"""Pages of the places (阵地)."""

from typing import Any

from flask import Blueprint, Response, request, url_for
from sqlalchemy.orm import selectinload
from wtforms import RadioField, SelectField

from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.fields import ChosenField, choices, field_of, label_of, of_enum, phone_field
from xiqiao.core.lookups import one_or_404
from xiqiao.core.pages import render_page
from xiqiao.core.paging import paginate
from xiqiao.files.attachments import AttachmentViews, serve_files
from xiqiao.organisation.models import Unit
from xiqiao.organisation.unit_choice import offer_units
from xiqiao.resources.models import Place, PlaceAccess, PlaceKind
from xiqiao.resources.queries import all_places, filter_resources, routes_through
from xiqiao.resources.settings import MOST_PHOTOGRAPHS
from xiqiao.resources.views import (
    NO_AUTOCOMPLETE,
    ResourceForm,
    VillageFilter,
    edit_page,
    offer_present_unit,
    serve_closing,
)

_KINDS = {kind.value: kind for kind in PlaceKind}


class PlaceForm(ResourceForm):
    name = field_of(Place.name, **NO_AUTOCOMPLETE)
    kind = field_of(Place.kind)
    unit_id = ChosenField(label_of(Place.unit_id), coerce=int)
    address = field_of(Place.address, **NO_AUTOCOMPLETE)
    directions = field_of(Place.directions, **NO_AUTOCOMPLETE)
    opening_hours = field_of(Place.opening_hours, **NO_AUTOCOMPLETE)
    access = RadioField(
        label_of(Place.access),
        coerce=lambda value: PlaceAccess(value) if value else None,
        choices=[*choices([("", "未登记")]), *of_enum(PlaceAccess)],
        default=None,
    )
    capacity = field_of(Place.capacity)
    accessibility = field_of(Place.accessibility, **NO_AUTOCOMPLETE)
    contact = field_of(Place.contact, **NO_AUTOCOMPLETE)
    phone = phone_field(Place.phone, "电话")
    opened_on = field_of(Place.opened_on)

    def attributes(self) -> dict[str, Any]:
        return {
            "name": self.name.data,
            "kind": self.kind.data,
            "unit": db.session.get_one(Unit, self.unit_id.data),
            "address": self.address.data,
            "directions": self.directions.data,
            "opening_hours": self.opening_hours.data,
            "access": self.access.data,
            "capacity": self.capacity.data,
            "accessibility": self.accessibility.data,
            "contact": self.contact.data,
            "phone": self.phone.data,
            "opened_on": self.opened_on.data,
        }


class PlaceFilter(VillageFilter):
    kind = SelectField("类别", choices=[*choices([("", "全部")]), *of_enum(PlaceKind)])


bp = Blueprint("place", __name__, url_prefix="/places")


@bp.get("")
def index() -> Response:
    require("read_resources")
    form = PlaceFilter.read()
    query = filter_resources(
        all_places(form.kind.data), Place, words=form.words.data, state=form.state.data, unit_id=form.village.data
    )
    return render_page(
        "resources/places/places.html", form=form, places_page=paginate(query, form.number.data), today=today()
    )


def readable_place(place_id: int) -> Place:
    """Return a place with its photographs."""
    require("read_resources")
    return one_or_404(all_places().options(selectinload(Place.files)), place_id)


def editable_place(place_id: int) -> Place:
    place = readable_place(place_id)
    require("keep_place", place)
    return place


@bp.get("/<int:place_id>")
def show(place_id: int) -> Response:
    place = readable_place(place_id)
    return render_page(
        "resources/places/place.html", place=place, routes=routes_through(place.id, today()), today=today()
    )


@bp.route("/new", methods=["GET", "POST"])
@bp.route("/<int:place_id>/edit", methods=["GET", "POST"])
def edit(place_id: int | None = None) -> Response:
    """Enter or change a place. `?kind=` chooses the kind of a new one."""
    if place_id is None:
        require("add_place")
        place = None
    else:
        place = editable_place(place_id)
    form = PlaceForm.for_record(place, data={"kind": _KINDS.get(request.args.get("kind", ""))})
    offer_units(form.unit_id, lambda unit: bool(may("have_place", unit)))
    offer_present_unit(form.unit_id, place)
    if place is not None:
        return edit_page(form, place, Place)
    return edit_page(
        form, resource=None, model=Place, then=lambda new_place: url_for("place.index", village=new_place.unit_id)
    )


serve_closing(bp, "/<int:place_id>", editable_place)
photographs = AttachmentViews(
    kind="place",
    endpoint="place.show",
    find_editable=editable_place,
    find_readable=readable_place,
    most_files=MOST_PHOTOGRAPHS,
    refusal_if_full=f"一处阵地最多 {MOST_PHOTOGRAPHS} 张照片。",
    noun="照片",
    only_images=True,
    template="resources/places/_photographs.html",
)
serve_files(bp, "/<int:place_id>/files", photographs)
