"""Reads a directory that `drec export` wrote as if it were a node."""

import functools
import http.server
import threading
import urllib.error
import urllib.request

from harness.log_tools import QuietServer
from harness.processes import PATIENCE


class Site:
    """A directory that a plain web server serves."""

    def __init__(self, directory):
        class Handler(http.server.SimpleHTTPRequestHandler):
            def log_message(self, *_):
                pass

        self.server = QuietServer(
            ("127.0.0.1", 0), functools.partial(Handler, directory=directory))
        self.base = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def get(self, path):
        try:
            with urllib.request.urlopen(self.base + path, timeout=PATIENCE) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()

    def close(self):
        self.server.shutdown()
        self.server.server_close()
