"""All that `imports` adds to the application."""

from flask import Flask

from xiqiao.core.http.features import add_pages
from xiqiao.imports import settings
from xiqiao.imports.batches import download_views
from xiqiao.imports.batches import views as batches_views

#: These register their rules, jobs, searches, desk items or further pages when they are imported.
IMPORTED = (settings,)


def init_app(app: Flask) -> None:
    add_pages(app, download_views.bp, batches_views.bp)
