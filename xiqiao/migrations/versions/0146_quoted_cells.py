"""the warning about a column without a header no longer quotes its cells, which nobody chose to import

Revision ID: 0146
Revises: 0145
"""

import json

import sqlalchemy as sa
from alembic import op

revision = '0146'
down_revision = '0145'
branch_labels = None
depends_on = None

WARNINGS = "SELECT id, findings FROM import_row WHERE action IS NULL AND findings LIKE :sentence"
BLANK = "UPDATE import_row SET title = '', findings = :findings WHERE id = :id"


def upgrade():
    connection = op.get_bind()
    for row_id, stored in connection.execute(sa.text(WARNINGS), {'sentence': '%"这一列没有表头，没有读入。%'}).all():
        findings = [[*finding[:4], '', *finding[5:]] for finding in json.loads(stored)]
        connection.execute(sa.text(BLANK), {'id': row_id, 'findings': json.dumps(findings, ensure_ascii=False)})


def downgrade():
    pass
