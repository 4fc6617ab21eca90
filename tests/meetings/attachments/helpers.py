"""Pages of a paper book, and their size in a Word file."""

from io import BytesIO

from docx import Document

from tests.files.samples import pdf, photograph

#: Width in millimetres of one of `pages`, printed as a page and as a photograph.
LARGE = 142
SMALL = 45


def pages(count=1):
    """Return uploads named 1.jpg, 2.jpg and so on."""
    sizes = {number: (300 + 3 * number, 400 + 4 * number) for number in range(1, count + 1)}
    return [(BytesIO(photograph(size=size)), f"{number}.jpg") for number, size in sizes.items()]


def scan():
    return [(BytesIO(pdf()), "记录本.pdf")]


def word_file(clerk, path="/meetings/1/documents/record.docx"):
    return Document(BytesIO(clerk.visitor.open(path).response.data))


def widths(clerk, *path):
    return [int(shape.width.mm) for shape in word_file(clerk, *path).inline_shapes]
