"""an item stores the account that said that it has criticism

Revision ID: 0153
Revises: 0152
"""

import sqlalchemy as sa
from alembic import op

revision = '0153'
down_revision = '0152'
branch_labels = None
depends_on = None

# The log has the answers, but not the ticks. A 没有 withdraws all answers before it.
# Somebody else's answer counts before the writer's own, which she may withdraw.
FIND_CLOSERS = """
UPDATE agenda_item SET closed_by_id = (
    SELECT actor_id FROM meeting JOIN audit_entry ON ref_kind = 'meeting' AND ref_id = meeting.id
    WHERE meeting.sitting_id = agenda_item.sitting_id AND act = 'meeting.criticism_answered'
    AND seq > (
        SELECT COALESCE(MAX(seq), 0) FROM meeting JOIN audit_entry ON ref_kind = 'meeting' AND ref_id = meeting.id
        WHERE meeting.sitting_id = agenda_item.sitting_id AND act = 'meeting.criticism_answered'
        AND details LIKE '%"没有"%'
    )
    ORDER BY actor_id = writer_id, seq DESC LIMIT 1
) WHERE is_criticism
"""


def upgrade():
    op.add_column('agenda_item', sa.Column('closed_by_id', sa.Integer()))
    op.execute(FIND_CLOSERS)


def downgrade():
    op.drop_column('agenda_item', 'closed_by_id')
