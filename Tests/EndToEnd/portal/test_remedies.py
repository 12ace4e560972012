"""Rare events that a user settles in the browser: a sold plant, a new meter, a cancellation and an erasure."""

import hashlib
import json
import re

from harness.far_inputs import PageParser
from harness.portal_client import Client, PortalNetwork
from harness.processes import poll
from harness.running_network import REFUSED


def form(page, **marks):
    """The values of the page's only form that has these ones."""
    (found,) = [one.values for one in PageParser("", page).forms if marks.items() <= one.values.items()]
    return found


def problems(page):
    """The names of the fields that have a problem."""
    return set(re.findall(r'id="(?:\w+-)*(\w+)-problem"', page))


class RemedyNetwork(PortalNetwork):
    trial_because = "readings with fixed dates"

    def record(self, path):
        status, body = self.network.get(f"/v1/{path}")
        self.assertEqual(status, 200, body)
        return json.loads(body)

    def colleague(self, administrator, login, role):
        page = administrator.ask("POST", "/my/people", {"name": login, "role": role})[2]
        client = Client(self.port)
        client.join(re.search(r"/my/join\?code=[\w-]+", page).group(), login)
        return client


class OwnerRemedyTests(RemedyNetwork):
    def test_a_plant_is_sold_and_taken_over(self):
        (seller_id, selling), (buyer_id, buying) = self.register("developer"), self.register("developer")
        sold = self.device(selling, "SOLD", "--meter", "M-1")
        seller, buyer = self.member("seller", selling), self.member("purchaser", buying)
        place = f"/my/devices/{sold}"
        taking = {**form(buyer.ask("GET", "/my/devices")[2], do="takeOver"), "sold": sold, "ownName": "BOUGHT"}
        self.assertIn("refusal 317", buyer.ask("POST", "/my/devices", taking)[2])

        sale = {**form(seller.ask("GET", place)[2], do="sell"), "buyer": buyer_id, "soldOn": "2023-06-03"}
        for name, value in ("buyer", "A999"), ("soldOn", "June"), ("soldOn", "2999-01-01"):
            self.assertEqual(problems(seller.ask("POST", place, {**sale, name: value})[2]), {name})
        self.assertIn("refusal 317", seller.ask("POST", place, {**sale, "buyer": seller_id, "sure": "yes"})[2])
        unmarked = {**sale, "for": "", "sure": "yes"}
        self.assertEqual(self.colleague(seller, "reader", "metering").ask("POST", place, unmarked)[0], 403)
        self.assertEqual(buyer.ask("POST", place, unmarked)[0], 404)
        confirmation = form(seller.ask("POST", place, sale)[2], sure="yes")
        self.assertEqual(self.record(f"devices/{sold}")["status"], "active")
        for _ in range(2):
            status, _, page = seller.ask("POST", place, confirmation)
            self.assertEqual((status, "(refusal" in page), (200, False))
        closed = self.record(f"devices/{sold}")
        self.assertEqual((closed["status"], closed["buyer"]), ("closed", buyer_id))
        takeover = f"/my/devices?sold={sold}"
        poll("the buyer is notified", lambda: takeover in buyer.ask("GET", "/my/notifications")[2])
        self.assertEqual(form(buyer.ask("GET", takeover)[2], do="takeOver")["sold"], sold)

        for name, value in ("sold", "D999"), ("sold", "roof"), ("ownName", "x" * 65):
            self.assertEqual(problems(buyer.ask("POST", "/my/devices", {**taking, name: value})[2]), {name})
        trader = self.colleague(buyer, "trader", "trading")
        self.assertEqual(trader.ask("POST", "/my/devices", {**taking, "for": ""})[0], 403)
        for _ in range(2):
            self.assertEqual(problems(buyer.ask("POST", "/my/devices", taking)[2]), set())
        (successor,) = self.record(f"devices?owner={buyer_id}")["items"]
        self.assertEqual((successor["predecessor"], successor["countsFrom"], successor["meterHash"]),
                         (sold, "2023-06-02T21:00:00Z", closed["meterHash"]))
        self.assertIn("BOUGHT", buyer.ask("GET", f"/my/devices/{successor['id']}")[2])
        self.assertIn(f'href="/devices/{successor["id"]}"', seller.ask("GET", place)[2])
        self.assertEqual(problems(buyer.ask("POST", "/my/devices", {**taking, "number": "5a" * 16})[2]), {"sold"})

    def test_an_operator_confirms_the_new_meter_of_an_attested_device(self):
        account, owning = self.register("developer")
        _, people = self.attested_project(owning)
        device = self.record(f"devices?owner={account}")["items"][0]["id"]
        place = f"/my/devices/{device}"
        owner, operator = self.member("owner", owning), self.member("operator", people["metering-operator"][1])

        def link(user, values):
            return re.search(rf"{place}\?newMeter=\w+", user.ask("POST", place, {**values, "for": ""})[2]).group()

        page = owner.ask("POST", place, {"do": "meter", "meter": "SN-2", "sure": "yes"})[2]
        meter = {**form(page, do="attestedMeter", meter="SN-2"), "at": "2023-06-01T10:30", "firstReading": "1.5"}
        for name, value in ("meter", ""), ("at", "June"), ("at", "2999-01-01T00:00"), ("firstReading", "-1"):
            self.assertEqual(problems(owner.ask("POST", place, {**meter, name: value})[2]), {name})
        self.assertEqual(self.colleague(owner, "clerk", "metering").ask("POST", place, {**meter, "for": ""})[0], 403)

        # Neither other details nor a user who has left are signed for.
        replaced = link(owner, {**meter, "meter": "SN-9"})
        self.assertEqual(link(owner, {**meter, "meter": "SN-9"}), replaced)
        leaver = self.colleague(owner, "leaver", "site")
        left = link(leaver, {**meter, "meter": "SN-8"})
        leaver.ask("POST", "/my/leave", {})
        for ended in replaced, left:
            self.assertEqual(operator.ask("POST", place, {"newMeter": ended.partition("=")[2]})[0], 422)

        url = link(owner, meter)
        code = url.partition("=")[2]
        unlisted = self.member("unlisted", self.register("metering-operator")[1])
        self.assertIn("refusal 710", unlisted.ask("POST", place, {"newMeter": code})[2])
        for user in owner, self.member("auditor", people["auditor"][1]):
            self.assertEqual((user.ask("GET", url)[0], user.ask("POST", place, {"newMeter": code})[0]), (403, 403))
        self.assertEqual(operator.ask("GET", f"{place}?newMeter={'0' * 32}")[0], 404)
        self.assertIsNone(self.record(f"devices/{device}")["meterHash"])

        page = operator.ask("GET", url)[2]
        self.assertIn("SN-2", page)
        for _ in range(2):
            self.assertEqual(operator.ask("POST", place, form(page, newMeter=code))[0], 200)
        revisions = self.record(f"devices/{device}/revisions")["items"]
        self.assertEqual((len(revisions), revisions[0]["effective"]), (2, "2023-06-01T10:30:00Z"))
        entry = self.record(f"entries/{revisions[0]['entry']}")
        self.assertEqual((entry["account"], int(entry["action"]["firstCounter"]), len(entry["signers"])),
                         (account, 1_500, 2))
        self.assertNotIn("newMeter", owner.ask("GET", place)[2])

    def test_an_administrator_erases_every_profile_of_the_account(self):
        account, signing = self.register("developer")
        administrator = self.member("administrator", signing)
        erasure = form(administrator.ask("GET", "/my/people")[2], do="eraseProfile")
        page = administrator.ask("POST", "/my/people", erasure)[2]
        self.assertNotIn('name="sure"', page)
        self.assertRegex(page, r'class="notice[^\n]*href="/my/cases"')
        for name in "old", "new":
            self.drec("account", "profile", "commit", f"contact={name}@example.org", "--save", self.path(name),
                      *signing)
        unmarked = {**erasure, "for": "", "sure": "yes"}
        self.assertEqual(self.colleague(administrator, "fitter", "site").ask("POST", "/my/people", unmarked)[0], 403)
        confirmation = form(administrator.ask("POST", "/my/people", erasure)[2], sure="yes")
        self.drec("account", "profile", "show", account, *signing, says="new@example.org")
        for _ in range(2):
            self.assertEqual(administrator.ask("POST", "/my/people", confirmation)[0], 200)
        self.drec("account", "profile", "show", account, *signing, code=REFUSED)
        # A member takes no erased profile back.
        for name in "old", "new":
            self.drec("account", "profile", "upload", self.path(name), code=REFUSED)


