"""answers whether a joint party day replaces a branch's own

Revision ID: 0103
Revises: 0102
"""

import sqlalchemy as sa
from alembic import op

revision = '0103'
down_revision = '0102'
branch_labels = None
depends_on = None


def upgrade():
    op.create_table(
        'joint_answer',
        sa.Column('own_event_id', sa.Integer(), nullable=False),
        sa.Column('joint_event_id', sa.Integer(), nullable=False),
        sa.Column('is_replacing', sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ['own_event_id'], ['event.id'], name=op.f('fk_joint_answer_own_event_id_event'), ondelete='CASCADE'
        ),
        sa.ForeignKeyConstraint(
            ['joint_event_id'], ['event.id'], name=op.f('fk_joint_answer_joint_event_id_event'), ondelete='CASCADE'
        ),
        sa.PrimaryKeyConstraint('own_event_id', 'joint_event_id', name=op.f('pk_joint_answer')),
    )
    op.create_index('ix_joint_answer_joint', 'joint_answer', ['joint_event_id'])


def downgrade():
    op.drop_table('joint_answer')
