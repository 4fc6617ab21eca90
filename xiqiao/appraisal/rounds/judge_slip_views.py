"""评委条: pages to invite judges without an account, and to print their slips."""

from collections.abc import Sequence

from flask import Blueprint, Flask, Response, request, url_for
from flask_login import current_user
from wtforms import SelectField

from xiqiao.accounts.account_views import offered_units
from xiqiao.accounts.sessions import open_session
from xiqiao.accounts.sign_in_views import go_to_next_step
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.rounds.judge_slips import (
    appoint_guest,
    code_of,
    issue_slip,
    slip_of,
    slips_of,
    use_slip,
    void_slip,
    why_guest_expired,
    why_not_use,
)
from xiqiao.appraisal.rounds.models import JudgeSlip
from xiqiao.appraisal.rounds.panel_views import ask_why_late
from xiqiao.appraisal.rounds.queries import round_for
from xiqiao.core.authority import Refused, by_code, serves_anonymous
from xiqiao.core.clock import now
from xiqiao.core.db import db, find_or_404
from xiqiao.core.fields import choices, text_field
from xiqiao.core.forms import Form, ask, reason_form
from xiqiao.core.pages import feature_here, go, page
from xiqiao.organisation.models import Unit

#: Blueprints and endpoints that judges with a slip may open besides the sheets.
BESIDE_SHEETS = ("sign_in", "judge_slip", "home.set_appearance", "recusal.own", "recusal.withdraw")


def init_slips(app: Flask) -> None:
    """Allow judges with a slip only the sheets of their round."""

    @app.before_request
    def restrict_guests() -> Response | None:
        if serves_anonymous(app, request.endpoint):
            return None
        if not current_user.is_authenticated or not current_user.is_guest:
            return None
        if request.blueprint in BESIDE_SHEETS or request.endpoint in BESIDE_SHEETS:
            return None
        # All pages of the package `appraisal/sheets` are open to judges with a slip.
        blueprint = app.blueprints.get(request.blueprint or "")
        if feature_here() == "appraisal" and blueprint and ".sheets." in blueprint.import_name:
            if why_not := why_guest_expired(current_user.id):
                raise Refused(why_not)
            return None
        if request.method != "POST":
            return go("day.show")
        raise Refused("评委条只能用来评这一轮。")


class GuestForm(Form):
    name = text_field("姓名", 40, "请写评委的姓名。", autocomplete="off")
    unit_id = SelectField("单位", coerce=int, description="本村（社区）的评委不评本村（社区）的站点")
    reason = text_field("原因", 200, "", "例如：代替生病的评委")


judge_slips = Blueprint("judge_slip", __name__)


@judge_slips.route("/rounds/<int:round_id>/judge-slips/new", methods=["GET", "POST"])
def add(round_id: int) -> Response:
    """Add a judge without an account."""
    round_ = round_for(round_id, "read_panel", "keep_rounds")
    form = GuestForm()
    form.unit_id.choices = choices([(0, "镇里或外单位"), *offered_units()])
    ask_why_late(form, round_)

    def appoint() -> Judge:
        unit = db.session.get(Unit, form.unit_id.data)
        reason = form.data.get("reason", "")
        judge = appoint_guest(round_, form.name.data, unit, reason=reason, by=current_user, at=now())
        db.session.flush()
        issue_slip(judge, by=current_user, at=now())
        return judge

    return ask(
        form,
        appoint,
        lambda judge: f"已聘请 {judge.name}。请打印评委条交给本人。",
        (url_for("judge_slip.show", round_id=round_id), "评委条"),
        heading="加没有账号的评委",
        submit="聘请",
    )


@judge_slips.route("/judge-slips/<code>", methods=["GET", "POST"], endpoint="open")
@by_code
def open_sheets(code: str) -> Response:
    """Open the sheets with the code of a slip."""
    slip = slip_of(code)
    form = Form()
    why_not = why_not_use(slip)
    if slip and not why_not and form.accepts(lambda: use_slip(slip, at=now())):
        return go_to_next_step(
            open_session(slip.judge.account, remember=True, pending=None, at=now()), url_for("day.show")
        )
    judge = slip.judge if slip and not why_not else None
    return page("appraisal/open_slip.html", 404 if why_not else form.status, form=form, judge=judge, why_not=why_not)


@judge_slips.get("/rounds/<int:round_id>/judge-slips")
def show(round_id: int) -> Response:
    """Show the slips for printing."""
    round_ = round_for(round_id, "keep_slips")
    return page("appraisal/judge_slips.html", round_=round_, slips=_printed_slips(round_))


@judge_slips.post("/rounds/<int:round_id>/judge-slips")
def issue(round_id: int) -> Response:
    """Issue a new slip to the judge that the form names, else a first one to each judge without a slip."""
    round_ = round_for(round_id, "keep_slips")
    named_id = request.form.get("judge", type=int)
    judge_ids = [named_id] if named_id else [judge_id for judge_id, slip in slips_of(round_).items() if slip is None]
    for judge_id in judge_ids:
        issue_slip(find_or_404(round_.judges, judge_id), by=current_user, at=now())
    return go("judge_slip.show", round_id=round_id)


@judge_slips.route("/rounds/<int:round_id>/judge-slips/<int:judge_id>/voiding", methods=["GET", "POST"])
def void(round_id: int, judge_id: int) -> Response:
    round_ = round_for(round_id, "keep_slips")
    judge = find_or_404(round_.judges, judge_id)
    form = reason_form(longest=100)
    return ask(
        form,
        lambda: void_slip(judge, form.reason.data, by=current_user, at=now()),
        f"{judge.name}的评委条已作废。",
        (url_for("judge_slip.show", round_id=round_id), "评委条"),
        heading="作废评委条",
        submit="作废",
        danger=True,
        intro=f"作废以后，{judge.name}的手机马上打不开评分表。已经评的分都保留。",
    )


def _printed_slips(round_: Round) -> Sequence[tuple[Judge, JudgeSlip | None, str]]:
    """Return the judges who need a slip, each with the slip, or None, and its address."""
    judges = {judge.id: judge for judge in round_.active_judges}
    return [
        (judges[judge_id], slip, url_for("judge_slip.open", code=code_of(slip), _external=True) if slip else "")
        for judge_id, slip in slips_of(round_).items()
    ]
