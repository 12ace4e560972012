"""What the portal refuses, ends and erases."""

import concurrent.futures
import contextlib
import gzip
import html
import io
import json
import os
import pathlib
import re
import shutil
import signal
import sqlite3
import time
import zipfile

import pytest

from harness import processes
from harness.document_author import DocumentAuthor, plain_hash
from harness.login_codes import code
from harness.page_text import words
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import poll

DEVICES = "externalId,address,latitude,longitude,countryCode,capacity,commissioningDate,offTaker,deviceDescription\n"


def hidden(page):
    fields = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', page.split("<main")[1])
    return {name: html.unescape(value) for name, value in fields}


class GuardCase(PortalNetwork):
    trial_because = "readings with fixed dates"

    def company(self, login):
        """A new developer's account, its key file's options, and its administrator."""
        account, owner = self.register("developer")
        return account, owner, self.member(login, owner)

    def colleague(self, administrator, login, role):
        page = administrator.ask("POST", "/my/people", {"name": login, "role": role})[2]
        client = Client(self.port)
        self.assertEqual(client.join(re.search(r"code=\w{64}", page).group(), login)[:2], (303, "/my"))
        return client

    def record(self, person, text, kind):
        job = person.upload(text, kind=kind)[1]
        person.ask("POST", job, {})
        poll("the job ends", lambda: "processing continues" not in person.ask("GET", job)[2])
        return job

    def send(self, token, path, body, kind="application/json"):
        status, _, text = Client(self.port).ask(
            "POST", path, body=body, headers={"Authorization": f"Bearer {token}", "Content-Type": kind}
        )
        return status, json.loads(text)

    def query(self, statement):
        with (
            contextlib.closing(sqlite3.connect(self.path("net/node-0/portal/portal.sqlite"), timeout=60)) as file,
            file,
        ):
            return file.execute(statement).fetchall()

    def restart(self):
        self.network.kill()
        self.network.start()
        poll("the portal answers", self.portal_answers)

    def portal_answers(self):
        with contextlib.suppress(OSError):
            return Client(self.port).ask("GET", "/my/login")


