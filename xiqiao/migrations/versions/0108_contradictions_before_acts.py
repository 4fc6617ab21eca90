"""Remembered acts store the rows that the guards of their undo found before them."""

import sqlalchemy as sa
from alembic import op

revision = '0108'
down_revision = '0107'


def upgrade() -> None:
    op.add_column('remembered_act', sa.Column('contradictions', sa.Text(), nullable=True))


def downgrade() -> None:
    op.drop_column('remembered_act', 'contradictions')
