"""a team's note stores the village from which a merger took it

Revision ID: 0137
Revises: 0136
"""

import sqlalchemy as sa
from alembic import op

revision = '0137'
down_revision = '0136'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('visit', sa.Column('former_unit_id', sa.Integer(), nullable=True))


def downgrade():
    op.drop_column('visit', 'former_unit_id')
