"""Baselines for pages: a response without Flask, Flask's own cheapest one, and a plain page of 50 rows."""

from collections.abc import Callable, Iterable
from typing import Any

from flask import Flask, render_template
from jinja2 import DictLoader
from sqlalchemy import Engine, text

BARE, CONSTANT = "/-/bare", "/-/flask"

constant = Flask("constant")
constant.add_url_rule(CONSTANT, view_func=lambda: "ok", endpoint="constant")


def bare(_environ: Any, start_response: Callable[..., Any]) -> Iterable[bytes]:
    start_response("200 OK", [("Content-Type", "text/plain"), ("Content-Length", "2")])
    return [b"ok"]


FIFTY = text("SELECT id, name, short_name, path FROM unit ORDER BY path LIMIT 50")
TABLE = """<!doctype html><title>单位</title><h1>单位</h1><table>
{% for row in rows %}<tr><td>{{ row.id }}</td><td>{{ row.name }}</td><td>{{ row.short_name }}</td></tr>{% endfor %}
</table>"""


def plain(engine: Engine) -> Flask:
    """Return an application with one query and 50 rows, to measure Flask, SQLAlchemy and Jinja alone."""
    app = Flask("plain")
    app.jinja_loader = DictLoader({"rows.html": TABLE})

    @app.get("/")
    def rows() -> str:
        with engine.connect() as connection:
            return render_template("rows.html", rows=connection.execute(FIFTY).all())

    return app
