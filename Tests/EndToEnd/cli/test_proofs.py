"""Proof files from a running node: drec and an independent verifier agree on them, valid and changed.

Needs PyNaCl, by the independent verifier.
"""

import base64
import datetime
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import unittest

import proof_pieces
import statement_check
import verify_proofs
from harness.edited_statements import resealed
from harness.processes import PATIENCE, poll
from harness.proof_network import OPENING, STATEMENT_TYPE, ProofNetwork
from harness.running_network import FAILED, REFUSED, USAGE
from harness.settings import DREC, SEED
from statement_page import Page


class ProofFileTests(ProofNetwork):
    def test_every_proof_holds_for_both(self):
        for id in ("DREC101-2022-1", "DREC101-2022-1..3", "DREC101-2022-1..11",
                   "DREC101-2022-9..12", "DREC101-2022-15", "DREC101-2023-1..4",
                   f"#{self.redemption}", "A1", "A2", "A4", "D1", "D2"):
            report = self.agree(self.raw(id), True, id)
            self.assertTrue(report["levels"]["included"] and report["levels"]["final"])
            self.assertIsNotNone(report["levels"]["current"])

    def test_a_proof_tells_what_the_node_tells(self):
        id = "DREC101-2022-1..11"
        statement = self.told(self.proof(id))["statement"]
        known = self.json("provenance", id)
        self.assertEqual(
            [(item["device"], item["shareWattHours"]) for item in statement["sources"]],
            [(item["device"], item["shareWattHours"]) for item in known["sources"]])
        self.assertEqual(self.serials(statement["steps"]), self.serials(known["steps"]))
        self.assertEqual(
            statement["redemptions"][0]["beneficiary"], "A school – Nairobi")
        path = self.proof(id)
        self.drec("verify", path, "--genesis", self.genesis,
                  says=("lineage     holds", "Final       yes", "Witnessed   by",
                        "Redeemed for A school – Nairobi", "The proof holds."))

    def serials(self, steps):
        """What was done to each D-REC, one by one: neighbours may be told together."""
        result = set()
        for step in steps:
            ends = step["range"].split("-")[-1].split("..")
            result |= {(serial, step["kind"], step["from"], step["to"], step["entry"])
                       for serial in range(int(ends[0]), int(ends[-1]) + 1)}
        return result

    def test_accounts_and_devices_are_told(self):
        told = self.told(self.proof("A4"))["statement"]["account"]
        self.assertEqual((told["legalName"], told["kind"], told["country"], told["status"]),
                         ("Developer", "developer", "KEN", "active"))
        told = self.told(self.proof("D1"))["statement"]["device"]
        self.assertEqual((told["owner"], told["capacityWatts"], told["kind"], told["status"]),
                         ("A4", 20000, "rooftop", "active"))
        self.assertEqual(told["laterRevisions"], "not looked for")
        self.drec("verify", self.proof("D1"), "--genesis", self.genesis,
                  says=("D1 of A4, rooftop, KEN, 20000 W", "later revisions were not searched for",
                        "whether a later one took its place is not shown"))
        raw = self.raw("A4")
        for old, new in ((b'"A4"', b'"A3"'), (b'"account"', b'"device"'),
                         (b'"id":"A4"', b'"id":"D1@0"')):
            file = json.loads(raw.replace(old, new))
            file.pop("sha256")
            file["sha256"] = base64.b64encode(
                proof_pieces.H(proof_pieces.canonical(file))).decode()
            self.agree(proof_pieces.canonical(file), False)

    def test_chosen_fields_of_a_profile_are_shown(self):
        device, path = self.device(self.developer, "shown"), self.path("address.json")
        commit = ["device", "profile", "commit", device]
        self.drec(*commit, "address=1 <b>Sun\x1b[2J</b> Street", "story=ours", *self.developer)

        never = self.path("never.json")

        def disclose(*fields, of=device, by=self.developer, to=never, **expected):
            self.drec("device", "profile", "disclose", of, *fields, "--out", to, *by, **expected)

        disclose("address", to=path, says="drec verify checks it")
        with open(path, "rb") as file:
            raw = file.read()
        self.assertEqual(self.agree(raw, True)["disclosed"],
                         [{"name": "address", "value": "1 <b>Sun\x1b[2J</b> Street"}])
        self.assertNotIn(b"ours", raw)
        self.drec("verify", path, "--genesis", self.genesis, says=(
            "Disclosed profile fields", "address: 1 <b>Sun[U+001B][2J</b> Street", "The proof holds."))
        result = subprocess.run(
            [sys.executable, "-B", verify_proofs.__file__, path, "--genesis", self.genesis],
            capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("address: 1 <b>Sun\ufffd[2J</b> Street", result.stdout)
        changed = self.write("changed.json", raw.decode().replace("Sun", "Moon"))
        self.drec("verify", changed, "--genesis", self.genesis, code=REFUSED,
                  says=("do not match the registered ones", "The proof does not hold."))
        # What is planned has a profile of its own; the proof is about what is in force.
        coming = str(datetime.date.today() + datetime.timedelta(30))
        self.drec("device", "update", device, "--capacity-kw", "30", "--effective", coming, *self.developer)
        self.drec(*commit, "address=elsewhere", *self.developer)
        disclose("story", "address", "story", to=self.path("both.json"))
        with open(self.path("both.json"), "rb") as file:
            self.assertEqual([field["name"] for field in self.agree(file.read(), True)["disclosed"]],
                             ["story", "address"])
        disclose("address", to=path, code=FAILED, says="exists")
        disclose("owner", code=REFUSED, says="no field owner, but address, story")
        disclose(code=USAGE, says="fields")
        disclose("address", of="D99999", code=REFUSED, says="D99999")
        disclose("address", by=self.buyer, code=REFUSED)
        root = self.json("device", "show", device)["profileRoot"]
        self.drec("device", "profile", "erase", device, "--root", root, *self.developer)
        disclose("address", code=REFUSED, says="erased")
        self.assertFalse(os.path.exists(never))

    def test_a_saved_statement_proves_itself(self):
        page = self.statement()
        report = self.agree(page, True)
        self.assertTrue(report["inPage"])
        self.assertEqual(report["statement"]["subject"],
                         {"kind": "redemption", "id": f"#{self.redemption}"})
        self.assertFalse(self.agree(self.raw(f"#{self.redemption}"), True)["inPage"])
        path = self.path("statement.html")
        with open(path, "wb") as file:
            file.write(page)
        own = self.drec("verify", path, "--genesis", self.genesis,
                        says="Redeemed for A school – Nairobi")
        self.assertEqual(own.stdout.splitlines()[-1], "The proof holds.")
        result = subprocess.run(
            [sys.executable, "-B", verify_proofs.__file__, path, "--genesis", self.genesis],
            capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        pathlib.Path(path).write_bytes(page.replace(b"Nairobi", b"London"))
        own = self.drec("verify", path, "--genesis", self.genesis, code=REFUSED, says="A school – London")
        self.assertEqual(own.stdout.splitlines()[-1], "The statement does not hold.")
        pathlib.Path(path).write_bytes(page.decode().encode("utf-16"))
        self.drec("verify", path, "--genesis", self.genesis, code=FAILED, says="as HTML")

    def test_no_text_of_a_statement_can_be_edited(self):
        page = self.statement()
        proof = verify_proofs.Proof(page, pathlib.Path(self.genesis).read_bytes()).run()
        self.assertTrue(proof.holds, proof.page_difference)
        places = [match.end() for match in re.finditer(rb">(?=[^<\s])", page)]
        self.assertGreater(len(places), 60)
        lines, unproved = set(Page(page).lines), set()
        # The proof has its own seal.
        for place in (one for one in places if not page.startswith(b"{", one)):
            changed = page[:place] + b"1" + page[place:]
            if re.fullmatch(rb"[0-9a-f]{64}", page[place:place + 64]):
                # A forger keeps a hash's length, so that its form gives nothing away.
                changed = page[:place] + (b"2" if page.startswith(b"1", place) else b"1") + page[place + 1:]
            self.assertTrue(statement_check.findings(changed, proof)[0], page[place:place + 60])
            if not statement_check.findings(resealed(changed), proof)[0]:
                unproved |= {re.split("[\t:]", text)[0] for _, text in lines - set(Page(changed).lines)}
        with_urls = {"Check at another member", "Permanent link", "On the command line"}
        self.assertEqual(unproved - with_urls, set())
        facts = re.findall(rb"(?s)<div><dt>(?!Proof).*?</div>", page)
        self.assertGreater(len(facts), 10)
        for fact in facts:
            self.assertTrue(statement_check.findings(resealed(page.replace(fact, b"")), proof)[0], fact)

    def test_a_user_chooses_the_depth_and_the_country(self):
        def proved(id, *more):
            raw = self.raw(id, *more)
            statement = self.agree(raw, True, more)["statement"]
            countries = [project["country"] for project in statement["projects"]]
            return int(re.search(r"\.v(\d+)\+", json.loads(raw)["mediaType"])[1]), statement["depth"], countries

        # The oldest possible format knows the redemption's operation, and so has the country anyway.
        redemption = f"#{self.redemption}"
        self.assertEqual(proved(redemption), (11, "readings", ["KEN"]))
        self.assertEqual(proved(redemption, "--no-country"), (11, "readings", ["KEN"]))
        unmoved = "DREC101-2023-1..4"
        self.assertEqual(proved(unmoved), (1, "readings", []))
        self.assertEqual(proved(unmoved, "--country"), (6, "readings", ["KEN"]))
        self.assertEqual(proved(unmoved, "--depth", "issuance"), (6, "issuance", ["KEN"]))
        self.drec("verify", self.proof(redemption, "--depth", "holdings"), "--genesis", self.genesis, says=(
            "P101 is in KEN", "2 kWh  redeemed", "shows only the present state", "no other range has the same energy"))
        self.drec("provenance", "A1", "--proof", self.path("none.json"), "--country", code=USAGE, says="only to D-RECs")
        for query in ("depth=all", "withCountry=1"):
            self.assertEqual(self.network.get(f"/v1/drecs/DREC101-2022-1/proof?{query}")[0], 400, query)

    def test_both_refuse_altered_statements(self):
        page = self.statement()
        begin = page.index(OPENING)
        end = page.index(b"</script>", begin) + len(b"</script>")
        element, kind = page[begin:end], STATEMENT_TYPE
        inner = element[len(OPENING):-len(b"</script>")]
        other = self.raw("DREC101-2022-1")
        for altered in [
                page + element, element + page, page + OPENING + other + b"</script>",
                page.replace(element, element + element.replace(b'"' + kind + b'">', kind + b">")),
                page + element.replace(kind, kind.upper()), page + b"<p>" + kind + b"</p>",
                page.replace(element, b""), page.replace(OPENING, b"<script>"),
                page.replace(b'"' + kind + b'">', b"'" + kind + b"'>"),
                page.replace(b"<script", b"<SCRIPT"), page.replace(inner, inner[:-1]),
                page.replace(inner, inner + b"\n"), page.replace(inner, b"<!--" + inner),
                page.replace(inner, inner + b"<"), page.replace(inner, b"{}"),
                page.replace(inner, inner.replace(b":", b"\xff", 1)), page[:end - 3], page[:begin],
                b"x" + page, b"<", b"<html></html>",
                OPENING + b"</script>", OPENING + kind + b"</script>", page + bytes(20 << 20)]:
            self.agree(altered, False, altered[:80])
        chance = random.Random(SEED)
        for _ in range(30):
            changed = bytearray(page)
            changed[chance.randrange(begin, end)] ^= 1 << chance.randrange(8)
            self.agree(bytes(changed), False)

    def test_both_refuse_changed_files(self):
        chance = random.Random(SEED)
        raw = self.raw("DREC101-2022-1..7")
        for _ in range(40):
            changed = bytearray(raw)
            changed[chance.randrange(len(raw))] ^= 1 << chance.randrange(8)
            self.agree(bytes(changed), False)
        for other in (raw[:-1], raw + b"\n", raw[:700], b"", b"{}", raw + raw, raw + bytes(50 << 20),
                      raw.replace(b'"head":', b'"head":{},"head":', 1)):
            self.agree(other, False)

    def test_both_find_defects_of_files_that_were_sealed_anew(self):
        """At least one for each step, in the file: the bytes that are signed stay as they are."""
        root = json.loads(self.raw("DREC101-2022-1..7"))

        def flipped(text):
            raw = bytearray(base64.b64decode(text))
            raw[len(raw) // 2] ^= 1
            return base64.b64encode(raw).decode()

        def change(*path, to=flipped):
            def apply(file):
                for part in path[:-1]:
                    file = file[part]
                file[path[-1]] = to(file[path[-1]]) if callable(to) else to
            return apply

        defects = {
            "format": [change("mediaType", to="application/json"),
                       lambda file: file.update(note="")],
            "genesis": [change("network", to="0" * 64)],
            "authorities": [change("transitions", to=[{
                **root["head"], "nextAuthorities": ""}])],
            "head": [change("head", "header"), change("head", "certificate")],
            "log": [change("entries", 0, "body"), change("entries", 1, "receipt"),
                    change("entries", 0, "inclusion"), change("entries", 0, "index", to=1),
                    change("entries", 1, "signatures"),
                    lambda file: file["entries"].reverse()],
            "state": [change("state", 0, "value"), change("state", 1, "siblings"),
                      change("state", 0, "bitmap"), lambda file: file["state"].reverse()],
            "keys": [lambda file: file["state"].pop(0)],
            "lineage": [lambda file: file["state"].pop(), lambda file: file["entries"].pop(1),
                        change("subject", "id", to="DREC101-2022-1..9"),
                        change("subject", to={"kind": "redemption", "id": "#3"}),
                        change("subject", to={"kind": "account", "id": "A4"})],
            "energy": [change("reads", 0, "record"), change("reads", 0, "placement"),
                       change("reads", 1, "placementInclusion"), lambda file: file["reads"].pop(),
                       lambda file: file["reads"].pop(0),
                       change("reads", 0, "position", to=9)],
            "witnesses": [change("log", "checkpoint", to="drec/x/1\n1\nAAAA\n"),
                          change("log", "earlier", to={
                              "size": 3, "root": base64.b64encode(bytes(32)).decode(),
                              "consistency": ""})],
        }
        for step, changes in defects.items():
            for apply in changes:
                file = json.loads(json.dumps(root))
                apply(file)
                file.pop("sha256")
                file["sha256"] = base64.b64encode(
                    proof_pieces.H(proof_pieces.canonical(file))).decode()
                report = self.agree(proof_pieces.canonical(file), False, step)
                failed = [line["step"] for line in report["steps"] if line["verdict"] == "fails"]
                self.assertIn(step, failed, report["steps"])

    def test_a_file_of_another_network_is_none(self):
        path = self.proof("DREC101-2022-1")
        with open(self.genesis, encoding="utf-8") as file:
            genesis = json.load(file)
        name, genesis["name"] = genesis["name"], "other"
        other = self.write("other.json", json.dumps(genesis, indent=2))
        self.drec("verify", path, "--genesis", other, code=REFUSED,
                  says=("genesis     FAILS", "The proof does not hold."))
        same = self.write("same.json", json.dumps({**genesis, "name": name}, indent=2))
        self.drec("verify", path, "--genesis", same, says="The proof holds.")

    def test_an_earlier_log_can_be_demanded(self):
        status = self.json("node", "status")
        note = self.write("earlier.note", self.checkpoint(status))
        self.trade("7", self.developer, "A4")
        # A proof has the newest cosigned checkpoint in it, which must be a later one.
        poll("a later checkpoint", lambda: self.cosigned_size() > status["logSize"])
        self.drec("verify", self.proof("DREC101-2022-9"), "--genesis", self.genesis,
                  "--min-checkpoint", note, code=REFUSED, says="witnesses   FAILS")
        path = self.proof("DREC101-2022-9", "--after-checkpoint", note)
        self.drec("verify", path, "--genesis", self.genesis, "--min-checkpoint", note,
                  says="The proof holds.")
        self.drec("verify", path, "--genesis", self.genesis, "--require-witness", "2",
                  code=REFUSED, says="2 are required")
        with open(path, "rb") as file:
            self.agree(file.read(), True)
        result = subprocess.run(
            [sys.executable, "-B", verify_proofs.__file__, path, "--genesis", self.genesis,
             "--min-checkpoint", note], capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_what_authorities_cosigned_is_witnessed(self):
        poll("a witness", lambda: self.agree(
            self.raw("DREC101-2022-1"), True)["levels"]["witnessed"] == 1)
        path = self.proof("DREC101-2022-1")
        self.drec("verify", path, "--genesis", self.genesis, "--require-witness", "1",
                  says=("Witnessed   by 1", "The proof holds."))
        # No bit of the note is free, not even the time of a cosignature.
        with open(path, "rb") as file:
            root = json.load(file)
        note = root["log"]["checkpoint"]
        for place in range(0, len(note), 7):
            file = json.loads(json.dumps(root))
            file["log"]["checkpoint"] = \
                note[:place] + chr(ord(note[place]) ^ 1) + note[place + 1:]
            file.pop("sha256")
            file["sha256"] = base64.b64encode(
                proof_pieces.H(proof_pieces.canonical(file))).decode()
            with open(self.genesis, "rb") as genesis:
                changed = proof_pieces.canonical(file)
                self.assertFalse(verify_proofs.Proof(changed, genesis.read()).run().holds, place)
            if place % 70 == 0:
                self.agree(changed, False)

    def test_a_redemption_tells_the_provenance_of_its_ranges(self):
        mark = f"#{self.redemption}"
        answer = self.json("provenance", mark)
        self.assertEqual(answer, {"items": [self.json("provenance", "DREC101-2022-4..5")]})
        told = self.drec("provenance", mark, says="DREC101-2022-4..5, 2 kWh").stdout
        self.assertEqual(told.strip(), self.drec("provenance", "DREC101-2022-4..5").stdout.strip())
        for id in ("#0", "#99999"):
            self.drec("provenance", id, code=REFUSED, says=id)
        for id in ("A4", "D1", "7", "x"):
            self.drec("provenance", id, code=USAGE, says=id)

    def test_what_cannot_be_asked_for(self):
        new = self.path("never.json")
        for id in ("x", "DREC101-2022", "P101", "7", "A0"):
            self.drec("provenance", id, "--proof", new, code=USAGE, says=id)
        for id in ("DREC101-2022-99", "DREC999-2022-1", "#0", "#99999", "A99", "D99"):
            self.drec("provenance", id, "--proof", new, code=REFUSED)
        self.assertFalse(os.path.exists(new))
        self.drec("provenance", "DREC101-2022-1", "--proof", self.genesis, code=FAILED,
                  says="exists")
        self.drec("provenance", "DREC101-2022-1", "--after-checkpoint", new, code=USAGE)
        self.drec("provenance", "DREC101-2022-1", "--proof", new, "--after-checkpoint",
                  self.genesis, code=FAILED, says="checkpoint")
        self.drec("verify", new, "--genesis", self.genesis, code=FAILED, says="never.json")
        self.drec("verify", self.genesis, code=USAGE, says="--genesis")
        self.drec("verify", self.genesis, "--genesis", self.genesis, code=FAILED,
                  says="format      FAILS")
        self.drec("verify", new, "--genesis", self.genesis, "--require-witness=-1", code=USAGE)
        for path in ("DREC101-2022-1/proof?after=x", "DREC101-2022-1/proof?after=99999999",
                     "DREC101-2022/proof", "DREC101-2022-1/proof?before=1"):
            self.assertEqual(self.network.get(f"/v1/drecs/{path}")[0], 400, path)
        self.assertEqual(self.network.get("/v1/redemptions/0/proof")[0], 404)


class ForgedFileTests(unittest.TestCase):
    """Files of the Swift tests in which all hashes, signatures and votes are right."""

    FOLDER = os.environ.get("DREC_PROOFS", "")

    @unittest.skipUnless(os.path.isdir(FOLDER), "DREC_PROOFS names no folder of forged files")
    def test_both_find_what_a_lying_quorum_could_sign(self):
        genesis = os.path.join(self.FOLDER, "genesis.json")
        names = sorted(name for name in os.listdir(self.FOLDER) if name not in ("genesis.json", "honest"))
        self.assertGreater(len(names), 50)
        for name in names:
            path = os.path.join(self.FOLDER, name)
            with open(path, "rb") as file, open(genesis, "rb") as founding:
                proof = verify_proofs.Proof(file.read(), founding.read()).run()
            result = subprocess.run(
                [DREC, "verify", path, "--genesis", genesis, "--json"], capture_output=True,
                text=True, timeout=PATIENCE)
            steps = {line["step"]: line["verdict"] for line in json.loads(result.stdout)["steps"]}
            self.assertEqual(steps, proof.verdicts, (name, proof.reasons))
            # "holds" is the name of files without a defect.
            self.assertEqual(steps.get(name.split(" ")[0], "holds"),
                             "holds" if name.startswith("holds ") else "fails", name)
