"""`make bundle`: write dist/xiqiao-offline, a folder that starts without Python, make, git or a network.

It holds one archive for each kind of machine, with Python, the locked packages and the project as committed, and the
scripts of `tools/offline`. A USB stick loses links and the right to execute, so the scripts unpack the archive on the
machine's disk. They unpack it into `.venv`, where the services of earlier bundles look for their command.

Arguments name the kinds of machines; without any, all are built.
"""

import io
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path
from zipfile import ZipFile

from cabarchive import CabArchive, CabFile
from interpreter import VERSIONS, delete, digest, unpack_interpreter
from packaging.markers import Marker, default_environment
from set_up import ROOT, vendor_entries

TARGET = ROOT / "dist/xiqiao-offline"
#: The parts of the project that an archive holds.
PROGRAM = ("xiqiao", "templates", "static", "tools", "docs", "wsgi.py", "vendor.lock", "requirements.txt")
#: Files that people need without unpacking anything.
LOOSE_FILES = (
    "docs/operations.zh-CN.md",
    "docs/operations.md",
    "docs/upgrading.zh-CN.md",
    "docs/upgrading.md",
    "tools/recount.py",
    "tools/verify_ledger.py",
)
#: Commands in `.venv/bin` on Linux, with their arguments to Python.
COMMANDS = {
    "xiqiao": """-c 'from xiqiao.cli import main; main(prog_name="xiqiao")'""",
    "flask": "-m flask",
}
COMMAND = '#!/bin/sh\nexec "$(dirname -- "$(readlink -f -- "$0")")/python" -I {arguments} "$@"\n'
SITE_CUSTOMIZE = '''\
"""Trust the usual certificates, and those of this machine. OpenSSL looks for them where it was built."""

import os
import sys

os.environ.setdefault("SSL_CERT_FILE", os.path.join(sys.prefix, {certificates!r}))
if os.name != "nt":
    os.environ.setdefault("SSL_CERT_DIR", "/etc/ssl/certs")
'''


@dataclass(frozen=True)
class Platform:
    """Kind of machine, with conda's name for it, pip's `tags`, and the `facts` that markers of the lock file use."""

    name: str
    conda_name: str
    tags: tuple[str, ...]
    facts: dict[str, str]

    @property
    def is_windows(self) -> bool:
        return self.facts["os_name"] == "nt"

    @property
    def python(self) -> str:
        return VERSIONS[self.conda_name]

    def needs(self, marker: str | None) -> bool:
        versions = {"python_version": self.python, "python_full_version": f"{self.python}.0"}
        cpython = {"implementation_name": "cpython", "platform_python_implementation": "CPython"}
        return marker is None or Marker(marker).evaluate({**default_environment(), **versions, **cpython, **self.facts})


def linux(machine: str, conda_name: str) -> Platform:
    """Return Linux with glibc 2.28 (Debian 10, Kylin V10) or newer. pip wants each older tag by name."""
    tags = (*(f"manylinux_2_{minor}" for minor in range(28, 4, -1)), "manylinux2014", "manylinux2010", "manylinux1")
    facts = {"sys_platform": "linux", "platform_system": "Linux", "os_name": "posix", "platform_machine": machine}
    return Platform(f"linux-{machine}", conda_name, tuple(f"{tag}_{machine}" for tag in tags), facts)


WINDOWS = {"sys_platform": "win32", "platform_system": "Windows", "os_name": "nt", "platform_machine": "AMD64"}
PLATFORMS = (
    linux("x86_64", "linux-64"),
    linux("aarch64", "linux-aarch64"),
    Platform("windows", "win-64", ("win_amd64",), WINDOWS),
)


def main() -> None:
    known = {platform.name: platform for platform in PLATFORMS}
    names = sys.argv[1:] or list(known)
    if not set(names) <= known.keys():
        sys.exit(f"只有这几种 The kinds are: {' '.join(known)}")
    if git("status", "--porcelain", "-uno"):
        print("注意：有未提交的改动，离线包里是已提交的版本。Changes that are not committed are left out.")
    TARGET.parent.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".part-", dir=TARGET.parent) as scratch:
        part = Path(scratch) / TARGET.name
        build(part, [known[name] for name in names])
        delete(TARGET)
        part.rename(TARGET)
    octets = sum(path.stat().st_size for path in files(TARGET))
    print(f"离线安装包 Bundle: {TARGET.relative_to(ROOT)}, {octets / (1 << 20):.0f} MB")


def build(folder: Path, platforms: list[Platform]) -> None:
    """Make the folder, with archives for these platforms."""
    version = git("log", "-1", "--format=%cs-%h").decode().strip()
    with tempfile.TemporaryDirectory() as scratch:
        project = Path(scratch) / "project"
        copy_project(project)
        copy_loose_files(project, folder, version)
        for platform in platforms:
            print(f"{platform.name} …", flush=True)
            environment = Path(scratch) / platform.name
            fill_environment(environment, platform, project)
            write_archive = write_cabinet if platform.is_windows else write_tar
            write_archive(environment, folder / f"xiqiao-{platform.name}", version)
    write_sums(folder)


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=True).stdout