class RegistrarRemedyTests(RemedyNetwork):
    def test_a_registrar_records_a_cancellation(self):
        _, owning = self.register("developer")
        project, people = self.attested_project(owning)
        june = self.write("june.csv", "device,start,end,wh\nROOF,2023-06-01,2023-07-01,2000000\n")
        evidence = str(self.rows("readings", "submit", june, *owning)["held"][0]["entry"])
        for kind in "auditor", "metering-operator":
            self.drec("attestation", "attest", evidence, "--file", june, *people[kind][1])
        self.drec("attestation", "issue", evidence, *owning)
        eacs = f"EAC{project}-2023-1..2"
        place = f"/my/registry/{eacs}"
        self.drec("registry", "request", eacs, "--programme", "3", *owning)
        registrar = self.member("registrar", people["registry"][1])

        def state():
            verified = self.record(f"eacs/{eacs}")["verified"]
            return [run["number"] for run in verified["certificates"]], len(verified.get("cancellations") or [])

        for typed in eacs, "nonsense", "EAC999-2023-1":
            self.assertEqual(problems(registrar.ask("GET", f"/my/registry?cancelled={typed}")[2]), {"cancelled"})
        # The ledger would take this as the request's refusal.
        registrar.upload("cancelled", place, do="cancelled", which=eacs)
        self.assertEqual(state(), ([None], 0))

        registrar.upload("issued", place, do="issued", which=eacs, first="501", day="2023-07-31")
        values = form(registrar.ask("GET", f"/my/registry?cancelled={eacs}")[2], do="cancelled", which=eacs)
        del values["file"]
        self.assertEqual(problems(registrar.upload("", place, **values)[2]), {"file"})
        part = {**values, "which": f"EAC{project}-2023-1"}
        self.assertIn("refusal 734", registrar.upload("cancelled", place, **part)[2])
        self.assertEqual(self.member("holder", owning).upload("cancelled", place, do="cancelled", which=eacs)[0], 403)
        self.assertEqual(state(), ([501], 0))
        for _ in range(2):
            self.assertEqual(registrar.upload("cancelled", place, **values)[0], 200)
        self.assertEqual(state(), ([], 1))
        entry = self.record(f"eacs/{eacs}")["verified"]["cancellations"][0]["entry"]
        self.assertEqual(self.record(f"entries/{entry}")["action"]["document"],
                         hashlib.sha256(b"cancelled").hexdigest())
