"""`make pictures`. Each set gets a demonstration of its own, because both finish its open jobs."""

import sys

from playwright.sync_api import sync_playwright

from tests.pictures import manuals, readmes
from tests.pictures.demo import demonstration
from tests.support.browser import chromium
from xiqiao.config import ROOT

path = chromium() or sys.exit("没有 Chromium。Chromium is missing: apt-get install chromium")
with sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path=path, args=["--no-sandbox"])
    for pictures, folder in ((readmes, "docs"), (manuals, "static/manuals")):
        with demonstration() as base_url:
            pictures.take_pictures(browser, base_url, ROOT / folder)
