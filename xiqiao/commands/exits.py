"""Ways to end a command with a sentence."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

import click

from xiqiao.operations.faults import BackupFault


def fail(sentence: str) -> NoReturn:
    click.echo(sentence, err=True)
    sys.exit(1)


@contextmanager
def exit_on_backup_fault(introduction: str = "") -> Iterator[None]:
    """Print a BackupFault after the introduction and exit. The fault comes last: it may end with a command to copy."""
    try:
        yield
    except BackupFault as error:
        fail(f"{introduction}{error}")
