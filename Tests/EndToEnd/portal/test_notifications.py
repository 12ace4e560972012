"""Notifications on the pages, by SMTP, by webhook and for tokens."""

import contextlib
import json
import re
import shutil
import sqlite3
import time
import unittest

from standardwebhooks import Webhook

import pytest

from harness.mail_server import MailServer
from harness.page_text import words
from harness.portal_client import APPLICANT, PASSWORD, Client, PortalNetwork
from harness.processes import poll
from harness.webhook_receiver import Receiver


@unittest.skipUnless(shutil.which("msmtp"), "msmtp is not installed")
class NotifyingNetwork(PortalNetwork):
    trial_because = "readings with fixed dates"
    portal_settings = {"webhooks": "any"}

    @classmethod
    def mail_program(cls):
        cls.mail = MailServer()
        cls.addClassCleanup(cls.mail.controller.stop)
        cls.network.variables = {"HOME": str(cls.mail.home)}
        return shutil.which("msmtp")

    def confirm_address(self, address, client=None):
        code = self.mail.wait(address).get_content().split("code=")[1].strip()
        page = (client or Client(self.port)).ask("POST", "/my/email/confirm", {"code": code})[2]
        self.assertIn(address, page)
        return code

    def reader(self, address, keys):
        person = self.member(address, keys)
        self.confirm_address(address)
        return person

    def colleague(self, admin, login, role):
        page = admin.ask("POST", "/my/people", {"name": login, "role": role})[2]
        person = Client(self.port)
        person.join(re.search(r'href="(/my/join[^"]*)"', page).group(1), login)
        return person

    def produce(self, keys, name="roof"):
        device = self.device(keys, name, "--accept-doubts")
        file = self.write("day.csv", f"device,start,end,wh\n{name},2024-06-01,2024-06-02,50000\n")
        self.drec("readings", "submit", file, *keys)
        return device

    def news(self, person):
        return words(person.ask("GET", "/my/notifications")[2])

    def shown(self, person, text):
        poll(lambda: f"“{text}” in {self.news(person)}", lambda: text in self.news(person))

    def change_file(self, statement):
        path = self.path("net/node-0/portal/portal.sqlite")
        with contextlib.closing(sqlite3.connect(path, timeout=60)) as file, file:
            file.execute(statement)

    def let_time_pass(self):
        self.change_file("UPDATE notice SET due = 0 WHERE NOT sent")
        self.change_file("UPDATE delivery SET next = 0")

    def restart(self):
        self.network.kill()
        self.network.start()


