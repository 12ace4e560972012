"""A member's two nodes: interrupted commands, environment files, and the services of Docker/member.yaml."""

import itertools
import json
import os
import pathlib
import re
import shutil
import signal

import pytest
import yaml
from harness.consortium import Consortium, manual
from harness.kill_steps import build_library
from harness.settings import ROOT

#: CI kills at every fifth write, and the full tier at each.
STRIDE = 5 if os.environ.get("DREC_TIER") == "quick" else 1


@pytest.fixture
def member():
    return Consortium(["first"], with_observers=["first"]).first


def interrupt(service, line, result):
    """Kills a command at one write after another, and repeats it on the remains until its result is complete."""
    library = build_library("kill_at_write")
    for step in itertools.count(1, STRIDE):
        done = service.drec(line, None, LD_PRELOAD=library, KILL_AT=str(step))
        assert done.returncode in (0, -signal.SIGKILL), done.stderr
        if result.exists() and not (result.parent / ".unfinished-node").exists():
            return step
        if result.name == "node.json" and result.exists():
            service.drec(f"node run --config {result}", 2)


def test_interrupted_commands_end_as_if_run_once(member):
    authority = member.authority
    join = manual("Authorities", "network join", {"join member": "join other"})
    assert interrupt(authority, join, member.home / "other/join.json") > 3
    assert interrupt(authority, member.init_line(), member.home / "node/node.json") > 3
    authority.drec("node backup monday --config node/node.json --keys vault")
    shutil.rmtree(member.home / "node")
    assert interrupt(authority, "node restore monday --keys vault --to node", member.home / "node/node.json") > 3
    authority.start(by_hand=manual("Back-up-and-restore", "node run .* --give-up"))
    member.observer.start()
    member.observer.await_connections(1)
    member.observer.drec("account register --kind buyer --name B --country KEN --new-key b.key" + member.signs)


def test_wrong_options_create_nothing(member):
    for wrong in (
        "--portal-address http://portal.example",
        "--with-observer node/inside",
        "--observer",
        f"--member-port {member.port + 10}",
        "--public-port 65530",
    ):
        member.authority.drec(f"{member.init_line()} {wrong}", 64)
    member.authority.drec(member.init_line() + " --newcomer", 2)
    assert not any((service.home / "node").exists() for service in member.services)


def test_commands_and_backups_find_the_settings_of_an_environment_file(member):
    authority = member.authority
    authority.drec(member.init_line())
    (member.home / "guests").write_text("# nobody\n")
    portal = member.port + 5
    authority.environment_file.write_text(f"DREC_NODE_PORTAL_PORT={portal}\nDREC_NODE_OBSERVERS=guests\n")
    authority.start()
    authority.await_troubles()
    assert f":{portal}/my/join" in member.sign(manual("Configure", "portal invite")).stdout
    authority.drec("node backup monday --config node/node.json --keys vault")
    authority.drec("node restore monday --keys vault --to restored")
    settings = json.loads((member.home / "restored/node.json").read_text())["node"]
    assert settings["portal"]["port"] == portal
    assert (member.home / "restored" / settings["observers"]).read_text() == "# nobody\n"
    (member.home / "guests").write_text("not a key\n")
    authority.await_troubles("settings")


def test_both_containers_of_a_member_start(member):
    address = "https://portal.south.example"
    line = manual(
        "Reference/Containers", "node init", {"/observer/": "../mounted/", "$DREC_NODE_PORTAL_ADDRESS": address}
    )
    member.authority.drec(line + member.ports)
    (member.home.parent / "mounted/node").rename(member.observer.home / "node")
    services = yaml.safe_load(pathlib.Path(ROOT, "Docker/member.yaml").read_text())["services"]
    for service, name in zip(member.services, ("authority", "observer"), strict=True):
        text = "".join(f"{key}={value}\n" for key, value in services[name]["environment"].items())
        text = re.sub(r"\$\{DREC_NODE_PORTAL_ADDRESS.*", address, text)
        text = re.sub(r"808(\d)", lambda port, first=service.port: str(first + int(port[1])), text)
        # A node takes 127.0.0.2 for an outside address too.
        service.environment_file.write_text(text.replace("=0.0.0.0", "=127.0.0.2"))
        service.start()
    member.observer.await_troubles()
    assert member.observer.drec(manual("Configure", "portal invite") + member.signs).stdout.startswith(address)
    member.authority.kill()
    member.observer.await_troubles("fewAuthorities", "ownAuthority")
