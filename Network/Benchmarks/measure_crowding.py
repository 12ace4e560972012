"""Times one account's pages and uploads while another account and a visitor send all that they can.

    DREC=.build/release/drec PYTHONPATH=Tests/EndToEnd python Network/Benchmarks/measure_crowding.py [SECONDS]

The time runs from the first refusal of an attacker. With 0 seconds, one round only checks that everything succeeds.
"""

import collections
import itertools
import json
import multiprocessing
import os
import pathlib
import random
import re
import resource
import statistics
import sys
import threading
import time

from harness.document_author import DocumentAuthor
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import PATIENCE
from harness.sales import pdf
from harness.settings import ROOT

THREADS = 32
PAGES = ["/my", "/my/devices", "/my/sales", "/my/earnings", "/my/cases", "/my/certificates", "/my/notifications"]


def routes(site):
    """The portal's pages from its sources, and the public routes from their description."""
    links = pathlib.Path(ROOT, "Sources/Portal/PortalCore/Links/PortalURL+Pages.swift").read_text()
    public = [path for path, methods in site.node.ask("/openapi.json")["paths"].items()
              if "get" in methods and path != "/v1/events"]
    paths = [*re.findall(r'"(/my[\w/-]*)"', links), *public, "/", "/market", "/network", "/map"]
    return sorted({re.sub(r"\{\w+}", one, path) for path in paths for one in ("1", "A2", "D1")} - {"/my/leave"})


def attacks(site, paths, signer):
    """Requests of an account with all its ways in, or of a visitor if there is no signer."""
    client, paper, names = Client(site.port), [("a.pdf", pdf(5_000_000))], itertools.count()
    dice = random.Random(1)

    def read():
        return client.ask("GET", dice.choice(paths))[0]

    if not signer:
        return [read, read, lambda: Client(site.port).ask(
            "POST", "/my/login", {"login": f"nobody{next(names)}", "password": PASSWORD})[0],
            lambda: Client(site.port).form(
                "/my/register", paper, kind="buyer", legalName="", country="KEN", name="Zoe", address="Kisumu",
                login=f"zoe{next(names)}@b.example", password=PASSWORD, contact="1", terms="yes")[0]]
    link = site.drec("portal", "invite", "Mal", "--config", site.node.configuration, *signer).stdout.strip()
    client.join(link, "mal")
    token = {"Authorization": f"Bearer {client.token()}", "Content-Type": "text/csv"}
    author = DocumentAuthor(site.node.member, signer[1], signer[3])
    rows = "device,start,end,wh\n" + "unknown,2025-01-01,2025-01-02,1\n" * 5_000
    return [
        read, read, read, lambda: client.upload(rows + f"x{next(names)},2025-01-01,2025-01-02,1\n")[0],
        lambda: Client(site.port).ask("POST", f"/v1/acting/{signer[3]}/readings", body=rows, headers=token)[0],
        lambda: client.form("/my/cases", paper, do="document-send", to=site.account, subject="Spam")[0],
        lambda: client.ask("POST", "/my/people", {"do": "program", "program": "p", "lent": "most", "days": "365"})[0],
        lambda: author.commit("request", [os.urandom(32)], [site.account])[0]["status"]]


def attack(kinds, niceness, refused, stop, results):
    os.nice(niceness)
    statuses = collections.Counter()

    def repeat(send):
        while not stop.is_set():
            try:
                status = send()
            except (OSError, KeyError):
                status = "cut off"
            statuses[status] += 1
            if status == 429:
                refused.set()

    threads = [threading.Thread(target=repeat, args=(kinds[number % len(kinds)],)) for number in range(THREADS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    results.put(dict(statuses))


def work(site, seconds):
    """The median milliseconds of each page and upload of the honest account, over at least one round."""
    times, end, keys = collections.defaultdict(list), time.monotonic() + seconds, itertools.count(time.time_ns())
    site.day = site.day.replace(year=2022) if site.day.year == 2024 else site.day
    steps = {path: lambda path=path: site.person.ask("GET", path)[0] for path in PAGES}
    steps["readings"] = lambda: site.finish("readings", site.new_readings(1), str(next(keys)))[0]
    steps["preview"] = lambda: site.person.ask("GET", site.person.upload(site.new_readings(1))[1])[0]
    while not times or time.monotonic() < end:
        for name, step in steps.items():
            start = time.monotonic()
            assert step() == 200, name
            times[name].append(1_000 * (time.monotonic() - start))
            time.sleep(0.1)
    return {name: statistics.median(values) for name, values in times.items()}


def disk(site):
    return sum(file.stat().st_size for file in pathlib.Path(site.node.directory).rglob("*") if file.is_file()) // 10**6


def main(seconds):
    # Real attackers would bring their own processors. But beside other tests they would starve at a low priority.
    niceness = 19 if seconds else 0
    site = PortalCluster(1)
    site.node.stop()
    # A slow machine takes minutes to use up the usual shares.
    shares = {} if seconds else {"shares": {"documents": 3}}
    site.node.write(portal={"port": site.port, "sponsor": "A1"}, **shares)
    site.start()
    resource.prlimit(site.node.process.pid, resource.RLIMIT_DATA, (2 << 30, 2 << 30))
    key = f"{site.folder}/mal.key"
    said = site.drec("account", "register", "--kind", "developer", "--name", "Mal", "--country", "KEN",
                     "--account", "A1", "--key", f"{site.network.directory}/keys/initiative.key",
                     "--new-key", key).stdout
    paths, results = routes(site), multiprocessing.Queue()
    refused = multiprocessing.Event()
    stop = multiprocessing.Event()
    attackers = [multiprocessing.Process(target=attack, daemon=True,
                                         args=(attacks(site, paths, signer), niceness, refused, stop, results))
                 for signer in (["--key", key, "--account", said.split()[0]], None)]
    idle, before = work(site, seconds / 10), disk(site)
    for attacker in attackers:
        attacker.start()
    try:
        assert refused.wait(PATIENCE), "no attacker reached a limit"
        busy = work(site, seconds)
    finally:
        stop.set()
    print("responses to the attackers:", json.dumps([results.get() for _ in attackers]))
    for name in idle:
        print(f"{name:20} {idle[name]:6.1f} ms idle {busy[name]:7.1f} ms crowded {busy[name] / idle[name]:5.1f} times")
    peak = re.search(r"VmHWM:\s+(\d+)", pathlib.Path(f"/proc/{site.node.process.pid}/status").read_text())[1]
    print(f"{len(paths)} paths; the disk grew by {disk(site) - before} MB; peak memory {int(peak) // 1_000} MB")
    site.network.close()


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 300)
