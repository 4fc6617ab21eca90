"""each stored line of a table keeps what release 1.21.0 read from it

A new round tells the office's own buttons from those that were read, by comparing them with this. The reader below is
a frozen copy of that release's, errors included.

Revision ID: 0138
Revises: 0137
"""

import json
import re
import unicodedata
from decimal import ROUND_HALF_UP, Decimal
from math import gcd

import sqlalchemy as sa
from alembic import op

revision = '0138'
down_revision = '0137'
branch_labels = None
depends_on = None

NUMERALS = {'半': '0.5', '两': '2', **dict(zip('一二三四五六七八九', '123456789'))}
NUM = r'(?<![\d.十])(\d{1,3}(?:\.\d{1,2})?(?!\d)|[半两一二三四五六七八九](?=分))(?!分钟)'


def pattern(text):
    return re.compile(text.replace('#', NUM))


CAP = pattern(r'(?:(?<![每项类处次人户])|(?<=[本该此]项))(?:(?:最多|最高|至多|累计|合计)[^,;、]{0,4}?[扣减](?:除|分|至|不超过)*#分|扣分?(?:不超过|上限为?|满)#分)')
DEDUCTION = pattern(r'(?:每[^,;、\0]{0,14}?)?(?:[扣减](?:除|掉|去|减|分|该项|本项|分值|的|:|不超过|上限为?|满)*#(?:分?[-~—–至到]#)?(%?)分?|(?<!\d)-#分)')
TOTAL_LOSS = pattern(r'[^,;、\0]{0,6}(?:不得分|不给分|不计分|不记分|得0分|[计记为]0分|扣完(?!为止)|扣光|扣除?全部分?|(?<![\d.])0分)')
PER_OCCURRENCE = pattern(r'每[^,;、\0扣减]{0,12}?#(?:分|(?=[\0,;、]|$))|#分?/每?[人户次项处场件个]|(?<![\d.])[1一][人户次项处场件个][得给加计记]#分')
BONUS = pattern(r'[加奖](?:分|励)?#分')
AWARD_LIMIT = pattern(r'(?:最多|最高|至多|封顶|上限)(?:可?得|加|计|记|为|不超过)*#分?')
ANSWER = pattern(r'([\u4e00-\u9fff]*(?:满意|了解|知道|知晓))(?:的|得|:)*#分?/人')
SURVEY_SIZE = pattern(r'(?:访谈?|问|查)(\d{1,3})[名人户位]')
DISCRETION = pattern(r'(?:视|按|根据|依据|结合)[^,;、\0]{0,12}?(?:(?<!不)[给打评计赋得记]分|评定)|酌情[^,;、\0]{0,4}分|综合(?:[评打]分|评定|考评|评价)')
RATE = pattern(r'(?:率|比例|比)[^,;、\0]{0,4}?[×xX*]#')
CLAUSE = pattern(r'[^,;、:\0]+')
GRADED = pattern(r'(.{1,40}?)(?:的|可?得|[计记给为=(])*#(?:分?[-~—–至到]#)?分\)?')
LEADING_QUESTION = pattern(r'.*\((?=[^)]+$)')
ZERO_GRADE = pattern(r'(.{1,40}?)(?:的|(?<!否)则)*不[得给计记]分')
POINTS = pattern(r'#(?:[分/]|(?=[\0,;、]|$))')
PART_POINTS = pattern(r'\(计?#分\)|(?<=,)#分(?=[,;]|$)')
PARTS_FOLLOW = pattern(r':|[,;]?\(?1\D')
OTHER_POINTS = pattern(r'(?=.*分\Z)(?:(.*?),)?得(.*)分')


def normalised(text):
    text = re.sub(r'(?<=\d)\s(?=\s*\d)', '\n', text)
    characters = (unicodedata.normalize('NFKC', character) for character in text)
    text = ''.join(sign for sign in characters if sign == '\n' or (len(sign) == 1 and not sign.isspace()))
    return re.sub(r'\.(?!\d)|[。\n]', ';', re.sub(r'(?<=\d)。(?=\d)', '.', text))


