"""Limits on bodies, and the public server's check of the sender before it parses a form or takes the write lock."""

from io import BytesIO

import pytest

from tests.appraisal.office_figures import helpers as figures
from tests.appraisal.rounds.helpers import loaded, office
from tests.appraisal.short import short_round
from tests.conventions.routes import filled
from tests.files.samples import picture
from tests.matters.telling import answered, code_of, receipt_url, switch
from tests.rulebook.rules import set_rule
from tests.support.locks import locks
from tests.support.visitor import HTMX
from xiqiao.appraisal.judging.marks_file import read_marks_file
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.panel import slips
from xiqiao.appraisal.panel.guest_access import SHEET_ENDPOINTS
from xiqiao.appraisal.rubric_files.importer import MOST_LINES
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.appraisal.sheets.models import LONGEST_REASON
from xiqiao.core.authority import is_outward_endpoint, serves_anonymous
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http import bodies
from xiqiao.core.locking.transactions import reading
from xiqiao.meetings.reading.word_file import LONGEST_TEXT

FORM = "application/x-www-form-urlencoded"
MULTIPART = "multipart/form-data; boundary=b"
JSON = "application/json"
KB, MB = 1024, 1024 * 1024
#: A rare character takes 12 bytes in a URL-encoded form, and no character takes more.
WIDEST = "𠮷"


@pytest.fixture
def slip(app, in_db):
    """Turn the application into the public server, open to residents and judges. Return the path of a slip."""
    in_db(lambda: short_round(Guest("何佩珊", None)))
    with in_db:
        switch(True)
        set_rule(SCORES_OUTSIDE, True)
        round_ = loaded(1)
        slips.issue_slip(round_.judges[3], **office())
        code = slips.code_of(slips.valid_slip(round_.judges[3]))
    app.config["OUTWARD"] = True
    return f"/judge-slips/{code}"


@pytest.fixture
def judge(slip, visitor):
    phone = visitor()
    phone.fill_in(slip)
    return phone


def send(person, path, body, kind=FORM):
    """Post the body with a valid token. Return the response, and the number of bytes that the server read."""
    stream = BytesIO(body)
    headers = {**HTMX, "X-CSRFToken": person.token()}
    return person.client.post(path, input_stream=stream, content_type=kind, headers=headers), stream.tell()


def multipart(*sizes, is_file=False):
    head = b'--b\r\nContent-Disposition: form-data; name="%%04d"%s\r\n\r\n' % (b'; filename="a"' if is_file else b"")
    return b"".join(head % number + b"x" * size + b"\r\n" for number, size in enumerate(sizes)) + b"--b--\r\n"


@pytest.mark.both_engines
def test_anonymous_post_never_takes_the_write_lock(app, slip, judge, visitor, statements):
    paths = [
        filled(rule.rule, ["1"] * 4)
        for rule in app.url_map.iter_rules()
        if "POST" in rule.methods and (rule.endpoint in SHEET_ENDPOINTS or serves_anonymous(app, rule.endpoint))
    ]
    stranger = visitor()
    for path in (*paths, slip, "/sign-out", "/sign-in"):  # the slip is bound to the judge's phone
        with statements() as seen:
            response, _ = send(stranger, path, b"form_key=1&drawn_for=1")
        assert locks(seen) == [], path
        assert response.status_code in (401, 404) or path == "/appearance", path
    with statements() as seen:
        judge.post("/sheets/1/beginning", status=303)
    assert len(locks(seen)) == 1


def test_post_views_of_the_public_server_have_a_find_by_code_attribute(app):
    endpoints = {rule.endpoint for rule in app.url_map.iter_rules() if "POST" in rule.methods}
    public = {endpoint for endpoint in endpoints if is_outward_endpoint(app, endpoint)}
    only_set_cookies = {"home.set_appearance", "announcement_schedule.remember"}
    assert {name for name in public if not hasattr(app.view_functions[name], "find_by_code")} == only_set_cookies


def test_large_anonymous_request_body_is_refused_unread(slip, visitor):
    fields, upload = b"a=1&" * 5_000_000, multipart(64 * KB, is_file=True)
    for path, body, kind, status in (
        ("/sheets/1", fields, FORM, 413),
        ("/judge-slips/x", b"reason=" + b"%E6%84%8F%E8%A7%81" * 1_100_000, FORM, 413),
        ("/sign-in", fields, FORM, 404),
        ("/sign-in", b"a=1", FORM, 404),
        ("/nowhere", multipart(1), MULTIPART, 404),
        ("/appearance", upload, MULTIPART, 413),
        ("/s/x/photographs", upload, MULTIPART, 404),
        ("/sheets/1/photographs/1/key", upload, MULTIPART, 401),  # the phone keeps it for the next scan
    ):
        response, bytes_read = send(visitor(), path, body, kind)
        assert (response.status_code, bytes_read) == (status, 0), path


