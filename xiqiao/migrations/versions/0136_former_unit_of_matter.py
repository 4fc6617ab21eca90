"""a matter stores the unit from which a merger took it

Revision ID: 0136
Revises: 0135
"""

import sqlalchemy as sa
from alembic import op

revision = '0136'
down_revision = '0135'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('matter', sa.Column('former_unit_id', sa.Integer(), nullable=True))


def downgrade():
    op.drop_column('matter', 'former_unit_id')
