"""changes that give an event a new place, and lists that are limited to a branch

Revision ID: 0097
Revises: 0096
"""

import sqlalchemy as sa
from alembic import op

revision = '0097'
down_revision = '0096'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('event_change', sa.Column('has_new_place', sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column('import_batch', sa.Column('limited_to', sa.Text(), nullable=False, server_default=''))


def downgrade():
    op.drop_column('import_batch', 'limited_to')
    op.drop_column('event_change', 'has_new_place')
