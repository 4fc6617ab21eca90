"""Memory that the pictures of Word files take."""

import tracemalloc
from functools import partial
from io import BytesIO
from random import Random

from docx import Document

from tests.files.samples import photograph
from xiqiao.documents import word
from xiqiao.documents.blocks import Paper, Picture, Pictures


def test_pictures_are_in_memory_once_and_equal_ones_are_stored_once():
    start = photograph("red")

    def page(number):
        return start + Random(number).randbytes(400_000)

    numbers = [*range(25), 0]
    pages = Pictures(tuple(Picture("", str, partial(page, number)) for number in numbers), are_pages=True)
    tracemalloc.start()
    try:
        content = word.word_of([Paper("手册", [pages])])
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 1.6 * len(content)
    document = Document(BytesIO(content))
    shown = [document.part.related_parts[key].blob for key in document.element.xpath("//a:blip/@r:embed")]
    assert shown == [*map(page, numbers)]
    assert len(document.part.package.image_parts) == 25


def test_several_small_files_bring_a_collection_as_one_large_file_does(monkeypatch):
    collections = []
    monkeypatch.setattr(word.gc, "collect", lambda: collections.append(None))

    def is_collected_after(megabytes):
        collections.clear()
        word.free_pictures(bytes(megabytes * 1_000_000))
        return bool(collections)

    assert is_collected_after(4)
    assert [is_collected_after(size) for size in (2, 2, 1, 1, 2, 1)] == [False, True, False, False, True, False]