def number(text):
    return Decimal(NUMERALS.get(text, text))


def figure_of(match):
    return number(next(filter(None, match.groups())))


def figures_of(expression, text):
    return [figure_of(match) for match in expression.finditer(text)]


def step_of(figures):
    return Decimal(gcd(*(int(figure * 100) for figure in figures))) / 100


def read_survey(text, most, kind, people):
    answers = [[match[1], str(number(match[2]))] for match in ANSWER.finditer(text)]
    size = SURVEY_SIZE.search(text)
    people = (size and int(size[1])) or people
    if answers and people and not PER_OCCURRENCE.search(ANSWER.sub('\0', text)):
        return 'survey', {'people': people, 'answers': answers}


def read_deductions(text, most, kind, people):
    text = re.sub(r'扣完(?=\d)', '扣满', text)
    caps = figures_of(CAP, text)
    text = CAP.sub('\0', text)
    figures = []
    for deduction, end, percent_sign, after_minus in DEDUCTION.findall(text):
        figure = number(deduction or after_minus)
        figures.append((most * figure / 100).quantize(Decimal('0.01'), ROUND_HALF_UP) if percent_sign else figure)
        figures += [number(end)] if end else []
    if step_of(figures) and max(figures) <= most:
        caps = [] if TOTAL_LOSS.search(DEDUCTION.sub('\0', text)) else caps
        cap = next(({'cap': str(cap)} for cap in caps if max(figures) <= cap < most), {})
        return kind or 'deduct', {'per': str(step_of(figures)), **cap}


def grades_in(text):
    for sentence in re.split('[;:]', text):
        is_whole = True
        for clause in CLAUSE.findall(sentence):
            if match := ZERO_GRADE.fullmatch(clause):
                low = high = Decimal(0)
            elif (match := GRADED.fullmatch(clause)) and not re.search('每|满分', clause):
                low, high = sorted(map(number, (match[2], match[3] or match[2])))
            else:
                is_whole = False
                continue
            name = LEADING_QUESTION.sub('', match[1])
            yield name if is_whole or name != match[1] else '', low, high
            is_whole = True


def read_grades(text, most, kind, people):
    grades = [*grades_in(text)]
    highs = [high for _, _, high in grades]
    are_alternatives = len(grades) > 1 and max(highs) == most and len(set(highs)) == len(grades)
    bracketed = figures_of(PART_POINTS, text)
    if bracketed and bracketed[0] == sum(bracketed[1:]) and PARTS_FOLLOW.match(text, PART_POINTS.search(text).end()):
        del bracketed[0]
    for parts in (bracketed, [] if are_alternatives else highs):
        if len(parts) > 1 and sum(parts) == most and kind != 'tier':
            return 'manual', {'step': str(step_of([1, *parts]))}
    if not are_alternatives:
        return None
    if len(grades) == 2 and grades[0][1] == most and grades[1] == ('否则', 0, 0):
        return 'yesno', {}
    percents = {
        name: low * 100 / most
        for name, low, high in grades
        if low == high and 0 < len(name) <= 10 and not OTHER_POINTS.fullmatch(name)
    }
    if len(percents) == len(grades) <= 10 and not any(percent % 1 for percent in percents.values()):
        return 'tier', {'tiers': [[name, int(percent)] for name, percent in percents.items()]}
    step = step_of([1, *highs, *(low for _, low, _ in grades)])
    only = {low + step * count for _, low, high in grades for count in range(int((high - low) / step) + 1)}
    return 'manual', {'step': str(step), 'only': '、'.join(map(str, sorted(only)))}


def read_counts(text, most, kind, people):
    limits = (figure_of(match) for match in AWARD_LIMIT.finditer(text) if match[0].endswith('分'))
    if kind is None and 0 < sum(limits) < most:
        return None
    text = AWARD_LIMIT.sub('\0', text)
    figures = figures_of(BONUS if kind == 'bonus' and not PER_OCCURRENCE.search(text) else PER_OCCURRENCE, text)
    if (kind == 'bonus' or len(set(figures) - {0}) < 2) and step_of(figures) and max(figures) <= most:
        return kind or 'count', {'per': str(step_of(figures))}


