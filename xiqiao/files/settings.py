"""Sizes and allowed types of uploaded files. The limits against hostile files stand with their checks."""

#: Largest upload, in bytes.
LARGEST = 20 * 1024 * 1024
LARGEST_IN_WORDS = f"{LARGEST >> 20} MB"
#: Longest side of a stored photograph, in pixels. Browsers shrink photographs before the upload, with limits of their
#: own in `static/js/uploads/pictures.js` and `static/js/marks/50-photographs-store.js`.
LONGEST_SIDE = 2400
#: A picture whose sides differ by more than this factor, such as a scrolling screenshot, may be longer. Its area is
#: limited to the square of `LONGEST_SIDE`. The widest ordinary format of a phone's camera is 22:9.
LONG_RATIO = 2.5
THUMBNAIL_SIDE = 480
#: Quality of JPEG and WebP images, from 0 to 100.
QUALITY = 82
PDF = "application/pdf"
DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
PPTX = "application/vnd.openxmlformats-officedocument.presentationml.presentation"
#: Types of office documents, by the part of the archive that shows the type.
OFFICE_TYPES = {"word/document.xml": DOCX, "xl/workbook.xml": XLSX, "ppt/presentation.xml": PPTX}
#: Format names of Pillow, by MIME type.
IMAGES = {"image/jpeg": "JPEG", "image/png": "PNG", "image/webp": "WEBP"}
#: All allowed types, each with the suffix of its downloads.
SUFFIXES = {
    "image/jpeg": "jpg",
    "image/png": "png",
    "image/webp": "webp",
    PDF: "pdf",
    DOCX: "docx",
    XLSX: "xlsx",
    PPTX: "pptx",
}
