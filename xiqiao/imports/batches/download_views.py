"""Downloads of workbooks to fill in and import: empty, or with the present data."""

from flask import Blueprint, Response
from flask_login import current_user
from wtforms.validators import Optional

from xiqiao.audit.record import record_access
from xiqiao.core.clock import today
from xiqiao.core.fields import YearField
from xiqiao.core.filters import QueryForm
from xiqiao.core.pages import redirect_to_path
from xiqiao.documents.downloads import as_download
from xiqiao.imports.batches.views import importer_or_404
from xiqiao.imports.importers import yearly_records
from xiqiao.imports.list_workbooks import list_workbook


class DownloadYearQuery(QueryForm):
    year = YearField("年份", [Optional()])


bp = Blueprint("download", __name__, url_prefix="/imports")


@bp.get("/<kind>/template")
def template(kind: str) -> Response:
    importer = importer_or_404(kind)
    return as_download(list_workbook(importer), f"{importer.title}模板.xlsx")


@bp.get("/<kind>/list")
def show(kind: str) -> Response:
    """Download the present data of a list. A yearly list has the data of one year."""
    importer = importer_or_404(kind)
    if url := importer.download_page():
        return redirect_to_path(url)
    if likely_year := importer.likely_year(today()):
        chosen_year = DownloadYearQuery.read().year.data
        year, records = yearly_records(importer, likely_year, chosen_year=chosen_year, by=current_user)
        further_tables = importer.further_tables(year, current_user)
        period = str(year)
    else:
        records = list(importer.current_records(today(), current_user))
        further_tables = {}
        period = today().isoformat()
    record_access("access.list_exported", by=current_user, kind=importer.title, count=len(records))
    workbook = list_workbook(importer, records, further_tables, f"筛选条件：年度={period}" if likely_year else "")
    return as_download(workbook, f"{importer.title} {period}.xlsx")
