"""Steps of a sale that take several transactions, with a kill around each commit to the portal's file."""

import datetime
import json
import os
import re
import secrets

import pytest

from harness.kill_steps import KillSteps
from harness.portal_client import PASSWORD, Client

pytestmark = pytest.mark.heavy


class SaleKillTests(KillSteps):
    def setUp(self):
        super().setUp()
        site = self.site
        self.buying = ["--key", os.path.join(site.network.directory, "buyer.key"), "--account", site.buyer]
        self.page = self.number(
            "project", "publish", "--name", "Roof", "--devices", "D1", "--future-energy", "yes", "--price", "20",
            "--currency", "EUR", "--consent", "yes", *site.ledger.developer)

    def number(self, *arguments):
        return str(json.loads(self.site.drec(*arguments, "--json").stdout)["number"])

    def user(self, name, who):
        user = Client(self.site.port)
        user.join(self.site.drec("portal", "invite", name, "--config", self.site.node.configuration, *who)
                  .stdout.strip(), name)
        return user

    def count(self, path):
        return len(list(self.site.node.pages(path)))

    @pytest.mark.slow
    def test_a_forward_purchase_makes_one_reservation_and_one_request(self):
        buyer, form = self.user("bea", self.buying), {}

        def prepare():
            buyer.ask("POST", "/my/basket", {"add": self.page, "amount": "1", "when": "forward"})
            fields = re.findall(r'name="(\w+-\w+)" type="\w+" value="([^"]*)"', buyer.ask("GET", "/my/basket")[2])
            form.clear()
            form.update(fields, do="sale-request", billing="Kiel")

        def check(step, _):
            self.assertEqual((self.count("/v1/reservations"), self.count("/v1/documents?kind=request")), (step, step))
            prepare()

        prepare()
        self.at_every_step(lambda _: buyer.ask("POST", "/my/basket", form), check, 8)

    @pytest.mark.slow
    def test_an_escrow_gets_one_invoice_when_its_form_is_sent_again(self):
        seller, form = self.site.person, {"address": "Kisumu", "bank": "KCB"}

        def prepare():
            sale = self.number(
                "sale", "request", "--project", self.page, "--quantity", "1", "--billing", "Kiel", *self.buying)
            form.update(do="sale-accept", sale=sale, invoiceNumber=sale, number=secrets.token_hex(16))

        def send(_):
            return seller.ask("POST", f"/my/sales/{form['sale']}", form)

        def check(step, _):
            self.assertEqual((self.count("/v1/sales"), self.count("/v1/documents?kind=message")), (step, step))
            prepare()

        prepare()
        self.at_every_step(send, check, 4)

    def test_a_retry_with_the_same_key_finishes_an_acceptance(self):
        body = {"address": "Kisumu", "bank": "KCB"}

        def prepare():
            sale = self.number(
                "sale", "request", "--project", self.page, "--quantity", "1", "--billing", "Kiel", *self.buying)
            body.update(sale=sale, invoiceNumber=sale)

        def check(step, answer):
            self.assertEqual(answer[0], 200, answer)
            self.assertEqual((self.count("/v1/sales"), self.count("/v1/documents?kind=message")), (step, step))
            prepare()

        prepare()
        self.at_every_step(lambda step: self.site.act("sale-accept", body, f"accept-{step}"), check, 4)

    @pytest.mark.slow
    def test_a_retry_with_the_same_key_finishes_a_receipt(self):
        body = {}

        def prepare():
            body["sale"] = self.number(
                "sale", "request", "--project", self.page, "--quantity", "1", "--billing", "Kiel", *self.buying)
            invoice = {**body, "invoiceNumber": body["sale"], "address": "Kisumu", "bank": "KCB"}
            self.assertEqual(self.site.act("sale-accept", invoice, f"accept-{body['sale']}")[0], 200)

        def check(step, answer):
            self.assertEqual(answer[0], 200, answer)
            self.assertEqual([sale["status"] for sale in self.site.node.pages("/v1/sales")], ["paid"] * step)
            self.assertEqual(self.count("/v1/documents?kind=message"), 2 * step)
            prepare()

        prepare()
        self.at_every_step(lambda step: self.site.act("sale-receipt", body, f"receipt-{step}"), check, 4)

    @pytest.mark.slow
    def test_a_retry_with_the_same_key_finishes_a_forward_purchase(self):
        site = self.site
        site.token = self.user("bea", self.buying).token()
        site.account = site.buyer
        first = datetime.date.today() + datetime.timedelta(2)
        body = {"page": self.page, "kilowattHours": 1, "billing": "Kiel", "firstDay": str(first),
                "lastDay": str(first + datetime.timedelta(60))}

        def check(step, answer):
            self.assertEqual(answer[0], 200, answer)
            self.assertEqual((self.count("/v1/reservations"), self.count("/v1/documents?kind=request")), (step, step))

        self.at_every_step(lambda step: site.act("sale-request", body, f"request-{step}"), check, 4)

    @pytest.mark.slow
    def test_an_admission_ends_with_one_account_one_case_and_its_review(self):
        site, form = self.site, {"choice": "accept", "verified": "yes", "sure": "yes"}
        site.node.kill()
        site.node.write(portal={"port": site.port, "sponsor": "A1"})
        site.start()
        sponsor = self.user("ida", ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"])

        def prepare(step):
            Client(site.port).upload(
                "%PDF-1.7", "/my/register", kind="buyer", legalName=f"Firm {step}", country="DEU", registration="7",
                address="Kiel", contact="0431", terms="yes", login=f"firm{step}", name="Jo", password=PASSWORD)
            # The portal keeps the key's consent, and not the key.
            [(form["application"], seed)] = site.change_file("SELECT person, seed FROM application")
            self.assertEqual(seed, b"")

        def check(step, _):
            reviewers = [account["review"]["reviewer"] for account in site.node.pages("/v1/accounts?country=DEU")]
            self.assertEqual((reviewers, self.count("/v1/documents?kind=case")), (["A1"] * step, step))
            prepare(step + 1)

        prepare(1)
        self.at_every_step(lambda _: sponsor.ask("POST", "/my/clients", form), check, 4)
