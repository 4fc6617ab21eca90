"""Table of attachments that were found missing or damaged."""

from datetime import datetime

from sqlalchemy import String
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.db import Base


class DamagedAttachment(Base):
    """Attachment that a night has put back, or whose loss it has reported."""

    __tablename__ = "attachment_fault"

    digest: Mapped[str] = mapped_column(String(64), primary_key=True)
    is_mended: Mapped[bool]
    found_at: Mapped[datetime]
