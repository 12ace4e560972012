"""An attested MWh goes from the registry to a buyer. In a large fleet, thousands of home systems have made it."""

import datetime

# Tests are not type-checked.
from harness import processes  # type: ignore[import-not-found]

from fleet_walk.client import Client, multipart
from fleet_walk.fleet import ACCOUNTS, TODAY, Fleet


def walk_market(fleet: Fleet, owner: Client, buyer: Client, registrar: Client) -> None:
    fleet.run("units", "found", "1000", "--yes", by="initiative")
    fleet.run("units", "send", "500", "--to", ACCOUNTS["buyer"], by="initiative")
    certificate = owner.get("/my/official").find(r"EAC\d+-\d+-\d+")
    owner.post("/my/official", range=certificate, programme="9").find("Requested")

    request = registrar.get(registrar.get("/my/registry").find(r"/my/registry/EAC[\d-]+"))
    fields = {"do": "issued", "which": certificate, "day": str(TODAY), "first": "501"}
    registrar.send("POST", request.path, *multipart(fields, {"file": "Issued"})).find("It is on the ledger")

    terms = {"do": "sell", "range": certificate, "price": "100", "until": str(TODAY + datetime.timedelta(9))}
    owner.post("/my/market", **terms)
    owner.post("/my/market", sure="yes", **terms).find("now for sale")
    # A large market is updated in the background.
    processes.poll("the offer is listed", lambda: "/my/market/" in buyer.get("/my/market").text)
    offer = buyer.get(buyer.get("/my/market").find(r"/my/market/\d+"))
    fleet.client("visitor").get(f"/offers/{offer.number}")
    buyer.get(f"{offer.path}?units=1")
    buyer.post(offer.path, do="buy", units="1", total="102").find("They are yours")
