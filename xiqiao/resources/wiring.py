"""All that `resources` adds to the application."""

from flask import Flask

from xiqiao.core.http.features import add_pages
from xiqiao.imports.importers import register
from xiqiao.organisation.unit_hooks import register_unit_hooks
from xiqiao.resources import policy, search, settings, views
from xiqiao.resources.lecturers import views as lecturers_views
from xiqiao.resources.lecturers.importer import LecturersImporter
from xiqiao.resources.lessons import views as lessons_views
from xiqiao.resources.lessons.importer import LessonsImporter
from xiqiao.resources.places import views as places_views
from xiqiao.resources.places.importer import PlacesImporter
from xiqiao.resources.routes import views as routes_views
from xiqiao.resources.routes.importer import RoutesImporter
from xiqiao.resources.unit_hooks import ResourcesOnUnits

#: Imported only for the permissions, searches and rules that they declare.
IMPORTED = (policy, search, settings)


def init_app(app: Flask) -> None:
    add_pages(app, lecturers_views.bp, places_views.bp, views.bp)
    add_pages(app, lessons_views.bp, feature="lessons")
    add_pages(app, routes_views.bp, feature="routes")
    for importer in (PlacesImporter(), LecturersImporter(), RoutesImporter(), LessonsImporter()):
        register(importer)
    register_unit_hooks(ResourcesOnUnits())
