"""A network of an older program becomes one of today's, an authority after the other, and goes on.

`Tests/run --upgrade-from` runs the tests that need two programs, and names the older one in DREC_OLDER.
"""

import concurrent.futures
import json
import os
import re
import signal
import threading
import unittest
import urllib.request

import pytest

from harness import processes
from harness.founding import founding_options
from harness.processes import poll
from harness.settings import DREC
from harness.transfer_load import TransferLoad

pytestmark = pytest.mark.heavy

OLDER = os.environ.get("DREC_OLDER", "")
#: Each running node acknowledges this many transfers after each step of an upgrade.
TRANSFERS_PER_STEP = 15


def version(program):
    return processes.run([program, "--version"], check=True).stdout.split()[1]


class Network:
    """Four authorities, each a process that can be started by either program."""

    def __init__(self, program):
        self.folder = processes.folder("drec upgrade ")
        self.net = os.path.join(self.folder, "net")
        first = processes.consecutive_ports(12)
        peers = first + 8
        processes.run(
            [program, "network", "new", self.net, "--authorities", "4", "--public-port", str(first),
             "--member-port", str(first + 1), "--peer-port", str(peers), *founding_options(program, is_trial=True)],
            check=True)
        self.public = [first + 2 * index for index in range(4)]
        self.nodes = {}
        for index in range(4):
            self.start(index, program)
        self.await_ready()

    def start(self, index, program):
        with open(os.path.join(self.folder, f"{index}.log"), "ab") as log:
            self.nodes[index] = processes.start(
                [program, "network", "up", self.net, "--node", f"node-{index}"],
                stdout=log, stderr=log)

    def stop(self, index):
        node = self.nodes.pop(index)
        node.send_signal(signal.SIGTERM)
        return node.wait(timeout=processes.PATIENCE)

    def replace(self, index, program):
        self.stop(index)
        self.start(index, program)
        self.await_ready()

    def get(self, index, path, port=0):
        address = f"http://127.0.0.1:{self.public[index] + port}{path}"
        with urllib.request.urlopen(address, timeout=10) as answer:
            return json.load(answer)

    def items(self, index, path):
        """The items of a list, over all its pages. The path ends with ? or &."""
        cursor = ""
        while True:
            page = self.get(index, f"{path}limit=200{cursor}")
            yield from page["items"]
            if not page["next"]:
                return
            cursor = f"&cursor={page['next']}"

    def is_ready(self):
        try:
            heads = [self.get(index, "/v1/status") for index in self.nodes]
        except OSError:
            return False
        return all(head["ready"] for head in heads) and len({h["headHash"] for h in heads}) == 1

    def await_ready(self):
        poll("all nodes are ready, with one head", self.is_ready)

    def await_connected(self, count=4):
        poll(f"{count} authorities are connected", lambda: count == sum(
            one["connected"] for one in self.get(0, "/v1/operation", port=1)["authorities"]))

    def rules(self):
        """Those in force; a network that is new has the newest of its program."""
        return self.get(0, "/v1/parameters")["items"][0]["parameters"].get("rules", 0)

    def known_rules(self, index):
        """The newest rules that a node's program knows."""
        return self.get(index, "/v1/operation", port=1)["authorities"][index]["rules"]

    def set_rules(self, rules, *more):
        return self.initiative(DREC, "parameters", "set", "--rules", str(rules), *more)

    def drec(self, program, *arguments, node=0):
        return processes.run(
            [program, *arguments], env={
                **os.environ, "DREC_PUBLIC": f"http://127.0.0.1:{self.public[node]}",
                "DREC_MEMBER": f"http://127.0.0.1:{self.public[node] + 1}"})

    def initiative(self, program, *arguments, node=0):
        key = os.path.join(self.net, "keys", "initiative.key")
        return self.drec(program, *arguments, "--key", key, "--account", "A1", node=node)

    def account(self, program, name, node=0):
        answer = self.initiative(
            program, "account", "register", "--kind", "developer", "--name", name, "--country",
            "KEN", "--new-key", os.path.join(self.net, "keys", f"{name}.key"), node=node)
        assert answer.returncode == 0, answer.stderr
        return answer.stdout.split()[0]

    def own(self, program, name, account, *arguments, node=0):
        key = os.path.join(self.net, "keys", f"{name}.key")
        return self.drec(program, *arguments, "--key", key, "--account", account, node=node)


