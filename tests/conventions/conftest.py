import pytest

from tests.conventions import sources


@pytest.fixture(scope="package", autouse=True)
def _free_syntax_trees():
    """Free the parsed modules after these tests: they take 200 MB."""
    yield
    sources.parsed.cache_clear()
    sources.nodes.cache_clear()
