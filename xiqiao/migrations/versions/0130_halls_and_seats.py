"""an event stores its hall; a member has a sign-up for each time, which may be skipped or lose its seat

Revision ID: 0130
Revises: 0129
"""

import sqlalchemy as sa
from alembic import op

revision = '0130'
down_revision = '0129'
branch_labels = None
depends_on = None

#: The program withdrew those who had left. While they are away, an undo of the departure can still restore them.
SKIP_THE_DEPARTED = """
UPDATE event_sign_up SET state = 'skipped' WHERE state = 'withdrawn' AND by_name = '系统'
    AND member_id IN (SELECT id FROM member WHERE standing NOT IN ('full', 'probationary', 'guest'))
"""
KEEP_ONE_A_DAY = """
DELETE FROM event_sign_up WHERE id NOT IN (SELECT max(id) FROM event_sign_up GROUP BY event_id, member_id, day)
"""


def _allow_states(states):
    with op.batch_alter_table('event_sign_up', reflect_kwargs={'resolve_fks': False}) as batch_op:
        batch_op.drop_constraint(op.f('ck_event_sign_up_signupstate'), type_='check')
        batch_op.create_check_constraint(op.f('ck_event_sign_up_signupstate'), f'state IN {states}')


def upgrade():
    op.add_column('event', sa.Column('hall_id', sa.Integer(), nullable=True))  # `operations/repairs.py` fills it
    op.create_index('ix_event_hall', 'event', ['hall_id', 'day'])
    op.drop_index('ix_event_sign_up_one', table_name='event_sign_up')
    op.create_index('ix_event_sign_up_own', 'event_sign_up', ['event_id', 'member_id'])
    op.add_column('event_sign_up', sa.Column('unseated_at', sa.DateTime(timezone=True), nullable=True))
    _allow_states(('confirmed', 'waiting', 'skipped', 'withdrawn'))
    op.execute(SKIP_THE_DEPARTED)


def downgrade():
    op.execute("UPDATE event_sign_up SET state = 'withdrawn', by_name = '系统' WHERE state = 'skipped'")
    op.execute(KEEP_ONE_A_DAY)
    _allow_states(('confirmed', 'waiting', 'withdrawn'))
    op.drop_column('event_sign_up', 'unseated_at')
    op.drop_index('ix_event_sign_up_own', table_name='event_sign_up')
    op.create_index('ix_event_sign_up_one', 'event_sign_up', ['event_id', 'member_id', 'day'], unique=True)
    op.drop_index('ix_event_hall', table_name='event')
    op.drop_column('event', 'hall_id')
