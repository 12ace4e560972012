"""The token routes, used through a client that is generated from the portal's OpenAPI document."""

import importlib
import io
import json
import pkgutil
import re
import time

import openapi_spec_validator

import pytest
from harness import generated_client, processes
from harness.portal_client import Client, PortalNetwork


class TokenClient(PortalNetwork):
    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.document = json.loads(cls.network.get("/openapi.json", cls.port)[1])
        cls.package, cls.output = generated_client.generate(cls.document, cls.folder, "token_client")
        cls.models = importlib.import_module("token_client.models")

    def sign_up(self, login, roles="most", kind="developer"):
        """Creates an account, and makes `call` use its token."""
        account, signer = self.register(kind)
        self.use(self.member(login, signer).token(roles=roles))
        return account

    def use(self, token):
        self.client = self.enterContext(self.package.AuthenticatedClient(
            base_url=self.home, token=token, httpx_args={"event_hooks": {"response": [self.check]}}))

    def check(self, response):
        Client.check(self.port, response.request.method, response.url.path, response.status_code,
                     response.headers["Content-Type"], response.read())

    def call(self, name, *arguments, status=(200,), **options):
        """The parsed response, which must match its schema."""
        operation = importlib.import_module(f"token_client.api.tokens.{name}")
        response = operation.sync_detailed(*arguments, client=self.client, **options)
        self.assertIn(response.status_code, status, response.content)
        return response.parsed

    def upload(self, name, account, body, **options):
        number = self.call(name, account, body=body, status=(200, 202), **options).id
        return processes.poll(
            f"the end of job {number}",
            lambda: (job := self.call("get_job", number, status=(200, 202))).state != "working" and job)

    def add_device(self, account, name, capacity):
        row = self.models.DeviceRow(
            external_id=name, latitude=-1.2, longitude=36.8, country_code="KEN", capacity=capacity,
            commissioning_date="2020-01-01", device_description="Rooftop Solar", off_taker="School")
        self.assertEqual(self.upload("register_devices", account, self.models.DeviceTable([row])).recorded, 1)

    @pytest.mark.slow
    def test_only_the_portal_describes_token_routes(self):
        openapi_spec_validator.validate(self.document)
        self.assertNotIn("WARNING", self.output)
        self.assertEqual(self.document["components"]["securitySchemes"]["token"]["scheme"], "bearer")
        public = json.loads(self.network.get("/openapi.json", self.network.public)[1])
        added = [item for path, item in self.document["paths"].items() if path not in public["paths"]]
        self.assertEqual([one["security"] for item in added for one in item.values()], [[{"token": []}]] * 73)

    def objects(self, schema, place):
        """Every object in a schema, with its place."""
        if "$ref" in schema:
            place = schema["$ref"].split("/")[-1]
            schema = self.document["components"]["schemas"][place]
        self.assertTrue(schema.keys() & {"type", "anyOf"}, f"{place} has no type")
        if schema.get("type") == "object":
            yield place, schema
        for name, member in schema.get("properties", {}).items():
            yield from self.objects(member, f"{place}.{name}")
        for part in schema.get("items"), schema.get("additionalProperties"), *schema.get("anyOf", []):
            if isinstance(part, dict):
                yield from self.objects(part, f"{place}[]")

    def token_operations(self):
        operations = [operation for item in self.document["paths"].values() for operation in item.values()]
        return {one["operationId"]: one for one in operations if one.get("security") == [{"token": []}]}

    def test_every_object_of_a_token_route_has_its_members(self):
        vague = set()
        for name, operation in self.token_operations().items():
            bodies = {"request": operation.get("requestBody", {}), **operation["responses"]}
            for status, body in bodies.items():
                for content in body.get("content", {}).values():
                    for place, schema in self.objects(content["schema"], f"{name} {status}"):
                        others = schema.get("additionalProperties", True)
                        # Tables take further columns, and problems have further members by RFC 9457.
                        may_have_more = "properties" in schema and not status.startswith("2")
                        if others is True and not may_have_more:
                            vague.add(place)
        self.assertEqual(vague, set())

    def test_the_poll_of_a_slow_request_describes_the_responses_of_all_such_routes(self):
        def schemas(operation, status):
            return set(re.findall(r"schemas/(\w+)", json.dumps(operation["responses"].get(status))))

        operations = self.token_operations()
        slow = [one for one in operations.values() if any(field["name"] == "Prefer" for field in one["parameters"])]
        for status in "200", "202":
            expected = set().union(*(schemas(one, status) for one in slow))
            self.assertEqual(schemas(operations["getRequest"], status), expected)

    def test_every_name_in_a_request_can_be_written_in_camel_case(self):
        for name, operation in self.token_operations().items():
            names = {one["name"] for one in operation["parameters"] if one["in"] == "query"}
            for content in operation.get("requestBody", {}).get("content", {}).values():
                for _, schema in self.objects(content["schema"], name):
                    names.update(schema.get("properties", {}))
            camel_case = {re.sub(r"[-_](.)", lambda found: found[1].upper(), one) for one in names}
            self.assertLessEqual(camel_case, names, name)

    def test_every_generated_module_can_be_imported(self):
        package = importlib.import_module("token_client")
        names = [module.name for module in pkgutil.walk_packages(package.__path__, "token_client.")]
        self.assertIn("token_client.api.tokens.plan_claim", names)
        for name in names:
            importlib.import_module(name)

    def test_from_registration_to_redemption(self):
        account, models = self.sign_up("ada"), self.models
        self.add_device(account, "Roof 1", 24.5)
        device = self.call("find_device", account, "roof 1")
        self.assertEqual((device.owner, device.capacity_watts), (account, 24_500))

        rows = [models.ReadingRow(device=name, start="2022-06-01", end="2022-06-02", wh=50_000)
                for name in ("Roof 1", "Missing")]
        job = self.upload("submit_readings", account, models.ReadingTable(rows))
        self.assertEqual((job.recorded, job.refused, [(row.line, row.device) for row in job.refusals]),
                         (1, 1, [(3, "Missing")]))
        self.assertRegex(job.refusals[0].reason, "device|meter")
        self.assertIn(job.refusals[0].reason, self.call("get_refused_rows", job.id))
        latest = self.json("transaction", "list", "--account", account, "--limit", "2")["items"]
        self.assertEqual([(item["action"]["name"], item["channel"]) for item in latest],
                         [("submitReads", "api"), ("registerDevices", "api")])

        claim = models.RedemptionRequest(
            kilowatt_hours=30, beneficiary="Acme", location="Kenya", purpose="Scope 2", period="2022",
            country="KEN", off_taker=models.RedemptionRequestOffTaker.SCHOOL)
        entry, again = (self.call("redeem", account, body=claim, idempotency_key="2022").entry for _ in range(2))
        statement = self.json("redemption", "show", str(entry))
        self.assertEqual((again, statement["kilowattHours"], statement["beneficiary"]), (entry, 30, "Acme"))

        for field, change in (("kilowattHours", {"kilowatt_hours": 21}), ("country", {"country": "Atlantis"})):
            request = models.TransferRequest(**{"kilowatt_hours": 1, "to": "A3", **change})
            problem = self.call("transfer", account, body=request, status=(422,))
            self.assertEqual(problem.fields.additional_keys, [field])
        self.call("transfer", account, body=models.TransferRequest(kilowatt_hours=20, to="A3"))
        self.assertEqual(self.json("lot", "list", "--owner", account, "--status", "active")["items"], [])

        buyer, year = self.sign_up("bob"), time.gmtime().tm_year + 1
        entry = self.call("reserve", buyer, body=models.ReservationRequest(
            kilowatt_hours=500, from_=f"{year}-01-01", to=f"{year}-12-31", country="KEN",
            least_kilowatts=24.4, most_kilowatts=24.6)).entry
        self.assertEqual(self.json("reservation", "show", str(entry))["askedDevices"], 1)

    def test_an_ambiguous_file_names_the_parameter_to_add(self):
        account = self.sign_up("cleo")
        self.add_device(account, "BARN", 20)

        def file():
            table = b"id,timestamp,value\nBARN,2025-01-03T00:00:00Z,10\nBARN,2025-01-04T00:00:00Z,9\n"
            return importlib.import_module("token_client.types").File(io.BytesIO(table))

        problem = processes.poll("the refusal of the file", lambda: getattr(
            self.call("submit_readings", account, body=file(), idempotency_key="a", status=(202, 422)), "detail", None))
        self.assertIn("?unit=", problem)
        self.assertNotIn("--", problem)
        job = self.upload("submit_readings", account, file(), unit=self.models.SubmitReadingsUnit.KWH)
        self.assertEqual((job.recorded, job.refusals), (2, []))

    def test_a_sponsor_registers_an_account_once(self):
        sponsor, signer = self.register("aggregator")
        person, models = self.member("finn", signer), self.models
        fields = {"kind": "developer", "legalName": "Hill Schools", "country": "Kenya", "person": "Grace",
                  "delegation": "site", "address": "1 Hill Road"}
        body = models.AccountRequest.from_dict(fields)
        self.use(person.token())
        self.call("register_account", sponsor, body=body, status=(403,))
        self.use(person.token("onboarding", "clients"))
        self.call("register_account", "A4", body=body, status=(403,))
        invalid = models.AccountRequest.from_dict({**fields, "country": "Atlantis", "person": ""})
        problem = self.call("register_account", sponsor, body=invalid, status=(422,))
        self.assertEqual(sorted(problem.fields.additional_keys), ["country", "person"])

        made, again = (self.call("register_account", sponsor, body=body, idempotency_key="hill") for _ in range(2))
        self.assertEqual(again, made)
        self.assertIn(made.account, self.call("register_account", sponsor, body=body, status=(409,)).detail)
        account = self.json("account", "show", made.account)
        self.assertEqual((account["legalName"], account["sponsor"]), ("Hill Schools", sponsor))
        self.assertIn("1 Hill Road", person.ask("GET", f"/my/cases/{made.case}")[2])
        self.assertIn("Create a new invitation link", person.ask("GET", "/my/clients")[2])
        self.add_device(made.account, "School roof", 5)

        self.call("register_account", self.sign_up("gus", "all"), body=body, status=(403,))

    def test_a_preview_finds_a_small_plant_that_is_registered_already(self):
        account = self.sign_up("hana")

        def table(name):
            return self.models.DeviceTable([self.models.DeviceRow(
                external_id=name, latitude=-0.4321, longitude=35.1234, country_code="KEN", capacity=4,
                commissioning_date="2020-01-01", device_description="Rooftop Solar", off_taker="School")])

        self.assertEqual(self.upload("register_devices", account, table("Roof")).recorded, 1)
        preview = self.client.get_httpx_client().post(f"/v1/acting/{account}/dry-run/devices",
                                                      json=table("School").to_dict())
        self.assertIn("has the same place", preview.text)
        self.assertEqual(self.upload("register_devices", account, table("School")).refused, 1)

    def test_a_lookup_needs_a_token_of_the_account(self):
        account = self.sign_up("dan", "all")
        self.call("find_device", account, "unknown", status=(404,))
        self.call("find_device", "A4", "unknown", status=(403,))
        guess = self.client.get_httpx_client().post(f"/v1/acting/{account}/attestations", content=b"id\nroof\n")
        self.assertEqual((guess.status_code, guess.json()["detail"]), (403, f"{account} is not an attestor."))
        self.use("drec_" + "0" * 64)
        self.call("find_device", account, "unknown", status=(401,))

    def test_the_document_has_exactly_the_names_that_the_portal_accepts(self):
        developer = self.sign_up("eva", "all"), self.client.get_httpx_client().post
        attestor = self.sign_up("ivo", "all", "auditor"), self.client.get_httpx_client().post

        def accepted(path, body):
            # This route refuses other kinds of accounts before it reads the request.
            account, post = attestor if path.startswith("attestations") else developer
            detail = post(f"/v1/acting/{account}/{path}", json=body).json()["detail"]
            names = detail.partition("other must be one of ")[2].rstrip(".")
            return set(names.split(", ")) - {""}

        routes = {path.split("/")[-1]: item["post"] for path, item in self.document["paths"].items()
                  if path.startswith("/v1/acting/") and "post" in item}
        self.assertEqual(accepted("other", {}), set(routes))
        for name, operation in routes.items():
            if query := {one["name"] for one in operation["parameters"] if one["in"] == "query"}:
                self.assertEqual(accepted(f"{name}?other=1", {}), query)
            else:
                schema = operation["requestBody"]["content"]["application/json"]["schema"]
                if "$ref" in schema:
                    schema = self.document["components"]["schemas"][schema["$ref"].split("/")[-1]]
                self.assertEqual(accepted(name, {"other": 1}), set(schema["properties"]), name)
