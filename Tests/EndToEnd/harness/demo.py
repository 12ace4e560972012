"""The demo network of Network/run, on free ports."""

import os

from harness import processes
from harness.cluster import bare_environment
from harness.settings import DREC, ROOT

DEMO = os.path.join(ROOT, "Network", "run")


def demo_environment(folder):
    first = processes.consecutive_ports(16)
    return {**bare_environment(), "DREC": DREC, "TMPDIR": str(folder), "DREC_PUBLIC_PORT": str(first),
            "DREC_PEER_PORT": str(first + 10), "DREC_PORTAL_PORT": str(first + 15)}
