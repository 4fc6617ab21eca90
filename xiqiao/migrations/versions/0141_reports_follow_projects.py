"""a report follows its project; a matter stores who answered, and a report when its reporter was told; joins are flat

Revision ID: 0141
Revises: 0140
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0141'
down_revision = '0140'
branch_labels = None
depends_on = None

BATCH = {'reflect_kwargs': {'resolve_fks': False}, 'table_kwargs': {'sqlite_autoincrement': True}}
STORE_ENDS_AND_ANSWERERS = """
UPDATE matter SET steps_ended_on = ended_on, answerer_id = (
    SELECT unit_id FROM matter_step WHERE matter_id = matter.id AND entry = 'answer' AND done_on IS NOT NULL
    ORDER BY id DESC LIMIT 1
)
"""
# A reporter was told by her own rating, by a call that staff entered or gave up, or by a note on a dropped matter.
STORE_CALLS = """
UPDATE matter_report SET told_at = (
    SELECT max(step.entered_at) FROM matter AS own
    JOIN matter AS handled ON handled.id = coalesce(own.joined_to_id, own.id)
    JOIN matter_step AS step ON step.matter_id = handled.id
    WHERE own.id = matter_report.matter_id AND (
        (step.entry = 'rating' AND (step.by_name != '' AND (step.by_unit != '' OR step.is_skipped)
            OR step.satisfaction IS NOT NULL AND own.id = handled.id))
        OR (step.satisfaction IS NOT NULL AND step.facts = '{"report": ' || own.id || '}')
        OR (step.entry = 'event.note' AND handled.state = 'dropped')
    )
)
"""
LAST_JOIN = "SELECT max(id) FROM matter_step WHERE matter_id = :id AND entry = 'event.joined'"


def _allow_ends(batch_op, ends):
    batch_op.drop_constraint(op.f('ck_matter_matterstate'), type_='check')
    batch_op.drop_constraint(op.f('ck_matter_ended_with_day'), type_='check')
    batch_op.create_check_constraint(op.f('ck_matter_matterstate'), f"state IN {('open', *ends[:2], 'joined', *ends[2:])}")
    batch_op.create_check_constraint(op.f('ck_matter_ended_with_day'), f'(state IN {ends}) = (ended_on IS NOT NULL)')


def flatten_joins(connection):
    """Join each report to the end of its chain. The event of a join lists the reports that came along."""
    targets = dict(connection.execute(sa.text('SELECT id, joined_to_id FROM matter WHERE joined_to_id IS NOT NULL')).all())
    followers = {}
    for matter_id, target_id in sorted(targets.items()):
        while target_id in targets:
            followers.setdefault(target_id, []).append(matter_id)
            target_id = targets[target_id]
        connection.execute(sa.text('UPDATE matter SET joined_to_id = :to WHERE id = :id'), {'to': target_id, 'id': matter_id})
    for matter_id, ids in followers.items():
        store = sa.text(f'UPDATE matter_step SET facts = :facts WHERE id = ({LAST_JOIN})')
        connection.execute(store, {'facts': json.dumps({'with': ids}), 'id': matter_id})


def upgrade():
    op.add_column('matter_report', sa.Column('told_at', sa.DateTime(timezone=True), nullable=True))
    with op.batch_alter_table('matter', **BATCH) as batch_op:
        batch_op.add_column(sa.Column('answerer_id', sa.Integer(), nullable=True))
        batch_op.add_column(sa.Column('project_id', sa.Integer(), nullable=True))  # `operations/repairs.py` fills it
        batch_op.add_column(sa.Column('steps_ended_on', sa.Date(), nullable=True))
        batch_op.create_foreign_key(op.f('fk_matter_answerer_id_unit'), 'unit', ['answerer_id'], ['id'], ondelete='SET NULL')
        _allow_ends(batch_op, ('done', 'dropped', 'escalated'))
    flatten_joins(op.get_bind())
    op.execute(STORE_ENDS_AND_ANSWERERS)
    op.execute(STORE_CALLS)


def downgrade():
    op.execute("UPDATE matter SET state = 'done', ended_on = steps_ended_on WHERE state IN ('done', 'escalated')")
    with op.batch_alter_table('matter', **BATCH) as batch_op:
        _allow_ends(batch_op, ('done', 'dropped'))
        batch_op.drop_constraint(op.f('fk_matter_answerer_id_unit'), type_='foreignkey')
        for column in ('answerer_id', 'project_id', 'steps_ended_on'):
            batch_op.drop_column(column)
    op.drop_column('matter_report', 'told_at')
