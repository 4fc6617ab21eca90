"""the subjects of pasted minutes, and the title of their lecture

Revision ID: 0096
Revises: 0095
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0096'
down_revision = '0095'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('agenda_item', sa.Column('subjects', sa.Text(), nullable=True))
    op.add_column('agenda_item', sa.Column('lecture_title', sa.String(length=100), nullable=False, server_default=''))
    # A record that was submitted keeps its lecturer. Only drafts are asked.
    connection = op.get_bind()
    submitted = "SELECT id, answers FROM meeting WHERE state <> 'draft' AND answers IS NOT NULL"
    for meeting_id, answers in connection.execute(sa.text(submitted)).all():
        keys = list(dict.fromkeys([*json.loads(answers), 'lecturer']))
        connection.execute(
            sa.text('UPDATE meeting SET answers = :answers WHERE id = :id'), {'answers': json.dumps(keys), 'id': meeting_id}
        )


def downgrade():
    op.drop_column('agenda_item', 'lecture_title')
    op.drop_column('agenda_item', 'subjects')
