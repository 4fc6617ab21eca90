"""Web processes without launcher and worker: `python -m bench.web_processes PORT MODULE:NAME`."""

import sys
import threading
from pkgutil import resolve_name

from xiqiao.server.serving import on_stop_signal, open_listener, return_freed_memory, serve_forks


def serve(port: str, target: str, count: int = 2) -> None:
    """Serve the WSGI application `target` on loopback until a signal arrives."""
    application = resolve_name(target)
    listener = open_listener("127.0.0.1", int(port))
    return_freed_memory()
    stop = threading.Event()
    on_stop_signal(stop.set)
    serve_forks(lambda: application, listener, stop, count)


if __name__ == "__main__":
    serve(sys.argv[1], sys.argv[2])
