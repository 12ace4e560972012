"""A node that began from a snapshot answers like a full node, or says that it lacks history."""

import json
import pathlib
import re
import urllib.request

import pytest

from harness import processes
from harness.cluster import Node
from harness.portal_client import Client
from harness.portal_cluster import PortalCluster
from harness.routes import differences, readable_routes, with_id
from harness.sales import invoice_options
from harness.settings import ROOT

pytestmark = pytest.mark.heavy

#: About the node or the moment, and not about the ledger.
OWN = ("/v1/status", "/v1/events", "/openapi.json", "/v1/log", "/log/", "/livez", "/readyz", "/metrics")


def build(site):
    """Two pages of one seller, a sale, a redemption and a suspended device."""
    seller, buyer = site.ledger.developer, ["--key", f"{site.network.directory}/buyer.key", "--account", site.buyer]
    initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]

    def number(*arguments):
        return str(json.loads(site.drec(*arguments, "--json").stdout)["number"])

    for name, country, place in ("clinic", "KEN", ("-1.2", "36.9")), ("mill", "UGA", ("0.3", "32.6")):
        site.drec("device", "register", "--external-id", name, "--capacity-kw", "20", "--country", country,
                  "--commissioned", "2021-03-01", "--latitude", place[0], "--longitude", place[1], *seller)
        assert site.finish("readings", site.new_readings(10).replace("roof", name), name)[0] == 200
    pages = [number("project", "publish", "--name", device, "--devices", device, "--price", "20", "--currency", "EUR",
                    "--consent", "yes", *seller) for device in ("D1", "D3")]
    request = number("sale", "request", "--project", pages[1], "--quantity", "10", "--billing", "Kiel", *buyer)
    site.drec("sale", "accept", request, *invoice_options(), *seller)
    site.ledger.trade(site.node)
    site.finish("redemptions", {"kilowattHours": 150, "beneficiary": "School", "location": "KEN", "purpose": "Office",
                                "period": "2025", "country": "KEN"}, "redemption")
    site.drec("device", "suspend", "D2", "--reason", "falseData", *initiative)
    return pages


def register(site, kind, name):
    key = f"{site.folder}/{name}.key"
    said = site.drec("account", "register", "--kind", kind, "--name", name, "--country", "IND", "--new-key", key,
                     "--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1").stdout
    return ["--key", key, "--account", said.split()[0]]


def last_entry(site):
    return str(site.node.ask("/v1/transactions?limit=1")["items"][0]["entry"])


def add_faults(site):
    """A second producer corrects a day, has a device recalled, serves a reservation and is suspended."""
    initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]
    buyer = ["--key", f"{site.network.directory}/buyer.key", "--account", site.buyer]

    def submit(device, watt_hours, *options):
        file = pathlib.Path(site.folder, "day.csv")
        file.write_text(f"device,start,end,wh\n{device},2025-05-01,2025-05-02,{watt_hours}\n")
        site.drec("readings", "submit", file, *options, *producer)

    producer = register(site, "developer", "Producer")
    reviewers = [register(site, "auditor", name) for name in ("First", "Second")]
    for name, latitude in ("farm", "21.1"), ("shop", "22.1"):
        site.drec("device", "register", "--external-id", name, "--capacity-kw", "20", "--country", "IND",
                  "--commissioned", "2021-03-01", "--latitude", latitude, "--longitude", "79.1", *producer)
    site.drec("reservation", "ask", "--devices", "D5", "--quantity", "20", "--from", "2025-01-01", "--through",
              site.node.await_status()["headTime"][:10], *buyer)
    site.drec("reservation", "accept", last_entry(site), *producer)
    submit("shop", 20_000)
    submit("farm", 30_000)
    submit("farm", 25_000, "--replace")
    site.drec("recall", "open", "D4", "--from", "2025-01-01", "--note", "No plant", *reviewers[0])
    site.drec("recall", "confirm", last_entry(site), "--yes", *reviewers[1])
    site.drec("account", "suspend", producer[3], "--reason", "falseData", *initiative)


