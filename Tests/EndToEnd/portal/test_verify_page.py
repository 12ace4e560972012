"""The verification page in a real browser: the same verdicts as drec on valid and changed files.

DREC_SCREENSHOTS names a folder for pictures of the page.
"""

import base64
import calendar
import collections
import datetime
import json
import os
import pathlib
import random
import re
import unittest

import playwright.sync_api
from axe_playwright_python.sync_playwright import Axe

import pytest

import proof_pieces
import verify_proofs
from harness import (
    forged_corrections,
    forged_disclosures,
    forged_histories,
    forged_proofs,
    forged_verified,
    portal_client,
    proof_network,
    signature_vectors,
)
from harness.edited_statements import edited, forged, forgeries, saved_copies, without_checksum
from harness.processes import PATIENCE
from harness.proof_network import OPENING
from harness.running_network import RunningNetwork
from harness.settings import CHROMIUM, RELEASED, ROOT, SEED, WAITING

FORGED = os.environ.get("DREC_PROOFS", "")
PICTURES = os.environ.get("DREC_SCREENSHOTS", "")
SUBJECT = "DREC101-2022-1..7"
# With markup in it, which must stay text.
PURPOSE = "<img src=x onerror=\"document.title='harm'\">"
# What nobody sees, and more marks than a letter has.
HIDDEN = "\u202e\u2800\u3164\u115f\u034f\U000e0101\u2066"
UNSEEN = f"\u0305{HIDDEN} e{chr(0x301) * 6} \u0915\u094d\u200d\u0937"


def sealed(file):
    """The bytes of a file that somebody changed and sealed anew."""
    file = {name: value for name, value in file.items() if name != "sha256"}
    file["sha256"] = base64.b64encode(
        proof_pieces.H(proof_pieces.canonical(file))).decode()
    return proof_pieces.canonical(file)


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


def swap(file):
    entries = file["entries"]
    entries[0]["signatures"], entries[1]["signatures"] = (
        entries[1]["signatures"], entries[0]["signatures"])


