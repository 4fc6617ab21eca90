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
#: Height of the grey band with an ellipsis that stands for a part that is left out, in the picture's pixels.
GAP = 27
#: Script that returns top and bottom of everything that a cut must not cross: texts, controls and images.
UNCUT_SPANS = """() => {
  const isShown = element => !element.closest('.visually-hidden') && element.checkVisibility({visibilityProperty: true});
  const controls = [...document.querySelectorAll('button, .button, label, input, select, textarea, img, svg')];
  const rectangles = controls.filter(isShown).map(control => control.getBoundingClientRect());
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = document.createRange();
  while (texts.nextNode()) {
    range.selectNode(texts.currentNode);
    if (isShown(texts.currentNode.parentElement)) rectangles.push(range.getBoundingClientRect());
  }
  return rectangles.filter(rectangle => rectangle.width > 1).map(rectangle => [rectangle.top, rectangle.bottom]);
}"""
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
        heading = page.get_by_role("heading", level=1).first.bounding_box()
        uncut_spans = page.evaluate(UNCUT_SPANS)
        picture = _marked(page, boxes)
        page.set_viewport_size(viewport)
        spans = [(0, heading["y"] + heading["height"] + 8)]
        spans += [(box["y"] - ABOVE, min(box["y"] + box["height"] + BELOW, height)) for box in boxes]
        clean_spans = [(_cut(top, -1, uncut_spans), _cut(bottom, 1, uncut_spans)) for top, bottom in spans]
        self._save(name, _joined(picture, clean_spans))

    def _save(self, name: str, picture: Image.Image) -> None:
        picture.quantize(COLOURS, Image.Quantize.FASTOCTREE).save(self.folder / f"{name}.png", optimize=True)


def _cut(y: float, step: int, uncut_spans: list[list[float]]) -> int:
    """Return the first height from `y`, upward or downward, that crosses none of the spans."""
    y = round(y)
    while any(top < y < bottom for top, bottom in uncut_spans):
        y += step
    return y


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
    joined = Image.new("RGB", (picture.width, sum(strip.height + GAP for strip in strips) - GAP), "#dddddd")
    top = 0
    for strip in strips:
        joined.paste(strip, (0, top))
        top += strip.height + GAP
        for x in range(joined.width // 2 - 45, joined.width // 2 + 46, 18):
            ImageDraw.Draw(joined).circle((x, top - GAP // 2), 3, fill="#555555")
    return joined
