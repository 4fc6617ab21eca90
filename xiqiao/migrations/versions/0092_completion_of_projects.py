"""a milestone on the last day of each project under way

Revision ID: 0092
Revises: 0091
"""

import json
from datetime import UTC, date, datetime, timedelta

import sqlalchemy as sa
from alembic import op

revision = '0092'
down_revision = '0091'
branch_labels = None
depends_on = None

#: `steps.ROUND`: a reopened project repeats its steps that many positions later.
ROUND = 1000


def upgrade():
    connection = op.get_bind()
    step = sa.Table('matter_step', sa.MetaData(), autoload_with=connection, resolve_fks=False)
    # Planned today, so that the bulletins of past months stay as they were.
    today = (datetime.now(UTC) + timedelta(hours=8)).date()
    projects = connection.scalars(sa.text("SELECT id FROM matter WHERE track = 'project' AND state = 'open'")).all()
    for project in projects:
        order = step.c.done_on, step.c.entered_at, step.c.id
        steps = connection.execute(step.select().where(step.c.matter_id == project).order_by(*order)).all()
        milestones = [row for row in steps if row.entry == 'text' and row.until and not row.is_skipped]
        open_one = next((row for row in milestones if row.done_on is None), None)
        facts = {}
        for row in steps:
            if row.done_on and row.facts and row.entry != 'text':
                facts |= json.loads(row.facts)
        if open_one is None or not facts.get('ends_on'):  # finished, or not planned yet
            continue
        ends_on = date.fromisoformat(facts['ends_on'])
        if any(row.until >= ends_on and row.position // ROUND == open_one.position // ROUND for row in milestones):
            continue
        values = {name: value for name, value in open_one._mapping.items() if name != 'id'}
        connection.execute(step.insert().values(values | {'name': '完成', 'since': today, 'until': ends_on}))


def downgrade():
    pass
