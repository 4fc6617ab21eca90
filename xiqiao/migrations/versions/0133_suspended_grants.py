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
    # A restore of an earlier schema carries over only the end of a suspended grant.
    op.execute("""
        UPDATE role_grant SET is_suspended = true
        WHERE ended_reason = '超出所写的单位，升级时暂停' AND delegated_from_id IS NULL AND NOT EXISTS (
            SELECT 1 FROM role_grant AS other
            WHERE other.account_id = role_grant.account_id AND other.role = role_grant.role AND other.ended_at IS NULL
        )
    """)


def downgrade():
    op.drop_column('role_grant', 'is_suspended')
