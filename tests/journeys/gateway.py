"""A district's gateway: nginx on another loopback address, which ends TLS and forwards to the public server."""

import base64
import hashlib
import os
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

ADDRESS = "127.0.0.88"
NAME = "www.district.test"
#: It passes neither the host nor a forwarded header: the program needs none.
CONFIG = """daemon off; master_process off; pid nginx.pid; events {{}}
http {{
    access_log off;
    client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
    server {{
        listen {address}:{port} ssl;
        ssl_certificate certificate.pem;
        ssl_certificate_key key.pem;
        client_max_body_size 22m;
        location {prefix}/ {{ proxy_pass {upstream}; proxy_bind {address}; }}
    }}
}}
"""


def free_port() -> int:
    try:
        with socket.create_server((ADDRESS, 0)) as probe:
            return probe.getsockname()[1]
    except OSError as error:  # macOS has only 127.0.0.1
        pytest.skip(f"cannot bind the loopback address {ADDRESS}: {error.strerror}")


def make_certificate(folder: Path) -> list[str]:
    """Write key and certificate, and return the arguments with which Chromium finds the gateway and trusts it."""

    def openssl(arguments: str) -> bytes:
        return subprocess.run(["openssl", *arguments.split()], cwd=folder, capture_output=True, check=True).stdout

    openssl(f"req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out certificate.pem -subj /CN={NAME}")
    fingerprint = base64.b64encode(hashlib.sha256(openssl("pkey -in key.pem -pubout -outform der")).digest()).decode()
    return [f"--host-resolver-rules=MAP {NAME} {ADDRESS}", f"--ignore-certificate-errors-spki-list={fingerprint}"]


@contextmanager
def running(folder: Path, *, port: int, prefix: str, upstream: str) -> Iterator[None]:
    program = shutil.which("nginx") or shutil.which("nginx", path="/usr/sbin")
    if program is None:
        (pytest.fail if os.environ.get("CI") == "true" else pytest.skip)("没有 nginx：apt-get install nginx")
    (folder / "nginx.conf").write_text(CONFIG.format(address=ADDRESS, port=port, prefix=prefix, upstream=upstream))
    with subprocess.Popen([program, "-p", folder, "-c", "nginx.conf", "-e", "stderr"]) as nginx:
        try:
            while not (folder / "nginx.pid").exists():  # it is written once nginx listens
                assert nginx.poll() is None
                time.sleep(0.05)
            yield
        finally:
            nginx.terminate()
