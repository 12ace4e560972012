"""Connecting a vendor in the portal, with good and bad input."""

import csv
import io
import pathlib
import unittest

import playwright.sync_api

import pytest

from harness.browser_user import invited
from harness.connected_portal import ConnectedPortal, Source, fields
from harness.page_text import words
from harness.portal_client import Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll
from harness.settings import CHROMIUM
from harness.vendor_cloud import VendorCloud


class SourcePageTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.portal = portal = ConnectedPortal(PortalCluster(authorities=1))
        portal.clouds["solis"].write_override(portal.folder, name="impatient", timeout=2)
        portal.restart()

    def setUp(self):
        for cloud in self.portal.clouds.values():
            cloud.recover()
            cloud.sites.clear()
            cloud.requests.clear()

    def connect(self, *arguments, **changed):
        source = self.portal.connect(*arguments, **changed)
        self.addCleanup(source.post, do="delete", sure="yes")
        return source

    def assertComplete(self, site):
        self.assertEqual(self.portal.recorded(site.device), self.portal.settled(site))

    def plant(self, cloud, days=12, **options):
        """Solis checks the clock, so it is the real one here. No day with energy settles during a test."""
        site = self.portal.plant(cloud, days, **options)
        site.energy |= {self.portal.ago(day): None for day in (2, 3, 4, 5)}
        return site

    @pytest.mark.slow
    def test_an_owner_connects_links_previews_and_confirms_in_a_browser(self):
        portal, cluster, cloud = self.portal, self.portal.site, self.portal.clouds["huawei"]
        site = self.plant(cloud, 30)
        cloud.add_site("Kisumu <b>clinic</b> & school", "Africa/Nairobi", 7_300, portal.sunshine(30))
        cloud.add_site("Not ours", watts=99_000)
        sized = portal.device("KSM-2", kilowatts=7.3)
        cluster.node.portal = cluster.port
        with playwright.sync_api.sync_playwright() as driver:
            browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
            user = invited(cluster.network, browser, cluster.node, "bea", portal.owner)
            user.menu("Sources")
            user.look("sources")
            user.click("Connect", "main li:has-text('Huawei')")
            user.sees("Untried")
            user.look("source-credentials")
            user.fill(username=cloud.credentials["username"], password=cloud.credentials["password"])
            user.click("Connect")
            user.page.wait_for_selector("text=Which site is which device?")
            source = Source(portal, "/my" + user.page.url.split("/my")[1].removesuffix("/link"), "")
            self.addCleanup(source.post, do="delete", sure="yes")
            suggested = [field.input_value() for field in user.page.locator("[name^=device-]").all()]
            self.assertEqual(suggested, [site.device, sized, ""])
            user.click("Preview")
            user.sees("2 sites have a problem", "Enter a time zone", "Kisumu <b>clinic</b> & school")
            user.look("source-link")
            user.page.fill("#f-page-zone", "Africa/Nairobi")
            user.click("Preview")
            source.wait()
            user.awaits("Plausible")
            user.look("source-review")
            self.assertEqual(portal.recorded(site.device), {})
            user.click("The time zones are right")
            user.click("Start recording")
            source.wait()
            self.assertComplete(site)
            site.energy[portal.ago(8)] = 0
            source.do("fetch")
            user.visit(source.path)
            user.look("source")
            user.click("View differences")
            user.look("source-findings")
            site.energy = {day: value and value - 2_000 for day, value in site.energy.items()}
            source.do("fetch")
            user.awaits("Replace the readings", source.path)
            user.look("source-paused")

    @pytest.mark.slow
    def test_each_vendor_delivers_its_energy_and_no_secret_is_shown_or_stored(self):
        portal, shown = self.portal, ""
        for cloud in portal.clouds.values():
            site = self.plant(cloud, 40)
            source = self.connect(cloud).link(40, site)
            self.assertComplete(site)
            cloud.fail("error page")
            self.assertIn("could not be used", source.do("fetch"))
            form = {"vendor": cloud.vendor, **portal.credentials(cloud)}
            shown += portal.person.ask("GET", source.path)[2] + portal.person.ask("POST", "/my/sources", form)[2]
            passwords = {name: value for name, value in form.items() if name.startswith("password")}
            shown += Client(portal.site.port).ask("POST", "/my/sources", passwords)[2]
        files = [pathlib.Path(portal.site.node.log), *pathlib.Path(portal.folder).parent.glob("portal.sqlite*")]
        everything = shown.encode() + b"".join(path.read_bytes() for path in files)
        for cloud in portal.clouds.values():
            self.assertTrue(cloud.secrets)
            self.assertEqual([secret for secret in cloud.secrets if secret.encode() in everything], [])

    def test_a_wrong_password_is_tried_once_and_reported(self):
        portal, cloud = self.portal, self.portal.clouds["deye"]
        site, source = self.plant(cloud), self.connect(cloud, password="wrong")
        self.assertIn("refused the credentials", source.wait())
        portal.restart()
        source.do("fetch")
        self.assertEqual(cloud.count(), 1)
        for path in "/my", "/my/notifications":
            self.assertIn(f"{source.name} has stopped", portal.text(path))
        source.do("credentials", **portal.credentials(cloud))
        source.link(12, site)
        self.assertComplete(site)

    def test_a_missing_permission_halves_no_batch_and_needs_no_new_credentials(self):
        cloud = self.portal.clouds["huawei"]
        sites = [self.plant(cloud) for _ in range(2)]
        source = self.connect(cloud)
        source.propose(12, *sites)
        source.wait()
        cloud.fail("no permission", on="energy")
        source.confirm()
        text = source.wait()
        self.assertIn("lacks a permission (code 401)", text)
        self.assertNotIn("does not know this site", text)
        self.assertEqual([len(request.sites) for request in cloud.requests if request.fault], [2])
        cloud.recover()
        source.do("fetch")
        self.assertComplete(sites[1])

    def test_a_value_that_includes_discharge_needs_an_answer_about_batteries(self):
        portal, cloud = self.portal, self.portal.clouds["huawei"]
        output = {"yield": "inverter_power"}
        site, source = self.plant(cloud), self.connect(cloud, **output)
        source.propose(12, site)
        self.assertIn("None of these plants has a battery", source.text("/review"))
        self.assertIn("A battery earns no certificates", source.send_confirmation(noBattery="no")[2])
        source.wait()
        self.assertEqual(portal.recorded(site.device), {})
        source.do("credentials", **portal.credentials(cloud))
        source.confirm()
        source.wait()
        self.assertComplete(site)
        changed = portal.credentials(cloud, **output)
        self.assertIn("None of these plants has a battery", source.post(do="credentials", **changed)[2])
        self.assertEqual(source.post(do="credentials", noBattery="yes", **changed)[0], 303)

    def test_credentials_never_follow_a_description_to_another_address(self):
        portal, cloud, other = self.portal, self.portal.clouds["growatt"], VendorCloud("growatt")
        source = self.connect(cloud).link(12, self.plant(cloud))
        for described, text in (other, "no longer offers the vendor at the same address"), (cloud, "Active"):
            described.write_override(portal.folder)
            portal.restart()
            self.assertIn(text, source.do("fetch"))
        self.assertEqual(other.requests, [])

    def test_bad_responses_record_nothing_and_disturb_no_other_source(self):
        portal, cloud, elsewhere = self.portal, self.portal.clouds["solis"], VendorCloud("solis")
        site, source = self.plant(cloud), self.connect(cloud, "impatient")
        cloud.fail("error page", on="energy")
        source.link(12, site)
        for fault in "changed unit", "100 MB", "gzip bomb", "cut off", "redirect", "slow drip":
            cloud.recover()
            cloud.fail(fault, on="energy", to=elsewhere)
            self.assertIn("Needs attention", source.do("fetch"))
            self.assertEqual((cloud.requests[-1].fault, portal.recorded(site.device)), (fault, {}))
        self.assertEqual(elsewhere.requests, [])
        cloud.recover()
        cloud.fail("slow drip", on="sites", times=1)
        slow = self.connect(cloud)
        poll("the slow response starts", lambda: cloud.faults[0].times == 0)
        source.do("fetch")
        self.assertComplete(site)
        self.assertIn("Asking the vendor", slow.text("/link"))

    @pytest.mark.slow
    def test_a_fleet_is_listed_in_pages_registered_from_its_table_and_linked_at_once(self):
        portal, cloud = self.portal, self.portal.clouds["huawei"]
        energy = {portal.ago(day): 10_000 + day for day in (1, 6, 7)}
        sites = [cloud.add_site(f"=Home #{number}", "Africa/Nairobi", energy=energy) for number in range(201)]
        cloud.fail("repeated page")
        source = self.connect(cloud)
        self.assertIn("repeated page", source.wait())
        cloud.recover()
        self.assertIn("201 sites are not linked", source.do("fetch"))
        rows = list(
            csv.DictReader(
                io.StringIO(portal.person.ask("GET", source.path + "/link?table=devices")[2].lstrip("\ufeff"))
            )
        )
        self.assertEqual((len(rows), rows[0]["externalId"], rows[0]["projectName"]), (201, "Home 0", "'=Home #0"))
        table = io.StringIO()
        writer = csv.DictWriter(table, rows[0])
        writer.writeheader()
        writer.writerows(
            row | {"countryCode": "KEN", "latitude": -1.28, "longitude": 36.82, "commissioningDate": portal.ago(9)}
            for row in rows
        )
        portal.drec("device", "import", portal.write(table.getvalue()), *portal.owner)
        links = portal.person.ask("GET", source.path + "/link?table=sites")[2]
        self.assertEqual(portal.person.upload(links, source.path + "/link", do="all", zone="Africa/Nairobi")[0], 303)
        source.wait()
        for refused in sites[::10]:
            cloud.fail("failing site", site=refused.id)
        sites[7].energy = {portal.ago(6): -5_000}
        source.confirm()
        self.assertIn("invalid rows", source.wait())
        recorded = [sum(portal.recorded(row["device"]).values()) for row in csv.DictReader(io.StringIO(links))]
        self.assertEqual(recorded, [0 if number == 7 or number % 10 == 0 else 20_013 for number in range(201)])
        cloud.add_site("Home 201")
        self.assertIn("1 site is not linked", source.do("fetch"))
        self.assertIn(f"{source.name} has 1 new site", portal.text("/my/notifications"))

    def test_wrong_links_are_explained_and_only_reviewed_ones_are_confirmed(self):
        portal, cloud = self.portal, self.portal.clouds["solarman"]
        one, two = self.plant(cloud), self.plant(cloud)
        source = self.connect(cloud)
        source.wait()
        for rows, problem in {
            "": "at least one site",
            "7,roof,UTC": "line 2 is unknown",
            f"{one.id},D999,UTC": "one of your devices",
            f"{one.id},roof,EAT": "Enter a time zone",
            f"{one.id},roof,UTC\n{one.id},roof,UTC": "line 3",
            f"{one.id},roof,UTC\n{two.id},roof,+03:00": "the same time zone",
        }.items():
            status, _, page = portal.person.upload(f"site,device,timeZone\n{rows}\n", source.path + "/link", do="all")
            self.assertEqual(status, 422)
            self.assertIn(problem, words(page))
        source.propose(12, one)
        links = dict(fields(portal.person.ask("GET", source.path + "/review")[2]))["links"]
        self.assertIn("Confirm this", source.post("/review", do="confirm", links=links, unclaimed="no")[2])
        source.propose(12, two)
        self.assertIn("have changed meanwhile", source.post("/review", do="confirm", links=links, unclaimed="yes")[2])
        source.wait()
        self.assertEqual(portal.recorded(one.device), {})

    def test_a_source_is_private_and_its_key_only_submits_readings_until_it_is_deleted(self):
        portal, cluster, cloud = self.portal, self.portal.site, self.portal.clouds["victron"]

        def keys():
            return set(cluster.node.ask(f"/v1/accounts/{cluster.account}")["keys"])

        before, site = keys(), self.plant(cloud)
        source = self.connect(cloud).link(12, site)
        (key,) = keys() - before
        self.assertEqual(cluster.node.ask(f"/v1/keys/{key}")["roles"], ["metering"])
        path = f"{cluster.folder}/rival.key"
        rival = portal.drec(
            "account",
            "register",
            "--kind",
            "developer",
            "--name",
            "Rival",
            "--country",
            "KEN",
            "--new-key",
            path,
            *portal.initiative,
        ).split()[0]
        stranger = Client(cluster.port)
        stranger.join(
            portal.drec(
                "portal", "invite", "Eve", "--config", cluster.node.configuration, "--key", path, "--account", rival
            ).strip(),
            "eve",
        )
        for page in "", "/link", "/review":
            self.assertEqual(stranger.ask("GET", source.path + page)[0], 404)
            self.assertEqual(stranger.ask("POST", source.path + page, {"do": "delete", "sure": "yes"})[0], 404)
        portal.drec("account", "keys", "remove", key, *portal.owner)
        self.assertIn("key was removed", source.do("fetch"))
        site.energy[portal.ago(8)] -= 1_000
        source.do("credentials", **portal.credentials(cloud))
        self.assertComplete(site)
        source.post(do="delete", sure="yes")
        self.assertEqual(keys(), before)
        self.assertEqual(cluster.change_file("SELECT * FROM site WHERE code = ?", site.id), [])
