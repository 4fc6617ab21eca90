"""Pictures and PDF files to upload."""

import io

from PIL import Image


def picture(image_format="JPEG", size=(64, 48), colour=(200, 16, 46), **options):
    target = io.BytesIO()
    Image.new("RGB", size, colour).save(target, image_format, **options)
    return target.getvalue()


def photograph(colour="white", size=(300, 400)):
    """Return a photograph of a page. Pages differ by colour."""
    return picture("JPEG", size, colour)


def transparent_picture(image_format, mode):
    target = io.BytesIO()
    Image.new("RGBA", (40, 40), (1, 2, 3, 0)).convert(mode).save(target, image_format)
    return target.getvalue()


def scanned_pdf(page_count):
    """Return a PDF with an image on each page. Each is redder than the one before."""
    first, *others = (Image.new("RGB", (60, 80), (8 * number, 200, 200)) for number in range(page_count))
    target = io.BytesIO()
    first.save(target, "PDF", save_all=True, append_images=others)
    return target.getvalue()


def pdf(drawing=""):
    """Return a PDF with one page. `drawing`: its operators."""
    from pypdf import PdfWriter
    from pypdf.generic import DictionaryObject, NameObject, StreamObject

    writer, target = PdfWriter(), io.BytesIO()
    page = writer.add_blank_page(200, 200)
    if drawing:
        font = {"/Type": "/Font", "/Subtype": "/Type1", "/BaseFont": "/Helvetica", "/Encoding": "/WinAnsiEncoding"}
        names = DictionaryObject({NameObject(key): NameObject(value) for key, value in font.items()})
        fonts = DictionaryObject({NameObject("/F1"): names})
        page[NameObject("/Resources")] = DictionaryObject({NameObject("/Font"): fonts})
        stream = StreamObject()
        stream.set_data(drawing.encode("ascii"))
        page[NameObject("/Contents")] = writer._add_object(stream.flate_encode())
    writer.write(target)
    return target.getvalue()
