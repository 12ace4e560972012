"""An auditor draws, visits and publishes; drec and the reference verifier compute the same from an archive."""

import json
import pathlib

import pytest
import verify_inspections
from harness import processes
from harness.claims import ClaimNetwork, hours, nairobi
from harness.portal_client import Client
from harness.proxy import Proxy
from harness.running_network import REFUSED
from harness.settings import DREC

DAY_MINUTES = 1440
JUNE = ("--from", "2026-06-01", "--until", "2026-07-01")


class InspectionTests(ClaimNetwork):
    def submit_days(self, name, first_day, values):
        """Returns the entry."""
        lines = hours(name, f"{first_day}T00:00Z", values, DAY_MINUTES)
        self.drec("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + lines), *self.owner)
        return str(self.get(f"/v1/transactions?account={self.owner[3]}")["items"][0]["entry"])

    def draw(self, *options):
        return str(self.json("inspection", "draw", *JUNE, *options, *self.auditor)["number"])

    def visits(self, inspection):
        lines = self.drec("inspection", "visits", inspection, "--json", *self.auditor).stdout.splitlines()
        return {visit["device"]: visit for visit in map(json.loads, lines)}

    def record(self, inspection, device, outcome, *options, **expected):
        self.drec("inspection", "record", inspection, "--device", device, "--outcome", outcome, *options,
                  *self.auditor, **expected)

    def published(self, inspection):
        """The node's result, which both verifiers must compute from the archive."""
        self.drec("inspection", "publish", inspection, "--yes", *self.auditor)
        shown = self.get(f"/v1/inspections/{inspection}")
        expected = {name: shown[name] for name in ("entry", "frameWattHours", "estimatePpm", "atMostPpm")}
        archive = self.path("archive")
        self.drec("export", archive, "--tables", "--no-proofs")
        checked = json.loads(processes.run([DREC, "verify", archive, "--genesis", str(self.genesis), "--json"]).stdout)
        self.assertEqual(checked["inspections"][-1], {**expected, "holds": True})
        self.assertEqual(verify_inspections.inspections(pathlib.Path(archive)), checked["inspections"])
        status, sample = self.resolve(shown)
        self.assertEqual((status, sample["frameWattHours"]), (200, shown["frameWattHours"]))
        self.assertEqual(sum(device["draws"] for device in sample["devices"]), shown["plan"]["draws"])
        for wrong in {"start": "2026-06-01T25:00:00Z"}, {"producer": "D1"}, {"ranges": ["all"]}, {"draws": 2**32 + 1}:
            self.assertEqual(self.resolve(shown, **wrong)[0], 400, wrong)
        return shown

    def resolve(self, shown, **changes):
        query = {"plan": shown["plan"] | changes, "before": shown["entry"], "seed": shown["seed"]}
        status, _, text = Client(self.network.member).ask(
            "POST", "/v1/samples/resolve", body=json.dumps(query), headers={"Content-Type": "application/json"})
        return status, json.loads(text)

    def page(self, drecs):
        return self.network.get(f"/drecs/{drecs}")[1].decode()

    @pytest.mark.slow
    def test_the_frame_is_the_energy_of_the_period_at_the_draw(self):
        roof, shed, ghost = (self.plant(name) for name in ("roof", "shed", "ghost"))
        self.submit_days("roof", "2026-05-31", [7_000, 30_000, 30_000])
        wrong = self.submit_days("roof", "2026-06-03", [9_000])
        late = self.submit_days("shed", "2026-06-01", [20_000])
        self.submit_days("ghost", "2026-06-01", [20_000])
        self.drec("readings", "withdraw", wrong, "--yes", *self.owner)
        series = f"DREC{self.get(f'/v1/projects?owner={self.owner[3]}')['items'][0]['series'][0]['id']}"
        self.assertIn("No inspection covers this energy", self.page(f"{series}-8"))

        options = ("--producer", self.owner[3], "--draws", "200")
        inspection = self.draw(*options)
        self.assertEqual(self.draw(*options), inspection)
        self.assertHas(self.get(f"/v1/inspections/{inspection}"), status="open", plan=None, atMostPpm=None)
        self.drec("inspection", "visits", inspection, *self.owner, code=REFUSED, says="secret until it is published")
        drawn = self.visits(inspection)
        self.assertEqual({device: visit["wattHours"] for device, visit in drawn.items()},
                         {roof: 60_000, shed: 20_000, ghost: 20_000})

        self.drec("readings", "withdraw", late, "--yes", *self.owner)
        self.submit_days("roof", "2026-06-10", [5_000])
        self.network.kill()
        self.network.start()
        self.assertEqual(self.visits(inspection), drawn)

        self.drec("inspection", "publish", inspection, "--yes", *self.auditor, code=REFUSED, says="at least one visit")
        self.record(inspection, "D999999", "confirmed", code=REFUSED, says="from the list of visits")
        self.record(inspection, shed, "smaller", code=REFUSED, says="--supported")
        self.record(inspection, shed, "smaller", "--supported", "20", code=REFUSED, says="--supported")
        self.record(inspection, shed, "smaller", "--supported", "15", "--note", "One string is dead")
        self.assertEqual(self.visits(inspection)[shed]["supportedWattHours"], 15_000)
        self.record(inspection, roof, "fine", code=REFUSED, says="unreachable")
        self.record(inspection, roof, "confirmed", says="Visits left: 1")
        result = self.published(inspection)
        false_quarters = 4 * drawn[ghost]["draws"] + drawn[shed]["draws"]
        self.assertHas(result, frameWattHours=100_000, estimatePpm=false_quarters * 1_000_000 // (4 * 200))
        self.drec("inspection", "publish", inspection, "--yes", *self.auditor, code=REFUSED, says="already published")
        self.drec("inspection", "list", says=f"published  {self.auditor[3]}  {result['drawn']}  Energy that")

        self.assertIn("is overstated", self.page(f"{series}-8"))
        self.assertIn("It covers 2", self.page(f"{series}-6..9"))
        for outside in (7, 117):
            self.assertIn("No inspection covers this energy", self.page(f"{series}-{outside}"))

    def test_a_buyer_has_its_own_certificates_inspected(self):
        roof, _ = (self.plant(name) for name in ("roof", "shed"))
        self.submit_days("roof", "2026-06-01", [30_000])
        self.submit_days("shed", "2026-06-01", [30_000])
        self.holder = self.account("buyer")
        self.drec("transfer", "12kWh", "--to", self.holder[3], "--yes", *self.owner)
        self.claim(nairobi(10_000))
        inspection = self.draw("--buyer", self.holder[3], "--draws", "59")
        self.assertHas(self.visits(inspection)[roof], draws=59, wattHours=30_000)
        self.record(inspection, roof, "confirmed")
        self.assertHas(self.published(inspection), frameWattHours=12_000, estimatePpm=0, atMostPpm=49_508)
        self.drec("claim", "report", self.directory, says="drew from 12 kWh, of which 10 kWh are in this report")

    def test_an_archive_with_a_false_sample_holds_but_is_not_good(self):
        def overstated(path, data):
            if path != "/v1/samples/resolve":
                return data
            sample = json.loads(data)
            return json.dumps(sample | {"frameWattHours": sample["frameWattHours"] + 1_000}).encode()

        roof = self.plant("roof")
        self.submit_days("roof", "2026-06-01", [30_000])
        inspection = self.draw("--producer", self.owner[3], "--draws", "10")
        self.record(inspection, roof, "confirmed")
        with Proxy(self.network.member, rewrites=overstated) as proxy:
            self.drec("inspection", "publish", inspection, "--yes", *self.auditor, "--member", proxy.url)
        self.drec("export", self.path("archive"), "--tables", "--no-proofs")
        checked = self.verified(self.path("archive"), "--genesis", str(self.genesis))
        self.assertEqual((checked["verdict"], checked["inspections"][-1]["holds"]), ("faulty", False))

    def test_impossible_draws_are_refused_before_anything_is_signed(self):
        size = self.get("/v1/status")["logSize"]
        for options, who, cause in (
                (("--producer", self.owner[3]), self.auditor, "No energy was issued"),
                (("--producer", self.owner[3]), self.initiative, "not independent"),
                (("--buyer", self.owner[3]), self.auditor, "no certificates of that period"),
                (("--draws", "1001"), self.auditor, "from 1 to 1"),
                (("--deadline", "2099-01-01"), self.auditor, "within the next 179 days"),
                ((), self.owner, "Only a reviewer")):
            self.drec("inspection", "draw", *JUNE, *options, *who, code=REFUSED, says=cause)
        self.assertEqual(self.get("/v1/status")["logSize"], size)
