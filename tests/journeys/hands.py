"""Typing as people do, with an input method, and photographs to upload."""

import io
import re

from PIL import Image
from playwright.sync_api import Locator, Page, expect

ASCII_OR_NOT = re.compile(r"[\x00-\x7f]+|[^\x00-\x7f]+")


def go_on(field: Locator, text: str) -> None:
    """Type these characters where the cursor stood in the field."""
    field.focus()
    type_chinese(field.page, ("zi", text))


def type_over(field: Locator, text: str) -> None:
    """Replace the text of a field."""
    field.select_text()
    type_text(field.page, text)


def tab_to(field: Locator, text: str) -> None:
    """Type into a field that must be the next one."""
    field.page.keyboard.press("Tab")
    expect(field).to_be_focused()
    type_text(field.page, text)


def type_text(page: Page, text: str) -> None:
    """Type letters and figures by their keys, and Chinese by an input method."""
    for part in ASCII_OR_NOT.findall(text):
        if part.isascii():
            page.keyboard.type(part)
        else:
            type_chinese(page, ("zi", part))


def type_chinese(page: Page, *words: tuple[str, str], pause: float = 0) -> None:
    """Type words as an input method does: the letters of each, a pause in seconds, the choice."""
    method = page.context.new_cdp_session(page)
    for letters, characters in words:
        for length in range(1, len(letters) + 1):
            typed = letters[:length]
            method.send("Input.imeSetComposition", {"text": typed, "selectionStart": length, "selectionEnd": length})
        page.wait_for_timeout(1000 * pause)
        method.send("Input.insertText", {"text": characters})
    method.detach()


def noisy_photograph(number, size):
    """Return a picture of noise, different for each number."""
    target = io.BytesIO()
    Image.effect_noise(size, 60 + number).save(target, "JPEG")
    return {"name": f"IMG_000{number}.jpg", "mimeType": "image/jpeg", "buffer": target.getvalue()}