class MailTests(NotifyingNetwork):
    def test_an_applicant_confirms_an_address_and_hears_the_answer_in_their_language(self):
        staff = self.reader("staff@north.example", self.initiative)
        for address, language, answer, subject in (
            ("amir@hill.example", "en", "accept", "Your account was created"),
            ("awa@far.example", "fr", "decline", "refusé"),
        ):
            person = Client(self.port)
            person.ask("POST", f"/my/register?lang={language}", {
                "kind": "developer", "legalName": address, "country": "KEN", "login": address, "name": "A",
                "password": PASSWORD, **APPLICANT})
            code = self.confirm_address(address, person)
            self.assertEqual(person.ask("POST", "/my/email/confirm", {"code": code})[0], 404)
            if answer == "accept":
                self.mail.wait("staff@north.example", "applied for an account")
            number = re.search(r"/my/applications/(\d+)", staff.ask("GET", "/my/clients")[2]).group(1)
            staff.ask("POST", "/my/clients", {
                "application": number, "choice": answer, "reason": "No papers", "sure": "yes"})
            letter = self.mail.wait(address, subject)
            lines = letter.get_content().splitlines()
            self.assertEqual((lines[0], lines[-1]), (letter["Subject"], f"{self.home}/my"))
            self.assertEqual((letter["From"], letter["Content-Language"]), ("drec@127.0.0.1", language))
            self.assertAlmostEqual(letter["Date"].datetime.timestamp(), time.time(), delta=3_600)

    @pytest.mark.slow
    def test_transfers_are_summed_and_survive_a_kill_and_an_unavailable_server(self):
        (_, seller), (buyer, keys) = self.register("developer"), self.register("buyer")
        self.produce(seller)
        person, address = self.reader("bea@buyer.example", keys), "bea@buyer.example"
        self.mail.unavailable.add(address)
        self.drec("transfer", "5kWh", "--to", buyer, *seller)
        first = poll("an attempt fails", lambda: self.mail.deferred)[0]
        self.shown(person, "Received 5 kWh")
        self.mail.unavailable.clear()
        self.restart()
        self.assertEqual(self.mail.wait(address, first["Subject"])["Message-ID"], first["Message-ID"])
        self.mail.wait(address, "Received 5 kWh")
        for amount in 1, 2, 4:
            self.drec("transfer", f"{amount}kWh", "--to", buyer, *seller)
            if amount == 2:
                self.restart()
        self.shown(person, "Received 7 kWh")
        self.let_time_pass()
        self.mail.wait(address, "Received 7 kWh")
        self.assertEqual(set(re.findall(r"Received (\d+)", " ".join(self.mail.subjects(address)))), {"5", "7"})

    def test_a_rejected_address_is_its_users_problem(self):
        person = self.member("nobody@buyer.example", self.register("buyer")[1])
        self.shown(person, "rejected")
        self.assertNotIn("mail", [trouble["kind"] for trouble in self.node_status()["operation"]["troubles"]])

    def test_mail_needs_the_role_the_topic_and_a_confirmed_address(self):
        (_, seller), (buyer, keys) = self.register("developer"), self.register("buyer")
        self.produce(seller)
        admin = self.reader("muted@x.example", keys)
        admin.ask("POST", "/my/email", {"do": "topics"})
        meters = self.colleague(admin, "meters@x.example", "metering")
        self.colleague(admin, "trader@x.example", "trading")
        late = self.colleague(admin, "late@x.example", "trading")
        for address in "meters@x.example", "trader@x.example":
            self.confirm_address(address)
        link = self.mail.wait("late@x.example").get_content().split(self.home)[1].strip()
        self.assertEqual(late.ask("GET", link)[0], 200)
        self.assertIn("Confirm your email address", late.ask("GET", "/my")[2])
        self.drec("transfer", "5kWh", "--to", buyer, *seller)
        self.mail.wait("trader@x.example", "Received 5 kWh")
        self.confirm_address("late@x.example")
        # Mail to one address keeps its order, so this comes after any about the transfer.
        self.drec("account", "suspend", buyer, *self.initiative)
        for address in "muted@x.example", "meters@x.example", "late@x.example":
            self.mail.wait(address, "suspended")
            self.assertNotIn("Received", str(self.mail.subjects(address)))
        self.assertEqual(["Received" in self.news(one) for one in (admin, meters)], [True, False])

    def test_a_new_address_needs_the_password_and_warns_the_old_one(self):
        person = self.reader("old@x.example", self.register("buyer")[1])
        for address, password in (("new@x.example", "wrong"), ("a@x.example,b@x.example", PASSWORD),
                                  ("a@x.example\nBcc: b@x.example", PASSWORD)):
            self.assertEqual(person.ask("POST", "/my/email", {"address": address, "password": password})[0], 422)
        form = {"address": "new@x.example", "password": PASSWORD}
        self.assertNotIn(PASSWORD, Client(self.port).ask("POST", "/my/email", form)[2])
        person.ask("POST", "/my/email", form)
        self.confirm_address("new@x.example")
        self.mail.wait("old@x.example", "another address")
        person.ask("POST", "/my/you", {"do": "password", "old": PASSWORD, "new": PASSWORD + "!"})
        self.mail.wait("new@x.example", "Your password was changed")

    def test_those_who_lose_their_access_hear_of_it(self):
        admin = self.reader("first@lake.example", self.developer)
        self.colleague(admin, "second@lake.example", "all")
        self.confirm_address("second@lake.example")
        self.mail.wait("first@lake.example", "second@lake.example")
        row = next(row for row in admin.ask("GET", "/my/people")[2].split("<tr>") if "second@" in row)
        admin.ask("POST", "/my/people", {"remove": re.search(r'"remove" value="(\w+)"', row).group(1), "sure": "yes"})
        self.mail.wait("second@lake.example", "second@lake.example no longer has access")
        self.drec("account", "take-over", "--key", self.path("vault.key"), "--account", "A4",
                  "--new-key", self.path("thief.key"))
        self.mail.wait("first@lake.example", "recovery sheet was used")


