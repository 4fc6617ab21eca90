"""announced stars are stored, and so is the account behind each step of an application

Revision ID: 0128
Revises: 0127
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0128'
down_revision = '0127'
branch_labels = None
depends_on = None

#: Decisions from the one that was first signed or published. During a 公示, later ones wait for a 更正公告.
DECISIONS = """
WITH first_time AS (
    SELECT ref_id AS round_id, at FROM audit_entry WHERE act = 'round.signed' AND ref_kind = 'round'
    UNION ALL SELECT round_id, at FROM publication
), listed AS (
    SELECT d.*, (SELECT min(at) FROM first_time WHERE round_id = s.round_id) AS first_at
    FROM star_decision d JOIN station s ON s.id = d.station_id
    WHERE d.id <= coalesce(
        (SELECT max(last_decision_id) FROM publication WHERE round_id = s.round_id AND step = 'notice'), d.id)
)
SELECT station_id, decided_star, at FROM listed d WHERE first_at IS NOT NULL AND NOT EXISTS (
    SELECT 1 FROM listed WHERE station_id = d.station_id AND number > d.number AND at <= first_at)
ORDER BY id
"""
AMENDMENTS = """
SELECT station_id, new_star, published_at FROM amended_star JOIN amendment a ON a.id = amendment_id
WHERE published_at IS NOT NULL ORDER BY a.id
"""
#: Results without a score, in the last published computation, or else in the valid one.
UNSCORED = """
SELECT station_id, derivation FROM result JOIN result_set s ON s.id = set_id WHERE published IS NULL AND s.id = coalesce(
    (SELECT max(set_id) FROM publication WHERE round_id = s.round_id), CASE WHEN s.state = 'valid' THEN s.id END)
"""
FILL_ACCOUNTS = """
UPDATE station_step SET by_id = (
    SELECT actor_id FROM audit_entry WHERE act = 'station.moved' AND ref_kind = 'station' AND ref_id = station_id
        AND actor_name = by_name AND audit_entry.at >= station_step.at ORDER BY seq LIMIT 1)
"""


def upgrade():
    table = op.create_table(
        'announced_star',
        sa.Column('station_id', sa.Integer(), nullable=False),
        sa.Column('star', sa.Integer(), nullable=False),
        sa.Column('is_unrated', sa.Boolean(), nullable=False),
        sa.Column('at', sa.DateTime(timezone=True), nullable=False),
        sa.Column('id', sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(['station_id'], ['station.id'], name=op.f('fk_announced_star_station_id_station')),
        sa.PrimaryKeyConstraint('id', name=op.f('pk_announced_star')),
    )
    op.create_index('ix_announced_star_station', 'announced_star', ['station_id'])
    bind = op.get_bind()
    unrated_ids = {key for key, steps in bind.execute(sa.text(UNSCORED)) if not json.loads(steps)['vetoes']}
    stars = {}
    for query in (DECISIONS, AMENDMENTS):
        for key, star, at in bind.execute(sa.text(query).columns(table.c.station_id, table.c.star, table.c.at)).all():
            if stars.get(key) != star:
                stars[key] = star
                is_unrated = not star and key in unrated_ids
                bind.execute(table.insert().values(station_id=key, star=star, is_unrated=is_unrated, at=at))
    op.add_column('station_step', sa.Column('by_id', sa.Integer(), nullable=True))
    op.execute(FILL_ACCOUNTS)


def downgrade():
    op.drop_column('station_step', 'by_id')
    op.drop_table('announced_star')
