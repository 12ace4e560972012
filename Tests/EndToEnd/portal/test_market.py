"""A school's month: evidence, attestors, certificates of a registry, a sale in the portal, and a
correction.
"""

import datetime
import re

import pytest
from harness import far_numbers, processes
from harness.page_text import words
from harness.portal_client import PortalNetwork


class PortalMarketTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    @pytest.mark.slow
    def test_a_schools_month(self):
        owner, school = self.register("developer")
        buyer, acme = self.register("buyer")
        project, people = self.attested_project(school)
        self.drec("units", "create", "1000", "--yes", *self.initiative)
        self.drec("units", "send", "200", "--to", buyer, *self.initiative)
        june = self.write("june.csv", "device,start,end,wh\nROOF,2023-06-01,2023-07-01,12000000\n")
        row = self.rows("readings", "submit", june, *school)["held"][0]
        evidence = str(row["entry"])
        other = self.write("other.csv", "device,start,end,wh\nROOF,2023-06-01,2023-07-01,11999999\n")
        auditor = people["auditor"][1]
        self.drec("attestation", "attest", evidence, "--file", other, *auditor, code=1, says="nothing was signed")
        self.drec("attestation", "attest", evidence, "--file", june, *auditor)
        self.drec("attestation", "issue", evidence, *acme, code=1, says="An operator is missing")
        self.drec("attestation", "attest", evidence, "--file", june, *people["metering-operator"][1])

        seller, client = self.member("school", school), self.member("acme", acme)
        self.assertIn('data-reason="ready"', seller.ask("GET", "/my")[2])
        self.assertIn("are issued", seller.ask("POST", "/my/market", {"do": "issue", "evidence": evidence})[2])
        eacs = f"EAC{project}-2023-1..2"
        self.assertEqual([(item["eacs"], item["programme"]) for item in self.json("registry", "due")["items"]],
                         [(f"EAC{project}-2023-1..12", 3)])
        self.assertIn(f"EAC{project}-2023-1..12", seller.ask("GET", "/my/official")[2])
        self.assertIn("Requested, no answer yet", seller.ask(
            "POST", "/my/official", {"range": eacs, "programme": "3"})[2])
        self.assertNotIn("null", self.drec("provenance", eacs, says="at the registry: requested").stdout)
        codes = ("--device-code", "F-1", "--recipient-account", "R-1")
        self.drec("registry", "export", eacs, self.path("request"), *codes)
        with open(self.path("request/meter-reads.csv"), encoding="utf-8-sig") as file:
            self.assertEqual([int(line.split(",")[4]) for line in list(file)[1:]], [2_000_000])
        registrar = self.member("registrar", people["registry"][1])
        self.assertIn("The registry has requests", registrar.ask("GET", "/my")[2])
        self.assertEqual(seller.ask("GET", "/my/registry")[0], 403)
        place = f"/my/registry/{eacs}"
        self.assertIn(place, registrar.ask("GET", "/my/registry")[2])
        self.assertIn("The registry refused", registrar.ask("GET", place)[2])
        answer = {"do": "issued", "which": eacs, "day": "2023-07-31", "first": "five"}
        page = registrar.upload("", place, **answer)[2]
        self.assertIn("Enter a number, such as 501", page)
        self.assertIn("Choose the file", page)
        for day, says in ("2999-01-01", "is in the future"), ("2013-07-31", "Is the date right?"):
            self.assertIn(says, registrar.upload("issue", place, **{**answer, "first": "501", "day": day})[2])
        self.assertEqual(seller.upload("issue", place, **{**answer, "first": "501"})[0], 403)
        self.assertIn("It is on the ledger", registrar.upload("issue", place, **{**answer, "first": "501"})[2])
        later = f"EAC{project}-2023-12"
        page = seller.ask("POST", "/my/market", {
            "do": "sell", "range": later, "price": "85", "sure": "yes",
            "until": str(datetime.date.today() + datetime.timedelta(9))})[2]
        self.assertIn("would be charged for each kWh", page)
        self.drec("registry", "request", later, "--programme", "3", *school)
        doubted = {**answer, "which": later, "first": "502", "block": "B"}
        page = registrar.upload("issue", f"/my/registry/{later}", **doubted)[2]
        self.assertIn("Are they different certificates?", page)
        self.drec("registry", "refuse", later, *people["registry"][1])
        self.assertIn("Nothing is pending", registrar.ask("GET", "/my/registry")[2])
        self.drec("registry", "export", eacs, self.path("again"), *codes, code=1, says="from number 501 on")
        page = seller.ask("POST", "/my/market", {"do": "sell", "range": eacs, "price": "x", "until": "2099"})[2]
        self.assertIn("This is not a number", page)
        until = str(datetime.date.today() + datetime.timedelta(90))
        sale = {"do": "sell", "range": eacs, "price": "85", "until": until, "number": "5a" * 16}
        self.assertIn("Another account holds", client.ask("POST", "/my/market", sale)[2])
        self.assertIn("170 EDM in all", seller.ask("POST", "/my/market", sale)[2])
        for says in "now for sale", "already done":
            self.assertIn(says, seller.ask("POST", "/my/market", {**sale, "sure": "yes"})[2])
        page = client.ask("GET", "/my/market")[2]
        self.assertIn("United States, 2023", page)
        place = re.search(r"/my/market/\d+", page).group(0)
        extend = {"do": "extend", "offer": place.rsplit("/", 1)[1], "until": "soon"}
        self.assertEqual(seller.ask("POST", place, extend)[0], 422)
        extend["until"] = str(datetime.date.today() + datetime.timedelta(120))
        self.assertIn("The offer now ends on", seller.ask("POST", place, extend)[2])
        self.assertIn(extend["until"], client.ask("GET", place)[2])
        reduce = {"do": "reduce", "offer": extend["offer"], "units": "some"}
        self.assertEqual(seller.ask("POST", place, reduce)[0], 422)
        for units in "0", "3":
            self.assertRegex(seller.ask("POST", place, {**reduce, "units": units})[2],
                             'id="f-units-problem">.*' + ("2 are left" if units == "3" else ""))
        page = client.ask("GET", place + "?units=2")[2]
        self.assertIn("Total 173.4 EDM", words(page))
        self.assertIn("Your readings for attestation", seller.ask("GET", "/my/market")[2])
        bought = client.ask("POST", place, {"do": "buy", "units": "2", "total": "173.399999"})[2]
        self.assertIn("including the fee, exceeds the buyer", bought)
        bought = client.ask("POST", place, {"do": "buy", "units": "2", "total": "173.4"})[2]
        self.assertIn("They are yours", bought)
        self.assertIn("You have 26.6 EDM", bought)
        self.assertEqual(client.ask("GET", place)[0], 404)
        self.assertIn(">501..502<", client.ask("GET", "/my/official")[2])
        use = "/my/certificates/review?deed=use&beneficiary=Acme&location=USA&purpose=Office&period=2023&drecs="
        self.assertIn("1,000 kWh", client.ask("GET", f"{use}EAC{project}-2023-1")[2])
        self.assertIn("certificates such as EAC", client.ask("GET", use + "EAC")[2])

        second = f"EAC{project}-2023-2"
        self.drec("redeem", second, "--beneficiary", "Acme", "--location", "USA", "--purpose", "Office",
                  "--year", "2023", "--yes", *acme)
        self.assertIn("Certificates were redeemed", registrar.ask("GET", "/my")[2])
        self.assertIn("<td>502</td>", re.sub(r"<td [^>]*>", "<td>", registrar.ask("GET", "/my/registry")[2]))
        page = registrar.upload("retired", f"/my/registry/{second}", do="retired", which=second,
                                day="2023-09-01", id="R-77")[2]
        self.assertIn("It is on the ledger", page)
        self.assertNotIn("Record the retirement", page)

        page = client.ask("GET", f"/drecs/EAC{project}-2023-1")[2]
        self.assertIn("Verified", page)
        self.drec("attestation", "revoke", evidence, "--reason", "clerical", "--yes", *auditor)
        self.assertIn("Frozen", client.ask("GET", f"/drecs/EAC{project}-2023-1")[2])
        self.assertEqual(self.json("registry", "due")["items"], [])
        self.drec("registry", "export", f"EAC{project}-2023-5", self.path("again"), *codes, code=1, says="are frozen")
        self.drec("transfer", f"EAC{project}-2023-1", "--to", owner, *acme, code=1, says="lacks valid evidence")
        right = self.write("right.csv", "device,start,end,wh\nROOF,2023-06-01,2023-07-01,11400000\n")
        tried = self.rows("readings", "submit", right, "--corrects", evidence, "--dry-run", *school)
        self.assertNotIn("held", tried)
        # Their owner sends the right ones in the portal.
        self.assertIn("are recalled or frozen", seller.ask("GET", "/my")[2])
        with open(right, encoding="utf-8") as file:
            job = seller.upload(file.read(), evidence=evidence)[1]
        self.assertIn("Replace them with yours", seller.ask("GET", job)[2])
        self.assertEqual(seller.ask("POST", job, {})[:2], (303, job))
        processes.poll("they are recorded", lambda: "1 recorded" in seller.ask("GET", job)[2])
        row = self.json("attestation", "list", "--status", "open")["items"][0]
        for kind in ("auditor", "metering-operator"):
            self.drec("attestation", "attest", str(row["entry"]), "--file", right, *people[kind][1])
        self.drec("attestation", "issue", str(row["entry"]), *school)
        self.drec("transfer", f"EAC{project}-2023-1", "--to", owner, *acme)
        self.drec("transfer", f"DREC{project}-2023-11401", "--to", buyer, *school, code=1, says="lacks valid")
        self.assertConserved()

        # A registry's numbers may be the last ones that there are.
        eacs, last = f"EAC{project}-2023-3..4", 2**64 - 1
        seller.ask("POST", "/my/official", {"range": eacs, "programme": "3"})
        self.assertIn("It is on the ledger", registrar.upload(
            "issue", f"/my/registry/{eacs}", **{**answer, "which": eacs, "first": last - 1})[2])
        self.assertIn(str(last - 1), seller.ask("GET", "/my/official")[2])
        for path in ("/eacs", f"/drecs/{eacs}"):
            self.assertIn(f"numbers {last - 1} to {last}", client.ask("GET", path)[2])
        self.drec("redeem", eacs, "--beneficiary", "School", "--location", "USA", "--purpose", "Light",
                  "--year", "2023", "--yes", *school)
        self.assertIn(f"{last - 1}..{last}", registrar.ask("GET", "/my/registry")[2])

        # No number in an address stops the node, which has something of most kinds by now.
        ids = (owner, "D1", eacs, f"DREC{project}-2023-1..2", project, evidence, "1")
        for path in (*far_numbers.routes(seller, ids), *far_numbers.pages(seller, "/"),
                     *far_numbers.pages(seller, "/my")):
            try:
                self.assertNotEqual(seller.ask("GET", path)[0], 500, path)
            except OSError as error:
                self.fail(f"{path}: {error}")
