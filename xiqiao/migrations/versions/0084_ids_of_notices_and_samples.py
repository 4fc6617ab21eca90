"""ids of deleted notices and practice samples are not used again (PostgreSQL never does)

Revision ID: 0084
Revises: 0083
"""

from alembic import op

revision = '0084'
down_revision = '0083'
branch_labels = None
depends_on = None


def rebuild(**table_kwargs):
    if op.get_bind().dialect.name != 'sqlite':
        return
    for table in ('drill_sample', 'event_change'):
        options = {'reflect_kwargs': {'resolve_fks': False}, 'table_kwargs': table_kwargs}
        with op.batch_alter_table(table, recreate='always', **options):
            pass


def upgrade():
    rebuild(sqlite_autoincrement=True)


def downgrade():
    rebuild()