def add_banned_approval(site):
    """A reviewer approves two producers' plants and is banned. Another reviewer approves the second plant again."""
    initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]
    banned, honest = (register(site, "auditor", name) for name in ("Banned", "Honest"))
    file = pathlib.Path(site.folder, "approved.csv")
    file.write_text("device,start,end,wh\nplant,2025-05-01,2025-05-02,9000\n")
    producers = []
    for device, latitude, reviewers in ("D6", "23.1", [banned]), ("D7", "24.1", [banned, honest]):
        producer = register(site, "developer", f"Owner of {device}")
        site.drec("device", "register", "--external-id", "plant", "--capacity-kw", "20", "--country", "IND",
                  "--commissioned", "2021-03-01", "--latitude", latitude, "--longitude", "79.1", *producer)
        for reviewer in reviewers:
            site.drec("document", "send", "--to", reviewer[3], "--subject", "Plant", "--note", "Invoice",
                      "--devices", device, *producer)
            site.drec("review", "approve", last_entry(site), "--from", "2025-05-01", *reviewer)
            if reviewer is banned:
                site.drec("readings", "submit", file, *producer)
        producers.append(producer[3])
    site.drec("attestor", "ban", banned[3], "--yes", *initiative)
    return producers


def check_standings(full, late):
    """A notice about missing history is no excuse for calling faulty energy good."""
    found = set()
    for lot in full.pages("/v1/lots"):
        path = f"/v1/drecs/{lot['range'].split('..')[0]}"
        right, given = full.ask(path), late.ask(path)
        found.add(right["standing"])
        assert given["standing"] in (right["standing"], "doubted"), path
        assert given["standing"] == right["standing"] or "sourceUnknown" in json.dumps(given), path
    assert found >= {"available", "doubted", "frozen", "withdrawn"}


def check_pages(site, late):
    for path in "/", "/accounts/A2", "/devices/D4", "/lots", "/redemptions":
        assert [b"lacks older history" in node.get(path)[1] for node in (site.node, late)] == [False, True], path
    person = Client(late.settings()["portal"]["port"])
    link = site.network.drec("portal", "invite", "Bo", "--config", late.configuration, *site.ledger.developer,
                             node=late)
    person.join(link.stdout.strip(), "bob")
    assert ["lacks older history" in user.ask("GET", "/my")[2] for user in (site.person, person)] == [False, True]


def paths(full):
    """Every route of the description, with a few ids of each kind that the full node knows."""
    lots = [lot["range"] for lot in full.pages("/v1/lots")]
    numbers = [*map(str, range(1, full.await_status()["logSize"]))]
    kinds = [numbers, lots, *([f"{letter}{number}" for number in (1, 2, 3)] for letter in "ADP")]
    for route in readable_routes(full, without=OWN):
        for ids in kinds if "{" in route else [[""]]:
            for one in ids:
                path = with_id(route, one)
                status = full.get(path)[0]
                if status == 200:
                    yield path
                elif status == 400:
                    break


def admits_its_gap(text):
    return re.search(rb'"notHeld"|"history":\{|"history"[,\]]|"availableUnknown":true|"sourceUnknown"'
                     rb"|history starts after", text)


def history_header(node, path):
    with urllib.request.urlopen(f"http://127.0.0.1:{node.settings()['public']['port']}{path}") as answer:
        return answer.headers["DREC-History-After"]


def start_from_snapshot(site):
    snapshot = f"{site.folder}/all.snapshot"
    site.drec("node", "snapshot", "create", "--config", site.node.configuration, snapshot)
    peers = site.network.nodes[1].settings()["peers"]
    ports = map(str, processes.free_ports(3))
    site.drec("node", "snapshot", "restore", snapshot, f"{site.network.directory}/observer-late", "--genesis",
              f"{site.network.directory}/genesis.json", "--peers", peers,
              *(word for pair in zip(("--public-port", "--member-port", "--peer-port"), ports) for word in pair))
    late = Node(site.network.directory, "observer-late")
    site.node.stop()
    key = json.loads(site.drec("key", "show", f"{late.directory}/tls.key", "--json").stdout)["publicKey"]
    with open(f"{site.folder}/readers", "w", encoding="utf-8") as file:
        file.write(key)
    site.node.write(profileReaders=file.name)
    late.write(profilesFrom="authority-0", portal={"port": processes.free_port()})
    site.start()
    site.network.nodes.append(late)
    late.start()
    return late


