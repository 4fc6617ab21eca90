"""a signed round stores the first day of its stars

Revision ID: 0123
Revises: 0122
"""

import sqlalchemy as sa
from alembic import op

revision = '0123'
down_revision = '0122'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('appraisal_round', sa.Column('stars_since', sa.Date(), nullable=True))
    op.execute('UPDATE appraisal_round SET stars_since = signed_on')


def downgrade():
    op.drop_column('appraisal_round', 'stars_since')
