"""scaled tables say how they were scaled, and recusals whether the register gave their ground

Revision ID: 0109
Revises: 0108
"""

import json
from collections import defaultdict
from contextlib import contextmanager
from decimal import Decimal

import sqlalchemy as sa
from alembic import op

revision = '0109'
down_revision = '0108'
branch_labels = None
depends_on = None

# Points and weights are whole hundredths.
LINES = """
    SELECT id, rubric_id, gathering, most, weight FROM indicator
    WHERE kind NOT IN ('bonus', 'malus', 'veto') ORDER BY rubric_id, position
"""
FULL_WEIGHT = 10000
COMPUTED_ROUNDS = """
    UPDATE appraisal_round SET has_rounded_weights = TRUE
    WHERE id IN (SELECT round_id FROM result_set)
    AND rubric_id IN (SELECT rubric_id FROM indicator WHERE scaling_json IS NOT NULL)
"""
GROUNDS = """
    UPDATE recusal SET has_ground = TRUE
    WHERE kind IN ('own_village', 'posting') AND (
        by_name = '系统' OR tie <> '' OR state = 'dismissed'
        OR reason LIKE '所在单位是%' OR reason LIKE '组织关系在%' OR reason LIKE '在%驻点直联'
    )
"""


def is_scaled_to(lines, target):
    """Return whether the weights are just those that scaling the points gave. Nothing else marked a scaled table."""
    total = sum(line.most for line in lines)
    if total in (0, target):
        return False
    weights = [(2 * line.most * target + total) // (2 * total) for line in lines]
    largest = max(range(len(lines)), key=lambda index: lines[index].most)
    weights[largest] += target - sum(weights)
    return weights == [line.weight for line in lines]


def scaled_lines(lines):
    """Return the lines of a table that were scaled together, and the weight that they share."""
    if is_scaled_to(lines, FULL_WEIGHT):
        return lines, FULL_WEIGHT
    judged = [line for line in lines if line.gathering != 'office']
    rest = FULL_WEIGHT - sum(line.most for line in lines if line.gathering == 'office')
    has_plain_office_lines = all(line.weight == line.most for line in lines if line.gathering == 'office')
    return (judged if has_plain_office_lines and is_scaled_to(judged, rest) else []), rest


@contextmanager
def filling_indicators(connection):
    """Lift the trigger that keeps indicators unchanged, while their new column is filled."""
    if connection.dialect.name == 'sqlite':
        trigger = connection.scalar(sa.text("SELECT sql FROM sqlite_master WHERE name = 'indicator_no_update'"))
        connection.exec_driver_sql('DROP TRIGGER indicator_no_update')
    else:
        trigger = 'ALTER TABLE indicator ENABLE TRIGGER indicator_no_update'
        connection.exec_driver_sql('ALTER TABLE indicator DISABLE TRIGGER indicator_no_update')
    yield
    connection.exec_driver_sql(trigger)


def upgrade():
    op.add_column('indicator', sa.Column('scaling_json', sa.Text(), nullable=True))
    op.add_column(
        'appraisal_round', sa.Column('has_rounded_weights', sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.add_column('recusal', sa.Column('has_ground', sa.Boolean(), nullable=True))
    connection = op.get_bind()
    tables = defaultdict(list)
    for line in connection.execute(sa.text(LINES)):
        tables[line.rubric_id].append(line)
    scalings = []
    for lines, target in map(scaled_lines, tables.values()):
        total = sum(line.most for line in lines)
        scaling = json.dumps({'own': None, 'target': str(Decimal(target) / 100), 'total': str(Decimal(total) / 100)})
        scalings += [{'scaling': scaling, 'id': line.id} for line in lines]
    if scalings:
        with filling_indicators(connection):
            connection.execute(sa.text('UPDATE indicator SET scaling_json = :scaling WHERE id = :id'), scalings)
    connection.execute(sa.text(COMPUTED_ROUNDS))
    connection.execute(sa.text(GROUNDS))


def downgrade():
    op.drop_column('recusal', 'has_ground')
    op.drop_column('appraisal_round', 'has_rounded_weights')
    op.drop_column('indicator', 'scaling_json')
