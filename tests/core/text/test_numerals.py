import pytest

from xiqiao.core.text.numerals import in_digits


@pytest.mark.parametrize(
    ("numeral", "digits"),
    [("零", "0"), ("两", "2"), ("十", "10"), ("十二", "12"), ("二十", "20"), ("三十一", "31"), ("二○二六", "2026"), ("12", "12")],
)  # fmt: skip
def test_numeral_is_written_in_digits(numeral, digits):
    assert in_digits(numeral) == digits
