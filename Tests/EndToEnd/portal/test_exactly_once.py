"""Forms, tokens, orders and uploads have their effect once, whenever the node is killed and after a restore."""

import contextlib
import itertools
import os
import shutil
import sqlite3
import time
import unittest

import pytest

from harness.kill_steps import CUT_OFF, KillSteps
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll

pytestmark = pytest.mark.heavy

REDEMPTION = {"deed": "use", "beneficiary": "Canteen", "location": "KEN", "purpose": "Monthly", "anyYear": "yes"}
DEVICES = "externalId,address,latitude,longitude,countryCode,capacity,commissioningDate,deviceDescription\n"


@unittest.skipUnless(shutil.which("cc"), "the kills need a C compiler")
class KillTests(KillSteps):
    @pytest.mark.slow
    def test_a_transfer_by_token(self):
        def check(step, answer):
            self.assertEqual((answer[0], self.site.bought()), (200, 3 * step), answer)
            entry = self.site.node.ask(f"/v1/entries/{answer[1]['entry']}")
            self.assertEqual(entry["action"]["name"], "trade")

        self.at_every_step(
            lambda step: self.site.act("transfers", {"kilowattHours": 3, "to": self.site.buyer}, f"sale {step}"),
            check,
            least=4,
        )

    @pytest.mark.slow
    def test_a_redemption_by_form(self):
        def check(step, answer):
            self.assertEqual((answer[1][:13], self.site.redeemed()), ("/my/receipts/", [2] * step), answer)

        self.at_every_step(
            lambda step: self.site.person.ask(
                "POST",
                "/my/certificates/sign",
                {**REDEMPTION, "amount": "2", "period": "2025", "number": f"{step:032x}"},
            ),
            check,
            least=4,
        )

    @pytest.mark.slow
    def test_a_table_of_devices_keeps_its_profiles(self):
        def request(step):
            rows = "".join(
                f"H{step}-{n},House {n},-1.{step:02},36.{n}5,KEN,2,2022-01-01,Rooftop Solar\n" for n in range(3)
            )
            return self.site.finish("devices", DEVICES + rows, f"homes {step}")

        def profiles():
            with contextlib.closing(
                sqlite3.connect(os.path.join(self.site.node.directory, "registry.sqlite"), timeout=60)
            ) as file:
                return file.execute("SELECT count(*) FROM profile").fetchone()[0]

        before = profiles()

        def check(step, answer):
            self.assertEqual((answer[0], answer[1]["recorded"] + answer[1]["known"]), (200, 3), answer)
            self.assertEqual(len(list(self.site.node.pages("/v1/devices"))), 1 + 3 * step)
            self.assertEqual(profiles(), before + 3 * step)

        self.at_every_step(request, check, least=12)

    @pytest.mark.slow
    def test_a_monthly_order(self):
        site = self.site
        site.person.ask("POST", "/my/orders", {**REDEMPTION, "share": "100", "most": "5"})
        for step in itertools.count(1):
            site.node.kill()
            # An order's id and month name its run, so another id makes it a new one.
            site.change_file("UPDATE standing_order SET id = id + 1, next = ?, note = ''", int(time.time()) - 1)
            self.arm(step)
            site.start()

            def is_over():
                with contextlib.suppress(*CUT_OFF):
                    return not site.node.runs or site.order_notes()

            poll(site.node.account, is_over)
            was_killed = self.was_killed()
            self.assertEqual(poll(site.node.account, site.order_notes), ["5 kWh redeemed for Canteen"])
            self.assertEqual(site.redeemed(), [5] * step)
            if not was_killed:
                return self.assertGreater(step, 8)


@unittest.skipUnless(shutil.which("cc"), "the kills need a C compiler")
class SingleStepTests(KillSteps):
    """Under rules 10, the portal's journal stands in for the ledger's operations."""

    rules = 10

    test_a_transfer_by_token = KillTests.test_a_transfer_by_token
    test_a_monthly_order = KillTests.test_a_monthly_order

    @pytest.mark.slow
    def test_a_suspension_gets_its_reason_once(self):
        site = self.site
        initiative = ["--key", f"{site.network.directory}/keys/initiative.key", "--account", "A1"]
        staff = Client(site.port)
        staff.join(site.drec("portal", "invite", "Ida", "--config", site.node.configuration, *initiative)
                   .stdout.strip(), "ida")
        site.token, site.account = staff.token(roles="all"), "A1"
        body = {"device": "D1", "reason": "other", "note": "No meter"}

        def check(step, answer):
            self.assertEqual(answer[0], 200, answer)
            self.assertEqual(len(list(site.node.pages("/v1/documents?kind=case"))), step)
            site.drec("device", "reinstate", "D1", *initiative)

        self.at_every_step(
            lambda step: site.act("device-suspend", body, f"check {step}"), check, 6)


