"""After a recall, a suspension or a ban, nothing calls the energy good, and a buyer can repair its report."""

import datetime
import json
import re

import pytest
from harness.kill_steps import build_library
from harness.page_text import words
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD, Client
from harness.processes import poll
from harness.running_network import FAILED, REFUSED, USAGE, VERDICT_CODES

TODAY = datetime.datetime.now(datetime.UTC).date()
#: The first of two months that lie in one year, and within a production network's history.
START = (TODAY - datetime.timedelta(100 if TODAY.month > 4 else 220)).replace(day=1)
NEXT = (START + datetime.timedelta(31)).replace(day=1)


class TodaysStanding(PortalWalk):
    """Asks the command and the page about a saved file."""

    def today(self, file):
        url = f"http://127.0.0.1:{self.network.public}"
        result = self.verified(file, "--genesis", self.path("net/genesis.json"), "--online", url)
        self.assertTrue(result["today"]["standing"] == "valid" or result["verdict"] != "good", result["today"])
        return result["today"]

    def shown_today(self, page, file):
        page.goto(f"http://127.0.0.1:{self.network.public}/verify")
        page.set_input_files("#proof", file)
        return page.get_attribute("#today > div", "data-standing")


class AttestedTests(TodaysStanding):
    @pytest.mark.slow
    def test_a_proof_is_out_of_date_once_its_numbers_are_cancelled_or_its_energy_is_replaced(self):
        _, owner = self.register("developer")
        project, people = self.attested_project(owner)

        def issue(start, end, energy, *options):
            file = self.write("month.csv", f"device,start,end,wh\nROOF,{start},{end},{energy}\n")
            evidence = str(self.rows("readings", "submit", file, *options, *owner)["held"][0]["entry"])
            for kind in "auditor", "metering-operator":
                self.drec("attestation", "attest", evidence, "--file", file, *people[kind][1])
            self.drec("attestation", "issue", evidence, *owner)
            return evidence

        first = issue(START, NEXT, 2_000_000)
        eacs = f"EAC{project}-{START.year}-1..2"
        decision = (eacs, "--document", self.write("letter.txt", "Decided"), *people["registry"][1])
        _, (_, page) = self.small_and_large()

        def record(number):
            self.drec("registry", "request", eacs, "--programme", "3", *owner)
            self.drec("registry", "record", *decision, "--number", number, "--issued", str(TODAY))
            proof = self.network.get(f"/v1/drecs/DREC{project}-{START.year}-901..2000/proof")[1]
            return self.write(f"{number}.json", proof.decode())

        def assert_cancelled(file, amount):
            standing = "outOfDate" if amount else "valid"
            self.assertHas(self.today(file), standing=standing, cancelledSinceKilowattHours=amount)
            self.assertEqual(self.shown_today(page, file), standing)

        old = record("601")
        assert_cancelled(old, 0)
        self.drec("registry", "cancel", *decision)
        assert_cancelled(old, 1_100)
        new = record("701")
        assert_cancelled(new, 0)
        assert_cancelled(old, 1_100)

        issue(START, NEXT, 1_300_000, "--corrects", first)
        later = NEXT + datetime.timedelta(20)
        filling = issue(NEXT, later, 900_000)

        def assert_replaced(file, amount):
            today = self.today(file)
            self.assertHas(today, standing="outOfDate", replacedSinceKilowattHours=amount, faultyKilowattHours=0)
            self.assertEqual(self.shown_today(page, file), "outOfDate")

        def fresh_proof(depth):
            proof = self.network.get(f"/v1/drecs/DREC{project}-{START.year}-1..2000/proof?depth={depth}")[1]
            file = self.write(f"{depth}.json", proof.decode())
            assert_cancelled(file, 0)
            return file

        assert_replaced(new, 1_100)
        renewed = fresh_proof("holdings")
        issue(NEXT, later, 950_000, "--corrects", filling)
        assert_replaced(renewed, 700)
        fresh_proof("readings")