class UpgradeTests(unittest.TestCase):
    def reads(self, network, name, account, rows, node=0):
        path = os.path.join(network.folder, "reads.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write("device,start,end,wh\n" + "\n".join(rows) + "\n")
        answer = network.own(DREC, name, account, "readings", "submit", path, "--json", node=node)
        self.assertEqual(answer.returncode, 0, answer.stdout + answer.stderr)
        return [json.loads(line) for line in answer.stdout.splitlines()]

    def device(self, program, network, name, account):
        answer = network.own(
            program, name, account, "device", "register", "--external-id", "ROOF", "--capacity-kw",
            "100", "--country", "KEN", "--commissioned", "2019-01-01", "--latitude", "-1.29",
            "--longitude", "36.82")
        self.assertEqual(answer.returncode, 0, answer.stderr)

    def withdraw(self, network, name, account):
        """A month in the wrong unit is taken back, and the right one is recorded."""
        told = self.reads(network, name, account, ["ROOF,2025-06-01,2025-06-02,400000"])
        entry = next(row["entry"] for row in told if row.get("status") == "accepted")
        asked = network.own(DREC, name, account, "readings", "withdraw", str(entry))
        self.assertEqual((asked.returncode, "--yes" in asked.stderr), (64, True), asked.stderr)
        taken = network.own(DREC, name, account, "readings", "withdraw", str(entry), "--yes")
        self.assertEqual(taken.returncode, 0, taken.stderr)
        self.assertIn("1 reading withdrawn", taken.stdout)
        again = network.own(DREC, name, account, "readings", "withdraw", str(entry), "--yes")
        self.assertEqual(again.returncode, 1, again.stderr)
        self.reads(network, name, account, ["ROOF,2025-06-01,2025-06-02,400"])
        reads = network.get(0, "/v1/devices/D1/reads")["items"]
        self.assertEqual([read["wattHours"] for read in reads], [400])
        totals = network.get(0, "/v1/totals")
        self.assertEqual((totals["retiredKilowattHours"], totals["reads"]), (400, 1))

    def test_what_was_wrong_is_taken_back(self):
        network = Network(DREC)
        account = network.account(DREC, "solar")
        self.device(DREC, network, "solar", account)
        self.withdraw(network, "solar", account)
        operation = network.get(0, "/v1/operation", port=1)
        self.assertEqual({one["rules"] for one in operation["authorities"]}, {network.rules()})

    def test_rules_are_set_only_if_all_are_known_to_have_them(self):
        network = Network(DREC)
        rules = network.rules()
        unknown = network.set_rules(99)
        self.assertEqual(unknown.returncode, 1, unknown.stderr)
        self.assertIn(f"this program knows rules up to {rules}", unknown.stderr)
        # A node remembers what a peer last ran, until it is started again.
        network.stop(3)
        network.replace(0, DREC)
        network.await_connected(3)
        refused = network.set_rules(rules)
        self.assertEqual(refused.returncode, 1, refused.stderr)
        self.assertIn(f"would stop authority-3 (not connected): install drec {version(DREC)}", refused.stderr)
        self.assertEqual(network.get(0, "/v1/totals")["transactions"], 0)

    @pytest.mark.upgrade
    def test_an_older_network_is_upgraded_while_it_is_written_to(self):
        network = Network(OLDER)
        older_rules = network.rules()
        account = network.account(OLDER, "solar")
        self.device(OLDER, network, "solar", account)
        accounts = network.get(0, "/v1/totals")["accounts"]
        written, over = [], threading.Event()

        def write():
            while not over.is_set():
                written.append(network.account(OLDER, f"meanwhile-{len(written)}", node=3))

        # Somebody writes by the node that stays while the others are replaced.
        writer = self.enterContext(concurrent.futures.ThreadPoolExecutor(1)).submit(write)
        self.addCleanup(over.set)
        for index in range(3):
            network.replace(index, DREC)
            network.account(OLDER, f"old-{index}", node=3)
            network.account(DREC, f"new-{index}", node=index)
        network.await_connected()
        rules = network.known_rules(0)
        if rules > older_rules:
            refused = network.set_rules(rules)
            self.assertEqual(refused.returncode, 1, refused.stderr)
            older = f"drec {version(OLDER)}"
            self.assertIn(f"would stop authority-3 ({older}): install drec {version(DREC)}", refused.stderr)
        self.assertEqual(network.rules(), older_rules)
        over.set()
        writer.result()
        self.assertGreater(len(written), 3)
        network.replace(3, DREC)
        network.await_connected()
        # Its unapproved device goes on issuing.
        done = network.set_rules(rules, "--production", "--history-limit-seconds", "316224000")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.withdraw(network, "solar", account)
        self.assertEqual(network.get(3, "/v1/totals")["accounts"], accounts + 6 + len(written))
        network.await_ready()

    def prepare_load(self, network):
        """Issues 100,000 D-RECs, which is the most that the load can transfer."""
        seller = network.account(OLDER, "solar")
        buyer = network.account(OLDER, "buyer")
        self.device(OLDER, network, "solar", seller)
        path = os.path.join(network.folder, "reads.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write("device,start,end,wh\n")
            file.writelines(f"ROOF,2025-{month:02}-01,2025-{month:02}-28,10000000\n" for month in range(1, 11))
        issued = network.own(OLDER, "solar", seller, "readings", "submit", path)
        self.assertEqual(issued.returncode, 0, issued.stdout + issued.stderr)
        network.await_ready()
        return TransferLoad(
            ports=[port + 1 for port in network.public], network_hash=network.get(0, "/v1/status")["network"]["hash"],
            key_file=os.path.join(network.net, "keys", "solar.key"), seller=seller, buyer=buyer,
            project=int(re.search(r"issued DREC(\d+)", issued.stdout)[1]), vintage=2025)

    @pytest.mark.upgrade
    def test_a_rolling_upgrade_under_load_applies_each_transfer_once(self):
        network = Network(OLDER)
        with self.prepare_load(network) as load:
            load.await_more(TRANSFERS_PER_STEP, load.ports)
            for index, port in enumerate(load.ports):
                self.assertEqual(network.stop(index), 0)
                # Each block now needs the votes of all three, whichever programs they run.
                load.await_more(TRANSFERS_PER_STEP, set(load.ports) - {port})
                network.start(index, DREC)
                load.await_more(TRANSFERS_PER_STEP, load.ports)
            network.await_connected()
            switched = network.set_rules(network.known_rules(0))
            self.assertEqual(switched.returncode, 0, switched.stderr)
            load.await_more(TRANSFERS_PER_STEP, load.ports)
        network.await_ready()
        self.assertEqual(network.rules(), network.known_rules(0))
        self.assertEqual(len(load.final), load.sent)
        for index in range(4):
            recorded = [(one["id"], one["entry"]) for one in network.items(index, "/v1/transactions?action=trade&")]
            self.assertCountEqual(recorded, [(one.id, one.entry) for one in load.final])
            lots = network.items(index, f"/v1/lots?owner=A{load.buyer}&")
            self.assertEqual(sum(lot["kilowattHours"] for lot in lots), load.sent)
        resent = sum(one.attempts > 1 for one in load.final)
        self.assertGreater(resent, 0)
        print(f"{version(OLDER)} to {version(DREC)}: {load.sent} transfers sent and on all four nodes, {resent} sent "
              f"again to another node, the slowest final after {max(one.seconds for one in load.final):.1f} s")

    @pytest.mark.upgrade
    def test_rules_pass_an_older_node_by_and_its_next_program_catches_up(self):
        network = Network(OLDER)
        older_rules = network.rules()
        for index in range(3):
            network.replace(index, DREC)
        rules = network.known_rules(0)
        if rules == older_rules:
            self.skipTest("both programs know the same rules")
        forced = network.set_rules(rules, "--force")
        self.assertEqual(forced.returncode, 0, forced.stderr)
        network.account(DREC, "later")
        heights = [network.get(index, "/v1/status")["height"] for index in (0, 3)]
        self.assertLess(heights[1], heights[0])
        if older_rules:
            advice = f"The others run drec {version(DREC)}, whose rules this program does not know: install that"
            poll(lambda: network.get(3, "/v1/status"), lambda: advice in network.get(3, "/v1/status")["advice"])
        network.replace(3, DREC)
