"""an open record lists the sheets that were drawn for signing

Revision ID: 0120
Revises: 0119
"""

import sqlalchemy as sa
from alembic import op

revision = '0120'
down_revision = '0119'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('meeting', sa.Column('sheets_to_sign', sa.Text(), nullable=True))


def downgrade():
    op.drop_column('meeting', 'sheets_to_sign')
