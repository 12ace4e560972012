"""`drec verify` and the reference verifier agree on proof files that a lying quorum could sign."""

import collections
import json
import os
import shutil
import subprocess
import sys
import unittest

import verify_proofs
from harness import forged_corrections, forged_disclosures, forged_histories, forged_proofs, forged_verified, processes
from harness.forged_proofs import BASES, NAMED, Maker, both, by_chance, edit, failing
from harness.forged_verified import ATTESTOR, leaf
from harness.running_network import FINDINGS, VERDICT_CODES
from harness.settings import DREC, IS_LARGE, SEED
from harness.verified_histories import of_frozen, of_refused, of_sold


class ForgedProofTests(unittest.TestCase):
    NAMED, BASES = NAMED, BASES
    COUNT = int(os.environ.get("DREC_FORGERIES", 150 if IS_LARGE else 60))

    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec forged ")

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder, ignore_errors=True)

    def judge(self, raw, genesis, name):
        """The steps that fail for both verifiers, which agree on each."""
        paths = []
        for file, data in (("proof.json", raw), ("genesis.json", genesis)):
            paths.append(os.path.join(self.folder, file))
            with open(paths[-1], "wb") as out:
                out.write(data)
        result = subprocess.run(
            [DREC, "verify", paths[0], "--genesis", paths[1], "--json"], capture_output=True,
            text=True, timeout=processes.PATIENCE)
        report = json.loads(result.stdout)
        proof = verify_proofs.Proof(raw, genesis).run()
        verdicts = {line["step"]: line["verdict"] for line in report["steps"]}
        self.assertEqual(verdicts, proof.verdicts, (name, report["steps"], proof.reasons))
        self.assertEqual((report["verdict"], result.returncode), (proof.verdict, VERDICT_CODES[proof.verdict]), name)
        self.assertEqual(report["levels"]["witnessed"], proof.witnesses, name)
        self.assertEqual((report["holds"], report["disclosed"]), (proof.holds, proof.disclosed), name)
        if proof.holds:
            summary = proof.summary()
            self.assertEqual({member: report["statement"][member] for member in summary}, summary, name)
        return failing(report)

    def test_each_is_found_in_its_step(self):
        for step, name, make in self.NAMED:
            maker = Maker(make())
            self.assertEqual(self.judge(maker.file(), maker.genesis, name),
                             [] if step is None else [step], name)

    def test_both_agree_on_what_chance_forges(self):
        found = collections.Counter()
        for number in range(self.COUNT):
            made = by_chance(f"{SEED} {number}", self.BASES)
            if made is not None:
                found[(self.judge(*made, number) + ["holds"])[0]] += 1
        self.assertGreater(sum(found.values()), self.COUNT // 2)
        self.assertGreaterEqual(len(found), min(6, self.COUNT // 20), found)
        print(f"by chance: {dict(found)}")


class ForgedDisclosureTests(ForgedProofTests):
    NAMED, BASES, COUNT = forged_disclosures.NAMED, [forged_disclosures.of_fields], 40


class ForgedHistoryTests(ForgedProofTests):
    NAMED = forged_histories.NAMED
    test_both_agree_on_what_chance_forges = None


class ForgedCorrectionTests(ForgedProofTests):
    NAMED, BASES, COUNT = forged_corrections.NAMED, forged_corrections.BASES, ForgedProofTests.COUNT // 3


class ForgedVerifiedEnergyTests(ForgedProofTests):
    NAMED, BASES = forged_verified.NAMED, forged_verified.HISTORIES

    def test_the_verifier_tells_who_verified_what_is_frozen_and_what_registries_said(self):
        banned = both(leaf(ATTESTOR, banned_at=15), leaf(2, legal_name="A\x1b[2J"))
        for make, lines in (
                (edit(of_sold, banned), [
                    "Verified by The operator (A8) and A\ufffd[2J (A7, banned by entry 14): the readings of entry 2",
                    "EAC101-2021-1..2: number 501..502 of NJ-2021, issued 2021-03-31 00:00:00Z",
                    "EAC101-2021-1: retired by the registry 2021-04-01 00:00:00Z as R-77", "P101 is in USA",
                    "Grade: attested", "DREC101-2021-1..1000: doubted, registryNumber",
                    "DREC101-2021-1001..2000: doubted, registryNumber", "DREC101-2021-2001..3000: doubted"]),
                (of_refused, ["Verified by The operator (A8) and The auditor (A7): the readings of entry 2",
                              "EAC101-2021-2: requested from the registry", "P101 is in USA", "Grade: attested",
                              "DREC101-2021-1..1000: available", "DREC101-2021-1001..2000: requested",
                              "DREC101-2021-2001..3000: available"]),
                (of_frozen, ["Verified by The operator (A8) and The auditor (A7): the readings of entry 6",
                             "Frozen since 2021-03-01 00:00:00Z by entry 14: DREC101-2021-2851..3500",
                             "P101 is in USA", "Grade: attested", "DREC101-2021-1..2850: available, corrected",
                             "DREC101-2021-2851..3500: frozen", "DREC101-2021-3501..4000: withdrawn",
                             "DREC101-2021-1..2850: was frozen, corrected by entry 9"])):
            maker, paths = forged_proofs.Maker(make()), []
            for name, data in (("told.json", maker.file()), ("founding.json", maker.genesis)):
                paths.append(os.path.join(self.folder, name))
                with open(paths[-1], "wb") as out:
                    out.write(data)
            result = subprocess.run(
                [sys.executable, "-B", verify_proofs.__file__, paths[0], "--genesis", paths[1]], capture_output=True,
                encoding="utf-8", timeout=processes.PATIENCE)
            self.assertEqual(result.stdout.splitlines()[len(verify_proofs.STEPS):-1],
                             [*lines, "A proof of D-RECs omits reviews and suspensions of accounts and devices.",
                              "A proof cannot show that no other range has the same energy."], result)
            own = processes.run([DREC, "verify", paths[0], "--genesis", paths[1]])
            self.assertEqual(result.stdout.splitlines()[-1], own.stdout.splitlines()[-1])
            self.assertEqual(result.returncode, own.returncode)
            self.assertEqual(own.returncode, 0 if own.stdout.endswith("The proof holds.\n") else FINDINGS)
