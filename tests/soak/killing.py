"""A server that is killed while people write."""

import random
import threading
import time
from contextlib import suppress
from http.client import HTTPException

from bench.client import Browser
from bench.serving import Server
from tests.support.forked import until
from tests.support.machine import PATIENCE


class Writer:
    """Somebody who keeps their sign-in from one start of the server to the next. `write` sends one form."""

    def __init__(self, login):
        self.login = login
        self.browser = Browser(0, timeout=PATIENCE)
        self.responses = 0

    def arrive(self, port):
        self.browser.move(port)
        if not self.browser.token:
            self.browser.sign_in(self.login)

    def write_until_killed(self):
        with suppress(OSError, HTTPException):
            while True:
                self.write()
        self.browser.connection.close()


def kill_while_writing(settings, writers, processes=0):
    """Start the server, let everybody write, and kill it at a random moment after the first response."""
    server = Server(settings, processes=processes)
    threads = [threading.Thread(target=writer.write_until_killed) for writer in writers]
    former_responses = sum(writer.responses for writer in writers)
    try:
        for writer in writers:
            writer.arrive(server.port)
        for thread in threads:
            thread.start()
        until(lambda: sum(writer.responses for writer in writers) > former_responses)
        time.sleep(random.uniform(0, 1.5))
    finally:
        server.kill()
    for thread in threads:
        thread.join()
