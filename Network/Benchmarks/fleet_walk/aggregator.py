"""An aggregator records the payments of its clients' lanterns, and sells their energy in one invoice."""

import datetime
from typing import Any

from fleet_walk.client import Client, Reply
from fleet_walk.fleet import ACCOUNTS, TODAY, YEAR, Fleet
from fleet_walk.market import invoice


def walk_aggregator(fleet: Fleet, programs: dict[str, Client], size: int) -> None:
    program = programs["aggregator"]

    def act(route: str, role: str = "aggregator", **fields: Any) -> Reply:
        return programs[role].call(f"/v1/acting/{ACCOUNTS[role]}/{route}", **fields)

    def record(kind: str, rows: list[dict[str, Any]]) -> Any:
        for route in (f"dry-run/{kind}", kind):
            reply = act(f"{route}?clients=yes", rows=rows)
            reply.find(rf'"recorded":{size}\b')
        return reply.json

    details = {"kind": "developer", "country": "KEN", "person": "Grace", "delegation": "all"}
    clients = [act("accounts", legalName=name, **details).json["account"] for name in ("North", "South")]
    for client in clients:
        program.call(f"/v1/acting/{client}/account-declare", creditAddsUp="yes")
    lantern = {
        "countryCode": "KEN", "latitude": -0.1, "longitude": 34.8, "capacity": 0.05, "commissioningDate": "2020-01-01",
        "deviceDescription": "Solar Lantern", "dataSource": "payment events",
    }
    rows = [{"externalId": f"lamp-{number}", "client": clients[2 * number // size]} for number in range(size)]
    first = int(record("devices", [row | lantern for row in rows])["devices"][0]["id"][1:])
    last = first + size - 1
    payment = {"paidAt": f"{YEAR}-06-01T18:00:00+03:00", "paidDays": 30}
    record("payments", [{"deviceExternalId": row["externalId"], **payment} for row in rows])

    terms = {"name": "Lanterns", "price": "30", "currency": "EUR", "forward": "yes", "consent": "yes"}
    page = str(act("page-publish", devices=f"D{first}..{last - 1}", **terms).json["number"])
    wish = {"page": page, "kilowattHours": str(size), "billing": "Acme"}
    sale = str(act("sale-request", "buyer", **wish).json["sale"])
    act("sale-accept", sale=sale, **invoice())
    for route in ("sale-receipt", "sale-deliver", "sale-share"):
        act(route, sale=sale)
    program.get(f"/v1/acting/{clients[0]}/earnings").find(f'"producer":"{clients[0]}"')

    period = {"firstDay": str(TODAY + datetime.timedelta(1)), "lastDay": str(TODAY + datetime.timedelta(300))}
    sale = str(act("sale-request", "buyer", **wish, **period).json["sale"])
    act("sale-accept", sale=sale)
    act("page-publish", page=page, addDevices=f"D{last}", consent="yes")
    act("sale-extend", "buyer", sale=sale)
    act("sale-accept", sale=sale)
    act("account-sponsor", "initiative", client=clients[0])
