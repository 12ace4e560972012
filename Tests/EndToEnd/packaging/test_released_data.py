"""Networks and proofs that released versions wrote still open, give the same results and go on."""

import contextlib
import datetime
import itertools
import json
import signal
import sqlite3

import pytest

import verify_proofs
from harness import processes
from harness.cluster import Node
from harness.edited_statements import forgeries
from harness.kill_steps import build_library
from harness.portal_client import Client
from harness.processes import poll
from harness.released_network import ReleasedNetwork
from harness.running_network import VERDICT_CODES
from harness.settings import DREC, RELEASED

VOTE = "drec parameters set --rules 10"
VERSIONS = sorted(path.name for path in RELEASED.iterdir() if path.is_dir())
PROOFS = sorted(RELEASED.glob("*/proofs/*"))
#: In each network the owner's key, the carry file that holds half a watt-hour, and a new reading of that device.
CARRIED = {
    "0.1.0": ("fresh.key", "aggregator.key.carry", "NG-School-Ilorin,2025-09-05T00:00:00Z,10.0005,kWh"),
    "0.6.0": ("developer.key", "developer.key.carry", "STORE,2025-03-06T00:00:00Z,10.0005,kWh"),
}
#: 0.6.0 showed a registry's retirement of one certificate on all five of its run.
WRONG_RESPONSES = {"0.1.0": [], "0.6.0": ["/v1/eacs?limit=200"]}


def without_additions(new, old):
    """The new value without the fields that the old one lacks."""
    if isinstance(new, dict) and isinstance(old, dict):
        return {name: without_additions(value, old[name]) for name, value in new.items() if name in old}
    if isinstance(new, list) and isinstance(old, list) and len(new) == len(old):
        return list(map(without_additions, new, old))
    return new


@pytest.mark.smoke
@pytest.mark.parametrize("proof", PROOFS, ids=lambda path: f"{path.parents[1].name}-{path.name}")
def test_a_saved_proof_holds_for_its_network_only(proof):
    own = proof.parents[1]
    for version in VERSIONS:
        genesis = RELEASED / version / "genesis.json"
        result = processes.run([DREC, "verify", proof, "--genesis", genesis])
        is_faulty = proof.name in ("frozen.proof.json", "withdrawn.proof.json")
        verdict = "invalid" if version != own.name else "faulty" if is_faulty else "good"
        assert result.returncode == VERDICT_CODES[verdict], result.stdout + result.stderr
        assert verify_proofs.Proof(proof.read_bytes(), genesis.read_bytes()).run().verdict == verdict


@pytest.mark.parametrize(("statement", "genesis"), [
    *(pytest.param(f"{version}/proofs/statement.html", f"{version}/genesis.json", marks=pytest.mark.slow)
      for version in VERSIONS),
    ("statement-0.12.0.html", "statement-0.12.0.genesis.json")])
def test_a_saved_statement_holds_only_unedited(statement, genesis, tmp_path):
    page, path = (RELEASED / statement).read_bytes(), tmp_path / "statement.html"
    for name, saved in ("unedited", page), *forgeries(page):
        path.write_bytes(saved)
        verdict = "good" if saved == page else "invalid"
        result = processes.run([DREC, "verify", path, "--genesis", RELEASED / genesis])
        assert result.returncode == VERDICT_CODES[verdict], (name, result.stdout[-400:])
        assert verify_proofs.Proof(saved, (RELEASED / genesis).read_bytes()).run().verdict == verdict, name


@pytest.mark.smoke
def test_every_released_proof_format_is_saved():
    formats = {json.loads(path.read_text())["mediaType"] for path in PROOFS if path.name.endswith(".proof.json")}
    assert formats == {f"application/vnd.drec.proof.v{number}+json" for number in range(1, 6)}


@pytest.mark.smoke
@pytest.mark.parametrize("version", VERSIONS)
def test_a_stored_chain_gives_the_recorded_responses_and_replays(version, folder):
    network = ReleasedNetwork(version, folder)
    # Without the other authorities no block is added.
    node = network.nodes[0]
    node.start()
    poll(node.said, node.status)
    for path, recorded in json.loads((RELEASED / version / "responses.json").read_text()).items():
        # A result that was wrong must have changed, and every other one must not.
        is_corrected = path in WRONG_RESPONSES[version]
        assert (without_additions(node.ask(path), recorded) == recorded) != is_corrected, path
    assert node.stop() == 0, node.said()
    assert "all tables are equal" in network.drec("node", "inspect", "--config", node.configuration, "--replay")


def stored_profiles(node):
    with contextlib.closing(sqlite3.connect(f"{node.directory}/registry.sqlite")) as file:
        return dict(file.execute("SELECT root, json FROM profile"))


