"""The review of an upload: its forecast, column mappings, corrections, and files for many clients."""

import datetime
import html
import json
import re
import unittest

import pytest

from harness.page_text import words
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD, Client, PortalNetwork
from harness.processes import poll
from harness.settings import CHROMIUM

OWN = "device,start,end,wh\n"
DEVICES = "client,externalId,latitude,longitude,countryCode,capacity,commissioningDate\n"


def vendor_file(device, days):
    """Hourly rows in local time. Each day has 54 kWh of generation and 48 kWh of load. One string is listed too."""
    text, total = "Time,Site,PV Yield (kWh),Load (kWh),Total Yield (kWh),PV1 (kWh)\n", 48_000
    for day in days:
        for hour in range(24):
            energy = 1.5 * max(0, 6 - abs(hour - 12))
            total += energy
            text += f"{day}/06/2024 {hour:02}:00,{device},{energy},2,{total},{energy / 3}\n"
    return text


def day(device, number, energy):
    return f"{device},2024-03-{number:02},2024-03-{number + 1:02},{energy}\n"


class UploadCase(PortalNetwork):
    trial_because = "readings with fixed dates"

    def active(self, account):
        projects = self.json("pool", "list", "--owner", account)["items"]
        return sum(series["activeKilowattHours"] for project in projects for series in project["series"])

    def review(self, person, url, *texts):
        page = person.ask("GET", url)[2]
        for text in texts:
            self.assertIn(text, words(page))
        return page

    def link(self, page, label):
        return html.unescape(re.search(rf'href="([^"]+)">{label}<', page).group(1))


