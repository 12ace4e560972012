"""Half a year of a pay-as-you-go aggregator, whose program has only a token and the OpenAPI document."""

import collections
import csv
import dataclasses
import datetime
import decimal
import json
import pathlib
import random
import re
import secrets

import jsonschema

from harness.portal_client import PASSWORD
from harness.processes import poll
from harness.settings import ROOT, SEED

DAY = datetime.timedelta(1)
PLACES = {"KEN": (-0.1, 34.8, 3), "IND": (25.6, 85.1, 5.5), "HTI": (18.5, -72.3, -5)}
WATTS = 50
INVOICE = {"address": "Nairobi", "bank": "KCB-of-the-platform", "taxRate": "16"}
YIELDS = {row[0]: row for row in csv.reader((pathlib.Path(ROOT) / "Genesis/yields.csv").read_text().splitlines())}


class Program:
    """Sends only requests that the OpenAPI document describes."""

    def __init__(self, member, token):
        self.client = member.browser()
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self.document = json.loads(self.client.ask("GET", "/openapi.json")[2])

    def check(self, value, part):
        schema = part["content"]["application/json"]["schema"]
        jsonschema.Draft202012Validator({**schema, "components": self.document["components"]}).validate(value)

    def send(self, account, route, body=None, query="", status=200):
        method = "get" if body is None else "post"
        operation = self.document["paths"][f"/v1/acting/{{account}}/{route}"][method]
        if body is not None:
            self.check(body, operation["requestBody"])
        path = f"/v1/acting/{account}/{route}?{query}"
        sent = None if body is None else json.dumps(body)
        found, location, text = self.client.ask(method.upper(), path, headers=self.headers, body=sent)
        if found == 202:
            poll("the job ends", lambda: self.client.ask("GET", location, headers=self.headers)[0] != 202)
            found, _, text = self.client.ask("GET", location, headers=self.headers)
        assert found == status, text
        return json.loads(text)


def derived_energy(country, start, end):
    """Half of the expected Wh of a new lantern, by the country's monthly yields."""
    expected = 0
    while start < end:
        until = min(end, (start.replace(day=1, hour=0, minute=0, second=0) + 32 * DAY).replace(day=1))
        monthly = int(YIELDS[country][1]) * int(YIELDS[country][2 + start.month]) // 1_000
        expected += WATTS * int((until - start).total_seconds()) * monthly // (1_000 * 8_760 * 3_600)
        start = until
    return expected // 2


def cents(text):
    return int(decimal.Decimal(text) * 100)


@dataclasses.dataclass
class Lantern:
    name: str
    country: str
    sold: datetime.datetime
    id: str = ""
    payments: list = dataclasses.field(default_factory=list)

    @property
    def lit_days(self):
        """The lantern counts down its credit once a day."""
        days = set()
        for paid, count in sorted(self.payments):
            while count:
                count -= paid not in days
                days.add(paid)
                paid += DAY
        return days


