"""index of the events whose day a branch chooses

Revision ID: 0121
Revises: 0120
"""

import sqlalchemy as sa
from alembic import op

revision = '0121'
down_revision = '0120'
branch_labels = None
depends_on = None


def upgrade():
    has_window = sa.text('window_until IS NOT NULL')
    op.create_index('ix_event_window', 'event', ['state'], sqlite_where=has_window, postgresql_where=has_window)


def downgrade():
    op.drop_index('ix_event_window', table_name='event')