class AccessTests(GuardCase):
    def ending(self, administrator, name):
        row = next(row for row in administrator.ask("GET", "/my/people")[2].split("<tr>") if f"<bdi>{name}<" in row)
        return {"remove": re.search(r'name="remove" value="(\w+)"', row).group(1)}

    def test_what_a_person_has_made_ends_with_their_access_unless_it_is_kept(self):
        account, _, ann = self.company("ann")
        own, tokens = ann.token("own"), {}
        for name in "eve", "kim":
            person = self.colleague(ann, name, "all")
            tokens[name] = person.token(f"logger of {name}")
            person.ask("POST", "/my/orders", {"deed": "transfer", "share": "100", "to": "A3"})
            self.colleague(person, f"guest-of-{name}", "metering")
        question = words(ann.ask("POST", "/my/people", self.ending(ann, "eve"))[2])
        self.assertRegex(
            question, r"Keep logger of eve \(API token\).*Keep Monthly order.*Also end the access of guest-of-eve"
        )
        ann.ask("POST", "/my/people", {**self.ending(ann, "eve"), "sure": "yes"})
        boxes = re.findall(r'name="(keep-\w+)"', ann.ask("POST", "/my/people", self.ending(ann, "kim"))[2])
        ann.ask("POST", "/my/people", {**self.ending(ann, "kim"), "sure": "yes", **dict.fromkeys(boxes, "yes")})
        statuses = [
            self.send(token, f"/v1/acting/{account}/transfers", "{}")[0]
            for token in (tokens["eve"], tokens["kim"], own)
        ]
        self.assertEqual(statuses, [401, 422, 422])
        self.assertEqual(ann.ask("GET", "/my/orders")[2].count("Each month, transfer"), 1)
        activity = words(ann.ask("GET", "/my/activity")[2])
        self.assertIn("eve , whose access has ended", activity)
        self.assertIn("Ended the access of eve , logger of eve (API token) and Monthly order ann", activity)
        # The key file, Ann, two guests, Kim's order, and two tokens with their upload keys.
        self.assertIn("uses 9 of its 32 keys", words(ann.ask("GET", "/my/people")[2]))

    def test_no_way_of_removing_an_administrator_leaves_their_keys_delegations_or_recovery(self):
        account, owner, ann = self.company("boss")
        before = self.json("account", "show", account)
        for way in "page", "command", "replacement":
            leaver, spare, sheet = (self.path(f"{way} {name}.key") for name in ("leaver", "spare", "sheet"))
            self.drec("account", "keys", "add", leaver, "--roles", "all", *owner)
            as_leaver, as_spare = (["--key", key, "--account", account] for key in (leaver, spare))
            self.drec("account", "keys", "add", spare, "--roles", "admin", *as_leaver)
            self.drec("account", "delegation", "set", "A1", "--roles", "trading", *as_leaver)
            self.drec("key", "new", sheet)
            self.drec("account", "recover", "--takeover-key", sheet, *as_spare)
            key = self.drec("key", "show", leaver).stdout.strip()
            # A removal that the ledger refuses records nothing.
            self.drec("account", "keys", "remove", key, "0" * 64, *owner, code=1)
            self.drec("account", "keys", "remove", key, *as_spare, "--added", "maybe", code=64)
            self.assertTrue(self.json("account", "show", account)["recovery"]["pendingKey"])
            added = []
            if way == "page":
                self.assertIn("will be cancelled", ann.ask("POST", "/my/people", {"remove": key})[2])
                ann.ask("POST", "/my/people", {"remove": key, "sure": "yes"})
            elif way == "command":
                self.drec("account", "keys", "remove", key, *owner)
            else:
                self.drec("account", "keys", "add", self.path("heir.key"), "--roles", "all", "--remove", key, *owner)
                added = [self.drec("key", "show", self.path("heir.key")).stdout.strip()]
            after = self.json("account", "show", account)
            self.assertEqual((after["keys"], after["delegates"]), (before["keys"] + added, []), way)
            self.assertIsNone((after.get("recovery") or {}).get("pendingKey"), way)

    def test_a_sponsors_proposal_ends_with_its_key_and_replacing_ones_own_key_keeps_the_others(self):
        sponsor, owner = self.register("aggregator")
        if self.json("account", "show", sponsor)["status"] == "pending":
            self.drec("account", "approve", sponsor, *self.initiative)
        client, as_client = self.register("developer", sponsor=owner)
        self.drec("account", "recover", "--allow-recovery", "yes", *as_client)
        meter, successor, sheet = (self.path(f"{sponsor} {name}.key") for name in ("meter", "next", "sheet"))
        self.drec("key", "new", sheet)
        self.drec("account", "recover", "--owner", client, "--takeover-key", sheet, *owner)
        self.drec("account", "keys", "add", meter, "--roles", "metering", *owner)
        self.drec("account", "keys", "add", successor, "--roles", "all", *owner)
        as_successor = ["--key", successor, "--account", sponsor]
        old = self.drec("key", "show", owner[1]).stdout.strip()
        self.drec("account", "keys", "remove", old, *as_successor, code=1, says="--added")
        self.drec("account", "keys", "remove", owner[1], *as_successor)
        self.assertEqual(len(self.json("account", "show", sponsor)["keys"]), 2)
        self.assertIsNone(self.json("account", "show", client)["recovery"]["pendingKey"])
        self.drec("account", "keys", "remove", old, "--added", "end", *as_successor)
        self.assertEqual(len(self.json("account", "show", sponsor)["keys"]), 1)

    def test_an_old_session_gives_no_access_without_the_password_and_keeps_its_input(self):
        account, _, ann = self.company("idle")
        ann.password = None
        keys = self.json("account", "show", account)["keys"]
        self.query("UPDATE session SET password_time = password_time - 600")
        token = {"do": "program", "program": "Typed name", "lent": "most", "days": "365"}
        for path, form in (
            ("/my/people", {"name": "Thief", "role": "all"}), ("/my/people", {"delegate": "A1", "lent": "most"}),
            ("/my/orders", {"deed": "transfer", "share": "100", "to": "A1"}), ("/my/webhooks", {"do": "add"}),
            ("/my/sources", {"vendor": "inbox:counters", "name": "Logger"}), ("/my/sources/1", {"do": "secret"}),
            ("/my/keys", {"do": "admit"}), ("/my/sales", {"do": "account-recover"}), ("/my/sheet", None),
            ("/my/people", token),
        ):
            status, _, page = ann.ask("POST" if form else "GET", path, form)
            self.assertEqual((status, "waitingForm" in hidden(page)), (403, True), path)
        self.assertEqual(ann.ask("POST", "/my/people", {**hidden(page), "password": "wrong"})[0], 403)
        self.assertEqual(self.query("SELECT count FROM failed_entry WHERE login = 'idle'"), [(1,), (1,)])
        self.assertEqual(self.json("account", "show", account)["keys"], keys)
        made = ann.ask("POST", "/my/people", {**hidden(page), "password": PASSWORD})[2]
        self.assertRegex(made, r"(?s)drec_[0-9a-f]{64}.*Typed name")
        self.assertEqual(ann.ask("POST", "/my/people", {**hidden(page), "password": PASSWORD})[0], 409)
        self.assertTrue(ann.token("second"))

    @pytest.mark.slow
    def test_expired_invitations_make_room_for_new_keys(self):
        account, _, ann = self.company("full")
        for number in range(30):
            ann.ask("POST", "/my/people", {"name": f"guest {number}", "role": "trading"})
        status, _, page = ann.ask("POST", "/my/people", {"name": "one more", "role": "trading"})
        self.assertEqual((status, "32 of 32 keys" in page), (409, True))
        self.query(f"UPDATE invitation SET ends = 1 WHERE account = {account[1:]} AND name LIKE 'guest 1%'")
        self.assertIn(
            "uses 22 of its", words(ann.ask("POST", "/my/people", {"name": "one more", "role": "trading"})[2])
        )

    def test_uploads_are_signed_by_a_key_that_cannot_sell(self):
        account, _, ann = self.company("uma")
        self.record(ann, DEVICES + "SHED,,-1.1,36.1,KEN,5,2020-01-01,School,Rooftop\n", "devices")
        table = "device,start,end,wh\nSHED,2024-01-01,2024-01-02,9000\n"
        self.send(ann.token("logger"), f"/v1/acting/{account}/readings", table, "text/csv")
        for action in "registerDevices", "submitReads":
            (entry,) = poll(
                action,
                lambda action=action: json.loads(
                    self.network.get(f"/v1/transactions?account={account}&action={action}")[1]
                )["items"],
            )
            key = json.loads(self.network.get(f"/v1/keys/{entry['signers'][0]['publicKey']}")[1])
            self.assertEqual(key["roles"], ["devices", "metering"])
        activity = words(ann.ask("GET", "/my/activity")[2])
        self.assertRegex(activity, r"logger \(API token\) · .* uma · CSV")

    def test_a_link_brings_no_form(self):
        _, _, ann = self.company("lina")
        link = "/my/login?again=/my/people&kept.delegate=A3&kept.lent=most&to=/my/people"
        self.assertEqual(hidden(Client(self.port).ask("GET", link)[2]), {"to": "/my/people"})
        review = "/my/orders/review?deed=transfer&share=100&to=A3"
        self.assertIn("came from a link", ann.ask("GET", review)[2])
        mark = hidden(ann.ask("GET", "/my/orders")[2])["for"].replace(" ", "+")
        self.assertNotIn("came from a link", ann.ask("GET", f"{review}&for={mark}")[2])

    def test_guesses_that_come_together_are_counted(self):
        self.company("tom")
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            pages = list(
                pool.map(
                    lambda number: Client(self.port).ask(
                        "POST", "/my/login", {"login": "tom", "password": f"guess {number}"}
                    )[2],
                    range(16),
                )
            )
        self.assertEqual(sum("Incorrect" in page for page in pages), 5)

    def test_an_account_can_require_a_second_factor(self):
        _, _, ann = self.company("rosa")
        clerk = self.colleague(ann, "o'neil+solar@example.org", "trading")
        secret = "ab" * 20
        turn_on = {"do": "on", "secret": secret, "password": PASSWORD}
        ann.ask("POST", "/my/you", {**turn_on, "code": code(secret, int(time.time()) // 30)})
        self.assertIn("not your password", ann.ask("POST", "/my/you", {"do": "off"})[2])
        ann.ask("POST", "/my/people", {"codes": "required"})
        for method, path, values in ("GET", "/my", None), ("POST", "/my/certificates/sign", {"number": "1" * 32}):
            self.assertEqual(clerk.ask(method, path, values)[:2], (303, "/my/you"))
        ann.ask("POST", "/my/you", {"do": "off", "password": PASSWORD})
        self.assertIn("asks for a code", ann.ask("GET", "/my/you")[2])
        self.assertEqual(clerk.ask("GET", "/my/help")[0], 200)
        clerk.ask("POST", "/my/you", {**turn_on, "code": code(secret, int(time.time()) // 30)})
        self.assertEqual(clerk.ask("GET", "/my")[0], 200)

    def test_other_sessions_are_listed_and_ended(self):
        _, _, ann = self.company("sam")
        others = [Client(self.port) for _ in range(3)]
        for other in others:
            other.ask("POST", "/my/login", {"login": "sam", "password": PASSWORD})
        sessions = re.findall(r'name="session" value="(\w+)"', ann.ask("GET", "/my/you")[2])
        self.assertEqual(len(sessions), 3)
        self.company("stranger")[2].ask("POST", "/my/you", {"do": "end", "session": sessions[1]})
        ann.ask("POST", "/my/you", {"do": "end", "session": sessions[0]})
        self.assertEqual(sorted(other.ask("GET", "/my")[0] for other in others), [200, 200, 303])
        ann.ask("POST", "/my/you", {"do": "end"})
        self.assertEqual([client.ask("GET", "/my")[0] for client in (ann, *others)], [200, 303, 303, 303])

    def test_a_login_of_an_earlier_access_says_what_to_do(self):
        _, owner, _ = self.company("forgetful")
        self.assertIn("end that access", Client(self.port).join(self.invite("again", owner), "forgetful")[2])


class LostBlocksTests(GuardCase):
    def test_nothing_restored_signs_until_an_administrator_whom_the_operator_names_confirms_it(self):
        account, owner, ann = self.company("ann")
        tokens = {name: ann.token(name) for name in ("kept", "ended")}
        for name in "eve", "kim":
            self.colleague(ann, name, "all")
        inbox = ann.ask("POST", "/my/sources", {"vendor": "inbox:counters", "name": "Logger"})[1]
        secret = re.search(r"drecin_\w+", ann.ask("GET", inbox)[2]).group()
        ann.ask("POST", "/my/orders", {"deed": "transfer", "share": "100", "to": "A1"})
        self.drec("key", "new", self.path("sheet.key"))
        self.drec("account", "recover", "--takeover-key", self.path("sheet.key"), *owner)
        self.network.kill()
        self.query("UPDATE standing_order SET next = 86400 * 40, note = ''")
        backup = [self.path("monday"), "--keys", self.path("vault")]
        self.drec("node", "backup", *backup, "--config", self.config)
        shutil.rmtree(self.path("net/node-0"))
        self.drec("node", "restore", *backup, "--to", self.path("net/node-0"), says="drec portal unlock")
        self.network.start("node", "run", "--config", self.config, "--resume-signing", "--give-up-lost-blocks")
        poll("the portal answers", self.portal_answers)

        def log_in(login):
            person = Client(self.port)
            return person, poll("the portal has caught up", lambda: (
                answer := person.ask("POST", "/my/login", {"login": login, "password": PASSWORD}))[0] != 503 and answer)

        def statuses():
            headers = {"Authorization": f"Bearer {secret}"}
            write = Client(self.port).ask("POST", "/write", body="roof total=5", headers=headers)[0]
            path = f"/v1/acting/{account}/transfers"
            return [*(self.send(token, path, "{}")[0] for token in tokens.values()), write]

        self.assertIn("your login is paused", log_in("ann")[1][2])
        self.assertEqual(statuses(), [503, 503, 503])
        self.assertEqual(self.send(tokens["kept"], "/api/auth/login", json.dumps({"password": tokens["kept"]}))[0], 503)
        self.drec("portal", "unlock", "ann", "--config", self.config)
        ann, _ = log_in("ann")
        ann.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": "quite another long phrase 77 zebra"})
        self.assertEqual(ann.ask("GET", "/my")[1], "/my/restored")
        page = ann.ask("GET", "/my/restored")[2]
        labels = re.findall(r'(?s)name="(confirm-\w+)"[^>]*type="checkbox"[^>]*>(.*?)</label>', page)
        boxes = {re.sub("<.*?>", "", label).strip(): name for name, label in labels}
        self.assertEqual(len(boxes), 6, boxes)
        self.assertEqual(self.query("SELECT next, note FROM standing_order"), [(86_400 * 40, "")])
        ticked = [name for label, name in boxes.items() if not label.startswith(("ended", "eve"))]
        ann.ask("POST", "/my/restored", dict.fromkeys(ticked, "yes"))
        self.assertEqual(statuses(), [422, 503, 204])
        self.assertIn("your login is paused", log_in("eve")[1][2])
        self.assertEqual(log_in("kim")[1][0], 303)
        poll("the order runs", lambda: self.query("SELECT 1 FROM standing_order WHERE note != ''"))
        self.assertIsNone((self.json("account", "show", account).get("recovery") or {}).get("pendingKey"))
        self.assertEqual(self.query("SELECT account FROM code_rule"), [(int(account[1:]),)])


class PrivacyTests(GuardCase):
    def copies(self, pattern):
        return [
            path.name
            for path in pathlib.Path(self.path("net/node-0")).rglob("*")
            if path.is_file() and re.search(pattern, path.read_bytes())
        ]

    def household(self, person, name, street):
        """A device whose name and address are also in refused rows, a preview and a typed reading."""
        row = f"{name},{street},-1.3{len(name)}17,36.82195,KEN,0.2,{{}},Residential,SHS\n"
        job = self.record(person, DEVICES + row.format("someday") + row.format("2021-03-04"), "devices")
        person.upload(DEVICES + row.format("2021-03-04"), kind="devices")
        typed = person.ask(
            "POST", "/my/readings", {"device": name, "from": "2024-01-01", "to": "2024-01-01", "energy": "0.5"}
        )
        person.ask("POST", typed[1], {})
        poll("the reading", lambda: "Done" in person.ask("GET", typed[1])[2])
        return job, re.search(r'href="/my/devices/(D\d+)"', person.ask("GET", "/my/devices")[2]).group(1)

    def test_erasing_in_the_portal_leaves_no_copy(self):
        _, owner, ann = self.company("ada")
        job, device = self.household(ann, "Achieng Odhiambo", "Kisumu Lane 4")
        self.drec("device", "profile", "commit", device, "address=Kisumu Lane 5", *owner)
        clerk = self.colleague(ann, "clerk", "trading")
        self.assertEqual(
            [
                clerk.ask("GET", job)[0],
                clerk.ask("GET", job + "/refused.csv")[0],
                clerk.ask("POST", job, {"do": "forget"})[0],
                clerk.upload("a,b", kind="devices")[0],
                clerk.ask("POST", f"/my/devices/{device}", {"do": "erase", "sure": "yes"})[0],
            ],
            [404, 404, 404, 403, 403],
        )
        self.assertGreaterEqual(len(self.copies(rb"Odhiambo|Kisumu Lane")), 4)
        self.assertIn("Erase private data?", ann.ask("POST", f"/my/devices/{device}", {"do": "erase"})[2])
        self.assertIn("is erased", ann.ask("POST", f"/my/devices/{device}", {"do": "erase", "sure": "yes"})[2])
        self.assertEqual(self.copies(rb"Odhiambo|Kisumu Lane"), [])

    def test_owners_are_told_which_names_can_be_guessed(self):
        account, owner, ann = self.company("abe")
        hidden = self.device(owner, "254700000124")
        self.assertNotIn("guesses", ann.ask("GET", "/my/devices")[2])
        DocumentAuthor(self.network.member, owner[1], account).register_device(
            b"", name_hash=plain_hash(account, "254700000123"))
        found = ann.ask("GET", "/my/devices?q=254700000123")[2]
        self.assertIn("1 of your devices", found)
        plain = re.search(r'href="/my/devices/(D\d+)"', found).group(1)
        for device in plain, hidden:
            question = ann.ask("POST", f"/my/devices/{device}", {"do": "erase"})[2]
            self.assertEqual("guesses your name" in question, device == plain)

    def test_erasing_by_key_file_reaches_the_portal(self):
        _, owner, ann = self.company("bea")
        _, device = self.household(ann, "Baraka Mutua", "Thika Road 9")
        self.drec("device", "profile", "erase", device, *owner)
        poll(lambda: self.copies(rb"Mutua|Thika Road"), lambda: not self.copies(rb"Mutua|Thika Road"))
        ann.ask("GET", ann.upload("device,start,end,wh\nBaraka Mutua,2024-02-01,2024-02-02,300\n", kind="reads")[1])
        self.assertNotIn("Mutua", ann.ask("GET", f"/my/devices/{device}")[2])

    def test_old_uploads_and_cut_ones_are_deleted(self):
        account, _, ann = self.company("cleo")
        self.household(ann, "Chebet Kirui", "Eldoret Way 2")
        self.write("net/node-0/portal/upload-0123", "Eldoret Way 2")
        self.query(f"UPDATE job SET made = made - 8 * 86400, ended = ended - 8 * 86400 WHERE account = {account[1:]}")
        self.restart()
        poll(lambda: self.copies(rb"Eldoret"), lambda: self.copies(rb"Eldoret") == ["registry.sqlite"])

    def test_refused_rows_are_no_formulas(self):
        _, _, ann = self.company("dora")
        job = self.record(ann, DEVICES + '=1+1,"@SUM(A1)",-1.28,36.82,KEN,5,never,School,Rooftop\n', "devices")
        self.assertIn("\r\n'=1+1,'@SUM(A1),-1.28,36.82,", ann.ask("GET", job + "/refused.csv")[2])


class ReaderTests(GuardCase):
    def workers(self):
        """The node's children that read files."""
        nodes = [self.network.process.pid, *processes.children(self.network.process.pid)]
        found = []
        for child in (child for node in nodes for child in processes.children(node)):
            with contextlib.suppress(OSError):
                if b"--portal-worker" in pathlib.Path(f"/proc/{child}/cmdline").read_bytes():
                    found.append(child)
        return found

    def test_a_file_that_ends_its_reader_twice_is_given_up(self):
        account, _, ann = self.company("kai")
        token = ann.token()
        table = gzip.compress(
            b"device,start,end,wh\n" + b"".join(b"M%d,2024-01-01,2024-01-02,5\n" % number for number in range(300_000))
        )
        with concurrent.futures.ThreadPoolExecutor() as pool:
            sent = pool.submit(self.send, token, f"/v1/acting/{account}/readings", table, "application/gzip")
            killed = set()
            for _ in range(2):
                (worker,) = poll("a reader", lambda: set(self.workers()) - killed)
                poll(
                    "its limits",
                    lambda worker=worker: re.search(
                        r"Max data size +1073741824", pathlib.Path(f"/proc/{worker}/limits").read_text()
                    ),
                )
                os.kill(worker, signal.SIGKILL)
                killed.add(worker)
            sent.result()
        (reason,) = poll(
            "the job stops", lambda: self.query(f"SELECT reason FROM job WHERE account = {account[1:]} AND state = 3")
        )
        self.assertIn("within 1 GB of memory", reason[0])

    def test_a_workbook_of_long_rows_is_refused(self):
        account, _, ann = self.company("wen")
        main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
        relation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
        data = io.BytesIO()
        with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as book:
            book.writestr(
                "xl/workbook.xml",
                f'<workbook {main} xmlns:r="{relation}"><sheets><sheet name="a" r:id="r"/></sheets></workbook>',
            )
            book.writestr(
                "xl/_rels/workbook.xml.rels",
                f'<Relationships><Relationship Id="r" Type="{relation}/worksheet" Target="s.xml"/></Relationships>',
            )
            book.writestr(
                "xl/s.xml",
                f'<worksheet {main}><sheetData><row>'
                f'<c t="inlineStr"><is><t>{"x" * 40_000_000}</t></is></c></row></sheetData></worksheet>',
            )
        status, problem = self.send(ann.token(), f"/v1/acting/{account}/readings", data.getvalue(), "application/zip")
        self.assertEqual((status, "a row with more than 262144 bytes" in problem["detail"]), (422, True))

    def test_large_json_is_converted_like_small_json(self):
        account, _, ann = self.company("joan")
        token, path = ann.token(), f"/v1/acting/{account}/readings"
        rows = [{"device": "nobody", "start": "2024-01-01", "end": "2024-01-02", "wh": 5, "note": "x" * 70_000}]
        self.assertEqual(self.send(token, path, json.dumps(rows))[1]["refused"], 1)
        status, problem = self.send(token, path, json.dumps([{f"name {number}": 1} for number in range(9_000)]))
        self.assertEqual((status, "at most 100 different names" in problem["detail"]), (400, True))
        self.assertEqual(self.send(token, path, " " * (2**24 + 1))[0], 413)


class FileTests(GuardCase):
    def test_a_file_of_a_newer_version_is_not_opened(self):
        self.network.kill()
        self.query("INSERT INTO grdb_migrations VALUES ('99: from the future')")
        self.drec("node", "run", "--config", self.config, code=2, says="written by a newer version")


@pytest.mark.root
class FullDiskTests(GuardCase):
    def test_an_upload_to_a_full_disk_says_so(self):
        account, _, ann = self.company("fay")
        token, folder = ann.token(), pathlib.Path(self.path("net/node-0/portal"))
        self.network.kill()
        files = {path: path.read_bytes() for path in folder.iterdir()}
        if processes.run(["mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", folder]).returncode != 0:
            self.skipTest("file systems cannot be mounted here")
        processes.at_end(processes.unmount, folder)
        for path, content in files.items():
            path.write_bytes(content)
        self.network.start()
        poll("the portal answers", self.portal_answers)
        with contextlib.suppress(OSError):
            (folder / "filler").write_bytes(bytes(2**20))
        status, _, page = ann.upload("x" * 10_000, kind="reads")
        self.assertEqual((status, "disk of this portal is full" in page), (503, True))
        self.assertEqual(self.send(token, f"/v1/acting/{account}/readings", "x" * 10_000, "text/csv")[0], 503)
        (folder / "filler").unlink()
        self.assertEqual(ann.upload("x" * 10_000, kind="reads")[0], 303)
