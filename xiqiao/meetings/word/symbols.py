"""Characters for the letters of symbol fonts, in which Word stores boxes and ticks: R in Wingdings 2 is ☑.

static/js/writing/pasted-marks.js has the same table for pasted text. A browser test compares the two.
"""

import re

PLACEHOLDER = "〔符号〕"
TICKED_BOX = "☑"
EMPTY_BOX = "□"
#: Word may add this to the code of a letter in a symbol font.
PRIVATE_USE = 0xF000
_LETTERS = 0x100
_SYMBOL_FONT = re.compile("^(?:symbol|marlett|mt extra)$|w(?:ing|eb)dings|dingbats|sorts|bookshelf", re.IGNORECASE)
#: For each font, runs of consecutive characters by the code of their first.
_RANGES = {
    "wingdings": {
        0x6C: "●○■□□□□", 0x75: "◆", 0x78: "☒", 0x81: "①②③④⑤⑥⑦⑧⑨⑩", 0x9F: "•▪○", 0xA4: "⊙◎", 0xA7: "▪□",
        0xAB: "★", 0xD8: "➢", 0xDF: "←→↑↓", 0xE7: "←→↑↓", 0xFB: "×√☒☑",
    },
    "wingdings 2": {0x2A: "□", 0x4F: "×√☒☑☒☒", 0x6A: "①②③④⑤⑥⑦⑧⑨⑩", 0x98: "●○", 0xA2: "■□□□□", 0xEA: "★"},
    "webdings": {0x61: "√", 0x63: "□", 0x67: "■", 0x72: "×"},
    "symbol": {
        0x21: "!∀#∃%&∋()", 0x2A: "*+,-./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾",
        0x61: "αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}~",
        0xA2: "′≤⁄∞", 0xAB: "↔←↑→↓°±″≥×∝∂•÷≠≡≈…", 0xD6: "√",
    },
}  # fmt: skip
SYMBOLS = {
    (font, code): character
    for font, ranges in _RANGES.items()
    for first, characters in ranges.items()
    for code, character in enumerate(characters, first)
}


def is_symbol_font(font: str) -> bool:
    return bool(_SYMBOL_FONT.search(font))


def symbol_text(font: str, code: int) -> str:
    """Return the character that a font shows for this code, or the `PLACEHOLDER`."""
    if 0 <= code - PRIVATE_USE < _LETTERS or (code < _LETTERS and is_symbol_font(font)):
        letter = code % _LETTERS
        return " " if letter == ord(" ") else SYMBOLS.get((font.lower(), letter), PLACEHOLDER)
    return chr(code) if chr(code).isprintable() else PLACEHOLDER
