"""records of downloaded lists get a nonce for their 系统编号

Revision ID: 0134
Revises: 0133
"""

import sqlalchemy as sa
from alembic import op

revision = '0134'
down_revision = '0133'
branch_labels = None
depends_on = None

TABLES = ('place', 'route_stop', 'lecturer', 'lesson', 'matter')


def upgrade():
    for table in TABLES:
        op.add_column(table, sa.Column('nonce', sa.String(32), nullable=True))


def downgrade():
    for table in TABLES:
        op.drop_column(table, 'nonce')
