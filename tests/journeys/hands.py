"""How long a person's hands would take: the keystroke-level model (Card, Moran, Newell), added up at a real page.

The browser itself types at once; what is counted is what a person has to press, point at and think of.
"""

from __future__ import annotations

import io
import re

from PIL import Image
from playwright.sync_api import Locator, Page, expect

#: Seconds: a key of an average typist; pointing and clicking with the way there and back; a pause to think.
KEY, CLICK, THINK = 0.28, 1.1, 1.35
#: Keys for one Chinese character: three letters of its sound and the choice, no word completed by the input method.
KEYS_OF_A_CHARACTER = 4
ASCII_OR_NOT = re.compile(r"[\x00-\x7f]+|[^\x00-\x7f]+")


class Hands:
    """Wraps what one does at a page; `seconds` is the sum so far."""

    def __init__(self, page: Page) -> None:
        self.page, self.keys, self.clicks, self.pauses, self.characters = page, 0, 0, 0, 0

    @property
    def seconds(self) -> float:
        return KEY * self.keys + CLICK * self.clicks + THINK * self.pauses

    def __str__(self) -> str:
        return f"{self.clicks} clicks, {self.characters} characters, {self.keys} keys, {self.seconds:.0f} s"

    def click(self, target: Locator) -> None:
        """Something that one has in mind already: a link or a button that follows from what was done."""
        target.click()
        self.clicks += 1

    def decide(self, target: Locator) -> None:
        """Click one of several, after a thought."""
        self.click(target)
        self.pauses += 1

    def key(self, name: str) -> None:
        self.page.keyboard.press(name)
        self.keys += 1

    def decide_by_key(self, name: str) -> None:
        self.key(name)
        self.pauses += 1

    def repeat_key(self, name: str, times: int) -> None:
        """Press a key several times after one pause for thinking, as in a list of fixed order (rule 2 of the model)."""
        self.pauses += 1
        for _ in range(times):
            self.key(name)

    def write(self, field: Locator, text: str) -> None:
        """Click into a field, think, and type it letter by letter."""
        self.decide(field)
        self._type(field, text)

    def write_anew(self, field: Locator, text: str) -> None:
        """Replace the text of a field by keys: Ctrl+A, then the text."""
        self.decide(field)
        self.page.keyboard.press("Control+A")
        self.keys += 2
        self._type(field, text)

    def write_here(self, field: Locator, text: str) -> None:
        """Think, and type it where the cursor stands already."""
        expect(field).to_be_focused()
        self.pauses += 1
        self._type(field, text)

    def write_next(self, field: Locator, text: str) -> None:
        """Press Tab, think, and type it: the field is the next one."""
        self.key("Tab")
        self.write_here(field, text)

    def paste_here(self, field: Locator, text: str) -> None:
        """Think, and press Ctrl+V where the cursor stands: what was written elsewhere is on the clipboard."""
        expect(field).to_be_focused()
        self.pauses += 1
        self.page.keyboard.insert_text(text)
        self.keys += 2

    def check(self, field: Locator, text: str) -> None:
        """Read what the page filled in: a thought, and no key."""
        expect(field).to_have_value(text)
        self.pauses += 1

    def _type(self, field: Locator, text: str) -> None:
        field.focus()
        type_text(self.page, text)
        self.characters += len(text)
        self.keys += sum(1 if letter.isascii() else KEYS_OF_A_CHARACTER for letter in text)


def go_on(field: Locator, text: str) -> None:
    """Type these characters where the cursor stood in the field."""
    field.focus()
    type_chinese(field.page, ("zi", text))


def type_over(field: Locator, text: str) -> None:
    """Replace the text of a field."""
    field.select_text()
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
