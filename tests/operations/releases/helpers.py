"""Steps that finish the work of several releases."""

from tests.imports.staged import read
from xiqiao.core.db import db
from xiqiao.imports.models import Batch, BatchState


def confirm_list(office, in_db, batch_id):
    """Press 导入; a second time if the new program wants to compare the list again first."""
    path = f"/imports/batches/{batch_id}"
    office.fill_in(path, f"{path}/confirm")
    read(office.app, path)
    if in_db(lambda: db.session.get_one(Batch, batch_id).state) is BatchState.READY:
        office.fill_in(path, f"{path}/confirm")
    assert in_db(lambda: db.session.get_one(Batch, batch_id).state) is BatchState.CONFIRMED
