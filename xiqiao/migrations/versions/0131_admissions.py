"""a first 组织关系 stores whether it began by 新发展 or by 转入

Revision ID: 0131
Revises: 0130
"""

import sqlalchemy as sa
from alembic import op

revision = '0131'
down_revision = '0130'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('member_fact', sa.Column('is_admission', sa.Boolean(), nullable=True))


def downgrade():
    op.drop_column('member_fact', 'is_admission')
