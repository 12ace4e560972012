"""Real processes: a node says what is wrong with it, first, and what to do.

Four authorities and an observer. Files are damaged so that a node comes to other results than the
others, votes are lost, authorities are away: each time `drec node status`, `/readyz`, the pages and
the metrics say so, and stop saying so when it is mended. With `promtool` (Debian's package
`prometheus`) the metrics are held against Prometheus' own rules.
"""

import json
import os
import re
import shutil
import sqlite3
import subprocess
import unittest

import pytest

from harness import processes
from harness.cluster import Network
from harness.processes import PATIENCE, poll
from harness.settings import DREC

pytestmark = pytest.mark.heavy


class StatusTests(unittest.TestCase):
    def setUp(self):
        self.folder = processes.folder("drec status ")
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.network = Network(self.folder, trial_because="the status names its unsafe settings")
        self.addCleanup(self.network.close)
        self.network.start()
        self.key = os.path.join(self.network.directory, "keys", "initiative.key")
        self.count = 0
        self.register(self.network.authorities[0])
        self.network.await_same_head()

    def register(self, node, code=0):
        """Registers an account, signed by the initiative."""
        self.count += 1
        return self.network.drec(
            "account", "register", "--kind", "buyer", "--name", f"buyer {self.count}", "--country",
            "KEN", "--new-key", os.path.join(self.folder, f"{self.count}.key"), "--key", self.key,
            "--account", "A1", node=node, code=code)

    def told(self, node, code=None):
        """The lines of `drec node status`. Unless the node fails, only "all is well" has the exit code 0."""
        result = self.network.drec("node", "status", node=node, code=None)
        if code is None:
            code = 0 if result.stdout.startswith("all is well") else 3
        self.assertEqual(result.returncode, code, f"{result.stdout}{result.stderr}{node.account()}")
        return result.stdout.splitlines()

    def metrics(self, node):
        """The samples without labels, by their names."""
        text = node.get("/metrics")[1].decode()
        return {name: float(value) for name, value in re.findall(r"^(\w+) (\S+)$", text, re.M)}

    def page(self, node, path, port=None):
        return node.get(path, port=port)[1].decode()

    def test_all_is_well_in_a_few_lines(self):
        for node, part in ((self.network.authorities[1], "votes as authority-1"),
                           (self.network.nodes[-1], "an observer")):
            poll(node.account, lambda: self.told(node)[0] == "all is well")
            lines = self.told(node)
            # A trial network's unsafe settings follow the node's own state.
            unsafe = [line for line in lines if line.startswith("unsafe")]
            self.assertIn("yield import", unsafe[0])
            self.assertIn("one key governs", unsafe[1])
            [trial] = [line for line in lines if line.startswith("network")]
            self.assertIn("a trial", trial)
            self.assertLessEqual(len(lines) - len(unsafe) - 1, 6)
            self.assertRegex(lines[1], r"^last block +\d+, \d+ \w+ old; 0 transactions pending$")
            self.assertIn("of 4 connected, 3 needed", lines[2])
            self.assertIn(part, lines[3])
            whole = self.network.drec("node", "status", "--all", node=node).stdout
            self.assertEqual(whole.splitlines()[0], "all is well")
            self.assertIn("stateRoot: ", whole)
            found = json.loads(self.network.drec("node", "status", "--json", node=node).stdout)
            self.assertEqual(found["operation"]["troubles"], [])
            self.assertEqual((found["trial"], len(found["unsafe"])), (True, len(unsafe)))
            for where in (), (self.network.directory,):
                told = self.network.drec("network", "status", *where, "--json", node=node, code=None)
                other = json.loads(told.stdout)
                self.assertEqual((other["trial"], other["unsafe"]), (True, found["unsafe"]))

    # Fields of a key's value: when it was added, and when it was removed.
    ADDED, REMOVED = b"\x18\x01", b"\x20\x01"

    def damage(self, node, field):
        """Changes what a node remembers of the initiative's key; gives what mends it."""
        public = re.search(
            "[0-9a-f]{64}", self.network.drec("key", "show", self.key).stdout).group()
        path = os.path.join(node.settings()["data"], "chain.sqlite")

        def ask(*question):
            base = sqlite3.connect(path)
            try:
                with base:
                    return base.execute(*question).fetchall()
            finally:
                base.close()

        (key, value), = ask(
            "SELECT key, value FROM state WHERE substr(key, 1, 1) = x'03' AND instr(key, ?) > 0",
            (bytes.fromhex(public),))
        # Fields are in the order of their numbers: account and roles, then perhaps when it was added.
        number = rb"[\x80-\xff]*[\x00-\x7f]"
        start, added = re.match(
            rb"(\x08%b\x10%b)(\x18%b)?" % (number, number, number), value).groups(b"")
        rest = value[len(start + added):]
        change = "UPDATE state SET value = ? WHERE key = ?"
        ask(change, (start + (b"" if field == self.ADDED else added) + field + rest, key))
        return lambda: ask(change, (value, key))

    def test_a_node_that_comes_to_other_results_says_so(self):
        """One has other roots then, one finds a transaction invalid."""
        north, other, observer = (
            self.network.authorities[0], self.network.authorities[3], self.network.nodes[-1])
        for node in (other, observer):
            self.assertEqual(node.stop(), 0)
        mend = [self.damage(other, self.ADDED), self.damage(observer, self.REMOVED)]
        # A node that finds the damage at once never gets ready.
        for node in (other, observer):
            node.start()
            poll(node.account, node.status)
        self.register(north)
        height = north.height()
        for node in (other, observer):
            with self.subTest(node=node.name):
                status, body = poll(
                    node.account, lambda: (lambda answer: answer if b"refuses" in answer[1]
                                           else None)(node.get("/readyz")))
                self.assertEqual(status, 503)
                self.assertIn("which the authorities made final", json.loads(body)["detail"])
                # It was damaged for this test, and may have found out by now.
                advice = "Install the version|the file is damaged"
                self.assertRegex(json.loads(body)["detail"], advice)
                line = self.told(node, code=2)[0]
                self.assertRegex(line, rf"^NOT READY: this node refuses block {height}, ")
                self.assertRegex(line, advice)
                self.assertEqual(self.metrics(node)["drec_ready"], 0)
                self.assertIn("refuses block", self.page(node, "/"))
                self.assertIn("refuses block", self.page(node, "/operation", node.member))
                self.assertIn("refuses a final block", node.said(500))
                # It stands still, and answers: nobody has to start it again.
                self.assertTrue(node.runs)
                self.assertEqual(node.height(), height - 1)
        self.assertIn("refuses block", self.register(other, code=2).stderr)
        survey = self.network.drec("network", "status", self.network.directory, code=2)
        for node in (other, observer):
            self.assertRegex(survey.stdout, rf"{node.name} .*not ready: this node refuses")
        for node, undo in zip((other, observer), mend):
            self.assertEqual(node.stop(), 0)
            undo()
        self.network.start(other, observer)
        self.network.await_same_head()
        for node in (other, observer):
            poll(node.account, lambda: self.told(node)[0] == "all is well")

    @pytest.mark.slow
    def test_a_node_that_is_behind_says_so(self):
        """It knows of a final block and gets no good one from the only authority that is there."""
        observer, (first, *others) = self.network.nodes[-1], self.network.authorities
        self.assertEqual(observer.stop(), 0)
        height = first.height()
        self.register(first)
        self.network.await_same_head(self.network.authorities)
        for node in others:
            node.kill()
        mend = self.damage(observer, self.REMOVED)
        self.network.start(observer)
        status, body = poll(
            observer.account, lambda: (lambda answer: answer if answer[0] != 200 else None)(
                observer.get("/readyz")))
        self.assertEqual(status, 503)
        # Why it gets no further it finds out by itself, sooner or later.
        reason = (f"this node is behind the others: it has block {height}, and later ones are final"
                  "|the file is damaged")
        self.assertRegex(json.loads(body)["detail"], reason)
        self.assertRegex(self.told(observer, code=2)[0], f"^NOT READY: ({reason})")
        self.assertEqual(observer.stop(), 0)
        mend()
        self.network.start(observer, *others)
        self.network.await_same_head()

    def test_an_authority_that_lost_its_votes_says_so(self):
        lost = self.network.authorities[2]
        self.assertEqual(lost.stop(), 0)
        for name in os.listdir(lost.directory):
            if name.startswith("safety.sqlite"):
                os.remove(os.path.join(lost.directory, name))
        self.network.start(lost)
        poll(lost.account, lambda: self.metrics(lost).get("drec_signs_nothing") == 1)
        line = self.told(lost, code=2)[0]
        self.assertTrue(line.startswith("THIS AUTHORITY IS NOT SIGNING: "), line)
        self.assertIn("--resume-signing", line)
        # Its readers are answered rightly.
        status, body = lost.get("/readyz")
        self.assertEqual((status, body.decode().splitlines()), (
            200, ["ok", "warning: this authority is not signing at the moment"]))
        self.assertIn("not signing", self.page(lost, "/"))

    @pytest.mark.slow
    def test_a_stall_is_told_to_everybody(self):
        rest, away = self.network.authorities[:2], self.network.authorities[2:]
        away[1].kill()
        # A node says so once it has had ten seconds to find the others.
        poll(rest[0].account, lambda: self.told(rest[0])[0] == (
            "ATTENTION: authority-3 is not connected; if one more goes offline, no blocks can be finalized. "
            "Start those that are down; if they are running, check the firewalls and the addresses in "
            "peers.json."))
        away[0].kill()
        waiting = processes.start(
            [DREC, "account", "register", "--kind", "buyer", "--name", "late", "--country", "KEN",
             "--new-key", os.path.join(self.folder, "late.key"), "--key", self.key, "--account",
             "A1", "--public", f"http://127.0.0.1:{rest[0].public}", "--member",
             f"http://127.0.0.1:{rest[0].member}"],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
        # Said while it waits, not when it has given up.
        line = waiting.stderr.readline()
        self.assertIn("not final yet, since no blocks are being finalized: 3 of 4 authorities are needed",
                      line)
        self.assertIsNone(waiting.poll())
        line = self.told(rest[0], code=2)[0]
        self.assertRegex(line, r"^NO BLOCKS ARE BEING FINALIZED: .*offline: authority-2, authority-3\. Start")
        found = self.metrics(rest[0])
        self.assertEqual((found["drec_stalled"], found["drec_ready"]), (1, 1))
        self.assertEqual(
            (found["drec_authorities_connected"], found["drec_authorities_needed"]), (2, 3))
        status, body = rest[0].get("/readyz")
        self.assertEqual((status, body.decode()), (
            200, "ok\nwarning: no blocks are being finalized at the moment\n"))
        self.assertIn("no blocks are being finalized at the moment", self.page(rest[0], "/"))
        self.network.start(*away)
        waiting.communicate(timeout=PATIENCE)
        poll(rest[0].account, lambda: self.metrics(rest[0])["drec_stalled"] == 0)
        self.assertNotIn("no blocks are being finalized", self.page(rest[0], "/"))

    @unittest.skipUnless(shutil.which("promtool"), "there is no promtool")
    def test_the_metrics_are_as_prometheus_wants_them(self):
        for node in self.network.nodes:
            text = node.get("/metrics")[1].decode()
            told = subprocess.run(["promtool", "check", "metrics"], input=text, text=True,
                                  capture_output=True, timeout=PATIENCE)
            self.assertEqual((told.returncode, told.stdout, told.stderr), (0, "", ""))
            self.assertNotIn("See the manual.", text)
            found = self.metrics(node)
            self.assertEqual(found["drec_ready"], 1)
            self.assertGreater(found["drec_last_block_timestamp_seconds"], 1_700_000_000)
            self.assertGreater(found["drec_disk_free_bytes"], 0)
            self.assertRegex(text, r'drec_build_info\{version="[^"]+"\} 1\.0')
            for name in ("drec_transactions_total", "drec_consensus_height", "drec_dropped_transactions_total",
                         "drec_pending_transactions", "drec_peering_connected"):
                self.assertIn(name, found)
            self.assertEqual([name for name in found if f"{name}_total" in found], [])
