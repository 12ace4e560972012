"""Every verdict and note, and mixed ranges, through every route, CSV file, page, command and total.

The routes come from the node's OpenAPI description, and the pages and commands from the lists among them. A new
route that names D-RECs fails here until it is covered.
"""

import csv
import datetime
import html
import io
import itertools
import json
import pathlib
import re
import shlex

from harness.edited_statements import forged
from harness.page_text import words
from harness.portal_client import PortalNetwork
from harness.processes import poll
from harness.proxy import Proxy
from harness.running_network import FAILED, REFUSED

ORDER = ["withdrawn", "frozen", "doubted", "redeemed", "retired", "requested", "offered", "available"]
FAULTS = ORDER[:3]
LABELS = {"retired": "written off", "offered": "for sale", "available": "not redeemed"}
LISTS = ["/v1/lots", "/v1/redemptions", "/v1/retirements", "/v1/offers", "/v1/eacs"]
OTHER_ROUTES = ["/v1/accounts/{id}/lots", "/v1/redemptions/{id}", "/v1/offers/{id}", "/v1/eacs/{id}",
                "/v1/drecs/{id}", "/v1/drecs/{id}/provenance", "/v1/accounts/{id}/supply",
                # Compared in cli/test_sales.py.
                "/v1/sales", "/v1/sales/{id}", "/v1/threads",
                # Faulty energy has no step but the report of its recall: see portal/test_irecs.py.
                "/v1/registry-tasks"]
#: They name D-RECs without a verdict: the history never changes, a selection has only available ones, and a double
#: claim or a recall is itself the reason for a verdict. An inspection is about the energy at its draw.
WITHOUT_STANDING = re.compile(
    r"/v1/(accounts/\{id\}/(matching|transactions)|documents|"
    r"drecs/\{id\}/periods|transactions|replacements|entries|blocks|doubles|recall|inspect)")


def serials(name):
    series, first, last = re.fullmatch(r"DREC(\d+-\d+)-(\d+)(?:\.\.(\d+))?", name).groups()
    return [(series, serial) for serial in range(int(first), int(last or first) + 1)]


class AfterFirstRequest:
    """Paths that a proxy lacks once it has passed on one signed transaction."""

    def __init__(self):
        self.requests = 0

    def __contains__(self, path):
        # The proxy also asks for pairs of a method and a path.
        self.requests += isinstance(path, str) and path.startswith("/v1/transactions")
        return self.requests > 1


class StandingTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        #: The verdicts that the commands below have earned each D-REC.
        cls.truth = {}
        cls.build(cls())

    def name(self, first, last):
        return f"DREC{self.series}-{first}..{last}"

    def mark(self, name, verdict):
        for serial in serials(name):
            self.truth.setdefault(serial, set()).add(verdict)
        return name

    def attested(self, month, watt_hours, auditor, *more):
        path = self.write(f"{month}-{watt_hours}.csv",
                          f"device,start,end,wh\nROOF,2023-{month:02}-01,2023-{month:02}-28,{watt_hours}\n")
        entry = str(self.rows("readings", "submit", path, *more, *self.school)["held"][0]["entry"])
        for who in auditor, self.people["metering-operator"]:
            self.drec("attestation", "attest", entry, "--file", path, *who[1])
        self.drec("attestation", "issue", entry, *self.school)
        return entry, path

    def build(self):
        """Good and bad months in turn, so that ranges have their bad part first, in the middle and last."""
        cls = type(self)
        cls.owner, cls.school = self.register("developer")
        project, cls.people = self.attested_project(cls.school)
        cls.series = f"{project}-2023"
        auditor, rogue = self.people["auditor"], self.register("auditor")
        self.drec("attestor", "allow", rogue[0], *self.initiative)
        cls.document = self.write("document.txt", "issued")
        months = [self.attested(month, 1_000_000 * size, rogue if month in (6, 8) else auditor)
                  for month, size in enumerate([2, 4, 2, 1, 3, 4, 2, 1, 4], 1)]
        cls.entries = [entry for entry, _ in months]
        self.mark(self.name(1, 23_000), "available")
        for start in 0, 10_000:
            self.use(start)
        self.change_september(months[8], auditor)
        for month, first, last in (2, 2_001, 6_000), (4, 8_001, 9_000):
            self.drec("attestation", "revoke", self.entries[month - 1], "--reason", "fraud", "--yes", *auditor[1])
            self.mark(self.name(first, last), "frozen")
        self.withdraw()
        # A ban whose revocations never arrive.
        with Proxy(self.network.member, lacks=AfterFirstRequest()) as proxy:
            result = self.network.run("attestor", "ban", rogue[0], "--yes", *self.initiative, "--member", proxy.url,
                                      check=False)
        self.assertIn(result.returncode, (REFUSED, FAILED), result.stdout)
        self.mark(self.name(12_001, 16_000), "doubted")
        self.mark(self.name(18_001, 19_000), "doubted")

    def use(self, start):
        """Uses the 10 MWh after `start`, of which 2,001 to 6,000 and 8,001 to 9,000 will turn out bad."""
        def at(first, last, verdict):
            return self.mark(self.name(start + first, start + last), verdict)

        def eacs(first, last):
            return f"EAC{self.series}-{start // 1_000 + first}..{start // 1_000 + last}"

        until = str(datetime.date.today() + datetime.timedelta(30))
        registrar = ["--document", self.document, *self.people["registry"][1]]
        for first, last in (1_901, 2_050), (2_101, 2_110), (1_801, 1_810):
            self.drec("redeem", at(first, last, "redeemed"), "--beneficiary", "Acme", "--location", "USA",
                      "--purpose", "Report", "--year", "2023", *self.school)
        for first, last in (5_971, 6_100), (2_201, 2_220), (1_701, 1_720):
            self.drec("offer", "sell", at(first, last, "offered"), "--price", "0.085", "--until", until,
                      *self.school)
        for first, last in (2_301, 2_330), (1_601, 1_630):
            self.drec("write-off", at(first, last, "retired"), "--reason", "voluntary", *self.school)
        at(3_001, 4_000, "requested")
        for run in eacs(4, 4), eacs(8, 10):
            self.drec("registry", "request", run, "--programme", "3", *self.school)
        self.drec("registry", "record", eacs(8, 10), "--number", str(start + 501), "--issued", "2023-10-31", *registrar)
        if start == 0:
            at(1, 1_000, "requested")
            self.drec("registry", "request", eacs(1, 1), "--programme", "3", *self.school)
        else:
            self.drec("registry", "request", eacs(11, 13), "--programme", "3", *self.school)
            self.drec("registry", "record", eacs(11, 13), "--number", "901", "--issued", "2023-10-31", *registrar)
            self.drec("registry", "retired", eacs(12, 12), "--id", "R-1", "--on", "2023-11-01", *registrar)
            at(11_001, 12_000, "retired")
            self.drec("redeem", at(10_001, 11_000, "redeemed"), "--beneficiary", "Acme", "--location", "USA",
                      "--purpose", "Report", "--year", "2023", *self.school)

    def change_september(self, september, auditor):
        """Restores September, corrects it downwards and lets October fill the gap."""
        entry, path = september
        self.drec("attestation", "revoke", entry, "--reason", "clerical", "--yes", *auditor[1])
        self.drec("attestation", "attest", entry, "--file", path, *auditor[1])
        self.drec("attestation", "issue", entry, *self.school)
        type(self).restored = self.notes(19_001, 23_000)
        self.attested(9, 3_900_000, auditor, "--corrects", entry)
        self.attested(10, 200_000, auditor)
        self.mark(self.name(23_001, 23_100), "available")

    def withdraw(self):
        """Ordinary readings of which one is replaced; the last D-REC needs filler."""
        self.device(self.developer, "PLAIN")
        rows = "device,start,end,wh\nPLAIN,2023-03-01,2023-03-02,{}\n"
        self.drec("readings", "submit", self.write("good.csv", rows.replace("-03-", "-02-").format(20_000)),
                  *self.developer)
        self.drec("readings", "submit", self.write("wrong.csv", rows.format(30_500)), *self.developer)
        self.drec("readings", "submit", self.write("right.csv", rows.format(25_000)), "--replace", *self.developer)
        type(self).plain = self.get("/v1/lots?owner=A4")["items"][0]["range"].rsplit("-", 1)[0]
        self.mark(f"{self.plain}-1..76", "available")
        self.mark(f"{self.plain}-21..51", "withdrawn")

    def text(self, path):
        status, body = self.network.get(path)
        self.assertEqual(status, 200, path)
        return body.decode()

    def get(self, path):
        return json.loads(self.text(path))

    def notes(self, first, last):
        parts = self.get(f"/v1/drecs/{self.name(first, last)}/provenance")["standingParts"]
        return {note: sum(part["kilowattHours"] for part in parts if note in part["notes"])
                for part in parts for note in part["notes"]}

    def verdicts(self, names):
        return [min(self.truth[serial], key=ORDER.index) for name in names for serial in serials(name)]

    def check(self, item):
        """Compares a record with the truth; returns its verdicts."""
        names = item.get("ranges") or [item["range"]]
        expected = self.verdicts(names)
        self.assertEqual(item["standing"], min(expected, key=ORDER.index), names)
        parts = item["standingParts"] or [{"range": item["range"], "standing": item["standing"]}]
        self.assertEqual([(serial, part["standing"]) for part in parts for serial in serials(part["range"])],
                         list(zip([serial for name in names for serial in serials(name)], expected, strict=True)))
        return expected

    def shows(self, text, verdicts, where):
        """The text names the worst fault, with its amount in a mixed range, and invents none."""
        worst, text = min(verdicts, key=ORDER.index), text.lower().replace(LABELS["retired"], "retired")
        for fault in set(FAULTS) - set(verdicts):
            self.assertNotIn(fault, text, where)
        if worst in FAULTS:
            self.assertNotRegex(text, "valid, and|evidence verified|for its electricity|buy ", where)
            amount = rf"\b{verdicts.count(worst)} (of \d+ )?kwh (are )?" if len(set(verdicts)) > 1 else ""
            self.assertRegex(text, amount + worst, where)

    def test_every_route_that_names_drecs_is_covered(self):
        description = self.get("/openapi.json")

        def expanded(value, seen):
            text = json.dumps(value)
            for name in sorted(set(re.findall(r'schemas/(\w+)"', text)) - seen):
                seen.add(name)
                text += expanded(description["components"]["schemas"][name], seen)
            return text

        answers = {path: expanded(methods["get"]["responses"].get("200"), set())
                   for path, methods in description["paths"].items() if "get" in methods}
        naming = {path for path, text in answers.items() if "DREC101-" in text and not WITHOUT_STANDING.match(path)}
        self.assertEqual(naming, set(LISTS + OTHER_ROUTES))

    def test_the_supply_for_sales_has_only_available_drecs(self):
        names = [name for account in self.get("/v1/accounts")["items"]
                 for name in self.get(f"/v1/accounts/{account['id']}/supply")["ranges"]]
        self.assertEqual({self.get(f"/v1/drecs/{name}")["standing"] for name in names}, {"available"})

    def test_lists_agree_as_json_csv_page_and_command(self):
        seen, shapes = set(), set()
        for path in LISTS:
            items = self.get(path + "?limit=200")["items"]
            rows = list(csv.DictReader(io.StringIO(self.text(path + "?format=csv"))))
            shown, address = [], [path.removeprefix("/v1")]
            while address:
                page = self.text(html.unescape(address[0]))
                shown += re.findall(r"(?s)<li>.*?</li>", page.split('<ul class="feed">')[1].split("</ul>")[0])
                address = re.findall(r'rel="next" href="([^"]*)"', page)
            command = shlex.split(re.search(r"drec ([\w-]+ list)", page).group(1))
            lines = self.drec(*command).stdout.splitlines()
            for item, row, entry, line in zip(items, rows, shown, lines, strict=True):
                verdicts = self.check(item)
                self.assertEqual(row["standing"], item["standing"])
                self.shows(words("<main>" + entry), verdicts, path)
                self.shows(line, verdicts, command)
                seen.add(item["standing"])
                shapes.add(tuple(verdict if verdict in FAULTS else "" for verdict, _ in itertools.groupby(verdicts)))
            # A page of one item continues inside a split run.
            if path in ("/v1/eacs", "/v1/retirements"):
                paged, cursor = [], ""
                while cursor is not None:
                    answer = self.get(f"{path}?limit=1" + (cursor and f"&cursor={cursor}"))
                    paged, cursor = paged + answer["items"], answer["next"]
                self.assertEqual(paged, items)
        self.assertEqual(seen, set(ORDER))
        for fault in "frozen", "doubted":
            self.assertLessEqual({(fault,), (fault, ""), ("", fault, ""), ("", fault)}, shapes)
        for item in self.get(f"/v1/accounts/{self.owner}/lots")["items"]:
            self.check(item)

    def test_a_range_leads_with_its_worst_part(self):
        names = [self.name(start + first, start + last) for start in (0, 10_000) for first, last in (
            (2_501, 2_502), (5_001, 7_000), (7_001, 10_000), (1_001, 2_400), (1_801, 1_810), (1_701, 1_702))]
        names += [self.name(1, 2), self.name(1_601, 1_602), self.name(1_001, 1_002), self.name(1, 23_100)]
        names += [f"{self.plain}-{part}" for part in ("21..51", "40..60", "1..76", "1..30")]
        for name in names:
            verdicts = self.check(self.get(f"/v1/drecs/{name}"))
            for path in f"/v1/drecs/{name}/provenance", f"/v1/eacs/{name}":
                self.check(self.get(path))
            page = self.text(f"/drecs/{name}")
            headline = words("<main>" + re.search(r'(?s)class="answer.*?</strong>', page).group(0))
            worst = min(verdicts, key=ORDER.index)
            self.assertRegex(headline.lower(), LABELS.get(worst, worst))
            self.shows(headline, [worst if one == worst else "available" for one in verdicts], name)
            self.assertEqual("Valid, and" in page, set(verdicts) in [{one} for one in ORDER[5:]], name)
        for name in names[1:4] + names[7:10] + names[-3:]:
            self.shows(self.drec("provenance", name).stdout.split("Generated by")[0], self.verdicts([name]), name)
        self.shows(self.drec("registry", "show", f"EAC{self.series}-8..10").stdout, self.verdicts([names[2]]),
                   "registry show")
        for fact in "can be sold", "Verified":
            self.assertNotIn(fact, self.text(f"/verifications/{self.entries[5]}"))
            self.assertIn(fact, self.text(f"/verifications/{self.entries[6]}"))

    def test_a_saved_statement_holds_and_is_good_only_without_a_fault(self):
        redemptions = self.get("/v1/redemptions")["items"]
        self.assertGreater(len(redemptions), 5)
        for redemption, language in zip(redemptions, itertools.cycle(("en", "es", "fr"))):
            page = self.network.get(f"/redemptions/{redemption['entry']}?lang={language}")[1].decode()
            result = self.verified(self.write("saved.html", page), "--genesis", self.path("net/genesis.json"))
            verdict = "good" if redemption["standing"] == "redeemed" else "faulty"
            self.assertEqual(result["verdict"], verdict, result["pageDifference"])
            if "PJM-GATS" in page and verdict == "good":
                other = self.write("saved.html", forged(page.encode(), r"(PJM-GATS</bdi>, \w+\s+)", r"\g<1>1").decode())
                self.assertFalse(self.verified(other, "--genesis", self.path("net/genesis.json"))["holds"])

    def test_offers_and_statements_show_their_faults(self):
        buyer, seller = self.member("buyer", self.buyer), self.member("seller", self.school)
        for offer in self.get("/v1/offers")["items"]:
            verdicts = self.check(self.get(f"/v1/offers/{offer['entry']}"))
            self.shows(words(self.text(f"/offers/{offer['entry']}")), verdicts, offer["range"])
            self.shows(words(buyer.ask("GET", f"/my/market/{offer['entry']}")[2]), verdicts, offer["range"])
            if offer["standing"] in FAULTS:
                answer = buyer.ask("POST", f"/my/market/{offer['entry']}", {"do": "buy", "units": "1", "total": "1"})
                self.assertRegex(answer[2], rf'role="alert">.* are {offer["standing"]}\.')
                place = f"/my/market/{offer['entry']}"
                self.assertIn("cannot be extended", seller.ask("GET", place)[2])
                later = str(datetime.date.today() + datetime.timedelta(60))
                extension = {"do": "extend", "offer": offer["entry"], "until": later}
                self.assertEqual(seller.ask("POST", place, extension)[0], 422)
                for_sale = buyer.ask("GET", "/my/market")[2].split("Not for sale now")[0]
                self.assertNotIn(f'"{place}"', for_sale)
        redemptions = self.get("/v1/redemptions")["items"]
        for redemption in redemptions:
            verdicts = self.check(self.get(f"/v1/redemptions/{redemption['entry']}"))
            page = self.text(f"/redemptions/{redemption['entry']}")
            self.shows(words(page), verdicts, redemption["ranges"])
            self.assertEqual("for its electricity" in page, redemption["standing"] == "redeemed")
        official = words(self.text(f"/redemptions/{redemptions[0]['entry']}"))
        for fact in "PJM-GATS , number 901", "1000 kWh backed by corrected readings", "on behalf of Acme":
            self.assertIn(fact, official)
        sheet = words(self.text("/redemptions/" + ",".join(str(one["entry"]) for one in redemptions)))
        for fault, total in ("frozen", "recalled or frozen"), ("doubted", "doubted"):
            self.assertIn(f"60 of 1340 kWh are {fault}", sheet)
            for place, text in (
                    ("/my", f"60 kWh redeemed, but {total}"), ("/my/certificates", f"4910 kWh are {fault}."),
                    ("/my/statements", f"50 of 150 kWh {fault}"), ("/my/market", f"30 of 130 kWh {fault}")):
                self.assertIn(text, words(seller.ask("GET", place)[2]), place)
        official = words(seller.ask("GET", "/my/official")[2])
        self.assertIn(f"EAC{self.series}-9 frozen United States, 2023 Attested 1 502 EAC", official)
        self.assertIn(f"EAC{self.series}-10 United States, 2023 Attested 1 503 Sell", official)
        registrar = self.member("registrar", self.people["registry"][1])
        self.assertIn(f"EAC{self.series}-14 doubted", words(registrar.ask("GET", "/my/registry")[2]))
        self.assertIn("are frozen", registrar.ask("GET", f"/my/registry/EAC{self.series}-4")[2])

    def test_totals_are_the_sums_of_the_parts(self):
        verdicts = [min(one, key=ORDER.index) for one in self.truth.values()]
        frozen, withdrawn = verdicts.count("frozen"), verdicts.count("withdrawn")
        certified = len(verdicts) - frozen - withdrawn
        totals = self.get("/v1/totals")
        series = [one for project in self.get("/v1/projects")["items"] for one in project["series"]]
        for rows in [totals], series, self.get("/v1/statistics/countries")["items"]:
            self.assertEqual([sum(row[name] for row in rows) for name in (
                "certifiedWattHours", "frozenKilowattHours", "withdrawnKilowattHours")],
                [1_000 * certified, frozen, withdrawn])
        months = self.get("/v1/statistics/months")["items"]
        self.assertEqual(sum(month["withdrawnKilowattHours"] for month in months), withdrawn)
        self.assertEqual(sum(month["retiredKilowattHours"] for month in months), totals["retiredKilowattHours"])
        self.assertEqual(sum(one["kilowattHours"] for one in self.get("/v1/retirements")["items"]),
                         totals["retiredKilowattHours"])
        self.assertIn(f"{certified} kWh certified solar", words(self.text("/")))
        self.assertIn(f"kWh recalled or frozen, not certified {frozen}", words(self.text("/numbers")))
        self.assertIn("Certified 45 kWh", words(self.text("/projects/P" + self.plain[4:].split("-")[0])))
        self.drec("pool", "list", says=[f"{frozen} of them frozen", f"{withdrawn} of them withdrawn"])

    def test_a_registrys_retirement_splits_its_run(self):
        runs = [(one["eacs"].rsplit("-", 1)[1], one["number"], one["retirement"])
                for one in self.get("/v1/eacs")["items"][-3:]]
        self.assertEqual(runs, [("21", 901, None), ("22", 902, "R-1"), ("23", 903, None)])
        found = self.get(f"/v1/retirements?reason=externalRegistry&account={self.owner}&year=2023")["items"]
        self.assertEqual([(one["ranges"], one["registryRetirement"]) for one in found],
                         [([self.name(21_001, 22_000)], "R-1")])

    def test_notes_tell_restored_corrected_and_replaced_energy(self):
        self.assertEqual(self.restored, {"restored": 4_000, "registryNumber": 4_000})
        notes = self.notes(19_001, 23_100)
        self.assertEqual((notes["corrected"], notes["replaced"], notes.get("restored")), (3_900, 100, None))
        self.assertEqual(self.notes(1_001, 1_100), {})
        self.assertIn("100 kWh corrected away and replaced", words(self.text(f"/drecs/{self.name(19_001, 23_100)}")))

    def test_clients_refuse_frozen_and_doubted_drecs(self):
        seller = self.member("trader", self.school)
        until = str(datetime.date.today() + datetime.timedelta(30))
        for fault, eac in ("frozen", 5), ("doubted", 15):
            name, good = f"EAC{self.series}-{eac}", self.name(1_001, 1_002)
            for command in (
                    ["transfer", good, name, "--to", "A3", *self.school],
                    ["redeem", name, "--beneficiary", "A", "--location", "USA", "--purpose", "B", "--year", "2023",
                     *self.school],
                    ["offer", "sell", self.name(1_000 * eac - 9, 1_000 * eac), "--price", "1", "--until", until,
                     *self.school],
                    ["registry", "request", name, "--programme", "3", *self.school],
                    ["registry", "export", name, self.path("export"), "--device-code", "F",
                     "--recipient-account", "R"]):
                self.drec(*command, code=REFUSED, says=fault)
            for place, values in (
                    ("/my/certificates/sign", {"deed": "transfer", "drecs": name, "to": "A3", "number": "ab" * 16}),
                    ("/my/market", {"do": "sell", "range": name, "price": "1", "until": until, "sure": "yes"}),
                    ("/my/official", {"range": name, "programme": "3"})):
                self.assertIn(f"{1_000 * eac} are {fault}", seller.ask("POST", place, values)[2], place)

    def test_amounts_take_only_available_drecs(self):
        for address in f"/v1/accounts/{self.owner}/matching", f"/v1/accounts/{self.owner}/matching?vintage=2023":
            self.assertEqual(set(self.verdicts(self.get(address)["ranges"])), {"available"})
        held = self.get(address)["kilowattHours"]
        self.drec("account", "show", self.owner, says=[f"holds {held} kWh", "kWh more are frozen"])
        self.drec("transfer", f"{held + 1}kWh", "--to", "A3", *self.school, code=REFUSED, says="more are doubted")
        self.assertEqual([one["eacs"] for one in self.json("registry", "due")["items"]], [f"EAC{self.series}-11"])
        moved = self.json("transfer", f"{held}kWh", "--to", self.owner, *self.school)["action"]["ranges"]
        self.assertEqual(self.verdicts(moved), ["available"] * held)

    def test_a_lost_or_damaged_index_of_claims_is_made_again(self):
        address = "/v1/search?q=" + self.get(f"/v1/entries/{self.entries[1]}/reads")["items"][0]["claimId"]
        found = self.get(address)
        index, = pathlib.Path(self.path("")).rglob("claims.sqlite")
        index.unlink()
        self.assertEqual(self.get(address), found)
        index.write_bytes(b"damaged" * 1_000)
        self.assertEqual(self.network.get(address)[0], 503)
        self.assertEqual(self.get(address), found)

    def test_claims_and_granules_are_shown_and_found(self):
        offer = next(one for one in self.get("/v1/offers")["items"] if one["range"] == self.name(5_971, 6_100))
        for entry in self.entries[1:3]:
            reading = self.get(f"/v1/entries/{entry}/reads")["items"][0]
            self.assertEqual(self.get(f"/v1/search?q={reading['claimId']}")["path"], f"/v1/entries/{entry}/reads")
            self.assertIn(reading["claimId"], self.text(f"/search?q={reading['claimId']}"))
        for fact in reading["claimId"], reading["evidenceHash"], "Metered solar energy":
            self.assertIn(fact, self.text(f"/offers/{offer['entry']}"))
        granule = self.get(f"/v1/eacs/EAC{self.series}-7")["records"][0]
        self.assertEqual([granule[name] for name in ("device", "start", "end")],
                         [reading["device"], "2023-03-01T00:00:00Z", "2023-03-28T00:00:00Z"])
        self.assertIsNone(self.get(f"/v1/eacs/EAC{self.series}-5")["records"][0]["device"])
        self.assertEqual(self.get(f"/v1/search?q={granule['id'].lower()}")["path"], f"/v1/eacs/EAC{self.series}-7")
        self.assertIn(self.name(6_001, 7_000), self.text(f"/search?q={granule['id']}"))
        self.drec("show", granule["id"], says=granule["id"])
        for wrong in granule["id"][:-1] + "1", "GC999-20230101T000000Z-20230001-1000000", "0" * 64:
            self.assertEqual(self.network.get(f"/v1/search?q={wrong}")[0], 404, wrong)

    def test_an_expired_offer_and_a_suspended_holder_are_noted(self):
        def notes():
            return self.get(f"/v1/offers/{entry}")["standingParts"][0]["notes"]

        holder, options = self.register("buyer")
        name = self.name(23_091, 23_100)
        self.drec("transfer", name, "--to", holder, *self.school)
        soon = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=4)
        entry = self.json("offer", "sell", name, "--price", "1", "--until", f"{soon:%Y-%m-%dT%H:%M:%SZ}",
                          *options)["entry"]
        self.mark(name, "offered")
        self.drec("account", "suspend", holder, *self.initiative)
        poll("the offer expires", lambda: notes() == ["holderSuspended", "offerExpired"])
        for text in self.text(f"/offers/{entry}"), self.text("/offers"), self.drec("offer", "list").stdout:
            self.assertIn("held by a suspended account", text)
            self.assertIn("has expired", text)