def read_free_points(text, most, kind, people):
    if RATE.search(text) or DISCRETION.search(text):
        return 'manual', {'step': '0.01' if RATE.search(text) else '0.5'}


READERS = (
    (('survey',), read_survey),
    (('deduct', 'malus'), read_deductions),
    (('tier', 'manual'), read_grades),
    (('count', 'bonus'), read_counts),
    (('manual',), read_free_points),
)


def read(text, most, kind, people):
    """Return a kind and its measures, or None where that release asked."""
    if not most or kind in ('yesno', 'veto'):
        return kind, {}
    for kinds, reader in READERS:
        if (kind is None or kind in kinds) and (marking := reader(text, most, kind, people)):
            return marking
    if kind is None and TOTAL_LOSS.search(text) and set(figures_of(POINTS, text)) <= {0, most}:
        return 'yesno', {}
    if kind in ('manual', 'auto', 'bonus', 'malus'):
        return kind, {'step': '0.5'} if kind in ('manual', 'auto') else {'per': str(most)}


def former_reading(line, scale):
    """Return the JSON of a line's reading with its stored kind, and whether its words alone gave that kind."""
    texts = [normalised(line[name]) for name in ('text', 'title', 'way') if line.get(name)] or ['']

    def reading(kind):
        markings = (read(text, Decimal(scale['most']), kind, scale['people']) for text in texts)
        return next(filter(None, markings), (kind, {}))

    kind, measures = reading(line['kind'])
    blank = {'most': scale['most'], 'people': scale['people'], 'step': None, 'per': None, 'tiers': [], 'answers': [], 'source': ''}
    return json.dumps({'kind': kind, 'scale': blank | measures, 'unaided': reading(None)[0] == kind}, ensure_ascii=False)


def fill_indicators(connection):
    lines = connection.execute(sa.text('SELECT id, kind, title, text, way, scale_json FROM indicator')).mappings()
    readings = [{'id': line['id'], 'reading': former_reading(line, json.loads(line['scale_json']))} for line in lines]
    if not readings:
        return
    if connection.dialect.name == 'sqlite':  # a trigger keeps indicators unchanged
        trigger = connection.scalar(sa.text("SELECT sql FROM sqlite_master WHERE name = 'indicator_no_update'"))
        connection.exec_driver_sql('DROP TRIGGER indicator_no_update')
    else:
        trigger = 'ALTER TABLE indicator ENABLE TRIGGER indicator_no_update'
        connection.exec_driver_sql('ALTER TABLE indicator DISABLE TRIGGER indicator_no_update')
    connection.execute(sa.text('UPDATE indicator SET former_reading = :reading WHERE id = :id'), readings)
    connection.exec_driver_sql(trigger)


def change_draft_lines(connection, change):
    """Replace each line of the uploaded tables that still wait for their check."""
    for draft_id, lines_json in connection.execute(sa.text('SELECT id, lines_json FROM rubric_draft')).all():
        lines = [change(line) if 'scale' in line else line for line in json.loads(lines_json)]
        values = {'id': draft_id, 'lines': json.dumps(lines, ensure_ascii=False)}
        connection.execute(sa.text('UPDATE rubric_draft SET lines_json = :lines WHERE id = :id'), values)


def upgrade():
    op.add_column('indicator', sa.Column('former_reading', sa.Text(), nullable=False, server_default=''))
    fill_indicators(op.get_bind())
    change_draft_lines(op.get_bind(), lambda line: line | {'former_reading': former_reading(line, line['scale'])})


def downgrade():
    change_draft_lines(op.get_bind(), lambda line: {key: line[key] for key in line.keys() - {'former_reading', 'grades'}})
    op.drop_column('indicator', 'former_reading')
