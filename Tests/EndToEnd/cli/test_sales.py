"""Sales, the market, oversight and request files, by commands against one node."""

import base64
import datetime
import json
import pathlib
import re

import pytest

from harness.daily_readings import FIRST, reads
from harness.page_text import words
from harness.processes import poll
from harness.running_network import USAGE
from harness.sales import SalesNetwork, invoice_options, pdf


class SaleTests(SalesNetwork):
    def show(self, sale):
        return self.json("sale", "show", sale, *self.buyer)

    def on_ledger(self, sale):
        return self.ask(f"/v1/sales/{self.show(sale)['escrow']}")

    def holdings(self, owner):
        """The active and the listed kWh."""
        lots = self.ask(f"/v1/lots?owner={owner[3]}&limit=200")["items"]
        return tuple(sum(lot["kilowattHours"] for lot in lots if lot["status"] == one) for one in ("active", "listed"))

    def earnings(self, seller):
        rows = self.json("sale", "earnings", *seller)["items"]
        return sorted((row["project"], row["currency"], row["invoiced"], row["received"]) for row in rows)

    def test_a_page_of_a_mixed_pool_is_sold_at_the_negotiated_price(self):
        (_, seller), (_, buyer) = self.register("developer"), self.register("buyer")
        school, _ = self.fleet(seller, {"school": "School", "clinic": "Health Facility"})
        self.submit(seller, reads("school", range(20), 160_000))
        self.submit(seller, reads("clinic", range(5), 160_000))
        self.submit(seller, reads("school", range(20, 35), 153_200))
        self.submit(seller, reads("clinic", range(5, 37), 145_750))
        page = self.publish(seller, [school], name="Kisumu Schools")
        self.await_available(page, 5_498)

        first = self.number(*self.order(page, 5_000, "--price", "22.00", "--currency", "EUR", buyer=buyer))
        offer = self.number("sale", "counter", first, "--price", "24.50", *seller)
        request = self.number("sale", "agree", offer, *buyer)
        self.assertEqual(self.holdings(seller), (10_962, 0))

        sale = self.number("sale", "accept", request, *invoice_options(), *seller)
        ranges = self.ask(f"/v1/sales/{sale}")["ranges"]
        self.assertEqual([one.split("-")[-1] for one in ranges], ["1..3000", "4001..6000"])
        shown = self.json("sale", "show", sale, *buyer)
        self.assertEqual((shown["invoices"][0]["total"], shown["warnings"]), ("122.50", []))
        self.drec("sale", "paid", sale, *buyer)
        self.refused("sale", "deliver", sale, *buyer, says="807")
        self.assertEqual(self.holdings(seller), (5_962, 5_000))
        self.assertEqual(self.earnings(seller), [("Kisumu Schools", "EUR", "122.50", "0.00")])

        self.drec("sale", "deliver", sale, *seller)
        self.assertEqual((self.holdings(seller), self.holdings(buyer)), ((5_962, 0), (5_000, 0)))
        self.assertEqual(self.earnings(seller), [("Kisumu Schools", "EUR", "122.50", "122.50")])
        self.refused("sale", "cancel", sale, *buyer, says="806")
        self.await_available(page, 498)
        self.assertConserved()

    def test_a_bad_request_is_explained_and_not_sent(self):
        _, _, page = self.shop("--minimum-order", "100")
        for options, says in (
            ((100, "--price", "1,000"), "two ways"),
            ((100, "--price", "350.000", "--currency", "IDR"), "350000"),
            ((100, "--currency", "XYZ"), "currency is unknown"),
            ((100, "--currency", "JPY", "--price", "24.50"), "whole number"),
            ((100, "--price=-5"), "--price"),
            ((0,), "--quantity"),
            ((99,), "minimum order is 100"),
            ((1_001,), "available now"),
            ((100, "--country", "IND"), "does not offer"),
        ):
            self.refused(*self.order(page, *options), says=says)

    def test_the_second_buyer_can_be_offered_what_remains(self):
        seller, _, page = self.shop()
        second = self.number(*self.order(page, 600, buyer=self.aggregator))
        first = self.escrow(seller, page, 700)
        self.refused("sale", "accept", first, *invoice_options(), *seller, says="not possible now")
        self.refused("sale", "accept", second, *invoice_options(), *seller, says="Offer 300 kWh")
        offer = self.number("sale", "counter", second, "--quantity", "300", *seller)
        self.drec("sale", "accept", self.number("sale", "agree", offer, *self.aggregator), *invoice_options(), *seller)
        self.assertEqual(self.holdings(seller), (0, 1_000))

    @pytest.mark.slow
    def test_more_than_256_ranges_are_proposed_as_several_sales(self):
        # A large piece is taken first. Ones of equal size are taken from the lowest number.
        for last_gap, advised in (512, {743: 256, 1: 1}), (1_000, {256: 256, 244: 244}):
            seller, _, page = self.shop()
            series = self.ask(f"/v1/lots?owner={seller[3]}")["items"][0]["range"].rsplit("-", 1)[0]
            gaps = (f"{series}-{serial}" for serial in range(2, last_gap + 1, 2))
            self.drec("transfer", *gaps, "--to", "A2", "--yes", *seller)
            self.refused(*self.order(page, sum(advised)), says=("Make several", *(f" {kwh}" for kwh in advised)))
            for amount, ranges in advised.items():
                self.assertEqual(len(self.on_ledger(self.escrow(seller, page, amount))["ranges"]), ranges)

    def test_a_seller_who_cancels_early_is_told_the_date(self):
        seller, _, page = self.shop()
        sale = self.escrow(seller, page, 100, "--payment-days", "7")
        self.refused("sale", "cancel", sale, *seller, says=("807", self.on_ledger(sale)["payBy"][:10]))
        self.drec("sale", "paid", sale, *self.buyer)
        paid = datetime.date.fromisoformat(self.on_ledger(sale)["paid"][:10])
        self.refused("sale", "cancel", sale, *seller, says=("807", str(paid + datetime.timedelta(90))))

    def test_every_view_of_an_escrow_has_the_standing_of_its_drecs(self):
        seller, _, page = self.shop()
        sale = self.escrow(seller, page, 100)
        self.assertIn("100 kWh  EUR 2.45", self.drec("sale", "list", *seller).stdout)
        one = self.on_ledger(sale)
        self.drec("account", "suspend", one["seller"], *self.initiative)
        parts = self.ask(f"/v1/drecs/{one['ranges'][0]}")["standingParts"]
        self.assertEqual(set(parts[0]["notes"]), {"inEscrow", "holderSuspended"})
        [thread] = self.ask(f"/v1/threads?ids={sale}")["items"]
        for view in self.on_ledger(sale), self.ask("/v1/sales")["items"][0], thread["sales"][0]:
            self.assertEqual((view["standing"], view["standingParts"]), ("offered", parts))
        self.drec("sale", "cancel", sale, *self.buyer)
        self.assertIsNone(self.on_ledger(sale)["standing"])

    def test_the_seller_cannot_slip_in_newer_terms_and_confirms_its_own_by_the_sales_number(self):
        seller, _, page = self.shop()
        first = self.number(*self.order(page, 1_000))
        seen, newer = (self.number("sale", "counter", first, "--price", price, *seller) for price in ("25", "99"))
        self.refused("sale", "agree", seen, *self.buyer, says=("newer terms", newer))
        self.refused("sale", "agree", first, *self.buyer, says=("newer terms", newer))
        self.drec("sale", "agree", newer, *self.buyer)
        self.drec("project", "publish", "--project", page, "--price", "500", "--consent", "yes", *seller)
        self.drec("sale", "accept", first, *invoice_options(), *seller)
        self.assertEqual(self.show(first)["invoices"][0]["total"], "99.00")

    def test_a_credit_note_corrects_the_tax_and_a_receipt_counts_as_earnings_before_tax(self):
        seller, _, page = self.shop()
        sale = self.escrow(seller, page, 410, "--tax-rate", "7.5")  # EUR 10.045 before rounding
        self.refused("sale", "invoice", sale, *invoice_options(), *seller, says="nothing to invoice")
        self.drec("sale", "credit", sale, "--invoice-number", "C-1", *seller)
        self.drec("sale", "invoice", sale, *invoice_options(), "--tax-rate", "16", *seller)
        self.refused("sale", "receipt", sale, *self.buyer, says="other party")
        self.drec("sale", "receipt", sale, *seller)
        self.assertEqual(
            [(one["net"], one["tax"], one["total"], one["status"]) for one in self.show(sale)["invoices"]],
            [("10.05", "0.75", "10.80", "cancelled"), ("10.05", "1.61", "11.66", "received")],
        )
        in_yen = self.number(*self.order(page, 500, "--currency", "JPY", "--price", "3001"))
        self.drec("sale", "accept", in_yen, *invoice_options(), *seller)
        self.assertEqual(self.earnings(seller), [("Schools", "EUR", "10.05", "10.05"), ("Schools", "JPY", "1501", "0")])

    def test_a_sale_shows_its_prices_amounts_and_tax_as_they_were_entered(self):
        seller, _, page = self.shop()
        for currency, price, part, stored in ("CAD", "20.00", "1.50", "2000"), ("JPY", "3001", "150", "3001"):
            sale = self.number(*self.order(page, 400, "--currency", currency, "--price", price))
            self.drec("sale", "accept", sale, *invoice_options(), "--tax-rate", "14.98", *seller)
            self.drec("sale", "receipt", sale, "--amount", part, *seller)
            self.drec("sale", "show", sale, *self.buyer, says=(
                f"line.0.price: {price} {currency} per MWh", "taxRate: 14.98 %", f"amount: {part} {currency}"))
            self.assertEqual(self.show(sale)["documents"][0]["fields"]["line.0.price"], stored)

    def test_changed_bank_details_are_pointed_out_even_on_the_next_invoice(self):
        seller, _, page = self.shop()
        self.assertEqual(self.show(self.escrow(seller, page, 10))["warnings"], [])
        for _ in range(2):
            sale = self.number(*self.order(page, 10))
            self.drec("sale", "accept", sale, *invoice_options(bank="Other-999"), *seller)
            self.drec("sale", "show", sale, *self.buyer, says="bank details have changed")

    def test_a_forward_sale_leaves_out_a_device_that_was_suspended_after_the_request(self):
        seller, first, page = self.shop("--future-energy", "yes")
        [second] = self.fleet(seller, {"annex": "School"})
        self.publish(seller, [first, second], "--project", page)
        today = datetime.date.today()
        period = ("--from", str(today), "--through", str(today + datetime.timedelta(90)))
        sale = self.number(*self.order(page, 5_000, *period))
        for device in first, second:
            self.drec("device", "suspend", device, "--reason", "duplicate", *self.initiative)
        self.refused("sale", "accept", sale, *seller, says="No device is left")
        self.drec("device", "reinstate", second, *self.initiative)
        reservation = str(self.show(sale)["reservation"])
        self.refused("reservation", "accept", reservation, *seller, says=f"belongs to sale {sale}")
        ask = ("reservation", "ask", "--devices", f"{first},{second}", "--from", period[1], "--through", period[3])
        plain = str(self.json(*ask, *self.buyer)["entry"])
        self.refused("reservation", "accept", plain, *seller, says=(f"suspended. {first}", f"commit {second}"))
        self.drec("sale", "accept", sale, *seller)
        asked = self.ask(f"/v1/reservations/{reservation}/devices")["items"]
        self.assertEqual([one["device"] for one in asked if one["given"]], [second])

    def test_a_forward_sale_invoices_a_month_and_then_its_late_reading(self):
        seller, device, page = self.shop("--future-energy", "yes")
        today = datetime.date.today()
        start = (today - datetime.timedelta(45)).replace(day=1)
        period = ("--from", str(start), "--through", str(today + datetime.timedelta(90)))
        sale, day = self.number(*self.order(page, 5_000, *period)), (start - FIRST).days
        self.drec("sale", "accept", sale, *seller)
        self.submit(seller, reads("roof", range(day + 1, day + 15), 100_900))  # 1,412,600 Wh
        self.drec("sale", "invoice", sale, *invoice_options(), *seller)
        self.refused("sale", "invoice", sale, *invoice_options(), *seller, says="nothing to invoice")
        self.submit(seller, reads("roof", [day], 100_000))
        self.drec("device", "suspend", device, "--reason", "false-data", *self.initiative)
        self.refused("sale", "invoice", sale, *invoice_options(), *seller, says="nothing to invoice")
        self.drec("device", "reinstate", device, *self.initiative)
        self.drec("sale", "invoice", sale, *invoice_options(), *seller)
        shown = self.show(sale)
        self.assertEqual(([one["total"] for one in shown["invoices"]], shown["warnings"]), (["34.61", "2.45"], []))
        self.assertEqual(self.holdings(seller), (1_000, 0))

    def test_the_initiative_sees_the_terms_only_in_a_dispute_and_delivers_for_a_suspended_seller(self):
        seller, _, page = self.shop()
        sale, record = self.escrow(seller, page, 100), pdf()
        self.drec("sale", "paid", sale, *self.buyer)
        self.refused("sale", "show", sale, *self.initiative, says="not authorised")
        attachment = self.file("bank.pdf", record)
        case = self.number("sale", "dispute", sale, "--note", "Undelivered", "--file", attachment, *self.buyer)
        self.drec("document", "show", case, "--save", self.path("dispute"), *self.initiative)
        bank, enclosure = (file.read_bytes() for file in sorted(pathlib.Path(self.path("dispute")).iterdir()))
        self.assertEqual(bank, record)
        self.assertIn(b"KCB-1234", enclosure)
        self.drec("account", "suspend", seller[3], "--reason", "under-investigation", *self.initiative)
        self.refused("sale", "deliver", sale, *self.initiative, says="doubted")
        self.drec("account", "approve", seller[3], *self.initiative)
        self.drec("account", "suspend", seller[3], "--reason", "key-compromised", *self.initiative)
        self.drec("sale", "deliver", sale, *self.initiative)
        self.assertEqual((self.show(sale)["stage"], self.holdings(seller)), ("delivered", (900, 0)))

    def test_readings_under_escrow_can_be_withdrawn_only_after_a_cancellation(self):
        seller, _, page = self.shop()
        entry = self.ask(f"/v1/lots?owner={seller[3]}")["items"][0]["entry"]
        withdraw = ("readings", "withdraw", str(entry), "--yes", *seller)
        sale = self.escrow(seller, page, 100)
        self.refused(*withdraw, says="505")
        self.drec("sale", "cancel", sale, *self.buyer)
        self.drec(*withdraw)
        self.await_available(page, 0)
        self.assertEqual([row for row in self.earnings(seller) if row[2] != "0.00"], [])


