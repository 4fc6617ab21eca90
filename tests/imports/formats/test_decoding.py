import pytest

from xiqiao.imports.formats.decoding import decoded


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
@pytest.mark.parametrize("text", ["姓名\r\n冼堃\r\n", "项目,结果\n①,√\n②,×\n", "a,b\n"])
def test_text_is_decoded_as_excel_saves_it(text, encoding):
    assert decoded(text.encode(encoding)) == text


def test_bytes_in_no_known_encoding_are_not_decoded():
    assert decoded(b"\xff\x80\x81,\xfe\xff\xff") is None
