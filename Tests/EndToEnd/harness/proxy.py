"""An HTTP proxy in front of a node that can delay, replace or lose responses."""

import http.client
import http.server
import json
import threading

from harness.processes import PATIENCE


class Proxy:
    """Stands before a port of the node, counts what is asked and may lose or delay it, or the answer."""

    def __init__(self, port, loses=lambda method, path: False,
                 keeps=lambda method, path, status: False,
                 delays=lambda method, path: False, lacks=(), rewrites=lambda path, data: data):
        self.asked, self.items = [], 0
        proxy = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def serve(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                proxy.asked.append((self.command, self.path))
                if delays(self.command, self.path):
                    self.send_response(429)
                    self.send_header("Retry-After", "1")
                    self.send_header("Content-Length", "0")
                    self.end_headers()
                    return
                if loses(self.command, self.path):
                    self.close_connection = True
                    self.connection.close()
                    return
                node = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
                is_lacking = self.path in lacks or (self.command, self.path) in lacks
                path = "/v1/no-such-route" if is_lacking else self.path
                node.request(self.command, path, body, dict(self.headers))
                answer = node.getresponse()
                data = rewrites(self.path, answer.read())
                node.close()
                if keeps(self.command, self.path, answer.status):
                    self.close_connection = True
                    self.connection.close()
                    return
                if "/reads?" in self.path:
                    proxy.items += len(json.loads(data)["items"])
                self.send_response(answer.status)
                for name, value in answer.getheaders():
                    if name.lower() not in ("transfer-encoding", "content-length", "connection"):
                        self.send_header(name, value)
                if answer.status != 204:
                    self.send_header("Content-Length", str(len(data)))
                self.end_headers()
                self.wfile.write(data)

            do_GET = do_PUT = do_POST = serve

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()
