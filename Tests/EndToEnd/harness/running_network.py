"""The base class for tests of commands against a running node, and the exit codes of commands."""

import collections
import contextlib
import json
import os
import pty
import shutil

from harness import processes
from harness.assertions import FieldAssertions
from harness.settings import DREC
from harness.single_node import Network

REFUSED, FAILED, FINDINGS, USAGE = 1, 2, 3, 64
VERDICT_CODES = {"good": 0, "invalid": 1, "damaged": 2, "faulty": 3, "outOfDate": 4}
#: Beside --production, for tests that can wait for no notice and have old readings.
#: Parameters under which energy needs an approval, with an allowance that would cover all of it.
APPROVALS = ("--approvals-from", "1", "--account-allowance-wh", "100000000", "--sponsor-allowance-wh", "100000000")
TRIAL_PACE = ("--minimum-delay-seconds", "0", "--history-limit-seconds", "316224000")


def recorded_energy(summary):
    """The Wh of an import's new readings, whether or not they are issued yet."""
    return sum(summary["result"][f"{state}WattHours"] for state in ("issued", "waiting", "held"))


class RunningNetwork(FieldAssertions):
    """A network of one authority with an aggregator A2, a buyer A3 and a developer A4."""

    #: Options of `drec network new`.
    founding = ()
    #: Why it is no production network, which takes only a year of history and gives a week's notice of changes.
    trial_because = None

    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec commands ")  # with a space in it
        cls.network = Network(os.path.join(cls.folder, "net"), *cls.founding, trial_because=cls.trial_because)
        cls.configure_node()
        cls.network.start()
        cls.initiative = ["--key", cls.path("net/keys/initiative.key"), "--account", "A1"]
        cls.aggregator = ["--key", cls.path("aggregator.key"), "--account", "A2"]
        cls.buyer = ["--key", cls.path("buyer.key"), "--account", "A3"]
        cls.developer = ["--key", cls.path("developer.key"), "--account", "A4"]
        cls.delegate = ["--key", cls.path("aggregator.key"), "--account", "A4"]
        cls.network.run(
            "account", "register", "--kind", "aggregator", "--name", "Aggregator", "--country",
            "KEN", "--new-key", cls.path("aggregator.key"), *cls.initiative)
        cls.network.run(
            "account", "register", "--kind", "buyer", "--name", "Buyer", "--country", "DEU",
            "--new-key", cls.path("buyer.key"), *cls.initiative)
        cls.network.run("key", "new", cls.path("vault.key"))
        cls.network.run(
            "account", "register", "--kind", "developer", "--name", "Developer", "--country",
            "KEN", "--new-key", cls.path("developer.key"), "--delegate", "A2",
            "--delegate-roles", "devices,metering", "--takeover-key", cls.path("vault.key"),
            *cls.aggregator)

    @classmethod
    def configure_node(cls):
        """Changes the node's settings before its first start."""

    @classmethod
    def tearDownClass(cls):
        if cls.network.process and cls.network.process.poll() is None:
            cls.network.kill()
        shutil.rmtree(cls.folder, ignore_errors=True)

    @classmethod
    def keep_still(cls):
        """From here on no block comes but with a transaction, however long a test takes: what is
        asked for twice is the same."""
        cls.network.run("parameters", "set", "--heartbeat-milliseconds", "0", *cls.initiative)

    @classmethod
    def path(cls, name):
        return os.path.join(cls.folder, name)

    def drec(self, *arguments, code=0, says=(), environment=None):
        """Runs a verb; checks its exit code and what its error output says."""
        result = processes.run(
            [DREC, *arguments], env={**self.network.environment(), **(environment or {})})
        told = f"{arguments}: {result.returncode}\n{result.stdout}{result.stderr}"
        self.assertEqual(result.returncode, code, told)
        for text in [says] if isinstance(says, str) else says:
            self.assertIn(text, result.stdout + result.stderr, told)
        if code == FAILED:
            self.assertEqual(len(result.stderr.splitlines()), 1, told)
        return result

    def on_terminal(self, *arguments, answer, code):
        """Runs a verb that asks; gives what it said up to its question, and after the answer."""
        ours, theirs = pty.openpty()
        process = processes.start([DREC, *arguments], stdin=theirs, stdout=theirs, stderr=theirs,
                                  env=self.network.environment())
        os.close(theirs)
        question, said = b"", b""
        while b"[y/N]" not in question:
            question += os.read(ours, 1_000)
        os.write(ours, answer)
        with contextlib.suppress(OSError):  # the terminal's other end is closed
            while True:
                said += os.read(ours, 1_000)
        self.assertEqual(process.wait(processes.PATIENCE), code)
        os.close(ours)
        return question.decode(), said.decode()

    def json(self, *arguments, code=0):
        return json.loads(self.drec(*arguments, "--json", code=code).stdout)

    def verified(self, *arguments):
        """The JSON of `drec verify`, whose exit code must be that of its verdict."""
        result = processes.run([DREC, "verify", *arguments, "--json"], env=self.network.environment())
        self.assertTrue(result.stdout, result.stderr)
        report = json.loads(result.stdout)
        self.assertEqual(result.returncode, VERDICT_CODES[report["verdict"]], result.stderr)
        self.assertEqual(report["holds"], report["verdict"] not in ("invalid", "damaged"))
        return report

    def node_status(self):
        """The JSON of `drec node status` for a ready node, whose exit code must follow its troubles."""
        result = processes.run([DREC, "node", "status", "--json"], env=self.network.environment())
        status = json.loads(result.stdout)
        self.assertEqual(result.returncode, FINDINGS if status["operation"]["troubles"] else 0, result.stderr)
        return status

    def rows(self, *arguments, code=0, environment=None):
        """The JSON objects that a verb tells, one a line, by their status."""
        rows = collections.defaultdict(list)
        for line in self.drec(*arguments, "--json", code=code, environment=environment).stdout.splitlines():
            row = json.loads(line)
            rows[row["status"]].append(row)
        return rows

    def write(self, name, text):
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write(text)
        return self.path(name)

    def register(self, kind, code=0, extra=(), sponsor=None):
        """Registers an account with a new key of its own; gives its id and its options."""
        name = f"{kind}-{len(os.listdir(self.folder))}.key"
        result = self.json(
            "account", "register", "--kind", kind, "--name", name, "--country", "IND",
            "--new-key", self.path(name), *extra, *(sponsor or self.initiative), code=code)
        account = result["events"][0]["account"]
        return account, ["--key", self.path(name), "--account", account]

    def device(self, owner, external_id, *more):
        rows = self.rows(
            "device", "register", "--external-id", external_id, "--capacity-kw", "20",
            "--country", "KEN", "--commissioned", "2021-03-01", "--latitude", "-1.28",
            "--longitude", "36.82", "--device-type", "Rooftop Solar", "--off-taker", "School", "--accept-doubts",
            *more, *owner)
        return rows["registered"][0]["device"]

    def assertConserved(self):
        """Wh issued are whole D-RECs of some status and what is open, in every series."""
        for project in self.json("pool", "list")["items"]:
            for series in project["series"]:
                whole = sum(
                    series[f"{status}KilowattHours"] for status in
                    ("active", "listed", "registryLocked", "redeemed", "retired"))
                self.assertEqual(
                    int(series["issuedWattHours"]), 1000 * whole + series["openWattHours"])