class MarketTests(SalesNetwork):
    def search(self, seller, *filters):
        """The available kWh of a seller's matching pages, by name."""
        lines = self.drec("project", "search", "--seller", seller[3], *filters, "--json").stdout.splitlines()
        return {page["name"]: page["availableKilowattHours"] for page in map(json.loads, lines)}

    def text(self, path):
        return words(self.network.get(path)[1].decode())

    def test_the_market_and_the_selection_filter_by_several_values(self):
        account, seller = self.register("developer")
        school, clinic = self.fleet(seller, {"school": "School", "clinic": "Health Facility"})
        [home] = self.fleet(seller, {"home": "Residential"}, "UGA")
        [college] = self.fleet(seller, {"college": "School"}, "IND")
        energies = {"school": 10_000, "clinic": 20_000, "home": 40_000, "college": 80_000}
        self.submit(seller, [reads(name, [0], energy)[0] for name, energy in energies.items()])
        mixed = self.publish(seller, [school, clinic], "--goals", "3,4", name="Kisumu")
        self.publish(seller, [home], "--story", "Light for the Café by the lake", name="Jinja")
        self.await_available(self.publish(seller, [college], "--future-energy", "yes", name="Nagpur"), 80)
        for filters, expected in (
            (("--country", "KEN,IND"), {"Kisumu": 30, "Nagpur": 80}),
            (("--region", "east-africa"), {"Kisumu": 30, "Jinja": 40}),
            (("--region", "east-africa,south-asia", "--off-taker", "school"), {"Kisumu": 10, "Nagpur": 80}),
            (("--off-taker", "health-facility,residential"), {"Kisumu": 20, "Jinja": 40}),
            (("--text", "LAKE cafe"), {"Jinja": 40}),
            (("--goals", "4", "--vintage", "2022,2023"), {"Kisumu": 30}),
            (("--future-energy", "true"), {"Nagpur": 80}),
            (("--reviewed", "true"), {}),
            (("--on-grid", "true"), {}),
        ):
            self.assertEqual(self.search(seller, *filters), expected, filters)
        for query, expected in (
            ("country=KEN,IND&offTaker=school", [school, college]),
            ("region=east-africa&offTaker=school,residential", [school, home]),
            (f"page={mixed}&offTaker=school", [school]),
            ("reviewed=true", []),
        ):
            self.assertEqual(self.ask(f"/v1/selection?owner={account}&{query}")["devices"], ", ".join(expected), query)
        for path in "/v1/market?region=atlantis", "/v1/selection?country=KEN,Atlantis":
            self.assertEqual(self.network.get(path)[0], 400, path)

    def test_an_import_groups_its_rows_so_that_each_page_gets_one_range(self):
        account, seller = self.register("developer")
        devices = self.fleet(seller, dict.fromkeys("abcdef", "School"))
        pages = [self.publish(seller, devices[start::2], name=f"Half {start}") for start in (0, 1)]
        self.submit(seller, [reads(name, [day], 50_000)[0] for day in range(3) for name in "abcdef"])
        for page in pages:
            self.await_available(page, 450)
            ranges = self.ask(f"/v1/accounts/{account}/supply?page={page}")["ranges"]
            self.assertEqual(len(ranges), 1, ranges)

    def test_a_suspended_device_gains_and_offers_no_energy_until_it_is_reinstated(self):
        seller, device, page = self.shop(sponsor=self.aggregator)
        self.drec("device", "suspend", device, "--reason", "false-data", *self.initiative)
        reading = reads("roof", [10], 100_000)
        self.assertEqual(self.submit(seller, reading, code=1)["refused"][0]["refusal"], 808)
        self.await_available(page, 0)
        self.assertEqual(self.search(seller), {"Schools": 0})
        self.refused(*self.order(page, 10), says="--project")
        self.refused("device", "reinstate", device, *self.aggregator, says="initiative")
        transfer = ("transfer", "10kWh", "--to", "A3", "--yes", *seller)
        self.refused(*transfer, says="1000 kWh more are doubted")
        self.drec("device", "reinstate", device, *self.initiative)
        self.drec(*transfer)
        self.submit(seller, reading)
        self.await_available(page, 1_090)

    def test_public_pages_lead_with_the_suspension_of_a_device_or_its_producer(self):
        seller, device, _ = self.shop()
        lot = self.ask(f"/v1/lots?owner={seller[3]}")["items"][0]["range"]
        claim = ("--beneficiary", "Acme", "--location", "KEN", "--purpose", "Scope 2", "--year", "2023", "--yes")
        statement = self.json("redeem", "10kWh", *claim, *seller)["entry"]
        for kind, subject, lift in ("device", device, "reinstate"), ("account", seller[3], "approve"):
            self.drec(kind, "suspend", subject, "--reason", "false-data", *self.initiative)
            paths = f"/devices/{device}", f"/drecs/{lot}", f"/redemptions/{statement}"
            for path in paths:
                self.assertIn("suspended", self.text(path)[:100], (kind, path))
            self.assertIn("False data", self.text(paths[0]))
            self.drec(kind, lift, subject, *self.initiative)
            for path in paths:
                self.assertNotIn("suspended", self.text(path))

    def test_a_review_lapses_when_its_reviewer_is_suspended_or_the_device_grows(self):
        seller, device, _ = self.shop()
        account, auditor = self.register("auditor")
        deed = "ownership=" + self.file("deed.pdf", pdf())
        send = ("document", "send", "--subject", "Papers", "--devices", device, "--file", deed, *seller)
        self.refused(*send, "--to", "A3", says="independent reviewer")
        papers = self.number(*send, "--to", account)
        for command, is_reviewed in (
            (("review", "approve", papers, *auditor), True),
            (("account", "suspend", account, "--reason", "other", *self.initiative), False),
            (("account", "approve", account, *self.initiative), True),
            (("device", "update", device, "--capacity-kw", "240", *seller), False),
        ):
            self.drec(*command)
            self.assertEqual("approved the device’s papers" in self.text(f"/devices/{device}"), is_reviewed, command)
            market = f"/v1/market?reviewed=true&seller={seller[3]}"
            poll(command, lambda path=market, wanted=is_reviewed: bool(self.ask(path)["items"]) == wanted)
        self.refused("review", "approve", papers, *auditor, says="803")


