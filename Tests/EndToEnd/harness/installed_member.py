"""A network's only member, which uses an installed drec as the manual describes."""

import contextlib
import json
import os
import pathlib
import re
import shlex
import signal
import urllib.request

from harness import processes
from harness.founding import purpose_options
from harness.processes import PATIENCE, free_ports, poll


def drec_process(number):
    """The id of the drec that this process is or has started. buildah would turn SIGTERM into SIGKILL."""
    while pathlib.Path(f"/proc/{number}/comm").read_text() != "drec\n":
        number, = processes.children(number)
    return number


class InstalledMember:
    def __init__(self, prefix, directory):
        """The prefix runs a command in /var/lib/drec, which the test sees as the directory."""
        self.directory = directory
        self.public, member, peer = free_ports(3)
        self.prefix = [
            *prefix, "env", f"DREC_PUBLIC=http://127.0.0.1:{self.public}", f"DREC_MEMBER=http://127.0.0.1:{member}"]
        for name, port in {"PUBLIC": self.public, "MEMBER": member, "PEER": peer}.items():
            self.prefix += [f"DREC_NODE_{name}_HOST=127.0.0.1", f"DREC_NODE_{name}_PORT={port}"]
        #: One redeemed D-REC of each run of the main job.
        self.redeemed = []
        self.drec(f"network join member --network solar --name south --legal-name Southern --country ZAF "
                  f"--address 127.0.0.1:{peer} --initiative")
        # The main job has readings with fixed dates, and no reviewer.
        trial = shlex.join(purpose_options(self.drec("genesis compose --help"), is_trial=True))
        self.drec(f"genesis compose genesis.json member/join.json {trial}")
        self.drec("node init node --genesis genesis.json --vote-key member/keys/vote.key "
                  "--tls-key member/keys/tls.key --log-key member/keys/log.key --peers peers.json")

    def drec(self, line):
        return processes.run([*self.prefix, "drec", *shlex.split(line)], check=True).stdout

    def get(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.public}{path}", timeout=PATIENCE) as response:
            return response.read().decode()

    def write(self, name, text):
        (self.directory / name).write_text(text)
        (self.directory / name).chmod(0o644)

    @contextlib.contextmanager
    def running(self, command):
        """Runs the node, and expects it to stop cleanly on SIGTERM."""
        log = pathlib.Path(processes.folder("drec-installed-"), "log")
        with log.open("wb") as file:
            node = processes.start([*self.prefix, *command], stdin=processes.DEVNULL, stdout=file, stderr=file)

        def is_ready():
            assert node.poll() is None, log.read_text()
            try:
                return json.loads(self.get("/v1/status"))["ready"]
            except OSError:
                return False

        poll(log.read_text, is_ready)
        yield
        os.kill(drec_process(node.pid), signal.SIGTERM)
        assert node.wait(PATIENCE) == 0, log.read_text()

    def run_main_job(self):
        """Takes a new device's readings to a verified redemption, and verifies those of earlier runs again."""
        run = len(self.redeemed)
        if run == 0:
            for kind in ("developer", "buyer"):
                self.drec(f"account register --kind {kind} --name {kind} --country KEN --new-key {kind}.key "
                          "--key member/keys/account.key --account A1")
        developer = "--key developer.key --account A2"
        self.drec(f"device register --external-id ROOF-{run} --capacity-kw 10 --country KEN "
                  f"--commissioned 2019-01-01 --latitude 0.{run}5 --longitude 36.82 {developer}")
        self.write("readings.csv", f"device,start,end,wh\nROOF-{run},2025-06-01,2025-06-02,30000\n")
        # Every release knows the command's former name.
        issued = self.drec(f"readings submit readings.csv {developer}")
        lot, first = re.search(r"issued ((DREC\S+)\.\.\d+)", issued).groups()
        self.drec(f"transfer {lot} --to A3 {developer}")
        self.drec(f"redeem {lot} --beneficiary Lake --location KEN --purpose Shop --from 2025-01-01 "
                  "--until 2026-01-01 --key buyer.key --account A3")
        self.redeemed.append(first)
        for number in self.redeemed:
            self.write("proof.json", self.get(f"/v1/drecs/{number}/proof"))
            verdict = self.drec("verify proof.json --genesis genesis.json")
            assert re.search(rf"{number} +1 kWh +redeemed", verdict), verdict
            assert "The proof holds." in verdict
        assert json.loads(self.get("/v1/totals"))["redeemedKilowattHours"] == 30 * len(self.redeemed)
