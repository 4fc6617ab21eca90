"""A person who knows only the words on the page and in the manuals: no URL, no name of a field, no hidden value."""

import io
import re
from functools import cache
from urllib.parse import urlencode, urljoin

from lxml import html
from werkzeug.datastructures import FileStorage, MultiDict

from tests.support.visitor import Response
from xiqiao.config import ROOT
from xiqiao.home.manuals.library import SUFFIX

CONTROLS = "*[self::input or self::select or self::textarea]"


@cache
def manuals():
    return "\n".join(path.read_text("utf-8") for path in (ROOT / "docs").glob(f"*{SUFFIX}"))


def words_of(element):
    return " ".join(" ".join(element.xpath(".//text()[not(ancestor::*[@hidden])]")).split())


class Person:
    """Browser without scripts. A form is sent as the page proposed it, but for what was filled in or chosen.

    Where several things have the same words, `near` names words of the row or section that is meant.
    """

    def __init__(self, town, client):
        self.town = town
        self.client = client
        self.url = ""

    def open(self, url):
        """Open a URL that was printed for this person."""
        self._load(url)

    def click(self, *labels, near=""):
        """Follow these links and press these buttons, one after the other. A manual must name each of them."""
        for label in labels:
            assert f"“{label}”" in manuals(), f"no manual names “{label}”"
            self.click_name(label, near=near)

    def click_name(self, name, near=""):
        """Click something that no manual can name, such as a branch or a day."""
        element = self._find("a[@href] | //button | //summary", name, near)
        self._reach(element)
        if element.tag == "a":
            self._load(urljoin(self.url, element.get("href")))
        elif element.tag == "summary":
            element.getparent().set("open", "")
        else:
            self._submit(element)

    def fill(self, label, text, near=""):
        self._control(label, near).value = text

    def attach(self, label, name, content):
        self.files[self._control(label)] = FileStorage(io.BytesIO(content), filename=name)

    def choose(self, *labels, near=""):
        """Click radio buttons or checkboxes by their labels."""
        for label in labels:
            control = self._control(label, near)
            if control.type == "radio":
                for other in self._controls_of(self._form_of(control)):
                    if other.name == control.name:
                        other.attrib.pop("checked", None)
            control.checked = not control.checked

    def select(self, label, words, near=""):
        options = list(self._control(label, near).iter("option"))
        [chosen] = self._named(options, words)
        for option in options:
            option.attrib.pop("selected", None)
        chosen.set("selected", "")

    @property
    def text(self):
        return words_of(next(self.page.iter("main"), self.page))

    def row(self, words):
        """Return the text of the shortest row of a table or list that has these words."""
        rows = [text for text in map(words_of, self.page.iter("tr", "li")) if words in text]
        assert rows, f"no row with {words}: {self}"
        return min(rows, key=len)

    def copy(self, label):
        """Return the text that this button puts on the clipboard."""
        [target] = self.page.xpath("//*[@data-copy-target][contains(., $label)]/@data-copy-target", label=label)
        self.town.clicks += 1
        return self.page.get_element_by_id(target).text_content()

    def picture(self, near=""):
        return self._find("img[starts-with(@src, 'data:')]", "", near).get("src")

    def __repr__(self):
        return f"<{self.url} {self.text}>"

    def _load(self, url, data=None):
        """Request a page or a download, and follow redirects. The worker is done before the next page is read."""
        response = self.client.open(
            url.partition("#")[0], method="GET" if data is None else "POST", data=data, buffered=True
        )
        if data is not None:
            self.town.work()
        if response.location:
            self._load(urljoin(url, response.location))
            return
        inspected = Response(response)
        assert inspected.status == 200, f"{url}: {inspected}"
        if not inspected.html:
            self.download = response.data
            return
        self.url = url
        self.files = {}
        self.page = html.document_fromstring(inspected.html)
        for template in self.page.xpath("//template"):
            template.drop_tree()

    def _named(self, elements, words):
        """Return the elements with exactly these words, or else those that begin with them, or else contain them."""
        names = {element: element.get("aria-label") or words_of(element) for element in elements}
        for match in (re.fullmatch, re.match, re.search):
            if found := [element for element, name in names.items() if match(re.escape(words), name)]:
                return found
        raise AssertionError(f"no {words} among {list(names.values())}: {self}")

    def _find(self, path, words, near):
        unusable = "ancestor-or-self::*[@hidden or @disabled]"
        found = self._named([each for each in self.page.xpath(f"//{path}") if not each.xpath(unusable)], words)
        if near:
            assert near in self.text, f"no {near}: {self}"
            distances = {
                each: next(len(text) for text in map(words_of, (each, *each.iterancestors())) if near in text)
                for each in found
            }
            found = [each for each in found if distances[each] == min(distances.values())]
        # Of several links the first will do. Among buttons and fields the story has to choose.
        found = [each for each in found if each.tag != "a"] or found[:1]
        targets = {each.get("for") or each.get("id") or each for each in found}
        assert len(targets) == 1, f"several {words}: {[html.tostring(each, encoding=str) for each in found]}"
        return found[0]

    def _control(self, label, near=""):
        element = self._find(f"label[@for] | //{CONTROLS}[@aria-label]", label, near)
        self._reach(element)
        return self.page.get_element_by_id(element.get("for")) if element.tag == "label" else element

    def _reach(self, element):
        """Count the click on the element, and one for each folded part that has to be opened first."""
        folded = element.xpath(f"{'../' if element.tag == 'summary' else ''}ancestor::details[not(@open)]")
        for details in folded:
            details.set("open", "")
        self.town.clicks += 1 + len(folded)

    def _form_of(self, element):
        if form_id := element.get("form"):
            return self.page.get_element_by_id(form_id)
        return next(element.iterancestors("form"), None)

    def _controls_of(self, form):
        controls = self.page.xpath(f"//{CONTROLS}[@name][not(ancestor-or-self::*[@disabled])]")
        return [control for control in controls if self._form_of(control) is form]

    def _value_of(self, control):
        """Return what a browser sends for this control, or None."""
        if control.tag == "textarea":
            return re.sub(r"\r?\n", "\r\n", re.sub(r"\A\r?\n", "", control.value))
        if control.tag == "select":
            return control.value
        if control.checkable:  # lxml would give "on" for an empty value too
            return control.get("value", "on") if control.checked else None
        if control.type in ("file", "submit"):
            return self.files.get(control)
        return control.value or ""

    def _submit(self, button):
        assert button.get("type", "submit") == "submit", f"{words_of(button)} sends nothing: {self}"
        form = self._form_of(button)
        pairs = [(control.name, self._value_of(control)) for control in self._controls_of(form)]
        pairs.append((button.get("name"), button.get("value", "")))
        pairs = [(name, value) for name, value in pairs if name and value is not None]
        url = urljoin(self.url, button.get("formaction", form.get("action")))
        if button.get("formmethod", form.method).upper() == "POST":
            self._load(url, MultiDict(pairs))
        else:
            self._load(f"{url.partition('?')[0]}?{urlencode(pairs)}")
