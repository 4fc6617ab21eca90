"""The public server as a child of the intranet's launcher, for machines without systemd. It ends with the launcher."""

import multiprocessing
from dataclasses import replace

from xiqiao.config import load_settings
from xiqiao.core.http.hosts import why_not_listen
from xiqiao.launch.collector import loading_program
from xiqiao.server.serving import open_listener, run_server


def start_public_process(host: str, port: int) -> None:
    """Start the public server if `public_url` is set. The intranet starts even if that port is taken."""
    url = load_settings().public_url
    if not url:
        return
    if reason := why_not_listen(host, port):
        print(f"注意：对外服务没有启动，不能监听 {host}:{port}：{reason}。可能已经另外启动了。", flush=True)
        return
    multiprocessing.get_context("spawn").Process(target=_serve, args=(host, port), daemon=True).start()
    print(f"对外服务：{url}，请网关转发到这台机器的 {port} 端口。The public server uses port {port}.", flush=True)


def _serve(host: str, port: int) -> None:
    with loading_program():  # a spawned process begins with nothing loaded
        from xiqiao.app import create_app

        app = create_app(replace(load_settings(), public=True))
    run_server(lambda: app, open_listener(host, port))
