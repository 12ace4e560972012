"""An aggregator sees and manages its clients and their devices together."""

import csv
import datetime
import io
import re

import pytest

from harness import processes
from harness.page_text import words
from harness.portal_client import Client, PortalNetwork


def export(person, path):
    return list(csv.DictReader(io.StringIO(person.ask("GET", path)[2].lstrip("\ufeff"))))


def listed(person, path):
    return re.findall(r'href="/my/devices/(D\d+)"', person.ask("GET", path)[2])


class FleetTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def record(self, person, table, kind):
        job = person.upload(table, kind=kind)[1]
        person.ask("POST", job, {})
        processes.poll("the file is recorded", lambda: 'http-equiv="refresh"' not in person.ask("GET", job)[2])

    def client(self, agent, name, devices, lent="site"):
        """Registers a client, whose first user registers the devices NAME-1, NAME-2 and so on."""
        page = agent.ask(
            "POST",
            "/my/clients",
            {"kind": "developer", "legalName": f"{name} Solar", "country": "KEN", "person": name, "lent": lent},
        )[2]
        person = Client(self.port)
        person.join(re.search(r"code=\w{64}", page).group(), name.lower())
        self.record(
            person,
            "externalId,latitude,longitude,countryCode,capacity,commissioningDate,deviceDescription\n"
            + "".join(
                f"{name}-{number},-1,37,KEN,0.5,2022-01-01,Solar Home System\n" for number in range(1, devices + 1)
            ),
            "devices",
        )
        return re.search(r"(A\d+) is registered", page).group(1), person

    def report(self, person, name, devices, day):
        """2 kWh from each device."""
        self.record(
            person,
            "device,start,end,wh\n"
            + "".join(f"{name}-{number},{day}T05:00:00Z,{day}T15:00:00Z,2000\n" for number in range(1, devices + 1)),
            "reads",
        )

    @pytest.mark.slow
    def test_figures_lists_and_search_cover_all_clients_and_nobody_else(self):
        number, aggregator = self.register("aggregator")
        agent = self.member("agent", aggregator)
        recent = datetime.date.today() - datetime.timedelta(3)
        # One more than a page of the node's lists.
        lake, lena = self.client(agent, "Lake", 201)
        hill, hugo = self.client(agent, "Hill", 3)
        alone, ada = self.client(agent, "Alone", 1, lent="none")
        self.report(lena, "Lake", 201, recent)
        self.report(hugo, "Hill", 2, "2023-03-01")
        self.report(ada, "Alone", 1, recent)

        overview = words(agent.ask("GET", "/my")[2])
        for fact in (
            "2 clients · 204 devices",
            f"Issued for {recent.year} 402 kWh",
            "Devices reporting 201 of 204",
            "Available 406 kWh",
            "2 devices have gone silent",
            "2 belong to Hill Solar",
        ):
            self.assertIn(fact, overview)
        months = export(agent, "/my/generation.csv?year=2023")
        self.assertEqual([(row["month"], row["wattHours"]) for row in months], [("2023-03", "4000")])
        clients = export(agent, "/my/clients.csv?sort=devices")
        self.assertEqual(
            [(row["account"], row["activeDevices"]) for row in clients], [(alone, "1"), (hill, "3"), (lake, "201")]
        )

        devices = {row["name"]: row["device"] for row in export(agent, "/my/devices.csv")}
        pages = [device for page in range(1, 7) for device in listed(agent, f"/my/devices?sort=energy&page={page}")]
        self.assertEqual((len(pages), pages[0]), (204, devices["Hill-3"]))
        self.assertCountEqual(pages, devices.values())
        self.assertEqual(len(export(agent, "/my/devices.csv?q=lake")), 201)
        for query, names in (
            ("status=silent", ["Hill-1", "Hill-2"]),
            ("q=lake&page=5", ["Lake-201"]),
            ("q=hill&status=withoutReadings", ["Hill-3"]),
            (f"client={hill}&q=-2", ["Hill-2"]),
            (f"q={devices['Lake-7']}", ["Lake-7"]),
            (f"client={alone}", []),
            ("q=%25", []),
            ("q=%C3%89", []),
        ):
            self.assertEqual(listed(agent, f"/my/devices?{query}"), [devices[name] for name in names], query)
        self.assertRegex(words(agent.ask("GET", "/my/search?q=hill")[2]), "1 client .*Hill Solar.* 3 devices .*Hill-3")
        self.assertIn("4 files", words(agent.ask("GET", "/my/search?q=reads.csv")[2]))
        self.assertEqual(listed(agent, "/my/search?q=alone"), [])
        self.assertIn("Nothing was found", hugo.ask("GET", "/my/search?q=lake")[2])

        hugo.ask("POST", "/my/people", {"delegate": number})
        self.assertIn("1 client · 201 devices", words(agent.ask("GET", "/my")[2]))
        self.assertEqual(agent.ask("GET", f"/my/devices/{devices['Hill-1']}")[0], 404)

    def test_devices_of_several_clients_are_edited_and_closed(self):
        agent = self.member("manager", self.register("aggregator")[1])
        people = [
            self.client(agent, name, 1, lent)[1]
            for name, lent in (("East", "site"), ("West", "site"), ("Free", "none"))
        ]
        east, west, free = (listed(person, "/my/devices")[0] for person in people)
        self.report(people[1], "West", 1, "2023-03-01")

        change = {"do": "change", "latitude": "0,52", "longitude": "35.27", "commissioningDate": "2021-06-01"}
        self.assertIn("outside the country", agent.ask("POST", f"/my/devices/{east}", {**change, "latitude": "52"})[2])
        self.assertEqual(agent.ask("POST", f"/my/devices/{east}", change)[0], 200)
        record = self.json("show", east)
        self.assertEqual(
            (record["latitudeHundredths"], record["longitudeHundredths"], record["commissioned"]),
            (50, 3550, "2021-06-01T00:00:00Z"),
        )
        self.assertEqual(agent.ask("POST", f"/my/devices/{west}", change)[0], 422)
        self.assertEqual(agent.ask("POST", f"/my/devices/{east}", {"do": "erase", "sure": "yes"})[0], 403)

        def close(*devices, **values):
            return agent.ask(
                "POST", "/my/devices/close", [("device", device) for device in devices] + list(values.items())
            )

        def states():
            return [self.json("show", device)["status"] for device in (east, west, free)]

        self.assertIn("Select from 1", close()[2])
        self.assertEqual(close(east, free, sure="yes")[0], 404)
        self.assertIn(f"East-1 {east} East Solar West-1 {west} West Solar", words(close(east, west)[2]))
        self.assertEqual(states(), ["active"] * 3)
        # West has a later reading.
        status, _, page = close(east, west, sure="yes", end="2023-01-01")
        self.assertEqual((status, states()), (422, ["active"] * 3))
        self.assertIn("(refusal ", page)
        self.assertIn("2 devices were closed", close(east, west, sure="yes")[2])
        self.assertEqual(states(), ["closed", "closed", "active"])
