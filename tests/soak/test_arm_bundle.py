"""The ARM archive fits the machines that the manual names. Only `make soak` runs this, because it needs the network."""

import importlib
import re
import shutil
import subprocess
import tarfile

import pytest

from xiqiao.config import ROOT

#: The glibc of Kylin V10, UOS 20 and Debian 10.
OLDEST_GLIBC = (2, 28)
#: Some ARM servers run kernels with pages of this size, and cannot load a segment that is aligned to less.
PAGE_SIZE = 64 * 1024


def errors_of(path):
    """Return the reasons why this ELF file cannot be loaded on such a machine."""
    command = ["readelf", "--wide", "--file-header", "--program-headers", "--version-info", path]
    text = subprocess.check_output(command, text=True, executable=shutil.which("readelf"), env={"LC_ALL": "C"})
    machine = re.search(r"Machine: +(.+)", text)[1]
    glibc = max(((2, int(minor)) for minor in re.findall(r"Name: GLIBC_2\.(\d+)", text)), default=OLDEST_GLIBC)
    alignments = {int(number, 16) for number in re.findall(r"^ +LOAD .* (0x\w+)$", text, re.MULTILINE)}
    checks = {
        f"is for {machine}": machine == "AArch64",
        f"needs glibc {glibc}": glibc <= OLDEST_GLIBC,
        f"is aligned to {alignments}": bool(alignments) and all(size % PAGE_SIZE == 0 for size in alignments),
    }
    return [error for error, is_met in checks.items() if not is_met]


def test_every_binary_of_the_arm_archive_loads_with_glibc_2_28_and_64_kb_pages(tmp_path, monkeypatch):
    if not shutil.which("readelf"):
        pytest.skip("readelf is missing: apt-get install binutils")
    monkeypatch.syspath_prepend(ROOT / "tools")
    bundle = importlib.import_module("bundle")
    bundle.build(tmp_path / "built", [kind for kind in bundle.PLATFORMS if kind.name == "linux-aarch64"])
    errors = {}
    with tarfile.open(tmp_path / "built/xiqiao-linux-aarch64.tar.gz") as archive:
        for member in archive:
            if member.isfile() and (content := archive.extractfile(member).read()).startswith(b"\x7fELF"):
                (tmp_path / "binary").write_bytes(content)
                errors[member.name] = errors_of(tmp_path / "binary")
    assert f"./bin/python{bundle.VERSIONS['linux-aarch64']}" in errors
    assert {name: reasons for name, reasons in errors.items() if reasons} == {}
