"""The ledger records claims: a redemption has one, and a claim has one successor."""

import hashlib
import shutil

import pytest

from harness.claims import ClaimNetwork, nairobi
from harness.forged_reports import changed, recomputed, with_parts, without, zipped

CLAIMS = "proofs/claims-1.json"
JUNE = ("--from", "2026-06-01", "--through", "2026-06-30")


class RecordedClaimTests(ClaimNetwork):
    def statement(self):
        """The JSON and the page of the holder's first redemption."""
        entry = self.redemptions()[0]["entry"]
        return self.get(f"/v1/redemptions/{entry}"), self.network.get(f"/redemptions/{entry}")[1].decode()

    def proof(self, *ids):
        status, raw = self.network.get(f"/v1/proofs/{self.holder[3]}:{','.join(sorted(ids))}")
        self.assertEqual(status, 200, raw)
        return raw

    def forged(self, files, reason):
        self.assertIn(reason, self.judge(recomputed(files, self.genesis.read_bytes()), "proofs", reason)["reason"])

    @pytest.mark.slow
    def test_an_earlier_redemption_is_bound_to_the_first_claim_that_is_confirmed(self):
        series = self.school()
        self.redeem_by_hand(f"{series}-1..3")
        day, self.directory = self.directory, self.directory + " month"
        self.plan(nairobi(3000), period=JUNE)
        month, self.directory = self.directory, day
        self.refused(*self.planning(nairobi(3000)), code=0, says=("3 kWh that you redeemed earlier", "claim redeem"))
        self.refused("claim", "report", self.directory, says="not recorded")
        report = self.claim(nairobi(3000))
        self.assertHas(report, eligible=3000, unbound=0, currentAt=report["lastBlock"])
        statement, _ = self.statement()
        sources = self.get(f"/v1/drecs/{series}-1..3/provenance")["sources"]
        self.assertHas(statement, boundClaim=report["claim"], claimIds=[one["claimId"] for one in sources])
        history = self.network.get(f"/redemptions/{statement['entry']}/history")[1].decode()
        for text in report["claim"], *statement["claimIds"]:
            self.assertIn(text, history)

        self.redeem_by_hand(f"{series}-4")
        self.refused("claim", "report", self.directory, code=0, says="1 kWh that you redeemed for this period")
        self.assertHas(self.report(), eligible=3000)
        more = self.network.get(f"/v1/proofs/{series}-1..4")[1]
        self.forged(with_parts(self.files, "energy", [more]), "not the recorded claim's")

        self.directory = month
        self.refused(*self.redeeming, says="Plan again")
        self.assertHas(self.claim(nairobi(3000), "--redeem-again", period=JUNE), eligible=3000, unbound=0)
        self.assertEqual([one["kilowattHours"] for one in self.redemptions()], [3, 1, 2])

    def test_a_restatement_has_no_rival_and_a_replaced_report_cannot_be_proved_current(self):
        self.school()
        first, old = self.claim(nairobi(4000))["claim"], self.files
        own, other = self.directory, self.directory + " elsewhere"
        shutil.copytree(own, other)
        self.directory = other
        self.plan(nairobi(2000))
        self.directory = own
        second = self.claim(nairobi(3000))["claim"]
        statement, page = self.statement()
        self.assertEqual([(one["claim"], one["successor"]) for one in statement["restatements"]], [(first, second)])
        self.assertRegex(page, f"{first}.*was replaced on")

        # The old file still shows what was true at its block.
        self.judge(zipped(old), None)
        self.forged(old | {CLAIMS: self.proof(first)}, "another successor")
        self.forged(old | {CLAIMS: self.proof(second)}, "the record of another claim")
        rival = changed(self.files["claim.json"], "salt", "0" * 64)
        self.forged(self.files | {"claim.json": rival}, "the record of another claim")
        self.forged(self.files | {"declared.json": self.files["declared.json"].replace(b'"format":2,', b"")},
                    "format 1")
        self.judge(zipped(without(self.files, CLAIMS)), "figures")
        self.judge(zipped(self.files | {"proofs/claims-2.json": self.files[CLAIMS]}), "archive")

        self.directory = other
        for command in self.redeeming, ["claim", "report", other], self.planning(nairobi(2000)):
            self.refused(*command, says=f"replaced by claim {second}")
        third = self.claim(nairobi(2000), "--restates", own + ".zip")
        self.assertHas(third, restates=sorted([first, second]), eligible=4000,
                       claim=hashlib.sha256(self.files["claim.json"]).hexdigest())
        self.refused("claim", "report", own, says=f"replaced by claim {third['claim']}")