@pytest.mark.slow
def test_kills_during_the_migrations_lose_nothing(folder):
    network = ReleasedNetwork("0.6.0", folder)
    node = network.nodes[0]
    profiles = stored_profiles(node)
    assert profiles
    library = build_library("kill_at_write")
    # Each start continues from the files of the one before, and is killed one sync later.
    for step in itertools.count(1):
        node.start({"LD_PRELOAD": library, "KILL_AT": str(step)})
        poll(node.said, lambda: not node.runs or node.status())
        if node.runs:
            break
        assert node.process.returncode == -signal.SIGKILL, node.said()
    node.kill()
    assert step > 4
    assert stored_profiles(node) == profiles
    assert "all tables are equal" in network.drec("node", "inspect", "--config", node.configuration, "--replay")


@pytest.mark.heavy
@pytest.mark.parametrize("version", VERSIONS)
def test_a_stored_network_records_readings_with_its_keys_and_carry_file(version, folder):
    network = ReleasedNetwork(version, folder)
    network.start()
    network.vote_in_rules()
    key, carry, reading = CARRIED[version]
    (network.directory / "next.csv").write_text(f"id,timestamp,value,unit\n{reading}\n")
    owner = network.ids.get("developer") or network.ids["dev"]
    output = network.drec(
        "readings", "submit", "next.csv", "--json", "--key", f"keys/{key}", "--carry", f"keys/{carry}",
        "--account", owner)
    rows = [json.loads(line) for line in output.splitlines()]
    assert [row["wattHours"] for row in rows if row["status"] == "accepted"] == [10_001]
    issued = next(row["range"] for row in rows if row["status"] == "minted")
    network.drec("provenance", issued, "--proof", "new.proof.json")
    assert "The proof holds." in network.drec("verify", "new.proof.json", "--genesis", "genesis.json")


@pytest.mark.heavy
@pytest.mark.parametrize("version", VERSIONS)
def test_a_stored_snapshot_starts_a_node_that_catches_up(version, folder):
    network = ReleasedNetwork(version, folder)
    network.start()
    public, member, peer = map(str, processes.free_ports(3))
    network.drec(
        "node", "snapshot", "restore", "net.snapshot", "restored", "--genesis", "genesis.json", "--peers", "peers.json",
        "--public-port", public, "--member-port", member, "--peer-port", peer, "--tls-key", "keys/node-3/tls.key")
    restored = Node(str(network.directory), "restored")
    # Peers admit known keys only, so the new node takes the place of one of them.
    assert network.nodes[3].stop() == 0
    restored.start()
    poll(restored.said, restored.is_ready)
    poll(restored.said, lambda: restored.await_status()["stateRoot"] == network.nodes[0].await_status()["stateRoot"])


def check_issue_into_frozen_places(network):
    """0.6.0 did this without asking. With the flag, the result has all the fields that it had then."""
    ids = network.ids

    def by(name):
        return "--key", f"keys/{name}.key", "--account", ids[name]

    until = str(datetime.date.today() + datetime.timedelta(100))
    for name in ("auditor", "operator"):
        network.drec("attestor", "allow", ids[name], "--until", until, *by("initiative"))
    network.drec("attestation", "attest", str(ids["unattested"]), "--file", "september.csv", *by("auditor"))
    issue = ("attestation", "issue", str(ids["unattested"]), "--json", *by("buyer"))
    with pytest.raises(AssertionError, match="--fill-frozen"):
        network.drec(*issue)
    result = json.loads(network.drec(*issue, "--fill-frozen"))
    assert {"account", "action", "block", "channel", "entry", "events", "id", "notAfter", "readsCount", "readsRoot",
            "signers", "status", "time"} <= set(result)
    assert (result["status"], result["action"]["verification"]) == ("final", ids["unattested"])
    event = result["events"][0]
    assert {"name", "verification", "placementsCount", "placementsRoot"} <= set(event)
    place = {"series", "offsetWattHours", "wattHours"}
    assert place <= set(event["filled"][0]) and place | {"owner", "range"} <= set(event["issues"][0])


@pytest.mark.heavy
def test_a_stored_portal_accepts_its_passwords_and_its_work_waits_for_the_vote(folder):
    network = ReleasedNetwork("0.6.0", folder)
    network.start()
    client, password = Client(network.portal_port), network.ids["password"]
    assert client.ask("POST", "/my/login", {"login": "dora", "password": password + "!"})[0] == 401
    assert client.ask("POST", "/my/login", {"login": "dora", "password": password})[:2] == (303, "/my")
    assert "BARN-7" in client.ask("GET", "/my/devices")[2]
    readings = "device,start,end,wh\nBARN-7,2026-12-10T00:00:00Z,2026-12-11T00:00:00Z,10000\n"

    def send(path, body, kind):
        headers = {"Authorization": f"Bearer {network.ids['yearToken']}", "Content-Type": kind}
        return client.ask("POST", f"/v1/acting/{network.ids['developer']}/{path}", body=body, headers=headers)

    status, _, problem = send("readings", readings, "text/csv")
    assert (status, VOTE in problem) == (503, True), problem
    assert VOTE in client.upload(readings)[2]
    network.vote_in_rules()
    assert send("readings", readings, "text/csv")[0] in (200, 202)
    check_issue_into_frozen_places(network)
