"""Whatever users have erased stays gone, even if the only authority loses its disk before the next backup."""

import json
import pathlib
import shutil

import pytest

from harness.portal_client import APPLICANT, PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll
from harness.webhook_receiver import Receiver

SECRETS = {"Kisumu Lane 4", "Letter to withdraw", "PASSPORT-SCAN", "bo@solar.example", "Row to discard"}
SECRETS |= {"hook-to-remove", "APPLICANT-PAPER"}


@pytest.fixture
def site():
    cluster = PortalCluster(1)
    yield cluster
    cluster.network.close()


def stored(folder, texts):
    files = [path.read_bytes() for path in pathlib.Path(folder).rglob("*") if path.is_file()]
    return {text for text in texts if any(text.encode() in file for file in files)}


def troubles(site):
    return {trouble["kind"] for trouble in site.node.await_operation()["troubles"]}


def test_no_backup_brings_erased_data_back(site, request):
    node, signer, folder = site.node, site.ledger.developer, pathlib.Path(site.folder)
    backups, keys = folder / "backups", folder / "backup keys"
    paper = folder / "passport.pdf"
    paper.write_text("%PDF-1.7 PASSPORT-SCAN")

    def send(subject, *more):
        return str(json.loads(site.drec("document", "send", "--to", "A1", "--subject", subject, *more, "--json",
                                        *signer).stdout)["number"])

    def restore(name, to):
        site.drec("node", "restore", backups / name, "--keys", keys, "--to", to)
        return stored(to, SECRETS | {"Letter to keep"})

    node.stop()
    node.write(portal={"port": site.port, "sponsor": "A1", "webhooks": "any"})
    site.start()
    receiver = Receiver([])
    request.addfinalizer(receiver.close)
    address = f"http://127.0.0.1:{receiver.port}/hook-to-remove"
    site.person.ask("POST", "/my/webhooks", {"do": "add", "url": address})
    site.person.ask("POST", "/my/sources", {"vendor": "inbox:counters", "name": "Logger"})
    applicant = Client(site.port)
    applicant.form("/my/register", [("paper.pdf", b"%PDF-1.7 APPLICANT-PAPER")], **APPLICANT,
                   legalName="Hill School", kind="developer", country="KEN", name="Amina",
                   login="amina", password=PASSWORD)
    site.drec("account", "profile", "commit", "contact=Kisumu Lane 4", *signer)
    withdrawn, kept = send("Letter to withdraw", "--file", paper), send("Letter to keep", "--note", "It stays")
    link = site.drec("portal", "invite", "Bo", "--config", node.configuration, *signer).stdout
    colleague = Client(site.port)
    colleague.ask("POST", "/my/join", {
        "code": link.strip().split("code=")[1], "login": "bo@solar.example", "name": "Bo",
        "password": PASSWORD})
    job = site.person.upload("device,start,end,wh\nRow to discard,2024-01-01,2024-01-02,5\n", kind="reads")[1]
    for name in "monday", "tuesday":
        site.drec("node", "backup", backups / name, "--config", node.configuration, "--keys", keys)
    assert stored(backups / "monday", SECRETS) == SECRETS

    # An erasure that cannot be listed beside the backups raises the alert until it can.
    backups.rename(folder / "unmounted")
    site.drec("account", "profile", "erase", *signer)
    poll("the alert", lambda: "backup" in troubles(site))
    (folder / "unmounted").rename(backups)
    poll("the end of the alert", lambda: "backup" not in troubles(site))

    # A test puts the webhook in the name of another administrator.
    [(webhook,)] = site.change_file("SELECT id FROM webhook")
    for action in "test", "remove":
        colleague.ask("POST", "/my/webhooks", {"do": action, "webhook": webhook})
    [(source,)] = site.change_file("SELECT id FROM connection")
    site.person.ask("POST", f"/my/sources/{source}", {"do": "delete", "sure": "yes"})
    applicant.ask("POST", "/my/leave", {"again": "yes"})
    [(bo,)] = site.change_file("SELECT hex(public_key) FROM mailbox WHERE pending LIKE 'bo@%'")
    site.person.ask("POST", "/my/people", {"remove": bo.lower(), "sure": "yes"})
    site.person.ask("POST", job, {"do": "forget"})
    site.drec("document", "withdraw", withdrawn, *signer)
    node.stop()
    for name in "lost", "away":
        (folder / name).mkdir()
    remains = shutil.move(node.directory, folder / "lost" / "remains")
    assert restore("monday", node.directory) == {"Letter to keep"}
    assert site.change_file("SELECT id FROM connection") == []

    # Without the list beside the backups, the remains of the node have it.
    shutil.rmtree(backups / ".erasures")
    shutil.move(node.directory, folder / "away" / "restored")
    assert restore("tuesday", pathlib.Path(remains).with_name("new")) == {"Letter to keep"}
    shutil.move(folder / "away" / "restored", node.directory)

    # A start erases again what was put back by hand.
    for name in "registry.sqlite", "documents.sqlite", "portal/portal.sqlite":
        shutil.copy(backups / "monday" / name, pathlib.Path(node.directory, name))
    site.start(["--resume-signing", "--give-up-lost-blocks"])
    assert stored(node.directory, SECRETS) == set()
    assert "It stays" in site.drec("document", "show", kept, *signer).stdout
