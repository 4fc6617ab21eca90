"""lasting answers of guest branches, changes for one guest, and the text that events took from a guide

Revision ID: 0110
Revises: 0109
"""

import json
from collections import defaultdict

import sqlalchemy as sa
from alembic import op

revision = '0110'
down_revision = '0109'
branch_labels = None
depends_on = None

#: The guests that have answered, each with all party days of its own.
OWN_DAYS = sa.text("""
    SELECT joint.id AS joint_id, guest.unit_id, joint.day AS joint_day, coalesce(joint.nominal, joint.day) AS joint_month,
        own.id, own.day, coalesce(own.nominal, own.day) AS own_month, own.state, joint_answer.is_replacing,
        own.day = joint.day AND own.starts_at < joint.ends_at AND joint.starts_at < own.ends_at AS is_same_time
    FROM event_unit AS guest
    JOIN event AS joint ON joint.id = guest.event_id AND joint.unit_id <> guest.unit_id
    JOIN event AS own ON own.unit_id = guest.unit_id
    LEFT JOIN joint_answer ON joint_answer.own_event_id = own.id AND joint_answer.joint_event_id = joint.id
    WHERE guest.part = 'holder' AND joint.id IN (SELECT joint_event_id FROM joint_answer) AND own.audience = 'units'
        AND own.id IN (
            SELECT event_id FROM event_to_kind JOIN event_kind ON event_kind.id = kind_id WHERE event_kind.key = 'party_day'
        )
""").columns(
    joint_day=sa.Date, joint_month=sa.Date, day=sa.Date, own_month=sa.Date, is_replacing=sa.Boolean, is_same_time=sa.Boolean
)
#: The guest has a record of the joint party day, or one of its members arrived there.
TOOK_PART = sa.text("""
    SELECT 1 FROM meeting JOIN sitting ON sitting.id = meeting.sitting_id
    WHERE sitting.event_id = :event_id AND meeting.unit_id = :unit_id AND meeting.state <> 'void'
    UNION ALL
    SELECT 1 FROM event_arrival JOIN member ON member.id = event_arrival.member_id
    WHERE event_arrival.event_id = :event_id AND member.branch_id = :unit_id
""")
PARTS = sa.text('SELECT event_id, unit_id, part FROM event_unit WHERE event_id = :event_id AND unit_id = :unit_id')
TAKE_OFF = sa.text('DELETE FROM event_unit WHERE event_id = :event_id AND unit_id = :unit_id')
COUNT_CHANGE = sa.text('UPDATE event SET version = version + 1, sequence = sequence + 1 WHERE id = :event_id')
#: The acts that stored an answer and were not undone, the latest first.
ANSWER_ACTS = sa.text('SELECT id, steps FROM remembered_act WHERE about LIKE :about ORDER BY id DESC').bindparams(
    about='own:%:答复'
)


def upgrade():
    answers = op.create_table(
        'guest_answer',
        sa.Column('event_id', sa.Integer(), nullable=False),
        sa.Column('unit_id', sa.Integer(), nullable=False),
        sa.Column('is_joining', sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(['event_id'], ['event.id'], name=op.f('fk_guest_answer_event_id_event'), ondelete='CASCADE'),
        sa.ForeignKeyConstraint(['unit_id'], ['unit.id'], name=op.f('fk_guest_answer_unit_id_unit'), ondelete='CASCADE'),
        sa.PrimaryKeyConstraint('event_id', 'unit_id', name=op.f('pk_guest_answer')),
    )
    op.create_index(op.f('ix_guest_answer_unit_id'), 'guest_answer', ['unit_id'])
    op.add_column('event_change', sa.Column('guest_id', sa.Integer(), nullable=True))
    op.add_column('monthly_guide', sa.Column('taken_text', sa.Text(), nullable=False, server_default=''))
    connection = op.get_bind()
    days_by_guest = defaultdict(list)
    for own in connection.execute(OWN_DAYS).all():
        days_by_guest[own.joint_id, own.unit_id].append(own)
    for (event_id, unit_id), own_days in days_by_guest.items():
        key = {'event_id': event_id, 'unit_id': unit_id}
        is_joining = meaning(own_days)
        # A guest that declined and took part nevertheless stays on the event, as one that has not answered.
        if is_joining is None or (not is_joining and connection.execute(TOOK_PART, key).first()):
            continue
        connection.execute(answers.insert().values(**key, is_joining=is_joining))
        steps = [['guest_answer', key, None, {**key, 'is_joining': is_joining}]]
        if not is_joining:
            steps += [['event_unit', dict(row), dict(row), None] for row in connection.execute(PARTS, key).mappings()]
            steps.append(['event', {'id': event_id}, {'sequence': 0}, {'sequence': 1}])  # an undo only raises counters
            connection.execute(TAKE_OFF, key)
            connection.execute(COUNT_CHANGE, key)
        add_to_last_answer(connection, event_id, own_days, steps)


def add_to_last_answer(connection, joint_id, own_days, new_steps):
    """Add these changes to the act that stored the guest's last answer, so that its undo takes them back too."""
    answer_keys = [{'own_event_id': own.id, 'joint_event_id': joint_id} for own in own_days]
    for act in connection.execute(ANSWER_ACTS).all():
        steps = json.loads(act.steps)
        if any(table == 'joint_answer' and key in answer_keys for table, key, *_ in steps):
            values = {'id': act.id, 'steps': json.dumps(steps + new_steps, ensure_ascii=False)}
            connection.execute(sa.text('UPDATE remembered_act SET steps = :steps WHERE id = :id'), values)
            return


def meaning(own_days):
    """Return whether the guest's answers call its members to the joint party day; None if a question is open."""
    if all(own.is_replacing is None for own in own_days):
        return None
    if any(own.is_replacing is False and own.is_same_time and own.state != 'cancelled' for own in own_days):
        return False
    for own in own_days:
        is_same_month = own.day == own.joint_day or own.own_month.replace(day=1) == own.joint_month.replace(day=1)
        if own.is_replacing is None and own.state in ('published', 'moved') and is_same_month:
            return None
    return True


def downgrade():
    op.execute('DELETE FROM event_change WHERE guest_id IS NOT NULL')
    op.drop_column('event_change', 'guest_id')
    op.drop_column('monthly_guide', 'taken_text')
    op.drop_table('guest_answer')
