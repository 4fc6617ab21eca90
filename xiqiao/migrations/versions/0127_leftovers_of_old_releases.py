"""a judge's reason loses a handover's private basis; an obsolete job goes; the plan for parks becomes their target

Revision ID: 0127
Revises: 0126
"""

from alembic import op

revision = '0127'
down_revision = '0126'
branch_labels = None
depends_on = None

#: The least number of parks is today's target, not their cap. A target that the office has set since stays alone.
MOVE_PLAN_FOR_PARKS = """
UPDATE rule_row SET key = 'appraisal.target_park' WHERE key = 'appraisal.least_parks'
    AND NOT EXISTS (SELECT 1 FROM rule_row WHERE key = 'appraisal.target_park')
"""


def upgrade():
    # The handover itself keeps its basis, for those who may read it.
    op.execute("UPDATE judge SET left_reason = '交接' WHERE left_reason LIKE '交接：%'")
    op.execute("DELETE FROM job WHERE kind = 'meetings.draw_document'")
    op.execute(MOVE_PLAN_FOR_PARKS)


def downgrade():
    pass  # the earlier program reads these rows as they are
