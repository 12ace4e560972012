"""A server on loopback that receives webhooks."""

import http.server
import threading

from harness.processes import PATIENCE


class Receiver:
    """Takes webhooks, answering by a script and with 204 after it."""

    def __init__(self, script=()):
        self.script, self.posts, self.condition = list(script), [], threading.Condition()
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["content-length"]))
                with receiver.condition:
                    receiver.posts.append((dict(self.headers), body))
                    status = receiver.script.pop(0) if receiver.script else 204
                    receiver.condition.notify_all()
                if callable(status):
                    return status(self)
                self.send_response(status)
                self.send_header("content-length", "0")
                if status in (301, 302, 307):
                    self.send_header("location", f"http://127.0.0.1:{receiver.port}/elsewhere")
                self.end_headers()

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.port = self.server.server_port
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def await_posts(self, wanted):
        with self.condition:
            if not self.condition.wait_for(lambda: wanted(self.posts), PATIENCE):
                raise AssertionError(f"still: {self.posts}")
            return list(self.posts)

    def close(self):
        self.server.shutdown()
        self.server.server_close()
