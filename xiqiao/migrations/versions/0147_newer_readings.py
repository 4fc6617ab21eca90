"""names are keyed by the readings of pypinyin 0.56, which corrects those of rare characters

Revision ID: 0147
Revises: 0146
"""

import sqlalchemy as sa
from alembic import op

revision = '0147'
down_revision = '0146'
branch_labels = None
depends_on = None


def upgrade():
    from xiqiao.core.text.name_keys import pinyin_key

    connection = op.get_bind()
    for name in ('member', 'account', 'lecturer'):
        people = sa.table(name, sa.column('id'), sa.column('name'), sa.column('name_pinyin'))
        for person in connection.execute(sa.select(people)).all():
            if (key := pinyin_key(person.name)) != person.name_pinyin:
                connection.execute(sa.update(people).where(people.c.id == person.id).values(name_pinyin=key))


def downgrade():
    pass
