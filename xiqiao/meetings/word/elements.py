"""The elements of WordprocessingML that the reader knows, and the notice about those that it leaves out.

`ELEMENTS` covers the content of body, table, paragraph and run (ECMA-376 Part 1, §17). Any other element is named in
the notice, unless it only wraps runs.
"""

from collections.abc import Collection, Iterator
from enum import Enum, auto
from functools import cache
from typing import Any

from docx.oxml.ns import nsmap

from xiqiao.meetings.word.symbols import PLACEHOLDER

_NAMESPACES = nsmap | {
    "mc": "http://schemas.openxmlformats.org/markup-compatibility/2006",
    "w16se": "http://schemas.microsoft.com/office/word/2015/wordml/symex",
    "wpsCustomData": "http://www.wps.cn/officeDocument/2013/wpsCustomData",
}


class Treatment(Enum):
    """Treatment of an element that needs no notice."""

    READ = auto()
    #: Its children are read in its place.
    WRAPPER = auto()
    #: Neither it nor its children are part of the text.
    NO_TEXT = auto()


class Omitted(Enum):
    """Visible content that is not taken over, as the notice calls it."""

    STRUCK = "带删除线的文字"
    SYMBOL = f"认不出的符号（原处写作“{PLACEHOLDER}”）"
    FOOTNOTE = "脚注"
    ENDNOTE = "尾注"
    FORMULA = "公式"
    RUBY = "文字上方的注音"
    NUMBERING = "自动编号原来的写法"
    PICTURE = "文件里已经丢失的图片"
    SHAPE = "图表或画的图形"
    OBJECT = "嵌入的文件或控件"
    UNKNOWN = "认不出的内容"


@cache
def tag(name: str) -> str:
    """Return a name such as w:p in the notation of lxml."""
    prefix, local_name = name.split(":")
    return f"{{{_NAMESPACES[prefix]}}}{local_name}"


_NAMES: dict[Treatment | Omitted, str] = {
    Treatment.READ: """
        w:p w:tbl w:tr w:tc w:r w:t w:tab w:ptab w:br w:cr w:noBreakHyphen w:sym w16se:symEx
        w:fldChar w:instrText w:drawing w:pict""",
    Treatment.WRAPPER: """
        w:sdt w:sdtContent w:customXml w:smartTag w:hyperlink w:fldSimple w:dir w:bdo w:ins w:moveTo w14:conflictIns
        w:ruby w:rubyBase mc:AlternateContent mc:Choice""",
    Treatment.NO_TEXT: (
        # Properties.
        "w:pPr w:rPr w:sectPr w:tblPr w:tblPrEx w:tblGrid w:trPr w:tcPr w:sdtPr w:sdtEndPr w:customXmlPr w:smartTagPr "
        "w:rubyPr w:fldData "
        # Comments, tracked deletions, and the copy of an element for older programs.
        "w:commentReference w:annotationRef w:del w:delText w:delInstrText w:moveFrom w14:conflictDel mc:Fallback "
        # Marks of places and ranges.
        "w:bookmarkStart w:bookmarkEnd w:commentRangeStart w:commentRangeEnd w:permStart w:permEnd w:proofErr "
        "w:moveFromRangeStart w:moveFromRangeEnd w:moveToRangeStart w:moveToRangeEnd "
        "w:customXmlInsRangeStart w:customXmlInsRangeEnd w:customXmlDelRangeStart w:customXmlDelRangeEnd "
        "w:customXmlMoveFromRangeStart w:customXmlMoveFromRangeEnd w:customXmlMoveToRangeStart "
        "w:customXmlMoveToRangeEnd wpsCustomData:docfieldStart wpsCustomData:docfieldEnd "
        # Layout of pages and notes.
        "w:softHyphen w:lastRenderedPageBreak w:separator w:continuationSeparator w:footnoteRef w:endnoteRef"
    ),
    Omitted.FOOTNOTE: "w:footnoteReference",
    Omitted.ENDNOTE: "w:endnoteReference",
    Omitted.FORMULA: "m:oMath m:oMathPara m:r",
    Omitted.RUBY: "w:rt",
    Omitted.SHAPE: "w:contentPart w14:contentPart",
    Omitted.OBJECT: "w:object w:control w:altChunk w:subDoc",
    Omitted.UNKNOWN: "w:pgNum w:dayShort w:dayLong w:monthShort w:monthLong w:yearShort w:yearLong",
}
ELEMENTS = {tag(name): treatment for treatment, names in _NAMES.items() for name in names.split()}


def omissions_text(omissions: Collection[Omitted]) -> str:
    """Return the notice. static/js/writing/pasted-marks.js words that of a paste alike."""
    names = "；".join(omission.value for omission in Omitted if omission in omissions)
    return f"这些内容没有收进原文：{names}。请对照原来的文件，需要的自己补上。"


def content_elements(parent: Any, omissions: set[Omitted]) -> Iterator[Any]:
    """Yield the children to read, also those within wrappers. Add the other visible ones to `omissions`."""
    for element in parent.iterchildren("*"):
        treatment = ELEMENTS.get(element.tag)
        if treatment is Treatment.READ or (treatment is Treatment.WRAPPER and _lacks_result(element)):
            yield element
        elif isinstance(treatment, Omitted):
            omissions.add(treatment)
        elif treatment is None and not has_descendant(element, "w:r"):
            omissions.add(Omitted.UNKNOWN)
        elif element.tag == tag("mc:AlternateContent") and len(element):
            yield from content_elements(element[0], omissions)  # the others are copies
        elif treatment is not Treatment.NO_TEXT:
            yield from content_elements(element, omissions)


def _lacks_result(wrapper: Any) -> bool:
    """Return whether this is a field or check box whose look the file does not store."""
    is_computed = wrapper.tag == tag("w:fldSimple") or child(wrapper, "w:sdtPr", "w14:checkbox") is not None
    return is_computed and not has_descendant(wrapper, "w:t", "w:sym", "w:p", "w:del", "w:drawing", "w:pict")


def has_descendant(parent: Any, *names: str) -> bool:
    return next(parent.iterdescendants(*map(tag, names)), None) is not None


def child(parent: Any, *names: str) -> Any:
    """Follow a path of names; None if one is missing. This takes a fraction of the time of python-docx's XPath."""
    for name in names:
        if parent is None or not len(parent):
            return None
        parent = next(parent.iterchildren(tag(name)), None)
    return parent


def child_value(parent: Any, *names: str) -> str:
    element = child(parent, *names)
    return "" if element is None else str(element.get(tag("w:val"), ""))


def is_switched_on(switch: Any, attribute: str = "w:val") -> bool:
    """Return whether an element such as w:b exists and is not switched off."""
    return switch is not None and switch.get(tag(attribute)) not in ("0", "false", "off")


def part_children(document: Any, relationship: str, name: str) -> list[Any]:
    """Return the elements with this name in the part for styles or lists, which a file may lack."""
    try:
        return list(document.part.part_related_by(relationship).element.iterchildren(tag(name)))
    except KeyError:
        return []
