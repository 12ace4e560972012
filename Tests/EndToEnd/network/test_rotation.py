"""Both of the manual's ways to replace a vote key, up to the start of the service."""

import json
import shutil

import pytest
from harness import processes
from harness.consortium import Consortium, Service, manual, number_in
from harness.processes import poll

pytestmark = pytest.mark.heavy

PAGE = "Reference/Authority-keys"


def rotate(network, south, tls_key):
    """Returns once the seat has its new keys."""
    south.sign(manual(PAGE, "authority join", {"member/keys/tls.key": tls_key}))
    change = number_in(network.first.sign(manual(PAGE, "authority propose")))
    network.approve(change, *list(network.members)[:3])
    network.pass_days(8)
    poll(south.authority.log.read_text, lambda: south.authority.operation()["agreement"]["own"] is None)


def resume(network, south):
    """Starts the node by hand and then as the service, after which the network needs its vote."""
    south.authority.start(by_hand=manual(PAGE, "node run --config node/"))
    poll(south.authority.operation, lambda: south.authority.operation()["agreement"]["silentBecause"] is None)
    south.authority.stop()
    south.authority.start()
    if "west" in network.members:
        network.members["west"].authority.stop()
    south.sign(f"account register --kind buyer --name Acme --country KEN --new-key {network.folder}/buyer.key")


def start(names):
    network = Consortium(names, with_observers=[])
    network.start()
    south = network.members["south"]
    (south.home / "new").mkdir()
    south.authority.drec(manual(PAGE, "key new new/vote"))
    return network, south


@pytest.mark.slow
def test_a_node_with_the_replaced_key_says_that_it_does_not_sign():
    network, south = start(["first", "south", "east", "west"])
    rotate(network, south, "member/keys/tls.key")
    south.authority.await_troubles("signsNothing")
    south.authority.drec("node status", code=2)
    south.authority.stop()
    shutil.copy(south.home / "new/vote.key", south.home / "node/keys")
    (south.home / "node/safety.sqlite").unlink()
    resume(network, south)


@pytest.mark.slow
def test_a_second_node_takes_the_seat_and_moves_into_the_service():
    network, south = start(["first", "south"])
    south.authority.drec(manual(PAGE, "key new new/tls"))
    second = Service(network, south.machine, network.folder / "second", processes.consecutive_ports(3))
    second.home = south.home
    ports = f" --public-port {second.port} --member-port {second.port + 1} --peer-port {second.port + 2}"
    second.drec(manual(PAGE, "node init") + ports)
    with (south.home / "node/observers").open("a") as file:
        file.write(second.json("key show new/tls.key")["publicKey"] + "\n")
    second.start(by_hand=manual(PAGE, "node run --config node-new"))
    rotate(network, south, "new/tls.key")
    poll(second.log.read_text, lambda: second.operation()["agreement"]["own"] is not None)
    south.authority.stop()
    second.stop()

    places = {"/backup/": f"{network.folder}/", "/media/keys": network.folder / "keys"}
    second.drec(manual(PAGE, "node backup", places))
    (south.home / "node").rename(south.home / "node-old")
    shutil.rmtree(south.home / "node-new")
    for name in "vote.key", "tls.key":
        (south.home / "new" / name).replace(south.home / "member/keys" / name)
    second.drec(manual(PAGE, "node restore", places))
    old, new = (json.loads((south.home / name / "node.json").read_text()) for name in ("node-old", "node"))
    new["node"].update({name: old["node"][name] for name in ("peer", "public", "member")})
    (south.home / "node/node.json").write_text(json.dumps(new))
    for name in "documents.sqlite", "registry.sqlite":
        shutil.copy(south.home / "node-old" / name, south.home / "node")
    resume(network, south)