# The step that finds each. What a quorum must have signed is among the forged files.
DEFECTS = [
    ("format", change("mediaType", to="application/json")),
    ("format", lambda file: file.update(note="")),
    ("format", change("reads", 0, "position", to="1")),
    ("format", change("subject", "id", to="DREC101-2022-7..7")),
    ("genesis", change("network", to="0" * 64)),
    ("authorities", lambda file: file.update(
        transitions=[{**file["head"], "nextAuthorities": ""}])),
    ("head", change("head", "header")), ("head", change("head", "certificate")),
    ("log", change("entries", 0, "body")), ("log", change("entries", 1, "receipt")),
    ("log", change("entries", 0, "inclusion")), ("log", change("entries", 0, "index", to=1)),
    ("log", swap), ("log", lambda file: file["entries"].reverse()),
    ("state", change("state", 0, "value")), ("state", change("state", 1, "siblings")),
    ("state", change("state", 0, "bitmap")), ("state", lambda file: file["state"].reverse()),
    ("keys", lambda file: file["state"].pop(0)),
    ("lineage", lambda file: file["state"].pop()),
    ("lineage", lambda file: file["entries"].pop(1)),
    ("lineage", change("subject", "id", to="DREC101-2022-1..9")),
    ("lineage", change("subject", to={"kind": "redemption", "id": "#3"})),
    ("lineage", change("subject", to={"kind": "account", "id": "A4"})),
    ("energy", change("reads", 0, "record")), ("energy", change("reads", 0, "placement")),
    ("energy", change("reads", 1, "placementInclusion")),
    ("energy", lambda file: file["reads"].pop()), ("energy", lambda file: file["reads"].pop(0)),
    ("energy", change("reads", 0, "position", to=9)),
    ("witnesses", change("log", "checkpoint", to="drec/x/1\n1\nAAAA\n")),
    ("witnesses", change("log", "earlier", to={
        "size": 3, "root": base64.b64encode(bytes(32)).decode(), "consistency": ""})),
]


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class VerificationPageTests(RunningNetwork):
    trial_because = "readings with fixed dates"
    founding = proof_network.ProofNetwork.founding
    submit, trade, live, checkpoint, proof, raw, statement = (
        getattr(proof_network.ProofNetwork, name)
        for name in ("submit", "trade", "live", "checkpoint", "proof", "raw", "statement"))
    attested_project = portal_client.PortalNetwork.attested_project

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.genesis = cls.path("net/genesis.json")
        instance = cls()
        instance.live()
        cls.harmful = instance.json(
            "redeem", "DREC101-2022-6", "--beneficiary", PURPOSE, "--location", "KEN",
            "--purpose", UNSEEN, "--from", "2022-01-01", "--until", "2023-01-01",
            *cls.buyer)["entry"]
        cls.valid = instance.raw(SUBJECT)
        cls.home = f"http://127.0.0.1:{cls.network.public}"
        cls.driver = playwright.sync_api.sync_playwright().start()
        # As root, and in containers, Chromium's own sandbox cannot be made.
        cls.browser = cls.driver.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox"])

    @classmethod
    def tearDownClass(cls):
        if hasattr(cls, "browser"):
            cls.browser.close()
            cls.driver.stop()
        super().tearDownClass()

    def setUp(self):
        self.asked, self.errors = [], []
        self.open()

    def open(self, address="/verify", **options):
        """A new window at an address of the node, or at a file."""
        self.context = self.browser.new_context(accept_downloads=True, extra_http_headers=WAITING, **options)
        self.addCleanup(self.context.close)
        self.page = self.context.new_page()
        self.page.set_default_timeout(1_000 * PATIENCE)
        self.page.on("request", lambda request: self.asked.append(request.url))
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        self.page.on("console", lambda line: self.errors.append(line.text)
                     if line.type == "error" else None)
        self.page.goto(self.home + address if address.startswith("/") else address)

    def outcome(self):
        """The report that the page shows, as JSON."""
        self.page.wait_for_selector("#result[data-outcome]", state="attached")
        report = json.loads(self.page.text_content("#report"))
        self.assertEqual(self.page.get_attribute("#result", "data-outcome"),
                         "holds" if report["holds"] else "fails")
        self.assertEqual(self.errors, [])
        return report

    def forget(self):
        """Makes the next outcome another one than this; whether there was one."""
        return self.page.evaluate(
            """() => {
              const result = document.getElementById("result");
              const had = result.hasAttribute("data-outcome");
              result.removeAttribute("data-outcome");
              return had;
            }""")

    def give(self, what, *files):
        """Gives a file that belongs to a proof; where one is there, it is checked anew at once."""
        had = self.forget()
        self.page.set_input_files(what, list(files))
        return self.outcome() if had else None

    def choose(self, raw, genesis=None, name="chosen.json"):
        if genesis is not None:
            self.give("#genesis", self.file("genesis.json", genesis))
        self.forget()
        self.page.set_input_files("#proof", self.file(name, raw))
        return self.outcome()

    def file(self, name, raw):
        return {"name": name, "mimeType": "application/json", "buffer": raw}

    def told(self, raw, *more, genesis=None):
        """What drec says of a file."""
        path = self.path("judged.json")
        with open(path, "wb") as file:
            file.write(raw)
        return self.verified(path, "--genesis", genesis or self.genesis, *more)

    def agree(self, report, ours, name=""):
        def verdicts(one):
            return {line["step"]: line["verdict"] for line in one["steps"]}

        self.assertEqual(verdicts(report), verdicts(ours), (name, report["steps"], ours["steps"]))
        for part in ("holds", "levels", "statement", "disclosed", "pageDifference", "pageWarning"):
            self.assertEqual(report[part], ours[part], name)
        # Only the page has asked its node.
        if self.page.locator("#today > :not([data-standing=valid], [data-standing=unknown])").count() == 0:
            self.assertEqual(report["verdict"], ours["verdict"], name)
        shown = self.page.eval_on_selector_all(
            "[data-level]", "all => all.map(one => one.dataset.verdict)")
        expected = [report["levels"]["included"], report["levels"]["final"],
                    report["levels"]["current"] is not None, report["levels"]["witnessed"] > 0]
        self.assertEqual([verdict == "holds" for verdict in shown], expected, name)
        return report

    def judge(self, raw, holds, name=""):
        report = self.agree(self.choose(raw), self.told(raw), name)
        self.assertEqual(report["holds"], holds, (name, report["steps"]))
        return report

    def test_every_id_is_fetched_and_holds(self):
        for id in ("DREC101-2022-1", "DREC101-2022-1..11", "DREC101-2022-9..12",
                   "DREC101-2022-15", "DREC101-2023-1..4", f"#{self.redemption}", "A1", "A4", "D1"):
            self.page.goto(f"{self.home}/verify?id={id.replace('#', '%23')}")
            report = self.outcome()
            self.assertTrue(report["holds"], (id, report["steps"]))
            # The head may have moved on between the two.
            ours = self.told(self.raw(id))
            self.assertEqual(report["statement"], ours["statement"], id)
        self.assertEqual({url.split("/")[2] for url in self.asked},
                         {f"127.0.0.1:{self.network.public}"})

    def test_a_sentence_comes_first(self):
        self.choose(self.raw(f"#{self.redemption}"))
        self.assertEqual(
            self.page.inner_text("#sentence"),
            "2 kWh from 1 device, generated on 2 May 2022 (Kenya). It was redeemed by A3 on behalf of "
            "A school – Nairobi for the use of electricity from 1 January 2022 to "
            "31 December 2022. Declared: the energy rests on its owner’s word.")
        self.assertEqual(self.page.inner_text("#command"),
                         "drec verify chosen.json --genesis genesis.json")
        self.assertIn(self.page.inner_text("#genesis-hash"), self.network.get("/")[1].decode()
                      + self.network.get(f"/redemptions/{self.redemption}")[1].decode())

    def test_what_people_wrote_is_text(self):
        self.choose(self.raw(f"#{self.harmful}"))
        self.assertIn(PURPOSE, self.page.inner_text("#sentence"))
        self.page.click("#proves summary")
        told = "".join(f"[U+{ord(character):04X}]" for character in HIDDEN)
        self.assertIn(f"[U+0305]{told} e{chr(0x301) * 4}[U+0301][U+0301] \u0915\u094d\u200d\u0937",
                      self.page.inner_text("#result"))
        self.assertEqual(self.page.locator("#result img, #state img").count(), 0)
        self.assertNotEqual(self.page.title(), "harm")

    def test_fields_of_a_profile_are_shown_as_text(self):
        device, path = self.device(self.developer, "shown"), self.path("address.json")
        profile = ["device", "profile"]
        self.drec(*profile, "commit", device, f"address={PURPOSE}", "story=ours", *self.developer)
        self.drec(*profile, "disclose", device, "address", "--out", path, *self.developer)
        with open(path, "rb") as file:
            raw = file.read()
        self.judge(raw, True)
        told = self.page.inner_text("#state")
        self.assertIn("Disclosed profile fields", told)
        self.assertIn(PURPOSE, told)
        self.judge(raw.replace(b"img", b"IMG"), False)
        self.assertIn("do not match the registered ones", self.page.inner_text("#state"))
        self.assertEqual(self.page.locator("#result img, #state img").count(), 0)
        self.assertNotEqual(self.page.title(), "harm")

    def sold(self):
        """Two EACs of a school and half of a third one, which an auditor and an operator verified. The
        first was bought and redeemed, the second was traded."""
        _, school = self.register("developer")
        project, people = self.attested_project(school)
        self.drec("units", "send", "200", "--to", "A3", *self.initiative)
        june = self.write("june.csv", "device,start,end,wh\nROOF,2023-06-01,2023-07-01,2500000\n")
        evidence = str(self.rows("readings", "submit", june, *school)["held"][0]["entry"])
        for kind in ("auditor", "metering-operator"):
            self.drec("attestation", "attest", evidence, "--file", june, *people[kind][1])
        self.drec("attestation", "issue", evidence, *self.buyer)
        eac, registrar = f"EAC{project}-2023-", people["registry"][1]
        self.drec("registry", "request", f"{eac}1..2", "--programme", "3", *school)
        self.drec("registry", "record", f"{eac}1..2", "--number", "501", "--issued", "2023-07-31", "--document", june,
                  *registrar)
        until = str(datetime.date.today() + datetime.timedelta(90))
        offer = self.json("offer", "sell", f"{eac}1", "--price", "85", "--until", until, *school)["entry"]
        self.drec("offer", "buy", str(offer), "--quantity", "1", "--at-most", "87", *self.buyer)
        self.drec("transfer", f"{eac}2", "--to", "A3", *school)
        redeemed = self.json(
            "redeem", f"{eac}1", "--beneficiary", "A school", "--location", "USA", "--purpose", "Light",
            "--from", "2023-01-01", "--until", "2024-01-01", *self.buyer)["entry"]
        self.drec("registry", "retired", f"{eac}1", "--id", PURPOSE, "--on", "2023-09-01", "--document", june,
                  *registrar)
        return f"DREC{project}-2023-", redeemed, evidence, people["auditor"][1]

    @pytest.mark.slow
    def test_verified_energy_is_told(self):
        drec, redeemed, evidence, auditor = self.sold()
        verified = ("The proof holds\n", "(Auditor) and ", "(Metering operator)")
        numbers = "-2023-1..2 at PJM-GATS: numbers 501 to 502"
        for serials, texts in (
                ("1..1000", (*verified, "redeemed by A3", numbers, f"on 1 September 2023 as {PURPOSE}")),
                ("1500", (*verified, "owned by A3 and bound to certificates", numbers)),
                ("2500", (*verified, "not redeemed yet"))):
            self.judge(self.raw(drec + serials), True, serials)
            for text in texts:
                self.assertIn(text, self.page.inner_text("#state"), serials)
        self.assertNotIn("PJM-GATS", self.page.inner_text("#result"))
        statement = self.statement(redeemed)
        self.assertTrue(self.judge(statement, True)["inPage"])
        self.page.goto(f"{self.home}/verify?id={drec.replace('DREC', 'EAC')}2")
        self.assertTrue(self.outcome()["holds"])
        self.drec("attestation", "revoke", evidence, "--reason", "clerical", "--yes", *auditor)
        for serials, text in (("2500", "Do not pay for it"), ("1", "It stays redeemed")):
            self.judge(self.raw(drec + serials), True, serials)
            told = self.page.inner_text("#state")
            self.assertIn("The proof holds, but the energy is frozen", told)
            self.assertIn(text, told)
            self.assertNotIn("Verified", told)
        self.assertNotEqual(self.page.title(), "harm")
        self.open("/verify?lang=en-XA")
        for raw in statement, self.raw(drec + "1..2500"):
            self.judge(raw, True)
            self.assertEqual(self.english(), [])
        self.assertNotEqual(self.page.title(), "harm")

    def test_reserved_energy_holds_up_to_the_second_that_met_the_target(self):
        _, owner = self.register("developer")
        account, buyer = self.register("buyer")
        device = self.device(owner, "RESERVED")
        day = datetime.date.today() - datetime.timedelta(9)
        entry = self.json("reservation", "ask", "--devices", device, "--quantity", "6", "--from", str(day),
                          "--through", str(day), *buyer)["entry"]
        self.drec("reservation", "accept", str(entry), *owner)
        self.drec("readings", "submit", self.write(
            "reserved.csv", f"device,start,end,wh\nRESERVED,{day},{day + datetime.timedelta(1)},24000\n"), *owner)
        with open(self.genesis, "rb") as file:
            genesis = file.read()
        for holder, energy in (account, 6_000), (owner[-1], 18_000):
            raw = self.raw(self.json("lot", "list", "--owner", holder)["items"][0]["range"])
            statement = self.judge(raw, True, holder)["statement"]
            self.assertEqual([source["shareWattHours"] for source in statement["sources"]], [energy])
            self.assertEqual([step["to"] for step in statement["steps"]], [holder])
            self.assertTrue(verify_proofs.Proof(raw, genesis).run().holds, holder)

    def test_the_released_page_refuses_a_later_format_in_its_first_step(self):
        account, owner = self.register("developer")
        self.device(owner, "WRONG")
        wrong = self.write("wrong.csv", "device,start,end,wh\nWRONG,2022-06-01,2022-06-02,3000\n")
        entry = self.rows("readings", "submit", wrong, *owner)["accepted"][0]["entry"]
        issued = self.json("lot", "list", "--owner", account)["items"][0]["range"]
        earlier = self.raw(issued)
        self.drec("readings", "withdraw", str(entry), "--yes", *owner)
        later = self.raw(issued)
        self.assertNotIn("proof.v1+", json.loads(later)["mediaType"])
        self.judge(later, True)
        self.open((RELEASED / "0.1.0" / "verify.html").as_uri(), offline=True)
        with open(self.genesis, "rb") as file:
            first = self.choose(later, file.read())["steps"][0]
        self.assertEqual((first["step"], first["verdict"]), ("format", "fails"))
        self.assertTrue(self.choose(earlier, name="first.json")["holds"])

    def test_changed_files_are_refused(self):
        chance = random.Random(SEED)
        for number in range(24):
            changed = bytearray(self.valid)
            changed[chance.randrange(len(changed))] ^= 1 << chance.randrange(8)
            self.judge(bytes(changed), False, f"flip {number}")
        raw = self.valid
        for other in (raw[:-1], raw + b"\n", b"\xef\xbb\xbf" + raw, raw[:700], b"", b"{}",
                      raw + raw, raw.replace(b'"head":', b'"head":{},"head":', 1),
                      raw.replace(b'"index":', b'"index":1e0,"i":', 1), b"[" * 100_000):
            self.judge(other, False, other[:20])

    def test_defects_are_found_in_their_step(self):
        for step, apply in DEFECTS:
            file = json.loads(self.valid)
            apply(file)
            report = self.judge(sealed(file), False, step)
            failed = [line["step"] for line in report["steps"] if line["verdict"] == "fails"]
            self.assertIn(step, failed, report["steps"])
        unchecked = self.page.locator("[data-verdict=unchecked]")
        self.assertEqual(unchecked.count(), 0)
        self.judge(b"{}", False)
        # Nothing is known of the levels when the file cannot be read: none of them failed.
        self.assertEqual(unchecked.count(), 4)

    @pytest.mark.slow
    @unittest.skipUnless(os.path.isdir(FORGED), "DREC_PROOFS names no folder of forged files")
    def test_what_a_lying_quorum_could_sign_is_found(self):
        genesis = os.path.join(FORGED, "genesis.json")
        with open(genesis, "rb") as file:
            self.choose(b"{}", file.read())
        names = sorted(name for name in os.listdir(FORGED) if name not in ("genesis.json", "honest"))
        self.assertGreater(len(names), 50)
        for name in names:
            with open(os.path.join(FORGED, name), "rb") as file:
                raw = file.read()
            report = self.agree(self.choose(raw), self.told(raw, genesis=genesis), name)
            self.assertEqual(report["holds"], name.startswith("holds "), name)

    @pytest.mark.slow
    @unittest.skipUnless(os.path.isdir(FORGED), "DREC_PROOFS names no folder of forged files")
    def test_all_verifiers_give_one_standing_and_only_faultless_energy_is_green(self):
        seen = set()
        for path, genesis in proof_network.honest_files(FORGED):
            self.forget()
            self.drop(("genesis.json", genesis.read_bytes()), ("proof.json", path.read_bytes()))
            statement = self.agree(self.outcome(), self.told(path.read_bytes(), genesis=genesis), path)["statement"]
            proof = verify_proofs.Proof(path.read_bytes(), genesis.read_bytes()).run()
            self.assertTrue(proof.holds, (path, proof.reasons))
            self.assertEqual({**statement, **proof.summary()}, statement, path)
            headline, tone = self.page.inner_text("#state h2"), self.page.get_attribute("#state", "class")
            if statement["standing"] in ("withdrawn", "frozen", "doubted"):
                is_unlocated = (statement["depth"], statement["standing"]) == ("totals", "doubted")
                amounts = collections.Counter()
                for part in statement["standingParts"]:
                    is_recalled = part["standing"] == "frozen" and {"recalled", "recallOpen"} & set(part["notes"])
                    amounts["recalled" if is_recalled else part["standing"]] += part["kilowattHours"]
                kinds = list(filter(amounts.get, ("withdrawn", "recalled", "frozen", "doubted")))
                fault = "frozen" if is_unlocated else kinds[-1]
                self.assertEqual((tone, headline.split()[-1]), ("state-faulty", fault), path)
                for kind in kinds if len(kinds) > 1 else ():
                    self.assertIn(f" {amounts[kind]:,} kWh {kind}", headline, path)
                self.assertEqual(self.page.locator("#state .badge.good").count(), 0, path)
            else:
                hides_attestors = statement["depth"] == "holdings" and statement["projects"][0]["attested"]
                self.assertEqual(tone, "state-open" if hides_attestors else "state-good", path)
            seen.add(headline)
        self.assertLessEqual({f"The proof holds{rest}" for rest in (
            "", ", but 3 of 7 kWh are withdrawn", ", but 2 of 8 kWh are frozen", ", but the energy is doubted",
            ", but does not show who attested the energy", ", but some of the energy may be frozen")}, seen)

    @pytest.mark.slow
    def test_forgeries_are_judged_as_elsewhere(self):
        """With founding documents of their own, which are dropped together with them."""
        made = [(name, step, forged_proofs.Maker(make()))
                for step, name, make in forged_proofs.NAMED + forged_histories.NAMED + forged_verified.NAMED
                + forged_disclosures.NAMED + forged_corrections.NAMED]
        files = [(name, step, maker.file(), maker.genesis) for name, step, maker in made]
        for number in range(int(os.environ.get("DREC_FORGERIES", "150")) // 3):
            forged = forged_proofs.by_chance(
                f"{SEED} page {number}", [*forged_proofs.BASES, *forged_verified.HISTORIES] if number % 3
                else forged_corrections.BASES)
            if forged is not None:
                files.append((number, "any", *forged))
        for name, step, raw, genesis in files:
            self.forget()
            self.drop(("genesis.json", genesis), ("proof.json", raw))
            path = self.path("forged genesis.json")
            with open(path, "wb") as file:
                file.write(genesis)
            report = self.agree(self.outcome(), self.told(raw, genesis=path), name)
            if step != "any":
                self.assertEqual(forged_proofs.failing(report), [] if step is None else [step], name)

    def test_more_can_be_demanded(self):
        note = self.checkpoint(self.json("node", "status"))
        path = self.write("earlier.note", note)
        raw = self.raw(SUBJECT, "--after-checkpoint", path)
        self.page.click("main summary")
        self.give("#checkpoint", self.file("earlier.note", note.encode()))
        self.agree(self.choose(raw), self.told(raw, "--min-checkpoint", path))
        other = note.replace("\n", "0\n", 2).replace("0\n", "\n", 1)
        self.give("#checkpoint", self.file("other.note", other.encode()))
        report = self.choose(raw, name="again.json")
        self.agree(report, self.told(raw, "--min-checkpoint", self.write("other.note", other)))
        self.assertFalse(report["holds"])
        self.give("#checkpoint")
        self.forget()
        self.page.fill("#witnesses", "50")
        self.page.dispatch_event("#witnesses", "change")
        self.outcome()
        report = self.choose(raw, name="witnesses.json")
        self.agree(report, self.told(raw, "--require-witness", "50"))
        self.assertFalse(report["holds"])
        self.assertIn("--require-witness 50", self.page.inner_text("#command"))

    def test_a_saved_copy_needs_no_node(self):
        with self.page.expect_download() as download:
            self.page.click("text=Save this page")
        saved = self.path("verify.html")
        download.value.save_as(saved)
        self.open("file://" + saved.replace(" ", "%20"), offline=True)
        self.asked.clear()
        self.assertFalse(self.page.is_visible("#ask"))
        with open(self.genesis, "rb") as file:
            genesis = file.read()
        self.page.set_input_files("#proof", self.file("one.json", self.valid))
        self.page.wait_for_selector("text=the genesis file is missing")
        self.drop(("genesis.json", genesis))
        self.agree(self.outcome(), self.told(self.valid))
        # Another network's document.
        other = json.dumps({**json.loads(genesis), "name": "other"}).encode()
        report = self.choose(self.valid, other, "two.json")
        self.assertEqual([line["step"] for line in report["steps"] if line["verdict"] == "fails"],
                         ["genesis"])
        # Blanks and the order of members are the writer's.
        pretty = json.dumps(dict(reversed(json.loads(genesis).items())), indent=3).encode()
        self.assertTrue(self.choose(self.valid, pretty, "three.json")["holds"])
        for text in (genesis.replace(b'"name"', b'"name":"x","name"', 1), b"", genesis + b"x",
                     genesis.replace(b"{", b'{"a":1.0,', 1)):
            self.assertFalse(self.choose(self.valid, text, f"{len(text)}.json")["holds"])
        self.assertEqual(self.asked, [])

    def english(self):
        """The words of a page in the pseudo-language that are not translated. The browser names the months."""
        text = self.page.evaluate(
            """() => {
              const main = document.querySelector("main").cloneNode(true);
              main.querySelectorAll("bdi, code, pre, noscript").forEach((one) => one.remove());
              main.querySelectorAll("*").forEach((one) => one.append(" "));
              return main.textContent;
            }""")
        return sorted(set(re.findall(r"\b[A-Z]?[a-z]{2,}\b", text)) - set(calendar.month_name))

    def test_a_saved_copy_keeps_its_language_and_its_report_stays_english(self):
        self.open("/verify?lang=en-XA")
        with self.page.expect_download() as download:
            self.page.click("a[download]")
        saved = self.path("translated.html")
        download.value.save_as(saved)
        self.open("file://" + saved.replace(" ", "%20"), offline=True)
        self.page.set_input_files("#genesis", self.genesis)
        for raw in self.valid, self.statement(), self.raw("A4"), self.raw("D1"), b"{}":
            self.judge(raw, raw != b"{}")
            self.assertEqual(self.english(), [])

    def test_a_switch_of_language_keeps_the_id_and_reaches_no_other_visitor(self):
        self.open(f"/verify?id={SUBJECT}")
        self.outcome()
        self.page.click("header summary")
        with self.page.expect_navigation():
            self.page.click("text=Français")
        self.assertTrue(self.outcome()["holds"])
        self.assertIn("mai 2022", self.page.inner_text("#sentence"))
        self.page.goto(f"{self.home}/verify")
        self.assertEqual(self.page.get_attribute("html", "lang"), "fr")
        for locale in "es-MX", "en-GB", "fr-SN", "es-ES":
            self.open(locale=locale)
            self.assertEqual(self.page.get_attribute("html", "lang"), locale[:2])

    def test_a_statement_is_taken_like_the_file_in_it(self):
        page = self.statement()
        self.assertTrue(self.judge(page, True)["inPage"])
        begin = page.index(OPENING)
        end = page.index(b"</script>", begin) + len(b"</script>")
        element = page[begin:end]
        for number, altered in enumerate([
                page + element, page + element.replace(b"<script", b"<SCRIPT"),
                page.replace(element, b""), page.replace(OPENING, OPENING + b"<"),
                page.replace(OPENING, OPENING + b"\n"), page[:end - 3], page + OPENING,
                page[:begin + 90] + bytes([page[begin + 90] ^ 1]) + page[begin + 91:]]):
            self.judge(altered, False, number)
        self.forget()
        self.drop(("statement.html", page))
        self.assertTrue(self.outcome()["holds"])

    def test_all_verifiers_pass_a_saved_statement_and_none_an_edited_one(self):
        genesis = pathlib.Path(self.genesis).read_bytes()

        def assert_verdict(page, verdict, name=""):
            report = self.judge(page, verdict != "invalid", name)
            self.assertEqual(report["verdict"], verdict, name)
            self.assertEqual(verify_proofs.Proof(page, genesis).run().verdict, verdict, name)

        # Far from UTC the page's script adds local times, which a browser saves with the page.
        reader = self.page.context.browser.new_page(timezone_id="Asia/Kolkata")
        self.addCleanup(reader.close)
        for language, entry in ("es", self.redemption), ("fr", self.harmful), ("en", self.redemption):
            page = self.statement(entry, language)
            reader.goto(f"{self.home}/redemptions/{entry}?lang={language}")
            self.assertIn("UTC+05:30", reader.content())
            for saved in page, reader.content().encode():
                assert_verdict(saved, "good", language)
            assert_verdict(next(forgeries(page))[1], "invalid", language)
        for saved in saved_copies(page):
            assert_verdict(saved, "good")
        assert_verdict(without_checksum(page), "invalid")
        # A proof without the history supports no devices and days, but still the time of the redemption.
        shallow = self.raw(f"#{self.redemption}", "--depth", "holdings").strip()
        swapped = re.sub(rb'(?s)(\+json">).*?(?=</script>)', lambda match: match[1] + shallow, page, count=1)
        swapped = forged(swapped, r'(.*)<script type="text/plain">.*?</script>', r"\1")
        assert_verdict(swapped, "invalid")
        for fact in "Generated by", "Period of generation":
            swapped = forged(swapped, f"<div><dt>{fact}.*?</div>", "")
        assert_verdict(swapped, "good")
        assert_verdict(forged(swapped, r"(Redeemed on.*?<time[^>]*>)", r"\g<1>1"), "invalid")
        for name, changed in forgeries(page):
            assert_verdict(changed, "invalid", name)
        assert_verdict(edited(page, "Download:", "Forward:"), "invalid", "words that only the checksum covers")
        self.assertEqual(self.page.inner_text("#state.state-failed h2"), "The statement does not hold")
        # No proof shows a suspension, but the page that was saved during it does.
        self.drec("device", "suspend", "D1", "--reason", "falseData", "--note", "Odd", *self.initiative)
        self.addCleanup(self.drec, "device", "reinstate", "D1", *self.initiative)
        assert_verdict(self.statement(), "faulty")
        self.assertIn("suspended device", self.page.inner_text("#state.state-faulty h2"))

    def test_a_statement_needs_its_qualifiers_and_its_redeemers_proved_name(self):
        key = self.path("energy.key")
        account = self.json("account", "register", "--kind", "buyer", "--name", "24 kWh Energy Ltd", "--country", "IND",
                            "--new-key", key, *self.initiative)["events"][0]["account"]
        self.device(self.developer, "three")
        self.submit("third.csv", "device,start,end,wh\nthree,2021-05-01T06:00:00Z,2021-05-01T16:00:00Z,3000\n")
        self.drec("transfer", "DREC101-2021-1..3", "--to", account, *self.developer)
        genesis, other = pathlib.Path(self.genesis).read_bytes(), base64.b64encode(self.raw("A3")).decode()
        for serial, (language, location, year) in enumerate(
                [("en", "DEU", "2021"), ("es", "KEN", "2022"), ("fr", "DEU", "2022")], 1):
            entry = self.json("redeem", f"DREC101-2021-{serial}", "--beneficiary", "Acme", "--location", location,
                              "--purpose", "9 MWh", "--year", year, "--vintage", "2021", "--key", key,
                              "--account", account)["entry"]
            page = self.statement(entry, language)
            own = r"<bdi>24 kWh Energy Ltd</bdi>"
            for name, saved in [
                    ("genuine", page), ("no qualifier", forged(page, r'(class="lead">.*?\)\.) [^<]*', r"\1")),
                    ("no agent", forged(page, own + ", [^<]*", "")),
                    ("another agent", forged(page, f"{own}(.*){own}", r"<bdi>Buyer</bdi>\1<bdi>Buyer</bdi>")),
                    ("another account's proof", forged(page, r'(?<="text/plain">)[^<]*', other)),
                    ("no proof of the name", forged(page, r'<script type="text/plain">.*?</script>', ""))]:
                verdict = "good" if saved == page else "invalid"
                self.assertEqual(self.judge(saved, saved == page, name)["verdict"], verdict, name)
                self.assertEqual(verify_proofs.Proof(saved, genesis).run().verdict, verdict, name)

    def drop(self, *files):
        """Drops files, each a name and its bytes, all at once."""
        self.page.evaluate(
            """(files) => {
              const transfer = new DataTransfer();
              for (const [name, text] of files) {
                const bytes = Uint8Array.from(atob(text), (one) => one.charCodeAt(0));
                transfer.items.add(new File([bytes], name));
              }
              document.body.dispatchEvent(new DragEvent(
                "drop", { dataTransfer: transfer, bubbles: true, cancelable: true }));
            }""", [[name, base64.b64encode(raw).decode()] for name, raw in files])

    def test_nothing_is_said_to_hold_without_cryptography(self):
        self.context.add_init_script(
            "Object.defineProperty(crypto, 'subtle', { value: undefined })")
        self.page.goto(f"{self.home}/verify?id={SUBJECT}")
        self.page.wait_for_selector("text=Nothing was checked")
        self.assertEqual(self.page.inner_text("#result"), "")

    def test_what_cannot_be_fetched_is_told(self):
        for id, text in (("DREC101-2022-999", "nothing under that id"), ("x", "That is not the id"),
                         ("../genesis", "That is not the id"), ("#0", "nothing under that id")):
            self.page.fill("#id", id)
            self.page.press("#id", "Enter")
            self.page.wait_for_selector(f"text={text}")
            self.assertEqual(self.page.inner_text("#result"), "")

    def test_signatures_are_judged_as_everywhere(self):
        vectors = list(signature_vectors.vectors())
        self.assertGreater(len(vectors), 90)
        with open(os.path.join(ROOT, "Sources", "Web", "Explorer", "BrowserVerifier", "bytes.js"),
                  encoding="utf-8") as file:
            module = file.read()
        blank = f"{self.home}/blank"
        self.page.route(blank, lambda route: route.fulfill(
            content_type="text/html",
            body=f"<script type=module>{module}\nwindow.isSigned = isSigned;"
                 "window.fromHex = fromHex;</script>"))
        self.page.goto(blank)
        judged = self.page.evaluate(
            "all => Promise.all(all.map(parts => isSigned(...parts.map(fromHex))))",
            [[signature.hex(), key.hex(), message.hex()]
             for _, key, message, signature, _ in vectors])
        for verdict, (name, *_, valid) in zip(judged, vectors):
            self.assertEqual(verdict, valid, name)

    def test_the_policy_lets_nothing_else_run(self):
        answer = self.page.goto(f"{self.home}/verify")
        policy = answer.headers["content-security-policy"]
        for part in ("default-src 'none'", "script-src 'sha256-", "connect-src 'self'",
                     "frame-ancestors 'none'"):
            self.assertIn(part, policy)
        self.assertNotIn("unsafe", policy)
        with self.assertRaises(playwright.sync_api.Error):
            self.page.evaluate("fetch('http://127.0.0.1:9/')")
        self.page.evaluate(
            """() => {
              const script = document.createElement("script");
              try { script.textContent = "document.title = 'harm'"; } catch { return; }
              document.body.append(script);
            }""")
        self.assertNotEqual(self.page.title(), "harm")

    @pytest.mark.slow
    def test_everybody_can_use_it(self):
        broken = json.loads(self.valid)
        broken["reads"].pop()
        shapes = [(390, "dark"), (1280, "light")]
        if PICTURES:
            shapes += [(390, "light"), (1280, "dark")]
        for width, scheme in shapes:
            # axe's own script would be refused by the page's policy.
            self.open(viewport={"width": width, "height": 800}, color_scheme=scheme,
                      bypass_csp=True)
            self.page.click("main summary")
            for name, raw in (("empty", None), ("holds", self.valid),
                              ("fails", sealed(broken)), ("unreadable", b"{}")):
                if raw is not None:
                    self.choose(raw, name=f"{name}.json")
                found = Axe().run(self.page).response["violations"]
                self.assertEqual(found, [], (width, scheme, name))
                self.assertLessEqual(
                    self.page.evaluate("document.documentElement.scrollWidth"), width)
                if PICTURES:
                    self.page.screenshot(full_page=True, path=os.path.join(
                        PICTURES, f"verify-{name}-{width}-{scheme}.png"))
