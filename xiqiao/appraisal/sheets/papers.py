"""评分表: one judge's filled-in score sheet as a paper for signing."""

from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.parts import line_names
from xiqiao.appraisal.sheets.cards import IndicatorCard, cards_of, points_so_far, scaling_factor
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.texts import entry_text, shared_text
from xiqiao.core.display.formatting import moment
from xiqiao.documents.blocks import Note, Paper, Signatures, Table

SCORE_SHEET_HEADS = ("序号", "指标", "满分", "评分", "得分", "原因或说明")


def score_sheet_paper(sheet: ScoreSheet) -> Paper:
    cards = cards_of(sheet)
    names = line_names([card.indicator for card in cards])
    scaling_note = "（不适用的项目已折算）" if scaling_factor(cards) != 1 else ""
    submission_note = f"　　{moment(sheet.submitted_at)}提交" if sheet.submitted_at else ""
    return Paper(
        "评分表",
        [
            Note(sheet.station.round.title),
            Note(f"站点：{sheet.station.name}　　评委：{sheet.judge.name}"),
            Table(
                SCORE_SHEET_HEADS,
                [_cells_of_card(card, names[card.indicator]) for card in cards],
                widths=(14, 41, 14, 24, 17, 46),
                left=(1, 5),
                size=12,
            ),
            Note(f"合计：{points_so_far(cards):.2f} 分{scaling_note}{submission_note}"),
            *([Note(f"纸质评分表{sheet.sole_typist_text}。")] if sheet.sole_typist_name else []),
            Signatures(("评委",)),
        ],
    )


def _cells_of_card(card: IndicatorCard, name: str) -> tuple[str, ...]:
    """Return the cells of an indicator under `SCORE_SHEET_HEADS`."""
    indicator = card.indicator
    mark = card.mark
    shared_mark = card.shared
    head = (indicator.number, name, points_text(indicator.most))
    if card.inapplicable is not None:
        return *head, "—", "不适用", card.inapplicable.reason
    points = "未评" if card.points is None else points_text(card.points)
    if card.is_asked and mark:
        return *head, entry_text(mark.entry, indicator.scale, indicator.kind), points, mark.reason
    if shared_mark and not card.is_asked:
        return *head, shared_mark.origin.label, points, shared_text(shared_mark, indicator.scale, indicator.kind)
    return *head, "—", points, ""
