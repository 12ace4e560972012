"""The base class for tests of attested energy."""

import json
import os

from harness import processes
from harness.assertions import FieldAssertions
from harness.running_network import RunningNetwork
from harness.settings import ROOT
from harness.single_node import Network

MONTHS = {"june": "2025-06-01,2025-07-01", "july": "2025-07-01,2025-08-01", "august": "2025-08-01,2025-09-01"}


class AttestedNetwork(FieldAssertions):
    """A developer A2, a buyer A3, an auditor A4, a metering operator A5 and a registrar A6."""

    drec, json, rows, write = RunningNetwork.drec, RunningNetwork.json, RunningNetwork.rows, RunningNetwork.write
    verified = RunningNetwork.verified

    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec attested ")
        cls.programmes = os.path.join(ROOT, "Genesis", "programmes.csv")
        cls.network = Network(cls.path("net"), "--programmes", cls.programmes, trial_because="changes without notice")
        cls.network.start()
        cls.initiative = ["--key", cls.path("net/keys/initiative.key"), "--account", "A1"]
        cls.owner, cls.buyer, cls.auditor, cls.operator, cls.registrar = map(
            cls.account, ("developer", "buyer", "auditor", "metering-operator", "registry"))
        for arguments in (
                ("programme", "set", cls.programmes, "--only", "1", "--only", "3", "--registrar", "A6"),
                ("attestor", "allow", "A4"), ("attestor", "allow", "A5"),
                ("units", "create", "500000000", "--yes"), ("units", "send", "5000", "--to", "A3")):
            cls.network.run(*arguments, *cls.initiative)

    @classmethod
    def path(cls, name):
        return os.path.join(cls.folder, name)

    @classmethod
    def account(cls, kind, sponsor=None):
        """Registers an account, and returns the options that sign for it."""
        key = cls.path(f"{len(os.listdir(cls.folder))}.key")
        result = cls.network.run("account", "register", "--kind", kind, "--name", kind, "--country", "USA",
                                 "--new-key", key, *(sponsor or cls.initiative))
        return ["--key", key, "--account", result.stdout.split()[0]]

    def get(self, path):
        return json.loads(self.network.get(path)[1])

    def roof(self, name, *more, owner=None):
        """Registers 150 kW in New Jersey; later options replace earlier ones."""
        return self.rows(
            "device", "register", "--external-id", name, "--capacity-kw", "150", "--country", "USA",
            "--commissioned", "2020-01-01", "--latitude", "40", "--longitude", "-74", "--accept-doubts", *more,
            *(owner or self.owner))["registered"][0]["device"]

    def project(self, name, *more):
        """Registers a roof in a new attested project, and returns the project's number and the device."""
        device = self.roof(name, *more)
        project = self.drec("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", name,
                            *self.owner).stdout.split()[0]
        self.drec("pool", "assign", project, "--devices", device, "--from", "2025-01-01", *self.owner)
        return project[1:], device

    def readings(self, device, **months):
        lines = "".join(f"{device},{MONTHS[month]},{energy}\n" for month, energy in months.items())
        return self.write(f"{device}-{'-'.join(months)}.csv", "device,start,end,wh\n" + lines)

    def last_entry(self):
        return str(self.get("/v1/transactions?limit=1")["items"][0]["entry"])

    def submit(self, file, owner=None):
        self.drec("readings", "submit", file, *(owner or self.owner))
        return self.last_entry()

    def attested(self, file, auditor=None):
        entry = self.submit(file)
        for attestor in (auditor or self.auditor, self.operator):
            self.drec("attestation", "attest", entry, "--file", file, *attestor)
        return entry

    def issued(self, file, auditor=None):
        entry = self.attested(file, auditor)
        self.drec("attestation", "issue", entry, *self.owner)
        return entry

    def anchor(self, eacs, number, *more, **expected):
        self.drec("registry", "record", eacs, "--number", str(number), "--issued", "2025-08-31", "--document",
                  self.programmes, *more, *self.registrar, **expected)

    def refused(self, *arguments, says, code=1):
        """Runs a command that must leave the log as it is."""
        before = self.last_entry()
        self.drec(*arguments, code=code, says=says)
        self.assertEqual(self.last_entry(), before)
