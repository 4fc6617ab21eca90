"""All that `unit_pages` adds to the application."""

from flask import Flask

from xiqiao.core.dashboard import register_todo_sources
from xiqiao.core.http.features import add_pages
from xiqiao.unit_pages import dashboard, figure_views, first_week_views, policy, search, settings, views
from xiqiao.unit_pages.cards import views as cards_views

#: Imported only for the permissions, searches and rules that they declare.
IMPORTED = (policy, search, settings)


def init_app(app: Flask) -> None:
    add_pages(app, figure_views.bp, first_week_views.bp, views.bp)
    add_pages(app, cards_views.bp, feature="cards")
    register_todo_sources(*dashboard.TODO_SOURCES)
