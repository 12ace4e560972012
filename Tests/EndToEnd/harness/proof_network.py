"""A running node with a history to prove, and checks of a proof by drec and by the reference verifier."""

import base64
import os
import pathlib
import urllib.error
import urllib.request

import verify_proofs
from harness.processes import poll
from harness.running_network import RunningNetwork
from harness.settings import ROOT

#: The format of redemptions under rules 11, which are operations, and the start of such a proof in a page.
STATEMENT_TYPE = verify_proofs.MEDIA_TYPES[10].encode()
OPENING = b'<script type="' + STATEMENT_TYPE + b'">'


def honest_files(folder):
    """The proofs that the Swift tests made of real chains, each with its genesis document."""
    paths = [path for path in sorted(pathlib.Path(folder).glob("honest/*/*.json")) if path.name != "genesis.json"]
    assert len(paths) > 50, f"{folder} lacks the files of VerifierTests"
    return [(path, path.with_name("genesis.json")) for path in paths]


class ProofNetwork(RunningNetwork):
    """Reads of two devices by a delegate, some deferred, one over New Year; sold and redeemed."""

    trial_because = "readings with fixed dates"
    # Verifiers read a founding document that has more than they need.
    founding = ("--programmes", os.path.join(ROOT, "Genesis", "programmes.csv"), "--units", "500000000")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.genesis = cls.path("net/genesis.json")
        instance = cls()
        instance.live()

    def live(self):
        for name in ("one", "two"):
            self.device(self.developer, name)
        day = "device,start,end,wh\n{0},{1}T06:00:00Z,{1}T16:00:00Z,{2}\n"
        rows = [("one", "2022-05-01", 1400), ("two", "2022-05-01", 2350),
                ("one", "2022-05-02", 4250)]
        self.submit("several.csv", "".join(day.format(*row) for row in rows)
                    .replace("\ndevice,start,end,wh", ""))
        deferred = self.submit(
            "later.csv", day.format("two", "2022-05-03", 3700), "--defer")
        self.submit("year.csv", "device,start,end,wh\n"
                    "one,2022-12-31T06:00:00Z,2023-01-01T18:00:00Z,8003\n")
        self.drec("issue", str(deferred["deferred"][0]["entry"]), *self.delegate)
        self.trade("1..6", self.developer, "A3")
        self.trade("3", self.buyer, "A4")
        self.redeemed = self.json(
            "redeem", "DREC101-2022-4..5", "--beneficiary", "A school – Nairobi", "--location",
            "KEN", "--purpose", "Its light", "--from", "2022-01-01", "--until", "2023-01-01",
            *self.buyer)["entry"]
        type(self).redemption = self.redeemed

    def submit(self, name, text, *more):
        return self.rows("readings", "submit", self.write(name, text), *more, *self.delegate)

    def trade(self, serials, seller, to):
        self.drec("transfer", f"DREC101-2022-{serials}", "--to", to, *seller)

    def proof(self, id, *more):
        path = self.path(f"proof-{len(os.listdir(self.folder))}.json")
        self.drec("provenance", id, "--proof", path, *more, says="drec verify")
        return path

    def told(self, path, *more):
        """What drec says of a file: verdicts by step."""
        report = self.verified(path, "--genesis", self.genesis, *more)
        self.assertEqual(report["holds"], report["statement"] is not None)
        return report

    def agree(self, raw, holds=None, name=""):
        """Both verifiers give each step the same verdict."""
        path = self.path("judged.json")
        with open(path, "wb") as file:
            file.write(raw)
        report = self.told(path)
        with open(self.genesis, "rb") as file:
            proof = verify_proofs.Proof(raw, file.read()).run()
        ours = {line["step"]: line["verdict"] for line in report["steps"]}
        self.assertEqual(ours, proof.verdicts, (name, report["steps"], proof.reasons))
        self.assertEqual(report["levels"]["witnessed"], proof.witnesses, name)
        self.assertEqual((report["verdict"], report["disclosed"]), (proof.verdict, proof.disclosed),
                         (name, report["pageDifference"], proof.page_difference))
        if proof.holds:
            summary = proof.summary()
            self.assertEqual({member: report["statement"][member] for member in summary}, summary, name)
        if holds is not None:
            self.assertEqual(report["holds"], holds, (name, report["steps"], report["pageDifference"]))
        return report

    def raw(self, id, *more):
        with open(self.proof(id, *more), "rb") as file:
            return file.read()

    def cosigned_size(self):
        """Of the log that a quorum has cosigned last; 0 where there is none yet."""
        address = f"http://127.0.0.1:{self.network.public}/log/checkpoint"
        try:
            with urllib.request.urlopen(address, timeout=30) as answer:
                return int(answer.read().decode().split("\n")[1])
        except urllib.error.HTTPError as error:
            self.assertEqual(error.code, 503)
            return 0

    def statement(self, redemption=None, language="en"):
        """The page of a redemption, once the node can prove it."""
        def proved():
            status, page = self.network.get(f"/redemptions/{redemption or self.redemption}?lang={language}")
            self.assertEqual(status, 200)
            return page if OPENING in page else None
        return poll("a proof in the statement", proved)

    def checkpoint(self, status):
        root = base64.b64encode(bytes.fromhex(status["logRoot"])).decode()
        return f"drec/any/0\n{status['logSize']}\n{root}\n"
