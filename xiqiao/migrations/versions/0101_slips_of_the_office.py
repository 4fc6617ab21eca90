"""slips, passwords and confirmations that come from the office

Revision ID: 0101
Revises: 0100
"""

import sqlalchemy as sa
from alembic import op

revision = '0101'
down_revision = '0100'
branch_labels = None
depends_on = None

COLUMNS = (
    ('activation_slip', 'is_from_office'),
    ('account', 'has_office_password'),
    ('handover', 'is_confirmed_by_office'),
)


def upgrade():
    for table, column in COLUMNS:
        op.add_column(table, sa.Column(column, sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    for table, column in COLUMNS:
        op.drop_column(table, column)
