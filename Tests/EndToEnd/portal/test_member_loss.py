"""A member loses its disk: for good, or with a backup to come back from."""

import contextlib
import json
import pathlib
import re
import shutil
import sqlite3
import time

import pytest

from harness import processes
from harness.login_codes import code
from harness.page_text import words
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll
from harness.sales import invoice_options, pdf

pytestmark = pytest.mark.heavy
NEW_PASSWORD = "quite another long phrase 77 zebra"


@pytest.fixture
def site():
    cluster = PortalCluster(4)
    yield cluster
    cluster.network.close()


def count(node, condition):
    with contextlib.closing(sqlite3.connect(f"{node.directory}/documents.sqlite", timeout=60)) as store:
        return store.execute(f"SELECT count(*) FROM document WHERE {condition}").fetchone()[0]


def await_copies(node):
    poll("every private document has a second copy", lambda: count(node, "NOT is_public AND holders IS NULL") == 0)


def invite(site, node, login, signer):
    link = site.network.drec("portal", "invite", login, "--config", node.configuration, *signer, node=node).stdout
    return link.strip()


def join(site, node, login, signer):
    person = Client(node.settings()["portal"]["port"])
    assert person.join(invite(site, node, login, signer), login)[:2] == (303, "/my")
    return person


def call(person, token, path, **body):
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    status, _, text = Client(person.port).ask("POST" if body else "GET", path, body=json.dumps(body), headers=headers)
    assert status in (200, 202), text
    return json.loads(text)


@pytest.mark.slow
def test_invoices_earnings_and_claims_outlast_the_only_member_that_could_read_them(site):
    lost, other, *rest = site.network.authorities
    other.stop()
    other.write(portal={"port": processes.free_port()})
    site.network.start(other)
    seller, buyer = site.ledger.developer, ["--key", f"{site.network.directory}/buyer.key", "--account", site.buyer]

    def drec(node, *arguments):
        return json.loads(site.network.drec(*arguments, "--json", node=node).stdout)

    invoice = pathlib.Path(site.folder, "invoice.pdf")
    invoice.write_bytes(pdf(600_000))
    sale = str(drec(lost, "sale", "request", "--seller", site.account, "--quantity", "10", "--price", "400",
                    "--currency", "EUR", "--billing", "Hafenstrasse 17", *buyer)["number"])
    drec(lost, "sale", "accept", sale, *invoice_options(), "--file", invoice, "--file", invoice, *seller)
    earnings = drec(lost, "sale", "earnings", *seller)
    assert [row["invoiced"] for row in earnings["items"]] == ["4.00"]

    base = f"/v1/acting/{site.account}"
    wanted = {"beneficiary": "School", "year": "2025",
              "consumption": "site,country,month,consumption_kwh\nHidden-site,Kenya,2025-03,300\n"}

    def settled(person, token, claim):
        return poll("the step ends", lambda: (found := call(person, token, f"{base}/claims/{claim['id']}"))["stage"]
                    != "working" and found)

    claim = settled(site.person, site.token, call(site.person, site.token, f"{base}/claim-plan", **wanted))
    assert claim["plan"]["kilowattHours"] == 300
    call(site.person, site.token, f"{base}/claim-redeem", claim=claim["id"], fingerprint=claim["plan"]["fingerprint"])
    assert settled(site.person, site.token, claim)["stage"] == "reported"

    # A suspension stops neither the copying of an appeal nor the recovery of older documents.
    initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]
    drec(lost, "account", "suspend", site.buyer, *initiative)
    appeal = str(drec(lost, "document", "send", "--to", "A1", "--subject", "Our appeal", "--note", "Why?",
                      *buyer)["number"])

    await_copies(lost)
    secrets = [b"Hafenstrasse", b"Hidden-site", b"KCB-1234", invoice.read_bytes()[5_000:5_032]]
    for node in other, *rest:
        content = pathlib.Path(node.directory, "documents.sqlite").read_bytes()
        assert [secret for secret in secrets if secret in content] == []
    lost.kill()
    shutil.rmtree(lost.directory)

    assert drec(other, "sale", "earnings", *seller) == earnings
    for node, signer in (other, seller), (rest[0], buyer):
        number = drec(node, "sale", "show", sale, *signer)["invoices"][0]["document"]
        folder = pathlib.Path(site.folder, f"saved at {node}")
        drec(node, "document", "show", str(number), "--save", folder, *signer)
        assert {file.read_bytes() for file in folder.iterdir()} == {invoice.read_bytes()}
    for node, signer in (other, buyer), (rest[1], initiative):
        assert "Our appeal" in json.dumps(drec(node, "document", "show", appeal, *signer))
    person = join(site, other, "ann", seller)
    assert "School" in person.ask("GET", "/my/reports")[2]
    token = person.token()
    again = settled(person, token, call(person, token, f"{base}/claim-plan", **wanted))
    assert again["plan"]["kilowattHours"] == 0

    # Deleting the claim erases its encrypted copies and their keys too.
    [document] = other.ask("/v1/documents?kind=claim")["items"]
    of_claim = f"number = {document['number']}"
    assert sum(count(node, of_claim) for node in (other, *rest)) >= 3
    person.ask("POST", "/my/reports", {"do": "delete", "claim": claim["id"], "sure": "yes"})
    poll("all copies are erased", lambda: not any(count(node, of_claim) for node in (other, *rest)))


