"""A stand-in on loopback for one vendor's monitoring service.

    cloud = VendorCloud("huawei")
    site = cloud.add_site("Clinic", "Africa/Lagos", 5_000, {date(2026, 6, 1): 12_300})
    cloud.write_override(data / "portal" / "connectors")   # before drec sends anything
    ...                                                    # connect with REGION and cloud.credentials
    site.energy[date(2026, 6, 2)] = 9_000
    cloud.fail("quota", times=1)
"""

import dataclasses
import datetime
import gzip
import http.server
import json
import pathlib
import threading
import time
import urllib.parse

from harness import processes
from harness.vendor_dialects import DIALECTS, Refused, Reply

VENDORS = tuple(DIALECTS)
REGION = "Test"
#: Faults that each vendor words in its own way. Only huawei has the last two.
REFUSALS = ("quota", "wrong password", "expired token", "failing site", "no permission", "withheld site")
#: "changed unit" needs a vendor that names its unit: solis.
FAULTS = (*REFUSALS, "retry after", "unavailable", "error page", "empty page", "repeated page", "changed unit",
          "100 MB", "gzip bomb", "slow drip", "cut off", "redirect")
MEGABYTE = b" " * 2**20


@dataclasses.dataclass
class Site:
    id: str
    name: str
    zone: str
    watts: int
    #: Wh by local `datetime.date`: a dictionary, which sites may share, or a function. None is sent as null.
    energy: object

    def rows(self, days):
        if callable(self.energy):
            return [(day, self.energy(day)) for day in days]
        energy = self.energy.copy()
        return [(day, energy[day]) for day in days if day in energy]


@dataclasses.dataclass
class Request:
    method: str
    path: str
    query: dict
    headers: object
    body: bytes
    time: float = dataclasses.field(default_factory=time.monotonic)
    #: "login", "sites" or "energy".
    kind: str = ""
    sites: list = dataclasses.field(default_factory=list)
    days: list = dataclasses.field(default_factory=list)
    fault: str = ""

    @property
    def json(self):
        return json.loads(self.body)


@dataclasses.dataclass
class Fault:
    name: str
    #: Requests that it still affects; None for all.
    times: int | None = None
    #: Matching requests that succeed first.
    after: int = 0
    #: Only this kind of request, or only requests for the site with this id.
    on: str | None = None
    site: str | None = None
    #: The value of Retry-After.
    seconds: int | str = 120
    #: The stand-in that a redirect names.
    to: "VendorCloud | None" = None

    def strikes(self, request):
        if self.times == 0 or self.on not in (None, request.kind) or self.site not in (None, *request.sites):
            return False
        if self.after:
            self.after -= 1
            return False
        if self.times:
            self.times -= 1
        return True


