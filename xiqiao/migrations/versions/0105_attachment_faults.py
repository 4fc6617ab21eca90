"""Attachments that a night has put back, or whose loss it has reported."""

import sqlalchemy as sa
from alembic import op

revision = '0105'
down_revision = '0104'


def upgrade() -> None:
    op.create_table(
        'attachment_fault',
        sa.Column('digest', sa.String(length=64), nullable=False),
        sa.Column('is_mended', sa.Boolean(), nullable=False),
        sa.Column('found_at', sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint('digest', name=op.f('pk_attachment_fault')),
    )


def downgrade() -> None:
    op.drop_table('attachment_fault')
