#!/usr/bin/env python3
"""Prints memory, threads and open files of two nodes under a steady mixed load, to tell a cache from a leak.

The load is on one authority with a portal: readings and transfers by token, previews, pages of the
portal and of the public site, proofs and lists. An observer follows it. Everything listens on 127.0.0.1.
"""

import argparse
import datetime
import http.client
import json
import os
import pathlib
import re
import subprocess
import tempfile
import time
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parents[2]
FORM = "application/x-www-form-urlencoded"
START = datetime.datetime(2022, 1, 1, tzinfo=datetime.UTC)


class Site:
    """A node with a portal, its observers, and a developer who is logged in."""

    def __init__(self, program: str, folder: str, port: int, observers: int = 0) -> None:
        self.program, self.folder, self.port = program, folder, port
        self.headers = {"Sec-Fetch-Site": "same-origin"}
        self.requests = 0
        options = f"--public-port {port} --member-port {port + 1} --portal-port {port + 2}"
        if observers:
            options += f" --observers {observers} --peer-port {port + 3}"
        self.drec(f"network new net --trial {options}")
        names = ["node-0", *(f"observer-{number}" for number in range(observers))]
        self.nodes = {name: self.start(name) for name in names}

    def start(self, name: str) -> subprocess.Popen[bytes]:
        command = [self.program, "node", "run", "--config", f"net/{name}/node.json", "--log-level", "warning"]
        return subprocess.Popen(command, cwd=self.folder)

    def stop(self) -> None:
        for node in self.nodes.values():
            node.terminate()
            node.wait()

    def drec(self, line: str) -> str:
        ports = {"DREC_PUBLIC": self.port, "DREC_MEMBER": self.port + 1}
        environment = os.environ | {name: f"http://127.0.0.1:{port}" for name, port in ports.items()}
        command = [self.program, *line.split()]
        return subprocess.check_output(command, cwd=self.folder, env=environment, text=True)

    def ask(self, path: str, body: str | None = None, kind: str = FORM) -> str:
        """The page after all redirections. Any failure ends the run."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port + 2, timeout=300)
        self.requests += 1
        headers = self.headers | {"Content-Type": kind, "Idempotency-Key": str(self.requests)}
        connection.request("GET" if body is None else "POST", path, body, headers)
        response = connection.getresponse()
        text = response.read().decode()
        connection.close()
        if cookie := re.search(r"drec=\w+", response.getheader("Set-Cookie") or ""):
            self.headers["Cookie"] = cookie.group()
        if response.status == 303:
            return self.ask(response.getheader("Location", ""))
        if response.status not in (200, 202):
            raise SystemExit(f"{path}: {response.status} {text[-400:]}")
        return text

    def prepare(self) -> None:
        for _ in range(600):
            try:
                self.ask("/my/login")
                break
            except OSError:
                time.sleep(0.1)
        initiative = "--key net/keys/initiative.key --account A1"
        for kind in "developer", "buyer":
            self.drec(f"account register --kind {kind} --name {kind} --country KEN --new-key {kind}.key {initiative}")
        owner = "--key developer.key --account A2"
        place = "--country KEN --latitude -1.28 --longitude 36.82"
        self.drec(f"device register --external-id roof --capacity-kw 200 --commissioned 2021-03-01 {place} {owner}")
        self.join("ann", owner)

    def join(self, name: str, owner: str) -> None:
        """Logs a new person in to the account that the options in `owner` name, with a token too."""
        self.headers = {"Sec-Fetch-Site": "same-origin"}
        code = self.drec(f"portal invite {name} --config net/node-0/node.json {owner}").strip().split("=")[1]
        login = {"code": code, "name": name, "login": name, "password": os.urandom(16).hex()}
        self.ask("/my/join", urllib.parse.urlencode(login))
        token = re.findall(r"drec_\w{64}", self.ask("/my/people", "do=program&program=load&lent=most"))[0]
        self.headers["Authorization"] = f"Bearer {token}"

    def preview(self, table: str) -> str:
        part = 'Content-Disposition: form-data; name="file"; filename="a.csv"'
        return self.ask("/my/upload", f"--b\r\n{part}\r\n\r\n{table}\r\n--b--\r\n", "multipart/form-data; boundary=b")

    def transfer(self) -> None:
        """Sends one D-REC, and returns when that is final."""
        self.ask("/v1/acting/A2/transfers", json.dumps({"kilowattHours": 1, "to": "A3"}), "application/json")

    def work(self, number: int) -> None:
        """One round of the load, on the `number`th hour of the device."""
        start, end = (f"{START + datetime.timedelta(hours=hour):%FT%TZ}" for hour in (number, number + 1))
        table = f"device,start,end,wh\nroof,{start},{end},20000\n"
        if number % 4 == 0:
            self.ask("/v1/acting/A2/readings", table, "text/csv")
        self.transfer()
        if number % 20 == 0:
            self.preview(table)
        certificate = f"DREC101-2022-{number // 2 + 1}"
        for path in ("/my/devices", "/my/activity", "/", "/transactions", "/v1/lots?owner=A3", f"/v1/entries/{number}"):
            self.ask(path)
        for path in (f"/drecs/{certificate}", f"/v1/drecs/{certificate}/proof"):
            self.ask(path)


def resources(process: int) -> str:
    """A process's own memory, the pages of files that it has mapped, its threads and its open files."""
    folder = pathlib.Path(f"/proc/{process}")
    status = dict(re.findall(r"^(\w+):\s+(\d+)", (folder / "status").read_text(), re.MULTILINE))
    own = int(status["RssAnon"]) // 1024
    mapped = int(status["RssFile"]) // 1024
    return f"{own:6}  {mapped:9}  {status['Threads']:>7}  {len(os.listdir(folder / 'fd')):5}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=int, default=60)
    parser.add_argument("--port", type=int, default=18400, help="the first of ten ports")
    options = parser.parse_args()
    program = os.path.abspath(os.environ.get("DREC", ROOT / ".build/release/drec"))
    with tempfile.TemporaryDirectory() as folder:
        site = Site(program, folder, options.port, observers=1)
        try:
            site.prepare()
            print("minute  requests  node        own MB  mapped MB  threads  files")
            began, number = time.monotonic(), 0
            for minute in range(1, options.minutes + 1):
                while time.monotonic() < began + 60 * minute:
                    site.work(number)
                    number += 1
                    time.sleep(max(0.0, began + number / 2 - time.monotonic()))
                for name, node in site.nodes.items():
                    print(f"{minute:6}  {site.requests:8}  {name:10}  {resources(node.pid)}", flush=True)
        finally:
            site.stop()


if __name__ == "__main__":
    main()
