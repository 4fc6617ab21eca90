"""a grant may be suspended until the security administrator confirms it

Revision ID: 0133
Revises: 0132
"""

import sqlalchemy as sa
from alembic import op

revision = '0133'
down_revision = '0132'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('role_grant', sa.Column('is_suspended', sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    op.drop_column('role_grant', 'is_suspended')
