"""a 补课 stores who noted it beside a final record

Revision ID: 0129
Revises: 0128
"""

import sqlalchemy as sa
from alembic import op

revision = '0129'
down_revision = '0128'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('attendance', sa.Column('made_up_noted_by', sa.String(length=64), server_default='', nullable=False))


def downgrade():
    op.drop_column('attendance', 'made_up_noted_by')