@pytest.mark.parametrize(
    ("sender", "text_bytes", "fields", "parts"),
    [
        ("stranger", 64 * KB, 1000, 200),
        ("resident", 256 * KB, 1000, 200),
        ("judge", MB, 5000, 200),
        ("intranet", 4 * MB, 150_000, 3000),
    ],
)
def test_request_size_limits_are_enforced_exactly_for_each_kind_of_user(
    request, visitor, in_db, statements, sender, text_bytes, fields, parts
):
    person, path = visitor(), "/appearance"
    if sender != "intranet":
        request.getfixturevalue("slip")
    if sender == "resident":
        path = f"/s/{in_db(code_of)}"
    if sender == "judge":
        person, path = request.getfixturevalue("judge"), "/sheets/import"
    half, largest = text_bytes // 2, text_bytes if sender == "stranger" else 22 * MB
    for limit, kind, fitting, too_large in (
        ("form", FORM, b"a" * text_bytes, b"a" * (text_bytes + 1)),
        ("JSON", JSON, b"{}".ljust(text_bytes), b"{}".ljust(text_bytes + 1)),
        ("fields", FORM, b"&".join(b"%d" % number for number in range(fields)), b"a&" * fields + b"a"),
        ("parts", MULTIPART, multipart(*[1] * parts), multipart(*[1] * (parts + 1))),
        ("texts", MULTIPART, multipart(half, half - KB), multipart(half, half + 1)),
        ("file", MULTIPART, multipart(largest - KB, is_file=True), multipart(largest, is_file=True)),
    ):
        assert send(person, path, fitting, kind)[0].status_code in (200, 204, 422), limit
        with statements() as seen:
            response, _ = send(person, path, too_large, kind)
        assert (response.status_code, "超过了限制" in response.text, locks(seen)) == (413, True, []), limit


def test_malformed_or_non_object_json_returns_400(visitor):
    for body in (b"[1]", b"1", b"{", b"[" * 50_000):
        assert send(visitor(), "/judge-slips/x", body, JSON)[0].status_code == 400, body[:3]


def test_marks_file_is_limited_to_4_mb():
    content = b'{"format": "xiqiao-marks/1", "account": "a", "marks": []}'
    assert read_marks_file(content.ljust(4 * MB)) == ("a", [])
    with pytest.raises(RuleBroken, match="超过 4 MB"):
        read_marks_file(content.ljust(4 * MB + 1))


def test_longest_minutes_and_score_sheet_fit_the_body_limits(app):
    item = dict.fromkeys(("text", "decision", "points"), WIDEST * LONGEST_TEXT)
    sheet = {f"m{number}-reason": WIDEST * LONGEST_REASON for number in range(MOST_LINES)}
    for limits, fields in ((bodies.INTRANET, item), (bodies.PUBLIC_WITH_SESSION, sheet)):
        with app.test_request_context(method="POST", data=fields) as context:
            bodies.parse_body(limits)
            assert context.request.form.to_dict() == fields


def test_form_with_office_figures_for_300_stations_is_within_the_request_size_limits(lin, in_db):
    figures.begin(lin, in_db)
    names = (f"f{station}-{line}" for station in range(1000, 1300) for line in range(1000, 1000 + MOST_LINES))
    body = "act=check" + "".join(f"&{name}=99.75&{name}-was=99.25" for name in names)
    assert send(lin, figures.GRID, body.encode())[0].status_code == 200


def test_resident_can_send_a_large_photograph_and_a_rating(slip, visitor, in_db):
    resident, photograph = visitor(), picture("PNG", (400, 300), compress_level=0)
    assert len(photograph) > bodies.PUBLIC_WITH_CODE.text_bytes
    sent = resident.fill_in(f"/s/{in_db(code_of)}", text="井盖松了", photo=(BytesIO(photograph), "井盖.png"))
    assert "照片 1 张" in resident.open(sent.location)
    receipt = in_db(lambda: receipt_url(answered()))
    resident.fill_in(receipt, f"{receipt}/rating", satisfaction="satisfied")


def test_request_is_refused_if_its_judge_slip_is_voided_during_parsing(judge, in_db, monkeypatch):
    def void(_limits):
        with reading(only=False), in_db:
            round_ = loaded(1)
            slips.void_slip(round_.judges[3], "遗失", **office())

    monkeypatch.setattr(bodies, "parse_body", void)
    judge.post("/sheets/1/beginning", status=401)
