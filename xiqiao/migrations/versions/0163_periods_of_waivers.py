"""a waiver stores the length of its period

Revision ID: 0163
Revises: 0162
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0163'
down_revision = '0162'
branch_labels = None
depends_on = None

BATCH = {'reflect_kwargs': {'resolve_fks': False}, 'table_kwargs': {'sqlite_autoincrement': True}}
KEY = ['unit_id', 'kind_key', 'period_since']
MONTHS = {'month': 1, 'quarter': 3, 'half_year': 6, 'year': 12}
BUILT_IN = {'members_meeting': 3, 'party_lecture': 3, 'committee_meeting': 1, 'group_meeting': 1, 'party_day': 1}
#: Each waiver with the office's 会议频次 for its first day, as that stood when the waiver was given.
WAIVERS = """
SELECT id, kind_key, (
    SELECT value_json FROM rule_row
    WHERE rule_row.key = 'meetings.frequencies' AND valid_from <= duty_waiver.period_since AND changed_at <= duty_waiver.at
    ORDER BY valid_from DESC, rule_row.id DESC LIMIT 1
) FROM duty_waiver
"""


def upgrade():
    op.add_column('duty_waiver', sa.Column('period_months', sa.Integer(), nullable=True))
    connection = op.get_bind()
    update = sa.text('UPDATE duty_waiver SET period_months = :months WHERE id = :id')
    for waiver_id, kind_key, table in connection.execute(sa.text(WAIVERS)).all():
        months = BUILT_IN | {key: MONTHS[rhythm] for key, rhythm, *_ in json.loads(table or '[]')}
        connection.execute(update, {'id': waiver_id, 'months': months.get(kind_key, 12)})
    is_sqlite = connection.dialect.name == 'sqlite'
    last_id = is_sqlite and connection.scalar(sa.text("SELECT seq FROM sqlite_sequence WHERE name = 'duty_waiver'"))
    with op.batch_alter_table('duty_waiver', **BATCH) as batch_op:
        batch_op.alter_column('period_months', existing_type=sa.Integer(), nullable=False)
        batch_op.drop_constraint(op.f('uq_duty_waiver_unit_id_kind_key_period_since'), type_='unique')
        batch_op.create_unique_constraint(
            op.f('uq_duty_waiver_unit_id_kind_key_period_since_period_months'), [*KEY, 'period_months']
        )
    if last_id:  # the rebuild forgets the ids of deleted waivers
        op.execute("DELETE FROM sqlite_sequence WHERE name = 'duty_waiver'")
        op.execute(f"INSERT INTO sqlite_sequence (name, seq) VALUES ('duty_waiver', {int(last_id)})")


def downgrade():
    op.execute(f'DELETE FROM duty_waiver WHERE id NOT IN (SELECT max(id) FROM duty_waiver GROUP BY {", ".join(KEY)})')
    with op.batch_alter_table('duty_waiver', **BATCH) as batch_op:
        batch_op.drop_constraint(op.f('uq_duty_waiver_unit_id_kind_key_period_since_period_months'), type_='unique')
        batch_op.create_unique_constraint(op.f('uq_duty_waiver_unit_id_kind_key_period_since'), KEY)
        batch_op.drop_column('period_months')
