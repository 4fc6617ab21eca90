"""Pages that show generated documents for printing, with links to download them."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from flask import Blueprint, Response, request, url_for

from xiqiao.core.filters import QueryForm
from xiqiao.core.pages import render_page
from xiqiao.documents.blocks import Paper
from xiqiao.documents.downloads import as_download
from xiqiao.documents.word import word_of

View = Callable[..., Response]


def papers_at(bp: Blueprint, route: str, *forms: str, file: str = "") -> Callable[[View], View]:
    """Route a view that calls `papers_page`: the page at `route`, and its files at `route.docx` and so on.

    Each of the `forms` is a file suffix, which the view receives as its argument `form`. `file` replaces `route` in
    the URLs of the files. The page is registered first, so that `url_for` without a `form` links to it.
    """

    def register(view: View) -> View:
        for form in ("", *forms):
            rule = f"{file or route}.{form}" if form else route
            bp.add_url_rule(rule, view_func=view, defaults={"form": form})
        return view

    return register


def papers_page(
    form: str,
    name: str,
    papers: Sequence[Paper],
    *,
    file_name: str,
    labels: Mapping[str, str],
    back: tuple[str, str],
    workbook: Callable[[], bytes] | None = None,
    empty_text: str = "",
    advice: str = "",
    query: QueryForm | None = None,
    url_arguments: Mapping[str, Any] | None = None,
    warning: str = "",
) -> Response:
    """Send papers as a file if `form` is a file suffix; if it is empty, show them for reading and printing.

    "xlsx" sends `workbook()`, so a view that routes this suffix must pass `workbook`. Any other file is the Word
    file of `papers`.

    The page links to a file for each suffix in `labels`, and adds `url_arguments` to these links. `back` is the
    URL and the label of the back link. The page shows `advice` as a hint on printing, `query` as fields to fill
    in before printing, and `empty_text` if there are no papers. A `warning` is shown, but not printed.
    """
    if form == "xlsx" and workbook:
        return as_download(workbook(), f"{file_name}.xlsx")
    if form:
        return as_download(word_of(papers), f"{file_name}.docx")
    arguments = {**(request.view_args or {}), **(url_arguments or {}), **(query.filter_arguments() if query else {})}
    arguments.pop("form", None)
    files = [
        (label, url_for(request.endpoint or "", **arguments, form=file_form)) for file_form, label in labels.items()
    ]
    return render_page(
        "papers/show.html",
        name=name,
        papers=papers,
        files=files,
        advice=advice,
        warning=warning,
        back=back,
        empty_text=empty_text,
        query=query,
    )
