"""The Python that a bundle brings: packages of conda-forge, pinned with their hashes in `python.lock`.

    python tools/interpreter.py       resolve again and write the lock (`make lock`)

CONDA_CHANNEL names a mirror of the channel.
"""

import asyncio
import hashlib
import os
import shutil
import sys
import tempfile
import tomllib
from pathlib import Path
from urllib.request import urlopen

import rattler
from rattler.package_streaming import extract
from set_up import ROOT

#: Python's version, by conda's name of the platform. The channel offered no 3.15 for Windows when the lock was made.
VERSIONS = {"linux-64": "3.15", "linux-aarch64": "3.15", "win-64": "3.14"}
CHANNEL = "https://conda.anaconda.org/conda-forge"
LOCK = ROOT / "python.lock"
DOWNLOADS = ROOT / "dist/downloads"

LINUX = {"__unix": "0", "__linux": "4.19", "__glibc": "2.28"}
#: The oldest system that the packages must fit, by conda's name of the platform.
SYSTEMS = {"linux-64": LINUX, "linux-aarch64": LINUX, "win-64": {"__win": "10"}}
#: Packages for compilers, windows, terminals and modules that we do not use. Windows 10 has `ucrt` itself.
UNUSED_PACKAGES = {
    "_openmp_mutex", "ld_impl_linux-64", "ld_impl_linux-aarch64", "libedit", "libgcc-ng", "libgomp", "libnsl",
    "libpython", "libxcrypt", "ncurses", "readline", "tk", "tzdata", "ucrt", "vc", "vcomp14",
}  # fmt: skip
#: Files of the other packages that only compilers and windows need. Without `_wmi`, Python asks Windows for its version
#: in the older way, which works under Wine too.
UNUSED_FILES = (
    "info", "include", "share", "etc", "compiler_compat", "libs", "Tools", "Scripts", "Library/include", "Library/lib",
    "Library/share", "DLLs/_wmi.pyd", "lib/*.a", "lib/libpython*", "lib/cmake", "lib/pkgconfig", "lib/python*/config-*",
    "**/*.pdb", "**/__pycache__", "**/idlelib", "**/tkinter",
)  # fmt: skip


def channel() -> str:
    return (os.environ.get("CONDA_CHANNEL") or CHANNEL).rstrip("/")


def pinned(platform: str) -> list[dict[str, str]]:
    """Return `file`, `sha256` and `licence` of each package for this platform."""
    return list(tomllib.loads(LOCK.read_text("utf-8"))[platform])


def unpack_interpreter(platform: str, target: Path) -> None:
    """Unpack the packages into one folder, with their licences in `licences`.

    They are not installed as conda does it, which would write this machine's path into them.
    """
    licences = target / "licences"
    licences.mkdir(parents=True)
    sources = ["Python and its libraries, each with its licence. The packages hold the addresses of their sources.\n"]
    for package in pinned(platform):
        with tempfile.TemporaryDirectory(dir=target.parent) as scratch:
            folder = Path(scratch)
            extract(downloaded(package), folder)
            for texts in (folder / "info/licenses", folder / "share/licenses"):
                if texts.exists():
                    shutil.copytree(texts, licences / Path(package["file"]).stem, dirs_exist_ok=True)
            for path in [path for pattern in UNUSED_FILES for path in folder.glob(pattern)]:
                delete(path)
            shutil.copytree(folder, target, symlinks=True, dirs_exist_ok=True)
        sources.append(f"{CHANNEL}/{package['file']}  {package['licence']}")
    sources.append(
        "\nThe licence of each Python package is in its folder site-packages/*.dist-info; htmx is under 0BSD.\n"
    )
    (licences / "README.txt").write_text("\n".join(sources), "utf-8")


def delete(path: Path) -> None:
    if path.is_symlink() or path.is_file():
        path.unlink()
    else:
        shutil.rmtree(path, ignore_errors=True)


def downloaded(package: dict[str, str]) -> Path:
    """Return the file of a package, which is kept for the next build. Exit unless it has the pinned hash."""
    path = DOWNLOADS / package["file"]
    if path.exists() and digest(path) == package["sha256"]:
        return path
    path.parent.mkdir(parents=True, exist_ok=True)
    url = f"{channel()}/{package['file']}"
    try:
        with urlopen(url, timeout=120) as response, path.open("wb") as file:  # noqa: S310  # the builder's own setting
            shutil.copyfileobj(response, file)
    except OSError as error:
        sys.exit(f"不能下载 {url}：{error}。可以用 CONDA_CHANNEL 指定镜像。\nCONDA_CHANNEL can name a mirror.")
    if digest(path) != package["sha256"]:
        sys.exit(f"{url} 与 python.lock 记录的校验值不符，已拒绝。\nIts digest differs from python.lock.")
    return path


def digest(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def resolve(platform: str) -> list[rattler.RepoDataRecord]:
    system = [
        rattler.GenericVirtualPackage(rattler.PackageName(name), rattler.Version(version), rattler.BuildString("0"))
        for name, version in SYSTEMS[platform].items()
    ]
    python = f"python={VERSIONS[platform]}"
    solving = rattler.solve([channel()], [python], platforms=[platform, "noarch"], virtual_packages=system)
    records = [record for record in asyncio.run(solving) if record.name.normalized not in UNUSED_PACKAGES]
    return sorted(records, key=lambda record: record.file_name)


def main() -> None:
    lines = ["# The Python of the bundle: packages of the channel conda-forge. Written by tools/interpreter.py."]
    for platform in SYSTEMS:
        lines.append(f"{platform} = [")
        lines += [
            f'  {{ file = "{record.subdir}/{record.file_name}", sha256 = "{record.sha256.hex()}", '
            f'licence = "{record.license}" }},'
            for record in resolve(platform)
        ]
        lines.append("]")
    LOCK.write_text("\n".join(lines) + "\n", "utf-8")


if __name__ == "__main__":
    main()
