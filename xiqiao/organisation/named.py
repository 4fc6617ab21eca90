"""Base of the tables of people, which are sorted by name."""

from sqlalchemy import String
from sqlalchemy.orm import InstrumentedAttribute, Mapped, mapped_column, validates

from xiqiao.core.descriptions import labelled_column
from xiqiao.core.text.name_keys import pinyin_key, strokes_key
from xiqiao.rulebook.queries import in_force
from xiqiao.rulebook.settings import NAME_ORDER


class Named:
    """Base of members, accounts and lecturers: a name, with the keys by which lists are sorted."""

    name: Mapped[str] = labelled_column("姓名", String(40), if_empty="请填写姓名。")
    name_pinyin: Mapped[str] = mapped_column(String(120))
    name_strokes: Mapped[str] = mapped_column(String(120))

    @validates("name")
    def _set_sort_keys(self, _key: str, name: str) -> str:
        self.name_pinyin = pinyin_key(name)
        self.name_strokes = strokes_key(name)
        return name

    @classmethod
    def name_order(cls) -> InstrumentedAttribute[str]:
        """Return the column to sort by: 姓氏笔画 or pinyin, as the office chose."""
        return cls.name_pinyin if in_force(NAME_ORDER) == "pinyin" else cls.name_strokes