@pytest.mark.slow
def test_a_restore_revives_no_access_and_brings_newer_documents_back(site):
    node, signer = site.node, site.ledger.developer
    bo = join(site, node, "bob", signer)
    unused_link = invite(site, node, "Carl", signer)
    inbox = site.person.ask("POST", "/my/sources", {"vendor": "inbox:counters", "name": "Logger"})[1]
    old_secret = re.search(r"drecin_\w+", site.person.ask("GET", inbox)[2]).group()
    kept = site.person.ask("POST", "/my/sources", {"vendor": "inbox:counters", "name": "Kept"})[1]
    kept_secret = re.search(r"drecin_\w+", site.person.ask("GET", kept)[2]).group()
    site.person.ask("POST", "/my/orders", {"deed": "give", "share": "100", "to": site.buyer})
    [(order,)] = site.change_file("SELECT hex(public_key) FROM standing_order")
    bea = join(site, node, "bea", ["--key", f"{site.network.directory}/buyer.key", "--account", site.buyer])
    app = re.search(r'name="secret" value="(\w+)"', bea.ask("GET", "/my/you")[2]).group(1)
    shown = code(app, int(time.time()) // 30)
    bea.ask("POST", "/my/you", {"secret": app, "code": shown, "password": PASSWORD})
    # A change before the backup is in it, and locks nobody.
    site.person.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": NEW_PASSWORD})
    backup, keys = f"{site.folder}/monday", f"{site.folder}/keys"
    site.drec("node", "backup", backup, "--config", node.configuration, "--keys", keys)

    site.person.ask("POST", inbox.split("?")[0], {"do": "secret", "sure": "yes"})
    site.person.ask("POST", "/my/people", {"remove": order.lower(), "sure": "yes"})
    bo.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": NEW_PASSWORD})
    Client(site.port).join(unused_link, "carl")
    bea.ask("POST", "/my/people", {"codes": "required"})
    case = json.loads(site.drec("document", "send", "--to", "A1", "--subject", "Newer", "--note", "Than the backup",
                                "--json", *signer).stdout)["number"]
    await_copies(node)
    node.kill()
    shutil.rmtree(node.directory)
    site.drec("node", "restore", backup, "--keys", keys, "--to", node.directory)
    site.start(["--resume-signing"])

    def log_in(login, password):
        person = Client(site.port)
        return person, poll("the portal has caught up", lambda: (
            answer := person.ask("POST", "/my/login", {"login": login, "password": password}))[0] != 503 and answer)

    def write(secret):
        return Client(site.port).ask("POST", "/write", body="roof total=5",
                                     headers={"Authorization": f"Bearer {secret}"})[0]

    assert "This login is locked" in log_in("bob", PASSWORD)[1][2]
    assert (write(old_secret), write(kept_secret)) == (401, 204)
    assert bo.ask("GET", "/my")[1].startswith("/my/login")
    assert Client(site.port).join(unused_link, "mallory")[0] != 303
    assert site.change_file("SELECT * FROM standing_order") == []
    assert site.change_file("SELECT account FROM code_rule") == [(int(site.buyer[1:]),)]
    assert "locked" not in log_in("bea", PASSWORD)[1][2]
    ann, answer = log_in("ann", NEW_PASSWORD)
    assert answer[:2] == (303, "/my") and ann.ask("GET", "/my")[0] == 200
    notices = words(ann.ask("GET", "/my/notifications")[2])
    assert "restored from a backup of" in notices and "The login of bob is locked" in notices
    poll("the newer case is back", lambda: "Than the backup" in ann.ask("GET", f"/my/cases/{case}")[2])

    site.drec("portal", "unlock", "ann", "--config", node.configuration, code=1)
    site.drec("portal", "unlock", "bob", "--config", node.configuration)
    bo, _ = log_in("bob", PASSWORD)
    assert bo.ask("GET", "/my/people")[1] == "/my/you"
    assert "Two-factor login" not in bo.ask("GET", "/my/you")[2]
    assert "another password" in bo.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": PASSWORD})[2]
    bo.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": NEW_PASSWORD})
    assert bo.ask("GET", "/my/people")[0] == 200


@pytest.mark.slow
def test_restored_orders_wait_for_the_ledger_and_blocks_given_up_pause_all_access(site):
    node, authorities = site.node, site.network.authorities
    site.drec("account", "delegation", "set", site.buyer, "--roles", "trading",
              *site.ledger.developer)
    buyer = ["--key", f"{site.network.directory}/buyer.key", "--account", site.buyer]
    delegate = join(site, node, "bea", buyer)
    delegate.ask("POST", "/my/act", {"account": site.account})
    delegate.ask("POST", "/my/orders", {"deed": "transfer", "share": "100", "to": site.buyer})
    [(order,)] = site.change_file("SELECT lower(hex(public_key)) FROM standing_order")

    def saved(member):
        return [f"{site.folder}/{member.name}/monday", "--keys", f"{site.folder}/{member.name} key"]

    def restore(*members):
        for member in members:
            member.kill()
        for member in members:
            shutil.rmtree(member.directory)
            site.drec("node", "restore", *saved(member), "--to", member.directory)

    def orders():
        return site.change_file("SELECT id FROM standing_order")

    def listens():
        with contextlib.suppress(OSError):
            return Client(site.port).ask("GET", "/readyz")

    def status():
        return site.act("transfers", {}, "nothing")[0]

    for member in authorities:
        site.drec("node", "backup", *saved(member), "--config", member.configuration)
    form = re.search(r'name="for" value="([^"]+)"', site.person.ask("GET", "/my/orders")[2])
    site.person.ask("POST", "/my/orders", {"for": form.group(1), "end": order, "sure": "yes"})
    assert orders() == []
    restore(node)
    assert orders() == []

    # Without the list of erasures, only the ledger knows that the client has ended the order.
    shutil.rmtree(node.directory)
    shutil.rmtree(f"{site.folder}/{node.name}/.erasures")
    site.drec("node", "restore", *saved(node), "--to", node.directory)
    assert len(orders()) == 1
    site.make_orders_due()
    bought = site.bought(authorities[1])
    site.start(["--resume-signing"])
    assert poll("the portal opens", lambda: (found := status()) != 503 and found) == 422
    site.network.await_same_head()
    assert (orders(), site.bought()) == ([], bought)

    # Authorities that were all restored agree on a chain, but cannot know that it is complete.
    restore(*authorities)
    for member in authorities[1:]:
        member.start(flags=["--resume-signing"])
    site.start(["--resume-signing"])
    poll("they hear each other", lambda: "lost their votes too" in node.said(200))
    assert status() == 503

    node.stop()
    node.start(flags=["--resume-signing", "--give-up-lost-blocks"])
    poll("the portal listens", listens)
    # The node has yet to catch up, which must not undo this.
    site.drec("portal", "unlock", "ann", "--config", node.configuration)
    poll("the token is paused", lambda: "paused" in str(site.act("transfers", {}, "nothing")))
    assert site.person.ask("POST", "/my/login", {"login": "ann", "password": PASSWORD})[0] == 303


@pytest.mark.slow
def test_a_restored_observer_hears_from_its_authority_whether_blocks_were_given_up():
    site = PortalCluster(2, portal_on_observer=True)
    observer, authorities = site.node, site.network.authorities

    def saved(node):
        return [f"{site.folder}/{node.name}/monday", "--keys", f"{site.folder}/{node.name} key"]

    def restore(node):
        node.kill()
        shutil.rmtree(node.directory)
        site.drec("node", "restore", *saved(node), "--to", node.directory)

    def answer():
        """The token's first response after the portal has opened."""
        site.start()
        return poll("the portal opens", lambda: (found := site.act("transfers", {}, "nothing"))[0] != 503 and found
                    or "paused" in str(found) and found)

    for node in site.network.nodes:
        site.drec("node", "backup", *saved(node), "--config", node.configuration)
    restore(observer)
    assert answer()[0] == 422

    for node in site.network.nodes:
        restore(node)
    site.network.start(*authorities, flags=["--resume-signing", "--give-up-lost-blocks"])
    for node in authorities:
        poll(node.account, lambda node=node: not node.await_agreement()["silentBecause"])
    # The option is given only once, and the observer starts later.
    for node in authorities:
        node.stop()
    site.network.start(*authorities)
    assert "paused" in str(answer())
    site.network.close()
