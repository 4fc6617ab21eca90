"""Publish 公示 and 结果: word the notice, render its documents once, store them and read them back.

The 公示 names stations and stars, without scores, places or judges. Its last day is fixed on publication, even if
holidays are announced later. Amendments are worded and stored with the same functions.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any, NamedTuple

from flask import current_app, url_for
from markupsafe import Markup

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import end_of_notice, notice_days
from xiqiao.appraisal.results.announcements import announce_stars
from xiqiao.appraisal.results.explanation import steps_of_stations
from xiqiao.appraisal.results.export import summary_document
from xiqiao.appraisal.results.lines import DecidedStar, decided_stars
from xiqiao.appraisal.results.models import Publication, PublicationKind, ResultSet
from xiqiao.appraisal.results.papers import certificates_document, result_document
from xiqiao.appraisal.results.queries import required_set
from xiqiao.appraisal.results.review import decisions_of
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import CONTACT
from xiqiao.audit.record import audit_log
from xiqiao.core import clock
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display import formatting as text
from xiqiao.core.text.lists import grouped_rows
from xiqiao.documents.blocks import (
    Block,
    Entries,
    Gap,
    Heading,
    ListEntry,
    Note,
    Paper,
    Run,
    Signatures,
    Signed,
    paragraph,
)
from xiqiao.documents.word import word_of
from xiqiao.files.models import File
from xiqiao.files.settings import DOCX, XLSX
from xiqiao.files.store import LOST, store_file, whole_content
from xiqiao.files.uploads import Inspected
from xiqiao.organisation.queries import town
from xiqiao.organisation.town_names import town_wording
from xiqiao.rulebook.queries import in_force

MIMES = {"html": "text/html", "docx": DOCX, "xlsx": XLSX}


def notice_paper(round_: Round, day: date, step: Stage) -> Paper:
    """Return the notice of this step: the 公示, or the final result."""
    title = round_.title
    stars = decided_stars(round_)
    if step is Stage.DECIDED:
        intro = paragraph(f"经公示并由{town_wording('镇党委')}会议审定，{title}结果如下，共 {len(stars)} 个站点。")
        return letter_paper(f"{title}结果", [intro, *star_blocks(stars)], day)
    application_steps = "" if round_.is_short else "申报、审核、"
    sentences = (
        f"经{application_steps}实地评分和评审会评议，{title}拟评定 {len(stars)} 个站点的星级，现予公示。",
        f"公示时间：{notice_period_text(round_, day, until=end_of_notice(round_, day).day)}。",
        f"对公示内容有异议的，请在公示期内实名向{in_force(CONTACT, day)}反映。",
    )
    return letter_paper(f"{title}结果公示", [*map(paragraph, sentences), *star_blocks(stars)], day)


def star_blocks(stars: Iterable[DecidedStar]) -> Iterator[Block]:
    """Yield a heading for each star, followed by the list of its stations."""
    for star, stations in grouped_rows((star, f"{name}（{unit}）") for star, name, unit in stars).items():
        yield Heading(f"{STARS[star]}（{len(stations)} 个）")
        yield Entries(tuple(ListEntry((Run(station),)) for station in stations))


def letter_paper(title: str, blocks: Sequence[Block], day: date) -> Paper:
    """Build a letter, signed by the town's committee."""
    publisher = town()
    return Paper(title, [*blocks, Gap(), Signed(publisher.name if publisher else "", text.day(day))], is_letter=True)


def notice_period_text(round_: Round, day: date, *, until: date) -> str:
    """Describe the period of a notice that is published on `day`, with its number of working days."""
    return f"{text.day(day)}至{text.day(until)}（{notice_days(round_, day)} 个工作日）"


class Rendered(NamedTuple):
    """Document that is not stored yet. Only a derivation belongs to a station."""

    kind: PublicationKind
    name: str
    content: bytes
    station_id: int | None = None


def store_document(document: Rendered, *, by: Person, at: datetime) -> File:
    """Store a rendered document as a file. The ending of its name gives its type."""
    mime = MIMES[document.name.rpartition(".")[2]]
    inspected = Inspected(document.content, mime, thumbnail=None, warning=None)
    return store_file(inspected, document.name, by=by, at=at)


