"""a task stores that the program closed it with its matter

Revision ID: 0132
Revises: 0131
"""

import sqlalchemy as sa
from alembic import op

revision = '0132'
down_revision = '0131'
branch_labels = None
depends_on = None

#: The program wrote this outcome. A person may have typed the same words, and then the log names her.
MARK_TASKS = """
UPDATE task SET is_closed_with_target = TRUE WHERE closing_note = '转成的事项已办结' AND (
    SELECT actor_id FROM audit_entry WHERE ref_kind = 'task' AND ref_id = task.id AND act = 'task.closed'
    ORDER BY seq DESC LIMIT 1
) IS NULL
"""


def upgrade():
    op.add_column('task', sa.Column('is_closed_with_target', sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute(MARK_TASKS)


def downgrade():
    op.drop_column('task', 'is_closed_with_target')
