"""stations of one name carry their village in rounds that are not yet signed, published or finished

Revision ID: 0106
Revises: 0105
"""

from collections import Counter

import sqlalchemy as sa
from alembic import op

revision = '0106'
down_revision = '0105'
branch_labels = None
depends_on = None

# Lists and papers are drawn from these names, so a reprint would differ from what was signed or published.
NAMESAKES = """
    SELECT station.id, station.round_id, station.name, own.short_name AS own_unit, village.short_name AS village
    FROM station JOIN unit AS own ON own.id = station.unit_id
    JOIN appraisal_round ON appraisal_round.id = station.round_id
    LEFT JOIN unit AS village ON village.kind IN ('village', 'community')
        AND substr(station.unit_path, 1, length(village.path)) = village.path
    WHERE appraisal_round.stage NOT IN ('notice', 'decided', 'stopped') AND appraisal_round.signed_on IS NULL AND EXISTS (
        SELECT 1 FROM station AS other
        WHERE other.round_id = station.round_id AND other.name = station.name AND other.unit_id <> station.unit_id
    )
"""
LONGEST_NAME = 60


def upgrade():
    connection = op.get_bind()
    stations = connection.execute(sa.text(NAMESAKES)).all()
    counts = Counter((station.round_id, station.name, station.village) for station in stations)
    for station in stations:
        name = station.name
        if not station.village or counts[station.round_id, station.name, station.village] > 1:
            name = station.own_unit + name.removeprefix(station.own_unit)
        if station.village:
            name = station.village + name.removeprefix(station.village)
        if len(name) <= LONGEST_NAME:
            connection.execute(sa.text('UPDATE station SET name = :name WHERE id = :id'), {'name': name, 'id': station.id})


def downgrade():
    """Leave the names: earlier releases show them as they are."""
