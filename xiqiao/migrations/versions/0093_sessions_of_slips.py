"""a session that a judge's slip opened is bound to its round

Sessions of guests that are open already stay as they are: a guest has only one round.

Revision ID: 0093
Revises: 0092
"""

import sqlalchemy as sa
from alembic import op

revision = '0093'
down_revision = '0092'
branch_labels = None
depends_on = None


def upgrade():
    op.add_column('account_session', sa.Column('slip_round_id', sa.Integer(), nullable=True))


def downgrade():
    op.drop_column('account_session', 'slip_round_id')
