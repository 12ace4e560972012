"""Reports and their proofs on the verification page: the display, invalid files, and its ZIP reader."""

import base64
import calendar
import hashlib
import io
import json
import os
import pathlib
import random
import re
import unittest
import zipfile

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import sync_playwright

import pytest
import proof_pieces
import verify_report
from harness.browser_reports import choose_file
from harness.claims import WHOLE_DAY, ClaimNetwork, hours, nairobi
from harness.forged_reports import unrecorded
from harness.processes import PATIENCE
from harness.settings import CHROMIUM, RELEASED, ROOT, SEED

PICTURES = os.environ.get("DREC_SCREENSHOTS", "")
SCRIPTS = pathlib.Path(ROOT, "Sources", "Web", "Explorer", "BrowserVerifier")
MARKUP = "<img src=x> & {{claim}} $& Ltd"
STEPS = ["archive", "claim", "proofs", "figures"]
CONSUMPTION = (hours("Nairobi,KEN", "2026-06-01T00:00Z", [0] * 6 + [2000] * 6 + [0] * 12)
               + f"Berlin,DEU,{WHOLE_DAY},10000\n")
# Returns each ZIP's members in hexadecimal, or the reason for refusing it. Any other error fails the test.
UNZIP = """async (all) => {
  const { Refused, fromHex, hex } = await import("./bytes.js");
  const { memberBytes, readZip } = await import("./zip.js");
  return Promise.all(all.map(async (text) => {
    try {
      const files = {};
      for (const [name, member] of await readZip(new Blob([fromHex(text)]))) {
        files[name] = hex(await memberBytes(member));
      }
      return files;
    } catch (error) {
      if (error instanceof Refused) return error.message;
      throw error;
    }
  }));
}"""


class Pipe(io.BytesIO):
    """Makes zipfile write each member's sizes after its data."""

    def seek(self, *_):
        raise OSError


def zipped(files, method=zipfile.ZIP_DEFLATED, target=io.BytesIO, comment=b""):
    """A ZIP of the files that are not None."""
    output = target()
    with zipfile.ZipFile(output, "w") as archive:
        archive.comment = comment
        for name, content in files.items():
            if content is not None:
                archive.writestr(zipfile.ZipInfo(name), content, method)
    return output.getvalue()


def mutated(raw, chance):
    at = chance.randrange(len(raw))
    length, replacement = chance.choice([
        (1, bytes([raw[at] ^ 1 << chance.randrange(8)])), (1, chance.randbytes(1)), (4, b"\xff" * 4), (2, bytes(2)),
        (chance.randrange(1, 60), b""), (0, raw[chance.randrange(len(raw)):][:60])])
    return raw[:at] + replacement + raw[at + length:]


