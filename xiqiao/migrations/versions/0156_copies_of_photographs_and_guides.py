"""a record knows its former events and the sources of its photographs; open party days lose their copied guide

Revision ID: 0156
Revises: 0155
"""

import re

import sqlalchemy as sa
from alembic import op

revision = '0156'
down_revision = '0155'
branch_labels = None
depends_on = None

LINK_PHOTOGRAPHS = """
UPDATE meeting_file SET event_photograph_id = (
    SELECT MIN(source.id) FROM meeting JOIN sitting ON sitting.id = meeting.sitting_id
    JOIN event_photograph AS source ON source.event_id = sitting.event_id
    JOIN file AS original ON original.id = source.file_id JOIN file AS own ON own.digest = original.digest
    WHERE meeting.id = meeting_file.meeting_id AND own.id = meeting_file.file_id
) WHERE words IS NOT NULL
"""
#: Nothing tells on which side a differing caption was changed, so the record's stays.
KEEP_CAPTIONS = """
UPDATE meeting_file SET has_own_caption = :yes
WHERE words <> (SELECT caption FROM event_photograph WHERE id = meeting_file.event_photograph_id)
"""
#: Migration 0149 unlinked the copies of withdrawn guides. Only the log still says that they were copied.
#: Other kinds of events keep their copy, since only a party day shows the guide of its month.
COPIES = """
SELECT id, content, guide_id, COALESCE(nominal, day) AS day FROM event
WHERE state <> 'held' AND (
    guide_id IS NOT NULL OR id IN (SELECT ref_id FROM audit_entry WHERE act = 'guide.taken' AND ref_kind = 'event')
) AND id IN (
    SELECT event_id FROM event_to_kind JOIN event_kind AS kind ON kind.id = kind_id WHERE kind.key = 'party_day'
)
"""
GUIDES = 'SELECT id, year, month, topic, acts, readings, headings FROM monthly_guide'
STRIP = """
UPDATE event SET content = :content, guide_id = NULL, version = version + 1, feed_revision = feed_revision + 1
WHERE id = :id
"""


def copied_lines(guide):
    """Return the lines that 取用 writes for this guide, with 0 for each number."""
    lines = [f'本月主题：{guide.topic}']
    for heading, text in (('规定动作', guide.acts), ('学习内容', guide.readings), ('议程', guide.headings)):
        if text.strip():
            lines += [f'{heading}：', *(f'0. {line.strip()}' for line in text.split('\n'))]
    return lines


def own_text(event, copied):
    """Return the content without the copy, which begins at its theme. The branch's own lines may read the same."""
    lines = event.content.split('\n')
    starts = [index for index, line in enumerate(lines) if line.startswith('本月主题：')]
    # Without a theme or a link, migration 0149 has already removed the copy.
    start = max(starts, default=0 if event.guide_id else len(lines))
    own, remaining = lines[:start], [*copied]
    for line in lines[start:]:
        if (unnumbered := re.sub(r'^\d+\. ', '0. ', line.strip())) in remaining:
            remaining.remove(unnumbered)
        else:
            own.append(line)
    return '\n'.join(own).strip()


def strip_guides(connection):
    guides = {}
    for guide in connection.execute(sa.text(GUIDES)):
        guides[guide.id] = guides[f'{guide.year}-{guide.month:02}'] = copied_lines(guide)
    for event in connection.execute(sa.text(COPIES)).all():
        content = own_text(event, guides.get(event.guide_id or str(event.day)[:7], ()))
        if event.guide_id or content != event.content:
            connection.execute(sa.text(STRIP), {'id': event.id, 'content': content})


def upgrade():
    op.create_table(
        'sitting_former_event',
        sa.Column('id', sa.Integer(), primary_key=True),
        sa.Column('sitting_id', sa.Integer(), sa.ForeignKey('sitting.id', ondelete='CASCADE'), nullable=False, index=True),
        sa.Column('event_id', sa.Integer(), nullable=False, index=True),
    )
    op.add_column('meeting_file', sa.Column('event_photograph_id', sa.Integer()))
    op.add_column('meeting_file', sa.Column('has_own_caption', sa.Boolean(), nullable=False, server_default=sa.false()))
    connection = op.get_bind()
    connection.execute(sa.text(LINK_PHOTOGRAPHS))
    connection.execute(sa.text(KEEP_CAPTIONS), {'yes': True})
    strip_guides(connection)


def downgrade():
    op.drop_table('sitting_former_event')
    op.drop_column('meeting_file', 'has_own_caption')
    op.drop_column('meeting_file', 'event_photograph_id')
