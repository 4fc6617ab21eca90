"""a first 组织关系 that the year's figures took for 新发展 stores that, and any may store a day of arrival

Revision ID: 0144
Revises: 0143
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0144'
down_revision = '0143'
branch_labels = None
depends_on = None

fact = sa.table(
    'member_fact',
    sa.column('id'), sa.column('member_id'), sa.column('unit_id'), sa.column('kind'), sa.column('since', sa.Date),
    sa.column('batch_id'), sa.column('replaces_id'), sa.column('superseded_at'), sa.column('is_admission', sa.Boolean),
)
batch = sa.table('import_batch', sa.column('id'), sa.column('state'))
act = sa.table('remembered_act', sa.column('id'), sa.column('steps'))


def _first_days(stays, rolled_back):
    """Return the days on which each branch's register begins. Entries of these days count as 接收 anyway."""
    earliest, imported, days = {}, {}, set()
    for stay in stays.values():
        if stay.is_admission is None and stay.batch_id not in rolled_back:
            earliest.setdefault(stay.unit_id, stay.since)
            old = stays.get(stay.replaces_id)
            if stay.batch_id and not old:
                imported.setdefault(stay.unit_id, stay.since)
            elif stay.batch_id and stay.since < old.since:
                days |= {(stay.unit_id, stay.since), (stay.unit_id, old.since)}
    return days | {*earliest.items(), *imported.items()}


def _was_imported(stay, stays):
    """Return whether a roster set the first day. A copy that only ends the stay says nothing about that."""
    while (old := stays.get(stay.replaces_id)) and old.since == stay.since:
        stay = old
    return stay.batch_id is not None


def _update_acts(connection, admitted_ids):
    """Give the answer to the copies in the acts that can be undone. An undo refuses a row that differs from its copy."""
    for act_id, text in connection.execute(sa.select(act)).all():
        steps = json.loads(text)
        copies = [row for table, key, *rows in steps if table == 'member_fact' and key['id'] in admitted_ids for row in rows]
        whole_copies = [row for row in copies if row and 'is_admission' in row]
        for row in whole_copies:
            row['is_admission'] = True
        if whole_copies:
            connection.execute(act.update().where(act.c.id == act_id).values(steps=json.dumps(steps, ensure_ascii=False)))


def upgrade():
    op.add_column('member_fact', sa.Column('arrived_on', sa.Date(), nullable=True))
    connection = op.get_bind()
    rows = connection.execute(sa.select(fact).where(fact.c.kind == 'affiliation').order_by(fact.c.since, fact.c.id))
    stays = {stay.id: stay for stay in rows}
    joinings = sa.select(fact.c.member_id, fact.c.since).where(fact.c.kind == 'joined', fact.c.superseded_at.is_(None))
    joined_on = dict(connection.execute(joinings).all())
    rolled_back = set(connection.scalars(sa.select(batch.c.id).where(batch.c.state == 'rolled_back')))
    first_days = _first_days(stays, rolled_back)
    first_stays = {stay.member_id: stay for stay in reversed(stays.values()) if stay.superseded_at is None}
    admitted_ids = set()
    for stay in stays.values():  # the superseded versions too, since a roll-back enters them again
        first, joined = first_stays.get(stay.member_id), joined_on.get(stay.member_id)
        is_first = first and (first.unit_id, first.since) == (stay.unit_id, stay.since)
        if not (is_first and joined) or stay.is_admission is not None or (stay.unit_id, stay.since) in first_days:
            continue
        if stay.since.year == joined.year and (stay.since.month == joined.month or _was_imported(stay, stays)):
            connection.execute(fact.update().where(fact.c.id == stay.id).values(is_admission=True))
            admitted_ids.add(stay.id)
    _update_acts(connection, admitted_ids)


def downgrade():
    op.drop_column('member_fact', 'arrived_on')
