"""faults that the last nightly job found

Revision ID: 0094
Revises: 0093
"""

import sqlalchemy as sa
from alembic import op

revision = '0094'
down_revision = '0093'
branch_labels = None
depends_on = None


def upgrade():
    op.create_table(
        'night_fault',
        sa.Column('id', sa.Integer(), nullable=False),
        sa.Column('subject', sa.String(length=20), nullable=False),
        sa.Column('sentence', sa.Text(), nullable=False),
        sa.Column('found_at', sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint('id', name=op.f('pk_night_fault')),
    )


def downgrade():
    op.drop_table('night_fault')
