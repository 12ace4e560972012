"""No number from outside ends a node or causes an internal error.

Fields and parameters come from the pages, the OpenAPI documents, genuine documents and the sources, so new ones are
tried without a change here. Samples only help a request to get past its other checks.
"""

import datetime
import json
import re
import time
import urllib.parse

import pytest

from harness.document_author import DocumentAuthor
from harness.far_inputs import DIGEST, DIGITS, FAR, PageParser, far_texts, far_values, in_sources, with_query
from harness.far_network import ACCOUNTS, SOON, TODAY, FarNetwork
from harness.inboxes import payment
from harness.platform_client import day, multipart, platform_id, roof
from harness.portal_client import Client

#: Values for the empty controls of forms, by name.
SAMPLES = {
    "to": "A3", "recipient": "A3", "beneficiary": "Acme", "location": "KEN", "country": "KEN", "period": "2023",
    "currency": "EUR", "device": "east", "devices": "D1,D3", "until": SOON, "lastDay": SOON, "sure": "yes",
}
#: Forms that end access, or make the portal call another server.
AVOIDED = re.compile(r"/my/(leave|webhooks)")


class FarNumberTests(FarNetwork):
    def operations(self, port, method):
        paths = json.loads(Client(port).ask("GET", "/openapi.json")[2])["paths"]
        return [(path, methods[method]) for path, methods in paths.items() if method in methods]

    @pytest.mark.slow
    def test_parameters_of_described_routes(self):
        ids = ("A4", "D1", "DREC101-2023-1..2", "P101", f"EAC{self.records['project']}-2023-1..2", "1", "0/000.p/1",
               *(self.records[name] for name in ("page", "reservation", "evidence", "sale")))
        routes = dict(self.operations(self.network.member, "get") + self.operations(self.port, "get"))
        del routes["/v1/events"]
        for route, operation in routes.items():
            def ask(path):
                if "{account}" in route or "/jobs/" in route:
                    return self.call("developer", "GET", path)[0]
                return self.send(Client(self.network.member), "GET", path)[0]

            paths = [re.sub(r"\{\w+\}", one, route.replace("{account}", "A4")) for one in ids]
            path = next((path for path in dict.fromkeys(paths) if ask(path) == 200), paths[-1])
            for far in far_texts(path) if "{" in route else []:
                ask(far)
            for parameter in operation.get("parameters", []):
                example = parameter["schema"].get("examples", [""])[0]
                if parameter["in"] == "query" and "enum" not in parameter["schema"] and not DIGEST.search(example):
                    for far in far_texts(example):
                        ask(with_query(path, {parameter["name"]: far}))
        self.assertGreater(self.statuses[200], 100)

    def test_bodies_and_headers_of_member_routes(self):
        client = Client(self.network.member)
        schemas = json.loads(client.ask("GET", "/openapi.json")[2])["components"]["schemas"]
        author = DocumentAuthor(self.network.member, self.path("developer.key"), "A4")

        def sample(schema):
            schema = schemas[schema["$ref"].split("/")[-1]] if "$ref" in schema else schema
            if "properties" in schema:
                return {name: sample(schema["properties"][name]) for name in schema.get("required", [])}
            if "items" in schema:
                return [sample(schema["items"])]
            return 1 if "integer" in schema.get("type", "") else schema.get("examples", [""])[0]

        for route, operation in self.operations(self.network.member, "post"):
            body = sample(operation["requestBody"]["content"]["application/json"]["schema"])
            for far in far_values(body):
                self.send(client, "POST", route, body=json.dumps(far), headers={"Content-Type": "application/json"})
        file = "0f" * 32
        commitment = author.upload("case", {"file.0": f"{file};1;;a.pdf"})
        for number in FAR:
            for seconds, offset in (None, number), (number, 0):
                signed = {"Authorization": author.authorization("document-upload", commitment, seconds),
                          "Content-Type": "application/octet-stream", "Prefer": f"wait={number}"}
                self.send(client, "PUT", f"/v1/files/{file}?author=A4&commitment={commitment.hex()}&offset={offset}",
                          body=b"x", headers=signed)
        self.assertGreater(self.statuses[200], 0)

    def samples(self):
        """For each route of a token, its user and a function that prepares a valid request."""
        def sale(number, **more):
            return lambda: {"sale": number() if callable(number) else number, **more}

        def received():
            number = self.escrowed()
            self.perform("developer", "sale-receipt", sale=number)
            return number

        def claim():
            return {"kilowattHours": "1", "beneficiary": "Acme", "location": "KEN", "purpose": "Use", "period": "2023"}

        records = self.records
        return {
            "sale-request": ("buyer", self.wish),
            "sale-counter": ("developer", sale(records["request"], price="25")),
            "sale-accept": ("developer", lambda: {"sale": self.requested(), **self.invoice()}),
            "sale-credit": ("developer", lambda: {"sale": self.escrowed(), "invoiceNumber": f"C{next(self.numbers)}"}),
            "sale-receipt": ("developer", sale(self.escrowed)),
            "sale-refund": ("developer", sale(received, amount="0.01")),
            "sale-deliver": ("developer", sale(self.escrowed, note="Done")),
            "sale-cancel": ("buyer", sale(self.escrowed, note="Sorry")),
            "sale-message": ("buyer", sale(records["sale"], note="Thanks")),
            "page-publish": ("developer", lambda: {"name": "Shed", "devices": "D2", "currency": "EUR",
                                                   "consent": "yes"}),
            "document-send": ("developer", self.papers),
            "transfers": ("developer", lambda: {"to": "A3", "kilowattHours": "1"}),
            "redemptions": ("buyer", claim),
            "reservations": ("buyer", lambda: {"kilowattHours": "1", "country": "KEN", "from": str(TODAY), "to": SOON}),
        }

    @pytest.mark.slow
    def test_fields_of_token_routes(self):
        samples = self.samples()
        schemas = json.loads(Client(self.port).ask("GET", "/openapi.json")[2])["components"]["schemas"]
        for route, operation in self.operations(self.port, "post"):
            content = operation.get("requestBody", {}).get("content", {})
            if "{account}" not in route or "text/csv" in content or "claim-" in route:
                continue
            step = route.split("/")[-1]
            user, prepare = samples.pop(step, ("developer", None))
            path = route.replace("{account}", ACCOUNTS[user])
            schema = content["application/json"]["schema"]
            schema = schemas[schema["$ref"].split("/")[-1]] if "$ref" in schema else schema
            valid = prepare() if prepare else {}
            for name, described in schema["properties"].items():
                def attempt(far):
                    status = self.call(user, "POST", path, {**valid, name: far})[0]
                    if status in (200, 201) and prepare:
                        valid.update(prepare())
                    return status in (400, 422)

                example = re.search(r"such as ([AD]\d[^ ]*\d(, D\d+)?)", described.get("description", ""))
                self.try_field(example[1] if example else "", attempt)
            if prepare:
                self.perform(user, step, **valid)
        self.assertEqual(samples, {})
        self.await_notices()

    @pytest.mark.slow
    def test_cells_and_options_of_uploads(self):
        def table(row):
            lines = [row.keys(), *(far.values() for far in far_values(row))]
            return "".join(",".join(map(str, line)) + "\n" for line in lines)

        reading = {"device": "shed", "start": "2023-08-01", "end": "2023-08-02", "wh": 1}
        device = {"externalId": "far", "latitude": 1, "longitude": 36, "countryCode": "KEN", "capacity": 5,
                  "commissioningDate": "2021-03-01", "energyStorageCapacity": 1, "deviceTypeCode": "TC120"}
        for route, row in ("readings", reading), ("devices", device):
            self.assertIn(self.call("developer", "POST", f"/v1/acting/A4/{route}", table(row), "text/csv")[0],
                          (200, 202))
        claim = {"beneficiary": "Acme", "year": "2023", "country": "KEN"}

        def plan(kilowatt_hours=3, **changes):
            files = {"consumption": f"site,start,end,kwh\nOffice,2023-07-01,2023-07-02,{kilowatt_hours}\n"}
            return self.call("buyer", "POST", "/v1/acting/A3/claim-plan", multipart({**claim, **changes}, files),
                             "multipart/form-data; boundary=b")

        self.assertIn(plan()[0], (200, 202))
        # Each of these requests starts a process that reads the file, so options with words are left out.
        for number in FAR:
            self.call("developer", "POST", f"/v1/acting/A4/readings?interval={number}",
                      "device,time,wh\nshed,2023-08-05T00:00:00Z,1\n", "text/csv")
            plan(number)
            for name in ("year", "contribute", "interval"):
                plan(**{name: number})

    @pytest.mark.slow
    def test_routes_of_the_platform_api(self):
        device = platform_id("D2")
        reading = {"starttimestamp": day(0), "endtimestamp": day(1), "value": 1}
        bodies = {
            ("post", "device"): roof("far", energyStorageCapacity=1, organizationId=platform_id("A4")),
            ("patch", "device/*"): {"capacity": 50, "latitude": -1, "energyStorageCapacity": 1},
            ("post", "meter-reads/new/*"): {"type": "History", "unit": "Wh", "reads": [reading]},
            ("post", "buyer-reservation"): {
                "name": "Green", "deviceIds": [device], "reservationStartDate": day(0),
                "reservationEndDate": f"{SOON}T00:00:00.000Z", "reservationExpiryDate": f"{SOON}T00:00:00.000Z",
                "targetCapacityInMegaWattHour": 1},
        }
        names = in_sources(r'query(?:\[|\.\w+\()"(\w+)"') + ["organizationId", "start", "end"]
        for method, route in in_sources(r'Self\(\.(get|post|patch|delete), "([^"]+)"'):
            user = "buyer" if "reservation" in route else "developer"
            own = str(platform_id(f"#{self.records['reservation']}")) if re.match("buyer|cert", route) else "shed"
            path = "/api/" + route.replace("*", own)
            for number in FAR if "*" in route else []:
                self.call(user, method.upper(), "/api/" + route.replace("*", str(number)), {})
            if method == "get":
                self.try_parameters(lambda url: self.call(user, "GET", url)[0], path, names)
            if body := bodies.pop((method, route), None):
                for far in far_values(body):
                    self.call(user, method.upper(), path, far)
                # A far number may have made the same record already.
                self.assertIn(self.call(user, method.upper(), path, body)[0], (200, 201, 409))
        self.assertEqual(bodies, {})

    def test_writes_to_inboxes(self):
        user, now = self.users["developer"], int(time.time())

        def inbox(kind):
            form = {"vendor": f"inbox:{kind}", "name": kind, "days": 7, "unclaimed": "yes", "from": "2024-01-01"}
            url = user.ask("POST", "/my/sources", form)[1]
            secret = re.search(r"drecin_\w+", user.ask("GET", url)[2]).group()
            return url.partition("?")[0], {"Authorization": f"Bearer {secret}"}

        def write(path, body, headers):
            return self.send(Client(self.port), "POST", path, body=body, headers=headers)[0]

        page, headers = inbox("counters")
        self.assertEqual(write("/write?precision=s", f"meter total=5 {now - 9_000}", headers), 204)
        series = user.ask("GET", f"{page}/link?table=sites")[2].splitlines()[1].split(",")[0]
        self.assertEqual(user.upload(f"site,device\n{series},west\n", f"{page}/link", do="all", zone="UTC",
                                     scale="1 kWh", **{"from": str(TODAY)})[0], 303)
        for step, number in enumerate(FAR):
            for offset, suffix in enumerate(("", "i", "u")):
                write("/write?precision=s", f"meter total={number}{suffix} {now - 8_000 + 10 * step + offset}", headers)
            for precision in ("ns", "u", "ms", "s", "m", "h", number):
                write(f"/write?precision={precision}", f"meter total=6 {number}", headers)
        payments, headers = inbox("payments")
        for number in FAR:
            self.send(user, "POST", "/my/sources", values={"vendor": "inbox:payments", "name": "Far", "days": number})
        row = payment(1, "west", TODAY, days_active=7)
        self.assertEqual(write("/v1/in/payments_ts", json.dumps({"data": [row, *far_values(row)]}), headers), 201)
        for url in (page, f"{page}/link", f"{page}/review", payments):
            self.assertLess(self.send(user, "GET", url)[0], 400)

    @pytest.mark.slow
    def test_numbers_inside_documents(self):
        sale, request = self.escrowed(), self.requested()
        self.perform("developer", "sale-counter", sale=request, price="25")
        # No money arrives before its sale, whose days are those of the seller in Kenya.
        today = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=3))).date()
        self.perform("developer", "sale-receipt", sale=sale, amount="0.02", day=str(today))
        self.perform("developer", "sale-receipt", sale=sale)
        self.perform("developer", "sale-refund", sale=sale, amount="0.01")
        self.perform("developer", "sale-credit", sale=sale, invoiceNumber="Discount", amount="0.01")
        self.perform("developer", "sale-credit", sale=sale, invoiceNumber="Credit")
        case = self.send_dispute(sale)
        forward = self.records["forward"]
        self.perform("developer", "sale-accept", sale=forward, afterDeposit="yes")
        self.perform("developer", "sale-invoice", sale=forward, deposit="1", **self.invoice())
        # The copies of a page take its devices, so it must not be the one that sells.
        page = self.perform("developer", "page-publish", name="Shed", devices="D2,D4", price="24", currency="EUR",
                            goals="4,7", peopleServed="300", minimumOrder="1", consent="yes")
        genuine = [self.document(number) for number in (page, self.records["papers"], case)]
        genuine += self.report(sale)["documents"] + self.report(forward)["documents"]
        genuine += self.report(request)["documents"][1:]
        self.assertEqual({one["kind"] for one in genuine}, {"page", "evidence", "case", "request", "message"})
        tried = set()
        for document in genuine:
            self.try_document(document, tried)
        self.await_notices()
        for name, client in self.users.items():
            for path in ("", "/sales", "/earnings", "/market", "/cases", "/papers", "/reviews", "/notifications"):
                self.assertLess(self.send(client, "GET", f"/my{path}")[0], 500, (name, path))
        for command in (("sale", "list"), ("sale", "earnings")):
            self.drec(*command, *self.developer)
        self.drec("project", "search")

    def send_dispute(self, sale):
        page = self.users["buyer"].ask("POST", f"/my/sales/{sale}", {
            "do": "sale-dispute", "sale": sale, "note": "Late", "sure": "yes"})
        self.assertLess(page[0], 400)
        return self.report(sale)["documents"][-1]["fields"]["case"]

    def document(self, number):
        return self.json("document", "show", number, *self.developer)

    def try_document(self, document, tried):
        """Its author sends it again with each far number, and its readers open what arrives."""
        kind, fields = document["kind"], document["fields"]
        for index, file in enumerate(document["files"]):
            fields[f"file.{index}"] = f"{file['sha256']};{file['bytes']};{file['slot']};{file['name']}"
        names = [name for name, value in fields.items() if DIGITS.search(value) and not name.startswith("file.")
                 and (kind, fields.get("type"), name) not in tried]
        tried.update((kind, fields.get("type"), name) for name in names)
        copies = [{**fields, name: far} for name in names for far in far_texts(fields[name])]
        copies += [{**fields, "file.0": f"{'0f' * 32};{number};;a.pdf"} for number in FAR if document["files"]]
        name = next(name for name, account in ACCOUNTS.items() if account == document["author"])
        author = DocumentAuthor(self.network.member, self.path(f"{name}.key"), document["author"])
        if kind != "message":
            for number, _ in author.send(kind, copies, document["readers"]):
                self.read(kind, number)
            return
        thread = self.ask(f"/v1/documents/{document['number']}")["thread"]
        # A later counter-offer hides the earlier ones, while all other messages count.
        for batch in [[copy] for copy in copies] if fields["type"] == "counter" else [copies]:
            sent = author.send(kind, batch, document["readers"], thread)
            page = self.send(self.users["buyer"], "GET", f"/my/sales/{thread}")[1]
            for number, copy in sent:
                # The page links to the valid invoices. Those that differ only in a name are alike.
                if f'/my/invoices/{number}"' in page and copy["number"] == fields["number"]:
                    self.send(self.users["buyer"], "GET", f"/my/invoices/{number}")
        self.read("request", thread)

    def read(self, kind, number):
        if kind == "page":
            self.send(Client(self.port), "GET", f"/pages/{number}")
        user, path = {"page": ("developer", "projects"), "evidence": ("auditor", "papers"),
                      "case": ("initiative", "cases"), "request": ("developer", "sales")}[kind]
        self.send(self.users[user], "GET", f"/my/{path}/{number}")
        if kind == "request":
            self.call("developer", "POST", "/v1/acting/A4/sale-accept", {"sale": number, **self.invoice()})
        if kind == "evidence":
            self.send(self.users[user], "POST", f"/my/papers/{number}",
                      values={"do": "document-approve", "document": number, "sure": "yes"})