def resealed(proof):
    proof = {name: value for name, value in proof.items() if name != "sha256"}
    seal = base64.b64encode(proof_pieces.H(proof_pieces.canonical(proof))).decode()
    return proof_pieces.canonical({**proof, "sha256": seal})


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class ReportPageTests(ClaimNetwork):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        buyer = cls()
        buyer.setUp()
        buyer.beneficiary = MARKUP
        buyer.school()
        policy = buyer.policy(markets=[["KEN", "UGA"]])
        cls.figures, cls.valid = buyer.claim(CONSUMPTION, *policy), buyer.files
        cls.home = f"http://127.0.0.1:{cls.network.public}"
        driver = cls.enterClassContext(sync_playwright())
        cls.browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])

    def open(self, language="en", **options):
        """Opens a saved copy of the page, offline, and chooses the genesis file."""
        saved = pathlib.Path(self.path("verify.html"))
        saved.write_bytes(self.network.get(f"/verify?lang={language}")[1])
        self.page = self.enterContext(self.browser.new_page(offline=True, **options))
        self.page.set_default_timeout(1_000 * PATIENCE)
        self.page.goto(saved.as_uri())
        self.page.set_input_files("#genesis", self.genesis)

    def choose(self, raw, name="acme.zip"):
        pathlib.Path(self.path(name)).write_bytes(raw)
        return choose_file(self.page, self.path(name))

    def texts(self, selector):
        return [" ".join(text.split()) for text in self.page.locator(selector).all_inner_texts()]

    def with_modules(self, script, inputs):
        """Runs a script that imports the page's modules from the source tree."""
        page = self.enterContext(self.browser.new_page())
        page.route("**/blank", lambda route: route.fulfill(content_type="text/html", body=""))
        page.route("**/*.js", lambda route: route.fulfill(path=SCRIPTS / route.request.url.rpartition("/")[2]))
        page.goto(f"{self.home}/blank")
        return page.evaluate(script, [raw.hex() for raw in inputs])

    def test_a_report_shows_its_figures_with_their_basis_and_names_as_text(self):
        self.open()
        self.assertEqual(self.choose(zipped(self.valid))["report"], self.figures)
        self.assertEqual(self.texts(".state-good h2"), ["The report holds"])
        self.assertIn(f"{MARKUP} for 1 June 2026 to 1 June 2026", self.page.inner_text("#sentence"))
        self.assertEqual(self.page.locator("main img").count(), 0)
        self.assertEqual(self.texts("#figures div"), [
            "Consumption 0.022 MWh Declared", "Redeemed within the policy 0.012 MWh Proved", "Gap 0.01 MWh Computed",
            "Annual match 54.5% Computed", "Hourly score 38.6% Computed",
            "Location-based emissions 0.004439 t CO₂e Computed", "Market-based emissions 0.003421 t CO₂e Computed",
            "Devices 1 Proved"])
        self.assertCountEqual(self.texts("tbody tr"), [
            "Kenya 0.012 MWh 0.012 MWh 0 MWh 100.0% 70.8%", "Germany 0.01 MWh 0 MWh 0.01 MWh 0.0% 0.0%"])
        shown = self.page.inner_text("main")
        for text in (self.figures["claim"], f"as of block {self.figures['firstBlock']},", "have no hours",
                     "one market: Kenya, Uganda.", "drec verify acme.zip --genesis genesis.json"):
            self.assertIn(text, shown)
        self.assertNotIn("complian", shown.lower())

    def test_a_report_of_the_first_format_keeps_its_figures_in_every_verifier(self):
        saved, genesis = RELEASED / "report-0.10.0.zip", RELEASED / "report-0.10.0.genesis.json"
        self.open()
        self.page.set_input_files("#genesis", genesis)
        with saved.open("rb") as file:
            report = verify_report.verify(file, genesis.read_bytes())["report"]
        # The second format would count neither its yearly reading by the month, nor its contribution.
        self.assertEqual((report["format"], report["total"]["monthly"]), (1, 3_500_000))
        self.assertEqual(choose_file(self.page, saved)["report"], report)
        self.assertEqual(self.json("verify", str(saved), "--genesis", str(genesis))["report"], report)

    def test_a_report_is_out_of_date_exactly_when_todays_proofs_give_another(self):
        project, device = self.project("EAC", "--grid-connection", "captive")
        self.issued(self.readings("EAC", june=2_000_000))
        eacs = f"EAC{project}-2025-1..2"
        self.drec("registry", "request", eacs, "--programme", "3", *self.owner)
        self.anchor(eacs, 7001)
        self.claim("Newark,USA,2025-01-01,2026-01-01,2000000\n", period=("--year", "2025"))
        file = self.directory + ".zip"
        self.page = self.enterContext(self.browser.new_page())
        self.page.goto(f"{self.home}/verify")

        def assert_verdict(verdict):
            self.assertEqual(self.verified(file, "--genesis", self.genesis, "--online", self.home)["verdict"], verdict)
            self.assertEqual(choose_file(self.page, file)["verdict"], verdict)

        self.drec("device", "update", device, "--capacity-kw", "151", *self.owner)
        assert_verdict("good")
        # A node cuts a part that has grown too large, and is asked for the rest.
        self.page.route("**/v1/proofs/DREC*-1..2000", lambda route: route.continue_(url=route.request.url[:-1]))
        with self.page.expect_request("**-201..2000"):
            assert_verdict("good")
        self.drec("registry", "retired", eacs, "--id", "R-9", "--on", "2026-01-15", "--document", self.programmes,
                  *self.registrar)
        assert_verdict("outOfDate")

    @pytest.mark.slow
    def test_caveats_come_first_and_each_outcome_is_accessible(self):
        self.redeem_by_hand(f"{self.school()}-1")
        earlier = self.claim(nairobi(3000))["claim"]
        self.claim(hours("Mombasa,KEN", "2026-06-01T06:00Z", [2000] * 3))
        caveats = unrecorded(self.files, self.genesis.read_bytes())
        for width, scheme in [(390, "dark"), (1280, "light")] + [(390, "light"), (1280, "dark")] * bool(PICTURES):
            self.open(viewport={"width": width, "height": 800}, color_scheme=scheme, bypass_csp=True)
            for name, files in ("fails", {**self.valid, "x" * 300: b""}), ("caveats", caveats):
                self.choose(zipped(files))
                if PICTURES:
                    self.page.screenshot(full_page=True, path=f"{PICTURES}/verify-report-{name}-{width}-{scheme}.png")
                self.assertEqual(Axe().run(self.page).response["violations"], [])
                self.assertLessEqual(self.page.evaluate("document.documentElement.scrollWidth"), width)
        self.assertEqual(self.texts(".state-open h2"), ["The report holds, with caveats"])
        self.assertRegex("\n".join(self.texts("#caveats li")),
                         f"^Incomplete: .*\n0.001 MWh .* not bound .*\nRestated: .* {earlier}.$")

    def test_an_invalid_report_shows_the_step_and_the_reason_but_no_figures(self):
        self.open()
        table, energy = self.valid["hours.csv"], self.valid["proofs/energy-1.json"]
        for step, reason, changes in [
            ("archive", "cdp.csv is missing", {"cdp.csv": None}),
            ("archive", f"unexpected file: {MARKUP}", {MARKUP: b""}),
            ("archive", "unexpected file: proofs/energy-3.json", {"proofs/energy-3.json": energy}),
            ("archive", "is too large", {"proofs/energy-1.json": bytes(2**24 + 1)}),
            ("claim", "claim.json: not in canonical form", {"claim.json": self.valid["claim.json"] + b"\n"}),
            ("claim", "the claim does not name", {"restated/other.json": b""}),
            ("proofs", "not those of claim.json", {"claim.json": self.valid["claim.json"].replace(b"Berlin", b"Bonn")}),
            ("proofs", "do not follow", {"proofs/energy-2.json": energy, "hours.csv": b""}),
            ("figures", "in line 2", {"hours.csv": table.replace(b",1500,", b",1501,", 1)}),
            ("figures", "hours.csv differs", {"hours.csv": table[:-1]}),
            ("figures", "hours.csv differs", {"hours.csv": table + b"\n"}),
        ]:
            self.choose(zipped({**self.valid, **changes}))
            at = STEPS.index(step)
            self.assertEqual(self.texts(".checks .verdict"), ["holds"] * at + ["fails"] + ["not checked"] * (3 - at))
            self.assertIn(reason, self.page.inner_text("#state"))
            self.assertEqual(self.page.locator("#figures, main img").count(), 0)
        for raw in b"", b"<html>Log in</html>", zipped(self.valid)[:-1]:
            self.assertIn("not a ZIP file", self.choose(raw)["reason"])

    def test_the_genesis_file_and_the_cosignatures_apply_to_each_proof(self):
        self.open()
        other = json.dumps({**json.loads(self.genesis.read_text()), "name": "other"})
        self.page.set_input_files("#genesis", self.write("other.json", other))
        self.assertIn("step genesis fails", self.choose(zipped(self.valid))["reason"])
        self.open()
        self.page.click("main summary")
        self.page.fill("#witnesses", "2")
        self.assertIn("step witnesses fails", self.choose(zipped(self.valid))["reason"])

    def test_a_dropped_report_is_recognised_by_its_content_and_shows_progress(self):
        self.open()
        self.page.evaluate("""(bytes) => {
          window.fractions = [];
          new MutationObserver(([{ target }]) => fractions.push(target.value))
            .observe(document.getElementById("state"), { subtree: true, attributeFilter: ["value"] });
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([Uint8Array.from(bytes)], "download"));
          dispatchEvent(new DragEvent("drop", { dataTransfer }));
        }""", list(zipped(self.valid)))
        self.page.wait_for_selector("#state[class^=state-]")
        self.assertEqual(self.texts("#state h2"), ["The report holds"])
        fractions = self.page.evaluate("fractions")
        self.assertEqual(fractions, sorted(fractions))
        self.assertEqual((round(fractions[0]), fractions[-1]), (0, 1))

    @pytest.mark.slow
    def test_the_language_changes_the_display_but_not_the_verdict(self):
        self.open("fr")
        self.assertTrue(self.choose(zipped(self.valid))["holds"])
        self.assertEqual(self.texts("#figures b")[0], "0,022 MWh")
        self.open("en-XA")
        for raw in zipped(self.valid), zipped({}), self.valid["proofs/devices-1.json"]:
            self.choose(raw, "chosen")
            self.page.eval_on_selector_all("bdi, code", "all => all.forEach(one => one.remove())")
            words = re.findall(r"\b[A-Z]?[a-z]{2,}\b", self.page.inner_text("main"))
            self.assertLessEqual(set(words), set(calendar.month_name))

    def agree(self, raw):
        """Checks that drec gives a proof the page's verdicts, and returns whether it holds."""
        ours = self.choose(raw, "part.json")
        theirs = self.verified(self.path("part.json"), "--genesis", str(self.genesis))
        self.assertEqual(ours["verdict"], theirs["verdict"])
        self.assertEqual(*([line["verdict"] for line in one["steps"]] for one in (ours, theirs)), ours["steps"])
        self.assertEqual(ours["statement"], theirs["statement"])
        return ours["holds"]

    def test_a_single_part_is_shown(self):
        self.open()
        self.assertTrue(self.agree(self.valid["proofs/energy-1.json"]))
        self.assertIn("12 kWh from 1 device, generated on 1 June 2026", self.page.inner_text("#sentence"))
        self.assertIn("no earlier owners", self.page.inner_text("#result"))
        self.assertTrue(self.agree(self.valid["proofs/devices-1.json"]))
        self.assertIn("These devices are registered: D1.", self.page.inner_text("#sentence"))
        self.page.click("#proves summary")
        self.assertIn("Rooftop Kenya 10,000 W 14 June 2021", self.texts("tbody tr")[0])

    def test_a_changed_part_fails_in_the_same_step_as_in_drec(self):
        self.open()
        energy, devices = (json.loads(self.valid[f"proofs/{kind}-1.json"]) for kind in ("energy", "devices"))
        [group] = energy["reads"]
        changed = [{**energy, "reads": reads} for reads in ([], [group, group], [{**group, "entry": 0}])]
        for name in "placements", "records", "placementHashes", "recordHashes":
            raw = base64.b64decode(group[name])
            # The eighth byte is in a record's device, which only the root protects.
            for other in raw + bytes(32), raw[:7] + b"\x01" + raw[8:]:
                changed.append({**energy, "reads": [{**group, name: base64.b64encode(other).decode()}]})
        changed += [{**devices, "subject": {"kind": "devices", "id": text}}
                    for text in ("D1..D1", "D1,D2", "D1,D3", "D1..D10000", "D1..D10001")]
        changed += [{**devices, "state": energy["state"][:1] + devices["state"]},
                    {**devices, "state": devices["state"] + energy["state"][-1:]},
                    {**devices, "mediaType": devices["mediaType"].replace("8", "7")},
                    {**energy, "subject": {**energy["subject"], "depth": "holdings"}}]
        for proof in changed:
            self.assertFalse(self.agree(resealed(proof)), proof)

    def test_a_damaged_zip_is_refused_or_gives_the_original_files(self):
        chance = random.Random(SEED)
        files = {"empty": b"", "folder/text": b"a line\n" * 40, "noise": chance.randbytes(40)}
        expected = {name: content.hex() for name, content in files.items()}
        valid = [zipped(files), zipped({"folder/": b"", **files}, zipfile.ZIP_STORED),
                 zipped(files, target=Pipe, comment=b"a comment")]
        self.assertEqual(self.with_modules(UNZIP, valid), [expected] * 3)
        damaged = [mutated(chance.choice(valid), chance) for _ in range(600)]
        results = self.with_modules(UNZIP, damaged)
        for raw, result in zip(damaged, results, strict=True):
            # A name that now ends in a slash is ignored.
            self.assertTrue(isinstance(result, str) or result.items() <= expected.items(), (raw.hex(), result))
        self.assertIn(expected, results)
        self.assertIn("noise is damaged", results)

    def test_large_members_are_read_and_ambiguous_ones_refused(self):
        noise = random.Random(SEED).randbytes(2**20 + 1)
        pair = zipped({"one": b"1", "two": b"2"})
        large, *refused = self.with_modules(UNZIP, [
            zipped({"noise": noise}), pair.replace(b"two", b"one"), pair.replace(b"two", b"one", 1),
            zipped({"one": b"1"}, zipfile.ZIP_BZIP2)])
        self.assertTrue(large == {"noise": noise.hex()})
        self.assertEqual(refused, [
            "one is in the ZIP twice", "two does not match the ZIP's directory", "one is neither stored nor deflated"])

    def test_short_hashes_of_every_length_are_sha256(self):
        chance = random.Random(SEED)
        messages = [chance.randbytes(length) for length in chance.sample(range(120), 120)]
        found = self.with_modules("""async (all) => {
          const { fromHex, hex } = await import("./bytes.js");
          const { shortHash } = await import("./sha256.js");
          return all.map(fromHex).map((bytes) => hex(shortHash(bytes.subarray(0, 1), bytes.subarray(1))));
        }""", messages)
        self.assertEqual(found, [hashlib.sha256(message).hexdigest() for message in messages])
