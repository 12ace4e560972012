"""One owner sells the I-RECs of three facilities: issued ones to Acme, and future ones to Beta.

The steps are taken by command here. A subclass takes them in the browser.
"""

import collections
import csv
import datetime
import re

from harness.consortium import number_in
from harness.processes import poll

HOMES = 500
#: The Wh of each device in November and December, and in January.
ENERGY = {"school": (4_450_000, 2_200_000), "clinic": (1_750_000, 880_000), "home": (6_100, 3_100)}


def days_to_february(today):
    """The journey takes place on 10 February."""
    return next(days for days in range(367) if f"{today + datetime.timedelta(days):%m%d}" == "0210")


class IRECJourney:
    def __init__(self, network, people):
        """The people are signing options by name: owner, acme, beta, auditor, metering and registrar."""
        self.network = network
        self.node = network.first.observer
        self.people = people
        self.year = network.today.year - 1
        self.next_number = 501
        #: The Wh of each device, by its number.
        self.generated = collections.Counter()
        (self.node.home / "answer.pdf").write_text("%PDF-1.7 answer")

    def account(self, who):
        return self.people[who].split()[-1]

    def run(self, who, line, code=0):
        return self.node.drec(line + self.people[who], code)

    def refused(self, who, line):
        before = self.node.get("/v1/transactions?limit=1")
        done = self.run(who, line, None)
        assert done.returncode in (1, 64), done.stdout + done.stderr
        assert self.node.get("/v1/transactions?limit=1") == before
        return done.stdout + done.stderr

    def tasks(self, who, step):
        items = self.node.get(f"/v1/registry-tasks?account={self.account(who)}")["items"]
        return [task["range"] for task in items if task["step"] == step]

    def holdings(self, who):
        sums = collections.Counter()
        for lot in self.node.get(f"/v1/lots?owner={self.account(who)}&limit=200")["items"]:
            sums[lot["status"]] += lot["kilowattHours"]
        return sums

    def open_facility(self, name, devices, is_attested):
        options = f"--attested --from {self.year}-10-01" * is_attested
        answers = "--trade-account T-77 --own-attributes yes --not-traded yes"
        self.run("owner", f"pool open --programme 1 --facility {name} --devices {devices} {options} {answers}")

    def order_irecs(self):
        line = f"sale request --project {self.plants} --vintage {self.year} --irec yes --billing Acme"
        return number_in(self.run("acme", line + " --quantity 6MWh --trade-account T-ACME"))

    def request(self, who):
        self.run(who, "registry request --all --programme 1 --yes")

    def report(self, who, step, certificates):
        self.run(who, f"registry done {certificates} --file answer.pdf")

    def record(self, certificates):
        line = f"registry record {certificates} --number {self.next_number} --issued {self.network.today}"
        self.run("registrar", line + " --document answer.pdf")

    def retire(self, certificates):
        line = f"registry retired {certificates} --id R-77 --on {self.network.today} --document answer.pdf"
        self.run("registrar", line)

    def accept(self, sale):
        self.run("owner", f"sale accept {sale} --invoice-number I{sale} --address Kisumu --bank KCB")

    def finish(self, who, step):
        assert self.tasks(who, step), f"{who} has no step {step}"
        while before := self.tasks(who, step):
            if step == "record":
                self.record(before[0])
                self.next_number += 10
            elif step == "retire":
                self.retire(before[0])
            else:
                self.report(who, step, before[0])
            assert self.tasks(who, step) != before

    def the_owner_sets_up(self):
        sizes = {"school": 25, "clinic": 10, **{f"home-{number}": 0.05 for number in range(HOMES)}}
        rows = [f"{name},{size},-0.{100 + row},35.1,KEN,2023-03-01" for row, (name, size) in enumerate(sizes.items())]
        header = "externalId,capacity,latitude,longitude,countryCode,commissioningDate"
        (self.node.home / "fleet.csv").write_text("\n".join([header, *rows]))
        registered = re.findall(r"(?m)^line .* (D\d+)$", self.run("owner", "device import fleet.csv").stdout)
        self.devices = dict(zip(sizes, registered, strict=True))
        first = int(self.devices["school"][1:])
        homes = f"D{first + 2}..{first + 1 + HOMES}"
        assert "--not-traded" in self.refused("owner", f"pool open --programme 1 --facility X --devices D{first}")
        self.open_facility("SCHOOL", f"D{first}", False)
        self.open_facility("CLINIC", f"D{first + 1}", True)
        self.open_facility("HOMES", homes, False)
        papers = f"document send --to {self.account('auditor')} --subject All --note Visited"
        sent = number_in(self.run("owner", f"{papers} --devices D{first}..{first + 1 + HOMES}"))
        self.run("auditor", f"review approve {sent} --from {self.year}-10-01")
        page = "project publish --price 20 --irec-price 30 --currency EUR --consent yes"
        self.plants = number_in(self.run("owner", f"{page} --name Plants --devices D{first}..{first + 1}"))
        self.homes = number_in(self.run("owner", f"{page} --name Homes --devices {homes} --future-energy yes"))

    def beta_orders_future_energy(self):
        poll("the page is public", lambda: self.node.get(f"/v1/pages/{self.homes}"))
        line = f"sale request --project {self.homes} --irec yes --billing Beta --from {self.year}-11-01"
        line += f" --through {self.year + 1}-01-31 --quantity"
        self.refused("beta", line + " 1500")
        # Nobody knows after a kill whether an order went out.
        for _ in range(2):
            self.run("beta", line + " 3MWh")
        self.forward = re.findall(r"(?m)^\D*(\d+)", self.run("beta", "sale list").stdout)
        assert len(self.forward) == 2
        for sale in self.forward:
            self.run("owner", f"sale accept {sale}")

    def the_devices_report(self):
        days = [f"{day}T00:00:00+03:00" for day in (f"{self.year}-11-01", *(f"{self.year + 1}-0{n}-01" for n in "12"))]
        for period in 0, 1:
            for kind, energy in ENERGY.items():
                names = [name for name in self.devices if name.startswith(kind)]
                rows = [f"{name},{days[period]},{days[period + 1]},{energy[period]}" for name in names]
                (self.node.home / "energy.csv").write_text("\n".join(["device,start,end,wh", *rows]))
                result = self.run("owner", "readings submit energy.csv")
                self.generated.update({self.devices[name]: energy[period] for name in names})
                if kind == "clinic":
                    entry = number_in(result)
                    for attestor in "auditor", "metering":
                        self.run(attestor, f"attestation attest {entry} --file energy.csv")
                    self.run("owner", f"attestation issue {entry}")

    def the_registry_issues(self):
        self.sale = self.order_irecs()
        self.refused("owner", f"sale accept {self.sale} --invoice-number X --address Kisumu --bank KCB")
        for holder in "owner", "beta":
            self.request(holder)
        exported = {}
        for certificates in self.tasks("owner", "apply"):
            self.node.drec(f"registry export {certificates} {certificates}")
            files = self.node.home / certificates
            request = (files / "issue.json").read_text()
            assert "T-77" in request
            rows = list(csv.reader((files / "meter-reads.csv").read_text().splitlines()))[1:]
            facility = re.search("SCHOOL|CLINIC|HOMES", request)[0]
            own = {device for name, device in self.devices.items() if name[:4] == facility[:4].lower()}
            assert {row[1] for row in rows} <= own
            exported[facility, int(certificates.split("-")[1]) - self.year] = sum(int(row[4]) for row in rows) / 1e6
        assert exported == {("SCHOOL", 0): 4, ("SCHOOL", 1): 2, ("CLINIC", 0): 2, ("HOMES", 0): 3, ("HOMES", 1): 1}
        self.finish("owner", "apply")
        self.finish("registrar", "record")

    def acme_gets_its_irecs(self):
        self.accept(self.sale)
        shown = self.run("acme", f"sale show {self.sale}").stdout
        assert all(text in shown for text in ("180.00", "SCHOOL", "CLINIC", "501")), shown
        line = f"sale request --project {self.plants} --vintage {self.year} --quantity 400 --billing Acme"
        plain = number_in(self.run("acme", line))
        self.refused("owner", f"sale accept {plain} --invoice-number i{self.sale} --address Kisumu --bank KCB")
        self.accept(plain)
        for sale in self.sale, plain:
            self.run("acme", f"sale paid {sale}")
            self.run("owner", f"sale deliver {sale}")
        first = self.tasks("owner", "transfer")[0]
        self.finish("owner", "transfer")
        self.refused("owner", f"registry done {first}")
        self.finish("acme", "confirm")

    def the_owner_redeems_for_beta(self):
        for lot in self.node.get(f"/v1/lots?owner={self.account('beta')}")["items"]:
            year = lot["range"].split("-")[1]
            self.run("beta", f"redeem {lot['range']} --beneficiary Beta --location KEN --purpose Shop --year {year}")
        for sale in self.forward:
            self.run("owner", f"sale invoice {sale} --invoice-number F{sale} --address Kisumu --bank KCB")
            assert "HOMES" in self.run("beta", f"sale show {sale}").stdout
            self.run("owner", f"sale receipt {sale} --amount 10")
        self.refused("owner", f"registry done {self.tasks('owner', 'redeem')[0]} --file answer.pdf")
        for sale in self.forward:
            self.run("owner", f"sale receipt {sale}")
        self.finish("owner", "redeem")
        self.finish("registrar", "retire")

    def play(self):
        self.the_owner_sets_up()
        self.beta_orders_future_energy()
        self.the_devices_report()
        self.the_registry_issues()
        self.acme_gets_its_irecs()
        self.the_owner_redeems_for_beta()
        assert self.holdings("acme") == {"registryLocked": 6_000, "active": 400}
        assert self.holdings("beta") == {"redeemed": 3_000}
        assert self.holdings("owner") == {"registryLocked": 3_000, "active": 1_480}
        assert self.node.get("/v1/registry-tasks")["items"] == []
        entries = csv.DictReader(self.run("owner", "sale earnings --csv").stdout.splitlines())
        assert sum(float(entry["received"]) for entry in entries) == 9 * 30 + 0.4 * 20
