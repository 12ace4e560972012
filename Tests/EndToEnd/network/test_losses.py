"""Real processes: four authorities and an observer under writing clients, harmed in many ways.

After each harm the network is audited from outside: nothing acknowledged is lost, all nodes have the
same blocks and roots, and every watt-hour is in one place. What is waited for is asked for until a
deadline; nothing is slept away.

The links between nodes go through proxies of this test, which can cut them; test_links.py
does that. DREC_SEED chooses whom the harm befalls.
"""

import json
import os
import re
import shutil
import signal
import subprocess
import unittest

import pytest

from harness import processes
from harness.cluster import Network, Node, bare_environment
from harness.cluster_case import NetworkTestCase, Writers
from harness.processes import PATIENCE, poll
from harness.settings import DREC

pytestmark = pytest.mark.heavy


class Losses:
    """Processes that end, stand still, or lose their files."""

    @pytest.mark.slow
    def test_the_loss_of_one_stops_nobody(self):
        for harm, end in ((Node.kill, None), (Node.pause, Node.resume)):
            with self.subTest(harm=harm.__name__):
                self.heal()
                (lost,), rest = self.choose(1)
                with Writers(self.ledger, rest) as writers:
                    writers.await_more()
                    harm(lost)
                    writers.await_more(5)
                    if end:
                        end(lost)
                    else:
                        self.network.start(lost)
                    writers.await_more()
                self.ledger.audit(self)

    @pytest.mark.slow
    def test_the_loss_of_two_stops_finality_until_one_is_back(self):
        for harm, end in ((Node.kill, None), (Node.pause, Node.resume)):
            with self.subTest(harm=harm.__name__):
                self.heal()
                lost, rest = self.choose(2)
                with Writers(self.ledger, rest) as writers:
                    writers.await_more()
                for node in lost:
                    harm(node)
                self.assert_stands_still(rest)
                if not end:
                    poll(lambda: rest[0].account(), lambda: self.blames(rest[0], lost))
                for node in lost:
                    if end:
                        end(node)
                    else:
                        self.network.start(node)
                    with Writers(self.ledger, rest) as writers:
                        writers.await_more()
                self.ledger.audit(self)

    @staticmethod
    def blames(node, lost):
        """Whether a node tells in one line why nothing becomes final, and who is away."""
        reason = (node.operation() or {}).get("stalledBecause") or ""
        return reason.startswith("3 of 4 authorities are needed and 2 are connected here") and all(
            "authority-" + one.name.removeprefix("node-") in reason for one in lost)

    def test_all_may_be_killed_at_once(self):
        with Writers(self.ledger, self.authorities) as writers:
            writers.await_more()
            for node in self.network.nodes:
                node.process.kill()
            for node in self.network.nodes:
                node.kill()
        self.network.start()
        self.ledger.audit(self)
        with Writers(self.ledger, self.authorities) as writers:
            writers.await_more()
        self.ledger.audit(self)

    def test_all_may_be_stopped_and_started(self):
        with Writers(self.ledger, self.authorities) as writers:
            writers.await_more()
        for node in self.network.nodes:
            node.signal(signal.SIGTERM)
        for node in self.network.nodes:
            self.assertEqual(node.process.wait(timeout=PATIENCE), 0, node.said())
        self.network.start()
        self.ledger.audit(self)

    def test_a_wiped_observer_catches_up(self):
        observer = self.network.nodes[-1]
        self.assertTrue(observer.is_observer)
        observer.kill()
        for name in os.listdir(observer.directory):
            if ".sqlite" in name:
                os.remove(os.path.join(observer.directory, name))
        refused = self.network.drec("node", "run", "--config", observer.configuration, code=2)
        self.assertIn("there is no chain", refused.stderr)
        settings = observer.settings()
        self.network.drec(
            "node", "init", observer.directory, "--genesis", settings["genesis"], "--observer",
            "--tls-key", settings["tlsKey"], "--peers", settings["peers"], "--public-port",
            str(observer.public), "--member-port", str(observer.member), "--peer-port",
            str(observer.peer))
        with Writers(self.ledger, self.authorities) as writers:
            writers.await_more()
            self.network.start(observer)
            writers.await_more()
        self.ledger.audit(self)

    @pytest.mark.slow
    def test_an_authority_without_its_record_of_votes_does_not_sign(self):
        (lost,), rest = self.choose(1)
        with Writers(self.ledger, rest) as writers:
            writers.await_more()
            lost.kill()
            removed = [name for name in os.listdir(lost.directory) if name.startswith("safety")]
            self.assertTrue(removed)
            for name in removed:
                os.remove(os.path.join(lost.directory, name))
            lost.start()
            # It follows without a vote, and says how to go on.
            poll(lost.account, lambda: "--resume-signing" in lost.said(200)
                 and lost.await_agreement()["silentBecause"])
            writers.await_more()
            lost.kill()
            self.network.start(lost, flags=["--resume-signing"])
            poll(lost.account, lambda: not lost.await_agreement()["silentBecause"])
            writers.await_more()
        self.ledger.audit(self)
        # The word was for one start.
        lost.stop()
        self.network.start(lost)
        self.ledger.audit(self)


