"""The three verifiers refuse a changed report in the same step, and compute the same files from the same inputs."""

import hashlib
import json
import os
import random
import zipfile

import pytest

import verify_proofs
from harness.claims import WHOLE_DAY, ClaimNetwork, hours
from harness.forged_proofs import failing
from harness.forged_reports import (
    INVALID, changed, postdated, proof_damages, random_inputs, recomputed, unrecorded, with_parts, without, zipped)
from harness.settings import SEED

ENERGY, DEVICES = "proofs/energy-1.json", "proofs/devices-1.json"


class ForgedReportTests(ClaimNetwork):
    """D1 and D2 generated DREC101-2026-1..30 in Kenya, and D3 generated DREC102-2026-1..9 in Uganda.

    `unbound` is the report of a redemption by hand, and `bound` that of a claim which was then redeemed and restated.
    Both lack the ledger's record of their claim, whose forgeries are in test_claims_recorded.py.
    """

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        self = cls()
        ClaimNetwork.setUp(self)
        self.school()
        self.plant("minigrid", "--device-type", "Mini Grid", "--commissioned", "2009-03-01", grid=False)
        self.plant("clinic", "--off-taker", "Health Facility", country="UGA")
        self.generate(f"minigrid,2026-05-30,2026-06-01,3333\nminigrid,{WHOLE_DAY},8667\n"
                      + hours("clinic", "2026-06-01T07:10Z", [1777, 3001, 23, 4199], minutes=40))
        self.redeem_by_hand("DREC101-2026-2..6", "DREC101-2026-18..25", "DREC102-2026-1..9")
        self.redeem_by_hand("DREC101-2026-28", "--purpose", "claim:" + "a" * 64)
        self.redeem_by_hand("DREC101-2026-29", "--beneficiary", "Another Ltd")
        self.redeem_by_hand("DREC101-2026-30", period=("--year", "2026"))
        use = [hours("Nairobi,KEN", "2026-06-01T00:00Z", [energy] * 24) for energy in (500, 600)]
        genesis = self.genesis.read_bytes()
        # One redemption above belongs to another claim.
        self.claim(use[0], "--redeem-again")
        by_hand = self.parts("DREC101-2026-2..6,18..25", "DREC102-2026-1..9")
        cls.unbound = unrecorded(with_parts(self.files, "energy", by_hand), genesis)
        self.claim(use[1])
        cls.bound = unrecorded(self.files, genesis)

    def setUp(self):
        """These tests share their reports."""

    def check(self, name, step, raw, reason=""):
        with self.subTest(name):
            self.assertIn(reason, self.judge(raw, step, name)["reason"] or "")

    def parts(self, *ids):
        answers = [self.network.get(f"/v1/proofs/{one}") for one in ids]
        self.assertEqual({status for status, _ in answers}, {200}, answers)
        return [body for _, body in answers]

    def test_no_file_can_be_changed_removed_or_repeated(self):
        files = self.bound
        self.assertEqual(len(files), 11, list(files))
        for name, content in files.items():
            is_claim = name.startswith(("claim", "declared", "restated"))
            step = "claim" if is_claim else "proofs" if name.startswith("proofs") else "figures"
            self.check(f"{name} is longer", step, zipped(files | {name: content + b"\n"}))
            self.check(f"{name} is shorter", step, zipped(files | {name: content[:-1]}))
            # The claim and the factors stay valid: 600 Wh become 700, and a margin of 462 g becomes 472.
            old, new, found = {"claim.json": (b"[600", b"[700", "proofs"),
                               "declared.json": (b"462", b"472", "figures")}.get(name, (b"0", b"1", step))
            self.check(f"{name} has another digit", found, zipped(files | {name: content.replace(old, new, 1)}))
            is_optional = name.startswith(("restated", DEVICES, "proofs/energy-2"))
            self.check(f"{name} is missing", step if is_optional else "archive", zipped(without(files, name)))
            self.check(f"{name} comes twice", "archive", zipped(files, (name, content)))

    def test_a_report_can_be_packed_again_but_nothing_can_be_added(self):
        files = self.bound
        stored = zipped(dict(reversed(files.items())), ("proofs/", b""), method=zipfile.ZIP_STORED)
        self.check("stored in another order", None, stored)
        for name in ("README.txt", "Report.html", "./report.html", "proofs/energy-4.json", "proofs/energy-03.json",
                     "proofs/devices-0.json"):
            self.check(name, "archive", zipped(files, (name, files[ENERGY])))
        self.check("a claim that is not restated", "claim", zipped(files, ("restated/x.json", files["claim.json"])))
        self.check("cut off", "archive", stored[:-30])
        self.check("another name in a local header", "archive", stored.replace(b"cdp.csv", b"cdp.exe", 1))
        self.check("bzip2", "archive", zipped(files, method=zipfile.ZIP_BZIP2))
        self.check("a wrong checksum", "archive", stored.replace(b'"salt"', b'"SALT"'))
        self.check("a proof too large", "archive", zipped(files | {ENERGY: bytes(2**24 + 1)}))

    def test_invalid_inputs_fail_before_any_arithmetic(self):
        for name, changes in INVALID.items():
            for number, (path, change) in enumerate(changes):
                self.check(f"{name} {number}: {path}", "claim",
                           zipped(self.unbound | {name: changed(self.unbound[name], path, change)}))
        foreign = changed(self.unbound["claim.json"], "beneficiary", "Another Ltd")
        digits = hashlib.sha256(foreign).hexdigest()
        restating = self.unbound | {"claim.json": changed(self.unbound["claim.json"], "restates", [digits])}
        self.check("restates another's claim", "claim", zipped(restating, (f"restated/{digits}.json", foreign)))

    @pytest.mark.slow
    def test_each_member_of_a_resealed_proof_is_checked_in_its_step(self):
        for name in ENERGY, DEVICES:
            proof = self.unbound[name]
            self.drec("verify", self.write("part.json", proof.decode()), "--genesis", str(self.genesis))
            for number, (step, path, change) in enumerate(proof_damages(json.loads(proof))):
                raw, title = changed(proof, path, change), f"{name} {number}: {path}"
                self.check(title, "proofs", zipped(self.unbound | {name: raw}), f"in the step {step}")
                with self.subTest(title):
                    alone = self.verified(self.write("part.json", raw.decode()), "--genesis", str(self.genesis))
                    self.assertEqual(failing(alone), [step])

    def test_recomputing_every_file_does_not_help_proofs_that_do_not_fit(self):
        genesis, kenya, uganda = self.genesis.read_bytes(), "DREC101-2026-", "DREC102-2026-1..9"
        whole = kenya + "2..6,18..25"
        for reason, kind, ids in (
                ("", "energy", [kenya + "2..4", kenya + "5..6,18..25", uganda]),
                ("", "devices", ["D1", "D2..D3"]),
                ("do not ascend", "energy", [whole, uganda, uganda]),
                ("do not ascend", "energy", [uganda, whole]),
                # As many D-RECs as were redeemed, but one twice.
                ("do not ascend", "energy", [kenya + "2..4", kenya + "4..5,18..25", uganda]),
                ("only part", "energy", [whole]),
                ("only part", "energy", [kenya + "2..6,18..24", uganda]),
                ("another claim", "energy", [whole + ",28", uganda]),
                ("another beneficiary", "energy", [whole + ",29", uganda]),
                ("another period", "energy", [whole + ",30", uganda]),
                ("do not ascend", "devices", ["D1..D2", "D2..D3"]),
                ("without a reading", "devices", ["D1..D3", self.plant("idle")])):
            files = with_parts(self.unbound, kind, self.parts(*ids))
            self.check(str(ids), "proofs" if reason else None, recomputed(files, genesis), reason)
        # No figures follow from these.
        older = self.network.get(f"/v1/drecs/{uganda}/proof")[1]
        page = f'<script type="{verify_proofs.MEDIA_TYPES[7]}">'.encode() + self.unbound[DEVICES] + b"</script>"
        for reason, kind, parts in (
                ("not redeemed", "energy", self.parts(whole + ",27", uganda)),
                ("without a proof", "devices", self.parts("D1,D3")),
                ("not a proof of energy", "energy", [self.unbound[ENERGY], older]),
                ("not a proof of devices", "devices", [page])):
            self.check(reason, "proofs", zipped(with_parts(self.unbound, kind, parts)), reason)

    @pytest.mark.slow
    def test_the_heads_of_the_proofs_are_at_most_a_day_apart(self):
        key = (self.genesis.parent / "keys/node-0/vote.key").read_bytes()
        earliest = min(verify_proofs.Proof(raw, self.genesis.read_bytes()).run().head["time_milliseconds"] // 1000
                       for name, raw in self.unbound.items() if name.startswith("proofs/energy"))
        for seconds, step in (86_400, None), (86_401, "proofs"):
            files = self.unbound | {DEVICES: postdated(self.unbound[DEVICES], earliest + seconds, key)}
            self.check(str(seconds), step, recomputed(files, self.genesis.read_bytes()))

    def test_bound_redemptions_fit_no_other_consumption_or_policy(self):
        for path, value in (("sites.0.runs.0.wattHours.0", 0), ("policy.daysBefore", 9), ("restates", [])):
            files = without(self.bound, "restated") if path == "restates" else self.bound
            forged = files | {"claim.json": changed(files["claim.json"], path, value)}
            self.check(path, "proofs", recomputed(forged, self.genesis.read_bytes()), "another claim")

    @pytest.mark.slow
    def test_the_verifiers_compute_the_same_files_for_random_consumption_policies_and_factors(self):
        scores = set()
        for number in range(int(os.environ.get("DREC_FORGERIES", "150")) // 5):
            inputs = random_inputs(random.Random(f"{SEED} {number}"), json.loads(self.unbound["claim.json"]))
            with self.subTest(number):
                raw = recomputed(self.unbound | inputs, self.genesis.read_bytes())
                scores.add(self.judge(raw, None, str(number))["report"]["total"]["hourly"])
        self.assertGreater(len(scores), 3)
