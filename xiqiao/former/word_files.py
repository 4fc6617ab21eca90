"""Released readers of Word files, which `read_chosen_files` has replaced."""

from collections.abc import Callable, Sequence

from werkzeug.datastructures import MultiDict

from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import flash_message
from xiqiao.files.settings import DOCX, IMAGES
from xiqiao.files.uploads import Received
from xiqiao.meetings.editor.start_form import StartForm
from xiqiao.meetings.reading.word_file import NO_TEXT, read_word_file

#: XPath of the parts that Word does not show.
UNSEEN = 'ancestor::w:del or ancestor::w:moveFrom or ancestor::*[local-name()="Fallback"]'


def text_of_word_file(content: bytes, warn: Callable[[str], object] | None = None) -> str:
    """Return the text of a .docx that passed the checks of an upload. Raises RuleBroken if it has none."""
    if text := read_word_file(content, warn).text:
        return text
    raise RuleBroken(NO_TEXT, "file")


def read_files(form: StartForm, received: Sequence[Received]) -> list[Received]:
    """Add the text of Word files to the pasted one, and return the photographs. Raises RuleBroken."""
    photographs = []
    for file in received:
        if file.name.lower().endswith((".doc", ".wps")) and not file.inspected:
            raise RuleBroken("请在 Word 或 WPS 里打开这份文件，复制全文粘贴到这里，或者另存为 .docx 再传。", "file")
        if file.inspected is None:
            raise RuleBroken(f"{file.name}：{file.fault}", "file")
        if file.inspected.mime in IMAGES:
            photographs.append(file)
        elif file.inspected.mime == DOCX:
            text = text_of_word_file(file.inspected.content, lambda notice: flash_message(notice, "warning"))
            if text not in (form.text.data or ""):
                form.text.process(MultiDict({"text": f"{form.text.data or ''}\n{text}".strip()}))
        else:
            raise RuleBroken(f"{file.name}：这里只收 Word（.docx）和照片，其他文件请稍后作为附件添加。", "file")
        if file.inspected.warning:
            flash_message(file.inspected.warning, "warning")
    return photographs
