"""an answer about old words stores which words it was given for, and a joint sitting that a version is unlocked

Revision ID: 0145
Revises: 0144
"""

import sqlalchemy as sa
from alembic import op

revision = '0145'
down_revision = '0144'
branch_labels = None
depends_on = None

MARK_SITTINGS = """
UPDATE sitting SET has_unlocked_version = TRUE WHERE id IN (
    SELECT meeting.sitting_id FROM meeting
    JOIN meeting_version ON meeting_version.meeting_id = meeting.id
    JOIN meeting AS other ON other.sitting_id = meeting.sitting_id AND other.id <> meeting.id
    WHERE meeting.state = 'void' OR meeting_version.reopened_at IS NOT NULL
)
"""


def upgrade():
    op.add_column('meeting_old_words', sa.Column('lost', sa.Text(), nullable=False, server_default='{}'))
    op.add_column('sitting', sa.Column('has_unlocked_version', sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute(MARK_SITTINGS)


def downgrade():
    op.drop_column('sitting', 'has_unlocked_version')
    op.drop_column('meeting_old_words', 'lost')
