"""records keep the 第几次 that was counted for them, since nothing counts it any more

Revision ID: 0104
Revises: 0103
"""

import json
from collections import defaultdict
from itertools import count

import sqlalchemy as sa
from alembic import op

revision = '0104'
down_revision = '0103'
branch_labels = None
depends_on = None

OPEN = ('draft', 'awaiting')
SETTLED = ('final', 'archived')
RECORDS = """
    SELECT meeting.id, sitting_id, unit_id, meeting.day, state, source, number, numbers_before
    FROM meeting JOIN sitting ON sitting.id = sitting_id ORDER BY meeting.day, sitting.starts_at, meeting.id
"""
KINDS = """
    SELECT sitting_id, kind_id FROM sitting_to_kind JOIN event_kind ON event_kind.id = kind_id
    ORDER BY event_kind.position, event_kind.id
"""


def upgrade():
    op.add_column('meeting', sa.Column('listed_number', sa.Integer(), nullable=True))
    connection = op.get_bind()
    for record, number in _counted_numbers(connection):
        # A draft showed its number on the paper to sign; a final record without one showed it in lists alone.
        column = 'number' if record.state in OPEN else 'listed_number'
        connection.execute(sa.text(f'UPDATE meeting SET {column} = :number WHERE id = :id'), {'number': number, 'id': record.id})


def _counted_numbers(connection):
    """Yield each record that showed a number without having one, with that number."""
    kinds = defaultdict(list)
    for sitting_id, kind_id in connection.execute(sa.text(KINDS)).all():
        kinds[sitting_id].append(kind_id)
    series = defaultdict(list)
    reserved = defaultdict(set)
    first_day_as_second_kind = {}
    for record in connection.execute(sa.text(RECORDS).columns(day=sa.Date)).all():
        first_kind, *other_kinds = kinds[record.sitting_id] or [0]
        series[record.unit_id, record.day.year, first_kind].append(record)
        for year, kind_id, number in json.loads(record.numbers_before or 'null') or ():
            reserved[record.unit_id, year, kind_id].add(number)
        for kind_id in other_kinds if record.state in SETTLED else ():
            first_day_as_second_kind.setdefault((record.unit_id, record.day.year, kind_id), record.day)
    for key, records in series.items():
        for record, number in _numbers_in_series(records, reserved[key]):
            if record.source != 'here' or record.day <= first_day_as_second_kind.get(key, record.day):
                yield record, number


def _numbers_in_series(records, reserved):
    """Let final records fill the gaps and drafts follow. Leave out a number that the order of days contradicts."""
    numbers = {record: record.number for record in records if record.number}
    used = {*reserved, *numbers.values()}
    gaps = (number for number in count(1) if number not in used)
    numbers.update(zip((record for record in records if record.state in SETTLED and not record.number), gaps))
    printed = [record for record in numbers if record.state != 'void']
    following = count(max([0, *used, *numbers.values()]) + 1)
    for record in records:
        if not record.number and record.state != 'void':
            number = numbers.get(record) or next(following)
            if not any(other.day > record.day and numbers[other] < number for other in printed):
                yield record, number


def downgrade():
    op.drop_column('meeting', 'listed_number')
