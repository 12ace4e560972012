"""Sales by token, who may open private pages, abuse reports, and changes of keys."""

import concurrent.futures
import csv
import datetime
import hashlib
import html
import io
import json
import re

import pytest
from harness.page_text import words
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import poll
from harness.sales import SalesNetwork, invoice_options, jpeg, noise

PAPER = "%PDF-1.7 <b>Tax invoice</b>"
MULTIPART = "multipart/form-data; boundary=part-boundary"


def multipart(values, file_name, content):
    start = "--part-boundary\r\nContent-Disposition: form-data; name="
    fields = "".join(f'{start}"{name}"\r\n\r\n{value}\r\n' for name, value in values.items())
    return f'{fields}{start}"file"; filename="{file_name}"\r\n\r\n'.encode() + content + b"\r\n--part-boundary--\r\n"


def hidden_fields(page, action):
    """The hidden fields of the form whose `do` is `action`."""
    form = next(form for form in re.findall(r"(?s)<form.*?</form>", page) if f'name="do" value="{action}"' in form)
    return {name: html.unescape(value) for name, value in re.findall(r'"hidden" name="(\w+)" value="([^"]*)"', form)}


class SalesGuardTests(PortalNetwork, SalesNetwork):
    portal_settings = {"sponsor": "A2"}

    def user(self, signer, *options):
        return self.member(f"user{signer[3]}{''.join(options[1:])}".lower().replace(",", ""), [*signer, *options])

    def program(self, signer, user, roles="most"):
        """Returns a function that calls the account's token routes, and posts if it is given values."""
        token = user.token(roles=roles)

        def call(route, values=None, file=None, key=None, status=200):
            headers = {"Authorization": f"Bearer {token}", "Content-Type": MULTIPART if file else "application/json"}
            if key:
                headers["Idempotency-Key"] = key
            body = multipart(values, *file) if file else values and json.dumps(values)
            path = f"/v1/acting/{signer[3]}/{route}"
            found, _, text = Client(self.port).ask("POST" if values else "GET", path, headers=headers, body=body,
                                                   errors="replace")
            self.assertEqual(found, status, text)
            return json.loads(text) if text.startswith("{") else text

        return call

    def assertHeld(self, sale):
        """Checks that the buyer is warned, and is not given the bank details to pay to."""
        shown = self.json("sale", "show", sale, *self.buyer)
        self.assertEqual((shown["payment"], "Do not pay" in shown["warnings"][0]), ("onHold", True))
        buyer = self.member(f"payer{sale}", self.buyer)
        for path in f"/my/sales/{sale}", f"/my/invoices/{shown['invoices'][0]['document']}":
            page = buyer.ask("GET", path)[2]
            self.assertEqual(("Do not pay" in page, "SPONSOR-1" in page), (True, False), path)

    def twice(self, call, route, values, file=None):
        """Sends a request again with the same Idempotency-Key, which must change nothing."""
        first = call(route, values, file, key=route), self.ask("/v1/status")["logSize"]
        self.assertEqual((call(route, values, file, key=route), self.ask("/v1/status")["logSize"]), first)
        return first[0]["number"]

    def notices(self, call, *kinds):
        def text():
            return json.dumps(call("notifications"))

        poll(lambda: f"{kinds} in {text()}", lambda: all(kind in text() for kind in kinds))
        return text()

    def test_tokens_publish_and_sell_exactly_once_and_no_notice_has_the_terms(self):
        (seller, device, _), (_, buyer) = self.shop(), self.register("buyer")
        sell, buy = (self.program(signer, self.user(signer)) for signer in (seller, buyer))
        presentation = {"name": "By token", "devices": device, "consent": "yes"}
        page = self.twice(sell, "page-publish", presentation, ("roof.jpg", jpeg(noise())))
        self.await_available(page, 1_000)
        [photo] = self.ask(f"/v1/pages/{page}")["photos"]
        self.assertEqual(self.network.get(f"/v1/pages/{page}/photo?file={photo}")[0], 200)
        self.assertEqual([file["sha256"] for file in sell(f"documents/{page}")["files"]], [photo])
        self.assertIn("JFIF", sell(f"documents/{page}/{photo}"))

        order = {"page": page, "kilowattHours": 500, "price": 873.46, "currency": "EUR", "billing": "Hafenstrasse"}
        self.assertIn("two ways", str(buy("sale-request", {**order, "price": "1,000"}, status=422)))
        buy("sale-request", {**order, "prize": 1}, status=400)
        sale = {"sale": self.twice(buy, "sale-request", order)}
        buy("sale-request", {**order, "kilowattHours": 5}, key="sale-request", status=422)
        self.twice(sell, "sale-accept", {**sale, "invoiceNumber": "1", "address": "Kisumu", "bank": "KCB-1234"})
        self.twice(buy, "sale-paid", sale)
        buy("sale-deliver", sale, status=409)
        self.twice(sell, "sale-deliver", sale)
        self.assertEqual([(one["stage"], one["total"]) for one in buy("sales")["items"]], [("delivered", "436.73")])
        self.assertEqual([one["status"] for one in buy(f"sales/{sale['sale']}")["invoices"]], ["received"])
        self.assertEqual([row["received"] for row in sell("earnings")["items"]], ["436.73"])

        notices = self.notices(sell, "requestReceived", "salePaid") + self.notices(buy, "saleOpened", "saleDelivered")
        self.assertNotRegex(notices, r"\b(873\.?46|436\.?73|KCB|Hafenstrasse|EUR)\b")

    @pytest.mark.slow
    def test_administrators_tokens_dispute_suspend_and_decide_and_both_parties_see_why(self):
        (seller, device, page), (_, buyer) = self.shop(), self.register("buyer")
        owner, customer, judge = (self.user(signer) for signer in (seller, buyer, self.initiative))
        sale = self.number(*self.order(page, 100, "--price", "2.45", buyer=buyer))
        self.assertIn("You ask EUR 24.50 per MWh", words(owner.ask("GET", f"/my/sales/{sale}")[2]))
        self.drec("sale", "accept", sale, *invoice_options(), *seller)
        complaint = {"sale": sale, "note": "Undelivered"}
        self.program(buyer, customer)("sale-dispute", complaint, status=403)
        case = self.twice(self.program(buyer, customer, "all"), "sale-dispute", complaint)
        self.assertIn(f'href="/my/cases/{case}"', owner.ask("GET", f"/my/sales/{sale}")[2])

        decide = self.program(self.initiative, judge, "all")
        self.twice(decide, "device-suspend", {"device": device, "reason": "duplicate"})
        for path in "/my/devices", f"/my/devices/{device}":
            self.assertIn("Suspended", words(owner.ask("GET", path)[2]))
        self.assertIn("-1..100 are doubted", words(judge.ask("GET", f"/my/cases/{case}")[2]))
        decision = {"sale": sale, "note": "The roof is counted twice"}
        decide("sale-cancel", decision, status=422)
        self.twice(decide, "sale-cancel", {**decision, "thread": case})
        for party in owner, customer:
            text = words(party.ask("GET", f"/my/cases/{case}")[2])
            self.assertRegex(text, "Undelivered.*counted twice.*Sale cancelled")
            self.assertNotIn("altered", text)

    def test_committed_devices_are_offered_only_for_the_time_after(self):
        seller, _, page = self.shop("--future-energy", "yes")
        owner, customer = self.user(seller), self.user(self.register("buyer")[1])
        today = datetime.date.today()
        last, free = (str(today + datetime.timedelta(days)) for days in (90, 91))
        path = "/my/sales/" + self.number(*self.order(page, 5_000, "--from", str(today), "--through", last))
        question = owner.ask("POST", path, hidden_fields(owner.ask("GET", path)[2], "sale-accept"))[2]
        self.assertIn("All energy of the committed devices", question)
        self.assertIsNone(self.ask(f"/v1/pages/{page}")["forwardFrom"])
        owner.ask("POST", path, hidden_fields(question, "sale-accept"))
        poll("the page has a start", lambda: self.ask(f"/v1/pages/{page}")["forwardFrom"] == f"{free}T00:00:00Z")
        customer.ask("POST", "/my/basket", {"add": page, "when": "forward", "amount": "5"})
        self.assertIn(f'value="{free}"', customer.ask("GET", "/my/basket")[2])

    def test_a_double_click_on_the_basket_sends_one_request_and_shows_no_error(self):
        _, _, page = self.shop("--future-energy", "yes")
        buyer = self.register("buyer")[1]
        customer = self.user(buyer)
        customer.ask("POST", "/my/basket", {"add": page, "when": "forward", "amount": "1"})
        fields = re.findall(r'name="(\w+-\w+)" type="\w+" value="([^"]*)"', customer.ask("GET", "/my/basket")[2])
        form = dict(fields, do="sale-request", billing="Kiel")
        with concurrent.futures.ThreadPoolExecutor() as clicks:
            statuses = list(clicks.map(lambda _: customer.ask("POST", "/my/basket", form)[0], range(2)))
        self.assertLess(max(statuses), 400)
        for path in f"/v1/reservations?buyer={buyer[3]}", f"/v1/documents?kind=request&author={buyer[3]}":
            self.assertEqual(len(self.ask(path)["items"]), 1, path)

    def test_a_credit_note_has_a_page_and_leaves_the_payment_for_the_next_invoice(self):
        seller, _, page = self.shop()
        sale, user = self.escrow(seller, page, 1_000), self.user(seller)
        self.drec("sale", "receipt", sale, *seller)
        credit = self.number("sale", "credit", sale, "--invoice-number", "C-1", *seller)
        self.assertIn("Total credited EUR 24.50", words(user.ask("GET", f"/my/invoices/{credit}")[2]))
        second = self.number("sale", "invoice", sale, *invoice_options(), "--tax-rate", "10", *seller)
        self.assertIn("Left to pay EUR 2.45", words(user.ask("GET", f"/my/invoices/{second}")[2]))

    def test_private_pages_are_closed_to_strangers_wrong_roles_and_removed_colleagues(self):
        seller, _, page = self.shop()
        sale = self.escrow(seller, page, 100, "--file", self.file("tax.pdf", PAPER.encode()))
        invoice = self.json("sale", "show", sale, *seller)["invoices"][0]["document"]
        case = self.number("sale", "dispute", sale, "--note", "Unpaid", *seller)
        digest = hashlib.sha256(PAPER.encode()).hexdigest()
        paths = f"sales/{sale}", f"invoices/{invoice}", f"attachments/{invoice}?file={digest}", f"cases/{case}"

        def statuses(user):
            return [user.ask("GET", f"/my/{path}")[0] for path in paths]

        keys = set(self.ask(f"/v1/accounts/{seller[3]}")["keys"])
        trader = self.user(seller, "--roles", "trading")
        [key] = set(self.ask(f"/v1/accounts/{seller[3]}")["keys"]) - keys
        stranger = self.user(self.developer)
        self.assertEqual(statuses(trader), [200, 200, 200, 403])
        self.assertEqual(statuses(self.user(seller, "--roles", "admin,devices")), [403, 403, 403, 200])
        self.assertEqual(statuses(stranger), [403] * 4)
        self.assertEqual(statuses(Client(self.port)), [303] * 4)
        call = self.program(self.developer, stranger)
        for route in f"sales/{sale}", f"documents/{invoice}", f"documents/{invoice}/{digest}":
            call(route, status=403)
        self.drec("account", "keys", "remove", key, *seller)
        for path in paths:
            self.assertRegex(trader.ask("GET", f"/my/{path}")[1], "^/my/login")

    def test_downloads_have_safe_names_and_earnings_have_no_formulas(self):
        seller, _, page = self.shop(name="=SUM(1,2)")
        sale = self.escrow(seller, page, 100, "--file", self.file('Reçu "1"; a.html', PAPER.encode()))
        invoice = self.json("sale", "show", sale, *seller)["invoices"][0]["document"]
        user = self.user(seller)
        link = re.search(r'href="(/my/attachments/[^"]+)', user.ask("GET", f"/my/invoices/{invoice}")[2])[1]
        self.assertEqual(user.ask("GET", link)[2], PAPER)
        self.assertEqual(user.headers["X-Content-Type-Options"], "nosniff")
        self.assertRegex(user.headers["Content-Disposition"], r'^attachment; filename="Recu\w+\.pdf"$')
        self.assertIn(user.headers["Content-Type"], ("application/pdf", "application/octet-stream"))
        self.assertIn("no-store", user.headers["Cache-Control"])
        [row] = csv.DictReader(io.StringIO(user.ask("GET", "/my/earnings?format=csv")[2]))
        self.assertEqual((row["project"], row["invoiced"]), ("'=SUM(1,2)", "2.45"))

    def test_five_reports_an_hour_are_taken_and_forwarded_without_the_contact(self):
        report, visitor = (
            {"about": "A4", "text": "The roof is empty", "contact": "wanjiru@home.example"},
            Client(self.port),
        )
        page = visitor.ask("POST", "/my/report", {**report, "about": "D999"})[2]
        self.assertRegex(words(page), "not found.*The roof is empty")
        self.assertEqual([visitor.ask("POST", "/my/report", report)[0] for _ in range(6)], [200] * 5 + [429])

        operator, other = self.user(self.aggregator), self.user(self.buyer)
        page = operator.ask("GET", "/my/cases")[2]
        self.assertEqual(words(page).count(report["contact"]), 5)
        forward = {"do": "forward", "report": hidden_fields(page, "forward")["report"]}
        self.assertNotIn(report["text"], other.ask("GET", "/my/cases")[2])
        self.assertEqual(other.ask("POST", "/my/cases", forward)[0], 403)
        case = operator.ask("POST", "/my/cases", forward)[1].rsplit("/", 1)[1]
        self.assertNotIn("wanjiru", self.drec("document", "show", case, *self.initiative, says=report["text"]).stdout)

    def test_a_moved_login_works_only_after_an_administrator_confirms_its_request_file(self):
        account, signer = self.register("buyer")
        administrator, mover = self.user(signer), Client(self.port)
        login = {"account": account, "login": "mover", "name": "Mover", "password": PASSWORD}
        self.assertEqual(mover.ask("POST", "/my/move", login)[:2], (303, "/my"))
        fingerprint = re.search(r"(?:[0-9a-f]{4} ){5}[0-9a-f]{4}", words(mover.ask("GET", "/my")[2]))[0]
        file = mover.ask("GET", "/my/request.json")[2]
        self.assertEqual(self.user(signer, "--roles", "trading").upload(file, "/my/keys", do="admit")[0], 403)
        page = administrator.upload(file, "/my/keys", do="admit")[2]
        self.assertIn(fingerprint, words(page))
        self.assertNotIn("/my/new-sheet", mover.ask("GET", "/my/keys")[2])
        administrator.ask("POST", "/my/keys", {**hidden_fields(page, "admit"), "sure": "yes"})
        status, _, page = mover.ask("GET", "/my")
        self.assertIn(status, (200, 303), words(page))
        self.assertIn("/my/new-sheet", mover.ask("GET", "/my/keys")[2])

    def test_a_new_sheet_is_announced_and_can_be_vetoed(self):
        account, signer = self.register("buyer")
        user = self.user(signer)
        sheets = [one.ask("GET", "/my/new-sheet")[2] for one in (Client(self.port), user, user)]
        self.assertIn("no-store", user.headers["Cache-Control"])
        keys = [re.search("[0-9a-f]{64}", words(sheet))[0] for sheet in sheets]
        self.assertEqual(len(set(keys)), 3)
        self.assertNotIn("account-recover", sheets[0])

        first = self.ask(f"/v1/accounts/{account}")["takeoverKey"]
        user.ask("POST", "/my/keys", hidden_fields(sheets[1], "account-recover"))
        pending = self.ask(f"/v1/accounts/{account}")
        self.assertEqual(pending["takeoverKey"], first)
        self.assertIn(keys[1], pending["recovery"].values())
        poll(
            lambda: words(user.ask("GET", "/my/notifications")[2]),
            lambda: "recovery sheet" in words(user.ask("GET", "/my/notifications")[2]),
        )
        user.ask("POST", "/my/keys", hidden_fields(user.ask("GET", "/my/keys")[2], "account-veto"))
        self.assertNotIn(keys[1], json.dumps(self.ask(f"/v1/accounts/{account}")))

    @pytest.mark.slow
    def test_an_invoice_form_forgets_the_bank_of_a_former_sponsor(self):
        seller, _, page = self.shop(sponsor=self.aggregator)
        self.drec("account", "delegation", "set", "A2", "--roles", "trading", *seller)
        first, second, third = (self.number(*self.order(page, amount)) for amount in (100, 200, 300))
        user = self.user(seller)

        def prefilled():
            form = user.ask("GET", f"/my/sales/{third}")[2]
            return re.findall(r'<textarea[^>]* name="(?:address|bank)"[^>]*>\s*([^<]*)', form)

        self.drec("sale", "accept", first, *invoice_options("SPONSOR-1"), *self.aggregator[:2], *seller[2:])
        self.assertEqual(prefilled(), ["Kisumu", "SPONSOR-1"])
        for field in "to", "client":
            unknown = {"do": "account-sponsor", field: "Nobody Ltd", "sure": "yes"}
            self.assertEqual(user.ask("POST", "/my/keys", unknown)[0], 422)
        self.drec("account", "sponsor", "--client", seller[3], *self.initiative)
        self.assertEqual(user.ask("POST", "/my/keys", {"do": "account-sponsor", "to": "A1", "sure": "yes"})[0], 303)
        self.assertEqual(prefilled(), ["", ""])
        self.assertHeld(first)
        # An invoice from the very second of the change may be the former sponsor's.
        changed = datetime.datetime.fromisoformat(self.ask(f"/v1/accounts/{seller[3]}")["sponsorChanged"])
        poll("the next second", lambda: (datetime.datetime.now(datetime.UTC) - changed).total_seconds() >= 1)
        self.drec("sale", "accept", second, *invoice_options("OWN-2"), *seller)
        self.assertEqual(prefilled(), ["Kisumu", "OWN-2"])
        self.drec("sale", "credit", first, "--invoice-number", "C", *seller)
        self.drec("sale", "invoice", first, *invoice_options("OWN-2"), *seller)
        self.assertEqual(self.json("sale", "show", first, *self.buyer)["payment"], "open")

    def test_an_invoice_form_forgets_the_bank_of_a_former_delegate(self):
        seller, _, page = self.shop(sponsor=self.aggregator)
        self.drec("account", "delegation", "set", "A2", "--roles", "trading", *seller)
        first, second = (self.number(*self.order(page, amount)) for amount in (100, 200))
        self.drec("sale", "accept", first, *invoice_options("SPONSOR-1"), *self.aggregator[:2], *seller[2:])
        user = self.user(seller)
        self.assertIn("SPONSOR-1", user.ask("GET", f"/my/sales/{second}")[2])
        self.assertEqual(self.json("sale", "show", first, *self.buyer)["payment"], "open")
        self.drec("account", "delegation", "set", "A2", "--roles", "metering", *seller)
        self.assertHeld(first)
        self.assertNotIn("SPONSOR-1", user.ask("GET", f"/my/sales/{second}")[2])