class NetworkTests(Losses, NetworkTestCase):
    """All of it on one network."""

    def test_a_client_may_go_from_node_to_node(self):
        """What one node has said is final is good at another one that is far away."""
        (far,), (near, *_) = self.choose(1)
        links = self.network.between(far)
        for link in links:
            link.delay = 0.15
        keys = os.path.join(self.network.directory, "keys")
        for number in range(4):
            key = os.path.join(keys, f"traveller-{number}.key")
            registered = self.network.drec(
                "account", "register", "--kind", "developer", "--name", f"traveller {number}",
                "--country", "KEN", "--new-key", key, "--key",
                os.path.join(keys, "initiative.key"), "--account", "A1", node=near)
            account = re.match(r"A\d+", registered.stdout).group()
            self.network.drec(
                "device", "register", "--external-id", f"ROOF-{number}", "--capacity-kw", "5",
                "--country", "KEN", "--commissioned", "2020-01-01", "--latitude", "-1.25",
                "--longitude", "36.75", "--accept-doubts", "--key", key, "--account", account, node=far)
        for link in links:
            link.delay = 0
        self.ledger.audit(self)


@unittest.skipUnless(os.path.isdir("/proc/self"), "processes are looked up in /proc")
class UpTests(unittest.TestCase):
    """`drec network up`, which runs all nodes of a directory, and `drec network status`."""

    def setUp(self):
        self.folder = processes.folder("drec up ")
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.network = Network(self.folder, authorities=2)
        self.addCleanup(self.network.close)
        self.up = processes.start(
            [DREC, "network", "up", self.network.directory, "--log-level", "warning"],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
            env=bare_environment())
        self.addCleanup(self.end)
        poll(self.survey, lambda: (self.survey(0) or {}).get("sameHead"))

    def end(self):
        if self.up.poll() is None:
            self.up.terminate()
            self.up.communicate(timeout=PATIENCE)
        # Whatever went wrong, no node is left.
        for process in self.processes():
            os.kill(process, signal.SIGKILL)

    def processes(self, name=""):
        """Of nodes of this network, by their command lines."""
        prefix = os.path.join(self.network.directory, name).encode()
        found = []
        for number in filter(str.isdecimal, os.listdir("/proc")):
            try:
                with open(f"/proc/{number}/cmdline", "rb") as file:
                    arguments = file.read().split(b"\0")
            except OSError:
                continue
            if b"run" in arguments and any(part.startswith(prefix) for part in arguments):
                found.append(int(number))
        return found

    def survey(self, code=None):
        told = self.network.drec(
            "network", "status", self.network.directory, "--json", code=None)
        if told.returncode != code and code is not None:
            return None
        return json.loads(told.stdout)

    def test_all_nodes_run_and_stop_with_it(self):
        def are_all_told_of():
            # A node that has much to do is asked again.
            told = self.network.drec("network", "status", self.network.directory, code=None)
            return told.returncode == 0 and all(
                re.search(f"{node.name} +height .* ready", told.stdout)
                for node in self.network.nodes)
        poll(self.survey, are_all_told_of)
        self.assertEqual(len(self.processes()), 3)
        self.up.terminate()
        out, err = self.up.communicate(timeout=PATIENCE)
        self.assertEqual(self.up.returncode, 0, out + err)
        self.assertEqual(self.processes(), [])
        told = self.network.drec("network", "status", self.network.directory, code=2)
        self.assertEqual(told.stdout.count("connection refused"), 3)

    def test_a_node_that_ends_is_told_of_and_can_be_run_alone(self):
        victim = self.network.nodes[-1]
        process, = self.processes(victim.name)
        os.kill(process, signal.SIGKILL)
        line = self.up.stderr.readline()
        self.assertIn(f"{victim.name} ended, signal 9", line)
        survey = poll(self.survey, lambda: self.survey(2))
        self.assertIsNone(survey["nodes"][-1]["status"])
        alone = processes.start(
            [DREC, "network", "up", self.network.directory, "--node", victim.name],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            env=bare_environment())
        try:
            poll(self.survey, lambda: (self.survey(0) or {}).get("sameHead"))
        finally:
            alone.terminate()
            self.assertEqual(alone.wait(timeout=PATIENCE), 0)
        self.up.terminate()
        _, err = self.up.communicate(timeout=PATIENCE)
        self.assertEqual(self.up.returncode, 2)
        self.assertIn(f"did not stop cleanly: {victim.name}", err)
