"""One account or visitor uses up its share, and the others notice nothing."""

import contextlib
import html
import json
import os
import pathlib
import re
import socket
import sqlite3

from harness.document_author import DocumentAuthor
from harness.page_text import words
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import poll
from harness.sales import pdf


def visitor(number):
    return {"X-Forwarded-For": f"192.0.2.{number}"}


class ShareTests(PortalNetwork):
    @classmethod
    def configure_node(cls):
        super().configure_node()
        file = pathlib.Path(cls.config)
        settings = json.loads(file.read_text())
        settings["node"]["limits"] = {"clientHeader": "X-Forwarded-For"}
        settings["node"]["shares"] = {"documents": 30, "threadDocuments": 3, "moves": 2, "waitingMoves": 3}
        file.write_text(json.dumps(settings))

    def author(self, kind="buyer"):
        account, signer = self.register(kind)
        return DocumentAuthor(self.network.member, signer[1], account), signer

    def apply(self, login, files=(), name="Zoe", address=1):
        person = Client(self.port)
        status, _, page = person.form(
            "/my/register", files, visitor(address), kind="buyer", legalName="", country="KEN", name=name,
            login=login, password=PASSWORD, address="Kisumu", contact="1", terms="yes")
        self.assertEqual(status, 303, words(page))
        return person

    def stored(self, content):
        return any(content in file.read_bytes()
                   for file in pathlib.Path(self.config).parent.rglob("*") if file.is_file())

    def test_commitments_without_uploads_count_and_their_notices_are_added_up(self):
        reader, signer = self.register("developer")
        ann = self.member("ann", signer)
        flooder, _ = self.author()
        results = flooder.commit("case", [os.urandom(32) for _ in range(40)], [reader])
        self.assertEqual([result["status"] for result in results], [200] * 30 + [429] * 10)
        self.assertRegex(results[-1]["body"]["detail"], r"limit of 30 documents a day\. Try again in 4\d minutes")
        token = {"Authorization": f"Bearer {ann.token(roles='all')}"}
        other, _ = self.author("developer")
        other.send("case", [{"subject": "Hello"}], [reader])

        def sent():
            items = json.loads(Client(self.port).ask("GET", f"/v1/acting/{reader}/notifications", headers=token)[2])
            return [item["party"] for item in items["items"] if item["kind"] == "caseMessage"]

        poll("the other sender's notice is sent", lambda: f"A{other.account}" in sent())
        self.assertEqual(sent().count(f"A{flooder.account}"), 10)
        self.assertIn("Lost: no member has a copy", ann.ask("GET", "/my/cases")[2])

    def test_unanswered_requests_of_one_buyer_take_one_row_of_the_sales(self):
        seller, signer = self.register("developer")
        person = self.member("seller", signer)
        terms = {"currency": "EUR", "line.0.wattHours": "1000", "line.0.price": "100", "billing": "Kiel"}
        customer, _ = self.author()
        flooder, _ = self.author()
        few = sorted(number for number, _ in customer.send("request", [terms] * 5, [seller]))
        many = sorted(number for number, _ in flooder.send("request", [terms] * 28, [seller]))
        self.drec("sale", "cancel", str(many[9]), *signer)

        def listed(path):
            page = html.unescape(person.ask("GET", path)[2])
            numbers = [int(number) for number in re.findall(r'href="/my/sales/(\d+)"', page)]
            older = re.search(r'href="(/my/sales\?[^"]*cursor=\d+)"', page)
            return (listed(older[1]) if older else []) + numbers[::-1]

        page = person.ask("GET", "/my/sales")[2]
        link = f"/my/sales?buyer=A{flooder.account}"
        self.assertIn("27 requests from", words(page))
        self.assertIn(f'href="{link}"', page)
        self.assertEqual(listed("/my/sales"), [*few, many[9]])
        self.assertEqual(listed(link), many)
        self.assertEqual(listed("/my/sales?stage=requested"), few)
        self.assertEqual(listed("/my/sales?stage=declined"), [many[9]])
        self.assertNotIn("requests from", person.ask("GET", "/my/sales?stage=declined")[2])

    def test_a_thread_is_limited_for_each_of_its_authors(self):
        first, _ = self.author()
        second, _ = self.author()
        [(thread, _)] = first.send("case", [{"subject": "Hello"}], [f"A{second.account}"])
        statuses = [first.commit("case", [os.urandom(32)], [f"A{second.account}"], thread)[0]["status"]
                    for _ in range(3)]
        self.assertEqual(statuses, [200, 200, 429])
        self.assertEqual(len(second.send("case", [{"note": "Stop"}], [f"A{first.account}"], thread)), 1)

    def test_a_suspended_account_reaches_the_initiative_and_its_old_threads_only(self):
        author, signer = self.author()
        stranger, _ = self.register("buyer")
        [(thread, _)] = author.send("case", [{"subject": "Before"}], [stranger])
        self.drec("account", "suspend", signer[3], *self.initiative)
        statuses = [author.commit("case", [os.urandom(32)], [reader], old)[0]["status"]
                    for reader, old in ((stranger, None), (stranger, thread), ("A1", None))]
        self.assertEqual(statuses, [422, 200, 200])

    def test_moves_have_a_share_for_each_visitor_and_places_of_their_own(self):
        def move(address, login):
            client = Client(self.port)
            form = {"account": "A1", "name": "Mover", "login": login, "password": PASSWORD}
            status, _, page = client.ask("POST", "/my/move", form, visitor(address))
            return status, client.headers["Retry-After"], words(page)

        self.assertEqual([move(10, f"mover{number}")[0] for number in range(2)], [303, 303])
        status, retry, text = move(10, "mover2")
        self.assertEqual(status, 429)
        self.assertIn("limit of 2 applications a day", text)
        self.assertGreater(int(retry), 40_000)
        self.assertEqual(move(11, "mover3")[0], 303)
        self.assertIn("This node has reached its limit of 3 applications that wait", move(12, "mover4")[2])
        self.apply("applicant", address=10)

    def test_stalled_forms_of_a_visitor_hold_up_neither_users_nor_other_visitors(self):
        head = (f"POST /my/register HTTP/1.1\r\nHost: 127.0.0.1:{self.port}\r\nSec-Fetch-Site: same-origin\r\n"
                "X-Forwarded-For: 192.0.2.20\r\nContent-Type: multipart/form-data; boundary=b\r\n"
                "Content-Length: 32000000\r\n\r\n"
                '--b\r\nContent-Disposition: form-data; name="files"; filename="a.pdf"\r\n\r\n')
        stalled = self.enterContext(socket.create_connection(("127.0.0.1", self.port)))
        stalled.sendall(head.encode() + b"x" * 31_000_000)
        paper = [("a.pdf", pdf(4_000_000))]
        poll("the same visitor is refused",
             lambda: "34 MB of files that arrive at once" in Client(self.port).form(
                 "/my/register", paper, visitor(20))[2])
        self.apply("other-visitor", paper, address=21)
        user = self.member("user", self.register("developer")[1])
        sent = user.form("/my/cases", paper, visitor(20), do="document-send", to="A1", subject="Papers")
        self.assertRegex(sent[1], r"^/my/cases/\d+")

    def test_applicants_erase_their_papers_before_and_after_their_admission(self):
        waiting = self.apply("waiting", [("id.pdf", b"%PDF-1.7 PASSPORT-ONE")], address=30)
        self.assertTrue(self.stored(b"PASSPORT-ONE"))
        self.assertIn("Withdraw the application", waiting.ask("GET", "/my")[2])
        waiting.ask("POST", "/my/leave", {"again": "yes"})
        self.assertFalse(self.stored(b"PASSPORT-ONE"))

        admitted = self.apply("admitted", [("id.pdf", b"%PDF-1.7 PASSPORT-TWO")], "Z" + "\u0301" * 50_000, address=30)
        sponsor = self.member("sponsor", self.initiative)
        clients = sponsor.ask("GET", "/my/clients")[2]
        self.assertNotIn("\u0301" * 100, clients)
        number = max(re.findall(r'name="application" value="(\d+)"', clients), key=int)
        sponsor.ask("POST", "/my/clients", {"application": number, "choice": "accept", "sure": "yes"})
        case = re.search(r"/my/cases/(\d+)", admitted.ask("GET", "/my/cases")[2])
        self.assertIn("document-withdraw", admitted.ask("GET", case[0])[2])
        self.assertTrue(self.stored(b"PASSPORT-TWO"))
        admitted.ask("POST", case[0], {"do": "document-withdraw", "document": case[1], "sure": "yes"})
        poll("the papers are erased", lambda: not self.stored(b"PASSPORT-TWO"))

    def test_papers_of_an_earlier_release_do_not_stop_a_withdrawal(self):
        earlier = self.apply("earlier", [("earlier.pdf", b"%PDF-1.7 EARLIER")], address=31)
        leaving = self.apply("leaving", [("id.pdf", b"%PDF-1.7 LEAVING")], address=31)
        path = pathlib.Path(self.config).parent / "portal/portal.sqlite"
        with contextlib.closing(sqlite3.connect(path, timeout=60)) as file, file:
            changed = file.execute("UPDATE application_file SET file = NULL, bytes = x'00' WHERE name = 'earlier.pdf'")
            self.assertEqual(changed.rowcount, 1)
        for person in leaving, earlier:
            self.assertEqual(person.ask("POST", "/my/leave", {"again": "yes"})[0], 303)
        self.assertFalse(self.stored(b"%PDF-1.7 LEAVING"))

    def test_no_field_of_a_document_starts_a_line_of_a_terminal(self):
        author, _ = self.author("developer")
        reader, signer = self.register("auditor")
        forged = "Text\nFORGED\r\nFORGED\u2028FORGED"
        fields = {name: forged for name in ("subject", "note", "billing", "bank", "devices", "number")}
        numbers = [author.send(kind, [fields], [reader])[0][0] for kind in ("case", "evidence", "request")]
        commands = [("document", "show", str(number)) for number in numbers]
        commands += [("sale", "show", str(numbers[2])), ("sale", "list"), ("review", "queue")]
        said = "".join(self.drec(*command, *signer).stdout for command in commands)
        self.assertIn("| FORGED", said)
        self.assertEqual([line for line in said.splitlines() if line.lstrip().startswith("FORGED")], [])
