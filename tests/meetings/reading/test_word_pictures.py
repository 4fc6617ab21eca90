"""Pictures of a Word file are read as Word shows them."""

from io import BytesIO

import pytest
from docx import Document
from lxml import etree
from PIL import ExifTags, Image

from xiqiao.meetings.reading.word_file import read_word_file
from xiqiao.meetings.word.pictures import picture_edits


def double_page():
    """Return a picture whose left half is black. Its EXIF asks for a turn, which Word stores as its own."""
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    image = Image.new("L", (400, 300), "white")
    image.paste("black", (0, 0, 200, 300))
    image.save(picture := BytesIO(), "JPEG", exif=exif)
    return picture


def size_and_first_pixel(content):
    image = Image.open(BytesIO(content))
    return (*image.size, "white" if image.getpixel((0, 0)) > 127 else "black")


@pytest.mark.parametrize(
    ("edits", "pictures"),
    [
        ([(90, {})], [(300, 400, "black")]),
        ([(0, {"l": "50000"}), (0, {"r": "50%"})], [(200, 300, "white"), (200, 300, "black")]),
        ([(270, {"t": "50000", "b": "-900"})], [(150, 400, "white")]),
        ([(0, {"l": "60000", "r": "60000"})], [b""]),
    ],
)
def test_pictures_are_cropped_and_turned_once(edits, pictures):
    document = Document()
    for degrees, cuts in edits:
        inline = document.add_picture(double_page())._inline
        next(inline.iter("{*}xfrm")).set("rot", str(degrees * 60_000))
        next(inline.iter("{*}blip")).addnext(etree.Element("srcRect", cuts))
    document.save(file := BytesIO())
    contents = [content for _, content in read_word_file(file.getvalue()).pictures]
    assert [content and size_and_first_pixel(content) for content in contents] == pictures
    assert not any(b"Exif" in content for content in contents)


@pytest.mark.parametrize(
    ("style", "crop", "edits"),
    [
        ("width:90pt;rotation:90", 'cropleft="32768f"', (1, (0.5, 0, 0, 0))),
        ("rotation:-5898240fd", 'cropbottom=".25"', (3, (0, 0, 0, 0.25))),
        ("rotation:358", "", (0, (0, 0, 0, 0))),
    ],
)
def test_edits_of_vml_pictures_are_read(style, crop, edits):
    assert picture_edits(etree.fromstring(f'<shape style="{style}"><imagedata {crop}/></shape>')[0]) == edits