@pytest.mark.slow
def test_every_route_is_right_or_names_the_missing_history():
    site = PortalCluster(1)
    whole, split = reversed(build(site))
    add_faults(site)
    approved = add_banned_approval(site)
    late = start_from_snapshot(site)
    processes.poll(late.said, lambda: late.is_ready() and late.get(f"/v1/pages/{split}")[0] == 200
                   and late.get(f"/v1/pages/{whole}")[0] == 200)

    available = [node.ask(f"/v1/pages/{whole}")["availableKilowattHours"] for node in (site.node, late)]
    assert available[0] == available[1] > 0
    assert late.ask(f"/v1/pages/{split}")["availableUnknown"] is True
    assert "does not know how much is for sale" in late.get(f"/pages/{split}")[1].decode()
    filters = ["offTaker=school", "without=D2", f"page={whole}", f"page={split}"]
    site.network.await_same_head([site.node, late])
    for query in filters:
        supply = [node.ask(f"/v1/accounts/{site.account}/supply?{query}")["ranges"] for node in (site.node, late)]
        assert set(supply[1]) <= set(supply[0]), query
    assert late.ask("/v1/drecs/DREC101-2024-1")["standing"] == "doubted"
    assert history_header(site.node, "/v1/devices") is None
    wrong = {}
    for path in [*paths(site.node), *(f"/v1/accounts/{site.account}/supply?{query}" for query in filters)]:
        right, (status, given) = site.node.get(path)[1], late.get(path)
        if given != right and not admits_its_gap(given) and not (status == 200 and history_header(late, path)):
            # A proof is valid without the signed checkpoint, which a node collects only for new blocks.
            found = {line for line in differences(json.loads(right), json.loads(given))
                     if not line.startswith((".log.checkpoint", ".sha256"))}
            if found:
                wrong[path] = sorted(found)
    check_standings(site.node, late)
    assert [late.ask(f"/v1/lots?owner={owner}")["items"][0]["standing"] for owner in approved] == [
        "doubted", "available"]
    check_pages(site, late)
    correction = pathlib.Path(site.folder, "correction.csv")
    correction.write_text("device,start,end,wh\nmill,2024-01-18,2024-01-19,7000\n")
    said = site.network.drec("readings", "submit", correction, "--replace", *site.ledger.developer, node=late, code=1)
    assert "use a node with the whole history" in said.stderr
    site.network.close()
    assert not wrong, json.dumps(wrong, indent=1)


@pytest.mark.slow
def test_a_proof_of_attested_energy_holds_or_is_not_served():
    site = PortalCluster(1)
    owner = site.ledger.developer
    initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]
    attestors = [register(site, kind, kind) for kind in ("auditor", "meteringOperator")]
    for attestor in attestors:
        site.drec("attestor", "allow", attestor[3], *initiative)
    site.drec("programme", "set", f"{ROOT}/Genesis/programmes.csv", "--only", "3", *initiative)
    site.drec("device", "register", "--external-id", "barn", "--capacity-kw", "20", "--country", "USA",
              "--commissioned", "2021-03-01", "--latitude", "40.2", "--longitude", "-74.7", *owner)
    project = site.drec("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", "Barn",
                        *owner).stdout.split()[0]
    site.drec("pool", "assign", project, "--devices", "D2", "--from", "2025-01-01", *owner)
    file = pathlib.Path(site.folder, "day.csv")

    def issue(month):
        file.write_text(f"device,start,end,wh\nbarn,{month}-01,{month}-02,40000\n")
        site.drec("readings", "submit", file, *owner)
        entry = last_entry(site)
        for attestor in attestors:
            site.drec("attestation", "attest", entry, "--file", file, *attestor)
        site.drec("attestation", "issue", entry, *owner)

    issue("2025-05")
    late = start_from_snapshot(site)
    issue("2025-06")
    processes.poll(late.said, late.is_ready)
    site.network.await_same_head([site.node, late])
    series = f"DREC{project[1:]}-2025"
    for serials in "1..40", "40..41":
        assert json.loads(late.get(f"/v1/proofs/{series}-{serials}")[1]).get("code") == "notHeld", serials
    proof = pathlib.Path(site.folder, "later.json")
    proof.write_bytes(late.get(f"/v1/proofs/{series}-41..80")[1])
    site.drec("verify", proof, "--genesis", f"{site.network.directory}/genesis.json")
    assert history_header(late, f"/v1/eacs/{series}-41")
    site.network.close()
