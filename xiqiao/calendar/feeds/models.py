"""Table of calendar feeds (订阅)."""

from datetime import datetime

from sqlalchemy import ForeignKey, Index, String
from sqlalchemy.orm import Mapped, mapped_column, relationship

from xiqiao.accounts.models import Account
from xiqiao.calendar.models import Theme
from xiqiao.core.db import Model, Reference
from xiqiao.core.http.ids import code_for
from xiqiao.core.labels import Labelled
from xiqiao.organisation.models import Unit
from xiqiao.organisation.town_names import town_names

PURPOSE = "feed"


class FeedKind(Labelled):
    PERSONAL = "personal", "我的活动"
    BRANCH = "branch", "支部的活动"
    VILLAGE = "village", "村（社区）的活动"
    #: No longer offered; feeds that were made earlier still work.
    THEME = "theme", "一个主题的活动"
    TOWN = "town", "全镇的活动"


class Feed(Model):
    """URL of a feed, which an account made for itself and can revoke."""

    __table_args__ = (Index("ix_feed_account", "account_id", "revoked_at"),)

    kind: Mapped[FeedKind]
    account_id: Mapped[int] = mapped_column(ForeignKey("account.id"))
    unit_id: Mapped[int | None] = mapped_column(ForeignKey("unit.id"))
    theme_id: Mapped[int | None] = mapped_column(ForeignKey("theme.id"))
    nonce: Mapped[str] = mapped_column(String(32))
    made_at: Mapped[datetime]
    revoked_at: Mapped[datetime | None]

    account: Mapped[Account] = relationship(lazy="joined")
    unit: Mapped[Unit | None] = relationship(lazy="joined")
    theme: Mapped[Theme | None] = relationship(lazy="joined")

    @property
    def reference(self) -> Reference:
        return Reference("feed", self.id, self.title)

    @property
    def code(self) -> str:
        return code_for(PURPOSE, self.id, self.nonce)

    @property
    def title(self) -> str:
        town = town_names()
        subject = self.theme.name if self.theme else town.wording(self.kind.label)
        return f"{town.place}党建：{self.unit.short_name if self.unit else subject}"
