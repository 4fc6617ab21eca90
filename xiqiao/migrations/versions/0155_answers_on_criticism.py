"""a record stores its own answer on criticism, and an item whether outsiders read its topics

Revision ID: 0155
Revises: 0154
"""

import json
from collections import defaultdict

import sqlalchemy as sa
from alembic import op

revision = '0155'
down_revision = '0154'
branch_labels = None
depends_on = None

CLOSED_ITEMS = 'SELECT sitting_id, closed_by_id FROM agenda_item WHERE is_criticism AND closed_by_id IS NOT NULL'
RECORDS_OF_CLOSED_TEXTS = """
SELECT id, sitting_id, state, answers,
    EXISTS (SELECT 1 FROM meeting_file WHERE meeting_id = meeting.id) AS has_files,
    (SELECT content FROM meeting_version WHERE meeting_id = meeting.id AND reopened_at IS NULL
        ORDER BY number DESC LIMIT 1) AS content
FROM meeting WHERE sitting_id IN (SELECT sitting_id FROM agenda_item WHERE is_criticism)
"""
STATE_CRITICISM = 'UPDATE meeting SET states_criticism = :yes, criticism_stated_by_id = :giver WHERE id = :record'
FIND_CLOSERS = """
UPDATE agenda_item SET closed_by_id = (
    SELECT MAX(criticism_stated_by_id) FROM meeting WHERE sitting_id = agenda_item.sitting_id
) WHERE is_criticism
"""


def has_yes(record, closers):
    """Return whether the record had the 有 that all records of a sitting used to share. No item opens either way."""
    if record.state == 'void' and not record.has_files:
        return False
    if record.content and not any(item['is_criticism'] for item in json.loads(record.content)['agenda']):
        return False  # it became final with 没有, and another record closed the text later
    return bool(closers) or record.answers is None or 'criticism' in json.loads(record.answers)


def upgrade():
    op.add_column('agenda_item', sa.Column('has_open_subjects', sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column('meeting', sa.Column('states_criticism', sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column('meeting', sa.Column('criticism_stated_by_id', sa.Integer()))
    connection = op.get_bind()
    closers_by_sitting = defaultdict(set)
    for sitting_id, closer_id in connection.execute(sa.text(CLOSED_ITEMS)):
        closers_by_sitting[sitting_id].add(closer_id)
    for record in connection.execute(sa.text(RECORDS_OF_CLOSED_TEXTS)).all():
        closers = closers_by_sitting[record.sitting_id]
        if has_yes(record, closers):
            giver = min(closers) if len(closers) == 1 else None  # without a giver, only insiders withdraw it
            connection.execute(sa.text(STATE_CRITICISM), {'yes': True, 'giver': giver, 'record': record.id})
    op.drop_column('agenda_item', 'closed_by_id')


def downgrade():
    op.add_column('agenda_item', sa.Column('closed_by_id', sa.Integer()))
    op.execute(FIND_CLOSERS)
    op.drop_column('meeting', 'criticism_stated_by_id')
    op.drop_column('meeting', 'states_criticism')
    op.drop_column('agenda_item', 'has_open_subjects')
