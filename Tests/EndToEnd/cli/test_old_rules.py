"""A network under old rules waits for the vote, after which clients cover what its state did not record."""

import json
import pathlib
import shutil
import tarfile

from harness import processes
from harness.attested_network import AttestedNetwork
from harness.proxy import Proxy
from harness.running_network import FAILED, REFUSED, USAGE, RunningNetwork
from harness.settings import RELEASED, ROOT
from harness.single_node import Network

VOTE = "drec parameters set --rules 10"


class StoredNetwork(AttestedNetwork):
    """The network of rules-6.tar.xz. `ids` has the number and the entries of June and July for each project."""

    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec old rules ")
        cls.programmes = f"{ROOT}/Genesis/programmes.csv"
        cls.network = Network(cls.path("net"), trial_because="its files are replaced")
        for database in pathlib.Path(cls.path("net/node-0")).glob("*.sqlite*"):
            database.unlink()
        with tarfile.open(RELEASED / "rules-6.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "tar_filter", None)
            archive.extractall(cls.folder)
        cls.ids = json.loads(pathlib.Path(cls.path("ids.json")).read_text())
        cls.initiative, cls.owner, cls.buyer, cls.auditor, cls.operator, cls.registrar = (
            ["--key", cls.path(f"{name}.key"), "--account", f"A{number}"] for number, name in enumerate(
                ("net/keys/initiative", "owner", "buyer", "auditor", "operator", "registrar"), 1))
        cls.network.start()


class BeforeTheVoteTests(StoredNetwork):
    verified = RunningNetwork.verified

    def test_queries_backups_and_the_vote_work_and_all_other_work_names_the_vote(self):
        project, june, july = self.ids["NJ-4711"]
        drecs = f"DREC{self.ids['ORDER'][0]}-2025-1"
        readings = self.readings("BOUGHT", august=11_000_000)
        devices = self.write("devices.csv", "externalId,latitude,longitude,countryCode,capacity,commissioningDate\n"
                             "A,-1.28,36.8,KEN,2,2020-01-01\nB,-1.28,36.8,KEN,3,2020-01-01\n")
        for work in (
            ("readings", "submit", readings, *self.owner),
            ("device", "import", devices, *self.owner),
            ("device", "close", self.ids["OTHER"], *self.owner),
            ("attestation", "issue", july, *self.owner),
            ("offer", "withdraw", "1", *self.owner),
            ("document", "send", "--to", "A4", "--subject", "Plant", "--note", "Invoice", *self.owner),
            ("account", "suspend", "A3", *self.initiative),
            ("parameters", "set", "--production", "--yes", *self.initiative),
            ("parameters", "set", "--rules", "10", "--reason", "It is time.", *self.initiative),
        ):
            with self.subTest(work[:2]):
                self.refused(*work, code=FAILED, says=VOTE)
        # A quorum may need a member back, so the ledger gets to decide this one.
        self.refused("account", "approve", "A3", *self.initiative, code=REFUSED, says="refusal 214")
        self.drec("node", "status", says=VOTE)
        for query in (("device", "list"), ("lot", "list"), ("pending", "list"), ("recall", "list"), ("doubles",),
                      ("provenance", drecs, "--proof", self.path("old.json")),
                      ("node", "backup", self.path("backup"), "--config", self.path("net/node-0/node.json"),
                       "--keys", self.path("backup keys"))):
            self.drec(*query)
        self.assertHas(self.verified(self.path("old.json"), "--genesis", self.path("net/genesis.json")),
                       verdict="faulty")

        self.drec("parameters", "set", "--rules", "10", *self.initiative,
                  says=(f"DREC{project}-2025 of A2: 12000 kWh frozen; waiting: #{june}", "no owner"))
        processes.poll("the new rules are in force", lambda: VOTE not in self.drec("node", "status").stdout)
        self.submit(readings)
        self.check_that_energy_waits_under_rules_10_and_the_allowance_returns_with_11(devices)

    def check_that_energy_waits_under_rules_10_and_the_allowance_returns_with_11(self, devices):
        def vote(name, value, *options):
            self.drec("parameters", "set", *options, "--yes", *self.initiative)
            processes.poll("the change is in force", lambda: any(
                item["status"] == "inForce" and item["parameters"].get(name) == value
                for item in self.get("/v1/parameters")["items"]))

        def waiting_after(day, *options, key=self.owner[1]):
            table = self.write("day.csv", f"device,start,end,wh\nA,2025-06-0{day},2025-06-0{day + 1},4000\n")
            self.drec("readings", "submit", table, *options, "--key", key, *self.owner[2:])
            return self.get(f"/v1/devices/{device}").get("waitingWattHours", 0)

        vote("accountAllowanceWattHours", 9000, "--approvals-from", "1", "--account-allowance-wh", "9000",
             "--sponsor-allowance-wh", "9000")
        device = self.rows("device", "import", devices, *self.owner)["registered"][0]["device"]
        self.refused("device", "close", device, "--idempotency-key", "a", *self.owner, says="still runs rules 10")

        # A colleague waives the allowance between this command's look at it and its own waiver.
        def colleague_first(_, path):
            if path == "/v1/transactions" and not colleague:
                colleague.append(waiting_after(2, key=shutil.copy(self.owner[1], self.path("colleague.key"))))

        self.assertEqual(waiting_after(1, "--declared"), 0)
        colleague, table = [], self.write("third.csv", "device,start,end,wh\nA,2025-06-03,2025-06-04,4000\n")
        with Proxy(self.network.member, delays=colleague_first) as proxy:
            self.drec("readings", "submit", table, *self.owner, environment={"DREC_MEMBER": proxy.url})
        self.assertEqual((colleague, self.get(f"/v1/devices/{device}")["waitingWattHours"]), ([4000], 8000))
        vote("rules", 11, "--rules", "11")
        self.drec("issue", "--all", "--declared", *self.owner)
        self.assertEqual(self.get(f"/v1/devices/{device}")["waitingWattHours"], 4000)


class AfterTheVoteTests(StoredNetwork):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.network.run("parameters", "set", "--rules", "10", *cls.initiative)
        processes.poll("the new rules are in force", lambda: VOTE not in cls.network.run("node", "status").stdout)
        for attestor in ("A4", "A5"):
            cls.network.run("attestor", "allow", attestor, *cls.initiative)

    def test_a_meter_does_not_report_the_time_of_its_former_device(self):
        for device in ("BOUGHT", "SECOND"):
            self.refused("readings", "submit", self.readings(device, july=11_000_000), *self.owner,
                         says="refusal 420)")
        self.refused("device", "replace-meter", self.ids["OTHER"], "--meter", "SN-4", "--at", "2025-06-15",
                     *self.owner, "--cosign", self.operator[1], says="refusal 420)")
        self.submit(self.readings("BOUGHT", august=11_000_000))

    def test_spellings_and_holes_stay_protected(self):
        project, june, july = self.ids["NJ-4711"]
        self.refused("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", "nj 4711",
                     *self.account("developer"), says="NJ-4711")
        self.anchor(f"EAC{project}-2025-3", 502, "--block", "nj 2025", "--yes", code=REFUSED, says="NJ-2025")
        self.anchor(f"EAC{project}-2025-3", 502, code=USAGE, says="with and without a block")
        self.refused("attestation", "issue", july, *self.owner, says=f"entry #{june}")
        with Proxy(self.network.public) as proxy:
            self.anchor(f"EAC{project}-2025-3", 502, "--yes", "--public", proxy.url)
        lists = [path for _, path in proxy.asked if path.startswith("/v1/eacs?")]
        self.assertEqual({"numbers=502..502" in path for path in lists}, {True})
        self.anchor(f"EAC{project}-2025-4", 502, "--block", "NY", code=USAGE, says="without a block")
        self.drec("attestation", "attest", june, "--file", self.readings("NJ-4711", june=12_000_000), *self.auditor)
        for entry in (june, july):
            self.drec("attestation", "issue", entry, *self.owner)
        self.assertEqual(self.get(f"/v1/projects/P{project}")["series"][0]["issuedWattHours"], 23_000_000)

    def test_a_correction_and_a_revoked_month_return_in_the_order_of_their_places(self):
        _, june, july = self.ids["ORDER"]
        self.refused("attestation", "issue", july, *self.owner, says=f"entry #{june}")
        for entry in (june, july):
            self.drec("attestation", "issue", entry, *self.owner)

    def waiting_for_each_other(self, name):
        """Returns a project whose June was corrected upwards while July was revoked, and the two entries."""
        project, june, july = self.ids[name]
        self.refused("attestation", "issue", july, *self.owner, says=f"entry #{june}")
        self.refused("attestation", "issue", june, *self.owner, says="cannot be issued first")
        return project, june, july

    def corrected(self, name, entry, energy):
        file = self.readings(name, june=energy)
        self.drec("readings", "submit", file, "--corrects", entry, *self.owner)
        correction = self.last_entry()
        for attestor in (self.auditor, self.operator):
            self.drec("attestation", "attest", correction, "--file", file, *attestor)
        return correction

    def entries_behind(self, project, serials):
        return {str(s["entry"]) for s in self.get(f"/v1/drecs/DREC{project}-2025-{serials}/provenance")["sources"]}

    def test_two_months_that_wait_for_each_other_are_freed_by_filling(self):
        project, june, july = self.waiting_for_each_other("FILLED")
        self.drec("attestation", "issue", june, "--fill-frozen", *self.owner)
        self.drec("attestation", "issue", july, *self.owner)
        self.assertEqual(self.entries_behind(project, "12501..23500"), {str(july)})

    def test_two_months_that_wait_for_each_other_can_keep_their_places(self):
        project, june, july = self.waiting_for_each_other("KEPT")
        june = self.corrected("KEPT", june, 12_000_000)
        for entry in (june, july):
            self.drec("attestation", "issue", entry, *self.owner)
        june = self.corrected("KEPT", june, 12_500_000)
        self.drec("attestation", "issue", june, *self.owner)
        self.assertEqual(self.entries_behind(project, "12001..23000"), {str(july)})
        self.assertEqual(self.entries_behind(project, "23001..23500"), {str(june)})
