"""indexes for searches and desks in a town with the records of many years

Revision ID: 0100
Revises: 0099
"""

import sqlalchemy as sa
from alembic import op

revision = '0100'
down_revision = '0099'
branch_labels = None
depends_on = None

#: Name, table, columns, and the condition of a partial index.
INDEXES = (
    ('ix_event_words', 'event', ['title', 'place_words', 'day', 'last_day'], None),
    ('ix_event_asked', 'event', ['starts_at'], 'asked_at IS NOT NULL'),
    ('ix_matter_passage', 'matter', ['passage_id'], 'passage_id IS NOT NULL'),
    ('ix_matter_step_open', 'matter_step', ['matter_id', 'entry', 'done_on'], 'done_on IS NULL'),
    ('ix_matter_step_opinion', 'matter_step', ['matter_id'], 'satisfaction IS NOT NULL OR is_objection IS TRUE'),
    ('ix_unit_successor', 'unit', ['successor_id'], 'successor_id IS NOT NULL'),
)


def upgrade():
    for name, table, columns, condition in INDEXES:
        where = sa.text(condition) if condition else None
        op.create_index(name, table, columns, sqlite_where=where, postgresql_where=where)


def downgrade():
    for name, table, _, _ in INDEXES:
        op.drop_index(name, table_name=table)
