"""Formatting that changes what a run of a Word file says, whether it is set on the run or by a style."""

import re
from typing import Any

from docx.opc.constants import RELATIONSHIP_TYPE

from xiqiao.meetings.word.elements import child, child_value, is_switched_on, part_children, tag
from xiqiao.meetings.word.symbols import PRIVATE_USE, is_symbol_font, symbol_text

#: Values by the names that WordprocessingML gives them. A switch that is off, and a font for ordinary text, are "".
Formatting = dict[str, str]

_SWITCHES = {tag(f"w:{name}"): name for name in ("vanish", "strike", "dstrike")}
#: These are off if both the style of the paragraph and that of the run set them (ECMA-376 Part 1, §17.7.3).
_TOGGLES = ("vanish", "strike")
_FONT_SLOTS = ("ascii", "hAnsi", "eastAsia", "cs")
_FONT_ATTRIBUTES = {tag(f"w:{slot}{suffix}"): slot for slot in _FONT_SLOTS for suffix in ("", "Theme")}
_LONGEST_FONT_NAME = 31
#: Characters that a symbol font may replace. Chinese ones are rendered in another font.
_LETTER = re.compile("[!-\x9f\xa1-\xff\uf020-\uf0ff]")
_SUPERSCRIPTS = str.maketrans("0123456789+-", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻")


def own_formatting(element: Any) -> Formatting:
    """Return the formatting of characters that a run, style or level of a list sets itself."""
    formatting = {}
    properties = child(element, "w:rPr")
    for setting in () if properties is None else properties:
        if setting.tag in _SWITCHES:
            formatting[_SWITCHES[setting.tag]] = "on" if is_switched_on(setting) else ""
        elif setting.tag == tag("w:vertAlign"):
            formatting["vertAlign"] = child_value(setting)
        elif setting.tag == tag("w:rStyle"):
            formatting["rStyle"] = child_value(setting)
        elif setting.tag == tag("w:rFonts"):
            for attribute, font in setting.items():
                if slot := _FONT_ATTRIBUTES.get(attribute):
                    formatting[slot] = font[:_LONGEST_FONT_NAME] if is_symbol_font(font) else ""
    return formatting


def _own_numbering(element: Any) -> Formatting:
    numbering = child(element, "w:pPr", "w:numPr")
    if numbering is None:
        return {}
    return {name: value for name in ("numId", "ilvl") if (value := child_value(numbering, f"w:{name}"))}


def displayed_text(text: str, formatting: Formatting) -> str:
    """Replace the letters of symbol fonts, and raise figures in superscript, so that 10² does not become 102."""

    def displayed_letter(match: re.Match[str]) -> str:
        code = ord(match[0])
        slots = _FONT_SLOTS if code >= PRIVATE_USE else ("ascii",) if match[0].isascii() else ("hAnsi", "ascii")
        font = next(filter(None, map(formatting.get, slots)), "")
        return symbol_text(font, code) if font or code >= PRIVATE_USE else match[0]

    text = _LETTER.sub(displayed_letter, text)
    return text.translate(_SUPERSCRIPTS) if formatting.get("vertAlign") == "superscript" else text


class WordStyles:
    """Styles of one document. Each is resolved once."""

    def __init__(self, document: Any) -> None:
        styles = part_children(document, RELATIONSHIP_TYPE.STYLES, "w:style")
        self._unresolved = {style.get(tag("w:styleId")): style for style in styles}
        self._resolved = dict[str, Formatting]()

    def of_style(self, style_id: str) -> Formatting:
        """Return the formatting of a style, with that of the styles on which it is based."""
        chain = {}
        while style_id in self._unresolved:
            chain[style_id] = self._unresolved.pop(style_id)
            style_id = child_value(chain[style_id], "w:basedOn")
        formatting = self._resolved.get(style_id, {})
        for derived_id, style in reversed(chain.items()):
            formatting = self._resolved[derived_id] = formatting | own_formatting(style) | _own_numbering(style)
        return formatting

    def of_paragraph(self, paragraph: Any) -> Formatting:
        return self.of_style(child_value(paragraph, "w:pPr", "w:pStyle")) | _own_numbering(paragraph)

    def of_run(self, run: Any, inherited: Formatting) -> Formatting:
        """Return the formatting of a run in a paragraph that has the `inherited` one."""
        own = own_formatting(run)
        if "rStyle" not in own:
            return inherited | own
        style = self.of_style(own["rStyle"])
        toggled = {name: "" for name in _TOGGLES if style.get(name) and inherited.get(name)}
        return inherited | style | toggled | own
