"""a meeting may leave members out of its own election, and 因事 is a reason of absence

Revision ID: 0107
Revises: 0106
"""

import sqlalchemy as sa
from alembic import op

revision = '0107'
down_revision = '0106'
branch_labels = None
depends_on = None

REASONS = ('illness', 'duty', 'work_away', 'age', 'other', 'unexcused')


def upgrade():
    op.add_column('meeting', sa.Column('left_out_ids', sa.Text(), nullable=True))
    _allow_reasons((*REASONS[:4], 'personal', *REASONS[4:]))


def _allow_reasons(reasons):
    with op.batch_alter_table('attendance', reflect_kwargs={'resolve_fks': False}) as batch_op:
        batch_op.drop_constraint(op.f('ck_attendance_absencereason'), type_='check')
        batch_op.create_check_constraint(op.f('ck_attendance_absencereason'), f'absence IN {reasons}')


def downgrade():
    op.execute("UPDATE attendance SET absence = 'other' WHERE absence = 'personal'")
    _allow_reasons(REASONS)
    op.drop_column('meeting', 'left_out_ids')
