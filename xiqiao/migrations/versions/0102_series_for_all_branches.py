"""series for all branches, also those to come

Revision ID: 0102
Revises: 0101
"""

import sqlalchemy as sa
from alembic import op

revision = '0102'
down_revision = '0101'
branch_labels = None
depends_on = None

PRESENT_HOLDERS = """
    SELECT unit.id FROM series_to_unit JOIN unit ON unit.id = series_to_unit.unit_id
    WHERE series_id = :id AND ended_on IS NULL
"""
BRANCHES = """
    SELECT id, path FROM unit WHERE form IN ('branch', 'joint_branch') AND NOT is_functional AND ended_on IS NULL
"""
PARTY_DAYS_OF_TOWN = """
    SELECT series.id FROM series
    JOIN unit ON unit.id = series.unit_id
    JOIN series_to_kind ON series_to_kind.series_id = series.id
    JOIN event_kind ON event_kind.id = series_to_kind.kind_id
    WHERE event_kind.key = 'party_day' AND series.audience = 'units' AND unit.parent_id IS NULL
"""
PLANNERS = 'SELECT series.id, unit.id, unit.path FROM series JOIN unit ON unit.id = series.unit_id'


def upgrade():
    op.add_column('series', sa.Column('is_for_all_branches', sa.Boolean(), nullable=False, server_default=sa.false()))
    connection = op.get_bind()
    branches = connection.execute(sa.text(BRANCHES)).all()
    party_days = set(connection.scalars(sa.text(PARTY_DAYS_OF_TOWN)))
    for series_id, planner_id, path in connection.execute(sa.text(PLANNERS)).all():
        expected = {branch.id for branch in branches if branch.path.startswith(path)} - {planner_id}
        if not expected and series_id in party_days:  # a town without a roster could not choose its branches
            expected = {planner_id}
        if expected and expected == set(connection.scalars(sa.text(PRESENT_HOLDERS), {'id': series_id})):
            mark = sa.text('UPDATE series SET is_for_all_branches = :yes WHERE id = :id')
            connection.execute(mark, {'yes': True, 'id': series_id})


def downgrade():
    op.drop_column('series', 'is_for_all_branches')
