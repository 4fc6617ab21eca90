"""A template that may show a 指引 or a reason fails unless it is told who reads it."""

from unittest.mock import MagicMock

import pytest
from flask import current_app
from jinja2 import UndefinedError


@pytest.mark.parametrize(
    ("template", "name"),
    [("_facts.html", "is_stranger"), ("_when_and_where.html", "is_stranger"), ("_reply.html", "hides_reason")],
)
def test_template_has_no_default_reader(context, template, name):
    values = {"event": MagicMock(), "local": MagicMock(), "own": MagicMock(is_sign_up=False)}
    with pytest.raises(UndefinedError, match=name):
        current_app.jinja_env.get_template(f"calendar/{template}").render(values)
