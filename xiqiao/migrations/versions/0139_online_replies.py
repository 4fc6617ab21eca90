"""a member who is away may reply that she takes part online

Revision ID: 0139
Revises: 0138
"""

import sqlalchemy as sa
from alembic import op

revision = '0139'
down_revision = '0138'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('event_reply', sa.Column('is_online', sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    op.drop_column('event_reply', 'is_online')
