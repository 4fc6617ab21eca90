"""a grant stores that it ended with its unit

Revision ID: 0143
Revises: 0142
"""

import sqlalchemy as sa
from alembic import op

revision = '0143'
down_revision = '0142'
branch_labels = None
depends_on = None

MARK_GRANTS = """
UPDATE role_grant SET has_ended_with_unit = TRUE WHERE EXISTS (
    SELECT 1 FROM unit WHERE unit.id = role_grant.unit_id AND unit.ended_on IS NOT NULL AND (
        role_grant.ended_reason = unit.short_name || '已撤销'
        OR substr(role_grant.ended_reason, 1, length(unit.short_name) + 2) = unit.short_name || '并入'
    )
)
"""


def upgrade():
    op.add_column('role_grant', sa.Column('has_ended_with_unit', sa.Boolean(), server_default=sa.false(), nullable=False))
    op.execute(MARK_GRANTS)


def downgrade():
    op.drop_column('role_grant', 'has_ended_with_unit')