def copy_project(target: Path) -> None:
    """Copy the committed files, so that no data and no experiment gets in, and the front-end files."""
    with ZipFile(io.BytesIO(git("archive", "--format=zip", "-0", "HEAD", *PROGRAM))) as archive:
        archive.extractall(target)  # noqa: S202  # our own files
    for entry in vendor_entries():  # the set-up has checked them
        (target / entry["target"]).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(ROOT / entry["target"], target / entry["target"])


def copy_loose_files(project: Path, folder: Path, version: str) -> None:
    """Make the folder with all that is no archive: scripts, manuals and the name of the version."""
    for name in LOOSE_FILES:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(project / name, folder / name)
    for script in (project / "tools/offline").iterdir():
        # A Chinese Windows reads batch files as GBK. In its subset GB2312 no character holds a byte such as | or ^.
        encoding, newline = ("gb2312", "\r\n") if script.suffix == ".cmd" else ("utf-8", "\n")
        (folder / script.name).write_text(script.read_text("utf-8"), encoding, newline=newline)
        (folder / script.name).chmod(0o755 if script.suffix == ".sh" else 0o644)
    (folder / "VERSION").write_text(f"{version}\n", "ascii", newline="\n")


def write_sums(folder: Path) -> None:
    sums = [f"{digest(path)}  {path.relative_to(folder).as_posix()}\n" for path in files(folder)]
    (folder / "SHA256SUMS").write_text("".join(sums), "utf-8", newline="\n")


def fill_environment(folder: Path, platform: Platform, project: Path) -> None:
    """Make the folder that becomes `.venv`. It holds no absolute path, so it works wherever it is unpacked."""
    unpack_interpreter(platform.conda_name, folder)
    packages = folder / ("Lib" if platform.is_windows else f"lib/python{platform.python}") / "site-packages"
    install_packages(platform, packages)
    # docxtpl is under the LGPL 2.1, whose text its wheel lacks. That of cabarchive has it.
    lgpl = next(file for file in metadata.files("cabarchive") or () if file.name == "LICENSE")
    (folder / "licences/docxtpl-LGPL-2.1.txt").write_bytes(lgpl.read_binary())
    shutil.copytree(project, folder / "program")
    way_up = "../" * len(packages.relative_to(folder).parts)
    (packages / "xiqiao.pth").write_text(f"{way_up}program\n", "ascii")
    certificates = "Library/ssl/cacert.pem" if platform.is_windows else "ssl/cacert.pem"
    (packages / "sitecustomize.py").write_text(SITE_CUSTOMIZE.format(certificates=certificates), "ascii")
    if not platform.is_windows:
        for name, arguments in COMMANDS.items():
            (folder / "bin" / name).write_text(COMMAND.format(arguments=arguments), "ascii", newline="\n")
            (folder / "bin" / name).chmod(0o755)


def locked() -> Iterator[tuple[str, str | None]]:
    """Yield each requirement of the lock file with its hashes, and its marker."""
    text = (ROOT / "requirements.txt").read_text("utf-8").replace("\\\n", " ")
    for line in text.splitlines():
        if line and not line.startswith((" ", "#")):
            pin, _, hashes = line.partition(" --hash=")
            name, _, marker = pin.partition(";")
            yield f"{name.strip()} --hash={re.sub(r' +', ' ', hashes)}\n", marker.strip() or None


def install_packages(platform: Platform, target: Path) -> None:
    """Have pip unpack the locked wheels of a platform. Exit if one is missing."""
    with tempfile.TemporaryDirectory() as scratch:
        pins = Path(scratch) / "pins.txt"
        pins.write_text("".join(pin for pin, marker in locked() if platform.needs(marker)), "utf-8")
        pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "install", "--no-compile", "--no-deps"]
        wheels = ["--require-hashes", "--only-binary=:all:", "--implementation=cp"]
        tags = [f"--python-version={platform.python}", *(f"--platform={tag}" for tag in platform.tags)]
        command = [*pip, *wheels, *tags, "--target", str(target), "-r", str(pins)]
        process = subprocess.run(command, capture_output=True, text=True, check=False)
    if process.returncode:
        sys.exit(f"{process.stderr}\n{platform.name} 的包不全，原因见上。\nA package is missing; see above.")
    delete(target / "bin")  # these scripts name the Python of this machine


def write_tar(environment: Path, stem: Path, version: str) -> None:
    """Write the archive for Linux. An empty file with the name of the version tells the scripts what is unpacked."""

    def for_everybody(member: tarfile.TarInfo) -> tarfile.TarInfo:
        member.mode = 0o755 if member.isdir() or member.mode & 0o100 else 0o644
        member.uid = member.gid = 0
        member.uname = member.gname = ""
        return member

    (environment / version).touch()
    with tarfile.open(f"{stem}.tar.gz", "w:gz", compresslevel=6) as archive:
        archive.add(environment, ".", filter=for_everybody)


def write_cabinet(environment: Path, stem: Path, version: str) -> None:
    """Write the archive for Windows: a cabinet, which every Windows 10 and Wine can unpack from a batch file.

    The file with the name of the version comes last, so that it shows that everything was unpacked.
    """
    archive = CabArchive()
    for path in files(environment):
        archive[path.relative_to(environment).as_posix()] = CabFile(path.read_bytes())
    archive[version] = CabFile(version.encode())
    stem.with_suffix(".cab").write_bytes(archive.save(compress=True, sort=False))


def files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file())


if __name__ == "__main__":
    main()
