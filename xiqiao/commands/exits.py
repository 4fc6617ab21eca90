"""Ways to end a command with a sentence."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

import click

from xiqiao.operations.errors import BackupError


def fail(sentence: str) -> NoReturn:
    click.echo(sentence, err=True)
    sys.exit(1)


@contextmanager
def exit_on_backup_error(introduction: str = "") -> Iterator[None]:
    """Print a BackupError after the introduction and exit. The error comes last: it may end with a command to copy."""
    try:
        yield
    except BackupError as error:
        fail(f"{introduction}{error}")