@pytest.mark.large
class FarPageTests(FarNetwork):
    """Has a network of its own, because the forms change its records."""

    def test_links_and_forms_of_pages(self):
        names = in_sources(r'(?:values|query|form)(?:\[|\.filled\(|\.all\()"(\w+)"')
        shapes, tried, forms = set(), set(), {}
        # A buyer and a seller see different forms at the same addresses.
        visits = [(self.users["buyer"], "/my", set()), (self.users["developer"], "/my", shapes)]
        visits += [(client, "/my", shapes) for client in self.users.values()]
        for client, start, visited in [*visits, (Client(self.port), "/", shapes)]:
            for url, page in list(self.crawl(client, start, visited)):
                # Public pages refuse the parameters that they do not know.
                self.try_link(client, url, names if start == "/my" else ["after", "before"], tried)
                for form in page.forms:
                    forms.setdefault(form.shape, (client, form))
        pending = list(forms.values())
        while pending:
            client, form = pending.pop(0)
            is_vendor = form.action == "/my/sources" and not form.values.get("vendor", "").startswith("inbox:")
            if AVOIDED.match(form.action) or is_vendor or "password" in form.types.values():
                continue
            for following in self.try_form(client, form):
                if following.shape not in forms:
                    forms[following.shape] = client, following
                    pending.append((client, following))
        self.assertLessEqual({"/my/certificates/sign", "/my/papers", "/my/market"}, {shape[1] for shape in forms})
        self.await_notices()

    def try_link(self, client, url, names, tried):
        def ask(far):
            return self.send(client, "GET", far)[0]

        path, _, query = url.partition("?")
        if DIGITS.sub("", path) not in tried:
            tried.add(DIGITS.sub("", path))
            for far in far_texts(path) if DIGITS.search(path) else []:
                ask(far)
            self.try_parameters(ask, path, names)
        if DIGITS.sub("", url) + "?" not in tried:
            tried.add(DIGITS.sub("", url) + "?")
            for far in far_values(dict(urllib.parse.parse_qsl(query))):
                ask(with_query(path, far))

    def try_form(self, client, form):
        """Returns the forms to which it leads if it only previews a step."""
        values = {"sure": "yes", **(form.buttons[0] if form.buttons else {})}
        for name, value in form.values.items():
            if not value and (name in form.required or name == "amount"):
                value = SAMPLES.get(name, str(TODAY) if form.types[name] == "date" else "1")
            # Without its number and its owner's mark, a form can be sent again.
            if form.types[name] != "file" and not (name in ("number", "for") and DIGEST.search(value)):
                values[name] = value
        preview = self.send_form(client, form, values)[1] if form.action.endswith("/review") else ""
        for name in form.numeric_names:
            def attempt(far):
                page = self.send_form(client, form, {**values, name: far})[1]
                return f'{name}-problem"' in page

            self.try_field(values[name] or (str(TODAY) if form.types[name] == "date" else ""), attempt)
        return PageParser(form.action, preview).forms
