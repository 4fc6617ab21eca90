"""The manuals without what is switched off. A passage belongs to each optional feature whose pages it names."""

from collections.abc import Mapping
from dataclasses import replace
from functools import cache

from xiqiao.config import OPTIONAL, ROOT
from xiqiao.core.http.features import is_on
from xiqiao.home.manuals.library import QUESTIONS, SUFFIX, Manual, Passage, manuals, read_manual

_LABELS = {
    "matters": ("“办事”", "微实事", "反映一件事", "重点项目", "四议两公开", "重要事项清单"),
    "outreach": ("直联",),
    "lectures": ("五个走进",),
    "artworks": ("作品征集", "提交作品"),
    "lessons": ("党史大课堂",),
    "routes": ("红色线路", "线路上的阵地"),
    "cards": ("一村一品", "三亮", "示范小区"),
}


def features_off() -> frozenset[str]:
    return frozenset(feature for feature in OPTIONAL if not is_on(feature))


@cache
def manuals_without(features: frozenset[str]) -> Mapping[str, Manual]:
    """Return the manuals without the `passages` about these features. The page of 常见问题 loses those rows too."""
    if not features:
        return manuals()
    served = {
        name: replace(manual, passages=[part for part in manual.passages if not features & _features_of(name, part)])
        for name, manual in manuals().items()
    }
    lines = (ROOT / "docs" / f"{QUESTIONS}{SUFFIX}").read_text("utf-8").splitlines()
    text = "\n".join(line for line in lines if not features & _features_named(line))
    return served | {QUESTIONS: read_manual(QUESTIONS, text, linked_names=served)}


def _features_of(manual_name: str, passage: Passage) -> set[str]:
    if manual_name == "operations":  # it says how to switch them on again
        return set()
    of_section = _features_named(passage.section) or {manual_name}  # the manual of 办事 has its feature's name
    return of_section | _features_named(passage.title + passage.text)


def _features_named(text: str) -> set[str]:
    return {feature for feature in OPTIONAL if any(label in text for label in _LABELS[feature])}
