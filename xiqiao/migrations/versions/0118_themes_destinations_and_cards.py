"""an event has its own theme and a destination; lessons and routes may be on members' cards

Revision ID: 0118
Revises: 0117
"""

import sqlalchemy as sa
from alembic import op

revision = '0118'
down_revision = '0117'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('event', sa.Column('own_topic', sa.String(length=60), nullable=False, server_default=''))
    op.add_column('event', sa.Column('destination', sa.String(length=20), nullable=True))
    for table in ('lesson', 'route'):
        op.add_column(table, sa.Column('is_on_cards', sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    for table in ('lesson', 'route'):
        op.drop_column(table, 'is_on_cards')
    op.drop_column('event', 'destination')
    op.drop_column('event', 'own_topic')