class VendorCloud:
    def __init__(self, vendor, dialect=None, tls=None):
        self.vendor = vendor
        self.dialect = (dialect or DIALECTS[vendor])(self)
        #: The valid answers to the description's fields.
        self.credentials = dict(self.dialect.credentials)
        self.sites, self.requests, self.faults = {}, [], []
        #: Called with each request before it is answered.
        self.before_reply = lambda request: None
        self.now = lambda: datetime.datetime.now(datetime.UTC)
        self.valid_tokens, self.issued_tokens = set(), []
        self.lock, self.closed, self._added = threading.RLock(), threading.Event(), 0
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.cloud = self
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        processes.at_end(self.close)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.closed.set()
        self.server.shutdown()
        self.server.server_close()

    def add_site(self, name, zone="Africa/Lagos", watts=5_000, energy=None):
        with self.lock:
            self._added += 1
            site = Site(self.dialect.site_id(self._added), name, zone, watts, {} if energy is None else energy)
            self.sites[site.id] = site
        return site

    def write_override(self, folder, timeout=60, **members):
        """Points the built-in description here, without pauses or a daily quota unless `limits` sets them.

        `name="other"` adds a connector instead, and leaves the built-in one pointing at the real vendor.
        """
        limits = {"secondsBetween": 0, "callsPerDay": None, "sitesPerExtraCall": None, **members.pop("limits", {})}
        description = {"extends": self.vendor, "limits": limits,
                       "network": {"allowHTTP": True, "allowPrivate": True, "timeoutSeconds": timeout},
                       **members, "regions": {REGION: self.url}}
        path = pathlib.Path(folder, members.get("name", self.vendor) + ".json")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.with_suffix(".new").write_text(json.dumps(description))
        return path.with_suffix(".new").replace(path)

    @property
    def secrets(self):
        """Texts that must appear in no page, log or database."""
        return [value for value in self.credentials.values() if "secret" in value] + self.issued_tokens

    def fail(self, name, **options):
        """Switches one of FAULTS on until `recover`. The options are the fields of `Fault`."""
        assert name in FAULTS, name
        assert name != "changed unit" or self.dialect.names_unit, f"{self.vendor} sends no unit"
        kinds = {"empty page": "sites", "repeated page": "sites", "changed unit": "energy", "failing site": "energy"}
        self.faults.append(Fault(name, **{"on": kinds.get(name), **options}))

    def recover(self):
        self.faults = []

    def expire_tokens(self):
        """Ends the logins of huawei, deye and solarman. The other vendors have none."""
        self.valid_tokens = set()

    def issue_token(self):
        token = f"secret-session-{len(self.issued_tokens)}-{self.server.server_port}"
        self.issued_tokens.append(token)
        self.valid_tokens.add(token)
        return token

    def count(self, kind=None):
        return sum(kind in (None, request.kind) for request in self.requests)

    def reply(self, request):
        self.requests.append(request)
        try:
            self.dialect.classify(request)
        except (KeyError, ValueError):
            return Reply("<html>Not found</html>", 404)
        self.before_reply(request)
        with self.lock:
            fault = next((fault for fault in self.faults if fault.strikes(request)), Fault(""))
            request.fault = fault.name
            match fault.name:
                case "retry after":
                    return Reply({}, 429, {"Retry-After": fault.seconds})
                case "unavailable":
                    return Reply("<html>Service unavailable</html>", 503)
                case "error page":
                    return Reply(f"<html>Failed: {request.headers} {request.body}</html>")
                case "redirect":
                    return Reply("", 307, {"Location": fault.to.url + request.path})
                case name if name in REFUSALS:
                    return self.dialect.refusal(name)
            try:
                return self.dialect.reply(request)
            except Refused as refused:
                return self.dialect.refusal(refused.args[0])
            except (KeyError, ValueError, TypeError):
                return self.dialect.refusal("bad request")


class Handler(http.server.BaseHTTPRequestHandler):
    disable_nagle_algorithm = True

    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        request = Request(self.command, url.path, dict(urllib.parse.parse_qsl(url.query)), self.headers, body)
        reply = self.server.cloud.reply(request)
        try:
            self.send(reply, request.fault)
        except OSError:
            pass  # The client may leave a response that is too long or too slow.

    do_POST = do_GET

    def send(self, reply, fault):
        is_page = isinstance(reply.body, str)
        body = (reply.body if is_page else json.dumps(reply.body)).encode()
        headers = {"Content-Type": "text/html" if is_page else "application/json", **reply.headers}
        # Padding keeps the JSON valid, so that only a limit can refuse these responses.
        if fault == "100 MB":
            chunks = [body] + [MEGABYTE] * 100
        elif fault == "slow drip":
            chunks = [body] + [b" "] * 6_000
        else:
            if fault == "gzip bomb" or (len(body) > 4_096 and "gzip" in self.headers.get("Accept-Encoding", "")):
                body = gzip.compress(body + MEGABYTE * (64 if fault == "gzip bomb" else 0), 1)
                headers["Content-Encoding"] = "gzip"
            headers["Content-Length"] = len(body)
            chunks = [body[:-1] if fault == "cut off" else body]
        self.send_response(reply.status)
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()
        for chunk in chunks:
            self.wfile.write(chunk)
            if fault == "slow drip" and self.server.cloud.closed.wait(0.1):
                return

    def log_message(self, *_):
        pass