class AggregatorJourney:
    def __init__(self, network, people):
        """The people are signing options by name: aggregator, rival, buyer and auditor."""
        self.network = network
        self.node = network.first.observer
        self.people = people
        self.ids = {name: signs.split()[-1] for name, signs in people.items()}
        self.member = network.first
        self.users = {name: self.join(name) for name in people}
        self.program = Program(self.member, self.users["aggregator"].token(roles="clients"))
        assert self.program.send(self.ids["aggregator"], "registry-tasks")["items"] == []
        self.buyer = Program(self.member, self.users["buyer"].token(roles="trading"))
        self.chance = random.Random(SEED)
        self.first_day = network.today
        self.clients = {}
        self.papers = {}
        self.lanterns = []
        self.delayed = []
        self.generated = collections.Counter()

    def join(self, name):
        link = self.node.drec(f"portal invite {name} --config node/node.json" + self.people[name]).stdout.strip()
        user = self.member.browser()
        assert user.join(link, f"payg-{name}")[0] == 303
        return user

    def logged_in(self, name):
        self.users[name].ask("POST", "/my/login", {"login": f"payg-{name}", "password": PASSWORD})
        return self.users[name]

    def send(self, route, body=None, query="", status=200):
        return self.program.send(self.ids["aggregator"], route, body, query, status)

    def items(self, path):
        page = self.node.get(f"{path}{'&' if '?' in path else '?'}limit=200")
        assert page["next"] is None
        return page["items"]

    def row(self, lantern):
        latitude, longitude, _ = PLACES[lantern.country]
        return {
            "externalId": lantern.name,
            "client": self.clients[lantern.country],
            "countryCode": lantern.country,
            "latitude": latitude,
            "longitude": longitude,
            "capacity": WATTS / 1_000,
            "commissioningDate": str(lantern.sold.date() - DAY),
            "deviceDescription": "Solar Lantern",
            "dataSource": "payment events",
            "address": "First village",
        }

    def sell_lanterns(self):
        evening = datetime.datetime.combine(self.network.today - 2 * DAY, datetime.time(18), datetime.UTC)
        new = [
            Lantern(f"{country}-{len(self.lanterns)}", country, evening - datetime.timedelta(hours=PLACES[country][2]))
            for country in self.clients
        ]
        job = self.send("devices", {"rows": [self.row(one) for one in new]}, "clients=yes")
        assert [device["externalId"] for device in job["devices"]] == [one.name for one in new], job
        for lantern, device in zip(new, job["devices"], strict=True):
            lantern.id = device["id"]
        self.lanterns += new
        return new

    def give_standing_approval(self, country, count):
        path = f"/my/papers/{self.papers[country]}"
        reviewer = self.logged_in("auditor")
        terms = {
            "do": "standing-approval",
            "number": secrets.token_hex(16),
            "commitment": re.search(r'name="commitment" value="(\w+)"', reviewer.ask("GET", path)[2])[1],
            "deviceKind": "lantern",
            "country": country,
            "watts": WATTS,
            "deviceCount": count,
            "from": self.first_day - 3 * DAY,
            "lastDay": self.first_day + 360 * DAY,
        }
        status, _, page = reviewer.ask("POST", path, terms)
        assert status == 303, re.findall(r"(?:problem|notice)[^>]*>[^<]+", page)

    def await_approvals(self, lanterns):
        for lantern in lanterns:
            poll(f"{lantern} is approved", lambda one=lantern: self.node.get(f"/v1/devices/{one.id}").get("coverage"))

    def three_clients_join(self):
        for country in PLACES:
            request = {"kind": "developer", "legalName": f"Lights {country}", "country": country, "person": "Grace"}
            self.clients[country] = self.send("accounts", {**request, "delegation": "all"})["account"]
            self.program.send(self.clients[country], "account-declare", {"creditAddsUp": "yes"})
        for lantern in self.sell_lanterns():
            papers = {"to": self.ids["auditor"], "subject": "Sun 50", "note": "Data sheet", "devices": lantern.name}
            self.papers[lantern.country] = self.program.send(self.clients[lantern.country], "document-send", papers)[
                "number"
            ]
            self.give_standing_approval(lantern.country, 30)
        self.await_approvals(self.lanterns)
        page = {"name": "Lanterns", "price": "31.70", "currency": "EUR", "consent": "yes", "forward": "yes"}
        self.page = str(
            self.send("page-publish", {**page, "devices": ",".join(one.name for one in self.lanterns)})["number"]
        )

    def post_payments(self, rows):
        job = self.send("payments", {"rows": rows}, "clients=yes")
        result = job["result"]
        assert result["rows"] == result["recorded"] + result["known"] + result["kept"] == len(rows), job
        assert (result["declaredWattHours"], result["withdrawn"], result["ignoredFields"]) == (0, 0, ["amount"])
        return result

    def customers_pay(self):
        """Some pay early and some late, and some payments are posted a week late, or twice."""
        rows = self.delayed
        self.delayed = []
        for lantern in self.lanterns:
            age = (self.network.today - lantern.sold.date()).days - 2
            paid = lantern.sold + max(0, age - self.chance.randrange(6)) * DAY
            days = self.chance.randrange(3, 11)
            lantern.payments.append((paid, days))
            local = paid.astimezone(datetime.timezone(datetime.timedelta(hours=PLACES[lantern.country][2])))
            row = {"deviceExternalId": lantern.name, "paidAt": local.isoformat(), "paidDays": days, "amount": 5}
            for batch in self.chance.choice([[rows], [rows], [self.delayed], [rows, self.delayed]]) if rows else [rows]:
                batch.append(row)
        self.post_payments(rows)

    def a_lantern_is_resold(self):
        lantern = self.lanterns[0]
        moved = {**self.row(lantern), "latitude": 0.6, "address": "Second village"}
        assert self.send("devices", {"rows": [moved]}, "clients=yes&replace=yes")["recorded"] == 1
        self.await_approvals([lantern])

    def order(self, **fields):
        request = {"page": self.page, "billing": "Acme", **fields}
        return {"sale": str(self.buyer.send(self.ids["buyer"], "sale-request", request)["sale"])}

    def weeks_pass(self, count):
        for week in range(count):
            self.customers_pay()
            # A week does not pass while an approval is being signed.
            self.await_approvals(self.lanterns[-3:])
            self.network.pass_days(7)
            new = self.sell_lanterns()
            self.send(
                "page-publish", {"page": self.page, "addDevices": ",".join(one.name for one in new), "consent": "yes"}
            )
            if week == count // 2:
                self.a_lantern_is_resold()
                period = {"firstDay": str(self.network.today), "lastDay": str(self.network.today + 300 * DAY)}
                self.forward = self.order(kilowattHours="200", **period)
                self.send("sale-accept", self.forward)
            elif week == count // 2 + 1:
                self.buyer.send(self.ids["buyer"], "sale-extend", self.forward)
                self.send("sale-accept", self.forward)
                assert self.items(f"/v1/reservations?buyer={self.ids['buyer']}")[0]["givenDevices"] == len(
                    self.lanterns
                )
        if self.delayed:
            self.post_payments(self.delayed)

    def periods(self, lantern):
        readings = self.items(f"/v1/devices/{lantern.id}/reads")
        return [[datetime.datetime.fromisoformat(one[end]) for end in ("start", "end")] for one in readings]

    def recorded_days(self, lantern):
        return {start + day * DAY for start, end in self.periods(lantern) for day in range((end - start).days)}

    def issued(self, account):
        pools = self.items(f"/v1/projects?owner={account}")
        return sum(
            int(one["issuedWattHours"]) for pool in pools if pool["grade"] == "reviewed" for one in pool["series"]
        )

    def every_lit_day_is_issued(self):
        """A kill comes while the portal records the payments that it has kept."""
        self.network.pass_days(70)
        self.node.kill()
        self.node.start()
        self.node.await_connections(len(self.network.members))
        for lantern in self.lanterns:
            poll(f"the days of {lantern}", lambda one=lantern: self.recorded_days(one) == one.lit_days)
            self.generated[lantern.id] = sum(
                derived_energy(lantern.country, *period) for period in self.periods(lantern)
            )
        holders = [*self.clients.values(), self.ids["buyer"]]
        poll(
            lambda: f"{list(map(self.issued, holders))} add up to {self.generated.total()}",
            lambda: sum(map(self.issued, holders)) == self.generated.total(),
        )

    def stocks(self):
        lots = {id: self.items(f"/v1/lots?owner={id}&status=active") for id in self.clients.values()}
        return {id: sum(lot["kilowattHours"] for lot in own) for id, own in lots.items()}

    def check_shares(self, sale, energy):
        """Each client's own view has its Wh, and its part of the price within a cent."""
        everything = [one for one in self.send("earnings")["shares"] if one["sale"] == sale["sale"]]
        price = (sum(energy.values()) * 3_170 + 500_000) // 1_000_000
        assert sum(cents(one["received"]) for one in everything) == price, everything
        for client, watt_hours in energy.items():
            own = [one for one in self.program.send(client, "earnings")["shares"] if one["sale"] == sale["sale"]]
            assert own == [one for one in everything if one["producer"] == client]
            assert sum(int(one["wattHours"]) for one in own) == watt_hours
            received = sum(cents(one["received"]) for one in own)
            assert received == sum(cents(one["invoiced"]) for one in own)
            assert abs(received - price * watt_hours / max(1, sum(energy.values()))) < 1

    def one_invoice_covers_all_clients(self):
        before = self.stocks()
        quantity = sum(before.values()) * 2 // 3
        cancelled = self.order(kilowattHours=str(quantity))
        self.send("sale-accept", {**cancelled, **INVOICE, "invoiceNumber": "1"})
        self.buyer.send(self.ids["buyer"], "sale-cancel", cancelled)
        task = re.compile(rf'(?s)id="next"(?:(?!</section>).)*/my/sales/{cancelled["sale"]}"')
        assert task.search(self.logged_in("aggregator").ask("GET", "/my")[2])
        self.send("sale-share", cancelled)
        assert not task.search(self.users["aggregator"].ask("GET", "/my")[2])
        assert self.stocks() == before
        self.check_shares(cancelled, dict.fromkeys(before, 0))
        sale = self.order(kilowattHours=str(quantity))
        self.send("sale-accept", {**sale, **INVOICE, "invoiceNumber": "2"})
        self.send("sale-receipt", {**sale, "amount": "0.10"})
        self.send("sale-receipt", sale)
        self.send("sale-deliver", sale)
        sold = {id: before[id] - left for id, left in self.stocks().items()}
        assert all(abs(sold[id] - quantity * before[id] / sum(before.values())) < 1 for id in sold)
        self.check_shares(sale, {id: 1_000 * amount for id, amount in sold.items()})

    def a_client_leaves(self):
        client = self.clients["HTI"]
        key = self.node.get(f"/v1/accounts/{client}")["keys"][0]
        page = self.logged_in("aggregator").ask("POST", "/my/clients", {"link": key})[2]
        self.users["client"] = self.member.browser()
        self.users["client"].join(re.search(r"code=[\w-]+", page)[0], "payg-client")
        change = {"do": "account-sponsor", "to": self.ids["rival"], "sure": "yes"}
        assert self.users["client"].ask("POST", "/my/keys", change)[0] == 422
        rival = Program(self.member, self.logged_in("rival").token(roles="clients"))
        rival.send(self.ids["rival"], "account-sponsor", {"client": client})
        assert self.users["client"].ask("POST", "/my/keys", change)[0] == 303
        self.program.send(client, "earnings", status=403)
        self.node.drec(f"device suspend {self.lanterns[2].id} --reason other" + self.people["aggregator"], 1)
        assert client not in self.node.get(f"/v1/pages/{self.page}")["clients"]
        assert len(self.node.get(f"/v1/accounts/{self.ids['aggregator']}/clients")["items"]) == 2
        poll("it is told", lambda: "clientLeft" in [one["kind"] for one in self.send("notifications")["items"]])

    def future_energy_is_invoiced(self):
        self.network.pass_days(31)
        self.send("sale-invoice", {**self.forward, **INVOICE, "invoiceNumber": "3"})
        self.send("sale-receipt", self.forward)
        delivered = {
            id: sum(self.generated[one.id] for one in self.lanterns if one.country == country) - self.issued(id)
            for country, id in self.clients.items()
        }
        assert all(delivered.values())
        self.check_shares(self.forward, delivered)

    def play(self, weeks):
        self.three_clients_join()
        self.weeks_pass(weeks)
        self.every_lit_day_is_issued()
        self.one_invoice_covers_all_clients()
        self.future_energy_is_invoiced()
        self.a_client_leaves()
