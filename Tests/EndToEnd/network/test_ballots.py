"""What members see before they vote, and the guard against a change that would stop the network."""

import json

import pytest
from harness.consortium import Consortium, manual, number_in
from harness.page_text import words
from harness.portal_client import PASSWORD, Client
from harness.processes import poll

pytestmark = pytest.mark.heavy


def log_in(member, login, signs):
    member.observer.consortium.catch_up(member.observer)
    person = Client(member.port + 2)
    person.join(member.observer.drec(manual("Configure", "portal invite") + signs).stdout.strip(), login)
    return person


def test_a_member_fails_while_a_removal_waits():
    network = Consortium(["first", "south", "east", "west"], with_observers=["south"])
    network.start()
    first, south, east, west = network.members.values()
    mia = log_in(south, "mia", south.signs)
    removal = "authority propose --remove east --reason 'Leaves <b>in June' --approve"
    change = number_in(first.sign(removal))
    assert number_in(first.sign(removal)) == change
    assert "Give --yes" in east.sign(f"pending approve {change}", 64).stderr
    shown = east.sign(f"pending approve {change} --yes").stderr
    assert all(part in shown for part in ("East Ltd", "First Ltd", "Leaves <b>in June"))

    west.authority.kill()
    south.observer.await_troubles("authorityAway", "haltingChange")
    assert "west" in south.sign(f"pending approve {change} --yes", 1).stderr.splitlines()[-1]
    first.sign("authority propose --remove south", 1)
    page = mia.ask("GET", f"/my/network?change={change}")[2]
    assert 'name="force"' in page and "Leaves &lt;b&gt;in June" in page
    vote = {"do": "vote", "change": change, "password": PASSWORD}
    assert mia.ask("POST", "/my/network", vote)[0] == 422
    assert mia.ask("POST", "/my/network", {"do": "reject", "change": change, "why": "x" * 1_001})[0] == 422
    mia.ask("POST", "/my/network", {"do": "reject", "change": change, "why": "West is\r\ndown"})
    assert south.observer.get(f"/v1/authority-changes/{change}")["comments"][-1] == {
        "account": south.account,
        "against": True,
        "reason": "West is down",
    }
    mia.ask("POST", "/my/network", {**vote, "force": "yes"})
    assert south.observer.get(f"/v1/authority-changes/{change}")["status"] == "approved"

    network.approve(number_in(east.sign(f"pending cancel {change}")), "first", "south")
    south.observer.await_troubles("authorityAway")

    change = "parameters set --day-factor-ppm 1600000 --effective 2099-01-01 --idempotency-key a --reason "
    proposed = first.sign(change + "Sunny --json").stdout
    assert first.sign(change + "Sunny --json").stdout == proposed
    assert "another request" in first.sign(change + "Cloudy", 1).stderr
    same = south.sign(change + "Agreed")
    assert number_in(same) == str(json.loads(proposed)["entry"]) and "Why: Sunny" in same.stderr
    assert south.sign(change + "Agreed").stdout == same.stdout


@pytest.mark.slow
def test_a_suspension_names_its_author_and_a_removed_member_gets_no_document():
    network = Consortium(["first", "south", "east", "west"], with_observers=["south"])
    first, south, east, west = network.members.values()
    for member in network.members.values():
        member.authority.environment_file.write_text("DREC_NODE_OBSERVERS=anyone\n")
    network.start()
    key = network.folder / "owner.key"
    owner = f" --key {key} --account A5"
    west.sign(f"account register --kind developer --name Owner --country KEN --new-key {key}")
    west.authority.drec(
        "device register --external-id roof --capacity-kw 20 --country KEN --commissioned 2024-01-01 "
        "--latitude -1.28 --longitude 36.82" + owner
    )
    west.sign("device suspend D1 --reason duplicate --note Twice")
    sam = log_in(south, "sam", owner)
    suspension = number_in(east.sign("account suspend A5 --reason falseData"))
    assert number_in(first.sign("account suspend A5 --reason falseData")) == suspension
    for path in ("/my", "/my/notifications"):
        poll(path, lambda path=path: "East Ltd" in words(sam.ask("GET", path)[2]))

    removal = first.sign("authority propose --remove west --approve")
    assert "D1" in removal.stderr
    network.approve(number_in(removal), "south", "east")
    network.pass_days(8)
    message = "document send --to A1 --subject Question --note Confidential"
    east.sign(message)
    for service in network.running:
        poll(service.operation, lambda service=service: len(service.operation()["authorities"]) == 3)
        service.await_connections(3)
    show = f"document show {number_in(east.sign(message))}"
    assert "Confidential" in first.sign(show).stdout
    network.catch_up(west.authority)
    assert "Confidential" not in west.authority.drec(show + first.signs, None).stdout
    assert "D1" in first.sign(f"account suspend {west.account}").stderr
