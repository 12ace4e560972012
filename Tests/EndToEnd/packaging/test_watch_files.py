"""The alert rules and the dashboard in Network/Watch, held against Prometheus and a node's metrics.

`promtool` is in Debian's package `prometheus`.
"""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from harness.settings import ROOT

WATCH = os.path.join(ROOT, "Network", "Watch")


def read(*names):
    with open(os.path.join(ROOT, *names), encoding="utf-8") as file:
        return file.read()


def queries():
    """What the dashboard asks Prometheus, with its variables filled in."""
    for panel in json.loads(read("Network", "Watch", "dashboard.json"))["panels"]:
        for target in panel["targets"]:
            yield target["expr"].replace("$node", ".*").replace("$__rate_interval", "5m")


class WatchFileTests(unittest.TestCase):
    def test_each_metric_is_one_that_a_node_serves(self):
        catalogue = read("Sources", "Node", "NodeRuntime", "Monitoring", "MetricCatalogue.swift")
        known = set(re.findall(r'^\s+"(drec_\w+)":', catalogue, re.M))
        self.assertGreater(len(known), 30)
        for text in (read("Network", "Watch", "alerts.yml"), *queries()):
            for name in re.findall(r"\bdrec_\w+", text):
                label = re.sub("_total$|_seconds_(sum|count)$", "", name)
                self.assertTrue({name, label} & known, name)

    def promtool(self, *arguments):
        done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, timeout=300,
                              cwd=WATCH)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    @pytest.mark.slow
    @unittest.skipUnless(shutil.which("promtool"), "there is no promtool")
    def test_alerts_come_when_they_should_and_only_then(self):
        self.promtool("check", "rules", "alerts.yml")
        self.promtool("test", "rules", "alerts-test.yml")

    @unittest.skipUnless(shutil.which("promtool"), "there is no promtool")
    def test_prometheus_understands_the_dashboard(self):
        rules = [{"record": f"panel:{number}", "expr": query} for number, query in enumerate(queries())]
        self.assertGreater(len(rules), 10)
        with tempfile.NamedTemporaryFile("w", suffix=".yml", encoding="utf-8") as file:
            # JSON is YAML.
            json.dump({"groups": [{"name": "dashboard", "rules": rules}]}, file)
            file.flush()
            self.promtool("check", "rules", file.name)
