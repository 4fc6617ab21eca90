"""Find the installed browsers. None is ever downloaded."""

import os
import shutil
import subprocess

#: The headless shell comes first. It is the same engine, and needs only two thirds of the processor time.
NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
WEBKIT_PACKAGES = "webkit2gtk-driver gir1.2-webkit2-4.1 python3-gi xvfb"
WEBKIT_IN_PYTHON = "import gi; gi.require_version('Gtk', '3.0'); gi.require_version('WebKit2', '4.1')"
NO_WEBKIT = f"没有 WebKit（Safari 的内核），这部分旅程没有运行。安装：apt-get install {WEBKIT_PACKAGES}"
NO_FIREFOX = "没有 Firefox，这部分旅程没有运行。安装：apt-get install firefox-esr"


def chromium() -> str | None:
    named = os.environ.get("CHROMIUM")
    if named:
        return named
    return next((path for name in NAMES if (path := shutil.which(name))), None)


def firefox() -> str | None:
    return shutil.which("firefox-esr") or shutil.which("firefox")


def has_webkit() -> bool:
    """Return whether Debian's WebKit is installed: its driver, a virtual screen, and bindings for the system's Python."""
    if not (shutil.which("WebKitWebDriver") and shutil.which("Xvfb")):
        return False
    return (
        subprocess.run(["/usr/bin/python3", "-c", WEBKIT_IN_PYTHON], capture_output=True, check=False).returncode == 0
    )
