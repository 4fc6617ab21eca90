"""Table of stored files. Their content is on the disk, under its digest."""

from datetime import datetime

from sqlalchemy import CheckConstraint, String
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.db import Model, Reference
from xiqiao.files.disk import is_content_lost

MADE_BY_PROGRAM = 0


class File(Model):
    """Stored file. Its `name` serves only for display and downloads."""

    __table_args__ = (CheckConstraint("octets > 0", name="not_empty"),)

    #: SHA-256 of the content, and its name on the disk.
    digest: Mapped[str] = mapped_column(String(64), index=True)
    thumbnail_digest: Mapped[str | None] = mapped_column(String(64))
    name: Mapped[str] = mapped_column(String(120))
    mime: Mapped[str] = mapped_column(String(100))
    #: Size in bytes.
    octets: Mapped[int]
    #: Id of the account, or `MADE_BY_PROGRAM`.
    stored_by_id: Mapped[int]
    stored_at: Mapped[datetime]

    @property
    def code(self) -> str:
        """Return the key of the file in URLs. The id would reveal how many files other people have stored.

        Rows with the same content share it, so it is looked up only among the files of one owner.
        """
        return self.digest[:16]

    @property
    def is_image(self) -> bool:
        return self.mime.startswith("image/")

    @property
    def is_lost(self) -> bool:
        return is_content_lost(self.digest)

    @property
    def reference(self) -> Reference:
        return Reference("file", self.id, self.name)
