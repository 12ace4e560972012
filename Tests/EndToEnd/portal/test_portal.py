"""The portal: a developer and a buyer do a month's work in a browser, with and without scripts, on a
desk and on a phone; and what must not work does not.

Needs Chromium and Playwright; with axe-playwright-python the pages' accessibility is looked at.
"""

import datetime
import re
import unittest
import urllib.parse

import pytest

from harness import processes
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import PATIENCE
from harness.settings import CHROMIUM, WAITING


class PortalGuardTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def test_a_session_needs_both_halves_of_its_people_and_ends(self):
        link = self.invite("Ann", self.developer)
        ann = Client(self.port)
        self.assertEqual(ann.join(link, "ann")[:2], (303, "/my"))
        self.assertEqual(ann.ask("GET", "/my")[0], 200)
        # The invitation is spent.
        self.assertEqual(Client(self.port).join(link, "ann2")[0], 404)
        thief = Client(self.port)
        cookie = ann.cookies["drec"]
        for stolen in (cookie[:32] + "0" * 32, "0" * 64, "", cookie[:-1]):
            thief.cookies = {"drec": stolen}
            self.assertEqual(thief.ask("GET", "/my")[1], "/my/login?to=/my", stolen)
        # The portal's file alone has no key that signs, and no cookie.
        with open(self.path("net/node-0/portal/portal.sqlite"), "rb") as file:
            content = file.read()
        self.assertNotIn(bytes.fromhex(cookie), content)
        self.assertNotIn(PASSWORD.encode(), content)
        # From another site, or from who knows where, nothing is done.
        for headers in ({"Sec-Fetch-Site": "cross-site"}, {"Sec-Fetch-Site": "none"}):
            self.assertEqual(ann.ask("POST", "/my/leave", {}, headers)[0], 403)
        self.assertEqual(ann.ask("GET", "/my")[0], 200)
        self.assertEqual(ann.ask("POST", "/my/leave", {})[1], "/my/login")
        ann.cookies["drec"] = cookie
        self.assertEqual(ann.ask("GET", "/my")[0], 303)
        # Where to go afterwards comes from outside.
        for target in ("//evil.example", "https://evil.example", "/my//evil.example"):
            answer = ann.ask(
                "POST", "/my/login", {"login": "ANN", "password": PASSWORD, "to": target})
            self.assertEqual(answer[:2], (303, "/my"), target)

    def test_guesses_cost_time_and_lock_nobody_out(self):
        ann = Client(self.port)
        ann.join(self.invite("Eve", self.developer), "eve")
        ann.ask("POST", "/my/leave", {})
        guesser = Client(self.port)
        for _ in range(6):
            answer = guesser.ask("POST", "/my/login", {"login": "eve", "password": "x" * 15})
            self.assertEqual(answer[0], 401)
        for password in ("y" * 15, PASSWORD):
            answer = guesser.ask("POST", "/my/login", {"login": "eve", "password": password})
            self.assertIn("Too many attempts", answer[2])
        # A browser that got in before is counted apart.
        answer = ann.ask("POST", "/my/login", {"login": "eve", "password": PASSWORD})
        self.assertEqual(answer[:2], (303, "/my"))
        # An unknown name costs a password hash too, or the time would reveal which names exist. The hash
        # takes 64 MiB, which shows on a machine of any speed.
        before = self.reset_peak_memory()
        unknown = guesser.ask("POST", "/my/login", {"login": "nobody", "password": "z" * 15})
        self.assertEqual(unknown[0], 401)
        self.assertIn("Incorrect name or password.", unknown[2])
        self.assertGreater(self.peak_memory() - before, 48 << 20)

    def peak_memory(self):
        with open(f"/proc/{self.network.process.pid}/status", encoding="utf-8") as file:
            return 1_024 * int(re.search(r"VmHWM:\s*(\d+) kB", file.read()).group(1))

    def reset_peak_memory(self):
        with open(f"/proc/{self.network.process.pid}/clear_refs", "w", encoding="ascii") as file:
            file.write("5")
        return self.peak_memory()

    def test_whose_access_has_ended_is_out_at_once(self):
        ann, bob = Client(self.port), Client(self.port)
        ann.join(self.invite("Ida", self.developer), "ida")
        bob.join(self.invite("Bob", self.developer), "bob")
        rows = ann.ask("GET", "/my/people")[2].split("<tr>")
        row = next(row for row in rows if "<bdi>bob</bdi>" in row)
        key = re.search(r'name="remove" value="([0-9a-f]{64})"', row).group(1)
        self.assertEqual(bob.ask("GET", "/my")[0], 200)
        # A look first.
        self.assertIn("bob", ann.ask("POST", "/my/people", {"remove": key})[2])
        self.assertEqual(bob.ask("GET", "/my")[0], 200)
        self.assertIn("The access has ended", ann.ask(
            "POST", "/my/people", {"remove": key, "sure": "yes"})[2])
        self.assertEqual(bob.ask("GET", "/my")[0], 303)
        answer = bob.ask("POST", "/my/login", {"login": "bob", "password": PASSWORD})
        self.assertEqual(answer[0], 401)

    @pytest.mark.slow
    def test_a_job_outlives_its_browser_and_its_node_and_counts_nothing_twice(self):
        ann = Client(self.port)
        ann.join(self.invite("Joe", self.developer), "joe")
        device = self.device(self.developer, "many")
        rows = "".join(
            f"many,2022-{day // 28 % 12 + 1:02}-{day % 28 + 1:02}T{hour:02}:00:00Z,"
            f"2022-{day // 28 % 12 + 1:02}-{day % 28 + 1:02}T{hour:02}:59:00Z,{100 + hour}\n"
            for day in range(336) for hour in range(24))
        status, job, _ = ann.upload("device,start,end,wh\n" + rows, kind="reads")
        self.assertEqual(status, 303)
        self.assertIn("Issue 899 D-RECs", ann.ask("GET", job)[2])
        self.assertEqual(ann.ask("POST", job, {})[1], job)
        self.network.kill()
        self.network.start()

        processes.poll("the job is done", lambda: "<h2>Done" in ann.ask("GET", job)[2])
        text = ann.ask("GET", job)[2]
        recorded, known = map(int, re.search(
            r"(\d+) recorded (\d+) already known 0 refused", text.replace(",", "")).groups())
        self.assertEqual(recorded + known, 8_064)
        self.assertEqual(self.json("show", device)["readCount"], 8_064)

    def test_a_form_that_is_sent_twice_is_done_once(self):
        buyer = Client(self.port)
        buyer.join(self.invite("Kim", self.buyer), "kim")
        self.device(self.developer, "twice")
        path = self.write("twice.csv", "device,start,end,wh\n"
                          "twice,2023-06-01T00:00:00Z,2023-06-02T00:00:00Z,20000\n")
        self.drec("readings", "submit", path, *self.developer)
        self.drec("transfer", "10kWh", "--to", "A3", *self.developer)
        values = {"deed": "use", "amount": "4", "beneficiary": "=1+1 <b>", "location": "Germany",
                  "purpose": "\u202ex", "period": "2023"}
        def ask(**changes):
            return buyer.ask("GET", "/my/certificates/review?"
                             + urllib.parse.urlencode({**values, **changes}))
        review = ask()[2]
        self.assertIn("&lt;b&gt;", review)
        self.assertNotIn("\u202e", review)
        number = re.search(r'name="number" value="([0-9a-f]+)"', review).group(1)
        signed = [buyer.ask("POST", "/my/certificates/sign", {**values, "number": number})
                  for _ in range(3)]
        self.assertEqual({answer[:2] for answer in signed}, {(303, signed[0][1])})
        # Back at the question, with the next certificates in it.
        place = buyer.ask("POST", "/my/certificates/sign",
                          {**values, "number": number, "drecs": "DREC102-2023-5..8"})[1]
        self.assertIn("not signed again", buyer.ask("GET", place)[2])
        self.assertIn("See and print the statement", buyer.ask("GET", signed[0][1])[2])
        self.assertIn("holds 6 kWh", self.drec("account", "show", "A3").stdout)
        for name, value, says in (
                ("amount", "7", "holds 6 kWh"), ("amount", "1.5", "whole number"),
                ("location", "Atlantis", "No country"), ("purpose", "", "fill this in"),
                ("period", "2999", "in the future"), ("beneficiary", "x" * 201, "too long")):
            answer = ask(**{name: value})
            self.assertEqual(answer[0], 422, name)
            self.assertIn(says, answer[2])
        widest = " ".join([f"DREC102-2023-1..{2**64 // 1_000}"] * 1_001)
        self.assertEqual(buyer.ask("POST", "/my/certificates/sign", {
            **values, "number": "ab" * 16, "drecs": widest})[0], 422)
        for named in {}, {"drecs": "DREC102-2023-5..8"}:
            self.assertEqual(ask(period="2022", **named)[0], 422)
            self.assertIn("period of its use", ask(period="2022", year="2023", **named)[2])
        for account, says in (("A99", "There is no account A99"), ("a3", "your own account")):
            self.assertIn(says, ask(deed="transfer", to=account)[2])

    def test_what_is_no_table_or_unlikely_is_said_and_corrected(self):
        ann = Client(self.port)
        ann.join(self.invite("Lea", self.developer), "lea")
        _, job, _ = ann.upload("%PDF-1.7\n" + "x" * 99, kind="reads")
        text = ann.ask("GET", job)[2]
        self.assertIn("This file is a PDF", text)
        self.assertNotIn(self.folder, text)
        self.assertIn("This file is empty", ann.upload("", kind="reads")[2])
        # More parts are no way round the limits: there is one file, and one limit for all fields.
        for name in ("more.csv", ""):
            more = f'x\r\n--b\r\nContent-Disposition: form-data; name="file"; filename="{name}"\r\n\r\nx'
            self.assertEqual(ann.upload(more, kind="reads")[0], 413, name)
        self.assertEqual(ann.upload("x", kind="reads", one="x" * 33_000, two="x" * 33_000)[0], 413)
        _, job, _ = ann.upload("Date,nobody\n2024-01-01,5\n2024-01-02,6\n", kind="reads")
        self.assertNotIn("What will be issued", ann.ask("GET", job)[2])
        # Swapped, which a place outside of its country shows.
        values = {"externalId": "swap-1", "countryCode": "Norway", "latitude": "10.7",
                  "longitude": "59.9", "capacity": "20", "commissioningDate": "2024-01-01",
                  "deviceDescription": "Rooftop Solar", "offTaker": "School"}
        status, _, text = ann.ask("POST", "/my/devices", values)
        self.assertEqual(status, 422)
        self.assertIn("Is that right?", text)
        self.assertNotIn("--", re.sub(r"<!--.*?-->", "", text.split("<main")[1]))
        values.update(latitude="59.9", longitude="10.7")
        count = len(self.json("device", "list")["items"])
        self.assertIn("<dd>Norway</dd>", ann.ask("POST", "/my/devices", values)[2])
        self.assertIn('value="swap-1"', ann.ask("POST", "/my/devices", {**values, "do": "edit"})[2])
        self.assertEqual(len(self.json("device", "list")["items"]), count)
        self.assertIn("is registered", ann.ask("POST", "/my/devices", {**values, "sure": "yes"})[2])
        twin = {**values, "externalId": "swap-2", "sure": "yes"}
        self.assertIn("has the same place", ann.ask("POST", "/my/devices", twin)[2])
        device = self.json("device", "list")["items"][-1]
        self.assertEqual((device["country"], device["channel"]), ("NOR", "web"))
        # What the ledger says no to stands in the form, and the form is as it was.
        values.update(externalId="large-1", capacity="319")
        status, _, text = ann.ask("POST", "/my/devices", values)
        self.assertEqual(status, 422)
        self.assertIn("at most 250 kW", text)
        self.assertIn('value="large-1"', text)
        # Refused rows come back as they are, and are right when they are corrected: also ones that
        # only the ledger refuses, which do not keep the others out.
        table = ("externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
                 "commissioningDate,deviceDescription\nok-1,-1,36,KEN,ES100,TC120,20,2024-01-01,"
                 "Rooftop\nbad-1,-2,35,KEN,ES100,TC120,5,2024-01-01,Lantern\n"
                 "bad-2,-2,34.8,KEN,ES100,TC120,7,2099-01-01,Rooftop\n")
        _, job, _ = ann.upload(table, kind="devices")
        ann.ask("POST", job, {})
        processes.poll("the table is read", lambda: "<h2>Done" in ann.ask("GET", job)[2])
        refused = ann.ask("GET", job + "/refused.csv")[2]
        self.assertEqual(len(refused.splitlines()), 3, refused)
        refused = refused.replace(",5,", ",0.005,").replace("2099-", "2023-")
        _, job, _ = ann.upload(refused, kind="devices")
        ann.ask("POST", job, {})
        processes.poll("the rest is read", lambda: "<h2>Done" in ann.ask("GET", job)[2])
        self.assertIn("2 recorded, 0 already known, 0 refused", ann.ask("GET", job)[2])
        # They are found by what they are called here, and what they are.
        for wanted, found in (("BAD-2", 1), ("ok", 1), ("Norway", 1), ("lantern", 1), ("nothing", 0)):
            page = ann.ask("GET", f"/my/devices?q={wanted}")[2]
            self.assertEqual(page.count('href="/my/devices/D'), found, wanted)


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class PortalWalkTests(PortalWalk):
    def walk(self, number, **options):
        self.has_script = options.get("java_script_enabled", True)
        context = self.browser.new_context(**options, extra_http_headers=WAITING)
        self.addCleanup(context.close)
        page = context.new_page()
        page.set_default_timeout(1_000 * PATIENCE)
        page.goto(self.invite("Dora", self.developer))
        self.look(page)
        self.fill(page, login=f"dora{number}", password=PASSWORD)
        page.click("text=Begin")
        self.menu(page, "Devices")
        device = f"CLINIC-{number}"
        self.fill(page, externalId=device, countryCode="Kenya", latitude="-1.28",
                  longitude=f"36.{82 + number}", capacity="12.5", commissioningDate="2021-05-31",
                  deviceDescription="Rooftop Solar", offTaker="Health Facility",
                  gridInterconnection="true")
        page.click("main button:has-text('Register')")
        page.wait_for_selector("text=Nothing is recorded yet")
        self.look(page)
        page.click("main button:has-text('Yes, register it')")
        page.wait_for_selector("text=is registered")
        self.assertIn(device, page.inner_text("#devices"))
        self.look(page)
        page.click("#devices tbody tr:last-child a")
        page.wait_for_selector("text=A new meter")
        self.look(page)
        self.menu(page, "Readings")
        # The walks share an account, which remembers the answers for a header.
        header = ("Datum;Erzeugung\n", "Date;Production\n")[number]
        path = self.write("june.csv", header + "".join(
            f"{day:02}/06/202{2 + number};{40 + day % 5},5\n" for day in range(1, 13)))
        page.set_input_files("[name=file]", path)
        self.fill(page.locator("form:has([name=file])"), device=device)
        page.click("main button:has-text('Preview')")
        page.wait_for_selector("text=Discard upload")
        # The file leaves things open, and is asked about them one after the other.
        answers = {"unit": "kWh", "dates": "dmy", "decimal": "comma"}
        while "How should it be read?" in page.inner_text("main"):
            self.assertTrue(answers, page.inner_text("main"))
            for name in list(answers):
                if page.locator(f"select[name={name}]").is_visible():
                    self.fill(page, **{name: answers.pop(name)})
            self.assertEqual(page.locator("text=Discard upload").count(), 1)
            with page.expect_navigation():
                page.click("text=Update preview")
            self.look(page)
        self.assertLess(len(answers), 3)
        page.wait_for_selector("text=Device by device")
        self.look(page)
        page.click("main button.primary:has-text('Issue')")
        page.wait_for_selector("h2:text('Done')")
        self.assertIn("12 recorded", page.inner_text("main"))
        self.menu(page, "Certificates")
        self.look(page)
        transfer = page.locator("form:has([value=transfer])")
        self.fill(transfer, amount="300", to="a3")
        transfer.locator("button").click()
        self.assertIn("You transfer 300 kWh to", page.inner_text("main"))
        page.click("text=Yes, transfer 300 kWh")
        page.click("text=See it on the ledger")
        page.wait_for_selector("text=What it changed")
        # The buyer uses them, and has a statement to show.
        page.goto(self.home + "/my")
        self.log_out(page)
        page.goto(self.invite("Bea", self.buyer))
        self.fill(page, login=f"bea{number}", password=PASSWORD)
        page.click("text=Begin")
        self.menu(page, "Certificates")
        use = page.locator("form:has([value=use])")
        self.fill(use, amount="250", beneficiary="Blue Lake Foods", location="Germany",
                  purpose="Scope 2 report", period=f"202{2 + number}")
        use.locator("button").click()
        page.click("text=Yes, redeem 250 kWh")
        page.click("text=See and print the statement")
        self.assertIn("250\u00a0kWh of solar energy", page.inner_text(".statement"))

    @pytest.mark.slow
    def test_every_page_fits_and_is_for_everybody(self):
        """For a phone and a desk, light and dark; the initiative sees most of them."""
        self.has_script = True
        link, state = self.invite("Ines", self.initiative), None
        for width, scheme in ((390, "dark"), (1280, "light")):
            context = self.browser.new_context(
                viewport={"width": width, "height": 900}, color_scheme=scheme, storage_state=state,
                extra_http_headers=WAITING)
            self.addCleanup(context.close)
            page = context.new_page()
            page.set_default_timeout(1_000 * PATIENCE)
            for path in ("login", "register", "recover", "code", "help"):
                if state is None:
                    page.goto(f"{self.home}/my/{path}")
                    self.look(page)
            if state is None:
                page.goto(link)
                self.fill(page, login="ines", password=PASSWORD)
                page.click("text=Begin")
                state = context.storage_state()
            for path in ("", "/devices", "/readings", "/certificates",
                         "/people", "/activity", "/clients", "/network", "/you", "/reviews", "/attestations", "/help"):
                with self.subTest(path=path, width=width):
                    page.goto(f"{self.home}/my{path}")
                    self.assertNotIn("That did not work", page.inner_text("main"))
                    self.look(page)
            # What is shown once has long lines.
            page.goto(self.home + "/my/people")
            page.click("text=Create an API token")
            form = page.locator("form:has([value=program])")
            self.fill(form, program="Monitoring")
            form.locator("button").click()
            page.wait_for_selector("text=The token, shown only now")
            self.look(page)

    def open_account(self, page, login):
        """Asks for an account by form, is let in, and puts the recovery sheet away."""
        page.goto(self.home + "/my/login")
        page.click("text=Open an account")
        self.look(page)
        self.fill(page, kind="developer", legalName=f"Hill School {login}", country="Kenya",
                  registration="PVT-7", address="Nakuru", contact="+254 51 000",
                  name="Amina", login=login, password=PASSWORD)
        page.click("text=I accept these terms")
        page.click("main button:has-text('Apply')")
        page.wait_for_selector("text=Your account is awaiting approval")
        self.look(page)
        staff = Client(self.port)
        staff.join(self.invite("Staff", self.initiative), f"staff-{login}")
        number = re.search(r"/my/applications/(\d+)",
                           staff.ask("GET", "/my/clients")[2]).group(1)
        staff.ask("POST", "/my/clients", {"application": number, "choice": "accept", "sure": "yes"})
        page.reload()
        self.assertIn("steps done", page.inner_text("main"))
        page.click("text=Print the recovery sheet")
        self.look(page)
        sheet = page.inner_text("main")
        page.click("text=It is on paper")
        return re.search(r"A\d+", sheet).group(), re.search(r"(?:[0-9a-f]{4} ?){16}", sheet).group()

    def upload(self, page, path, button, **values):
        form = page.locator("form:has([name=file])")
        self.fill(form, **values)
        form.locator("[name=file]").set_input_files(path)
        form.locator("button").click()
        page.click(f"text={button}")

    @pytest.mark.slow
    def test_a_developer_begins(self):
        for mark, page in self.small_and_large():
            with self.subTest(mark=mark):
                self.begin(page, f"amina-{mark}")

    def begin(self, page, login):
        """The first day: devices with mistakes and without, a year of readings, a killed node."""
        context = page.context
        self.open_account(page, login)
        columns = ("externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
                   "commissioningDate,deviceDescription\n")
        rows = [f"HOME-{number},-1.2,36.8,KEN,ES100,TC120,{'0,2' if number < 3 else '0.2'},"
                "2024-01-01,Solar Home System\n" for number in range(300)]
        page.click("#checklist >> text=Add your devices")
        self.upload(page, self.write("homes.csv", columns + "".join(rows)), "Register these devices")
        page.wait_for_selector("h2:text('Done')")
        self.assertIn("297 recorded, 0 already known, 3 refused", page.inner_text("main"))
        self.look(page)
        right = "".join(row.replace("0,2", "0.2") for row in rows)
        self.menu(page, "Devices")
        self.upload(page, self.write("right.csv", columns + right), "Register these devices")
        page.wait_for_selector("h2:text('Done')")
        self.assertIn("3 recorded, 297 already known, 0 refused", page.inner_text("main"))
        # A year of readings; the browser is closed, and the node is killed.
        start = datetime.date(2024, 1, 1)
        reads = "".join(
            f"HOME-{number},{start + datetime.timedelta(day)},{start + datetime.timedelta(day + 1)},"
            f"{400 + day}\n" for day in range(365) for number in range(20))
        self.menu(page, "Readings")
        self.upload(page, self.write("year.csv", "device,start,end,wh\n" + reads),
                    "Issue 4,248 D-RECs")
        job, state = page.url, context.storage_state()
        context.close()
        self.network.kill()
        self.network.start()
        later = self.browser.new_context(
            storage_state=state, java_script_enabled=self.has_script, extra_http_headers=WAITING)
        self.addCleanup(later.close)
        page = later.new_page()
        page.set_default_timeout(1_000 * PATIENCE)
        page.goto(job)
        page.wait_for_selector("h2:text('Done')")
        recorded, known = map(int, re.search(
            r"(\d+) recorded (\d+) already known 0 refused", page.inner_text("main").replace(",", "")).groups())
        self.assertEqual(recorded + known, 365 * 20)
        page.click("text=what you hold")
        self.assertIn("2024", page.inner_text("table"))

    @pytest.mark.slow
    def test_the_only_administrator_has_lost_the_password(self):
        for mark, page in self.small_and_large():
            account, code = self.open_account(page, f"abel-{mark}")
            self.log_out(page)
            page.click("text=Forgot your password?")
            self.look(page)
            self.fill(page, account=account, code=code, name="Abel", login=f"abel-{mark}",
                      password=PASSWORD[::-1])
            page.click("text=Recover the account")
            page.wait_for_selector(f"dd:text-is('{account}')")
            self.assertNotIn(code.strip(), page.inner_text("main"))
            page.click("text=It is on paper")
            self.assertIn("steps done", page.inner_text("main"))

    @pytest.mark.slow
    def test_the_initiative_approves_an_aggregator_and_sets_a_yield(self):
        for mark, page in self.small_and_large():
            self.drec("account", "register", "--kind", "aggregator", "--name", f"Agents {mark}",
                      "--country", "UGA", "--new-key", self.path(f"agents-{mark}.key"),
                      *self.aggregator)
            page.goto(self.invite("Ines", self.initiative))
            self.fill(page, login=f"ines-{mark}", password=PASSWORD)
            page.click("text=Begin")
            page.click(":is(#next, .tasks li):has-text('waiting for approval') a")
            self.look(page)
            page.click("button:text('Approve')")
            page.wait_for_selector("text=can act")
            self.fill(page.locator("form:has([value=yield])"), country="Kenya",
                      source="Global Solar Atlas", effective="2033-01-01", **{"yield": "1650"})
            page.click("text=Preview the yield")
            page.click("text=Yes, set the yield")
            page.wait_for_selector("text=The yield is set")
            self.look(page)
            page.click("button:text('Cancel')")
            page.wait_for_selector("text=The change is cancelled")

    @pytest.mark.slow
    def test_a_month_at_a_desk(self):
        self.walk(0, viewport={"width": 1280, "height": 900})

    def test_a_month_on_a_phone_without_scripts(self):
        self.walk(1, viewport={"width": 390, "height": 800}, color_scheme="dark",
                  java_script_enabled=False)
