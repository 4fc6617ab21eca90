"""Tools of the scene: markers, visitors, and the ids of the rows that it touches."""

import re
from collections import defaultdict
from io import BytesIO
from urllib.parse import urlsplit

from tests.files.samples import photograph
from tests.support.cast import one
from tests.support.visitor import Visitor

#: Word in each marker, for the searches.
WORD = "暗记"
#: A marker's number follows letters or digits that are too many to occur in a random token.
_MARKER = re.compile(r"(?:qzxjv|139 ?7700 ?0)(\d{3})", re.IGNORECASE)


class Stage:
    def __init__(self, app):
        self.app = app
        #: Names of the marked texts, by the number in their marker.
        self.names = []
        #: Ids whose pages the sweep opens, by their argument in a route.
        self.ids = defaultdict(set)
        self._visitors = {}

    def visitor(self, login):
        if login not in self._visitors:
            self._visitors[login] = Visitor(self.app)
            self._visitors[login].sign_in_as(login)
        return self._visitors[login]

    def forget_visitors(self):
        self._visitors.clear()

    def marker(self, name):
        """Return a new text, whose row in the table has this name."""
        assert name not in self.names
        self.names.append(name)
        return self.text_of(name)

    def text_of(self, name):
        prefix = "13977000" if name.endswith("phone") else f"{WORD}qzxjv"
        return f"{prefix}{self.names.index(name):03}"

    def marked(self, subject, *fields):
        """Return a marker for each field."""
        return {field: self.marker(f"{subject}.{field}") for field in fields}

    def names_in(self, text):
        return {self.names[int(number)] for number in _MARKER.findall(text)}

    def assert_shown(self, login, path, name):
        """Check that a copy was made. The table cannot tell, if its readers also read the original."""
        assert self.text_of(name) in self.visitor(login).open(self.watch(path)), f"{name} is not at {path}"

    def id_of(self, model, **values):
        with self.app.app_context():
            return one(model, **values).id

    def watch(self, url):
        """Let the sweep open every page of the rows in this URL. Return its path."""
        path = urlsplit(url).path
        _, values = self.app.url_map.bind("localhost").match(path)
        for name, value in values.items():
            if name.endswith("_id"):
                self.ids[name].add(value)
        return path

    def send(self, login, path, action="", /, **values):
        """Fill in a form, and watch its page and the next one, whose path is returned.

        Without `action`, it is the form that has most of these fields.
        """
        visitor = self.visitor(login)
        page = visitor.open(path)
        if not action:
            forms = [form for form in page.document.forms if form["method"] == "post"]
            action = max(forms, key=lambda form: (len(values.keys() & form["fields"]), form["action"] == path))[
                "action"
            ]
        self.watch(path)
        return self.watch(visitor.submit(page, action, status=303, **values).location)

    def press(self, login, action, /, **values):
        """Post to the URL of a button."""
        self.visitor(login).post(action, status=303, **values)

    def attach(self, login, path, subject):
        """Add a photograph with a marked name to the row at this path."""
        self.press(login, f"{path}/files", file=(BytesIO(photograph()), self.marker(f"{subject}.file") + ".jpg"))
