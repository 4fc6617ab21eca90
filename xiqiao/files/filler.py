"""Fill one Word template in a separate process: `python -P filler.py`, with JSON on stdin and stdout.

A template is untrusted code. It may use only the listed fields, loops over lists, and conditions. The process has
limits of time and memory, and does not import the application.

The fields are described as in {"会议名称": null, "议程": {"标题": null}}: null stands for a text, and an object for
a list whose rows have these fields.
"""

import base64
import difflib
import io
import json
import re
import sys
from typing import Any

from docx import Document
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.parts.story import StoryPart
from docxtpl import DocxTemplate
from jinja2 import StrictUndefined, TemplateError, TemplateSyntaxError, nodes
from jinja2.exceptions import SecurityError
from jinja2.runtime import LoopContext
from jinja2.sandbox import SandboxedEnvironment
from lxml import etree

CPU_SECONDS = 10
MEMORY_BYTES = 512 * 1024 * 1024
#: Most characters of one filled part, a hundred times as many as in the longest record.
LONGEST_PART = 20_000_000
TOO_LARGE = "按模板填出来的文件过大，请检查模板里的循环。"
#: The attributes of `loop` that a template may use.
LOOP_ATTRIBUTES = ("index", "first", "last")
#: Jinja's tags by the class names of their nodes, where the two differ.
TAGS = {"Assign": "set", "AssignBlock": "set", "CallBlock": "call", "FilterBlock": "filter", "FromImport": "from"}
#: Elements of a Word file that hold text.
TEXT_HOLDERS = {qn(f"w:{name}") for name in ("t", "instrText", "delText", "delInstrText", "fldData")}
WORD_NAMESPACE = qn("w:")
#: Characters that XML cannot hold. U+0007 stays, since docxtpl turns it into a new paragraph.
UNPRINTABLE = re.compile("[\x00-\x06\x08\x0b-\x0d\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
#: docxtpl quotes about this many lines before the line of a syntax error.
QUOTED_LINES_BEFORE = 4
#: The fields that a template may use at some place, described as above.
Scope = dict[str, Any]


class TemplateRefused(Exception):
    """Error whose message is a sentence for the person."""


class TemplateRow(dict[str, Any]):
    """Fields of a loop variable. The type tells it apart from the list itself, which is a plain dict."""


def _check_statement(node: nodes.Node, scope: Scope, depth: int) -> None:
    """Raise TemplateRefused for everything but listed fields, loops over lists of them, and conditions.

    `depth` is the number of loops around the statement.
    """
    if isinstance(node, nodes.Output):
        for part in node.nodes:
            if not isinstance(part, nodes.TemplateData) and _field(part, scope) is not None:
                raise TemplateRefused(f"“{_source_text(part)}”不是一段文字，不能直接填；列表要用循环逐行写。")
    elif isinstance(node, nodes.For):
        _check_loop(node, scope, depth)
    elif isinstance(node, nodes.If):
        _check_condition(node.test, scope)
        for inner in (*node.body, *node.elif_, *node.else_):
            _check_statement(inner, scope, depth)
    else:
        tag = TAGS.get(type(node).__name__, type(node).__name__.lower())
        raise TemplateRefused(f"模板里只能写字段、循环（for）和条件（if），不能写“{tag}”。")


def _check_loop(node: nodes.For, scope: Scope, depth: int) -> None:
    """Check a loop. An inner one may only use lists of its row, so that nested loops do not multiply the work."""
    if not isinstance(node.target, nodes.Name) or node.recursive or node.test is not None:
        raise TemplateRefused("循环只能写成“for 名称 in 列表”。")
    rows = _field(node.iter, scope)
    if not isinstance(rows, dict) or isinstance(rows, TemplateRow):
        raise TemplateRefused(f"“{_source_text(node.iter)}”不是列表，不能循环。")
    if depth and isinstance(node.iter, nodes.Name):
        raise TemplateRefused(f"循环里面不能再循环整份“{node.iter.name}”，只能循环这一行自己的列表。")
    inner = {**scope, node.target.name: TemplateRow(rows), "loop": TemplateRow(dict.fromkeys(LOOP_ATTRIBUTES))}
    for statement in node.body:
        _check_statement(statement, inner, depth + 1)
    for statement in node.else_:
        _check_statement(statement, scope, depth)


def _check_condition(node: nodes.Node, scope: Scope) -> None:
    """Raise TemplateRefused for everything but fields, texts and integers, joined by not, and, or, == and !=."""
    if isinstance(node, nodes.Not):
        _check_condition(node.node, scope)
    elif isinstance(node, nodes.And | nodes.Or):
        _check_condition(node.left, scope)
        _check_condition(node.right, scope)
    elif isinstance(node, nodes.Compare) and all(operand.op in ("eq", "ne") for operand in node.ops):
        _check_condition(node.expr, scope)
        for operand in node.ops:
            _check_condition(operand.expr, scope)
    elif not (isinstance(node, nodes.Const) and isinstance(node.value, str | int)):
        _field(node, scope)


def _field(node: nodes.Node, scope: Scope) -> Any:
    """Return the description of the field that an expression names. Raises TemplateRefused if there is none."""
    if isinstance(node, nodes.Name):
        return _find_field(node.name, scope, source_text=node.name)
    if isinstance(node, nodes.Getattr):
        row = _field(node.node, scope)
        if isinstance(row, TemplateRow):
            return _find_field(node.attr, row, source_text=_source_text(node))
    raise TemplateRefused(f"不能写“{_source_text(node)}”：只能用列出的字段。")


def _find_field(name: str, scope: Scope, *, source_text: str) -> Any:
    if name in scope:
        return scope[name]
    similar_names = difflib.get_close_matches(name, scope, n=1)
    proposal = f"，是不是“{similar_names[0]}”" if similar_names else ""
    raise TemplateRefused(f"没有“{source_text}”这个字段{proposal}。")


def _source_text(node: nodes.Node) -> str:
    """Return an expression roughly as it was written, for an error message; a rare one by Jinja's name for it."""
    if isinstance(node, nodes.Name):
        return node.name
    if isinstance(node, nodes.Getattr):
        return f"{_source_text(node.node)}.{node.attr}"[:60]
    if isinstance(node, nodes.Filter):
        return f"|{node.name}"
    if isinstance(node, nodes.Call):
        return f"{_source_text(node.node)}()"
    if isinstance(node, nodes.Const):
        return str(node.value)[:30]
    return type(node).__name__.lower()


class OnlyFields(SandboxedEnvironment):
    """Environment that checks each template first, and offers it nothing but the fields."""

    def __init__(self, fields: Scope) -> None:
        super().__init__(undefined=StrictUndefined, autoescape=True)
        for names in (self.globals, self.filters, self.tests):
            names.clear()
        self.fields = fields

    def from_string(self, source: Any, *args: Any, **kwargs: Any) -> Any:
        for node in self.parse(source).body:
            _check_statement(node, self.fields, depth=0)
        return super().from_string(source, *args, **kwargs)

    def getattr(self, obj: Any, attribute: str) -> Any:
        if isinstance(obj, dict) and attribute in obj:
            return obj[attribute]
        if isinstance(obj, LoopContext) and attribute in LOOP_ATTRIBUTES:
            return getattr(obj, attribute)
        raise SecurityError(attribute)

    def getitem(self, obj: Any, argument: Any) -> Any:
        raise SecurityError(str(argument))

    def call(self, *args: Any, **kwargs: Any) -> Any:
        raise SecurityError("call")


class StrictTemplate(DocxTemplate):
    """Template that refuses broken XML, which docxtpl would repair by leaving parts out."""

    def render_xml_part(self, src_xml: str, part: Any, context: Any, jinja_env: Any = None) -> str:
        xml: str = super().render_xml_part(src_xml, part, context=context, jinja_env=jinja_env)
        if len(xml) > LONGEST_PART:
            raise TemplateRefused(TOO_LARGE)
        try:
            tree = etree.fromstring(xml.encode(), etree.XMLParser(resolve_entities=False, no_network=True))
        except etree.XMLSyntaxError:
            raise TemplateRefused(
                "循环或条件的开头和结尾没有放对：跨段落的要写 {%p … %}，跨表格行的要写 {%tr … %}。"
            ) from None
        _refuse_stray_text(tree)
        return xml


def _refuse_stray_text(tree: Any) -> None:
    """Refuse text outside the elements that hold text. Tags of docxtpl such as {{r …}} put it there."""
    for element in tree.iter(etree.Element):
        text = (element.text or "") if element.tag not in TEXT_HOLDERS else ""
        is_word_element = str(element.tag).startswith(WORD_NAMESPACE)
        if is_word_element and (text + "".join(child.tail or "" for child in element)).strip():
            raise TemplateRefused("有字段没有写在正文文字里。字段只写 {{ 名称 }}，不要写 {{r …}}、{{p …}}、{{tr …}}。")


def fill(template: bytes, fields: Scope, values: dict[str, Any], mark: str) -> bytes:
    """Return the filled Word file. A `mark`, such as that of a draft, becomes its first paragraph."""
    document = StrictTemplate(io.BytesIO(template))
    document.render(_printable(values), OnlyFields(fields), autoescape=True)
    content = io.BytesIO()
    document.save(content)
    return _finish(content, mark)


def _printable(value: Any) -> Any:
    """Return the value with each leaf as a text that XML can hold."""
    if isinstance(value, list):
        return [_printable(item) for item in value]
    if isinstance(value, dict):
        return {name: _printable(item) for name, item in value.items()}
    return UNPRINTABLE.sub("", str(value))


def _finish(content: io.BytesIO, mark: str) -> bytes:
    """Add the mark of a draft. Cells that an empty loop left without a paragraph get one, as Word requires."""
    document = Document(content)
    for part in document.part.package.iter_parts():
        if isinstance(part, StoryPart):  # the body, a header or a footer
            _replace_empty_tables(part.element)
    for cell in document.element.body.iter(qn("w:tc")):
        if len(cell) == 0 or cell[-1].tag != qn("w:p"):
            cell.append(OxmlElement("w:p"))
    if mark:
        first = document.element.body[0]
        paragraph = document.add_paragraph(mark)._p
        if first is not paragraph:
            first.addprevious(paragraph)
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def _replace_empty_tables(story: Any) -> None:
    """Put an empty paragraph in place of each table that a loop left without cells, which Word calls damaged."""
    for table in list(story.iter(qn("w:tbl"))):
        if next(table.iter(qn("w:tc")), None) is None:
            table.getparent().replace(table, OxmlElement("w:p"))


def _location_text(error: TemplateSyntaxError) -> str:
    """Name a text near the error, from the lines of the template that docxtpl quotes."""
    lines = [line.strip() for line in getattr(error, "docx_context", ()) if line.strip()]
    return f"，在“{lines[min(QUOTED_LINES_BEFORE, len(lines) - 1)][:40]}”附近" if lines else ""


def set_limits() -> None:
    try:
        import resource
    except ImportError:  # on Windows only the timeout of the parent process applies
        return
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES, MEMORY_BYTES))


def answer(request: dict[str, Any]) -> dict[str, str]:
    """Return the filled template in Base64 under "content", or the sentence of a refusal under "error"."""
    try:
        content = fill(
            base64.b64decode(request["template"]), request["fields"], values=request["values"], mark=request["mark"]
        )
        return {"content": base64.b64encode(content).decode()}
    except TemplateRefused as error:
        return {"error": str(error)}
    except TemplateSyntaxError as error:
        return {"error": f"模板的写法有误{_location_text(error)}。请检查括号是否成对，循环、条件是否都写了结束。"}
    except TemplateError:
        return {"error": "模板里有不支持的写法，只能用列出的字段、循环和条件。"}
    except MemoryError:
        return {"error": TOO_LARGE}
    except Exception:  # the libraries raise undocumented errors for broken documents
        return {"error": "模板已损坏，打不开。请在 Word 或 WPS 里打开后另存为 .docx 再传。"}


def main() -> None:
    set_limits()
    sys.stdout.write(json.dumps(answer(json.load(sys.stdin))))


if __name__ == "__main__":
    main()
