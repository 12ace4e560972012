"""Reservations that meet each other, and monthly orders that do."""

import contextlib
import datetime
import html
import json
import re
import sqlite3
import urllib.parse

from harness.portal_client import PortalNetwork

YEAR = datetime.date.today().year + 1
PERIOD = {"from": f"{YEAR}-01-01", "to": f"{YEAR}-12-31"}


class PromiseTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def devices(self, country):
        """A new owner, and the numbers of its three devices."""
        account, owner = self.register("developer")
        for number in range(3):
            self.device(owner, f"ROOF{number}", "--country", country, "--capacity-kw", str(10 + 10 * number))
        return owner, [item["id"] for item in self.json("device", "list", "--owner", account)["items"]]

    def ask(self, devices):
        return str(self.json("reservation", "ask", "--devices", ",".join(devices), "--year", str(YEAR),
                             *self.buyer)["entry"])

    def test_an_owner_gives_what_is_not_promised(self):
        owner, devices = self.devices("UGA")
        first, second = self.ask(devices[:2]), self.ask(devices)
        self.drec("reservation", "accept", first, *owner)
        self.drec("reservation", "decline", first, "--devices", devices[0], *owner, code=1, says="already committed")
        self.drec("reservation", "decline", first, *owner, code=1, says="are already committed. Only the buyer")
        self.drec("reservation", "accept", first, *self.register("developer")[1], code=1, says="asks for no device of")
        self.drec("reservation", "accept", second, *owner, code=1, says=f"You can commit {devices[2]}")
        person, place = self.member("uma", owner), f"/my/reservations/{second}"
        page = person.ask("GET", place)[2]
        self.assertEqual(page.count("Promised to another buyer"), 2)
        for words in f'value="{devices[2]}"', "Readings count if they are sent by":
            self.assertIn(words, page)
        self.assertIn("by their numbers", person.ask("POST", place, {"do": "give", "devices": "roof"})[2])
        gift = {"do": "give", "devices": devices[2]}
        self.assertIn("all of it", person.ask("POST", place, gift)[2])
        self.assertEqual(self.json("reservation", "show", second)["givenDevices"], 0)
        self.assertIn("committed 1 device", person.ask("POST", place, {**gift, "sure": "yes"})[2])
        buyer = self.member("bea", self.buyer)
        for deed, asked in ("release", 1), ("add", 2):
            buyer.ask("POST", f"/my/reservations/{first}", {"do": deed, "devices": devices[0]})
            shown = self.json("reservation", "show", first)
            self.assertEqual((shown["askedDevices"], shown["givenDevices"]), (asked, 1))
        self.drec("reservation", "ask", "--devices", devices[0], "--year", str(YEAR), "--late-days", str(2 ** 63 - 1),
                  *self.buyer, code=1, says="At most")

    def test_an_owner_who_has_answered_hears_of_added_devices(self):
        owner, devices = self.devices("GHA")
        entry = self.ask(devices[:2])
        person, place = self.member("gifty", owner), f"/my/reservations/{entry}"
        self.assertIn("not asked for", person.ask("POST", place, {"do": "give", "devices": devices[2]})[2])
        self.assertIn("declined 1 device", person.ask("POST", place, {"do": "decline", "devices": devices[0]})[2])
        self.assertNotIn("A buyer asks", person.ask("GET", "/my")[2])
        self.drec("reservation", "change", entry, "--add", devices[2], *self.buyer)
        self.assertIn("A buyer asks", person.ask("GET", "/my")[2])
        self.drec("reservation", "show", entry, says=f"to {YEAR}-12-31")

    def test_what_anybody_finds_a_buyer_reserves_all_or_none(self):
        owner, _ = self.devices("TZA")
        buyer = self.member("bob", self.buyer)
        for query, words in (("country=Atlantis", "No country has"), ("from=2030-01-01", "A day, such as"),
                             ("leastKilowatts=x", "not a number"),
                             ("country=TZA&mostKilowatts=0,5", "3 of other sizes")):
            self.assertIn(words, buyer.ask("GET", f"/find?{query}")[2])
        page = buyer.ask("GET", "/find?country=Tanzania&leastKilowatts=15")[2]
        self.assertIn("<strong>2 devices</strong>", page)
        link = html.unescape(re.search(r'href="([^"]*)">Reserve the selection', page).group(1))
        self.assertIn('value="Tanzania"', buyer.ask("GET", link)[2])
        wish = {"country": "TZA", "leastKilowatts": "15", "amount": "50", "allBy": PERIOD["from"], **PERIOD}
        entry = re.search(r"reservation (\d+)", buyer.ask("POST", "/my/reservations", wish)[2]).group(1)
        self.drec("reservation", "show", entry, says=("0 of 2", "waits until every device", f"through {YEAR}-01-01"))
        person = self.member("tom", owner)
        self.assertIn("A buyer asks", person.ask("GET", "/my")[2])
        buyer.ask("POST", f"/my/reservations/{entry}", {"do": "end"})
        self.assertNotIn("A buyer asks", person.ask("GET", "/my")[2])
        self.assertNotIn("Commit devices", person.ask("GET", f"/my/reservations/{entry}")[2])

    def test_only_what_can_be_given_is_found_and_all_of_it_can_be_asked_for(self):
        owner, devices = self.devices("USA")
        self.attested_project(owner)
        attested = self.json("device", "list", "--owner", owner[-1])["items"][3]["id"]
        ask = ["reservation", "ask", "--country", "USA", "--year", str(YEAR)]
        self.drec(*ask, *owner, code=1, says=("no such devices", "3 of your own"))
        self.drec(*ask, *self.buyer, says="of 3 devices")
        self.drec("reservation", "accept", self.ask([attested]), *owner, code=1, says=(attested, "refusal 707"))
        rest = json.loads(self.network.get(f"/v1/selection?country=USA&after={devices[2][1:]}")[1])
        self.assertEqual((rest["devices"], rest["ownerAccounts"], rest["next"]), (attested, [owner[-1]], None))
        buyer, wish = self.member("ali", self.buyer), {"country": "USA", "amount": "0", **PERIOD}
        self.assertIn("All energy", buyer.ask("GET", "/my/reservations/review?" + urllib.parse.urlencode(wish))[2])
        entry = re.search(r"reservation (\d+)", buyer.ask("POST", "/my/reservations", wish)[2]).group(1)
        shown = self.json("reservation", "show", entry)
        self.assertEqual((shown["askedDevices"], shown["targetKilowattHours"]), (3, 0))

    def test_devices_name_their_buyer_and_late_deliveries_stand_apart(self):
        owner, devices = self.devices("RWA")
        first, second, third = (datetime.date.today() - datetime.timedelta(days) for days in (9, 8, 7))
        entries = []
        for device, through in zip(devices[:2], (second, PERIOD["to"]), strict=True):
            entries.append(str(self.json("reservation", "ask", "--devices", device, "--from", str(first),
                                         "--through", str(through), *self.buyer)["entry"]))
            self.drec("reservation", "accept", entries[-1], *owner)
        rows = "".join(f"ROOF{number},{second},{third},5000\n" for number in range(2))
        self.drec("readings", "submit", self.write("late.csv", "device,start,end,wh\n" + rows), *owner)
        person = self.member("rita", owner)
        for home in "", "/my":
            self.assertIn(f'{home}/reservations/{entries[0]}">reserved',
                          person.ask("GET", f"{home}/devices/{devices[0]}")[2])
            self.assertNotIn(">reserved", person.ask("GET", f"{home}/devices/{devices[2]}")[2])

        def delivered():
            return [(month["wattHours"], month["lateWattHours"]) for entry in entries
                    for month in json.loads(person.ask("GET", f"/v1/reservations/{entry}/months")[2])["items"]]

        self.assertEqual(delivered(), [(5000, 5000), (5000, 0)])
        # The file as a program left it that did not count late deliveries.
        self.network.kill()
        with contextlib.closing(sqlite3.connect(self.path("net/node-0/chain.sqlite"))) as file, file:
            file.execute("DELETE FROM tally WHERE topic = 15")
            file.execute("DELETE FROM grdb_migrations WHERE identifier = 'late deliveries'")
        self.network.start()
        self.assertEqual(delivered(), [(5000, 5000), (5000, 0)])