class UploadTests(UploadCase):
    def developer_with_roof(self, login):
        account, owner = self.register("developer")
        self.device(owner, "roof")
        return account, self.member(login, owner)

    def client_of(self, aggregator, roles, *devices):
        account, owner = self.register("developer")
        self.drec("account", "delegation", "set", aggregator, "--roles", roles, *owner)
        return account, [self.device(owner, name) for name in devices]

    def test_local_hours_get_a_question_with_their_first_rows_and_their_zone(self):
        account, wanjiru = self.developer_with_roof("wanjiru")
        rows = "".join(f"roof,2024-03-05 {hour}:00,{energy},<b>\n"
                       for hour, energy in enumerate((1, 2, 4, 6, 7, 8, 8, 7, 6, 4, 2, 1), 6))
        url = wanjiru.upload("Device,Time,Yield (kWh),Note\n" + rows)[1]
        page = self.review(wanjiru, url, "2024-03-05 8:00")
        self.assertIn('value="Africa/Nairobi"', page)
        self.assertIn("&lt;b&gt;", page.partition('id="first-rows"')[2].partition("</table>")[0])
        self.confirm(wanjiru, self.review(wanjiru, url + "?time-zone=Africa/Nairobi"))
        self.assertEqual(self.active(account), 56)

    @pytest.mark.slow
    def test_the_devices_zone_is_the_default_unless_their_days_are_in_utc(self):
        proposal = re.compile(r'href="([^"]*time-zone=UTC[^"]*)"')
        for login, accepts, end in (("zawadi", True, "2024-03-01T21:00"), ("baraka", False, "2024-03-02T00:00")):
            account, person = self.developer_with_roof(login)
            page = self.review(person, person.upload(OWN + day("roof", 1, 50_000))[1])
            universal = html.unescape(proposal.search(page).group(1))
            if not accepts:
                page = self.review(person, universal)
                self.assertNotRegex(page, r'class="notice[^\n]*time-zone=')
            self.confirm(person, page)
            entry = self.json("transaction", "list", "--account", account, "--action", "submit-reads")["items"][0]
            self.assertIn(end, self.network.get(f"/v1/entries/{entry['entry']}/reads")[1].decode())
            # No choice is remembered for these columns.
            page = self.review(person, person.upload("device,start,end,kwh\n" + day("roof", 2, 50))[1])
            self.assertEqual(bool(proposal.search(page)), accepts)
        stated = OWN + "roof,2024-03-01T00:00Z,2024-03-02T00:00Z,50000\n"
        _, person = self.developer_with_roof("imani")
        self.assertNotRegex(self.review(person, person.upload(stated)[1]), proposal)

    @pytest.mark.slow
    def test_a_remembered_zone_yields_to_that_of_other_devices(self):
        account, owner = self.register("developer")
        sites = {"maipu": ("CHL", "-33.51", "-70.76", 3), "bali": ("IDN", "-8.65", "115.22", 16)}
        devices = {
            name: self.device(owner, name, "--country", country, "--latitude", latitude, "--longitude", longitude)
            for name, (country, latitude, longitude, _) in sites.items()
        }
        person = self.member("camila", owner)
        for number, name in enumerate(["maipu", "bali"] * 2):
            self.confirm(person, self.review(person, person.upload(OWN + day(name, 2 + number // 2, 50_000))[1]))
            entry = self.json("transaction", "list", "--account", account, "--action", "submit-reads")["items"][0]
            readings = self.network.get(f"/v1/entries/{entry['entry']}/reads")[1].decode()
            self.assertIn(f"T{sites[name][3]:02}:00:00", readings)
        self.assertEqual(self.active(account), 200)

        both = self.review(person, person.upload(OWN + day("maipu", 6, 50_000) + day("bali", 6, 50_000))[1])
        self.assertRegex(both, r'class="notice[^\n]*“timezone”')
        close = {"do": "close", "end": "2024-03-20", "sure": "yes", "device": devices["bali"]}
        person.ask("POST", "/my/devices/close", close)
        self.assertEqual(self.json("device", "show", devices["bali"])["effective"], "2024-03-19T16:00:00Z")

        # Hours do not show their zone, so the remembered one stays, with a link to the devices' own.
        hour = "maipu,2024-03-{0}T13:00{1},2024-03-{0}T14:00{1},5000\n"
        self.drec("readings", "submit", self.write("hour.csv", OWN + hour.format(10, "-03:00")), *owner)
        page = self.review(person, person.upload(OWN + hour.format(12, ""))[1])
        self.assertRegex(page, r'class="notice[^\n]*href="[^"]*time-zone=America(/|%2F)Santiago')

    def test_the_forecast_is_what_happens(self):
        account, ann = self.developer_with_roof("ann")
        self.confirm(ann, self.review(ann, ann.upload(OWN + day("roof", 1, 10_700))[1], "Issue 10 D-RECs"))
        rows = [
            day("roof", 1, 10_700),
            2 * day("roof", 2, 20_600),
            day("roof", 3, 9_000_000),
            day("roof", 4, -1),
            day("roof", 5, ""),
            day("shed", 1, 5),
        ]
        page = self.review(
            ann,
            ann.upload(OWN + "".join(rows))[1],
            "Issue 21 D-RECs",
            "too high for its device",
            "Issued now 20.6 kWh From earlier readings 0.7 kWh Carried forward 0.3 kWh",
            "Accepted 1 Already recorded 1 Duplicates 1 Refused 3 Empty or left out 1 Total 7",
        )
        refused = ann.ask("GET", self.link(page, "Download these rows"))[2].splitlines()
        self.assertEqual([line.split(",")[3] for line in refused], ["wh", "9000000", "-1", "5"])
        self.assertEqual(self.active(account), 10)
        self.assertIn("1 recorded, 2 already known, 3 refused", self.confirm(ann, page))
        self.assertEqual(self.active(account), 31)

    def test_refused_rows_come_back_in_the_users_language_and_separator(self):
        _, zoe = self.developer_with_roof("zoe")
        french = {"Accept-Language": "fr"}
        job = zoe.upload((OWN + day("roof", 1, 5_000) + day("roof", 2, -1)).replace(",", ";"))[1]
        expected = ["\ufeffdevice;start;end;wh;motif", "roof;2024-03-02;2024-03-03;-1;wh: énergie négative"]
        self.assertEqual(zoe.ask("GET", job + "/refused.csv", headers=french)[2].splitlines(), expected)
        zoe.ask("POST", job, {}, headers=french)
        self.finished(zoe, job)
        self.assertEqual(zoe.ask("GET", job + "/refused.csv", headers=french)[2].splitlines(), expected)

    def test_a_counter_continues_from_the_ledger(self):
        account, ben = self.developer_with_roof("ben")
        header = "deviceExternalId,type,unit,value,startDate,endDate\n"
        for first, values, issued in ((1, (500, 530), 30), (3, (570, 590), 60)):
            rows = "".join(
                f"roof,aggregate,kWh,{value},,2024-03-0{first + index}\n" for index, value in enumerate(values)
            )
            self.confirm(ben, self.review(ben, ben.upload(header + rows)[1], f"Issue {issued} D-RECs"))
        self.assertEqual(self.active(account), 90)

    def test_a_correction_shows_what_changes(self):
        account, cy = self.developer_with_roof("cyd")
        self.confirm(cy, self.review(cy, cy.upload(OWN + day("roof", 1, 50_000) + day("roof", 2, 40_000))[1]))
        job = cy.upload(OWN + day("roof", 1, 35_000) + day("roof", 2, 40_000))[1]
        page = self.review(cy, job, "1 row conflicts with another reading")
        page = self.review(
            cy,
            self.link(page, "Preview as a correction"),
            "Total 50 35 \N{MINUS SIGN}15",
            "≈ 35 D-RECs",
            "D-RECs withdrawn ≈ 50",
            "Corrections 1 Already recorded 1 Total 2",
        )
        self.assertIn(",50000,35000", cy.ask("GET", self.link(page, "Download all"))[2])
        self.assertEqual(self.active(account), 90)
        self.assertIn("1 earlier reading was withdrawn", self.confirm(cy, page))
        self.assertEqual(self.active(account), 75)

    @pytest.mark.slow
    def test_one_file_serves_the_clients_that_delegated(self):
        aggregator, keys = self.register("aggregator")
        one, _ = self.client_of(aggregator, "metering", "north", "roof")
        two, _ = self.client_of(aggregator, "metering", "south", "roof")
        three, _ = self.client_of(aggregator, "trading", "west")
        dee = self.member("dee", keys)
        rows = day("north", 1, 10_000) + day("south", 1, 20_000) + day("roof", 1, 5_000) + day("west", 1, 5_000)
        self.confirm(
            dee,
            self.review(
                dee,
                dee.upload(OWN + rows)[1],
                f"{one} 1 1 10 10",
                f"{two} 1 1 20 20",
                "Several clients have a device roof",
                "has not authorised you",
                "Accepted 2 Refused 2 Total 4",
            ),
        )
        name = self.json("show", two)["legalName"].upper()
        rows = f"{one},{day('roof', 1, 1_000)}{name},{day('roof', 1, 2_000)}A4,{day('roof', 1, 4_000)}"
        self.confirm(dee, self.review(dee, dee.upload("client," + OWN + rows)[1], "is not one of your clients"))
        self.assertEqual([self.active(account) for account in (one, two, three)], [11, 22, 0])
        headers = {"Authorization": f"Bearer {dee.token()}", "Content-Type": "text/csv"}
        for query, total in (("", 11), ("?clients=yes", 18)):
            answer = Client(self.port).ask(
                "POST", f"/v1/acting/{aggregator}/readings{query}", body=OWN + day("north", 2, 7_000), headers=headers
            )
            self.finished(dee, json.loads(answer[2])["job"].replace("/v1", "/my"))
            self.assertEqual(self.active(one), total)

    @pytest.mark.slow
    def test_clients_files_count_once_after_a_kill(self):
        aggregator, keys = self.register("aggregator")
        clients = [self.client_of(aggregator, "devices,metering")[0] for _ in range(4)]
        eve = self.member("eve", keys)
        table = "".join(f"{client},roof,-1,36,KEN,3{index},2021-01-01\n" for index, client in enumerate([*clients, ""]))
        page = self.review(eve, eve.upload(DEVICES + table, kind="devices")[1], f"{clients[2]} 1 32", "names no client")
        self.assertIn("4 recorded, 0 already known, 1 refused", self.confirm(eve, page))
        hours = [f"{datetime.datetime(2024, 1, 1) + datetime.timedelta(hours=hour):%FT%TZ}" for hour in range(2_001)]
        rows = "".join(
            f"{client},roof,{hours[hour]},{hours[hour + 1]},100.5\n" for hour in range(2_000) for client in clients
        )
        job = eve.upload("client," + OWN + rows)[1]
        eve.ask("POST", job, {})
        poll("the first client is served", lambda: self.active(clients[0]))
        self.network.kill()
        self.network.start()
        self.assertIn(", 0 refused", self.finished(eve, job))
        self.assertEqual([self.active(client) for client in clients], [201] * 4)


@unittest.skipUnless(CHROMIUM, "there is no Chromium")
class MappingWalkTests(PortalWalk, UploadCase):
    def upload(self, page, days):
        page.goto(self.home + "/my/readings")
        page.set_input_files("[name=file]", self.write("june.csv", vendor_file("KSM-14", days)))
        page.click("main button.primary")

    @pytest.mark.slow
    def test_a_mapping_is_chosen_checked_and_remembered(self):
        for mark, page in self.small_and_large():
            account, owner = self.register("developer")
            self.device(owner, "KSM-14")
            page.goto(self.invite("Fay", owner))
            self.fill(page, login=f"fay-{mark}", password=PASSWORD)
            page.click("main button.primary")
            self.upload(page, (13, 14))
            self.look(page)
            page.check("[name=column][value='Load (kWh)']")
            page.click("text=Update preview")
            page.wait_for_selector("text=It does not follow the sun")
            self.assertIn("It does not add up", page.inner_text("main"))
            confirm, notice = page.locator(".confirmation button"), page.locator(".confirmation .notice")
            self.assertEqual((confirm.is_visible(), notice.is_visible()), (True, False))
            page.get_by_label("Read “PV Yield (kWh)” as").select_option(label="Solar generation")
            self.assertEqual((confirm.is_visible(), notice.is_visible()), (False, True))
            page.get_by_label("Read “Load (kWh)” as").select_option(label="Consumption")
            page.click("text=Time zone, unit and other settings")
            self.fill(page.locator("#columns"), **{"time-zone": "Africa/Nairobi"})
            page.click("text=Update preview")
            page.wait_for_selector("text=It follows the sun")
            for text in ("It adds up", "2.7 kWh per kW"):
                self.assertIn(text, page.inner_text("main"))
            self.look(page)
            page.click("text=Time zone, unit and other settings")
            page.locator("#columns [name=interval]").press_sequentially("60")
            page.keyboard.press("Tab")
            self.assertFalse(confirm.is_visible())
            page.goto(page.url)
            page.click("text=Issue 108 D-RECs")
            page.wait_for_selector("h2:text('Done')")
            self.assertEqual(self.active(account), 108)
            self.upload(page, (14, 15))
            page.wait_for_selector("text=We applied your choices")
            self.assertIn("Accepted 24 Already recorded 24 Total 48", words(page.content()))
            page.click("text=Read this file without them")
            page.wait_for_selector("text=How should it be read?")
