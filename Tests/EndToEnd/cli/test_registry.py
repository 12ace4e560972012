"""What a registrant hands in at an official registry."""

import csv
import json
import os

from harness.running_network import FAILED, REFUSED, USAGE, RunningNetwork
from harness.settings import ROOT

HEAD = "number,code,title,registry,country,region,max_watts,attested,price_mode,cadence\n"
COLUMNS = ("externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,commissioningDate,"
           "gridInterconnection,offTaker\n")


class RegistryTests(RunningNetwork):
    trial_because = "readings with fixed dates"
    founding = ("--programmes", os.path.join(ROOT, "Genesis", "programmes.csv"), "--units", "500")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        table = cls.path("programmes.csv")
        with open(table, "w", encoding="utf-8") as file:
            file.write(f"{HEAD}1,I-REC,International REC,Evident,,,,false,spot,monthly\n"
                       "2,QUARTER,By quarter,Evident,KEN,,,false,spot,quarterly\n"
                       "3,GERMAN,Elsewhere,Evident,DEU,,,false,spot,monthly\n")
        cls.network.run("programme", "set", table, *cls.initiative)

    def columns(self, path):
        """A file as a spreadsheet has it, by column."""
        with open(path, encoding="utf-8-sig", newline="") as file:
            rows = list(csv.DictReader(file))
        return {name: [row[name] for row in rows] for name in rows[0]}

    def test_what_the_founding_document_says_is_so(self):
        codes = {item["number"]: item["code"] for item in self.json("programme", "list")["items"]}
        self.assertEqual((codes[1], codes[5]), ("I-REC", "MD-SREC"))
        self.assertEqual(self.json("units", "balance", "A1")["amount"], "500")
        self.drec("units", "create", "1", "--yes", *self.initiative, code=REFUSED)
        told = self.drec("genesis", "show", self.path("net/genesis.json")).stdout
        self.assertIn("programme    5 MD-SREC", told)
        wrong = self.write("wrong.csv", f"{HEAD}1,I-REC,,Evident,,,,false,spot,monthly\n")
        self.drec("network", "new", self.path("other"), "--programmes", wrong, code=FAILED,
                  says="routes.programmes[0].title")
        self.assertFalse(os.path.exists(self.path("other")))

    def test_a_request_has_the_shares_of_its_readings(self):
        # Names that a spreadsheet would take for something else, and readings that end within an EAC.
        names = ("-7 north", "South")
        owned = self.write("devices.csv", COLUMNS + "".join(
            f"{name},-1.15,36.96,KEN,ES100,TC120,250,2021-01-15,true,School\n" for name in names))
        ids = [row["device"] for row in self.rows("device", "import", owned, "--accept-doubts",
                                                  *self.developer)["registered"]]
        text = "device,start,end,wh\n"
        for day in range(1, 6):
            for name in names:
                text += f"{name},2023-05-0{day},2023-05-0{day + 1},{700_123 + day}\n"
        self.drec("readings", "submit", self.write("may.csv", text), *self.developer)
        project = self.json("pool", "list")["items"][0]["id"][1:]

        def due(*options):
            return [(item["eacs"], item["programme"]) for item in
                    self.json("registry", "due", "--owner", "A4", *options)["items"]]
        whole = f"EAC{project}-2023-1..7"
        self.assertEqual(due("--on", "2023-05-31"), [])
        self.assertEqual(due("--on", "2023-06-01"), [(whole, 1)])
        self.assertEqual(due("--on", "2023-07-01"), [(whole, 1), (whole, 2)])
        self.assertEqual(due("--programme", "3"), [])
        self.drec("registry", "due", "--programme", "99", code=REFUSED, says="drec programme list")
        self.assertEqual(self.json("registry", "due", "--owner", "A3")["items"], [])

        codes = ["--device-code", "DEV-77", "--recipient-account", "ACC_5"]
        sums = {}
        both = {("'-7 north", ids[0]), ("South", ids[1])}
        for eacs, volume, devices in ((f"EAC{project}-2023-1..4", 4, both),
                                      (f"EAC{project}-2023-5..7", 3, {("South", ids[1])})):
            folder = self.path(f"request {volume}")
            self.drec("registry", "export", eacs, folder, *codes, "--devices", owned,
                      environment={"DREC_KEY": self.developer[1]}, says="registry request locks")
            with open(os.path.join(folder, "issue.json"), encoding="utf-8") as file:
                request = json.load(file)
            self.assertEqual(request["productionVolume"], str(volume))
            self.assertEqual((request["device"], request["recipientAccount"]), ("/devices/DEV-77", "/accounts/ACC_5"))
            self.assertEqual(set(request["files"]) | {"issue.json"}, set(os.listdir(folder)))
            reads = self.columns(os.path.join(folder, "meter-reads.csv"))
            self.assertEqual(sum(map(int, reads["value"])), volume * 1_000_000)
            self.assertEqual(set(zip(reads["Device ID"], reads["D-REC Device ID"])), devices)
            self.assertEqual(min(reads["startDate"]).replace("Z", "+00:00"), request["startDate"])
            self.assertEqual(max(reads["endDate"]).replace("Z", "+00:00"), request["endDate"])
            if len(devices) > 1:
                group = self.columns(os.path.join(folder, "devices.csv"))
                self.assertEqual(group["D-REC Device ID"], ids)
                self.assertEqual(sum(map(int, group["value"])), volume * 1_000_000)
            self.drec("verify", os.path.join(folder, "proof.json"), "--genesis", self.path("net/genesis.json"))
            for device, start, value in zip(reads["D-REC Device ID"], reads["startDate"], reads["value"]):
                sums[device, start] = sums.get((device, start), 0) + int(value)
        # Together they have each reading whole, but for the last one, which goes on in the next EAC.
        short = [key for key, value in sums.items() if value != 700_123 + int(key[1][8:10])]
        self.assertEqual(short, [(ids[1], "2023-05-05T00:00:00Z")])

        first = f"EAC{project}-2023-1"
        self.drec("registry", "export", first, self.path("request 4"), *codes, code=FAILED, says="is not empty")
        self.drec("registry", "export", f"DREC{project}-2023-1..999", self.path("x"), *codes, code=USAGE)
        self.drec("registry", "export", first, self.path("x"), "--device-code", "a/b", *codes[2:], code=USAGE)
        self.drec("registry", "export", f"EAC{project}-2023-8", self.path("x"), *codes, code=REFUSED)
        self.drec("redeem", f"DREC{project}-2023-5", "--beneficiary", "B", "--location", "KEN",
                  "--purpose", "P", "--year", "2023", "--yes", *self.developer)
        self.drec("registry", "export", first, self.path("x"), *codes, code=REFUSED, says="redeemed already")
        self.assertFalse(os.path.exists(self.path("x")))
        self.assertEqual(due("--programme", "1"), [(f"EAC{project}-2023-2..7", 1)])
