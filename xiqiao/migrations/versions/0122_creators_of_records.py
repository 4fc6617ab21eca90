"""a record stores the account that began it

Revision ID: 0122
Revises: 0121
"""

import sqlalchemy as sa
from alembic import op

revision = '0122'
down_revision = '0121'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('meeting', sa.Column('created_by_id', sa.Integer(), nullable=True))


def downgrade():
    op.drop_column('meeting', 'created_by_id')