class EventTests(NotifyingNetwork):
    def test_an_aggregator_hears_what_its_roles_cover(self):
        agent, owner = self.member("agent", self.aggregator), self.member("owner", self.developer)
        buyer = self.member("buyer", self.buyer)
        device = self.produce(self.developer)
        self.shown(owner, "total issued to you is 50 kWh")
        self.shown(agent, "total issued to your clients is 50 kWh")
        year = time.gmtime().tm_year + 1
        entry = self.json("reservation", "ask", "--devices", device, "--from", f"{year}-02-01",
                          "--through", f"{year}-03-01", *self.buyer)["events"][0]["reservation"]
        self.shown(owner, "Buyer asks to reserve")
        self.drec("reservation", "accept", str(entry), *self.developer)
        self.shown(buyer, "Developer accepted your reservation")
        self.drec("account", "suspend", "A4", *self.initiative)
        self.shown(agent, "has suspended this account")
        self.assertNotIn("reserve", self.news(agent))
        self.assertNotIn("suspended", self.news(buyer))

    def test_a_freeze_reaches_the_buyer_and_waiting_work_the_attestor(self):
        (_, keys), (buyer, buyer_keys) = self.register("developer"), self.register("buyer")
        _, people = self.attested_project(keys)
        owner, holder = self.member("plant", keys), self.member("holder", buyer_keys)
        auditor = self.member("auditor", people["auditor"][1])
        # The last D-REC stays unfinished.
        file = self.write("june.csv", "device,start,end,wh\nROOF,2024-06-01,2024-07-01,2000500\n")
        entry = str(self.rows("readings", "submit", file, *keys)["held"][0]["entry"])
        self.restart()
        self.shown(auditor, "1 batch of readings is awaiting your attestation")
        for kind in "auditor", "metering-operator":
            self.drec("attestation", "attest", "--file", file, *people[kind][1])
        self.shown(owner, "attested 1 batch of readings")
        self.drec("attestation", "issue", "--all", *keys)
        eacs = self.rows("registry", "request", "--all", "--programme", "3", *keys)["requested"][0]["eacs"]
        self.drec("registry", "record-all", self.write("issued.csv", f"eacs,number\n{eacs},1\n"),
                  "--issued", "2024-08-31",
                  "--document", file, *people["registry"][1])
        self.shown(owner, "The registry issued its certificates for 2000 kWh")
        self.drec("transfer", eacs, "--to", buyer, *keys)
        self.drec("attestation", "revoke", entry, "--reason", "fraud", "--yes", *people["auditor"][1])
        self.shown(holder, "were frozen")
        self.shown(owner, "revoked 1 attestation")
        self.assertNotIn("were frozen", self.news(owner))

    def add_webhook(self, admin, script=()):
        receiver = Receiver(script)
        self.addCleanup(receiver.close)
        page = admin.ask("POST", "/my/webhooks", {"do": "add", "url": f"http://127.0.0.1:{receiver.port}/in"})[2]
        return receiver, Webhook(re.search(r"whsec_[\w+/=]+", page).group())

    def test_a_webhook_is_signed_and_retried_and_a_token_lists_the_same(self):
        (other, seller), (buyer, keys) = self.register("developer"), self.register("buyer")
        self.produce(seller)
        admin = self.member("hooks", keys)
        receiver, verifier = self.add_webhook(admin, [500])
        self.drec("transfer", "5kWh", "--to", buyer, *seller)
        posts = receiver.await_posts(lambda posts: any(b"certificatesReceived" in body for _, body in posts))
        self.assertEqual(*[(headers["webhook-id"], body) for headers, body in posts[:2]])
        message = verifier.verify(posts[-1][1], posts[-1][0])
        self.assertEqual((message["type"], message["data"]["amount"], message["data"]["party"]),
                         ("drec.notice.certificatesReceived", "5", other))
        token = {"Authorization": f"Bearer {admin.token()}"}
        answers = [Client(self.port).ask("GET", f"/v1/acting/{path}", headers=token) for path in (
            f"{buyer}/notifications", f"{other}/notifications", f"{buyer}/notifications?cursor=x")]
        self.assertEqual([answer[0] for answer in answers], [200, 403, 400])
        self.assertEqual(json.loads(answers[0][2]), {"items": [message["data"]], "next": None})

    def test_only_its_administrators_manage_a_webhook(self):
        admin = self.member("admin", self.register("buyer")[1])
        self.assertEqual(self.colleague(admin, "clerk", "trading").ask("GET", "/my/webhooks")[0], 403)
        receiver, _ = self.add_webhook(admin, [410])
        self.shown(admin, "has stopped")
        page = admin.ask("GET", "/my/webhooks")[2]
        self.assertIn("HTTP 410", page)
        number = re.search(r'name="webhook" value="(\d+)"', page).group(1)
        stranger = self.member("stranger", self.register("buyer")[1])
        stranger.ask("POST", "/my/webhooks", {"do": "remove", "webhook": number})
        admin.ask("POST", "/my/webhooks", {"do": "test", "webhook": number})
        receiver.await_posts(lambda posts: any(b"drec.test" in body for _, body in posts))
        statuses = [admin.ask("POST", "/my/webhooks", {"do": "add", "url": f"http://127.0.0.1:{receiver.port}/{path}"})[0]
                    for path in ("in", "a b", "2", "3", "4")]
        self.assertEqual(statuses, [422, 422, 200, 200, 422])
        admin.ask("POST", "/my/webhooks", {"do": "remove", "webhook": number})
        self.assertNotIn("/in<", admin.ask("GET", "/my/webhooks")[2])


class PublicWebhookTests(PortalNetwork):
    trial_because = "readings with fixed dates"
    portal_settings = {"webhooks": "public"}

    def test_a_private_address_is_refused(self):
        admin = self.member("admin", self.buyer)
        for host in "127.0.0.1", "localhost":
            status, _, page = admin.ask("POST", "/my/webhooks", {"do": "add", "url": f"https://{host}:{self.port}/"})
            self.assertEqual((status, "public server" in page), (422, True))
