"""Columns, their labels, and look-ups of rows."""

from dataclasses import make_dataclass

import pytest
from sqlalchemy import literal, select
from werkzeug.exceptions import NotFound

from xiqiao.core.clock import local, now
from xiqiao.core.db import UtcDateTime, db
from xiqiao.core.descriptions import labels_of
from xiqiao.core.lookups import one_or_404
from xiqiao.resources.models import Place


def test_local_timestamp_round_trips_through_utc_datetime(context):
    at = local(now())
    assert db.session.scalar(select(literal(at, UtcDateTime))) == at


def test_labels_of_dataclass_fields_are_taken_from_the_model_columns():
    labels = labels_of(Place, make_dataclass("Facts", ["id", "name", "unit", "unit_id"]))
    assert labels == {"name": "名称", "unit": "所属单位", "unit_id": "所属单位"}


def test_one_or_404_returns_404_for_an_oversized_id(context):
    with pytest.raises(NotFound):
        one_or_404(select(Place), 2**64)
