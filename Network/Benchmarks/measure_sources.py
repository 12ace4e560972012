"""Times a fleet's connection to a vendor's stand-in, under the vendor's daily quota but without its pauses.

    DREC=.build/release/drec PYTHONPATH=Tests/EndToEnd python Network/Benchmarks/measure_sources.py huawei 10000
"""

import contextlib
import json
import pathlib
import re
import sys
import time

from harness.connected_portal import ConnectedPortal
from harness.portal_cluster import PortalCluster
from harness.settings import ROOT


def main(vendor, count):
    portal = ConnectedPortal(PortalCluster(authorities=1))
    cloud, node = portal.clouds[vendor], portal.site.node
    descriptions = json.loads(pathlib.Path(ROOT, "Sources/Energy/Connectors/connectors.json").read_text())
    (limits,) = [one["limits"] for one in descriptions if one["name"] == vendor]
    cloud.write_override(portal.folder, limits=limits | {"secondsBetween": 0})
    portal.move_to(portal.ago(-32).replace(day=15))

    @contextlib.contextmanager
    def timed(step):
        start, requests = time.monotonic(), len(cloud.requests)
        yield
        memory = re.search(r"VmHWM:\s+(\d+)", pathlib.Path(f"/proc/{node.process.pid}/status").read_text())[1]
        print(f"{step}: {time.monotonic() - start:.2f} s, {len(cloud.requests) - requests} requests,"
              f" peak {int(memory) // 1024} MB", flush=True)

    def wait():
        while "Refresh" in (text := source.text()):
            time.sleep(1)  # A page for each poll would distort the time.
        print(*re.findall(r"Within the vendor’s[^.]*|The vendor’s quota[^.]*", text))

    def recorded():
        return sum(device["wattHours"] for device in node.pages("/v1/devices"))

    energy, before = portal.sunshine(6), recorded()
    sites = [cloud.add_site(f"Home {number}", "Africa/Nairobi", energy=energy) for number in range(count)]
    rows = "".join(f"{site.name},KEN,-1.28,36.82,5,{portal.ago(6)}\n" for site in sites)
    header = "externalId,countryCode,latitude,longitude,capacity,commissioningDate\n"
    portal.drec("device", "import", portal.write(header + rows), *portal.owner)
    with timed("list"):
        source = portal.connect(cloud)
        wait()
    for page in "/link", "/link?table=sites":
        with timed(page):
            source.text(page)
    with timed("propose"):
        assert source.post("/link", do="all", zone="Africa/Nairobi")[0] == 303
    wait()
    with timed("confirm"):
        source.confirm()
    for day in range(3):
        if day:
            energy[portal.ago(-1)] = 12_345
            portal.move_to(portal.ago(-1), minutes=60 * day)
        with timed(f"day {day}"):
            wait()
        print(f"{recorded() - before} of {count * sum(portal.settled(sites[0]).values())} Wh")
    for page in source.path, "/my":
        with timed(page):
            portal.text(page)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
