"""lines of a rubric that the office enters, and reasons of adjustments that the station reads

Revision ID: 0095
Revises: 0094
"""

import sqlalchemy as sa
from alembic import op

revision = '0095'
down_revision = '0094'
branch_labels = None
depends_on = None

GATHERINGS = ('per_judge', 'collected')
ORIGINS = ('collected', 'data', 'corrected')


def triggers_of(table):
    """Return the statements of the table's triggers on SQLite, which drops them when it rebuilds the table."""
    if op.get_bind().dialect.name != 'sqlite':
        return []
    query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = :table")
    return op.get_bind().scalars(query, {'table': table}).all()


def allow(table, constraint, column, values):
    triggers = triggers_of(table)
    with op.batch_alter_table(table, reflect_kwargs={'resolve_fks': False}) as batch_op:
        batch_op.drop_constraint(op.f(constraint), type_='check')
        batch_op.create_check_constraint(op.f(constraint), f'{column} IN {values}')
    for statement in triggers:
        op.get_bind().exec_driver_sql(statement)


def upgrade():
    allow('indicator', 'ck_indicator_gathering', 'gathering', (*GATHERINGS, 'office'))
    allow('shared_mark', 'ck_shared_mark_sharedorigin', 'origin', (*ORIGINS, 'office'))
    # Whoever wrote an earlier reason was not told that the station reads it.
    op.add_column('adjustment', sa.Column('is_reason_shown', sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade():
    op.drop_column('adjustment', 'is_reason_shown')
    op.execute("UPDATE shared_mark SET origin = 'corrected', note = '党建办录入' WHERE origin = 'office'")
    op.execute("UPDATE indicator SET gathering = 'collected' WHERE gathering = 'office'")
    allow('shared_mark', 'ck_shared_mark_sharedorigin', 'origin', ORIGINS)
    allow('indicator', 'ck_indicator_gathering', 'gathering', GATHERINGS)
