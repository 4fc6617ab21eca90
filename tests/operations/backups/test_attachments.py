"""Damaged and lost attachments: what a restore brings back, how it names the rest, and what pages say."""

import io

import pytest
from flask_migrate import downgrade
from PIL import Image

from tests.files.samples import pdf, photograph
from tests.meetings.helpers import committed, started
from tests.meetings.ready import made_ready, with_pages
from tests.operations.backups.helpers import damage, mounted_disk, stored_file
from tests.support.actions import confirm, reopen
from tests.support.cast import account
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.disk import is_intact, path_of
from xiqiao.files.store import LOST, LOST_PICTURE, store_content
from xiqiao.meetings.attachments.actions import remove_file
from xiqiao.meetings.papers.record import as_jpeg
from xiqiao.operations.backups.actions import create_backup
from xiqiao.operations.backups.attachments import RECORDS
from xiqiao.operations.backups.repairing import repair_attachments
from xiqiao.operations.schema import MIGRATIONS
from xiqiao.organisation.models import Unit


def test_every_table_with_attachments_is_listed_in_the_records_constant():
    tables = [
        table
        for table in db.metadata.tables.values()
        if any(key.column.table.name == "file" for key in table.foreign_keys)
    ]
    assert {table.name for table in tables} == RECORDS.keys()
    assert all(RECORDS[table.name][1] in table.columns for table in tables)


@pytest.mark.both_engines
def test_restore_replaces_damaged_attachments_with_intact_copies_and_lists_the_lost_ones(
    app, run, in_db, settings, tmp_path, monkeypatch
):
    def attach():
        files = [stored_file(seed) for seed in range(4)]
        unit = db.session.get_one(Unit, 3)
        unit.brand_photo_id = files[3].id
        db.session.commit()
        return [file.digest for file in files]

    mounted_disk(app, tmp_path / "disk", monkeypatch).has_links = False
    in_backup, in_instance, in_other_backup, lost = in_db(attach)
    other, backup = in_db(create_backup), in_db(create_backup)
    for files, whole in (
        (backup.files, in_backup),
        (settings.files_folder, in_instance),
        (other.files, in_other_backup),
    ):
        for digest in {in_backup, in_instance, in_other_backup, lost} - {whole}:
            damage(files, digest)
    code, output = run("backup", "drill")
    assert (code, "有 3 个附件缺少或被改动过：单位 3；" in output) == (1, True), output
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output
    assert "有 2 个附件坏了，已改用别处完好的" in output
    assert "有 1 个附件已丢失，别的备份里也没有完好的：单位 3。" in output
    assert "张三" not in output
    assert (
        in_db(lambda: [is_intact(path_of(digest)) for digest in (in_backup, in_instance, in_other_backup)])
        == [True] * 3
    )
    assert "有 1 个附件的内容变了或读不出：单位 3。" in run("doctor")[1]


def test_lost_attachment_does_not_block_an_upgrade(app, run, attachment, settings):
    with app.app_context():
        downgrade(directory=str(MIGRATIONS), revision="-1")
    damage(settings.files_folder, attachment)
    code, output = run("upgrade")
    assert (code, "有 1 个附件缺少或被改动过" in output, "已升级到" in output) == (0, True, True), output


def test_a_record_says_which_of_its_attachments_are_lost(in_db, visitor, settings):
    feng = visitor("feng")

    def start():
        meeting = started("东一")
        db.session.commit()
        return meeting.id

    meeting_id = in_db(start)
    uploads = [(io.BytesIO(pdf()), "材料.pdf"), (io.BytesIO(photograph()), "会场.jpg")]
    feng.post(f"/meetings/{meeting_id}/files", status=303, file=uploads)
    page = feng.open(f"/meetings/{meeting_id}/files")
    assert "已丢失" not in page
    for path in settings.files_folder.glob("??/*"):
        damage(settings.files_folder, path.name)
    assert "已丢失" in feng.open(f"/meetings/{meeting_id}/files")
    assert LOST in feng.open(f"/meetings/{meeting_id}/files/1", 409)
    picture = feng.client.get(f"/meetings/{meeting_id}/files/2?small=y")
    assert (picture.status_code, picture.data) == (410, LOST_PICTURE.read_bytes())


def test_removed_attachment_is_repaired_only_if_a_final_version_still_lists_it(
    app, in_db, settings, tmp_path, monkeypatch
):
    with in_db:
        meeting = with_pages(started("东一"), "定稿里的.jpg")
        confirm(made_ready(meeting))
        reopen(committed(meeting), "传错了")
        meeting = with_pages(committed(meeting), "后来的.jpg")
        digests = [record_file.file.digest for record_file in meeting.files]
        for record_file in list(meeting.files):
            remove_file(meeting, record_file, by=account("feng"), at=now())
    mounted_disk(app, tmp_path / "disk", monkeypatch).has_links = False
    in_db(create_backup)
    for digest in digests:
        damage(settings.files_folder, digest)
    with in_db:
        assert repair_attachments(now()) == set()
        assert [is_intact(path_of(digest)) for digest in digests] == [True, False]


def test_word_file_gets_a_placeholder_for_a_lost_picture(context):
    assert Image.open(io.BytesIO(as_jpeg("0" * 64, (40, 30)))).size == (40, 30)


def test_damaged_attachment_is_repaired_when_the_same_content_is_stored_again(context, settings):
    digest = store_content(b"a photograph")
    damage(settings.files_folder, digest)
    store_content(b"a photograph")
    assert is_intact(path_of(digest))
