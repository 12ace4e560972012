"""The reservation form creates an order that requests registry certificates."""

import contextlib
import datetime
import os
import sqlite3
from urllib.parse import urlencode

from harness import processes
from harness.portal_client import PortalNetwork
from harness.settings import ROOT

YEAR = datetime.date.today().year


class RequestOrderTests(PortalNetwork):
    founding = ("--programmes", os.path.join(ROOT, "Genesis", "programmes.csv"))

    def orders(self):
        return contextlib.closing(sqlite3.connect(self.path("net/node-0/portal/portal.sqlite")))

    def next_days(self):
        """When each order runs next, read while the node is stopped."""
        with self.orders() as file:
            return [datetime.datetime.fromtimestamp(time, datetime.UTC)
                    for time, in file.execute("SELECT next FROM standing_order ORDER BY id")]

    def run_orders(self):
        self.network.kill()
        days = self.next_days()
        with self.orders() as file, file:
            file.execute("UPDATE standing_order SET next = 1700000000")
        self.network.start()
        return days

    def test_whole_megawatt_hours_are_requested_once_at_the_chosen_frequency(self):
        _, owner = self.register("developer")
        self.device(owner, "FARM", "--country", "IND", "--capacity-kw", "100")
        person = self.member("bea", self.buyer)
        self.assertIn("Request registry certificates", person.ask("GET", "/my/reservations")[2])
        wish = {"country": "IND", "from": f"{YEAR - 1}-01-01", "to": f"{YEAR}-12-31", "amount": "0", "programme": "1"}
        for change, says in (({"issuance": "daily"}, "Choose weekly"),
                             ({"issuance": "weekly", "programme": "3"}, "Choose one of the listed programmes")):
            self.assertIn(says, person.ask("POST", "/my/reservations", {**wish, **change})[2])
        self.assertEqual(self.json("reservation", "list")["items"], [])

        self.assertIn("<dd>Each Monday (",
                      person.ask("GET", "/my/reservations/review?issuance=weekly&" + urlencode(wish))[2])
        for frequency in "weekly", "quarterly":
            self.assertIn("requests its certificates",
                          person.ask("POST", "/my/reservations", {**wish, "issuance": frequency})[2])
        weekly = min(item["entry"] for item in self.json("reservation", "list")["items"])
        self.drec("reservation", "give", str(weekly), *owner)

        now = datetime.datetime.now(datetime.UTC)
        for month, energy, requested in (3, 2_500_000, "1..2"), (4, 700_000, "3"):
            rows = f"device,start,end,wh\nFARM,{YEAR - 1}-0{month}-01,{YEAR - 1}-0{month + 1}-01,{energy}\n"
            self.drec("reads", "submit", self.write("farm.csv", rows), *owner)
            monday, quarter = self.run_orders()
            self.assertEqual((monday.weekday(), quarter.month % 3, quarter.day), (0, 1, 5))
            self.assertLessEqual(monday - now, datetime.timedelta(7, 600))
            words = f"-{YEAR - 1}-{requested} requested"
            processes.poll(words, lambda words=words: words in person.ask("GET", "/my/orders")[2])
            processes.poll("both have run", lambda: "2023" not in person.ask("GET", "/my/orders")[2])
        self.assertEqual([item["eacs"].split("-")[-1] for item in self.json("eac", "list")["items"]], ["1..2", "3"])
