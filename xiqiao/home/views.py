"""Pages that everybody opens: 我的工作台, 更多, 个人信息说明, and the switch for the look of pages."""

from flask import Blueprint, Response, make_response, render_template, request, session

from xiqiao.accounts.roles import OFFICE, Role
from xiqiao.accounts.sign_in_views import TYPED
from xiqiao.calendar.reminder_views import count_unseen
from xiqiao.calendar.reminders import notices_for
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import by_roles, holds_any, outward, person_here, public, require
from xiqiao.core.clock import now, today
from xiqiao.core.pages import go_to, local_path, page
from xiqiao.home.appearance import appearance, store_appearance
from xiqiao.home.desk import waiting_for
from xiqiao.home.desk_panels import NextEvent, coming_lines, duty_values, is_town_staff, next_event_of
from xiqiao.home.town import month_of
from xiqiao.home.town_views import town_page

by_roles("open_desk", "打开我的工作台：所有登录人员。")
by_roles(
    "read_town", "查看全镇一页：镇领导、党建办。", roles=(*OFFICE, "approver"), refusal="全镇一页由镇领导和党建办查看。"
)

#: Most moved or cancelled events. The others are among the reminders.
MOST_CHANGED = 3


bp = Blueprint("home", __name__)


@bp.get("/")
def desk() -> Response:
    """Show the desk. Events that have a panel of their own are not repeated among the lines."""
    require("open_desk")
    account = person_here()
    at = now()
    viewer = viewer_of(account)
    news = notices_for(viewer, account.id, at)
    if account.holds("approver") and not holds_any(account, OFFICE):  # leaders begin with the whole town
        return town_page(month_of(today()), waiting_for(account, news), unseen=count_unseen(news))
    next_lines = coming_lines(account, viewer, at)
    takes_part = account.member_id is not None and account.roles <= {Role.MEMBER}  # a member without other work
    next_event = next_event_of(account, next_lines, news=news, at=at) if takes_part else NextEvent()
    changes = next_event.changed[:MOST_CHANGED]
    featured_event_ids = {next_event.line.event_id} if next_event.line else set()
    featured_event_ids |= {notice.event.id for notice in changes}
    other_news = [notice for notice in news if notice.event.id not in featured_event_ids]
    if takes_part:
        other_news = [notice for notice in other_news if not notice.is_pressing]
    return page(
        "home/desk.html",
        unseen=count_unseen(news),
        waiting=waiting_for(account, other_news),
        takes_part=takes_part,
        next_line=next_event.line,
        own_reply=next_event.reply,
        move_notice=next_event.moved,
        changed=changes,
        changed_besides=len(next_event.changed[MOST_CHANGED:]),
        coming=[line for line in next_lines if line.event_id not in featured_event_ids],
        is_town_staff=is_town_staff(account),
        today=today(),
        **duty_values(account, today()),
    )


@bp.get("/more")
def more() -> Response:
    require("open_desk")
    return page("home/more.html")


@bp.post("/appearance")
@outward
def set_appearance() -> Response:
    """Store the look in a cookie of this browser. A setting that the form does not name stays."""
    current_look = appearance(request.form.get("next", ""))
    is_large = request.form["large"] == "1" if "large" in request.form else current_look.large
    theme = request.form.get("theme", current_look.theme)
    if "login" in request.form:  # the page of the sign-in is drawn anew
        session[TYPED] = request.form["login"][:60]
    response = go_to(local_path(request.values.get("next")) or "/")
    if response.headers.pop("HX-Redirect", None):
        response.headers["HX-Refresh"] = "true"  # a page that the phone has cached would keep its old look
    store_appearance(response, is_large=is_large, theme=theme)
    return response


@bp.get("/privacy")
@public
def privacy() -> Response:
    """Explain which personal data is kept, why and how long (个人信息保护法 art. 17)."""
    return make_response(render_template("home/privacy.html"))
