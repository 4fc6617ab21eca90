"""a clerk's card may enter replies for members of her branch

Revision ID: 0115
Revises: 0114
"""

import sqlalchemy as sa
from alembic import op

revision = '0115'
down_revision = '0114'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('event_reply', sa.Column('clerk_id', sa.Integer(), nullable=True))


def downgrade():
    op.drop_column('event_reply', 'clerk_id')
