"""Pictures of the parts of a page that a step needs, with its controls marked."""

from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw
from playwright.sync_api import Locator, Page

from xiqiao.home.manuals.library import PICTURE_DENSITY

#: No control of the product has this colour.
MARK = "#ff8a00"
#: CSS pixels that are shown above and below a control.
ABOVE, BELOW = 130, 34
#: Height of the grey band that stands for a part that is left out, in the picture's pixels.
GAP = 14
#: A palette keeps the pictures small enough for a slow network.
COLOURS = 48


@dataclass(frozen=True)
class Camera:
    folder: Path

    def shoot(self, name: str, *controls: Locator) -> None:
        """Save the page's heading and the surroundings of each control, and leave out what lies between."""
        page = controls[0].page
        for control in controls:
            control.wait_for()
        # A browser without language packs words this control in English.
        page.locator("[type=file]").evaluate_all("inputs => inputs.forEach(input => input.style.opacity = 0)")
        viewport = page.viewport_size
        height = page.evaluate("document.documentElement.scrollHeight")
        page.set_viewport_size({"width": viewport["width"], "height": height})  # moves sticky bars to the end
        boxes = [control.bounding_box() for control in controls]
        heading = page.locator("h1").bounding_box()
        picture = _marked(page, boxes)
        page.set_viewport_size(viewport)
        spans = [(0, heading["y"] + heading["height"] + 8)]
        spans += [(box["y"] - ABOVE, min(box["y"] + box["height"] + BELOW, height)) for box in boxes]
        self._save(name, _joined(picture, spans))

    def shoot_screen(self, name: str, *controls: Locator) -> None:
        """Save a phone's screen as it is."""
        for control in controls:
            control.scroll_into_view_if_needed()
        self._save(name, _marked(controls[0].page, [control.bounding_box() for control in controls]))

    def _save(self, name: str, picture: Image.Image) -> None:
        picture.quantize(COLOURS, Image.Quantize.FASTOCTREE).save(self.folder / f"{name}.png", optimize=True)


def _marked(page: Page, boxes: list[dict[str, float]]) -> Image.Image:
    page.mouse.move(0, 0)
    picture = Image.open(BytesIO(page.screenshot(animations="disabled"))).convert("RGB")
    for box in boxes:
        corners = (box["x"] - 6, box["y"] - 6, box["x"] + box["width"] + 6, box["y"] + box["height"] + 6)
        ImageDraw.Draw(picture).rounded_rectangle([PICTURE_DENSITY * at for at in corners], 12, outline=MARK, width=5)
    return picture


def _joined(picture: Image.Image, spans: list[tuple[float, float]]) -> Image.Image:
    """Return these horizontal strips below each other. Strips that nearly touch become one."""
    merged: list[list[float]] = []
    for top, bottom in sorted(spans):
        if merged and top <= merged[-1][1] + ABOVE:
            merged[-1][1] = max(bottom, merged[-1][1])
        else:
            merged.append([max(top, 0), bottom])
    strips = [picture.crop((0, top * PICTURE_DENSITY, picture.width, end * PICTURE_DENSITY)) for top, end in merged]
    joined = Image.new("RGB", (picture.width, sum(strip.height + GAP for strip in strips) - GAP), "#cccccc")
    top = 0
    for strip in strips:
        joined.paste(strip, (0, top))
        top += strip.height + GAP
    return joined
