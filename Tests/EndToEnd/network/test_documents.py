"""Which members' disks hold a document: pages reach all, private files only their readers' nodes."""

import contextlib
import itertools
import json
import os
import pathlib
import sqlite3
import tempfile

import pytest

from harness.cluster_case import NetworkTestCase
from harness.document_author import DocumentAuthor
from harness.processes import poll
from harness.running_network import REFUSED
from harness.sales import jpeg, noise, pdf

pytestmark = pytest.mark.heavy


def samples(content):
    """Short pieces from all over a file, since a database stores it in fragments."""
    return [content[start : start + 32] for start in range(1_000, len(content) - 32, len(content) // 8)]


def holds(node, pieces):
    for file in [pathlib.Path(node.log), *pathlib.Path(node.directory).rglob("*")]:
        with contextlib.suppress(FileNotFoundError):
            content = file.read_bytes() if file.is_file() else b""
            if any(piece in content for piece in pieces):
                return True
    return False


class DocumentTests(NetworkTestCase):
    """The observer belongs to North. West has small quotas."""

    @classmethod
    def prepare(cls):
        cls.south, cls.north, cls.east, cls.west, cls.observer = cls.network.nodes
        cls.tls_keys = {}
        for node in cls.network.nodes:
            key = json.loads(cls.network.drec("key", "show", node.settings()["tlsKey"], "--json").stdout)
            cls.tls_keys[node] = key["publicKey"]
        cls.north.write(profileReaders=cls.file(cls.tls_keys[cls.observer].encode() + b"\n"))
        cls.observer.write(profilesFrom="authority-1")
        cls.west.write(shares={"documents": 2, "publicDocuments": 1, "privateDocuments": 1})

    @classmethod
    def file(cls, content):
        with tempfile.NamedTemporaryFile(dir=cls.folder, delete=False) as file:
            file.write(content)
        return file.name

    def setUp(self):
        super().setUp()
        self.seller, self.buyer = self.ledger.developer, self.signer("buyer", self.ledger.buyer)

    def signer(self, name, account):
        return ["--key", f"{self.network.directory}/{name}.key", "--account", account]

    def settle(self):
        """A restarted node is ready once it has a quorum, but a document may be with any other member."""
        running = [node for node in self.network.nodes if node.runs]
        self.network.await_same_head(running)
        self.network.await_connections(running)

    def json(self, node, *arguments):
        self.settle()
        return json.loads(self.network.drec(*arguments, "--json", node=node).stdout)

    def refused(self, node, *arguments, says):
        self.settle()
        self.assertIn(says, self.network.drec(*arguments, node=node, code=REFUSED).stderr)

    def holders(self, pieces):
        return {node for node in self.network.nodes if holds(node, pieces)}

    def await_holders(self, pieces, *nodes):
        poll(lambda: f"held by {nodes}, not {self.holders(pieces)}", lambda: self.holders(pieces) == set(nodes))

    def case(self, content):
        """The arguments that send a file from the seller to the buyer."""
        file = self.file(content)
        return "document", "send", "--to", self.ledger.buyer, "--subject", "Deed", "--file", file, *self.seller

    def send(self, node, content):
        return str(self.json(node, *self.case(content))["number"])

    def download(self, node, document):
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        self.json(node, "document", "show", document, "--save", folder, *self.buyer)
        [file] = folder.iterdir()
        return file.read_bytes()

    def page(self, *photos):
        files = [f"--file={self.file(jpeg(photo))}" for photo in photos]
        return "project", "publish", "--name", "Schools", "--devices", "D1", "--consent", "yes", *files, *self.seller

    def publish(self, node, story, *options):
        """Waits until all nodes serve a page; returns its number, its photo's path, and pieces of its contents."""
        page = str(self.json(node, *self.page(noise()), "--story", story, *options)["number"])
        [photo] = node.ask(f"/v1/pages/{page}")["photos"]
        path = f"/v1/pages/{page}/photo?file={photo}"
        for other in self.network.nodes:
            poll(f"{other} serves the page and its photo",
                 lambda other=other: all(other.get(one)[0] == 200 for one in (path, f"/v1/pages/{page}")))
            self.assertEqual(other.ask(f"/v1/pages/{page}")["story"], story)
        pieces = [story.encode(), *samples(self.download(node, page)), *samples(node.get(path)[1])]
        self.assertEqual(self.holders(pieces), set(self.network.nodes))
        return page, path, pieces

    @pytest.mark.slow
    def test_a_replaced_or_withdrawn_page_leaves_every_disk_even_after_an_outage_or_a_restore(self):
        page, _, first = self.publish(self.south, "Akinyi reads at night")
        _, photo, second = self.publish(self.north, "Otieno teaches here", "--project", page, "--remove-photos", "1")
        self.await_holders(first)

        self.east.kill()
        folder = pathlib.Path(self.east.directory)
        backup = {file: file.read_bytes() for file in folder.glob("documents.sqlite*")}
        self.json(self.south, "document", "withdraw", page, *self.seller)
        self.await_holders(second, self.east)
        self.network.start(self.east)
        self.await_holders(second)

        self.east.stop()
        for file in folder.glob("documents.sqlite*"):
            file.unlink()
        for file, content in backup.items():
            file.write_bytes(content)
        self.assertTrue(holds(self.east, second))
        self.network.start(self.east)
        self.assertFalse(holds(self.east, second))
        for node in self.network.nodes:
            self.assertEqual([node.get(path)[0] for path in (photo, f"/v1/pages/{page}")], [404, 404], node)

    def test_a_large_private_file_reaches_only_the_node_where_its_reader_opens_it(self):
        content = pdf(3_000_001)
        case = self.send(self.south, content)
        self.settle()
        self.assertEqual(self.holders(samples(content)), {self.south})
        self.assertEqual(self.download(self.north, case), content)
        self.assertEqual(self.holders(samples(content)), {self.south, self.north})
        self.json(self.east, "document", "withdraw", case, *self.seller)
        self.await_holders(samples(content))

    def test_every_member_knows_the_secret_of_a_name_even_after_losing_its_registry(self):
        self.west.stop()
        for file in pathlib.Path(self.west.directory).rglob("registry.sqlite*"):
            file.unlink()
        self.network.start(self.west)
        self.settle()
        find = ("device", "list", "--owner", self.seller[3], "--external-id", "roof", *self.seller[:2])
        for node in self.network.nodes:
            poll(f"{node} finds the device",
                 lambda node=node: self.network.drec(*find, node=node, code=None).stdout.startswith("D1 "))

    @pytest.mark.slow
    def test_strangers_wrong_roles_and_removed_keys_cannot_read_a_request(self):
        terms = ("--quantity", "5", "--price", "24.50", "--currency", "EUR", "--billing", "Hafenstrasse 17")
        request = self.json(self.north, "sale", "request", "--seller", self.seller[3], *terms, *self.buyer)["number"]
        show = ("document", "show", str(request))
        colleagues = {role: self.signer(role, self.seller[3]) for role in ("trading", "metering")}
        for role, signer in colleagues.items():
            self.json(self.south, "account", "keys", "add", signer[1], "--roles", role, *self.seller)
        self.assertEqual(self.json(self.south, *show, *colleagues["trading"])["fields"]["billing"], "Hafenstrasse 17")
        self.json(self.south, "account", "keys", "remove", colleagues["trading"][1], *self.seller)
        for signer in self.signer("keys/initiative", "A1"), *colleagues.values():
            for node in self.south, self.east:
                self.refused(node, *show, *signer, says="not authorised")
        self.assertEqual(self.holders([b"Hafenstrasse 17"]), {self.south, self.north})

    def rows(self, node, condition):
        with contextlib.closing(sqlite3.connect(f"{node.directory}/documents.sqlite", timeout=60)) as store:
            return store.execute(f"SELECT count(*) FROM document WHERE {condition}").fetchone()[0]

    def await_copy(self, node, document):
        poll("it has a second copy", lambda: self.rows(node, f"number = {document} AND holders NOTNULL"))

    def await_halves(self, node, document):
        """Waits until both members that a node relies on have their half; returns the copy's holder, then the key's.

        The pair may change with a repair, since a member that is absent or behind is passed over.
        """
        def holders():
            for first, second in itertools.permutations(self.authorities, 2):
                noted = f"number = {document} AND holders = x'{self.tls_keys[first]}{self.tls_keys[second]}'"
                half = f"number = {document} AND original NOTNULL"
                if self.rows(first, half) and self.rows(second, half) and self.rows(node, noted):
                    return first, second
            return None

        return poll("both halves are stored", holders)

    def lose_documents(self, node):
        node.stop()
        pathlib.Path(node.directory, "documents.sqlite").unlink()
        self.network.start(node)

    def lose_documents_unnoticed(self, node, peer):
        """As after a power cut, the peer keeps the dead connection until a new one replaces it."""
        self.network.links[node.name, peer.name].strand()
        self.network.links[peer.name, node.name].strand()
        self.lose_documents(node)

    def check_that_halves_are_replaced(self, lose):
        content = pdf(300_000)
        case = self.send(self.east, content)
        holders = self.await_halves(self.east, case)
        self.assertEqual(sum(self.rows(node, f"number = {case} AND original NOTNULL") for node in self.authorities), 2)
        for half in range(2):
            lose(holders[half])
            holders = self.await_halves(self.east, case)
        self.assertEqual(self.holders(samples(content)), {self.east})
        self.east.kill()
        self.assertEqual(self.download(self.observer, case), content)

    def test_a_half_is_replaced_if_its_holder_lost_its_documents(self):
        self.check_that_halves_are_replaced(self.lose_documents)

    @pytest.mark.slow
    def test_a_half_is_replaced_if_its_holder_never_seemed_disconnected(self):
        self.check_that_halves_are_replaced(lambda holder: self.lose_documents_unnoticed(holder, self.east))

    def test_a_document_that_nobody_has_is_lost_only_if_every_member_answers(self):
        author = DocumentAuthor(self.south.member, self.seller[1], self.seller[3])
        results = author.commit("case", [os.urandom(32), os.urandom(32)], [self.ledger.buyer])
        first, second = (("document", "show", str(result["body"]["entry"]), *self.buyer) for result in results)
        for node in self.south, self.observer:
            self.refused(node, *first, says="Lost: no member has a copy")
        self.east.kill()
        for node in self.south, self.observer:
            self.assertIn("cannot be reached now", self.network.drec(*second, node=node, code=2).stderr)

    def test_files_follow_their_fields_to_the_readers_member(self):
        content = pdf(300_000)
        case = self.send(self.east, content)
        self.json(self.north, "document", "show", case, *self.buyer)
        self.await_holders(samples(content), self.east, self.north)

    def test_an_observers_documents_outlast_it(self):
        content = pdf(300_000)
        case = self.send(self.observer, content)
        self.await_copy(self.north, case)
        self.observer.kill()
        self.north.kill()
        self.assertEqual(self.download(self.south, case), content)

    def test_an_observer_sends_and_reads_through_its_own_member(self):
        for sender, reader in (self.observer, self.south), (self.south, self.observer):
            content = pdf(600_000)
            self.assertEqual(self.download(reader, self.send(sender, content)), content)
            self.assertEqual(self.holders(samples(content)), {self.observer, self.north, self.south})
        self.publish(self.observer, "Written at an observer")

    def test_an_upload_that_was_never_committed_is_deleted_after_48_hours(self):
        committed, young, old = (pdf(10_000) for _ in range(3))
        case = self.send(self.east, committed)
        for content in young, old:
            # The ledger refuses to replace a case, which leaves the upload behind.
            self.refused(self.east, *self.case(content), "--replaces", case, says="802")
        self.east.stop()
        self.assertTrue(holds(self.east, samples(old)))
        with contextlib.closing(sqlite3.connect(f"{self.east.directory}/documents.sqlite")) as store, store:
            store.execute("UPDATE document SET stored = stored - 49 * 3600")
            store.execute(
                "UPDATE document SET stored = stored + 2 * 3600 WHERE id + 1 = (SELECT max(id) FROM document)"
            )
        self.network.start(self.east)
        self.await_holders(samples(old))
        self.assertTrue(holds(self.east, samples(young)))
        self.assertEqual(self.download(self.east, case), committed)

    @pytest.mark.slow
    def test_quotas_apply_to_one_account_at_one_node(self):
        self.refused(self.west, *self.page(*(noise(800, 800) for _ in range(5))), says="1 MB")
        self.refused(self.west, *self.case(pdf(1_000_001)), says="1 MB")
        cases = [self.send(self.west, pdf()) for _ in range(2)]
        self.json(self.west, "document", "withdraw", cases[0], *self.seller)
        self.refused(self.west, *self.case(pdf()), says="2 documents a day")
        self.json(self.west, "document", "send", "--thread", cases[1], "--note", "Thanks", *self.buyer)
        self.download(self.west, self.send(self.south, pdf()))
