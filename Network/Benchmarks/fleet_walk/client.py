"""A browser or a program whose requests are timed."""

import dataclasses
import html
import http.client
import json
import re
import time
import urllib.parse
from typing import Any

TIMEOUT = 900


class WalkError(Exception):
    """A response with which a step cannot continue."""


@dataclasses.dataclass
class Timing:
    #: The seconds until the first response, of the slowest update of the progress, and until the complete result.
    first: float = 0
    update: float = 0
    total: float = 0


@dataclasses.dataclass
class Log:
    #: The worst of each kind of request.
    timings: dict[str, Timing] = dataclasses.field(default_factory=dict)
    #: Such as "GET /my/devices/D5".
    requests: set[str] = dataclasses.field(default_factory=set)
    failures: list[str] = dataclasses.field(default_factory=list)

    def fail(self, text: str) -> None:
        self.failures.append(text)
        print(text, flush=True)


@dataclasses.dataclass
class Reply:
    status: int
    url: str
    location: str
    text: str
    seconds: float

    @property
    def json(self) -> Any:
        return json.loads(self.text)

    @property
    def path(self) -> str:
        return self.url.partition("?")[0]

    @property
    def number(self) -> str:
        return self.path.rpartition("/")[2]

    def find(self, pattern: str) -> str:
        found = re.search(pattern, self.text)
        if not found:
            raise WalkError(f"{self.url} lacks {pattern}: {self.summary}")
        return html.unescape(found[found.lastindex or 0])

    @property
    def summary(self) -> str:
        main = re.sub(r"(?s)<(select|datalist|script).*?</\1>", "", self.text.rpartition("<h1")[2])
        return " ".join(re.sub(r"<[^>]*>", " ", main).split())[:1500]


def shape(url: str) -> str:
    """The URL without the ids and values that make no other kind of request."""
    url = re.sub(r"[?&](done|answer|result)=\w+", "", url)
    url = re.sub(r"([?&](?!sort|table|format|q=)\w+)=[^&]*", r"\1", url)
    return re.sub(r"[0-9a-f-]{16,}|(?<!/v)\d+(\.\.\d+)?", "N", url)


def multipart(fields: dict[str, str], files: dict[str, str]) -> tuple[str, str]:
    parts = [f'name="{name}"\r\n\r\n{text}' for name, text in fields.items()]
    parts += [f'name="{name}"; filename="{name}.csv"\r\n\r\n{text}' for name, text in files.items()]
    body = "".join(f"--b\r\nContent-Disposition: form-data; {part}\r\n" for part in parts) + "--b--\r\n"
    return body, "multipart/form-data; boundary=b"


class Client:
    def __init__(self, name: str, port: int, log: Log, token: str = "") -> None:
        self.name = name
        self.port = port
        self.log = log
        self.headers = {"Accept": "text/html", "Sec-Fetch-Site": "same-origin", "Sec-Fetch-Dest": "document"}
        if token:
            self.headers = {"Authorization": f"Bearer {token}", "Prefer": "respond-async"}

    def get(self, url: str) -> Reply:
        return self.send("GET", url)

    def post(self, url: str, /, **fields: str) -> Reply:
        step = fields.get("do") or fields.get("choice") or fields.get("deed") or ""
        if "sure" in fields:
            step += ", confirmed"
        return self.send("POST", url, urllib.parse.urlencode(fields), "application/x-www-form-urlencoded", step)

    def call(self, url: str, method: str = "POST", **fields: Any) -> Reply:
        return self.send(method, url, json.dumps(fields), "application/json")

    def send(self, method: str, url: str, body: str = "", kind: str = "", step: str = "") -> Reply:
        """Follows the progress to the result, and then a redirect as a request of its own."""
        label = f"{self.name}: {method} {shape(url)} {step}".strip()
        timing = self.log.timings.setdefault(label, Timing())
        began = time.monotonic()
        reply = self.exchange(method, url, body, kind)
        timing.first = max(timing.first, reply.seconds)
        while following := self.continuation(reply):
            if time.monotonic() - began > TIMEOUT:
                raise WalkError(f"{label} does not finish")
            time.sleep(0.1)
            reply = self.exchange("GET", following)
            timing.update = max(timing.update, reply.seconds)
        timing.total = max(timing.total, time.monotonic() - began)
        if reply.status >= 400:
            self.log.fail(f"{label} answers {reply.status} for {url}: {reply.summary}")
        return self.get(reply.location) if reply.status == 303 else reply

    @staticmethod
    def continuation(reply: Reply) -> str:
        if refresh := re.search(r'http-equiv="refresh" content="\d+; url=([^"]+)', reply.text[:5000]):
            return html.unescape(refresh[1])
        if reply.status == 202 and "<progress" in reply.text:
            return reply.url
        is_pending = reply.status == 202 or re.search(r"[?&]result=", reply.location)
        return reply.location if is_pending else ""

    def exchange(self, method: str, url: str, body: str = "", kind: str = "") -> Reply:
        self.log.requests.add(f"{method} {url.partition('?')[0]}")
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=TIMEOUT)
        connection.request(method, url, body.encode() or None, self.headers | ({"Content-Type": kind} if kind else {}))
        began = time.monotonic()
        response = connection.getresponse()
        # More than a list's opening bracket or header row, which can be sent before any work.
        start = response.read(1000)
        seconds = time.monotonic() - began
        text = (start + response.read()).decode(errors="replace")
        connection.close()
        for cookie in response.headers.get_all("Set-Cookie", []):
            if cookie.startswith("drec="):
                self.headers["Cookie"] = cookie.partition(";")[0]
        return Reply(response.status, url, response.getheader("Location", "").partition("#")[0], text, seconds)
