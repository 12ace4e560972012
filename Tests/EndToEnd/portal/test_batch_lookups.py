"""Imports and their reviews look devices and readings up by the batch."""

import datetime
import http.client
import json

import nacl.signing
import pytest

from harness.document_author import DocumentAuthor
from harness.page_text import words
from harness.portal_client import PortalNetwork
from harness.processes import PATIENCE
from harness.proxy import Proxy
from harness.running_network import REFUSED

DEVICES = "externalId,latitude,longitude,countryCode,capacity,commissioningDate\n"
OWN = "device,start,end,wh\n"
COUNTERS = "deviceExternalId,type,unit,value,startDate,endDate\n"
MARCH = int(datetime.datetime(2024, 3, 1, tzinfo=datetime.UTC).timestamp())
DAY = 86_400


def daily(names, day, energy=2_000):
    return "".join(f"{name},2024-03-{day:02},2024-03-{day + 1:02},{energy}\n" for name in names)


def counters(names, day):
    return "".join(f"{name},aggregate,kWh,{2 * day},,2024-04-{day:02}\n" for name in names)


class BatchLookupTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def fleet(self, count):
        account, owner = self.register("developer")
        names = [f"home-{number}" for number in range(count)]
        # Another day for each owner, or the devices would look like those of the previous test.
        day = datetime.date(2015, 1, 1) + datetime.timedelta(int(account[1:]))
        rows = "".join(f"{name},-1.28,36.8,KEN,2,{day}\n" for name in names)
        registered = self.rows("device", "import", self.write("devices.csv", DEVICES + rows), *owner)["registered"]
        return account, owner, names, [row["device"] for row in registered]

    def post(self, path, body):
        connection = http.client.HTTPConnection("127.0.0.1", self.network.member, timeout=PATIENCE)
        self.addCleanup(connection.close)
        connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, json.load(response)

    def imports(self, count):
        """The results and the numbers of requests of new, repeated and corrected files."""
        _, owner, names, _ = self.fleet(count)
        steps = [
            (OWN + daily(names, 1), []), (OWN + daily(names, 1) + daily(names, 2), []),
            (OWN + daily(names, 2, 1_000), ["--replace", "--dry-run"]), (COUNTERS + counters(names, 1), []),
            (COUNTERS + counters(names, 1) + counters(names, 2), []),
        ]
        results, requests = [], []
        with Proxy(self.network.public) as public, Proxy(self.network.member) as member:
            for text, options in steps:
                before = len(public.asked) + len(member.asked)
                rows = self.rows("readings", "submit", self.write("reads.csv", text), *options, *owner,
                                 environment={"DREC_PUBLIC": public.url, "DREC_MEMBER": member.url})
                results.append(tuple(len(rows.get(key, [])) / count for key in ("accepted", "known", "refused")))
                requests.append(len(public.asked) + len(member.asked) - before)
        return results, requests

    @pytest.mark.slow
    def test_the_requests_of_an_import_do_not_grow_with_its_devices(self):
        results, requests = self.imports(2)
        self.assertEqual([results[index] for index in (0, 1, 3, 4)], [(1, 0, 0), (1, 1, 0), (1, 0, 0), (1, 1, 0)])
        self.assertEqual(self.imports(201), (results, requests))

    def device_import(self, count):
        """Imports devices twice, the last one with a twin. Returns results and numbers of requests."""
        account, owner = self.register("developer")
        day = datetime.date(2005, 1, 1) + datetime.timedelta(int(account[1:]))
        rows = [f"roof-{number},-1.28,36.8,KEN,{11 + number / 100:.2f},{day},Site {number}\n"
                for number in range(count)]
        header = DEVICES.replace("\n", ",projectName\n")
        self.drec("device", "import", self.write("twin.csv", header + rows[-1]), *self.register("developer")[1])
        path, results, requests = self.write("roofs.csv", header + "".join(rows)), [], []
        with Proxy(self.network.public) as public, Proxy(self.network.member) as member:
            for _ in range(2):
                before = len(public.asked) + len(member.asked)
                found = self.rows("device", "import", path, *owner, code=REFUSED,
                                  environment={"DREC_PUBLIC": public.url, "DREC_MEMBER": member.url})
                results.append([len(found.get(key, [])) for key in ("registered", "known", "refused")])
                requests.append(len(public.asked) + len(member.asked) - before)
        last = found["known"][-1]["device"]
        self.drec("device", "profile", "show", last, *owner, says=f"Site {count - 2}")
        return results, requests

    def test_a_device_import_makes_its_requests_by_the_batch(self):
        _, few = self.device_import(3)
        self.assertEqual(self.device_import(200), ([[199, 0, 1], [0, 199, 1]], few))
        results, requests = self.device_import(503)
        self.assertEqual(results, [[502, 0, 1], [0, 502, 1]])
        self.assertLessEqual(max(requests), 2 * max(few))

    def test_a_device_that_was_registered_by_command_is_found_by_its_name(self):
        _, owner, _, devices = self.fleet(2)
        cai = self.member("cai", owner)
        self.assertNotIn("home-1", words(cai.ask("GET", "/my/devices")[2]))
        self.assertIn(f'/my/devices/{devices[1]}"', cai.ask("GET", "/my/devices?q=home-1")[2])
        self.assertIn("home-1", words(cai.ask("GET", "/my/devices")[2]))
        page = cai.ask("GET", cai.upload(OWN + daily(devices, 1))[1])[2]
        self.assertIn("Use the name that you registered it with", words(page))

    def test_a_batch_of_over_64_devices_is_recorded_by_their_numbers(self):
        for count in 64, 65:
            _, owner, names, devices = self.fleet(count)
            self.drec("readings", "submit", self.write("reads.csv", OWN + daily(reversed(names), 1)), *owner)
            pages = [json.loads(self.network.get(f"/v1/devices/{device}/reads")[1]) for device in devices[:3]]
            rows = [page["items"][0]["row"] for page in pages]
            self.assertEqual(rows, [0, 1, 2] if count > 64 else [0, 1, 12])

    def test_one_false_signature_refuses_a_large_batch_of_signed_readings(self):
        account, owner = self.register("developer")
        meter, other = nacl.signing.SigningKey.generate(), nacl.signing.SigningKey.generate()
        author = DocumentAuthor(self.network.member, owner[1], account)
        self.assertEqual(author.register_device(b"", bytes(meter.verify_key))["status"], 200)
        device = self.json("device", "list", "--owner", account)["items"][0]["id"]
        rows = [(int(device[1:]), MARCH + day * DAY, MARCH + (day + 1) * DAY, 1_000) for day in range(150)]
        for meters, index in ([other] * 150, 0), ([meter] * 149 + [other], 149):
            refusal = author.submit_signed(rows, meters)["body"]
            self.assertEqual(refusal["refusal"], 416)
            self.assertIn(f"/{index}/", refusal["errors"][0]["pointer"])
        self.assertEqual(author.submit_signed(rows, [meter] * 150)["status"], 200)
        self.assertEqual(self.json("device", "show", device)["wattHours"], 150_000)

    def test_a_review_makes_at_most_eleven_requests(self):
        """A file without a time zone is read twice: in UTC, and then in its devices' zone."""
        _, owner, names, _ = self.fleet(201)
        ann = self.member("ann", owner)
        job = ann.upload(OWN + daily(names, 1))[1]

        def requests(query):
            self.assertIn("Issue 402 D-RECs", words(ann.ask("GET", job + query)[2]))
            return int(ann.headers["Server-Timing"].removeprefix("node-requests;desc="))

        once = requests("?time-zone=UTC")
        # One of them fetches the secret of the owner's names.
        self.assertIn(once, range(6, 12))
        # Finding the zone takes two pages of devices, and their latest readings.
        self.assertLessEqual(requests(""), 2 * once + 3)

    @pytest.mark.slow
    def test_a_shared_file_finds_its_clients_and_marks_the_one_with_refused_rows(self):
        aggregator, keys = self.register("aggregator")
        clients = []
        for name in ("east", "west"):
            account, owner = self.register("developer")
            self.drec("account", "delegation", "set", aggregator, "--roles", "metering", *owner)
            self.device(owner, name)
            clients.append(account)
        bea = self.member("bea", keys)
        # So many unknown ids make the portal list the clients' devices instead of trying each id with each client.
        unknown = [f"other-{number}" for number in range(2_501)]
        for day, others in ((1, []), (2, unknown)):
            job = bea.upload(OWN + daily(["east"], day) + daily(["west"], day, 9_000_000) + daily(others, day))[1]
            page = bea.ask("GET", job)[2]
            self.assertIn(f"Accepted 1 Refused {1 + len(others)}", words(page))
        job = bea.upload(OWN + daily(["east"], 1) + daily(["west"], 1, 9_000_000))[1]
        self.confirm(bea, bea.ask("GET", job)[2])
        listed = words(bea.ask("GET", "/my/clients?status=refused")[2])
        self.assertIn(f"{clients[1]} 1 row refused", listed)
        self.assertNotIn(f"· {clients[0]} ", listed)

    def test_periods_beyond_one_response_are_left_for_the_next_request(self):
        _, owner, names, [device] = self.fleet(1)
        self.drec("readings", "submit", self.write("five.csv", OWN + "".join(daily(names, day) for day in range(1, 6))),
                  *owner)
        number = int(device[1:])
        status, found = self.post("/v1/reads/resolve", {
            "device": [number, number, 999_999], "start": [MARCH + DAY, MARCH - 1, 0],
            "end": [MARCH + DAY, MARCH - 1, MARCH]})
        self.assertEqual((status, found["resolved"], found["index"], found["start"]),
                         (200, 3, [0, 0], [MARCH + DAY, MARCH]))
        week = {"device": [number] * 4_001, "start": [MARCH] * 4_001, "end": [MARCH + 7 * DAY] * 4_001}
        found = self.post("/v1/reads/resolve", week)[1]
        self.assertEqual((found["resolved"], len(found["index"])), (4_000, 20_000))

    def test_invalid_requests_name_their_member(self):
        for path, body, pointer in (
            ("devices", {"externalIdHashes": ["0" * 64] * 5_001}, "#/externalIdHashes"),
            ("devices", {"externalIdHashes": ["roof"]}, "#/externalIdHashes"),
            ("likenesses", {"likenesses": ["0" * 64] * 5_001}, "#/likenesses"),
            ("reads", {"device": [1], "start": [2], "end": [1]}, "#/end/0"),
            ("reads", {"device": [1], "start": [-1], "end": [1]}, "#/start"),
            ("reads", {"device": [1], "start": [], "end": [1]}, "#"),
        ):
            status, problem = self.post(f"/v1/{path}/resolve", body)
            self.assertEqual((status, problem["errors"][0]["pointer"]), (400, pointer))
        self.assertEqual([self.post("/v1/profiles", {"profiles": [{}] * count})[0] for count in (500, 501)],
                         [422, 400])
        self.assertEqual(self.post("/v1/devices/resolve", {"externalIdHashes": ["0" * 64] * 5_000})[1]["resolved"],
                         5_000)
