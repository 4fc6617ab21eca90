"""Footer of each page in development: its view, templates and rules.

A part that HTMX fetches has them in the header `X-Made-By`.
"""

from inspect import unwrap
from pathlib import Path
from typing import Any

from flask import Flask, Response, current_app, g, request, template_rendered
from jinja2 import Template

from xiqiao.config import ROOT


def init_debug_footer(app: Flask) -> None:
    template_rendered.connect(note_template, app)
    app.after_request(add_footer)


def note_template(_sender: Flask, template: Template, **_: Any) -> None:
    g.setdefault("templates", {})[f"templates/{template.name}"] = None


def source_of(endpoint: str) -> str:
    """Return file and line of a view: `xiqiao/home/dashboard.py:40`."""
    code = unwrap(current_app.view_functions[endpoint]).__code__
    file = Path(code.co_filename)
    return f"{file.relative_to(ROOT) if file.is_relative_to(ROOT) else file.name}:{code.co_firstlineno}"


def add_footer(response: Response) -> Response:
    """Set the header `X-Made-By`, and in a whole page insert the footer at the end of `<main>`."""
    if request.endpoint not in current_app.view_functions:
        return response
    view = source_of(request.endpoint)
    templates = g.get("templates", {})
    required = g.get("rules_required", {})
    response.headers["X-Made-By"] = " ".join([view, *templates, *required])
    if response.mimetype == "text/html" and not response.is_streamed:
        text = response.get_data(as_text=True)
        head, end, tail = text.rpartition("</main>")
        if end:
            template = current_app.jinja_env.get_template("ui/_debug_footer.html")
            other_rules = [name for name in g.get("rules_asked", ()) if name not in required]
            footer = template.render(view=view, templates=templates, required=required, also=other_rules)
            response.set_data(f"{head}{footer}{end}{tail}")
    return response
