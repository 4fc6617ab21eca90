"""A feed served over loopback to clients that we did not write."""

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from click.testing import CliRunner
from werkzeug.serving import WSGIRequestHandler, make_server


class Quiet(WSGIRequestHandler):
    def log(self, *_: Any) -> None:
        pass


@contextmanager
def served(application: Any) -> Iterator[str]:
    """Serve a WSGI application, and yield its address."""
    server = make_server("127.0.0.1", 0, application, threaded=True, request_handler=Quiet)
    thread = threading.Thread(target=server.serve_forever, args=(0.02,))
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.port}"
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


class SyncClient:
    """vdirsyncer, which keeps a folder of events in step with the feed at an address; run here, it starts in no time."""

    def __init__(self, url: str, folder: Path) -> None:
        self.items, self.config = folder / "items", folder / "config"
        self.config.write_text(f"""
[general]
status_path = "{folder / "status"}"
[pair feed]
a = "theirs"
b = "ours"
collections = null
[storage theirs]
type = "http"
url = "{url}"
[storage ours]
type = "filesystem"
path = "{self.items}"
fileext = ".ics"
""")
        self.items.mkdir()
        self._run("discover")

    def sync(self) -> list[str]:
        """Run vdirsyncer once, and return a line for each event that it copied or deleted."""
        said = self._run("sync")
        return [line for line in said.splitlines() if line.startswith(("Copying", "Deleting"))]

    def texts(self) -> list[str]:
        return sorted(path.read_text("utf-8") for path in self.items.iterdir())

    def _run(self, verb: str) -> str:
        from vdirsyncer.cli import app as vdirsyncer

        with ThreadPoolExecutor(1) as thread:  # an open browser has an event loop in this one
            done = thread.submit(CliRunner().invoke, vdirsyncer, ["-c", str(self.config), verb]).result()
        assert done.exit_code == 0, done.output
        return done.output
