"""a grant stores whether it was given for the post of 组织委员

Revision ID: 0135
Revises: 0134
"""

import sqlalchemy as sa
from alembic import op

revision = '0135'
down_revision = '0134'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('role_grant', sa.Column('is_for_officer', sa.Boolean(), server_default=sa.false(), nullable=False))


def downgrade():
    op.drop_column('role_grant', 'is_for_officer')
