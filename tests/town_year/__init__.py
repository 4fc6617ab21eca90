import pytest

MODULES = ("appraisal", "calendar", "meetings", "operations", "setup")
pytest.register_assert_rewrite(*(f"{__name__}.{name}" for name in MODULES))
