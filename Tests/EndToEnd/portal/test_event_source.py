"""A browser that listens to events for ever, by the very lines of the page on the interface.

Between Chromium and the node stands a proxy that refuses, breaks off and passes on. Needs Chromium
and Playwright.
"""

import http.server
import os
import re
import threading
import unittest
import urllib.request

import playwright.sync_api

import pytest
from harness.event_listener import Listener
from harness.processes import PATIENCE
from harness.running_network import RunningNetwork
from harness.settings import CHROMIUM, ROOT

PAGE = os.path.join(ROOT, "Sources", "Manual", "Reference", "Event-formats.md")


class Proxy:
    """Answers by a script of statuses; 200 passes on, and `cut` so the first event alone."""

    def __init__(self, target, script):
        self.script, self.asked = list(script), []
        proxy = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                proxy.asked.append(self.path)
                step = proxy.script.pop(0) if proxy.script else 200
                self.send_response(200 if step == "cut" else step)
                self.send_header("access-control-allow-origin", "*")
                if step not in (200, "cut"):
                    self.send_header("content-length", "0")
                    self.end_headers()
                    return
                self.send_header("content-type", "text/event-stream")
                self.send_header("connection", "close")
                self.end_headers()
                request = urllib.request.Request(target + self.path)
                if last := self.headers.get("last-event-id"):
                    request.add_header("Last-Event-ID", last)
                with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
                    for line in answer:
                        self.wfile.write(line)
                        if step == "cut" and line == b"\n":
                            return

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.daemon_threads = True
        self.server.handle_error = lambda *_: None  # A browser that went is no fault.
        self.address = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self):
        self.server.shutdown()
        self.server.server_close()


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class EventSourceTests(RunningNetwork):
    @pytest.mark.slow
    def test_the_pages_lines_outlive_what_ends_an_event_source(self):
        with open(PAGE, encoding="utf-8") as file:
            lines, = re.findall(r"```javascript\n(.*?)```", file.read(), re.DOTALL)
        listener = Listener(self.network.public, "?after=B0&kind=registration")
        wanted = [place for _, (_, place, _) in zip(range(3), listener.events())]
        listener.close()
        proxy = Proxy(f"http://127.0.0.1:{self.network.public}", [503, 503, "cut", 502, 429])
        self.addCleanup(proxy.close)
        address = f"{proxy.address}/v1/events?kind=registration"
        with playwright.sync_api.sync_playwright() as driver:
            # As root, and in containers, Chromium's own sandbox cannot be made.
            browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
            page = browser.new_page()
            page.evaluate(
                """address => {
                    window.alone = new EventSource(address + "&after=B0");
                }""", address)
            page.wait_for_function("alone.readyState === EventSource.CLOSED")
            page.add_script_tag(content=lines)
            page.evaluate(
                """address => {
                    window.heard = [];
                    listen(address, ["registration"], event => heard.push(event.lastEventId), "B0");
                }""", address)
            page.wait_for_function(
                f"heard.length >= {len(wanted)}", timeout=1_000 * PATIENCE)
            heard = page.evaluate("heard")
            self.assertEqual(page.evaluate("alone.readyState"), 2, "by itself it never comes back")
            browser.close()
        self.assertEqual([Listener.place(id) for id in heard][:len(wanted)], wanted)
        self.assertEqual(len(proxy.asked), 6)