class RestoreTests(unittest.TestCase):
    def test_work_after_the_backup_is_not_repeated(self):
        site = PortalCluster(authorities=4)
        node, other = site.network.nodes[:2]
        site.person.ask("POST", "/my/orders", {**REDEMPTION, "share": "50"})
        trade = {"kilowattHours": 7, "to": site.buyer}
        early = site.act("transfers", trade, "before the backup")
        site.make_orders_due()
        backup, keys = (os.path.join(site.folder, name) for name in ("backup", "keys"))
        site.drec("node", "backup", backup, "--config", node.configuration, "--keys", keys)
        node.kill()
        site.start()
        note = poll(node.account, site.order_notes)
        late = [site.act("transfers", trade, f"after the backup {number}") for number in range(3)]
        readings = site.new_readings(200)
        site.finish("readings", readings, "2024")
        site.network.await_same_head()
        redeemed, totals = site.redeemed(other), other.ask("/v1/devices/D1")["wattHours"]
        self.assertEqual((redeemed, site.bought(other)), ([1263], 28))

        node.kill()
        shutil.rmtree(node.directory)
        self.assertIn(
            "--resume-signing", site.drec("node", "restore", backup, "--keys", keys, "--to", node.directory).stdout
        )
        site.start(["--resume-signing"])
        # The first one comes while the node is still catching up.
        self.assertEqual(
            [site.finish("transfers", trade, f"after the backup {number}") for number in (2, 0, 1)],
            [late[2], late[0], late[1]],
        )
        self.assertEqual(site.act("transfers", trade, "before the backup"), early)
        self.assertEqual(site.person.ask("POST", "/my/login", {"login": "ann", "password": PASSWORD})[0], 303)
        self.assertEqual(poll(node.account, site.order_notes), note)
        again = site.finish("readings", readings, "2024")[1]
        self.assertEqual((again["recorded"], again["known"]), (0, 200))
        self.assertEqual(site.act("transfers", trade, "after the restore")[0], 200)
        site.network.await_same_head()
        self.assertEqual((site.redeemed(other), site.bought(other)), (redeemed, 35))
        self.assertEqual(other.ask("/v1/devices/D1")["wattHours"], totals)


class ManyLotsTests(unittest.TestCase):
    @pytest.mark.slow
    def test_a_share_of_one_origin_takes_several_transactions(self):
        site = PortalCluster(authorities=1)
        # Two kinds of device take turns on their project's axis, so each device is a run of its own.
        names = [f"M{number:03}" for number in range(700)]
        site.finish(
            "devices",
            DEVICES
            + "".join(
                f"{name},,-1.{number // 10:02},36.{number % 10}5,KEN,20,2022-01-01,"
                f"{('Mini-Grid', 'Irrigation Pump')[number % 2]}\n"
                for number, name in enumerate(names)
            ),
            "devices",
        )
        table = "device,start,end,wh\n" + "".join(f"{name},2024-01-01,2024-01-02,10000\n" for name in names)
        self.assertEqual(site.finish("readings", table, "readings")[1]["recorded"], 700)
        matching = f"/v1/accounts/{site.account}/matching?kind=miniGrid"
        page = site.node.ask(matching)
        self.assertEqual((len(page["ranges"]), page["next"] is None), (256, False))
        generated = 3_500
        site.person.ask(
            "POST", "/my/orders", {"deed": "transfer", "to": site.buyer, "share": "75", "madeBy": "miniGrid"}
        )
        site.node.kill()
        site.make_orders_due()
        site.start()
        self.assertEqual(poll(site.node.account, site.order_notes),
                         [f"{generated * 3 // 4:,} kWh transferred to buyer"])
        self.assertEqual(site.bought(), generated * 3 // 4)
        self.assertEqual(site.node.ask(matching)["kilowattHours"], generated - generated * 3 // 4)
