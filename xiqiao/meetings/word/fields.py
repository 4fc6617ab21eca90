"""Fields and controls that Word renders from their settings. Other fields store their result as ordinary runs."""

import re
from typing import Any

from xiqiao.meetings.word.elements import Omitted, child, child_value, is_switched_on, tag
from xiqiao.meetings.word.symbols import EMPTY_BOX, PLACEHOLDER, TICKED_BOX, symbol_text

#: 带圈字符 lays one character over another, and is a usual way to tick a box.
_TICK_IN_BOX = re.compile(r"\\o(?:\\ac)?\([□☐],[√✓✔]\)", re.IGNORECASE)
#: Captures the code and the font: 82 \f "Wingdings 2"
_SYMBOL = re.compile(r'(0x[0-9a-f]{1,4}|[1-9]\d{0,4})\b.*?\\f\s*("[^"]*"|\S+)', re.IGNORECASE)
#: Fields that show nothing, or whose look `form_field_text` gives.
_WITHOUT_RESULT = ("", "XE", "TC", "TA", "RD", "SET", "ASK", "ADDIN", "PRIVATE", "ADVANCE", "SEQ", "HYPERLINK",
                   "FORMTEXT", "FORMCHECKBOX", "FORMDROPDOWN")  # fmt: skip


def check_box_text(control: Any) -> str:
    """Return the state of a content control as a box; "" if it is no check box."""
    box = child(control, "w:sdtPr", "w14:checkbox")
    if box is None:
        return ""
    return TICKED_BOX if is_switched_on(child(box, "w14:checked"), "w14:val") else EMPTY_BOX


def form_field_text(beginning: Any) -> str:
    """Return the box or the chosen entry of a legacy form field; "" for other fields."""
    if (box := child(beginning, "w:ffData", "w:checkBox")) is not None:
        state = child(box, "w:checked")
        return TICKED_BOX if is_switched_on(child(box, "w:default") if state is None else state) else EMPTY_BOX
    if (menu := child(beginning, "w:ffData", "w:ddList")) is not None:
        chosen = child_value(menu, "w:result") or child_value(menu, "w:default") or "0"
        entries = enumerate(menu.iterchildren(tag("w:listEntry")))
        return next((child_value(entry) for index, entry in entries if str(index) == chosen), "")
    return ""


def field_text(instruction: str, omissions: set[Omitted], *, may_be_empty: bool = False) -> str:
    """Return the look of a field that has no stored result, or add it to `omissions`."""
    name, _, arguments = instruction.strip().partition(" ")
    arguments = arguments.lstrip()
    match name.upper():
        case "EQ" if _TICK_IN_BOX.fullmatch(arguments.replace(" ", "")):
            return TICKED_BOX
        case "EQ" if "\\o" in arguments.lower():
            return PLACEHOLDER
        case "EQ":
            omissions.add(Omitted.FORMULA)
        case "SYMBOL":
            symbol = _SYMBOL.match(arguments)
            return symbol_text(symbol[2].strip('"'), int(symbol[1], 0)) if symbol else PLACEHOLDER
        case "MACROBUTTON" | "GOTOBUTTON":
            return arguments.partition(" ")[2]
        case other if other not in _WITHOUT_RESULT and not may_be_empty:
            omissions.add(Omitted.UNKNOWN)
    return ""
