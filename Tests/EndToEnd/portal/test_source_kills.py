"""A source's run is killed before and after each of its commits."""

import contextlib
import itertools

import pytest
from harness.connected_portal import ConnectedPortal
from harness.kill_steps import CUT_OFF, KillSteps


class SourceKillTests(KillSteps):
    @pytest.mark.slow
    def test_new_days_and_a_correction_are_recorded_once(self):
        portal = ConnectedPortal(self.site)
        portal.move_to(portal.ago(-1))
        cloud = portal.clouds["deye"]
        site = portal.plant(cloud, 8)
        source = portal.connect(cloud).link(8, site)
        for step in itertools.count(1):
            # Held back, so that the kill meets the run and not the login.
            self.site.change_file("UPDATE connection SET nextRun = 1 << 40")
            portal.move_to(portal.ago(-1))
            site.energy = portal.sunshine(3) | site.energy
            site.energy[portal.ago(6)] -= 1_000
            cloud.expire_tokens()
            self.arm(step)
            self.site.change_file("UPDATE connection SET nextRun = 0, listingDue = 0, recheckDue = 0")
            with contextlib.suppress(*CUT_OFF):
                source.wait()
            was_killed = self.was_killed()
            self.assertIn("Active", source.wait(), step)
            self.assertEqual(portal.recorded(site.device), portal.settled(site), step)
            if not was_killed:
                break
        self.assertGreater(step, 20)
        entries = list(self.site.node.pages(f"/v1/transactions?account={self.site.account}&action=submitReads"))
        self.assertEqual(len(entries), 2 + 2 * step)
