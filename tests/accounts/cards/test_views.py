"""Pages of 个人卡."""

import segno

from tests.support.cast import unit
from xiqiao.core.locking.transactions import is_reading


def test_codes_of_a_branch_are_rendered_without_the_write_lock(visitor, in_db, monkeypatch):
    def make_code(*arguments, make=segno.make, **options):
        modes.append(is_reading())
        return make(*arguments, **options)

    modes = []
    monkeypatch.setattr(segno, "make", make_code)
    page = visitor("feng").fill_in(f"/units/{in_db(lambda: unit('东一').id)}/cards", status=200)
    assert modes == [True] * page.html.count("个人卡二维码") != []
