"""Tuning of the garbage collector, for the places where one of our processes starts."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

#: Pages and imported lists make many objects and little garbage.
THRESHOLDS = (50_000, 20)


@contextmanager
def loading_program() -> Iterator[None]:
    """Pause the collector within this block. Afterwards it runs seldom, and skips all that exists by then.

    Loading makes only long-lived objects; collecting meanwhile costs a quarter of the start-up time.
    """
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()  # the collector writes to the objects, which would copy their memory in each fork
        gc.set_threshold(*THRESHOLDS)
        gc.enable()
