"""Texts and names on the page of a matter, as one reader may see them."""

from dataclasses import dataclass

from xiqiao.core.text.phones import without_phones
from xiqiao.matters.models import Matter, Step


@dataclass(frozen=True)
class ReadableTexts:
    """Presenter that hides the reporter's name and words, and masks phones, unless `policy.may_read_reporter` holds."""

    may_read_reporter: bool

    def text(self, text: str) -> str:
        return text if self.may_read_reporter else without_phones(text)

    def step_text(self, step: Step) -> str:
        return "" if step.is_of_reporter and not self.may_read_reporter else self.text(step.text)

    def author(self, step: Step) -> str:
        is_named_reporter = step.by_name and not step.by_unit
        return step.by_name if self.may_read_reporter and is_named_reporter else step.author

    def has_report(self, matter: Matter) -> bool:
        """Return whether the page quotes the reporter's own words."""
        return matter.is_reported and self.may_read_reporter

    def has_content(self, matter: Matter) -> bool:
        """Return whether the page shows 主要内容. Of a listed project, other readers get only the entry in the list."""
        return not matter.is_reported and bool(matter.text) and (self.may_read_reporter or not matter.responsible)

    def description(self, matter: Matter) -> str:
        """Return the matter's text and place, or "" if this reader may not see them."""
        if not (self.has_report(matter) or self.has_content(matter)):
            return ""
        return self.text(matter.text) + (f"（{self.text(matter.place)}）" if matter.place else "")
