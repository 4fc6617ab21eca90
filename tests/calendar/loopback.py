"""A feed served over loopback to clients that we did not write."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from click.testing import CliRunner
from werkzeug.serving import make_server


@contextmanager
def served(application):
    """Serve a WSGI application, and yield its URL."""
    server = make_server("127.0.0.1", 0, application, threaded=True)
    thread = threading.Thread(target=server.serve_forever, args=(0.02,))
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.port}"
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


class SyncClient:
    """vdirsyncer, which keeps a folder of events in step with the feed at a URL; run here, it starts in no time."""

    def __init__(self, url, folder):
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

    def sync(self):
        """Run vdirsyncer once, and return a line for each event that it copied or deleted."""
        said = self._run("sync")
        return [line for line in said.splitlines() if line.startswith(("Copying", "Deleting"))]

    def texts(self):
        return sorted(path.read_text("utf-8") for path in self.items.iterdir())

    def _run(self, verb):
        from vdirsyncer.cli import app as vdirsyncer

        with ThreadPoolExecutor(1) as thread:  # an open browser has an event loop in this one
            done = thread.submit(CliRunner().invoke, vdirsyncer, ["-c", str(self.config), verb]).result()
        assert done.exit_code == 0, done.output
        return done.output
