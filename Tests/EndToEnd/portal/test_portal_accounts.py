"""Accounts by form: asked for and accepted, registered for clients, worked for, taken over with a
recovery sheet; and what the initiative decides.
"""

import html
import json
import re
import shutil
import time
import urllib.parse

from harness import processes
from harness.login_codes import code
from harness.portal_client import APPLICANT, PASSWORD, Client, PortalNetwork

WISH = {"kind": "developer", "legalName": "Hill School", "country": "Kenya", "password": PASSWORD, **APPLICANT}


class PortalAccountTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def member(self, login, who):
        client = Client(self.port)
        self.assertEqual(client.join(self.invite(login, who), login)[:2], (303, "/my"))
        return client

    @staticmethod
    def fields(page):
        """What the forms of a page send along."""
        return {name: html.unescape(value)
                for name, value in re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', page)}

    def apply(self, login, **changes):
        client = Client(self.port)
        answer = client.ask("POST", "/my/register", {**WISH, "login": login, "name": login, **changes})
        return client, answer

    def test_somebody_asks_for_an_account_and_gets_it(self):
        for changes, says in (
                ({"country": "Atlantis"}, "No country"), ({"password": "short"}, "5 characters"),
                ({"kind": "auditor", "legalName": ""}, "Only companies"),
                ({"kind": "initiative"}, "Choose one"), ({"name": ""}, "Enter your name"),
                ({"terms": ""}, "Accept the terms"), ({"address": ""}, "Please fill this in")):
            with self.subTest(changes=changes):
                answer = self.apply("amina", **changes)[1]
                self.assertEqual(answer[0], 422)
                self.assertIn(says, answer[2])
        amina, answer = self.apply("amina", legalName="Hill <b> School")
        self.assertEqual(answer[:2], (303, "/my"))
        self.assertIn("This name is already taken", self.apply("amina")[1][2])
        # There is nothing to do before the member has answered.
        for path in ("/my", "/my/devices", "/my/people"):
            self.assertIn("awaiting approval", amina.ask("GET", path)[2])
        for client in amina, Client(self.port):
            self.assertIn("mailto:help@north.example", client.ask("GET", "/my/help")[2])
        staff = self.member("staff", self.initiative)
        self.assertIn("for an account", staff.ask("GET", "/my")[2])
        page = staff.ask("GET", "/my/clients")[2]
        self.assertIn("Hill &lt;b&gt; School", page)
        number = re.search(r"/my/applications/(\d+)", page).group(1)
        # Whoever is no sponsor here has no say.
        other = self.member("other", self.aggregator)
        self.assertNotIn("Hill", other.ask("GET", "/my/clients")[2])
        answer = {"application": number, "choice": "accept", "sure": "yes"}
        self.assertEqual(other.ask("POST", "/my/clients", answer)[0], 409)
        self.assertIn("can now start working", staff.ask("POST", "/my/clients", answer)[2])
        self.assertEqual(staff.ask("POST", "/my/clients", answer)[0], 409)
        self.assertIn("steps done", amina.ask("GET", "/my")[2])

        ben = self.apply("ben", legalName="")[0]
        page = staff.ask("GET", "/my/clients")[2]
        number = re.search(r"/my/applications/(\d+)", page).group(1)
        staff.ask("POST", "/my/clients", {
            "application": number, "choice": "decline", "reason": "Not in <i>our</i> country", "sure": "yes"})
        self.assertIn("Not in &lt;i&gt;our", ben.ask("GET", "/my")[2])
        self.assertEqual(ben.ask("POST", "/my/leave", {"again": "yes"})[1], "/my/register")
        self.assertEqual(self.apply("ben", legalName="")[1][0], 303)

    def test_the_sheet_lets_in_when_all_passwords_are_lost(self):
        cleo = self.apply("cleo", legalName="River School")[0]
        staff = self.member("staff2", self.initiative)
        page = staff.ask("GET", "/my/clients")[2]
        number = re.search(r"/my/applications/(\d+)", page.split("River School")[1]).group(1)
        staff.ask("POST", "/my/clients", {"application": number, "choice": "accept", "sure": "yes"})
        self.assertIn("Print the recovery sheet", cleo.ask("GET", "/my")[2])
        sheet = cleo.ask("GET", "/my/sheet")[2]
        account = re.search(r"<dd>(A\d+)</dd>", sheet).group(1)
        code = re.search(r"<code>([0-9a-f ]{79})</code>", sheet).group(1)
        cleo.ask("POST", "/my/sheet", {})
        self.assertEqual(cleo.ask("GET", "/my/sheet")[0], 404)
        with open(self.path("net/node-0/portal/portal.sqlite"), "rb") as file:
            self.assertNotIn(bytes.fromhex(code), file.read())

        lost = Client(self.port)
        values = {"account": account.lower(), "code": code.upper(), "login": "cleo", "name": "Cleo",
                  "password": PASSWORD + "!"}
        wrong = ("0" if code[0] != "0" else "1") + code[1:]
        for changes in ({"code": wrong}, {"account": "A1"}, {"account": "A999"}, {"code": "12"}):
            answer = lost.ask("POST", "/my/recover", {**values, **changes})
            self.assertEqual(answer[0], 422, changes)
        # Somebody of another account keeps the name.
        answer = lost.ask("POST", "/my/recover", {**values, "login": "staff2"})
        self.assertIn("already taken", answer[2])
        self.assertEqual(lost.ask("POST", "/my/recover", values)[:2], (303, "/my/sheet"))
        self.assertIn(f"<dd>{account}</dd>", lost.ask("GET", "/my/sheet")[2])
        self.assertIn("The recovery sheet", lost.ask("GET", "/my/activity")[2])
        # Who was in is out, and the old sheet is worth nothing.
        self.assertEqual(cleo.ask("GET", "/my")[0], 303)
        self.assertEqual(lost.ask("POST", "/my/recover", values)[0], 422)

    def test_an_aggregator_registers_a_client_and_works_for_it(self):
        agent = self.member("agent", self.aggregator)
        number = re.search(
            r'name="number" value="([0-9a-f]{32})"', agent.ask("GET", "/my/clients")[2]).group(1)
        client = {"kind": "developer", "legalName": "Lake\tFarm", "country": "UGA", "person": "Fay",
                  "lent": "site", "number": number}
        page = agent.ask("POST", "/my/clients", client)[2]
        # The page is loaded again.
        self.assertIn("already done", agent.ask("POST", "/my/clients", client)[2])
        account = re.search(r"(A\d+) is registered", page).group(1)
        # The first link is lost.
        lost = re.search(r"/my/join\?code=[0-9a-f]{64}", page).group(0)
        key = re.search(r'name="link" value="([0-9a-f]{64})"', page).group(1)
        link = re.search(r"/my/join\?code=[0-9a-f]{64}",
                         agent.ask("POST", "/my/clients", {"link": key})[2]).group(0)
        fay = Client(self.port)
        self.assertEqual(fay.join(lost, "fay")[0], 404)
        self.assertEqual(fay.join(link, "fay")[:2], (303, "/my"))
        self.assertIn("already joined", agent.ask("POST", "/my/clients", {"link": key})[2])
        self.assertIn(f"<dd>{account}</dd>", fay.ask("GET", "/my/sheet")[2])

        self.assertIn("Lake Farm", agent.ask("GET", "/my/clients")[2])
        self.assertEqual(agent.ask("POST", "/my/act", {"account": "A1"})[0], 422)
        self.assertEqual(agent.ask("POST", "/my/act", {"account": account})[1], "/my")
        self.assertIn("Back to your own account", agent.ask("GET", "/my")[2])
        device = {
            "externalId": "BARN", "countryCode": "UGA", "latitude": "0.35", "longitude": "32.58",
            "capacity": "5", "commissioningDate": "2022-01-01", "deviceDescription": "Rooftop Solar",
            "offTaker": "Agriculture", "gridInterconnection": "false", "sure": "yes"}
        self.assertIn("is registered", agent.ask("POST", "/my/devices", device)[2])
        # A form that was opened before somebody went back to the own account, in another tab.
        mark = re.search(r'name="for" value="([^"]+)"', agent.ask("GET", "/my/devices")[2]).group(1)
        agent.ask("POST", "/my/act", {})
        late = {**device, "externalId": "LATE", "latitude": "1.35", "for": mark}
        status, _, page = agent.ask("POST", "/my/devices", late)
        self.assertEqual(status, 409)
        self.assertIn("This form was for", page)
        self.assertIn(f"({account})</h1>", page)
        page = agent.ask("POST", "/my/act", self.fields(page))[2]
        self.assertIn("Your input is still here", page)
        self.assertNotIn("LATE", fay.ask("GET", "/my/devices")[2])
        self.assertIn("is registered", agent.ask("POST", "/my/devices", self.fields(page))[2])
        self.assertIn("LATE", fay.ask("GET", "/my/devices")[2])
        self.assertEqual(fay.ask("POST", "/my/devices", late)[0], 409)
        # A question names what would be signed, so it is for that account, too.
        question = "/my/devices?" + urllib.parse.urlencode({"q": "LATE", "for": mark.replace(account, "A2")})
        status, _, page = agent.ask("GET", question)
        self.assertEqual(status, 409)
        self.assertEqual(self.fields(page)["to"], question)
        self.assertIn("BARN", fay.ask("GET", "/my/devices")[2])
        # What was not lent: certificates and people.
        self.assertNotIn("Transfer certificates", agent.ask("GET", "/my/certificates")[2])
        self.assertNotIn("Invite a colleague", agent.ask("GET", "/my/people")[2])
        activity = fay.ask("GET", "/my/activity")[2]
        self.assertIn("Web form", activity)
        self.assertIn('href="/accounts/A2"', activity)
        agent.ask("POST", "/my/act", {})
        self.assertNotIn("Back to your own account", agent.ask("GET", "/my")[2])
        # A monthly order by who works for the account; its owner ends it.
        agent.ask("POST", "/my/act", {"account": account})
        order = {"deed": "use", "share": "100", "beneficiary": "Fay", "location": "UGA", "purpose": "Light"}
        self.assertNotIn("from now on", agent.ask("POST", "/my/orders", order)[2])
        extended = fay.ask("POST", "/my/people", {"delegate": "A2", "lent": "trading", "do": "extend"})[2]
        self.assertIn('<option value="site"', extended.split('value="same"')[1].split("</select>")[0])
        self.assertNotIn('value="most"', extended.split('value="same"')[1].split("</select>")[0])
        self.assertIn("from now on", agent.ask("POST", "/my/orders", order)[2])
        key = re.search(r'name="end" value="([0-9a-f]{64})"', fay.ask("GET", "/my/orders")[2]).group(1)
        self.assertIn("The order has ended", fay.ask("POST", "/my/orders", {"end": key})[2])
        # What has ended has ended for whoever is there.
        self.assertIn("The change is saved", fay.ask("POST", "/my/people", {"delegate": "A2"})[2])
        self.assertNotIn("Back to your own account", agent.ask("GET", "/my")[2])
        self.assertEqual(fay.ask("POST", "/my/people", {"delegate": "A999", "lent": "site"})[0], 422)

    def test_the_initiative_approves_and_sets_yields(self):
        agent = self.member("agent2", self.aggregator)
        agent.ask("POST", "/my/clients", {
            "kind": "aggregator", "legalName": "New Agents", "country": "UGA", "person": "Gus",
            "lent": "none"})
        self.assertEqual(agent.ask("GET", "/my/network")[0], 403)
        self.assertEqual(agent.ask("POST", "/my/network", {"do": "approve", "account": "A2"})[0], 403)
        staff = self.member("staff3", self.initiative)
        self.assertIn("for approval", staff.ask("GET", "/my")[2])
        page = staff.ask("GET", "/my/network")[2]
        account = re.search(r'name="account" value="(A\d+)"', page).group(1)
        self.assertIn("can act", staff.ask(
            "POST", "/my/network", {"do": "approve", "account": account})[2])
        self.assertEqual(self.json("show", account)["status"], "active")
        self.assertIn("Approved <bdi>New Agents", staff.ask("GET", "/my/activity?action=approveAccount")[2])
        staff.ask("POST", "/my/network", {"do": "suspend", "account": "New Agents", "sure": "yes"})
        self.assertIn("New Agents", staff.ask("GET", "/my/network?status=suspended")[2])
        values = {"do": "yield", "country": "Kenya", "yield": "1650", "source": "A <table>",
                  "effective": "2033-01-01"}
        self.assertRegex(staff.ask("POST", "/my/network", values)[2],
                         r"Kenya: the yield becomes <strong>1,650 kWh.* The default of [1-9]")
        self.assertNotIn("A &lt;table&gt;", staff.ask("GET", "/my/network")[2])
        values["sure"] = "yes"
        for changes in ({"country": "?"}, {"yield": "much"}, {"source": ""},
                        {"effective": "tomorrow"}, {"effective": "2020-01-01"}):
            answer = staff.ask("POST", "/my/network", {**values, **changes})
            self.assertEqual(answer[0], 422, changes)
        self.assertIn("The yield is set", staff.ask("POST", "/my/network", values)[2])
        page = staff.ask("GET", "/my/network")[2]
        self.assertIn("A &lt;table&gt;", page)
        effective = re.search(r'name="effective" value="([^"]+Z)"', page).group(1)
        self.assertIn("is cancelled", staff.ask("POST", "/my/network", {
            "do": "cancel", "country": "KEN", "effective": effective})[2])

    def test_a_login_asks_for_a_code_and_a_password_is_changed(self):
        lea, elsewhere = self.member("lea", self.developer), Client(self.port)
        login = {"login": "lea", "password": PASSWORD}
        self.assertEqual(elsewhere.ask("POST", "/my/login", login)[1], "/my")
        page = lea.ask("GET", "/my/you")[2]
        secret = re.search(r'name="secret" value="([0-9a-f]{40})"', page).group(1)
        values = {"do": "on", "secret": secret, "password": PASSWORD}
        now = int(time.time()) // 30
        self.assertEqual(lea.ask("POST", "/my/you", {**values, "code": code(secret, now + 9)})[0], 422)
        self.assertEqual(
            lea.ask("POST", "/my/you", {**values, "code": code(secret, now)})[:2], (303, "/my/you"))
        thief = Client(self.port)
        onward = {"to": "/my/devices"}
        page = thief.ask("POST", "/my/login", {**login, **onward})[2]
        self.assertIn("Enter your login code", page)
        self.assertIn('name="to" value="/my/devices"', page)
        for path in ("/my", "/my/you", "/my/people"):
            self.assertEqual(thief.ask("GET", path)[0], 303, path)
        # The code that lea has typed is spent.
        self.assertEqual(thief.ask("POST", "/my/code", {"code": code(secret, now)})[0], 401)
        self.assertEqual(thief.ask("POST", "/my/code", {"code": code(secret, now + 1), **onward})[1], "/my/devices")
        self.assertEqual(thief.ask("GET", "/my")[0], 200)

        change = {"do": "password", "old": PASSWORD, "new": "another " + PASSWORD}
        self.assertEqual(lea.ask("POST", "/my/you", {**change, "old": "x" * 15})[0], 422)
        self.assertEqual(lea.ask("POST", "/my/you", {**change, "new": "short"})[0], 422)
        self.assertIn("Your password is changed", lea.ask("POST", "/my/you", change)[2])
        self.assertEqual((thief.ask("GET", "/my")[0], lea.ask("GET", "/my")[0]), (303, 200))
        self.assertEqual(thief.ask("POST", "/my/login", login)[0], 401)
        lea.ask("POST", "/my/you", {"do": "off", "password": change["new"]})
        login["password"] = change["new"]
        self.assertEqual(elsewhere.ask("POST", "/my/login", login)[1], "/my")

    def test_a_form_outlives_its_session(self):
        max_, window = self.member("max", self.developer), Client(self.port)
        cookie = max_.cookies["drec"]
        max_.ask("POST", "/my/leave", {})
        max_.cookies["drec"] = cookie
        status, _, text = max_.ask("POST", "/my/people", {"name": "<Nora>", "role": "metering"})
        self.assertEqual(status, 401)
        self.assertIn("Log in to continue", text)
        login = dict(re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', text))
        login = {name: html.unescape(value) for name, value in login.items()}
        login.update(login="max", password=PASSWORD)
        status, _, text = max_.ask("POST", "/my/login", login)
        self.assertIn("still here", text)
        form = dict(re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', text))
        self.assertEqual(form, {"name": "&lt;Nora&gt;", "role": "metering"})
        self.assertIn("/my/join?code=", max_.ask("POST", "/my/people", {
            "name": "<Nora>", "role": "metering"})[2])
        # It goes nowhere else.
        login["again"] = "https://evil.example/"
        self.assertEqual(window.ask("POST", "/my/login", login)[:2], (303, "/my"))

    def test_a_device_gets_larger_a_new_meter_and_an_end(self):
        device = self.device(self.developer, "wall")
        kay, other = self.member("kay", self.developer), self.member("kim2", self.buyer)
        self.assertEqual(other.ask("GET", f"/my/devices/{device}")[0], 404)
        self.assertEqual(other.ask("POST", f"/my/devices/{device}", {"do": "close"})[0], 404)
        def change(**values):
            return kay.ask("POST", f"/my/devices/{device}", values)
        for values in ({"do": "change"}, {"do": "change", "capacity": "big"},
                       {"do": "change", "capacity": "7", "effective": "soon"}, {"do": "meter"},
                       {"do": "close", "end": "2090-01-01"}):
            self.assertEqual(change(**values)[0], 422, values)
        self.assertIn("The change is recorded", change(do="change", capacity="7.5")[2])
        # Two changes need two seconds.
        processes.poll("the meter is changed", lambda: change(do="meter", meter="SN-77")[0] == 200)
        record = self.json("show", device)
        self.assertEqual(record["capacityWatts"], 7500)
        self.assertIsNotNone(record["meterHash"])
        processes.poll("it is closed", lambda: "This device is closed" in change(do="close", sure="yes")[2])

    def test_a_reading_is_typed_in(self):
        self.device(self.developer, "my roof")
        ivo = self.member("ivo", self.developer)
        values = {"device": "my roof", "from": "2021-07-01", "to": "2021-07-31", "energy": "812,5"}
        for changes in ({"to": "2021-06-01"}, {"energy": "much"}, {"energy": ""}, {"device": ""},
                        {"from": "July"}):
            self.assertEqual(ivo.ask("POST", "/my/readings", {**values, **changes})[0], 422, changes)
        status, job, _ = ivo.ask("POST", "/my/readings", values)
        self.assertEqual(status, 303)
        self.assertIn("812.5\u00a0kWh", ivo.ask("GET", job)[2])
        ivo.ask("POST", job, {})
        processes.poll("it is recorded", lambda: "<h2>Done" in ivo.ask("GET", job)[2])
        self.assertIn("1 recorded", ivo.ask("GET", job)[2])

    def test_a_second_company_of_one_name_needs_a_confirmation(self):
        staff = self.member("staff4", self.initiative)
        names = ("Écho <Solar> Ltd.", "ECHO-SOLAR Limited")
        applicants = [self.apply(f"echo{number}", legalName=name)[0] for number, name in enumerate(names)]
        for name, applicant, warning in zip(names, applicants, ("has also applied", "is called"), strict=True):
            row = staff.ask("GET", "/my/clients")[2].split(html.escape(name))[1]
            answer = {"application": re.search(r"/my/applications/(\d+)", row).group(1), "choice": "accept"}
            page = staff.ask("POST", "/my/clients", answer)[2]
            self.assertEqual((warning in page, "<Solar>" in page), (True, False))
            self.assertIn("awaiting approval", applicant.ask("GET", "/my")[2])
            self.assertIn("can now start", staff.ask("POST", "/my/clients", self.fields(page))[2])

    def test_yesterdays_file_brings_nobody_back(self):
        bob, ann = self.member("bob5", self.developer), self.member("ann5", self.developer)
        store = self.path("net/node-0/portal/portal.sqlite")
        shutil.copy(store, self.path("yesterday"))
        row = next(row for row in ann.ask("GET", "/my/people")[2].split("<tr>") if "bob5" in row)
        key = re.search(r'name="remove" value="([0-9a-f]{64})"', row).group(1)
        ann.ask("POST", "/my/people", {"remove": key, "sure": "yes"})
        self.network.kill()
        shutil.copy(self.path("yesterday"), store)
        self.network.start()
        self.assertEqual(ann.ask("GET", "/my")[0], 200)
        self.assertEqual(bob.ask("GET", "/my")[0], 303)
        bob.ask("POST", "/my/login", {"login": "bob5", "password": PASSWORD})
        self.assertEqual(bob.ask("GET", "/my")[0], 303)

    def test_several_uses_are_on_one_sheet(self):
        self.device(self.developer, "sheet")
        path = self.write("sheet.csv", "device,start,end,wh\nsheet,2021-06-01,2021-06-02,20000\n")
        self.drec("readings", "submit", path, *self.developer)
        self.drec("transfer", "9kWh", "--to", "A3", *self.developer)
        for name in ("Lake <Foods>", "Lake Foods\u2019 brewery", "Lake Foods Berlin"):
            self.drec("redeem", "2kWh", "--beneficiary", name, "--location", "DEU", "--purpose",
                      "Scope 2", "--from", "2021-01-01", "--until", "2022-01-01", *self.buyer)
        una = self.member("una", self.buyer)
        self.assertNotIn("Since your last visit", una.ask("GET", "/my")[2])
        una.ask("POST", "/my/leave", {})
        una.ask("POST", "/my/login", {"login": "una", "password": PASSWORD})
        login = int(time.time())
        processes.poll("a second has passed", lambda: int(time.time()) > login)
        self.drec("transfer", "1kWh", "--to", "A3", *self.developer)
        processes.poll("the transfer is news", lambda: "Since your last visit" in una.ask("GET", "/my")[2])
        page = una.ask("GET", "/my/statements")[2]
        entries = re.findall(r'name="of" value="(\d+)"', page)
        self.assertEqual(len(entries), 3)
        self.assertIn("Select at least one", una.ask("GET", "/my/statements/sheet")[2])
        chosen = "&".join(f"of={entry}" for entry in entries)
        sheet = una.ask("GET", f"/my/statements/sheet?{chosen}")[1]
        self.assertEqual(sheet, "/redemptions/" + ",".join(entries))
        status, _, text = una.ask("GET", sheet)
        self.assertEqual(status, 200)
        self.assertIn("Lake &lt;Foods&gt;", text)
        self.assertIn("6\u00a0kWh of solar energy", text)
        for wrong, status in ((f"{entries[0]},", 400), (f"{entries[0]},{entries[0]}", 400),
                              (f"{entries[0]},999999", 404), ("1,x", 400)):
            self.assertEqual(una.ask("GET", "/redemptions/" + wrong)[0], status, wrong)

    def act(self, token, path, body, key="", kind="text/csv"):
        """What a program gets: the status and the answer."""
        headers = {"Authorization": f"Bearer {token}", "Content-Type": kind}
        if key:
            headers["Idempotency-Key"] = key
        method = "POST" if body is not None else "GET"
        if body is not None and kind == "application/json":
            body = json.dumps(body)
        status, location, text = Client(self.port).ask(method, path, headers=headers, body=body)
        return status, location, json.loads(text) if text.startswith("{") else text

    def test_a_program_acts_with_a_token_until_it_is_ended(self):
        zoe = self.member("zoe", self.developer)
        page = zoe.ask("POST", "/my/people", {"do": "program", "program": "<Loader>", "lent": "most", "days": "90"})[2]
        token = re.search(r"<code>(drec_[0-9a-f]{64})</code>", page).group(1)
        self.assertIn("&lt;Loader&gt;", page)
        with open(self.path("net/node-0/portal/portal.sqlite"), "rb") as file:
            self.assertNotIn(bytes.fromhex(token[5:]), file.read())

        status, job, done = self.act(token, "/v1/acting/A4/devices", [
            {"externalId": "API-1", "latitude": -1.2, "longitude": 36.8, "countryCode": "KEN",
             "fuelCode": "ES100", "deviceTypeCode": "TC120", "capacity": 20,
             "commissioningDate": "2020-01-01", "deviceDescription": "Rooftop Solar"},
            {"externalId": "API-2", "countryCode": "KEN"}], kind="application/json")
        self.assertEqual((status, done["recorded"], done["refused"]), (200, 1, 1), done)
        self.assertIn("API-2", self.act(token, done["refusedRows"], None)[2])
        twin = "name,country,lat,lon,kW,since\nAPI-TWIN,KEN,-1.2,36.8,20,2020-01-01\n"
        for query, recorded in ("replace=yes", 0), ("acceptDoubts=yes", 1):
            self.assertEqual(self.act(token, f"/v1/acting/A4/devices?{query}", twin)[2]["recorded"], recorded)
        rows = "device,start,end,wh\nAPI-1,2022-06-01,2022-06-02,50000\n"
        first = self.act(token, "/v1/acting/A4/readings", rows, key="june")
        self.assertEqual((first[0], first[2]["recorded"]), (200, 1), first)
        # The answer was lost, and the program sends it again.
        self.assertEqual(self.act(token, "/v1/acting/A4/readings", rows, key="june"), first)
        self.assertEqual(self.act(token, "/v1/acting/A4/readings", rows)[2]["known"], 1)
        trade = {"kilowattHours": 7, "to": "A3"}
        sold = [self.act(token, "/v1/acting/A4/transfers", trade, key="sale", kind="application/json")
                for _ in range(2)]
        self.assertEqual((sold[0][0], sold[0]), (200, sold[1]))
        other = self.act(token, "/v1/acting/A4/transfers", {**trade, "kilowattHours": 8}, key="sale",
                         kind="application/json")
        self.assertEqual(other[0], 422, "a key that came with something else")
        self.assertEqual(self.json("show", "A3")["id"], "A3")
        self.device(self.register("developer")[1], "API-3", "--country", "MWI")
        year = time.gmtime().tm_year + 1
        wish = {"kilowattHours": 0, "country": "MWI", "from": f"{year}-01-01", "to": f"{year}-12-31"}
        asked = [self.act(token, "/v1/acting/A4/reservations", wish, key="next year", kind="application/json")
                 for _ in range(2)]
        self.assertEqual((asked[0][0], asked[0]), (200, asked[1]))
        shown = self.json("reservation", "show", str(asked[0][2]["entry"]))
        self.assertEqual((shown["buyer"], shown["askedDevices"], shown["targetKilowattHours"]), ("A4", 1, 0))
        for path, body, status in (
                ("/v1/acting/A4/reservations", {**wish, "kilowattHours": -1}, 422),
                ("/v1/acting/A4/reservations", {**wish, "frequency": "often"}, 422),
                ("/v1/acting/A4/reservations", {**wish, "country": "ISL"}, 409),
                ("/v1/acting/A3/reservations", wish, 403),
                ("/v1/acting/A4/transfers", {"kilowattHours": 10 ** 9, "to": "A3"}, 422),
                ("/v1/acting/A4/transfers", {"kilowattHours": 1, "to": "A999"}, 422),
                ("/v1/acting/A4/transfers", {"amount": 1}, 400), ("/v1/acting/A4/transfers", [1], 400),
                ("/v1/acting/A4/redemptions", {"kilowattHours": 1, "location": "DEU"}, 422),
                ("/v1/acting/A4/other", {}, 404), ("/v1/acting/x/readings", {}, 404),
                ("/v1/acting/A4/readings", [[1]], 400), ("/v1/acting/A4/readings", [], 400),
                ("/v1/acting/A4/transfers", {"kilowattHours": 1, "to": "A3", "vintage": "June 2022"}, 422),
                ("/v1/acting/A4/transfers", {"kilowattHours": 1, "to": "A3", "vintage": [2022]}, 400),
                ("/v1/acting/A4/transfers", {"kilowattHours": 1, "to": "A3", "period": 2022}, 400),
                ("/v1/acting/A4/readings?colour=red", [{"a": 1}], 400),
                ("/v1/acting/A4/readings?unit=bananas", [{"a": 1}], 422),
                # Of another account it may do nothing.
                ("/v1/acting/A3/readings", [{"a": 1}], 403),
                ("/v1/acting/A3/transfers", {"kilowattHours": 1, "to": "A4"}, 403)):
            answer = self.act(token, path, body, kind="application/json")
            self.assertEqual((answer[0], answer[2]["status"]), (status, status), (path, body, answer))
        self.assertEqual(self.act(token, "/v1/jobs/999999", None)[0], 404)

        rows = zoe.ask("GET", "/my/people")[2].split("<tr>")
        row = next(row for row in rows if "Loader" in row)
        key = re.search(r'name="remove" value="([0-9a-f]{64})"', row).group(1)
        zoe.ask("POST", "/my/people", {"remove": key, "sure": "yes"})
        for wrong in (token, "drec_" + "0" * 64, "", "x"):
            self.assertEqual(self.act(wrong, "/v1/acting/A4/readings", "x")[0], 401)
