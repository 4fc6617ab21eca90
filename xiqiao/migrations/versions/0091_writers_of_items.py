"""the account that wrote an item; criticism that a village entered is closed until it is answered

Revision ID: 0091
Revises: 0090
"""

import json
import re

import sqlalchemy as sa
from alembic import op

revision = '0091'
down_revision = '0090'
branch_labels = None
depends_on = None

CRITICISM = re.compile('(?<!通报)批评(?!教育)|互评|互提意见')
ITEMS_OF_DRAFTS = """
    SELECT item.id, item.sitting_id, item.title, item.text, item.points, item.decision, item.is_criticism,
        meeting.id AS meeting_id, meeting.answers
    FROM agenda_item AS item JOIN meeting ON meeting.sitting_id = item.sitting_id
    WHERE meeting.finalised_at IS NULL AND meeting.source = 'here'
"""
ACTORS = """
    SELECT DISTINCT actor_id FROM audit_entry WHERE act IN :acts AND (
        ref_kind = 'meeting' AND ref_id IN (SELECT id FROM meeting WHERE sitting_id = :sitting)
        OR ref_kind = 'task' AND ref_id IN (
            SELECT task.id FROM task JOIN meeting ON meeting.id = task.meeting_id WHERE sitting_id = :sitting
        )
    )
"""
WRITING_ACTS = ['meeting.item_written', 'vote.taken', 'vote.corrected', 'task.given', 'task.corrected']
BOOK_PAGES = """
    SELECT 1 FROM meeting_file JOIN file ON file.id = meeting_file.file_id
    WHERE meeting_id = :meeting AND words IS NULL AND file.mime LIKE 'image/%'
"""
CLOSING = (
    'UPDATE agenda_item SET is_criticism = :yes, version = version + 1 WHERE id = :item',
    """UPDATE search_passage SET is_criticism = :yes WHERE item_id = :item
        OR vote_id IN (SELECT id FROM vote WHERE item_id = :item) OR task_id IN (SELECT id FROM task WHERE item_id = :item)""",
)


def upgrade():
    op.add_column('agenda_item', sa.Column('writer_id', sa.Integer(), nullable=True))
    connection = op.get_bind()
    items = connection.execute(sa.text(ITEMS_OF_DRAFTS)).all()
    written_ids = {item.sitting_id for item in items if words_of(item) and item.title != '上次会议议定事项落实情况'}
    for item in items:
        connection.execute(
            sa.text('UPDATE agenda_item SET writer_id = :writer WHERE id = :item'),
            {'writer': only_writer(connection, item.sitting_id), 'item': item.id},
        )
        if item.is_criticism or item.answers is None or 'criticism' in json.loads(item.answers):
            continue
        is_book = item.title == '会议内容' and item.sitting_id not in written_ids
        has_pages = is_book and connection.execute(sa.text(BOOK_PAGES), {'meeting': item.meeting_id}).first()
        if has_pages or (words_of(item) and CRITICISM.search(item.title + words_of(item))):
            for statement in CLOSING:
                connection.execute(sa.text(statement), {'yes': True, 'item': item.id})


def words_of(item):
    return re.sub(r'\[/?粗\]', '', item.text + item.points + item.decision)


def only_writer(connection, sitting_id):
    """Return the one account that wrote in the sitting, or else began it; None if there are several."""
    statement = sa.text(ACTORS).bindparams(sa.bindparam('acts', expanding=True))
    for acts in (WRITING_ACTS, ['meeting.started']):
        if actors := connection.scalars(statement, {'acts': acts, 'sitting': sitting_id}).all():
            return actors[0] if len(actors) == 1 else None
    return None


def downgrade():
    op.drop_column('agenda_item', 'writer_id')
