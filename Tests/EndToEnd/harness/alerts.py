"""A running Prometheus with the package's alerts, which remembers the failures that a test has staged."""

import json
import pathlib
import re
import time
import urllib.parse
import urllib.request

from harness import processes
from harness.processes import PATIENCE, poll

#: A test's clock jumps by days, and each jump is rightly a wrong clock until the authorities have proposed again.
FIRING = 'ALERTS{alertstate="firing", alertname!="DrecClockOff"}'


def start_prometheus(folder, port, rules, node_ports, interval):
    """Its settings, its data and its log, `prometheus.log`, are in the folder."""
    targets = [f"127.0.0.1:{node_port}" for node_port in node_ports]
    settings = {
        "global": {"scrape_interval": interval, "evaluation_interval": interval},
        "rule_files": [str(rules)],
        "scrape_configs": [{"job_name": "drec", "static_configs": [{"targets": targets}]}],
    }
    # JSON is YAML.
    (folder / "prometheus.yml").write_text(json.dumps(settings))
    options = f"--config.file=prometheus.yml --storage.tsdb.path=prometheus --web.listen-address=127.0.0.1:{port}"
    with (folder / "prometheus.log").open("wb") as log:
        return processes.start(["prometheus", *options.split()], cwd=folder, stdout=log, stderr=log)


class Prometheus:
    def __init__(self, rules, ports):
        self.port = processes.free_port()
        #: The start of each staged alert that has not ended, by its name and port.
        self.open = {}
        #: The staged alerts that have ended, each with its start and its end.
        self.ended = []
        folder = pathlib.Path(processes.folder("drec-prometheus-"))
        # A staged failure lasts a minute, which is the shortest wait of any rule; promtool tests the real waits. The
        # forecast of the disk's use keeps its six hours, since it means nothing over a few minutes.
        (folder / "alerts.yml").write_text(re.sub(r"for: (\d+m|1h)", "for: 1m", rules.read_text()))
        start_prometheus(folder, self.port, folder / "alerts.yml", ports, interval="5s")
        poll((folder / "prometheus.log").read_text, lambda: len(self.query("drec_build_info") or ()) == len(ports))

    def query(self, text):
        """None while Prometheus starts."""
        address = f"http://127.0.0.1:{self.port}/api/v1/query?query={urllib.parse.quote(text)}"
        try:
            with urllib.request.urlopen(address, timeout=PATIENCE) as response:
                return json.load(response)["data"]["result"]
        except OSError:
            return None

    def firing(self, period=""):
        """The series of the alerts that fire, or fired in a period, by their name and port."""
        return {
            (series["metric"]["alertname"], int(series["metric"]["instance"].split(":")[1])): series
            for series in self.query(FIRING + period)
        }

    def await_alerts(self, alerts):
        self.open = dict.fromkeys(alerts, time.time()) | self.open
        # An idle network is stalled only after three missed heartbeats.
        poll(lambda: f"{alerts} are among {set(self.firing())}", lambda: alerts <= set(self.firing()), 2 * PATIENCE)

    def await_silence(self):
        poll(lambda: f"{set(self.firing())} end", lambda: not self.firing())
        self.ended += [(alert, start, time.time()) for alert, start in self.open.items()]
        self.open = {}

    def unexpected(self):
        """The alerts that ever fired outside their staged failures."""
        return {
            alert
            for alert, series in self.firing("[1d]").items()
            for moment, _ in series["values"]
            if not any(alert == staged and start <= moment <= end for staged, start, end in self.ended)
        }
