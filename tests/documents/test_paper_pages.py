"""Pages that offer papers for printing and download."""

import re

import pytest
from flask import Blueprint
from wtforms import StringField

from xiqiao.core.authority import require
from xiqiao.core.filters import QueryForm
from xiqiao.documents.blocks import Paper
from xiqiao.documents.paper_pages import papers_at, papers_page


class Signer(QueryForm):
    signer = StringField("签字人")


@pytest.mark.own_app
def test_download_links_of_a_printable_page_keep_its_url_arguments(app, visitor):
    bp = Blueprint("trial", __name__)

    @papers_at(bp, "/trial/<int:count>", "docx", "xlsx", file="/file/<int:count>")
    def show(count, form):
        require("read_matters")
        return papers_page(
            form,
            "清单",
            [Paper("正文", [])] * count,
            file_name="list",
            labels={"docx": "文档", "xlsx": "表格"},
            back=("/", "返回"),
            workbook=lambda: b"book",
            empty_text="还没有。",
            advice="双面打印。",
            query=Signer.read(),
            url_arguments={"part": 2},
        )

    app.register_blueprint(bp)
    lin = visitor("lin")
    assert re.findall(r'href="/file/(.*?)".*?(文档|表格)', lin.open("/trial/1?signer=a").html) == [
        ("1.docx?part=2&amp;signer=a", "文档"),
        ("1.xlsx?part=2&amp;signer=a", "表格"),
    ]
    assert re.search("返回 清单 双面打印。 签字人 .* 还没有。", lin.open("/trial/0").words)
    for form, beginning in {"docx": b"PK", "xlsx": b"book"}.items():
        file = lin.open(f"/file/1.{form}").response
        assert (file.data.startswith(beginning), f'"list.{form}"' in file.headers["Content-Disposition"]) == (
            True,
            True,
        )
