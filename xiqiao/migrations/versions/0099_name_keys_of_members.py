"""the names of members as they are compared, with an index

Revision ID: 0099
Revises: 0098
"""

import sqlalchemy as sa
from alembic import op

revision = '0099'
down_revision = '0098'
branch_labels = None
depends_on = None


def upgrade():
    from xiqiao.core.text.characters import unspaced

    op.add_column('member', sa.Column('name_key', sa.Text(), nullable=False, server_default=''))
    connection = op.get_bind()
    members = connection.execute(sa.text('SELECT id, name FROM member')).all()
    if members:
        keys = [{'id': member.id, 'key': unspaced(member.name)} for member in members]
        connection.execute(sa.text('UPDATE member SET name_key = :key WHERE id = :id'), keys)
    op.create_index('ix_member_name_key', 'member', ['name_key'])


def downgrade():
    op.drop_index('ix_member_name_key', table_name='member')
    op.drop_column('member', 'name_key')