class BadNewsTests(TodaysStanding):
    trial_because = None

    def setUp(self):
        self.first, self.opener = self.register("auditor")
        self.second, self.confirmer = self.register("auditor")

    def get(self, path):
        return json.loads(self.network.get(path)[1])

    def number(self, *arguments):
        return str(self.json(*arguments)["number"])

    def papers(self, reviewer, *more):
        return self.number(
            "document",
            "send",
            "--to",
            reviewer,
            "--subject",
            "Plants",
            "--note",
            "Invoices",
            "--devices",
            f"{self.ghost},{self.real}",
            *more,
            *self.owner,
        )

    def report(self, name, start):
        row = f"{name},{start}T00:00+03:00,{start + datetime.timedelta(28)}T00:00+03:00,1500000"
        file = self.write("month.csv", f"device,start,end,wh\n{row}\n")
        return json.loads(self.drec("readings", "submit", file, "--json", *self.owner).stdout.splitlines()[-1])

    def sell(self):
        """A new buyer gets 1,000 of an invented plant's 1,500 kWh. Its producer also has 1,500 real ones."""
        self.producer, self.owner = self.register("developer")
        self.holder, self.buys = self.register("buyer")
        self.ghost, self.real = (self.device(self.owner, name) for name in ("GHOST", "REAL"))
        self.drec("review", "approve", self.papers(self.first), "--from", str(START), *self.opener)
        self.report("GHOST", START)
        self.drec("transfer", "1000kWh", "--to", self.holder, *self.owner)
        self.report("REAL", START)
        self.sold = self.get(f"/v1/lots?owner={self.holder}")["items"][0]["range"]
        self.proof = self.write("early.json", self.network.get(f"/v1/drecs/{self.sold}/proof")[1].decode())

    def open_recall(self):
        return self.number("recall", "open", self.ghost, "--note", "Invented", "--to", self.second, *self.opener)

    def assert_bad_everywhere(self, standing):
        """Follows the links from the D-RECs' page, and reads each page together with its JSON."""
        series = self.sold.split("-")[0]
        self.drec("transfer", self.sold, "--to", "A3", *self.buys, code=REFUSED)
        self.assertNotEqual(self.today(self.proof)["standing"], "valid")
        waiting = [f"/drecs/{self.sold}", f"/lots?owner={self.holder}", "/", "/lots", "/recalls"]
        seen = set(waiting)
        verdicts = []

        def note(item):
            if item.get("range") == self.sold and "standing" in item:
                verdicts.append(item["standing"])
            return item

        while waiting:
            path = waiting.pop()
            text = self.network.get(path)[1].decode(errors="replace")
            if text.startswith("{"):
                json.loads(text, object_hook=note)
            elif series in text:
                for item in re.findall(r"<li[ >].*?</li>|<div class=\"answer.*?</div>", text, re.S):
                    self.assertFalse(self.sold in item and re.search(r"(badge|answer) good", item), path)
                links = set(re.findall(r'href="(/(?!manual|style|share|verify|v1/log)[^"#&]*)"', text)) - seen
                waiting += [link for link in links if not re.search("lang=|csv|proof", link)]
                seen |= links
        self.assertGreaterEqual(len(verdicts), 3)
        self.assertEqual(set(verdicts), {standing})

    def test_a_suspension_and_a_recall_show_everywhere(self):
        self.sell()
        self.assertEqual(self.today(self.proof)["standing"], "valid")
        self.drec("device", "suspend", self.ghost, "--reason", "falseData", "--note", "Odd", *self.initiative)
        self.assert_bad_everywhere("doubted")
        self.drec("device", "reinstate", self.ghost, *self.initiative)
        recall = self.open_recall()
        self.assertEqual(self.today(self.proof)["standing"], "doubted")
        self.assert_bad_everywhere("doubted")
        self.drec("recall", "dismiss", recall, "--note", "Unproven", *self.confirmer)
        self.drec("recall", "confirm", recall, "--yes", *self.confirmer)
        self.assert_bad_everywhere("frozen")
        for path in ("/recalls", f"/devices/{self.ghost}", f"/accounts/{self.producer}"):
            self.assertIn(f'href="/recalls/{recall}"', self.network.get(path)[1].decode())
        self.assertEqual(self.get(f"/v1/devices/{self.ghost}")["pausedByRecall"], int(recall))
        summary = self.report("GHOST", NEXT)
        self.assertEqual(summary["result"]["waitingWattHours"], 1_500_000)
        self.assertEqual(summary["pausedByRecalls"], [int(recall)])

    @pytest.mark.slow
    def test_a_forward_sale_of_a_paused_device_is_refused_before_anything_is_sent(self):
        self.sell()
        terms = ("--price", "20", "--currency", "EUR", "--future-energy", "yes", "--consent", "yes")
        page = self.number("project", "publish", "--name", "Ghost", "--devices", self.ghost, *terms, *self.owner)
        today = datetime.date.today()
        period = ("--from", str(today), "--through", str(today + datetime.timedelta(90)))
        wish = ("--project", page, "--billing", "Kiel", "--quantity", "5", *period)
        sale = self.number("sale", "request", *wish, *self.buys)
        recall = self.open_recall()
        self.drec("recall", "confirm", recall, "--yes", *self.confirmer)
        # The debt is paid, so only the pause is left.
        self.drec("recall", "replace", recall, "--yes", *self.owner)
        size = self.get("/v1/status")["logSize"]
        self.drec("sale", "accept", sale, *self.owner, code=1, says=(f"Recall {recall} ", "814"))
        self.assertEqual(self.get("/v1/status")["logSize"], size)

    def test_a_ban_doubts_approved_days_until_another_reviewer_approves_them(self):
        self.sell()
        self.report("GHOST", NEXT)
        owner = self.joined("olga", self.owner)
        self.drec("attestor", "ban", self.first, "--yes", *self.initiative)
        self.assert_bad_everywhere("doubted")
        poll("the owner is notified", lambda: "2 devices" in words(owner.ask("GET", "/my/notifications")[2]))
        papers = self.papers(self.second)
        everything = self.sold.replace("..1000", "..4500")
        for day, doubted in ((NEXT, 3_000), (START, 0)):
            self.drec("review", "approve", papers, "--from", str(day), *self.confirmer)
            parts = self.get(f"/v1/drecs/{everything}")["standingParts"]
            self.assertEqual(sum(part["kilowattHours"] for part in parts if part["standing"] == "doubted"), doubted)

    def joined(self, login, signs):
        person = Client(self.port)
        person.join(self.invite(login, signs), login)
        return person

    def test_revised_papers_need_a_confirmation(self):
        self.sell()
        papers = self.papers(self.second)
        self.drec("device", "update", self.ghost, "--capacity-kw", "200", *self.owner)
        self.papers(self.second, "--replaces", papers)
        self.drec("review", "approve", papers, *self.confirmer, code=USAGE, says="220 kW")
        self.drec("review", "approve", papers, "--yes", *self.confirmer)
        self.assertEqual(self.get(f"/v1/devices/{self.ghost}")["coverage"]["capacityWatts"], 200_000)

    @pytest.mark.slow
    def test_a_paid_sale_is_delivered_with_its_marks_and_its_proof_holds(self):
        self.sell()
        page = self.number(
            "project",
            "publish",
            "--name",
            "Ghost",
            "--devices",
            self.ghost,
            "--price",
            "20",
            "--currency",
            "EUR",
            "--consent",
            "yes",
            *self.owner,
        )
        sale = self.number("sale", "request", "--project", page, "--quantity", "300", "--billing", "Acme", *self.buys)
        self.drec("sale", "accept", sale, "--invoice-number", "1", "--address", "Kisumu", "--bank", "KCB", *self.owner)
        self.drec("sale", "paid", sale, *self.buys)
        recall = self.open_recall()
        self.drec("recall", "confirm", recall, "--yes", *self.confirmer)
        self.assertEqual(self.get(f"/v1/pages/{page}")["recall"], int(recall))
        lots = self.drec("lot", "list", "--owner", self.buys[-1]).stdout
        self.assertEqual(lots.count("recalled"), 1, lots)
        self.drec("recall", "replace", recall, "--yes", *self.owner)
        self.assertEqual(self.get(f"/v1/recalls/{recall}")["owedKilowattHours"], 300)
        self.drec("sale", "deliver", sale, *self.owner)
        self.drec("recall", "replace", recall, "--yes", *self.owner)
        self.assertEqual(self.get(f"/v1/recalls/{recall}")["replacedKilowattHours"], 1_300)
        proof = self.network.get(f"/v1/drecs/{self.sold.replace('..1000', '..3000')}/proof")[1].decode()
        self.assertEqual(json.loads(proof)["mediaType"], "application/vnd.drec.proof.v11+json")
        self.assertHas(self.today(self.write("late.json", proof)), standing="faulty", recalledKilowattHours=1_500)

    @pytest.mark.slow
    def test_a_proof_is_compared_with_today(self):
        self.sell()
        series = self.sold.removesuffix("1..1000")
        genesis = ("--genesis", self.path("net/genesis.json"))
        online = ("--online", f"http://127.0.0.1:{self.network.public}")

        def fetch(path):
            return self.write("late.json", self.network.get(f"{path}/proof")[1].decode())

        def assert_today(file, standing, *figures):
            verdict = "good" if standing == "valid" else standing
            lines = self.drec("verify", file, *genesis, *online, code=VERDICT_CODES[verdict]).stdout.splitlines()
            self.assertEqual(self.today(file)["standing"], standing)
            self.assertEqual(self.shown_today(page, file), standing)
            self.assertEqual(json.loads(page.text_content("#report"))["verdict"], verdict)
            for headline in lines[0].partition(".")[0], page.inner_text("#today h2"):
                self.assertEqual(list(map(int, re.findall(r"\d+", headline.replace(",", "")))), list(figures))

        _, (_, page) = self.small_and_large()
        self.drec("transfer", f"{series}1..10", "--to", self.producer, *self.buys)
        assert_today(self.proof, "outOfDate", 1_000, 10)
        use = ("--year", str(START.year), "--beneficiary", "Acme", "--location", "KEN", "--purpose", "Shop")
        self.drec("redeem", f"{series}11..30", *use, "--yes", *self.buys)
        self.drec("write-off", f"{series}31..60", "--reason", "voluntary", "--yes", *self.buys)
        assert_today(self.proof, "outOfDate", 1_000, 20, 30, 10)
        self.assertHas(self.today(self.proof), transferredSinceKilowattHours=10, redeemedSinceKilowattHours=20,
                       writtenOffSinceKilowattHours=30)
        assert_today(fetch(f"/v1/drecs/{self.sold}"), "valid", 1_000)

        self.drec("recall", "confirm", self.open_recall(), "--yes", *self.confirmer)
        self.drec("device", "suspend", self.real, "--reason", "falseData", "--note", "Odd", *self.initiative)
        assert_today(fetch(f"/v1/drecs/{series}1..1700"), "faulty", 1_700, 1_500, 200)
        self.assertEqual(self.today(fetch(f"/v1/devices/{self.real}"))["standing"], "doubted")
        self.assertEqual(self.shown_today(page, self.path("late.json")), "doubted")

    def test_a_proof_is_valid_exactly_until_something_happens_to_its_subject(self):
        self.sell()
        series = self.sold.removesuffix("1..1000")
        _, (_, page) = self.small_and_large()
        paths = {"history": f"drecs/{series}1..500/proof", "state": f"drecs/{series}1..500/proof?depth=holdings",
                 "device": f"devices/{self.ghost}/proof", "account": f"accounts/{self.holder}/proof"}

        def save(name):
            return self.write(f"{name}.json", self.network.get(f"/v1/{paths[name]}")[1].decode())

        def there_and_back():
            self.drec("transfer", f"{series}1..500", "--to", self.producer, *self.buys)
            self.drec("transfer", f"{series}1..500", "--to", self.holder, *self.owner)

        def others_work():
            self.drec("transfer", f"{series}501..600", "--to", self.producer, *self.buys)
            self.report("GHOST", NEXT)

        def revise_and_suspend():
            self.drec("device", "update", self.ghost, "--capacity-kw", "21", *self.owner)
            self.drec("account", "suspend", self.holder, "--reason", "other", *self.initiative)

        files = {name: save(name) for name in paths}
        # None of these changes has a wording of its own.
        for event, changed in (others_work, []), (there_and_back, ["history"]), (
                revise_and_suspend, ["device", "account"]):
            event()
            for name, file in files.items():
                standing = "outOfDate" if name in changed else "valid"
                self.assertEqual((self.today(file)["standing"], self.shown_today(page, file)), (standing, standing),
                                 (event.__name__, name))
                save(name)
        page.route("**/proof?*", lambda route: route.fulfill(status=404))
        self.assertEqual(self.shown_today(page, files["history"]), "unknown")

    def test_a_recall_in_the_browser_starts_at_the_devices_midnight(self):
        self.sell()
        form = {"do": "recall-open", "devices": self.ghost, "from": START, "until": START + datetime.timedelta(1)}
        status, headers, _ = self.member("judge", self.opener).ask("POST", "/my/recalls", {**form, "note": "Fake"})
        self.assertEqual(status, 303, headers)
        [recall] = self.get(f"/v1/recalls?producer={self.producer}")["items"]
        self.assertEqual(recall["start"], f"{START - datetime.timedelta(1)}T21:00:00Z")

    def test_a_node_without_a_block_for_a_day_is_not_believed(self):
        self.sell()
        verify = ("verify", self.proof, "--genesis", self.path("net/genesis.json"))
        ahead = {"LD_PRELOAD": build_library("later_clock"), "CLOCK_OFFSET": str(2 * 86_400)}
        self.drec(*verify, environment=ahead)
        self.drec(*verify, "--online", f"http://127.0.0.1:{self.network.public}", environment=ahead, code=FAILED)
        _, (_, page) = self.small_and_large()
        self.assertEqual(self.shown_today(page, self.proof), "valid")
        page.clock.set_fixed_time(datetime.datetime.now() + datetime.timedelta(2))
        self.assertEqual(self.shown_today(page, self.proof), "unknown")

    def redeem_and_download(self, page, name):
        page.click("main button:has-text('Redeem 1,000 kWh')")
        page.click("button:has-text('Yes, redeem')")
        with page.expect_download() as download:
            page.click("a:has-text('Auditor’s pack')")
        download.value.save_as(self.path(name))
        return self.path(name)

    @pytest.mark.slow
    def test_four_clicks_lead_from_the_notice_to_a_renewed_report(self):
        for mark, page in self.small_and_large():
            self.sell()
            page.goto(self.invite(f"bea{mark}", self.buys))
            self.fill(page, login=f"bea{mark}", password=PASSWORD)
            page.click("text=Begin")
            portal = page.url.split("/my")[0]
            page.goto(f"{portal}/my/reports")
            use = self.write("use.csv", f"site,country,start,end,kWh\nShop,KEN,{START},{NEXT},1250\n")
            page.set_input_files("[name=consumption]", use)
            page.evaluate("document.querySelectorAll('main details').forEach(one => one.open = true)")
            days = {"from": str(START - datetime.timedelta(1)), "through": str(NEXT)}
            self.fill(page, **days)
            page.click("main form button.primary")
            old = self.redeem_and_download(page, "old.zip")
            recall = self.open_recall()
            self.drec("recall", "confirm", recall, "--yes", *self.confirmer)
            page.goto(f"{portal}/my/recalls/{recall}")
            self.look(page)
            self.drec("recall", "appeal", recall, "--note", "Honest", *self.owner)
            self.drec("recall", "uphold", recall, *self.initiative)
            self.assertEqual(self.today(old)["recalledKilowattHours"], 1_000)

            page.goto(f"{portal}/my")
            self.assertEqual(page.locator("#next a[href^='/my/reports/']").count(), 1)
            link = page.locator(f"main a[href$='/my/recalls/{recall}']")
            poll("the notice arrives", lambda: page.goto(f"{portal}/my/notifications") and link.count())
            link.first.click()
            self.look(page)
            page.click(".turn button")
            new = self.redeem_and_download(page, "new.zip")
            self.assertEqual((self.today(new)["standing"], self.today(new)["kilowattHours"]), ("valid", 1_000))
        for file, standing in ((old, "outOfDate"), (new, "valid"), (self.proof, "outOfDate")):
            page.goto(f"{portal}/verify")
            page.set_input_files("#proof", file)
            self.assertEqual(page.get_attribute("#today > div", "data-standing"), standing)
            self.look(page)
