"""outcomes that only a sentence told get a column

Revision ID: 0083
Revises: 0082
"""

import sqlalchemy as sa
from alembic import op

revision = '0083'
down_revision = '0082'
branch_labels = None
depends_on = None

#: Table, new flag, and the text column with the pattern by which the flag is set.
FLAGS = (
    ('score_sheet', 'is_taken_back', 'why_again', '评委本人撤回'),
    ('visit', 'has_addition', 'note', '%年%月%日，%补充：%'),
    ('event_in_act', 'has_lost_place', 'why', '%地点待定%'),
    ('event_in_act', 'has_lost_lecturer', 'why', '%讲师待定%'),
    ('event_in_act', 'was_stopped', 'why', '停下时还没有办'),
)


def upgrade():
    for name, flag, text, pattern in FLAGS:
        op.add_column(name, sa.Column(flag, sa.Boolean(), server_default=sa.false(), nullable=False))
        table = sa.table(name, sa.column(flag, sa.Boolean), sa.column(text, sa.Text))
        op.execute(sa.update(table).where(table.c[text].like(pattern)).values({flag: True}))


def downgrade():
    for name, flag, _, _ in FLAGS:
        op.drop_column(name, flag)
