"""a version's old words can be closed; log entries of erased people are hidden; finished imports keep no sample cells

Revision ID: 0142
Revises: 0141
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0142'
down_revision = '0141'
branch_labels = None
depends_on = None

#: Position of the sample cells in a stored heading.
SAMPLES = 4
# A reporter who was signed in is the actor of the report's first entry.
HIDE_REPORTERS = """
INSERT INTO audit_hidden_entry (seq)
SELECT DISTINCT own.seq FROM audit_entry AS erasure
JOIN matter ON matter.id = erasure.ref_id AND matter.origin != 'call'
JOIN audit_entry AS begun ON begun.ref_kind = 'matter' AND begun.ref_id = matter.id AND begun.act = 'matter.begun'
JOIN audit_entry AS own ON own.actor_id = begun.actor_id AND own.ref_kind = 'matter' AND (
    (own.ref_id = matter.id AND own.act IN ('matter.begun', 'matter.joined', 'matter.rated', 'matter.reopened'))
    OR (own.act = 'matter.reopened' AND own.ref_id IN (
        SELECT matter_id FROM matter_step WHERE is_objection AND facts LIKE '%"report": ' || matter.id || '}'
    ))
)
WHERE erasure.act = 'matter.reporter_forgotten'
"""
# An erasure empties `by_name` only if the objector entered the objection herself.
HIDE_OBJECTORS = """
INSERT INTO audit_hidden_entry (seq)
SELECT own.seq FROM objection
JOIN audit_entry AS received
    ON received.ref_kind = 'objection' AND received.ref_id = objection.id AND received.act = 'objection.received'
JOIN audit_entry AS own ON own.ref_kind = 'objection' AND own.ref_id = objection.id AND own.actor_id = received.actor_id
WHERE objection.by_name = '' AND own.act IN ('objection.received', 'objection.corrected', 'objection.withdrawn')
"""


def remove_samples(connection):
    finished = sa.text("SELECT id, headings FROM import_batch WHERE state NOT IN ('reading', 'ready')")
    for batch_id, stored in connection.execute(finished).all():
        headings = [['' if index == SAMPLES else value for index, value in enumerate(heading)] for heading in json.loads(stored)]
        values = {'headings': json.dumps(headings, ensure_ascii=False), 'id': batch_id}
        connection.execute(sa.text('UPDATE import_batch SET headings = :headings WHERE id = :id'), values)


def upgrade():
    op.create_table(
        'meeting_old_words',
        sa.Column('version_id', sa.Integer(), nullable=False),
        sa.Column('closes', sa.Boolean(), nullable=False),
        sa.Column('by_name', sa.String(length=64), nullable=False),
        sa.Column('at', sa.DateTime(timezone=True), nullable=False),
        sa.ForeignKeyConstraint(['version_id'], ['meeting_version.id'], name=op.f('fk_meeting_old_words_version_id_meeting_version')),
        sa.PrimaryKeyConstraint('version_id', name=op.f('pk_meeting_old_words')),
    )
    op.create_table(
        'audit_hidden_entry',
        sa.Column('seq', sa.Integer(), autoincrement=False, nullable=False),
        sa.PrimaryKeyConstraint('seq', name=op.f('pk_audit_hidden_entry')),
    )
    op.execute(HIDE_REPORTERS)
    op.execute(HIDE_OBJECTORS)
    remove_samples(op.get_bind())


def downgrade():
    op.drop_table('audit_hidden_entry')
    op.drop_table('meeting_old_words')
