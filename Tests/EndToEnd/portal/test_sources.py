"""Energy from vendors' clouds reaches the ledger to the watt-hour, as days and weeks pass."""

import datetime
import os
import shutil
import unittest

import pytest

from harness.connected_portal import ConnectedPortal
from harness.portal_cluster import PortalCluster


class SourceTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.portal = ConnectedPortal(PortalCluster(authorities=1))
        cls.portal.clouds["growatt"].write_override(cls.portal.folder, name="scarce", limits={"callsPerDay": 10})
        cls.portal.require_approvals()
        cls.portal.move_to(cls.portal.ago(-1))

    def setUp(self):
        self.maxDiff, self.cloud = None, self.portal.clouds["growatt"]
        for cloud in self.portal.clouds.values():
            cloud.recover()
            cloud.sites.clear()
            cloud.requests.clear()

    def connect(self, cloud=None, vendor=None):
        source = self.portal.connect(cloud or self.cloud, vendor)
        self.addCleanup(source.post, do="delete", sure="yes")
        return source

    def linked(self, days):
        site = self.portal.plant(self.cloud, days)
        return site, self.connect().link(days, site)

    def pass_days(self, days, *reporting, minutes=0):
        for site in reporting:
            site.energy |= {self.portal.ago(-day): 11_000 + day for day in range(1, days + 1)}
        self.portal.move_to(self.portal.ago(-days), minutes)

    def assertComplete(self, *sites):
        for site in sites:
            self.assertEqual(self.portal.recorded(site.device), self.portal.settled(site))

    @pytest.mark.slow
    def test_days_arrive_by_themselves_across_clock_changes_expired_logins_and_new_year(self):
        portal = self.portal
        portal.move_to(datetime.date(portal.now.year + 1, 12, 29))
        plants = {}
        # Santiago's clocks skip midnight in September, and Berlin has a day of 25 hours in October.
        for vendor, zone in ("victron", "Europe/Berlin"), ("huawei", "America/Santiago"), ("deye", "Asia/Kolkata"):
            site = portal.plant(portal.clouds[vendor], 120, zone)
            plants[self.connect(portal.clouds[vendor]).link(120, site)] = site
        for days in 1, 6:
            portal.clouds["huawei"].expire_tokens()
            self.pass_days(days, *plants.values())
            for source, site in plants.items():
                self.assertIn("Up to date", source.wait())
                self.assertComplete(site)
        self.assertEqual([len(portal.recorded(site.device)) for site in plants.values()], [124] * 3)
        self.assertEqual([portal.clouds[vendor].count("login") for vendor in ("huawei", "deye")], [3, 1])

    @pytest.mark.slow
    def test_the_last_day_of_a_month_raises_no_alarm_at_deye(self):
        portal, cloud = self.portal, self.portal.clouds["deye"]
        portal.move_to(portal.ago(-40).replace(day=1) - datetime.timedelta(2))
        site = portal.plant(cloud, 8)
        source = self.connect(cloud).link(8, site)
        self.pass_days(1, site)
        self.assertIn("Up to date", source.wait())
        self.assertComplete(site)
        new = portal.plant(cloud, 0)
        source.do("fetch")
        source.link(0, new)
        self.assertEqual((cloud.requests[-1].sites, cloud.requests[-1].days), ([new.id], [portal.ago(1)]))

    def test_a_daily_quota_holds_across_kills_and_the_estimate_comes_true(self):
        self.pass_days(1)
        sites = [self.portal.plant(self.cloud, 50) for _ in range(3)]
        source = self.connect(vendor="scarce").link(50, *sites)
        self.assertIn("catching up takes about 2 days", source.text())
        self.portal.restart()
        source.do("fetch")
        twin = self.connect(vendor="scarce")
        twin.wait()
        twin.post(do="delete", sure="yes")
        self.assertEqual(self.cloud.count(), 10)
        for day in 1, 2:
            self.pass_days(1, *sites, minutes=20 * day)
            source.wait()
            self.assertIn(self.cloud.count() - 10 * day, range(1, 11))
        self.assertComplete(*sites)

    def test_unapproved_energy_waits(self):
        site, _ = self.linked(5)
        self.assertGreater(self.portal.waiting(site.device), 0)
        self.assertEqual(self.portal.waiting(site.device), sum(self.portal.settled(site).values()))

    def test_a_portal_from_a_backup_repeats_nothing(self):
        portal, node = self.portal, self.portal.site.node
        site, source = self.linked(8)
        backup = os.path.join(portal.site.folder, "backup")
        portal.drec("node", "backup", backup, "--config", node.configuration, "--keys", backup + "-keys")
        (saved,) = [folder for folder, _, names in os.walk(backup) if "portal.sqlite" in names]
        self.assertEqual(sorted(os.listdir(saved + "/connectors")), sorted(os.listdir(portal.folder)))
        self.pass_days(3, site)
        source.wait()
        node.stop()
        shutil.copy(saved + "/portal.sqlite", os.path.dirname(portal.folder))
        site.energy[portal.ago(8)] -= 3_000
        self.pass_days(1, site)
        self.assertIn("Active", source.do("fetch"))
        self.assertComplete(site)
