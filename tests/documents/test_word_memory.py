"""The garbage collection that frees the pictures of Word files."""

from xiqiao.documents import word


def test_several_small_files_bring_a_collection_as_one_large_file_does(monkeypatch):
    collections = []
    monkeypatch.setattr(word.gc, "collect", lambda: collections.append(None))

    def is_collected_after(megabytes):
        collections.clear()
        word.free_pictures(bytes(megabytes * 1_000_000))
        return bool(collections)

    assert is_collected_after(4)
    assert [is_collected_after(size) for size in (2, 2, 1, 1, 2, 1)] == [False, True, False, False, True, False]