class KeyTests(SalesNetwork):
    def request(self, name, *options):
        """Returns the text of a request file, by default for a new buyer, and its fingerprint."""
        options = options or ("--to", "A1", "--kind", "buyer", "--name", name, "--country", "DEU")
        file = pathlib.Path(self.path(f"{name}.json"))
        said = self.drec("account", "request", *options, "--new-key", self.path(f"{name}.key"), "--out", file).stdout
        return file.read_text("utf-8"), said.rsplit(": ", 1)[1].strip()

    def admit(self, text, signer, encoding="utf-8"):
        """The arguments that admit a request."""
        return "account", "admit", self.file("received.json", text.encode(encoding)), "--yes", *signer

    def public_key(self, name):
        return self.json("key", "new", self.path(name))["publicKey"]

    def test_a_request_file_survives_other_encodings_and_line_ends(self):
        for encoding in "utf-8", "utf-16-le", "utf-16-be":
            text, fingerprint = self.request(f"Müller {encoding}")
            saved = "\ufeff" + json.dumps(json.loads(text), indent=2, ensure_ascii=False).replace("\n", "\r\n")
            self.drec(*self.admit(saved, self.initiative, encoding), says=(fingerprint, f"Müller {encoding}"))

    def test_an_edited_misdirected_or_used_request_file_is_refused(self):
        text, _ = self.request("North")
        self.refused(*self.admit(text.replace("North", "South"), self.initiative), says="810")
        self.refused(*self.admit(text.replace("BUYER", "AUDITOR"), self.initiative), says="810")
        self.refused(*self.admit(text[:-20], self.initiative), says="not a request file")
        self.refused(*self.admit(text, self.aggregator), says="addressed to A1")
        self.drec(*self.admit(text, self.initiative))
        self.refused(*self.admit(text, self.initiative), says="key")

    def test_a_request_file_adds_a_key_without_containing_its_secret(self):
        public = self.public_key("trader.key")
        text, _ = self.request("trader", "--to", "A3", "--roles", "trading")
        [secret] = set(re.findall("[0-9a-f]{64}", pathlib.Path(self.path("trader.key")).read_text())) - {public}
        for form in secret, base64.b64encode(bytes.fromhex(secret)).decode()[:40]:
            self.assertNotIn(form, text)
        self.drec(*self.admit(text, self.buyer), says="Roles: trading\n")
        self.assertIn(public, self.ask("/v1/accounts/A3")["keys"])

    def test_a_public_key_is_not_taken_for_the_name_of_a_new_key_file(self):
        public, out = self.public_key("other.key"), pathlib.Path(self.path("unwritten.json"))
        self.addCleanup(pathlib.Path(public).unlink, missing_ok=True)
        new = ("--kind", "buyer", "--name", "West", "--country", "DEU", "--new-key", public)
        for command in ("request", "--to", "A1", "--out", out), ("register", *self.initiative):
            self.refused("account", *command, *new, code=USAGE, says="public key")
            self.assertFalse(pathlib.Path(public).exists() or out.exists())

    def test_a_sponsor_needs_permission_to_recover_and_can_be_vetoed(self):
        public = self.public_key("sheet.key")
        propose = ("account", "recover", "--owner", "A4", "--takeover-key", public, *self.aggregator)
        self.refused(*propose, says="809")
        self.drec("account", "recover", "--allow-recovery", "yes", *self.developer)
        entry = self.ask(f"/v1/entries/{self.number(*propose)}")
        due = datetime.date.fromisoformat(entry["time"][:10]) + datetime.timedelta(14)
        self.drec("account", "show", "A4", "--json", says=(public, str(due)))
        self.assertIn(f"{due.day} {due:%b}", words(self.network.get("/accounts/A4")[1].decode()))
        sheet = ("--key", self.path("sheet.key"), "--account", "A4")
        self.refused("account", "take-over", "--new-key", self.path("early.key"), *sheet, says="key")
        self.drec("account", "veto", *self.developer)
        self.assertNotIn(public, json.dumps(self.ask("/v1/accounts/A4")))
        self.refused(*propose, says="809")
        self.drec("account", "recover", "--takeover-key", public, *self.developer)
