"""URLs, forms and links of the pages of votes."""

import re


def fields_of(page):
    """Return the values in the form of the vote."""
    return next(form["fields"] for form in page.document.forms if "dissent" in form["fields"])


EDIT = "/meetings/1/votes/1/edit"


def url(decision="resolution", part="new"):
    return f"/meetings/1/votes/{part}?decision=voting.{decision}"


def take(feng, decision="resolution", status=303, **values):
    return feng.fill_in(url(decision), status=status, **{"subject": "修村道", **values})


def follow(person, page, word):
    """Open the link whose text ends with this word."""
    found = re.search(rf'href="([^"]+)"(?:(?!</a>).)*{word}(?:</span>)?</a>', page.html, re.DOTALL)
    return person.open(found.group(1).replace("&amp;", "&"))
