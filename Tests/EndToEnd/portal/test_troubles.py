"""Failures beside the chain reach the status, the log, the metrics and a real Prometheus."""

import contextlib
import json
import pathlib
import shutil
import sqlite3

import pytest

from harness import processes
from harness.alerts import start_prometheus
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll
from harness.settings import ROOT


@pytest.fixture
def site():
    cluster = PortalCluster(1)
    yield cluster
    cluster.network.close()


def troubles(site):
    return {trouble["kind"]: trouble["reason"] for trouble in site.node.await_operation()["troubles"]}


def await_kinds(site, *kinds):
    poll(lambda: troubles(site), lambda: set(kinds) <= set(troubles(site)))
    status = site.drec("node", "status", code=3).stdout
    for kind in kinds:
        assert f"kind={kind} " in site.node.said(1_000)
    return status


@contextlib.contextmanager
def prometheus(site):
    """Gives a function for the names of its alerts. Those that wait for their time count too."""
    port = processes.free_port()
    rules = pathlib.Path(ROOT, "Network", "Watch", "alerts.yml")
    server = start_prometheus(pathlib.Path(site.folder), port, rules, [site.node.public], interval="1s")

    def alerts():
        with contextlib.suppress(OSError, ValueError):
            found = json.loads(Client(port).ask("GET", "/api/v1/alerts")[2])["data"]["alerts"]
            return {alert["labels"]["alertname"] for alert in found}
        return set()

    try:
        yield alerts
    finally:
        processes.end(server)


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("prometheus"), reason="there is no Prometheus")
def test_mail_a_source_a_lost_key_and_an_old_backup_raise_alerts(site):
    folder = pathlib.Path(site.node.directory)
    settings = ("--config", site.node.configuration)
    site.drec("node", "backup", f"{site.folder}/monday", *settings, "--keys", f"{site.folder}/keys")
    table = pathlib.Path(site.folder, "partner.csv")
    table.write_text(site.new_readings(2))
    site.drec("node", "source", "add", "partner", "--config", site.node.configuration, *site.ledger.developer,
              "--every", "1h", "--", "cat", str(table))
    assert "partner" in site.person.ask("GET", "/my/people")[2]
    poll("the files are on record", lambda: "portal.key" in (folder / "files.json").read_text())
    assert troubles(site) == {}

    site.node.stop()
    table.unlink()
    site.change_file("UPDATE partner_source SET next = 0")
    (folder / "portal" / "portal.key").unlink()
    last = json.loads((folder / "last-backup.json").read_text())
    (folder / "last-backup.json").write_text(json.dumps({**last, "success": last["success"] - 3 * 86_400}))
    site.node.write(portal={"port": site.port, "mail": shutil.which("false")})
    site.start()
    link = site.drec("portal", "invite", "Bo", "--config", site.node.configuration, *site.ledger.developer).stdout
    Client(site.port).join(link.strip(), "bo@solar.example")
    with prometheus(site) as alerts:
        status = await_kinds(site, "mail", "source", "file", "backup")
        for words in "portal/portal.key was missing", "mail cannot be sent", "source partner fails", "last backup is":
            assert words in status
        expected = {"DrecMailFails", "DrecSourceFails", "DrecFileDamaged", "DrecBackupMissing"}
        poll(alerts, lambda: expected <= alerts())
        # The node has made a new portal.key, which is not saved yet.
        site.drec("node", "backup", f"{site.folder}/friday", *settings, code=2)
        site.drec("node", "backup", f"{site.folder}/friday", *settings, "--keys", f"{site.folder}/keys")
        (folder / "files.json").unlink()
        poll(alerts, lambda: expected & alerts() == {"DrecMailFails", "DrecSourceFails"})
    # A backup under a wrong clock must not end the warnings for years.
    (folder / "ahead.json").write_text(json.dumps({**last, "success": last["success"] + 1_000 * 86_400}))
    (folder / "ahead.json").replace(folder / "last-backup.json")
    await_kinds(site, "backup")


def test_an_unusable_backup_directory_and_a_missing_portal_are_reported(site):
    poll("the files are on record",
         lambda: "portal.sqlite" in pathlib.Path(site.node.directory, "files.json").read_text())
    site.node.stop()
    site.drec("node", "backup", f"{site.node.configuration}/monday", "--config", site.node.configuration, code=2)
    pathlib.Path(site.node.directory, "portal/portal.sqlite").unlink()
    site.start()
    status = await_kinds(site, "backup", "file")
    assert "cannot be written" in status
    assert "run drec node restore" in status


@pytest.mark.slow
def test_a_damaged_portal_is_named_and_the_backup_still_saves_the_chain(site):
    site.node.stop()
    [(page,)] = site.change_file("SELECT rootpage FROM sqlite_master WHERE name = 'person'")
    with open(f"{site.node.directory}/portal/portal.sqlite", "r+b") as file:
        file.seek((page - 1) * 4_096)
        file.write(bytes(4_096))
    site.start()
    assert Client(site.port).ask("POST", "/my/login", {"login": "ann", "password": PASSWORD})[0] == 500
    assert "portal/portal.sqlite is damaged" in await_kinds(site, "file", "failedRequests")
    assert 'drec_http_responses_refused_total{port="portal",status="500"} 1' in site.node.get("/metrics")[1].decode()

    backup, keys = f"{site.folder}/monday", f"{site.folder}/keys"
    said = site.drec("node", "backup", backup, "--config", site.node.configuration, "--keys", keys, code=2)
    assert "portal/portal.sqlite is damaged and was left out" in said.stderr
    assert "left out" in await_kinds(site, "backup")
    site.drec("node", "restore", backup, code=2)
    assert "left out" in site.drec("node", "restore", backup, "--keys", keys, "--to", f"{site.folder}/new").stderr
    site.drec("node", "inspect", "--config", f"{site.folder}/new/node.json")


@pytest.mark.slow
@pytest.mark.parametrize("text", ["AMOUNT 1000", "Kisumu office"])
def test_a_changed_byte_in_a_file_or_a_field_is_found_by_readers_and_backups(site, text):
    paper = pathlib.Path(site.folder, "a.pdf")
    paper.write_text("%PDF-1.7 AMOUNT 1000")
    number = str(json.loads(site.drec("document", "send", "--to", "A1", "--subject", "Kisumu office", "--file", paper,
                                      "--json", *site.ledger.developer).stdout)["number"])
    path = pathlib.Path(site.node.directory, "documents.sqlite")

    def is_committed():
        with contextlib.closing(sqlite3.connect(path, timeout=60)) as store:
            return store.execute("SELECT number FROM document").fetchone()[0]

    poll("the node has seen the entry", is_committed)
    site.node.stop()
    path.write_bytes(path.read_bytes().replace(text.encode(), text[:-1].encode() + b"9"))
    site.start()
    said = site.drec("node", "backup", f"{site.folder}/monday", "--config", site.node.configuration, code=2).stderr
    assert f"1 damaged document, such as {number}" in said
    said = site.drec("document", "show", number, "--save", f"{site.folder}/out", *site.ledger.developer, code=1).stderr
    assert "lost" in said.lower()
    await_kinds(site, "file")
