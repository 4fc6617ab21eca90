import os
import random
import secrets
from collections.abc import Callable
from pathlib import Path

import pytest


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Leave the bundles to `make soak`: they need the network and Wine, and take minutes."""
    return (
        True
        if collection_path.name in ("test_bundles.py", "test_arm_bundle.py") and not config.getoption("--soak")
        else None
    )


@pytest.fixture(autouse=True)
def seed(request: pytest.FixtureRequest) -> str:
    """Seed `random` with the test's name. `make soak` adds a random word, which a failure prints as `SEED=word`."""
    word = os.environ.get("SEED", secrets.token_hex(4)) if request.config.getoption("--soak") else ""
    print(f"SEED={word}")
    random.seed(whole := f"{request.node.name} {word}")
    return whole


@pytest.fixture
def amount(request: pytest.FixtureRequest) -> Callable[[int, int], int]:
    """Return a function that chooses the normal or the long amount: `amount(3, 200)` is 200 in `make soak`."""
    is_soak = bool(request.config.getoption("--soak"))
    return lambda short, long: long if is_soak else short
