"""The manual's way to restore the only authority, while its observer has blocks that the backup lacks."""

import shutil

import pytest
from harness.consortium import Consortium, manual
from harness.processes import poll

pytestmark = pytest.mark.heavy

PAGE = "Back-up-and-restore"
LOST = ["UGA", "TZA", "RWA"]


def register(network, country):
    key = network.folder / f"{country}.key"
    network.first.sign(f"account register --kind buyer --name Acme --country {country} --new-key {key}")


def buyers(service):
    accounts = service.get("/v1/accounts?kind=buyer") or {"items": []}
    return {account["country"] for account in accounts["items"]}


def await_buyers(service, *countries):
    poll(service.log.read_text, lambda: buyers(service) == set(countries))


def places(network, service):
    backup = network.folder / f"backup-{service.home.name}"
    return {"/backup/monday": backup, "/media/keys": f"{backup}-keys"}


def restore(network, service):
    shutil.rmtree(service.home / "node")
    service.drec(manual(PAGE, "node restore /backup/monday .*--to node", places(network, service)))


@pytest.fixture
def network():
    """The authority is restored and not started. Of its observer's buyers, the backups have only that in Kenya."""
    network = Consortium(["first"], with_observers=["first"])
    network.start()
    register(network, "KEN")
    for service in network.first.services:
        backup, keys = places(network, service).values()
        service.drec(f"node backup {backup} --config node/node.json --keys {keys}")
    for country in LOST:
        register(network, country)
    await_buyers(network.first.observer, "KEN", *LOST)
    network.first.authority.kill()
    restore(network, network.first.authority)
    return network


def resume(authority):
    authority.start(by_hand=manual(PAGE, "node run .*--resume-signing --give-up-lost-blocks"))
    poll(authority.operation, lambda: authority.operation()["agreement"]["silentBecause"] is None)


def test_a_running_observer_gives_back_what_the_backup_lacks(network):
    resume(network.first.authority)
    register(network, "NGA")
    for service in network.first.services:
        await_buyers(service, "KEN", *LOST, "NGA")


@pytest.mark.slow
@pytest.mark.parametrize("newer", [["NGA"], ["NGA", "GHA", "PER", "CHL", "FJI"]], ids=["longer", "shorter"])
def test_an_observer_that_returns_with_given_up_blocks_follows_again_once_it_is_restored(network, newer):
    authority, observer = network.first.services
    observer.stop()
    resume(authority)
    for country in newer:
        register(network, country)
    observer.start()
    poll(observer.log.read_text, lambda: "peer misbehaved" in authority.log.read_text() + observer.log.read_text())

    observer.stop()
    restore(network, observer)
    observer.start()
    authority.stop()
    authority.start()
    register(network, "IND")
    for service in network.first.services:
        await_buyers(service, "KEN", *newer, "IND")
