"""Evident's table of a group, its papers about devices, and its deadlines."""

import csv
import datetime
import json
from pathlib import Path

from harness.page_text import words
from harness.portal_client import PortalNetwork
from harness.proxy import Proxy
from harness.running_network import REFUSED
from harness.sales import pdf

GROUP = ("InverterID,Inverter Brand Name,Installation Name,Issuer Organisation,Fuel Code,Technology Code,Capacity,"
         "Commissioning Date,OwnersDecStartDate,OwnersDecEndDate,Installation State Province,Installation PostCode,"
         "Country,Domestic,Latitude,Longitude,Supported,Period Production StartDate,Period Production EndDate,"
         "Production Volume,Data Verifier Evidence URL,Notes,Related Inverter IDs")


def table(path):
    return list(csv.reader(path.read_text("utf-8-sig").splitlines()))


class EvidentTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def fleet(self, year=2023):
        """Two devices with 1.5 MWh in June and in July: the owner, its keys, the devices and the EACs."""
        self.drec("programme", "set", self.write(
            "programmes.csv", "number,code,title,registry,country,region,max_watts,attested,price_mode,cadence\n"
            "1,I-REC,International,Evident,,,,false,spot,monthly\n2,OTHER,Other,GATS,,,,false,spot,monthly\n"),
            *self.initiative)
        owner, keys = self.register("developer")
        owned = self.write("owned.csv", "externalId,latitude,longitude,country,capacity,commissioningDate,offTaker,"
                           "serialNumber\n-north,-0.15,36.96,KEN,200.5,2021-01-15,School,\n"
                           f"south,1,37,KEN,210,2021-01-15,School,SN-{owner}\n")
        ids = [row["device"] for row in self.rows("device", "import", owned, "--accept-doubts", *keys)["registered"]]
        self.drec("readings", "submit", self.write(
            "reads.csv", f"device,start,end,wh\n-north,{year}-06-28,{year}-07-01,1500001\n"
            f"south,{year}-07-01,{year}-07-04,1500000\n"), *keys)
        return owner, keys, ids, self.json("registry", "due", "--owner", owner,
                                           "--on", f"{year}-08-01")["items"][0]["eacs"]

    def export(self, eacs, name, *more):
        return Path(self.path(name)), self.json("registry", "export", eacs, self.path(name), "--device-code", "G",
                                                "--recipient-account", "A", *more)

    def test_a_group_has_a_row_of_23_cells_for_each_device(self):
        owner, keys, ids, eacs = self.fleet()
        export = ("registry", "export", eacs, self.path("group"), "--device-code", "G", "--recipient-account", "A",
                  "--devices", self.path("owned.csv"), "--json")
        for key in "", self.developer[1]:
            self.drec(*export, environment={"DREC_KEY": key}, code=REFUSED, says="names are private")
        result = json.loads(self.drec(*export, environment={"DREC_KEY": keys[1]}).stdout)
        folder = Path(self.path("group"))
        header, north, south = table(folder / "group.csv")
        self.assertEqual(",".join(header), GROUP)
        self.assertEqual(north[:5] + north[6:], [
            "'-north", "", "'-north", "", "ES100", "200.5", "2021-01-15", "", "", "", "", "KEN", "false", "-0.15",
            "36.96", "", "2023-06-28", "2023-07-03", "1.500001", "",
            f"D-REC device {ids[0]}; capacity in kW; volume in MWh", ""])
        self.assertEqual(south[:3], [f"SN-{owner}", "", "south"])
        self.assertEqual(south[19], "1.499999")
        self.assertIsNone(result["missingDocuments"])

    def test_papers_are_exported_for_their_readers_and_missing_ones_are_named(self):
        _, keys, ids, eacs = self.fleet()
        reviewer, reviewer_keys = self.register("auditor")
        sent = {}

        def send(slot, *options, author=keys):
            sent[slot] = pdf()
            Path(self.path("a b.pdf")).write_bytes(sent[slot])
            file = f"{slot}={self.path('a b.pdf')}"
            return str(self.json("document", "send", "--file", file, *options, *author)["number"])
        about = ("--to", reviewer, "--subject", "Papers", "--devices")
        thread = send("registry", *about, ",".join(ids))
        send("metering", "--thread", thread)
        send("diagram", *about, ids[0])
        send("photos", "--thread", thread, author=reviewer_keys)
        self.drec("document", "withdraw", send("photos", *about, ids[1]), *keys)
        del sent["photos"]
        for name, south, options in (("own", "south", [*keys[:2], "--devices", self.path("owned.csv")]),
                                     ("reviewer", ids[1], reviewer_keys[:2])):
            folder, result = self.export(eacs, name, *options)
            self.assertEqual([(path.split("/")[1], (folder / path).read_bytes()) for path in result["documents"]],
                             list(sent.items()))
            self.assertEqual(result["missingDocuments"], {"diagram": ids[1], "photos": f"{ids[0]}..{ids[1][1:]}"})
            self.assertIn([south, ids[1], "diagram", "missing"], table(folder / "documents.csv"))
            self.assertEqual((folder / "documents").stat().st_mode & 0o077, 0)
        folder, result = self.export(eacs, "stranger", *self.developer[:2])
        self.assertEqual((result["documents"], len(result["missingDocuments"])), ([], 4))

    def test_each_half_year_has_its_deadline_at_evident_only(self):
        due = ("registry", "due", "--owner", self.fleet()[0], "--on")
        self.assertEqual([item["deadlines"] for item in self.json(*due, "2024-05-31")["items"]], [
            [{"day": "2024-05-31", "daysLeft": 0, "megawattHours": 2},
             {"day": "2024-09-30", "daysLeft": 122, "megawattHours": 1}], []])
        self.assertIn("2 MWh past the deadline of 2024-05-31  request 1 MWh by 2024-09-30 (in 121 days)",
                      self.drec(*due, "2024-06-01").stdout)

    def test_what_is_due_is_found_without_a_list_of_readings(self):
        owner, _, _, eacs = self.fleet()
        with Proxy(self.network.public) as node:
            due = self.json("registry", "due", "--owner", owner, "--programme", "1", "--public", node.url)["items"]
        self.assertEqual([(item["eacs"], item["start"], item["end"]) for item in due],
                         [(eacs, "2023-06-28T00:00:00Z", "2023-07-04T00:00:00Z")])
        self.assertEqual([path.split("/")[-1] for _, path in node.asked if path.startswith("/v1/drecs/")], ["periods"])

    def test_the_portal_shows_the_next_deadline(self):
        today = datetime.datetime.now(datetime.UTC)
        year = today.year - (today.month < 10)
        holder = self.member("holder", self.fleet(year)[1])
        self.assertIn(f"until 30 Sep {year + 1}", words(holder.ask("GET", "/my/official")[2]))
