"""The D-REC platform's API, used as its integrators' scripts use it."""

import datetime
import hashlib
import json

from harness.platform_client import OFFSET, Platform, day, homes, multipart, platform_id, roof
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import poll

TODAY = (datetime.datetime.now(datetime.UTC).date() - datetime.date(2024, 6, 1)).days


class PlatformAPI(PortalNetwork):
    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.people = {who: cls().member(who, getattr(cls, who)) for who in ("developer", "aggregator", "buyer")}
        cls.api = Platform(cls.port, cls.people["developer"].token())
        cls.agent = Platform(cls.port, cls.people["aggregator"].token(roles="clients"))
        cls.customer = Platform(cls.port, cls.people["buyer"].token(roles="trading"))

    def add(self, name, **fields):
        return self.api.post("device", roof(name, **fields))

    def assertHas(self, found, **fields):
        self.assertEqual({name: found[name] for name in fields}, fields)

    def totals(self, name):
        (row,) = (row for row in self.api.get("device/my/totalamountread") if row["externalId"] == name)
        return row["totalReadValue"], row["totalcertifiedReadValue"]

    def test_only_a_token_logs_in(self):
        stranger, token = Platform(self.port, "none"), self.api.token
        self.assertEqual(stranger.post("auth/login", {"username": "x", "password": token}, 200), {"accessToken": token})
        self.assertHas(stranger.post("auth/getAccess?privateKey=k", {"password": token}), accessToken=token)
        stranger.post("auth/login", {"username": "developer", "password": PASSWORD}, 401)
        stranger.get("user/me", 401)
        keys = set(self.json("account", "show", "A3")["keys"])
        revoked = Platform(self.port, self.people["buyer"].token(roles="trading"))
        (key,) = set(self.json("account", "show", "A3")["keys"]) - keys
        self.drec("account", "keys", "remove", key, *self.buyer)
        revoked.get("user/me", 401)
        self.assertIn("message", self.api.post("auth/logout", status=200))
        for api, role, kind in (
            (self.api, "OrganizationAdmin", "Developer"),
            (self.agent, "ApiUser", "ApiUser"),
            (self.customer, "Buyer", "Buyer"),
        ):
            organization = api.get("Organization/ME")
            self.assertHas(organization, organizationType=kind, status="Active", zipCode=None)
            self.assertHas(api.get("user/me?unknown=1"), role=role, organization=organization)

    def test_an_aggregator_acts_only_for_its_clients(self):
        form = {
            "firstName": "Jo",
            "lastName": "Oti",
            "email": "jo@example.org",
            "organizationType": "Developer",
            "orgName": "Sun Ltd",
            "orgAddress": "Nairobi",
            "password": "discarded",
        }
        Platform(self.port, self.people["aggregator"].token()).post("user/register", form, 403)
        client = self.agent.post("user/register", form)["organization"]
        self.assertHas(client, name="Sun Ltd", country="KEN")
        self.agent.post("user/register", form, 409)
        self.assertEqual(
            self.agent.get("Organization/apiuser/all_organization?pageNumber=1&limit=1"),
            {"organizations": [client], "currentPage": 1, "totalPages": 2, "totalCount": 2},
        )
        device = self.agent.post("device", roof("client's", organizationId=client["id"]))
        self.assertHas(device, organizationId=client["id"], address="12 Hill Road")
        self.agent.send("client's", "History", (day(0), day(1), 5), organizationId=client["id"])
        self.assertEqual(self.agent.windows(device["id"]), [(day(0), day(1), 5000)])
        self.assertEqual(len(self.agent.get(f"device/my?orgId={client['id']}")), 1)
        self.agent.post("device", roof("foreign", organizationId=platform_id("A3")), 403)
        self.agent.post(f"buyer-reservation?orgId={client['id']}", {}, 403)
        self.api.send(device["internalexternalId"], "History", (day(1), day(2), 5), status=403)

    def test_a_token_that_registers_clients_is_no_administrator(self):
        everything = self.people["aggregator"].token(roles="all")
        for token, status in ((self.agent.token, 403), (everything, 404)):
            response = Client(self.port).ask(
                "GET", "/v1/acting/A2/documents/1", None, {"Authorization": f"Bearer {token}"}
            )
            self.assertEqual(response[0], status)

    def test_a_device_of_2024_comes_back_as_it_was_sent_and_others_see_only_public_data(self):
        sent = roof(
            "Site 7/Roof.A",
            SDGBenefits=["No Poverty", "Industry, Innovation and Infrastructure"],
            energyStorage=True,
            energyStorageCapacity=7.5,
            deviceDescription="Ground Mount Solar",
        )
        device = self.api.post("device", {**sent, "yieldValue": 9, "unknown": {"a": [1]}})
        self.assertHas(device, **sent, organizationId=OFFSET + 4, groupId=None, timezone="Africa/Nairobi")
        self.assertGreater(device["yieldValue"], 1000)
        del device["ignoredFiles"]
        uuid = device["internalexternalId"]
        for path in (device["id"], "externalId/site%207%2Froof.a", f"externalId/{uuid.upper()}"):
            self.assertEqual(self.api.get(f"device/{path}"), device)
        self.assertHas(self.customer.get(f"device/{device['id']}"), externalId=uuid, address=None, latitude="-1.23")
        self.api.post("device", sent, 409)
        for name in ("missing", OFFSET + 10**6, 2**64 - 1):
            self.assertHas(self.api.get(f"device/{name}", 409), message="Invalid device id")

    def test_a_device_of_2026_has_serial_numbers_and_files(self):
        sent = roof(
            None,
            serialNumber="SN-1;SN-2",
            projectName=None,
            siteName="Farm",
            dataSource="Data Logger",
            capacity=12.34567,
        )
        device = self.api.post("device", multipart({"deviceToRegister": json.dumps(sent)}, {"COD_PROOF": "x"}))
        self.assertHas(
            device, serialNumber="SN-1;SN-2", siteName="Farm", capacity=12.345, ignoredFiles=["COD_PROOF.csv"]
        )
        changed = self.api.call("PATCH", "device/sn-1", multipart({"deviceToUpdate": '{"address": "New"}'}, {}))
        self.assertHas(changed, id=device["id"], address="New", siteName="Farm")
        self.api.post("device", roof("SN-1"), 409)

    def test_invalid_and_doubtful_devices_are_refused(self):
        for field, value in (
            ("capacity", None),
            ("capacity", -1),
            ("countryCode", "XYZ"),
            ("latitude", {}),
            ("commissioningDate", "soon"),
            ("externalId", ""),
            ("address", "x" * 100_001),
        ):
            self.assertIn(field, self.api.post("device", roof("bad", **{field: value}), 400)["message"])
        for body in ("{", "[]", '{"a":' * 500 + "1" + "}" * 500, b"--b\r\nbroken"):
            self.api.post("device", body, 400)
        self.assertIn("refusal", self.api.post("device?acceptDoubts=true", roof("bad", capacity=250.001), 409))
        self.assertIn("acceptDoubts", self.api.post("device", roof("far", latitude="50"), 409)["message"])
        self.api.post("device?acceptDoubts=true", roof("far", latitude="50"))

    def test_deltas_continue_after_a_change_of_capacity(self):
        device = self.add("growing")
        self.api.send("growing", "Delta", ("", day(TODAY - 3), 0), ("", day(TODAY - 2), 10))
        changed = self.api.call("PATCH", "device/growing", {**device, "capacity": 30, "impactStory": "More"})
        self.assertHas(changed, capacity=30, impactStory="More", latitude="-1.2345")
        self.assertEqual(
            self.json("device", "show", f"D{device['id'] - OFFSET}")["effective"][:10], day(TODAY - 2)[:10]
        )
        self.api.send("growing", "Delta", ("", day(TODAY - 1), 11))
        for off_taker in ("School", "Utility"):
            self.assertHas(self.api.call("PATCH", "device/growing", {"offTaker": off_taker}), offTaker=off_taker)
        for change in ({"externalId": "other"}, {"serialNumber": "other"}, {"countryCode": "TZA"}):
            self.api.call("PATCH", "device/growing", change, 409)

    def test_lists_are_paged_filtered_and_current(self):
        names = [f"ug-{number}" for number in range(21)]
        self.api.upload("Devices", homes(names).replace("KEN,-1.2,36.8", "UGA,1,32"))
        second = self.api.get("device/my?country=uga&pagenumber=2")
        self.assertHas(second, currentPage=2, totalPages=2, totalCount=21)
        self.assertEqual([one["externalId"] for one in second["devices"]], ["ug-0"])
        self.add("ug-roof", countryCode="UGA", latitude="1", longitude="32", deviceTypeCode="TC110")
        self.assertEqual(
            [one["externalId"] for one in self.api.get("device/my?country=uga")], ["ug-roof", *names[::-1]]
        )
        for query, count in (
            ("capacity=0.9", 21),
            ("deviceTypeCode=TC110,TC130", 1),
            ("offTaker=Health+Facility", 1),
            ("gridInterconnection=false", 21),
            ("fuelCode=ES200", 0),
            ("start_date=2020-01-02", 1),
            ("end_date=2020-01-01", 21),
        ):
            self.assertHas(
                self.customer.get(f"device/ungrouped/buyerreservation?country=UGA&{query}"), totalCount=count
            )
        self.assertEqual(self.customer.get("device/my"), [])
        for query in ("pagenumber=0", "pagenumber=1e30", "country=XYZ", "start_date=2021-01-01&end_date=2020-01-01"):
            self.api.get(f"device/my?{query}", 400)

    def test_history_takes_every_unit_local_times_and_millisecond_gaps(self):
        self.add("history")
        self.assertHas(self.api.get("meter-reads/latestread/history", 400), message="Read not found")
        for number, (unit, value) in enumerate((("Wh", 41500), ("kWh", "41.5"), ("MWh", 0.0415), ("GWh", 4.15e-5))):
            self.api.send(
                "history", "History", (day(number).replace(".000", ".001"), day(number + 1), value), unit=unit
            )
        self.api.send("history", "History", ("2024-06-05 03:00:00", day(5), 41.5), timezone="africa/nairobi")
        self.assertEqual(self.api.windows("history"), [(day(n), day(n + 1), 41500) for n in range(5)])
        self.assertEqual(len(self.api.windows("history", f"start={day(1.5)}&end={day(3)}")), 2)
        self.assertHas(self.api.get("meter-reads/history/latest"), timestamp=day(5), enddate=day(5), value=41500)
        refused = self.api.send("history", "History", *((day(n), day(n + 1), 1) for n in range(17, 3, -1)), status=409)
        self.assertRegex(refused["message"], r"reads\[13\]: .* 13 of 14 readings are recorded")
        page = self.api.get("meter-reads/new/history?pagenumber=2")
        self.assertHas(page, numberOfReads=18, numberOfPages=2, currentPageNumber=2, ongoing=[])
        self.assertHas(page["historyread"][0], startdate=day(15), type="History", unit="Wh", certified=True)
        self.assertEqual(self.api.get("meter-reads/history"), [])

    def test_a_malformed_request_records_nothing(self):
        self.add("untouched")
        good = (day(0), day(1), 1)
        for bad in (
            ("", day(2), 1),
            (day(2), day(2), 1),
            (day(1), day(2), -1),
            (day(1), day(2), None),
            (day(1), "2024-02-30", 1),
            (day(1), day(2), 1e300),
        ):
            self.assertIn("reads[1]", self.api.send("untouched", "History", good, bad, status=400)["message"])
        for fields in ({"unit": "kW"}, {"type": "Sum"}, {"timezone": "Mars/Base"}):
            self.api.send("untouched", "History", good, status=400, **fields)
        for count in (0, 5001):
            self.api.send("untouched", "History", *[good] * count, status=400)
        self.assertEqual(self.api.windows("untouched"), [])

    def test_deltas_follow_each_other_through_repeats_and_a_kill(self):
        self.add("delta")
        self.api.send("delta", "Delta", ("", day(TODAY + 2), 7), status=409)
        for number in (0, 0, 1, 1, 0):
            self.assertIsNone(self.api.send("delta", "Delta", ("ignored", day(number), 1.0005)))
        self.network.kill()
        self.network.start()
        self.api.send("delta", "Delta", *(("", day(n), 1.0005) for n in (1, 2, 2, 3)))
        for end, value in ((day(2), 9), (day(1.5), 1), (day(-1), 1)):
            self.assertIn("refusal", self.api.send("delta", "Delta", ("", end, value), status=409))
        self.api.send("delta", "Delta", ("", day(400), 1), status=409)
        self.api.send("delta", "Delta", ("", day(401), 2))
        self.assertEqual(
            self.api.windows("delta"),
            [(day(0), day(1), 1000), (day(1), day(2), 1001), (day(2), day(3), 1000), (day(400), day(401), 2000)],
        )

    def test_a_first_delta_that_is_repeated_after_history_records_nothing(self):
        self.add("repeated")
        self.api.send("repeated", "Delta", ("", day(2), 30))
        self.api.send("repeated", "History", (day(0), day(1), 15))
        self.api.send("repeated", "Delta", ("", day(2), 30), status=409)
        self.assertEqual(self.api.windows("repeated"), [(day(0), day(1), 15000)])

    def test_a_name_with_a_point_keeps_the_hash_of_earlier_versions(self):
        device = self.add("Tower 4.5")
        hashed = hashlib.sha256(b"tower 4.5").hexdigest()[:32]
        self.assertEqual(self.api.get(f"device/externalId/{hashed}")["id"], device["id"])

    def test_a_counter_starts_with_a_baseline(self):
        device = self.add("counter")
        for number, value in ((0, 900), (0, 900), (1, 930), (1, 930)):
            self.api.send("counter", "Aggregate", ("", day(number), value))
        self.api.send("counter", "Aggregate", ("", day(2), 5), status=409)
        self.assertEqual(self.api.windows("counter"), [(day(0), day(1), 30000)])
        self.assertHas(self.api.get(f"device/{device['id']}"), meterReadtype="Aggregate")

    def test_a_held_reading_is_issued_when_it_is_released(self):
        self.add("bright")
        self.api.send("bright", "History", *((day(n), day(n + 1), 40) for n in range(-90, 0)))
        entries = set()
        for _ in range(2):
            self.api.send("bright", "History", (day(0), day(14), 3100))
            entries.add(self.api.headers["Drec-Held"])
        self.assertHas(self.api.get(f"meter-reads/new/bright?start={day(1)}")["historyread"][0], certified=False)
        self.assertEqual(self.totals("bright"), (6_700_000, 3_600_000))
        (entry,) = entries
        self.drec("readings", "review", entry, "--release", *self.register("auditor")[1])
        poll("it is issued", lambda: json.loads(self.network.get(f"/v1/reviews/{entry}")[1])["mintedByEntry"])
        self.assertEqual(self.totals("bright"), (6_700_000, 6_700_000))

    def test_single_readings_share_transactions_and_create_no_jobs(self):
        names = [f"home-{number}" for number in range(16)]
        job = self.api.upload("Devices", homes(names))["jobId"]
        before = json.loads(self.network.get("/v1/status")[1])["logSize"]
        self.api.send_singly(names, range(11))
        self.assertLess(json.loads(self.network.get("/v1/status")[1])["logSize"] - before, 160)
        totals = {row["externalId"]: row["totalReadValue"] for row in self.api.get("device/my/totalamountread")}
        self.assertEqual([totals[name] for name in names], [10_005] * 16)
        self.assertHas(self.api.upload("Devices", homes(names)), jobId=job + 1)

    def test_uploads_follow_the_rules_of_single_requests(self):
        self.add("uploaded", serialNumber="UP-1")
        log = self.api.upload(
            "Reads",
            "deviceExternalId,timezone,type,unit,value,startDate,endDate\n"
            + "".join(
                f"{name},Africa/Nairobi,Delta,kWh,{value},,06/0{number}/2024 03:00:00\n"
                for name, number, value in (("UP-1", 1, 5), ("uploaded", 2, 6), ("nobody", 2, 6), ("UP-1", 3, "x"))
            ),
        )
        self.assertHas(log, status="Completed", type="Reads", organizationId=OFFSET + 4, refused=2)
        self.assertEqual([row["rowNumber"] for row in log["details"]], [4, 5])
        self.assertEqual(self.api.windows("UP-1"), [(day(0), day(1), 6000)])
        job = self.api.post(f"bulk-upload/{log['id']}/confirm")
        self.assertEqual(self.api.get("bulk-upload?pageNumber=1&limit=1")["bulkUploadJobs"], [job])
        self.customer.get(f"bulk-upload/bulk-upload-log/{log['id']}", 404)
        self.assertHas(self.api.upload("Devices", "a,b\n1,2\n"), status="Failed")
        self.api.post("bulk-upload?bulkUploadType=Reads", multipart({"a": "b"}, {}), 400)

    def test_an_uploaded_device_cannot_take_anothers_serial_number_as_its_name(self):
        self.add("holder", serialNumber="HELD-1")
        rows = "held-1,", "taker,holder", "fresh,NEW-1", "NEW-1,"
        log = self.api.upload(
            "Devices", "externalId,serialNumber,countryCode,latitude,longitude,capacity,commissioningDate\n"
            + "".join(f"{row},KEN,-1.28,36.82,5,2021-01-01\n" for row in rows))
        self.assertEqual(([row["rowNumber"] for row in log["details"]], log["recorded"]), ([2, 3, 5], 1))

    def test_code_lists_and_omitted_routes(self):
        self.assertEqual(self.api.get("device/fuel-type"), [{"code": "ES100", "name": "Solar"}])
        self.assertEqual(len(self.api.get("device/device-type")), 5)
        self.assertEqual(self.api.get("sdgbenefit/code")[0], {"name": "SDG1", "value": "No Poverty"})
        self.assertIn(
            {"country": "Kenya", "alpha2": "KE", "alpha3": "KEN", "numeric": "404", "countryCode": "KEN"},
            self.api.get("countrycode/list"),
        )
        self.assertEqual(self.api.get("meter-reads/time-zones?timezoneSearchKeyword=nairo"), ["Africa/Nairobi"])
        (kenya,) = (one for one in self.api.get("yield/config") if one["countryCode"] == "KEN")
        self.assertHas(kenya, countryName="Kenya", status="Y", yieldValue=self.add("yield")["yieldValue"])
        for route in (
            "DELETE device/1",
            "PATCH yield/config/update/1",
            "GET admin/users",
            "GET permission",
            "POST invitation",
            "GET drec-issuer/ongoing",
            "POST file",
            "POST buyer-reservation/pathway",
            "GET certificate-log/redemption-report",
            "GET evident",
            "GET chat/1",
            "POST translate",
        ):
            self.api.call(*route.split(), status=501)
        self.api.get("nothing", 404)

    def test_a_reservation_gets_energy_once_its_owner_accepts(self):
        first, second = (self.add(name, deviceTypeCode="TC140") for name in ("reserved", "free"))
        terms = {
            "name": "Green",
            "deviceIds": [first["id"]],
            "reservationStartDate": day(0),
            "frequency": "hourly",
            "reservationEndDate": day(TODAY + 30),
            "targetCapacityInMegaWattHour": 1.5,
        }
        made = self.customer.post("buyer-reservation", terms)
        self.assertHas(
            made,
            name="Green",
            deviceIds=[first["id"]],
            reservationExpiryDate=day(TODAY + 90),
            reservationActive=True,
            targetVolumeInMegaWattHour=1.5,
            frequency="hourly",
        )
        unreserved = "device/ungrouped/buyerreservation?deviceTypeCode=TC140"
        self.assertHas(self.customer.get(unreserved), totalCount=2)
        self.api.send("reserved", "History", (day(0), day(1), 7))
        self.drec("reservation", "accept", str(made["id"] - OFFSET), *self.developer)
        self.assertHas(self.customer.get(unreserved), totalCount=1)
        self.assertHas(self.api.get("device/externalId/reserved"), groupId=made["id"])
        self.api.send("reserved", "Delta", ("", day(2), 10), ("", day(3), 20))
        self.api.send("reserved", "History", (day(213), day(215), 40))  # across New Year

        log = self.customer.get(f"certificate-log/issuer/certified/new/{made['devicegroup_uid']}?pageNumber=1")
        self.assertHas(log, totalItems=2, currentPage=1, totalPages=1)
        self.assertHas(log["certificatelog"][1], generationStartTime=1717286400, certificateEndDate=day(3))
        self.assertEqual(
            [item["perDeviceCertificateLog"] for item in log["certificatelog"]],
            [
                [
                    {
                        "externalId": first["internalexternalId"],
                        "certificate_issuance_startdate": day(start),
                        "certificate_issuance_enddate": day(start + 2),
                        "readvalue_watthour": energy,
                        "groupId": made["id"],
                    }
                ]
                for start, energy in ((213, 40000), (1, 30000))
            ],
        )
        now = self.customer.get(f"buyer-reservation/{made['id']}")
        self.assertHas(now, targetVolumeCertificateGenerationRequestedInMegaWattHour=0.07)
        self.assertHas(self.customer.get("buyer-reservation/my"), groupedData=[now], pageNumber=1, totalCount=1)

        for change, status in (
            ({"deviceIds": [7]}, 409),
            ({"targetCapacityInMegaWattHour": 0}, 400),
            ({"deviceIds": [first["id"], second["id"]]}, 409),
        ):
            self.customer.post("buyer-reservation", {**terms, **change}, status)
        rest = self.customer.post(
            "buyer-reservation",
            {
                **terms,
                **change,
                "authorityToExceed": True,
                "continueWithReservationIfOneOrMoreDevicesUnavailableForReservation": True,
            },
        )
        self.assertHas(rest, deviceIds=[second["id"]], authorityToExceed=True)
        end = f"buyer-reservation/endreservation/{made['id']}"
        self.api.call("DELETE", end, status=403)
        self.assertHas(self.customer.call("DELETE", end), reservationActive=False)
