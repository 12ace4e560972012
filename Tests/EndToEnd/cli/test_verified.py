"""Proof files of verified energy from a running node, as it is attested, certified, sold, retired, frozen and
mended: drec and the independent verifier agree on each.

Needs PyNaCl, by the independent verifier.
"""

import datetime
import os

import pytest

import verify_proofs
from harness.proof_network import ProofNetwork
from harness.settings import ROOT

PROGRAMMES = os.path.join(ROOT, "Genesis", "programmes.csv")


class VerifiedFileTests(ProofNetwork):
    def live(self):
        """An attested project of a school with the device ROOF."""
        self.owner, self.school = self.register("developer")
        self.people = {kind: self.register(kind) for kind in ("auditor", "metering-operator", "registry")}
        self.drec("programme", "set", PROGRAMMES, "--only", "3", "--registrar", self.people["registry"][0],
                  *self.initiative)
        for kind in ("auditor", "metering-operator"):
            self.drec("attestor", "allow", self.people[kind][0], *self.initiative)
        self.drec("device", "register", "--external-id", "ROOF", "--capacity-kw", "150", "--country", "USA",
                  "--commissioned", "2020-01-01", "--latitude", "40", "--longitude", "-74", *self.school)
        opening = ("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", "F-1", *self.school)
        self.project = self.drec(*opening).stdout.split()[0]
        self.drec(*opening, says=f"has the pool {self.project}.")
        self.drec("pool", "assign", self.project, "--devices", "D1", "--from", "2023-01-01", *self.school)
        self.drec("units", "send", "400", "--to", "A3", *self.initiative)
        for name in ("owner", "school", "people", "project"):
            setattr(type(self), name, getattr(self, name))

    def submitted(self, start, end, watt_hours, *more):
        """Readings that both attestors vouch for; gives their entry."""
        path = self.write(f"{start}-{watt_hours}.csv", f"device,start,end,wh\nROOF,{start},{end},{watt_hours}\n")
        entry = str(self.rows("readings", "submit", path, *more, *self.school)["held"][0]["entry"])
        for kind in ("auditor", "metering-operator"):
            self.drec("attestation", "attest", entry, "--file", path, *self.people[kind][1])
        return entry

    def holds(self, *places):
        """The proofs of D-RECs hold for both verifiers; what the other one tells of them."""
        found = []
        for place in places:
            id = place if place[0] in "#D" else f"DREC{self.project[1:]}-2023-{place}"
            raw = self.raw(id)
            self.agree(raw, True, id)
            with open(self.genesis, "rb") as file:
                found += verify_proofs.Proof(raw, file.read()).run().findings()
        return "\n".join(found)

    @pytest.mark.slow
    def test_a_schools_year(self):
        registrar, auditor = self.people["registry"][1], self.people["auditor"][1]
        june = self.submitted("2023-06-01", "2023-07-01", 12_000_000)
        self.drec("attestation", "issue", june, *self.buyer)
        self.assertIn(f"the readings of entry {june}", self.holds("1", "12000", "1..12000"))

        eacs = f"EAC{self.project[1:]}-2023-"
        self.drec("registry", "request", eacs + "1..5", "--programme", "3", *self.school)
        self.assertIn("1..5: requested", self.holds("42", "4999..5001"))
        document = self.write("issue.txt", "issued")
        self.drec("registry", "record", eacs + "1..4", "--number", "501", "--issued", "2023-07-31",
                  "--document", document,
                  *registrar)
        self.drec("registry", "refuse", eacs + "5", *registrar)
        self.assertIn("1..4: number 501..504", self.holds("1", "4000..5000", "4001"))
        on_a_day = ["--on", "2023-08-01", "--document", document, *registrar]
        until = str(datetime.date.today() + datetime.timedelta(90))

        def sell(what):
            return str(self.json("offer", "sell", what, "--price", "85", "--until", until, *self.school)["entry"])

        offer = sell(eacs + "1..3")
        later = str(datetime.date.today() + datetime.timedelta(120))
        self.drec("offer", "extend", offer, "--until", until, *self.school, code=1, says=f"After {until}")
        self.drec("offer", "extend", offer, "--until", later, *self.school, says=f"ends {later}")
        self.holds("1", "1..4001")
        buy = ("offer", "buy", offer, "--at-most", "174", *self.buyer)
        self.drec(*buy, "--quantity", "1500kWh", code=1, says="whole MWh")
        self.drec(*buy, "--quantity", "2MWh")
        self.holds("1", "1..4001")
        self.drec("offer", "withdraw", offer, *self.school)
        redeemed = self.json("redeem", eacs + "1", "--beneficiary", "A school", "--location", "USA", "--purpose",
                             "Light", "--from", "2023-06-01", "--until", "2023-07-01", *self.buyer)["entry"]
        self.drec("registry", "retired", eacs + "1", "--id", "R-1", *on_a_day)
        self.drec("transfer", eacs + "2", "--to", "A2", *self.buyer)
        self.assertIn("as R-1", self.holds(f"#{redeemed}", "1", "1001", "2001..3000", "1..12000"))
        page = self.statement(redeemed)
        self.assertTrue(self.agree(page, True)["inPage"])
        for language in "es", "fr":
            self.agree(self.statement(redeemed, language), True)
        self.agree(page.replace(b"proof.v11", b"proof.v1", 1), False)
        self.agree(page.replace(b"proof.v11", b"proof.v5"), False)
        self.agree(page.replace(b"proof.v11", b"proof.v99"), False)
        # The registry retires one that is on offer, and one that was not.
        offer = sell(eacs + "3..4")
        self.drec("registry", "retired", eacs + "2..3", "--id", "R-2", *on_a_day)
        self.assertIn("as R-2", self.holds("1001", "2001", "3001", "1..12000"))

        offer = sell(f"DREC{self.project[1:]}-2023-6001..6100")
        self.drec("offer", "reduce", offer, "--quantity", "101", *self.school, code=1, says="100 are left")
        self.drec("offer", "reduce", offer, "--quantity", "40kWh", *self.school, says="40 withdrawn")
        self.drec("offer", "buy", offer, "--quantity", "2", "--at-most", "174", *self.buyer, says="6041..6042")
        self.drec("offer", "withdraw", offer, *self.school)
        self.holds("6001", "6041", "6001..6101")

        self.drec("attestation", "revoke", june, "--reason", "clerical", "--yes", *auditor)
        self.assertIn("Frozen since", self.holds("1", "12000", "1..12000", f"#{redeemed}"))
        right = self.submitted("2023-06-01", "2023-07-01", 11_400_300, "--corrects", june)
        self.holds("1", "12000")
        self.drec("attestation", "issue", right, *self.school)
        self.assertIn(f"{self.project[1:]}-2023-11401..12000", self.holds("1", "11400..11401", "1..12000"))
        self.drec("write-off", f"DREC{self.project[1:]}-2023-11901..12000", "--reason", "correction", "--yes",
                  *self.school)
        self.holds("11900..11901", "12000", "1..12000")
        july = self.submitted("2023-07-01", "2023-08-01", 2_000_700)
        self.drec("attestation", "issue", july, *self.school)
        self.assertNotIn("Frozen", self.holds("11401", "11900", "12001", "1..13500"))
        winter = self.submitted("2023-12-20", "2024-01-10", 3_000_100)
        self.drec("attestation", "issue", winter, *self.school)
        self.holds("13401..13402", f"DREC{self.project[1:]}-2024-1..2")
        # Who is banned loses all words at once.
        self.drec("attestor", "ban", self.people["auditor"][0], "--yes", *self.initiative)
        told = self.holds("13400..13402", f"DREC{self.project[1:]}-2024-1", "1..13500")
        self.assertIn("Frozen", told)
        self.assertNotIn("Verified", told)

    def test_a_device_with_another_meter(self):
        self.drec("device", "replace-meter", "D1", "--meter", "SN-2", "--at", "2023-01-01", *self.school,
                  "--cosign", self.people["metering-operator"][1][1])
        self.holds("D1")
