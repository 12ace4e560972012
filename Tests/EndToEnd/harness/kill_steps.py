"""A portal whose node can be killed at a chosen commit."""

import contextlib
import http.client
import itertools
import os
import struct
import unittest

from harness import processes
from harness.portal_cluster import PortalCluster

CUT_OFF = (OSError, http.client.HTTPException)


def build_library(name="kill_at_step"):
    """Compiles a C file of this folder into a library to preload."""
    library = os.path.join(processes.folder("drec-preload-"), f"{name}.so")
    source = os.path.join(os.path.dirname(processes.__file__), f"{name}.c")
    processes.run(["cc", "-shared", "-fPIC", "-o", library, source], check=True)
    return library


class KillSteps(unittest.TestCase):
    """The node is killed before and after each commit to the portal's file."""

    #: The newest, unless a class names others.
    rules = None

    def setUp(self):
        self.site = site = PortalCluster(authorities=1, rules=self.rules)
        self.counter = os.path.join(site.folder, "counter")
        with open(self.counter, "wb") as file:
            file.write(bytes(8))
        site.environment = {"LD_PRELOAD": build_library(), "KILL_COUNTER": self.counter}
        site.node.kill()
        site.start()

    def arm(self, step):
        """Sets the counter; gives its last value."""
        with open(self.counter, "r+b", buffering=0) as file:
            (left,) = struct.unpack("q", file.read(8))
            file.seek(0)
            file.write(struct.pack("q", step))
        return left

    def was_killed(self):
        """Disarms the counter, and starts the node again if it had run out."""
        if self.arm(0) > 0:
            return False
        self.site.node.process.wait(processes.PATIENCE)
        self.site.start()
        return True

    def at_every_step(self, request, check, least):
        """Sends `request(step)` until it ends without a kill; each one is sent again after its kill."""
        for step in itertools.count(1):
            self.arm(step)
            with contextlib.suppress(*CUT_OFF):
                request(step)
            was_killed = self.was_killed()
            check(step, request(step))
            if not was_killed:
                return self.assertGreater(step, least)
