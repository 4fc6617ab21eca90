"""a round may show applications and earlier reasons on its score sheets

Revision ID: 0119
Revises: 0118
"""

import sqlalchemy as sa
from alembic import op

revision = '0119'
down_revision = '0118'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('appraisal_round', sa.Column('briefs_judges', sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    op.drop_column('appraisal_round', 'briefs_judges')
