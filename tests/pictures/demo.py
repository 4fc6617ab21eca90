"""A new demonstration, and browser pages behind its doors."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

import time_machine
from playwright.sync_api import Browser, Page

from tests.clock import BROWSER_SCRIPT
from tests.support.engines import once, scratch
from tests.support.machine import PATIENCE
from tests.support.ports import free_port
from xiqiao.config import ROOT
from xiqiao.home.manuals.library import PICTURE_DENSITY

PHONE = {"width": 360, "height": 676}
DESKTOP = {"width": 1280, "height": 720}
#: A notice has its link only if phones can reach the server. The pictures open such links on the demo itself.
PUBLIC_URL = "https://huodong.example/"


@contextmanager
def demonstration() -> Iterator[str]:
    """Start a copy of the default demonstration, which is built once in a run, and yield its URL."""
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(once("demonstration", _build), folder, dirs_exist_ok=True)
        with _launched(folder) as base_url:
            yield base_url


def _build() -> str:
    folder = tempfile.mkdtemp(dir=scratch())
    with _launched(folder):
        return folder


@contextmanager
def _launched(folder: str) -> Iterator[str]:
    """Start the launcher as `make run` does, and yield the URL that it prints once the demonstration is ready."""
    inherited = {name: value for name, value in os.environ.items() if name not in ("SIZE", "DEMO", "DATABASE_URL")}
    environment = inherited | {"XIQIAO_INSTANCE": folder, "HOST": "127.0.0.1", "PORT": str(free_port())}
    environment["XIQIAO_PUBLIC_URL"] = PUBLIC_URL
    command = [sys.executable, "-m", "xiqiao.launch"]
    with subprocess.Popen(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, encoding="utf-8") as launcher:
        try:
            yield next(line for line in launcher.stdout if "Demonstration ready" in line).split()[-1]
        finally:
            launcher.terminate()
            launcher.communicate()  # waits for its child processes too


@contextmanager
def behind_door(browser: Browser, base_url: str, role: str, viewport: dict[str, int] = PHONE) -> Iterator[Page]:
    """Yield the page that a door opens, without the demonstration's strip."""
    with browser.new_context(viewport=viewport, device_scale_factor=PICTURE_DENSITY, locale="zh-CN") as context:
        context.add_init_script(
            "addEventListener('DOMContentLoaded', () => document.querySelector('.doors-strip')?.remove())"
        )
        if time_machine.escape_hatch.is_travelling():  # within a test run
            context.add_init_script(BROWSER_SCRIPT)
        context.set_default_timeout(1000 * PATIENCE)
        page = context.new_page()
        page.goto(base_url)
        page.get_by_role("button", name=role).click()
        page.wait_for_url(lambda url: "/sign-in" not in url)
        yield page


def press(page: Page, label: str) -> None:
    page.get_by_role("button", name=re.compile(f"^{label}")).click()


def wait_for_marks(page: Page) -> None:
    """Wait until the judge's sheet counts its stored marks. How many it asks for depends on the station's records."""
    page.locator(".tally b:visible", has_text=re.compile(r"\d\d / \d\d")).wait_for()
