"""The fleet benchmark runs to its end, on a fleet that is too small for its rates to mean anything."""

import glob
import os
import shutil
import subprocess
import unittest

import pytest

from harness import processes
from harness.settings import DREC


class FleetBenchmarkTests(unittest.TestCase):
    @pytest.mark.slow
    def test_every_job_is_measured_and_nothing_is_left_behind(self):
        folder = processes.folder("drec fleet ")
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        result = processes.run(
            [DREC, "bench", "fleet", "--devices", "150", "--history", "2", "--delay", "20", "--directory", folder,
             "--port", str(processes.consecutive_ports(12))], check=True)
        titles = [line.partition("   ")[0] for line in result.stdout.splitlines() if " L  " in line]
        files = [f"{job}{history}{delay}" for history in ("", ", 2 days of history") for delay in ("", ", at 20 ms")
                 for job in ("daily file", "the same file again", "every row refused", "devices in random order",
                             "ten days in one file")]
        self.assertEqual(titles[3:23], files)
        self.assertEqual([title.partition(",")[0] for title in titles[:3] + titles[23:]],
                         ["registration", "registration", "approval", "corrections", "one row in each transaction",
                          "all rows of one device", "daily file as evidence", "attesting it", "attesting it",
                          "issuing it"])
        installed = bool(glob.glob("/usr/lib/postgresql/*/bin/initdb"))
        self.assertEqual(result.stdout.count(" of PostgreSQL  "), len(titles) if installed else 0)
        self.assertRegex(result.stdout, r"(?s)transfer of 150kWh.*verifying its [1-9]\d* kB.*chain.sqlite \d+ MB")
        self.assertEqual(os.listdir(folder), [])

    def test_an_interruption_leaves_no_node_and_no_file(self):
        folder = processes.folder("drec fleet ")
        bench = processes.start(
            [DREC, "bench", "fleet", "--devices", "150", "--directory", folder,
             "--port", str(processes.consecutive_ports(12))], stdout=subprocess.DEVNULL)
        nodes = processes.poll("the nodes run", lambda: len(found := processes.children(bench.pid)) == 4 and found)
        bench.terminate()
        self.assertEqual(bench.wait(processes.PATIENCE), 130)
        self.assertEqual(([node for node in nodes if os.path.exists(f"/proc/{node}")], os.listdir(folder)), ([], []))
