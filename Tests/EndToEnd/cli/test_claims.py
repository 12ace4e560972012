"""Claims from the consumption file to the report: the worked example, times, markets, and emission factors."""

import datetime
import hashlib
import itertools
import json
import pathlib
import sys
import zoneinfo

import pytest

import verify_report
from harness import processes
from harness.claims import COLUMNS, WHOLE_DAY, ClaimNetwork, hours, nairobi, serials
from harness.forged_reports import unrecorded, zipped
from harness.running_network import FAILED, REFUSED
from harness.settings import DREC

HOUR = datetime.timedelta(hours=1)
EXAMPLE = ("Nairobi,KEN,2026-06-01T00:00:00Z,2026-06-01T06:00:00Z,0\n"
           + hours("Nairobi,KEN", "2026-06-01T06:00Z", [2000] * 5)
           + "Nairobi,KEN,2026-06-01T11:00:00Z,2026-06-01T18:00:00Z,0\n"
           + hours("Nairobi,KEN", "2026-06-01T18:00Z", [2000])
           + f"Nairobi,KEN,2026-06-01T19:00:00Z,2026-06-02T00:00:00Z,0\nBerlin,DEU,{WHOLE_DAY},10000\n")


class ClaimTests(ClaimNetwork):
    def example(self):
        """1 to 5 are from a mini-grid, 6 to 8 from an old roof, and 9 to 26 from a school."""
        self.plant("minigrid", "--device-type", "Mini Grid", "--off-taker", "Off-Grid Community", grid=False)
        self.plant("old", "--commissioned", "2009-03-01", "--off-taker", "Commercial")
        self.generate(f"minigrid,{WHOLE_DAY},5000\nold,{WHOLE_DAY},3000\n")
        return self.school()

    def test_a_report_is_written_beside_its_folder_however_that_is_named(self):
        self.school()
        self.claim(nairobi(2000))
        folder = pathlib.Path(self.directory)
        report = pathlib.Path(f"{folder}.zip")
        sibling = folder.with_name("elsewhere")
        sibling.mkdir()
        (folder / "inner").mkdir()
        for start, path in (
            (sibling, f"../{folder.name}"), (sibling, f"../../{folder.parent.name}/{folder.name}/"),
            (folder, "."), (folder / "inner", ".."),
        ):
            report.unlink()
            done = processes.run([DREC, "claim", "report", path], cwd=start, env=self.network.environment())
            self.assertEqual((done.returncode, report.exists()), (0, True), path + done.stderr)

    def test_monthly_bills_stay_in_their_months_through_summer_time(self):
        bills = {month: 1_000_000 + month % 3 * 500_000 for month in range(1, 13)}
        lines = "".join(f"Berlin,DEU,2025-{month:02},{energy}\n" for month, energy in bills.items())
        for zone in ("Europe/Berlin", "Australia/Sydney"):
            plan = self.plan(lines, "--time-zone", zone, period=("--year", "2025"), columns="site,country,month,wh")
            [market] = plan["forecast"]["markets"]
            self.assertEqual([month["demand"] for month in market["months"]], list(bills.values()), zone)

    def test_hours_stay_in_their_months_through_summer_time(self):
        self.plant("roof", country="DEU")
        self.generate(hours("roof", "2026-04-01T09:00Z", [2000]))
        lines = hours("Berlin,DEU", "2026-03-31T23:00+02:00", [1000, 2000, 4000])
        for text in lines, lines.replace("+02:00", ""):
            plan = self.plan(text, "--time-zone", "Europe/Berlin", period=("--year", "2026"))
            self.assertEqual([month["demand"] for month in plan["forecast"]["markets"][0]["months"][2:4]], [1000, 6000])
        self.claim(lines, "--time-zone", "Europe/Berlin", period=("--year", "2026"))

    def test_a_unit_that_contradicts_the_file_is_to_be_left_out(self):
        self.refused(*self.planning(nairobi(2000), "--unit", "MWh"), says="Leave out --unit.")

    def test_the_worked_example_is_right_to_the_gram(self):
        series = self.example()
        self.holder = self.buyer
        self.drec("transfer", f"{series}-1..26", "--to", "A3", *self.owner)
        self.refused(*self.planning(EXAMPLE, "--policy", "hourly"), code=0, says=(
            "70.8 %", "optimal", "daytime load", "3 kWh of your certificates are from devices that are too old",
            "5 kWh of your certificates are from devices off the grid"))
        self.refused("claim", "report", self.directory, says="Nothing is redeemed")
        report = self.claim(EXAMPLE, "--policy", "hourly")
        [redemption] = self.redemptions()
        self.assertEqual(serials([redemption]), ["9..13", "16..17", "22..26"])
        self.assertRegex(redemption["purpose"], f"claim:{hashlib.sha256(self.files['claim.json']).hexdigest()}$")
        markets = {market["name"]: market for market in report["markets"]}
        self.assertHas(markets["Kenya (KEN)"]["figures"], consumed=12_000, matchedShare=1000, hourly=8500,
                       hourlyShare=708, gap=0, locationBased=1018, marketBased=0, marketBasedHourly=297)
        self.assertEqual(markets["Kenya (KEN)"]["levels"], "000000344420000000000000")
        self.assertHas(markets["Germany (DEU)"]["figures"], gap=10_000, withoutHours=10_000, locationBased=3421,
                       marketBased=3421, marketBasedHourly=3421)
        self.assertHas(report["total"], matchedShare=545, hourlyShare=386, locationBased=4439, marketBasedHourly=3718)
        self.assertHas(report, avoided=5544, eligible=12_000, contribution=0, unbound=0, devices=1, incomplete=False,
                       fallback=True)
        self.assertEqual(self.table("match.csv", "eligible_wh", "matched_wh"), [
            ("1500", "1500"), ("3500", "2000"), ("2000", "2000"), ("4000", "2000"), ("1000", "1000"), ("0", "0")])
        self.assertEqual(self.table("hours.csv", "certificate_bundle_id_range_start", "bundle_quantity"), [
            ("8000", "1500"), ("9500", "3500"), ("15000", "2000"), ("21000", "4000"), ("25000", "1000")])
        self.assertEqual(self.table("cdp.csv", "country_of_consumption", "mwh", "commissioning_year", "vintage"),
                         [("KEN", "0.012000", "2021", "2026")])
        for text in ("70.8%", "0.005544", "hosts waived", "0.01 MWh of consumption have no hours"):
            self.assertOnPage(text)
        self.assertNotIn(b"compliant", self.files["report.html"])
        self.refused(*self.redeeming, code=0, says="Nothing is left")
        self.assertHas(self.plan(EXAMPLE, "--policy", "hourly"), claim=report["claim"], kilowattHours=0)
        script = [sys.executable, "-B", verify_report.__file__, self.directory + ".zip", "--genesis"]
        self.assertEqual(json.loads(processes.run([*script, self.genesis, "--json"], check=True).stdout)["report"],
                         report)
        other = self.write("other.json", json.dumps({**json.loads(self.genesis.read_bytes()), "name": "other"}))
        result = processes.run([*script, other])
        self.assertEqual((result.returncode, "another network" in result.stdout), (1, True))
        self.assertHas(self.json("verify", *script[3:], other, code=REFUSED), failedStep="proofs")
        for directory in self.directory, self.directory + "/":
            self.drec("verify", directory, "--genesis", other, code=FAILED, says=self.directory + ".zip")

    def test_an_earlier_redemption_counts_with_its_eligible_part_and_is_unbound_without_the_claims_record(self):
        self.redeem_by_hand(f"{self.example()}-1..12")
        self.assertHas(self.plan(EXAMPLE, "--policy", "hourly"), kilowattHours=8)
        report = self.claim(EXAMPLE, "--policy", "hourly")
        self.assertHas(report, eligible=12_000, unbound=0, contribution=8000)
        self.assertHas(report["total"], hourly=8500)
        self.files = unrecorded(self.files, self.genesis.read_bytes())
        older = self.judge(zipped(self.files), None)["report"]
        self.assertHas(older, eligible=12_000, unbound=4000, contribution=8000)
        self.assertEqual([one["bound"] for one in older["redemptions"]], [False, True])
        self.assertOnPage("0.004 MWh are from redemptions that are not bound")

    def test_a_contribution_counts_for_impact_only_and_is_made_once(self):
        self.example()
        self.refused(*self.planning(EXAMPLE, "--policy", "hourly", "--contribute", "9kWh"), says="Only 8 kWh")
        options = ("--policy", "hourly", "--contribute", "6kWh")
        report = self.claim(EXAMPLE, *options)
        self.assertHas(report, eligible=12_000, contribution=6000, avoided=13 * 462, withoutFactor=5000, devices=3)
        self.assertHas(report["total"], matched=12_000, marketBased=3421)
        diesel = self.write("diesel.csv", "kind,factor_g_per_kwh,source\nMini Grid,800,Diesel <35 kW\n")
        self.assertHas(self.report("--factors", diesel), avoided=13 * 462 + 5 * 800, withoutFactor=0)
        self.assertOnPage("Diesel &lt;35 kW")
        self.assertHas(self.plan(EXAMPLE, *options), kilowattHours=0)
        statements = [self.network.get(f"/redemptions/{one['entry']}")[1].decode() for one in self.redemptions()]
        self.assertEqual([("for its electricity" in page, "This contribution of" in page) for page in statements],
                         [(True, False), (False, True)])
        # This policy would admit the contributed energy.
        self.assertHas(self.claim(EXAMPLE, "--policy", "annual"), eligible=12_000, contribution=6000)

    def test_each_policy_admits_its_own_energy_and_daily_readings_match_no_hour(self):
        self.example()
        use = hours("Nairobi,KEN", "2026-06-01T00:00Z", [10_000] * 24)
        for options, admitted in ((["--policy", "re100"], 23), (self.policy(maxPlantYears=17, offGrid=False), 21)):
            self.assertHas(self.plan(use, *options), kilowattHours=admitted)
        self.assertHas(self.plan(use, *self.policy(maxPlantYears=16, offGrid=False)), kilowattHours=18)
        report = self.claim(use, "--policy", "annual")
        self.assertHas(report["total"], matched=26_000, monthly=26_000, hourly=18_000)
        self.assertHas(report, restates=[])

    def test_corrected_consumption_restates_the_claim_and_redeems_only_the_difference(self):
        self.school()
        first, content = self.claim(nairobi(4000))["claim"], self.files["claim.json"]
        second = self.claim(nairobi(6001))
        self.assertHas(second, restates=[first], eligible=7000, unbound=0)
        self.assertEqual(self.files[f"restated/{first}.json"], content)
        self.assertOnPage("Restated")
        kept, self.directory = self.directory + ".zip", self.directory + " again"
        self.refused(*self.planning(nairobi(3000)), says=("7 kWh are already redeemed", "--restates"))
        third = self.claim(nairobi(3000), "--restates", kept)
        self.assertHas(third, restates=sorted([first, second["claim"]]), eligible=7000)
        self.assertEqual(self.table("cdp.csv", "mwh"), [("0.003000",)])
        self.assertEqual([one["kilowattHours"] for one in self.redemptions()], [4, 3])

    def sites(self):
        """The Wh of each site of the directory's claim."""
        claim = json.loads(pathlib.Path(self.directory, "claim.json").read_text())
        return {site["name"]: sum(sum(run["wattHours"]) for run in site["runs"]) for site in claim["sites"]}

    def without_file(self, *options):
        return [word for word in self.planning("", *options) if not word.endswith("use.csv")]

    def test_a_file_keeps_the_sites_that_it_does_not_name_until_one_is_removed(self):
        self.school()
        mombasa, kisumu = (f"{site},KEN,{WHOLE_DAY},4000\n" for site in ("Mombasa", "Kisumu"))
        self.plan(nairobi(4000))
        first = self.claim(mombasa)
        self.assertHas(self.plan(kisumu), droppedSites=[], kilowattHours=4)
        self.assertEqual(self.sites(), {"Nairobi": 4000, "Mombasa": 4000, "Kisumu": 4000})
        self.refused(*self.planning(kisumu, "--remove-site", "Nakuru"), says="Nairobi, Mombasa")
        self.refused(*self.planning(kisumu, "--remove-site", "Kisumu"), says="without the file")
        for _ in range(2):
            self.assertHas(self.plan(kisumu, "--remove-site", "mombasa"), droppedSites=["Mombasa"], kilowattHours=0)
        self.assertHas(self.claim(kisumu), restates=[first["claim"]], eligible=8000)
        self.refused(*self.without_file("--remove-site", "Kisumu", "--remove-site", "Nairobi"), says="no site")
        self.drec(*self.without_file("--remove-site", "Kisumu"))
        self.assertEqual(self.sites(), {"Nairobi": 4000})

    def test_a_lost_directory_is_fetched_with_a_key_and_never_covered_twice_without_one(self):
        self.school()
        own, early = self.directory, self.directory + " early"
        first = self.claim(nairobi(4000), "--policy", "re100")["claim"]
        self.directory = early
        self.refused(*self.planning(nairobi(4000)), says=("4 kWh are already redeemed", "--key"))
        for spelling in self.beneficiary.upper() + ".", self.beneficiary.removesuffix(" Ltd"):
            self.refused(*self.planning(nairobi(4000), "--beneficiary", spelling),
                         says=("4 kWh are already redeemed", f"“{self.beneficiary}”"))
        self.assertHas(self.plan(nairobi(4000), "--redeem-again"), kilowattHours=4)
        self.refused(*self.redeeming, says="Plan again")
        self.directory = own + " new"
        self.assertHas(self.json(*self.without_file(*self.holder[:2])), claim=first, kilowattHours=0)
        self.assertHas(self.claim(f"Mombasa,KEN,{WHOLE_DAY},1000\n"), restates=[first], eligible=5000)
        self.directory = own
        self.assertHas(self.plan(nairobi(4000), *self.holder[:2]), kilowattHours=0)
        self.assertEqual(self.sites(), {"Nairobi": 4000, "Mombasa": 1000})
        self.assertEqual(len(self.get(f"/v1/documents?kind=claim&author={self.holder[3]}")["items"]), 1)

    def test_added_files_without_names_keep_each_others_consumption(self):
        def plan(lines, *options):
            return self.plan(lines, "--country", "KEN", *options, columns=COLUMNS.removeprefix("site,country,"))

        def sites(lines, *options):
            plan(lines, *options)
            return self.sites()

        morning = "2026-06-01T00:00:00Z,2026-06-01T12:00:00Z,3000\n"
        evening = "2026-06-01T12:00:00Z,2026-06-02T00:00:00Z,5000\n"
        self.school()
        self.assertEqual(sites(morning), {"Site": 3000})
        self.assertEqual(sites(evening, "--add"), {"Site": 8000})
        for _ in range(2):
            self.assertEqual(sites(f"{WHOLE_DAY},1000\n", "--add"), {"Site": 8000, "Site 2": 1000})
        everything = sites(f"{WHOLE_DAY},700\n", "--add", "--country", "DEU")
        self.assertEqual(everything, {"Site": 8000, "Site 2": 1000, "Site 3": 700})
        self.drec(*self.redeeming)
        self.assertEqual(sites(morning + evening, "--add"), everything)
        self.assertEqual(sites(morning), everything)

    def test_an_added_file_keeps_its_sites_factor_and_the_rest_of_a_crossed_row(self):
        def site():
            [found] = json.loads(pathlib.Path(self.directory, "claim.json").read_text())["sites"]
            return found["average"], [run["wattHours"] for run in found["runs"]]

        self.school()
        with_factor = COLUMNS + ",average_g_per_kwh"
        self.plan("Shop,KEN,2026-06-01T00:00:00Z,2026-06-01T15:00:00Z,1500,700\n", columns=with_factor)
        evening = "Shop,KEN,2026-06-01T13:00:00Z,2026-06-02T00:00:00Z,5000"
        self.refused(*self.planning(evening + ",200\n", "--add", columns=with_factor), says="Shop")
        self.plan(evening + "\n", "--add")
        self.assertEqual(site(), (700_000, [[1300], [5000]]))

    def test_a_file_that_could_be_a_correction_or_another_site_needs_a_name(self):
        def planning(energy, *options):
            return self.planning(f"{WHOLE_DAY},{energy}\n", "--country", "KEN", *options, columns="start,end,wh")

        self.drec(*planning(4000, "--country", "DEU"))
        self.drec(*planning(4000))
        self.refused(*planning(2000), says=("names no site", "--device"))
        self.assertEqual(self.sites(), {"Site": 4000})
        self.drec(*planning(2000, "--device", "Site"))
        self.drec(*planning(500, "--add"))
        self.drec(*planning(500, "--device", "Annex"))
        self.assertEqual(self.sites(), {"Site": 2000, "Annex": 500})
        by_country = "country,start,end,wh"
        self.plan(f"Uganda,{WHOLE_DAY},300\n", columns=by_country)
        self.refused(*self.planning(f"Uganda,{WHOLE_DAY},100\n", columns=by_country), says="names no site")
        self.plan(f"Café,IND,{WHOLE_DAY},900\n")
        self.drec(*planning(700, "--country", "IND", "--device", "café"))
        self.assertEqual(self.sites(), {"Site": 2000, "Annex": 500, "Uganda": 300, "Café": 700})

    def test_the_period_follows_the_zone_that_the_rows_state(self):
        self.school()
        start = datetime.datetime(2026, 5, 31, 6)
        times = [(start + datetime.timedelta(hours=hour)).isoformat() for hour in range(53)]
        for column, row, ends in (
            (",timezone", "{},{},1000,Pacific/Auckland", times),
            (",timezone", "{}Z,{}Z,1000,Pacific/Auckland", times),
            ("", "{}+12:00,{}+12:00,1000", times),
            ("", "{}+12:00,{}+12:00,1000", times[::24]),
        ):
            rows = "".join("Shop,NZL," + row.format(*pair) + "\n" for pair in itertools.pairwise(ends))
            self.plan(rows, columns=COLUMNS + column)
            [site] = json.loads(pathlib.Path(self.directory, "claim.json").read_text())["sites"]
            self.assertEqual(site["start"], datetime.datetime.fromisoformat("2026-06-01T00:00+12:00").timestamp())

    def test_overlapping_downloads_of_one_meter_count_once(self):
        def sites(rows, *options):
            lines = "".join(f"{start.isoformat()},{(start + HOUR).isoformat()},30.7\n" for start in rows)
            self.plan(lines, "--country", "DEU", *options, columns="start,end,wh", period=("--year", "2025"))
            claim = json.loads(pathlib.Path(self.directory, "claim.json").read_text())
            return [sum(len(run["wattHours"]) for run in site["runs"]) for site in claim["sites"]]

        def day(text):
            return [datetime.datetime.fromisoformat(text) + hour * HOUR for hour in range(24)]

        self.school()
        winter, summer = day("2025-12-31T00:00+01:00"), day("2025-07-01T00:00+02:00")
        self.assertEqual(sites(winter), [24])
        for rows in summer, winter, winter[5:], winter[:3] + winter[9:]:
            self.assertEqual(sites(rows, "--add"), [48])

    def test_the_piece_that_new_year_cuts_from_a_long_reading_counts_for_no_month(self):
        self.plant("quarterly")
        self.plant("monthly")
        self.generate("quarterly,2025-11-01,2026-02-01,92000\nmonthly,2025-12-15,2026-01-15,31000\n")
        report = self.claim("Shop,KEN,2026-01-01,2026-02-01,90000\n", period=("--year", "2026"))
        self.assertHas(report["total"], matched=45_000, monthly=14_000)

    @pytest.mark.slow
    def test_zero_consumption_has_no_score(self):
        series = self.school()
        self.refused(*self.planning(nairobi(0)), code=0, says=("no score", "nothing to redeem"))
        self.refused(*self.redeeming, code=0, says="Nothing is left")
        self.redeem_by_hand(f"{series}-1")
        self.assertHas(self.claim(nairobi(0))["total"], matched=0, matchedShare=None, hourlyShare=None, marketBased=0)
        self.assertOnPage("there is no score")

    def test_a_file_that_cannot_be_consumption_is_refused(self):
        sun = ([0] * 4 + [300, 1500, 3100, 4400, 5200, 5500, 5100, 4300, 3000, 1400, 200] + [0] * 9) * 30
        two_grids = hours("A,IND", "2026-06-01T00:00+05:30", [9] * 24) + hours("B,IND", "2026-06-01T00:00Z", [9] * 24)
        for lines, columns, says in (
                (hours("roof", "2026-06-01T06:00Z", [1500, 5200]), "device,start,end,wh", "generation"),
                (hours("Nairobi,KEN", "2026-06-01T00:00Z", sun), COLUMNS, "with the sun"),
                (nairobi(-5), COLUMNS, "negative"),
                (nairobi(5000) + hours("Nairobi,KEN", "2026-06-01T06:00Z", [100]), COLUMNS, "overlap"),
                (two_grids, COLUMNS, "hours")):
            with self.subTest(says):
                self.refused(*self.planning(lines, "--country", "KEN", columns=columns, period=("--year", "2026")),
                             says=says)
        self.refused(*self.redeeming, says="no plan")

    def test_gaps_missing_factors_and_privacy_are_told_before_signing(self):
        self.plant("roof", country="UGA")
        self.generate(hours("roof", "2026-06-01T08:00Z", [3000, 3000]))
        use = hours("Mill,UGA", "2026-06-01T00:00Z", [1000] * 9) + hours("Mill,UGA", "2026-06-01T12:00Z", [1000] * 12)
        self.refused(*self.planning(use), code=0, says="no data from 2026-06-01T09:00:00Z to 2026-06-01T12:00:00Z")
        question, _ = self.on_terminal("claim", "redeem", self.directory, *self.holder, answer=b"n\n", code=REFUSED)
        for text in ("gaps", "factor", "daytime load", "6 kWh", "permanent"):
            self.assertIn(text, question)
        self.assertEqual(self.redemptions(), [])
        report = self.claim(use)
        self.assertHas(report, incomplete=True, avoided=None, withoutFactor=6000, fallback=False)
        self.assertHas(report["total"], hourly=1000, gap=15_000, locationBased=None, marketBased=None)
        self.assertOnPage("2026-06-01T09:00:00Z to 2026-06-01T12:00:00Z")
        later = self.report("--factors", self.write(
            "uganda.csv", "country,average_g_per_kwh,residual_g_per_kwh,source\nUGA,50,70,ERA <2026>\n"))
        self.assertHas(later, sources=[{"country": "UGA", "name": "Uganda (UGA)", "source": "ERA <2026>"}])
        self.assertOnPage("ERA &lt;2026&gt;")
        self.assertOnPage("needs its country’s solar margin")
        self.assertHas(later, claim=report["claim"], fallback=False)
        self.assertHas(later["total"], locationBased=21 * 50, marketBased=15 * 70, marketBasedHourly=20 * 70)

    def test_other_instruments_lower_the_demand_and_a_site_may_have_its_own_factors(self):
        self.school()
        report = self.claim(hours("Nairobi,KEN", "2026-06-01T00:00Z", ["2000,1500,100,300"] * 24),
                            columns=COLUMNS + ",covered_wh,average_g_per_kwh,residual_g_per_kwh")
        self.assertHas(report, eligible=12_000, fallback=False)
        self.assertHas(report["total"], other=36_000, matchedShare=250, hourly=5 * 500, gap=0, locationBased=4800,
                       marketBased=0, marketBasedHourly=19 * 150)
        self.assertOnPage("0.036 MWh are declared as covered by other instruments")

    def test_the_usa_and_canada_are_one_market_but_kenya_and_uganda_are_not(self):
        for country in ("CAN", "UGA"):
            self.plant(country, country=country)
        self.generate(f"CAN,{WHOLE_DAY},8000\nUGA,{WHOLE_DAY},5000\n")
        use = f"Fargo,USA,{WHOLE_DAY},12000\nRegina,CAN,{WHOLE_DAY},4000\n" + nairobi(2000)
        report = self.claim(use)
        self.assertEqual({site["name"]: site["figures"]["matched"] for market in report["markets"]
                          for site in market["sites"]}, {"Fargo": 6000, "Regina": 2000, "Nairobi": 0})
        self.assertEqual(self.table("cdp.csv", "country_of_consumption", "mwh", "country_of_origin"),
                         [("CAN", "0.002000", "CAN"), ("USA", "0.006000", "CAN")])
        self.assertHas(self.claim(use, *self.policy(markets=[["CAN", "USA"], ["KEN", "UGA"]])), eligible=10_000)

    def test_a_fiscal_year_takes_two_vintages_and_nothing_outside_its_local_days(self):
        self.plant("roof", country="NZL")
        # Ten in the morning in New Zealand is the evening before in UTC.
        days = {"2025-03-31": 1000, "2025-04-01": 2000, "2025-12-31": 3000, "2026-01-01": 4000, "2026-03-31": 5000,
                "2026-04-01": 7000}
        self.generate("".join(hours("roof", f"{day}T10:00+13:00", [energy]) for day, energy in days.items()))
        zone = ("--time-zone", "Pacific/Auckland")
        self.assertHas(self.plan("Dairy,NZL,2025-01-01,2026-01-01,90000\n", *zone, period=("--year", "2025")),
                       kilowattHours=6)
        report = self.claim("Dairy,NZL,2025-04-01,2026-04-01,90000\n", *zone,
                            period=("--from", "2025-04-01", "--through", "2026-03-31"))
        self.assertHas(report, firstDay="2025-04-01", lastDay="2026-03-31", incomplete=False)
        self.assertHas(report["total"], matched=14_000, monthly=0, hourly=0)
        self.assertEqual(self.table("cdp.csv", "vintage", "mwh"), [("2025", "0.005000"), ("2026", "0.009000")])
        self.assertEqual({one["month"]: one["eligible"] for one in report["markets"][0]["months"] if one["eligible"]},
                         {"2025-04": 2000, "2025-12": 3000, "2026-01": 4000, "2026-03": 5000})

    def test_monthly_bills_are_matched_month_by_month(self):
        self.plant("roof")
        self.generate("roof,2026-01-10,2026-01-11,30000\nroof,2026-02-10,2026-02-11,30000\n")
        use = "".join(f"Shop,KEN,2026-0{month}-01,2026-0{month + 1}-01,10000\n" for month in (1, 2, 3))
        report = self.claim(use, period=("--from", "2026-01-01", "--through", "2026-03-31"))
        self.assertHas(report["total"], matched=30_000, monthly=20_000, hourly=0, withoutHours=30_000)
        self.assertNotIn("daytime load", str(self.planned["warnings"]))

    def test_a_reading_of_a_whole_hour_in_utc_is_halved_between_two_hours_in_india(self):
        self.plant("roof", country="IND")
        self.generate(hours("roof", "2026-06-01T06:00Z", [4000, 2000]))
        report = self.claim(hours("Pune,IND", "2026-06-01T00:00+05:30", [625] * 96, minutes=15))
        self.assertHas(report, incomplete=False)
        self.assertEqual([row for row in self.table("match.csv", "start", "matched_wh") if row[1] != "0"], [
            ("2026-06-01T05:30:00Z", "2000"), ("2026-06-01T06:30:00Z", "2500"), ("2026-06-01T07:30:00Z", "1000")])
        self.assertOnPage("UTC+05:30")

    def test_the_days_on_which_clocks_change_have_23_and_25_hours(self):
        self.plant("roof", country="DEU")
        for day, offset, count, noon in (("2025-03-30", 1, 23, 10), ("2025-10-26", 2, 25, 11)):
            self.directory += day
            self.generate(hours("roof", f"{day}T{noon}:00Z", [3000]))
            midnight = datetime.datetime.fromisoformat(f"{day}T00:00+0{offset}:00")
            clocks = [(midnight + datetime.timedelta(hours=hour)).astimezone(zoneinfo.ZoneInfo("Europe/Berlin"))
                      for hour in range(count)]
            use = "".join(f"Berlin,DEU,{time:%Y-%m-%d %H:%M},{2000 if time.hour == 12 else 1000}\n" for time in clocks)
            report = self.claim(use, "--time-zone", "Europe/Berlin", columns="site,country,start,wh",
                                period=("--from", day, "--through", day))
            self.assertHas(report, incomplete=False)
            self.assertHas(report["total"], consumed=1000 * count + 1000, hourly=2000)
            self.assertEqual(len(self.table("match.csv", "start")), count)