def publish(round_: Round, *, by: Person, at: datetime) -> None:
    """Publish all documents of the stage that the round has just entered."""
    results = required_set(round_)
    day = clock.local_day(at)
    documents = [
        *notice_documents(notice_paper(round_, day, round_.stage), results),
        *result_documents(round_, results),
    ]
    publications = store_documents(round_, results, documents, by=by, at=at)
    announce_stars(results, at)
    notice = publications[0]  # `notice_documents` promises the page first
    notice.until = end_of_notice(round_, day).day if round_.stage is Stage.NOTICE else None
    notice.last_decision_id = max((decision.id for decision in decisions_of(round_.id).values()), default=None)
    audit_log(
        "results.published",
        by=by,
        about=round_.reference,
        step=round_.stage.label,
        count=len(publications),
        digest=results.digest,
    )


def store_documents(
    round_: Round, results: ResultSet, documents: Iterable[Rendered], *, by: Person, at: datetime
) -> list[Publication]:
    """Store each document as a file with its `Publication`."""
    publications = [
        Publication(
            round_id=round_.id,
            step=round_.stage,
            set_id=results.id,
            kind=document.kind,
            station_id=document.station_id,
            file=store_document(document, by=by, at=at),
            at=at,
        )
        for document in documents
    ]
    db.session.add_all(publications)
    return publications


def notice_documents(notice: Paper, results: ResultSet) -> Iterator[Rendered]:
    """Yield, in this order, the notice as a page and as a Word file, and the office's copy."""
    digest = Note(f"存档件。评分底稿校验码：{results.digest}", is_small=True)
    copy = replace(notice, blocks=[*notice.blocks, Gap(), digest, Signatures(("审核人", "复核人"))])
    template: Any = current_app.jinja_env.get_template("papers/_blocks.html").module
    yield Rendered(
        PublicationKind.NOTICE, f"{notice.title}.html", template.render_blocks(notice.blocks, top=2).encode()
    )
    yield Rendered(PublicationKind.NOTICE_FILE, f"{notice.title}.docx", word_of([notice]))
    yield Rendered(PublicationKind.OFFICE_COPY, f"{notice.title}存档件.docx", word_of([copy]))


def result_documents(round_: Round, results: ResultSet) -> Iterator[Rendered]:
    """Yield the office's summaries, and the explanation of each station's star."""
    title = round_.title
    yield Rendered(PublicationKind.SUMMARY, f"{title}成绩汇总.xlsx", summary_document(round_, results))
    yield Rendered(PublicationKind.SHEET, f"{title}成绩汇总表.docx", result_document(round_, results))
    yield Rendered(PublicationKind.CERTIFICATES, f"{title}星级名单.xlsx", certificates_document(round_, results))
    for station_id, steps in steps_of_stations(round_, results.id).items():
        # Rendered without the request context, so that the publisher's permissions cannot affect the stored page.
        content = current_app.jinja_env.get_template("appraisal/notices/_derivation.html").render(steps=steps)
        name = f"{steps.station}星级由来.html"
        yield Rendered(PublicationKind.DERIVATION, name, content.encode(), station_id=station_id)


def read_stored(file: File) -> Markup:
    """Read a stored page, which was escaped when it was rendered. A lost one is replaced by a sentence."""
    content = whole_content(file.digest)
    if content is None:
        return Markup("<p>{}</p>").format(LOST)
    return Markup(content.decode())  # noqa: S704  # no one else writes these files


def phone_warnings(step: Stage) -> Iterator[Markup]:
    """Warn if the contact for objections has no phone number, since a published notice cannot be changed."""
    contact = in_force(CONTACT)
    without_separators = re.sub(r"[-\s()（）]", "", contact)
    has_phone = re.search(r"\d{5}", without_separators)  # hotlines such as 12345 have five digits
    if step is Stage.NOTICE and not has_phone:
        warning = Markup(
            "反映异议的联系方式是“{}”，没有电话。要写的先在<a href='{}'>规则“{}”</a>里补上，发布以后不能再改。"
        )
        yield warning.format(contact, url_for("rules.show", key=CONTACT.key), CONTACT.label)
