"""drafts with files are closed until the question about criticism is answered

Revision ID: 0098
Revises: 0097
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0098'
down_revision = '0097'
branch_labels = None
depends_on = None

# The records of a joint sitting share the item, so one final record freezes it for all.
OPEN_MINUTES_WITH_FILES = """
    SELECT item.id, meeting.answers
    FROM agenda_item AS item JOIN meeting ON meeting.sitting_id = item.sitting_id
    WHERE item.title = '会议内容' AND NOT item.is_criticism AND meeting.source = 'here' AND meeting.answers IS NOT NULL
        AND meeting.id IN (SELECT meeting_id FROM meeting_file)
        AND item.sitting_id NOT IN (SELECT sitting_id FROM meeting WHERE finalised_at IS NOT NULL)
"""
CLOSING = (
    'UPDATE agenda_item SET is_criticism = :yes, version = version + 1 WHERE id = :item',
    """UPDATE search_passage SET is_criticism = :yes WHERE item_id = :item
        OR vote_id IN (SELECT id FROM vote WHERE item_id = :item) OR task_id IN (SELECT id FROM task WHERE item_id = :item)""",
)


def upgrade():
    connection = op.get_bind()
    items = connection.execute(sa.text(OPEN_MINUTES_WITH_FILES)).all()
    for item_id in {item.id for item in items if 'criticism' not in json.loads(item.answers)}:
        for statement in CLOSING:
            connection.execute(sa.text(statement), {'yes': True, 'item': item_id})


def downgrade():
    """Leave the drafts closed: the answer 没有 opens them."""
