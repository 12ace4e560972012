"""Measures inboxes at size: PYTHONPATH=Tests/EndToEnd python Network/Benchmarks/measure_inboxes.py [DEVICES]"""

import concurrent.futures
import contextlib
import statistics
import sys
import time

from harness.connected_portal import ConnectedPortal
from harness.inboxes import Inbox, counter, payment
from harness.portal_cluster import PortalCluster


def measure(portal, title, work):
    """Also loads a page again and again, to see whether the work starves it."""
    start, waits = time.monotonic(), []
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        result = pool.submit(work)
        while not waits or not result.done():
            before = time.monotonic()
            portal.text("/my/you")
            waits.append(1_000 * (time.monotonic() - before))
            with contextlib.suppress(TimeoutError):
                result.result(0.1)
        result.result()
    page = f"median {statistics.median(waits):.0f} ms, at most {max(waits):.0f} ms"
    print(f"{title}: {time.monotonic() - start:.1f} s; a page: {page}")


def main(count):
    portal = ConnectedPortal(PortalCluster(authorities=1))
    portal.move_to(portal.ago(-1))
    table = "externalId,capacity,dataSource,countryCode,latitude,longitude,commissioningDate\n" + "".join(
        f"{name}{n},5,{source},KEN,-1.28,36.82,2021-03-01\n"
        for name, source in (("p", "inverter"), ("l", "payment events"))
        for n in range(count)
    )
    portal.drec("device", "import", portal.write(table), *portal.owner)
    counters = Inbox(portal, "counters").link_counters({f"p{n}": f"p{n}" for n in range(count)}, "UTC", "1 Wh")
    counts = [
        (int(at.timestamp()), value) for at, value in counter(portal.sunshine(4), "UTC").items() if at < portal.now
    ]

    def send(bodies, connections):
        with concurrent.futures.ThreadPoolExecutor(connections) as pool:
            assert set(pool.map(lambda body: counters.send(body, "/write?precision=s"), bodies)) == {(204, "")}

    def finish(inbox):
        inbox.post(do="fetch")
        inbox.wait(3_600)

    backlog = ["".join(f"p{n} total={value} {at}\n" for at, value in counts) for n in range(count)]
    measure(portal, f"a backlog of {count * len(counts)} samples", lambda: send(backlog, 16))
    for width in 1, 16:
        lines = [f"p{n % count} total={counts[-1][1] + width}" for n in range(1_000)]
        measure(portal, f"1000 writes from {width} connections", lambda lines=lines, width=width: send(lines, width))
    measure(portal, f"a day of {count} counters", lambda: finish(counters))
    payments = Inbox(portal, "payments")
    rows = [payment(f"{n} {week}", f"l{n}", portal.ago(7 * week)) for week in range(1, 11) for n in range(count)]
    measure(portal, f"{len(rows)} payments", lambda: payments.pay(*rows))
    measure(portal, "recording them", lambda: payments.wait(3_600))
    measure(portal, "the same payments again", lambda: payments.pay(*rows))
    assert [len(portal.recorded(f"D{number + 1}")) for number in (count, 2 * count)] == [1, 10]
    assert "Active" in counters.text() and "Active" in payments.text()


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 1_000)
