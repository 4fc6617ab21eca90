"""announcements no longer repeat a typed place that was replaced

Revision ID: 0140
Revises: 0139
"""

import re

import sqlalchemy as sa
from alembic import op

revision = '0140'
down_revision = '0139'
branch_labels = None
depends_on = None

FORMER_PLACE = '（旧地点不再显示）'
NO_PLACE = ('', '无', '未定', '线上', '地点待定', '地点另行通知')
OF_RELOCATED_EVENTS = """
    SELECT event_change.id, what, sentence, place_words FROM event_change JOIN event ON event.id = event_id
    WHERE event_id IN (SELECT event_id FROM event_change WHERE has_new_place OR sentence LIKE '%地点%')
"""
#: A typed place may contain punctuation, so it ends only where the program's own words go on.
END = '(?=；(?:名称|时间|线路|线上方式|参加范围)|。(?:原因：|报过名的|照原来的|讲师待定|地点待定|$)|$)'
RELOCATION = re.compile(f'(^|[，；。])地点：(.*?) → (.*?){END}')
PLACE = re.compile(f'((?<![^，；。])(?:地点：|地点改回|照原来的时间举行，))(?!.* → )(.*?){END}')
#: A publication or restoration names the time, and then the place.
TIME = r'\d{4}年[^，。]*(?:，(?:全天|上午|下午|晚上)(?:（暂定）)?(?=，))?'
PLACE_AFTER_TIME = re.compile(f'^((?:[^：]*(?:举行|安排)：)?{TIME}，)(.*?)(?=。)')


def cleaned(what, sentence, present_words, venues):
    """Return the sentence without the typed places that the event no longer has."""

    def readable(place):
        """Return the part of a place that may be named: a listed place, and the present words."""
        venue = max((name for name in venues if f'{place}，'.startswith(f'{name}，')), key=len, default='')
        words = place.removeprefix(venue).removesuffix('，线上').removeprefix('，')
        return place if words in (present_words, *NO_PLACE) else venue

    def relocation(match):
        sign, old, new = match[1], readable(match[2]), readable(match[3]) or FORMER_PLACE
        if old:
            return f'{sign}地点：{old} → {new}'
        if new == '无':  # the clause before it names the listed place, if there is one
            return '' if '阵地：' in sentence else f'{sign}地点另行通知'
        return f'{sign}地点已改为{new}'

    def place(match):
        return match[1] + (readable(match[2]) or FORMER_PLACE)

    if what in ('published', 'restored'):
        sentence = PLACE_AFTER_TIME.sub(place, sentence)
    return RELOCATION.sub(relocation, PLACE.sub(place, sentence))


def upgrade():
    connection = op.get_bind()
    venues = connection.scalars(sa.text('SELECT name FROM place')).all()
    update = sa.text('UPDATE event_change SET sentence = :sentence WHERE id = :id')
    for change_id, what, sentence, present_words in connection.execute(sa.text(OF_RELOCATED_EVENTS)).all():
        if what != 'cancelled' and (new := cleaned(what, sentence, present_words, venues)) != sentence:
            connection.execute(update, {'id': change_id, 'sentence': new})


def downgrade():
    pass
