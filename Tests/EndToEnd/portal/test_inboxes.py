"""Loggers and payment systems send to inboxes."""

import concurrent.futures
import datetime
import gzip
import pathlib
import unittest

import influxdb_client
import playwright.sync_api
from influxdb.exceptions import InfluxDBClientError
from influxdb_client.client.write_api import SYNCHRONOUS

import pytest

from harness.browser_user import User
from harness.connected_portal import DAY, ConnectedPortal, fields, windows
from harness.inboxes import Inbox, counter, payment
from harness.kill_steps import KillSteps
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.settings import CHROMIUM

ZONE = "Europe/Berlin"


def settled(portal, energy):
    return windows(ZONE, {day: value for day, value in energy.items() if day <= portal.ago(4)})


def lantern(portal, name):
    return portal.device(name, "--source", "payment-event", kilowatts=0.05)


class InboxTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.portal = portal = ConnectedPortal(PortalCluster(authorities=1))
        portal.require_approvals()
        portal.move_to(datetime.date(portal.now.year + 1, 11, 5))

    def inbox(self, kind="counters", **settings):
        inbox = Inbox(self.portal, kind, **settings)
        self.addCleanup(inbox.post, do="delete", sure="yes")
        return inbox

    def plant(self, name):
        device = self.portal.device(name)
        return device, self.inbox().link_counters({name: device}, ZONE)

    def assertNowhere(self, *texts):
        node = self.portal.site.node
        files = [pathlib.Path(node.log), *pathlib.Path(node.directory, "portal").glob("portal.sqlite*")]
        everything = b"".join(path.read_bytes() for path in files).lower()
        self.assertEqual([text for text in texts if text.lower().encode() in everything], [])

    def test_both_clients_start_and_write_as_loggers_use_them(self):
        inbox = self.inbox()
        old = inbox.client()
        self.assertEqual((old.ping(), old.get_list_database()), ("1.8", [{"name": "drec"}]))
        old.create_database("venus")
        old.create_retention_policy("venus_default", "30d", 1, default=True)
        old.write_points([])
        point = {
            "measurement": "kWh",
            "tags": {"name": "Süd, a=b"},
            "time": self.portal.now,
            "fields": {"value": 12.5, "note": 'two\n"lines"', "on": True},
        }
        for precision in "n", "u", "ms", "s", "m", "h":
            old.write_points([point], time_precision=precision)
        self.assertRaisesRegex(InfluxDBClientError, "400", old.query, "SELECT * FROM kWh")
        for token in inbox.secret, f"user:{inbox.secret}":
            with influxdb_client.InfluxDBClient(
                f"http://127.0.0.1:{self.portal.site.port}", token, org="drec", enable_gzip=True
            ) as new:
                self.assertTrue(new.ping())
                self.assertEqual(new.buckets_api().find_bucket_by_name("barn").name, "barn")
                self.assertEqual([org.name for org in new.organizations_api().find_organizations()], ["drec"])
                for bucket in "drec", "barn":
                    new.write_api(SYNCHRONOUS).write(bucket, record=point)
        self.assertEqual(inbox.send("q=CREATE+DATABASE+%22telegraf%22", "/query")[0], 200)
        self.assertEqual(Client(self.portal.site.port).ask("HEAD", "/ping")[0], 204)
        self.assertIn('"status":"pass"', Client(self.portal.site.port).ask("GET", "/health")[2])
        name = r"kWh,name=Süd\,\ a\=b value"
        self.assertEqual(list(inbox.series()), [name, "barn: " + name])

    def test_bad_writes_are_explained_and_their_good_lines_kept(self):
        inbox, packed = self.inbox(), {"Content-Encoding": "gzip"}
        self.assertEqual(inbox.send("a x=1\nb x=1,5\nc x=2")[0], 400)
        self.assertIn("line 2: unable to parse", inbox.text())
        self.assertIn("line 2: unable to parse", inbox.send("d x=1 5\nd x=")[1])
        self.assertEqual(inbox.send("d x=1", "/write?precision=days")[0], 400)
        self.assertEqual(inbox.send("d x=1", **packed)[0], 400)
        self.assertEqual(inbox.send(gzip.compress(b"#" * 5_000_001), **packed)[0], 413)
        self.assertEqual(inbox.send(b"#" * 5_000_001)[0], 413)
        self.assertEqual(list(inbox.series()), ["a x", "c x"])
        self.assertEqual(inbox.send("".join(f"m{number} x=1\n" for number in range(1_999)))[0], 204)
        self.assertEqual(inbox.send("solarcharger/Yield/System value=1")[0], 204)
        self.assertIn("2001 series are not linked", inbox.text())
        inbox.do("forget")
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            self.assertEqual(set(pool.map(inbox.send, (f"n{number} x=1" for number in range(64)))), {(204, "")})
        self.portal.restart()
        self.assertEqual(len(inbox.series()), 64)

    def test_samples_that_influxdb_would_take_are_dropped_with_the_status_that_the_owner_chose(self):
        ahead = int(self.portal.now.timestamp()) + 3 * 3_600
        for lines, kept, reason in (
            (f"b x=1 {ahead}", 1, "is in the future: check the clock, the time zone and the precision"),
            ("b x=1 946684800", 1, "is over 45 days ago"),
            ("".join(f"m{number} x=1\n" for number in range(2_000)), 2_000, "send only counters dropped=1"),
        ):
            inbox = self.inbox()
            self.assertEqual(inbox.send("a x=1\n" + lines, "/api/v2/write?precision=s"), (204, ""))
            self.assertIn(reason, inbox.text())
            self.assertEqual(len(inbox.series()), kept)
            for reports, status in ("yes", 400), ("no", 204):
                inbox.do("dropped", reports=reports)
                self.assertEqual(inbox.send("a x=1\n" + lines, "/api/v2/write?precision=s")[0], status)
                self.assertEqual(inbox.send("a x=2")[0], 204)

    def test_the_panels_counters_are_suggested_and_an_inverters_output_needs_an_answer_about_batteries(self):
        device, inbox = self.portal.device("Hybrid"), self.inbox()
        for setting in "# epvtotal: 0.1 kWh", "register: total_pv_generation", "[Generic] timezone =":
            self.assertIn(setting, inbox.text())
        for name, is_output in (
            ("AB12 pvenergytotal", True),
            ("AB12 epvtotal", False),
            ("kWh,entity_id=AB12_EacTotal value", True),
            ("energy total_power_yields", True),
            ("energy total_pv_generation", False),
        ):
            inbox.send(f"{name}=5")
            table = f"site,device\n{inbox.series()[name]},{device}\n"
            self.portal.person.upload(table, inbox.path + "/link", do="all", zone=ZONE, scale="1 kWh")
            self.assertEqual("Only without a battery" in inbox.text("/review"), is_output, name)
            self.assertEqual("the same energy twice" in inbox.text("/review"), name != "AB12 pvenergytotal", name)
            self.assertEqual(inbox.send_confirmation()[0], 422 if is_output else 303, name)
            if is_output:
                inbox.confirm(noBattery="yes")

    def test_payments_with_an_ignored_purpose_buy_no_days(self):
        portal, inbox = self.portal, self.inbox("payments", purposes="Down payment, Access rate payment")
        lamp = lantern(portal, "Kiosk")
        purposes = {60: "Downpayment", 50: "Access Rate Payment", 40: "Paygo Payment", 30: None}

        def recorded_days():
            inbox.pay(*(payment(ago, "Kiosk", portal.ago(ago), purpose=text) for ago, text in purposes.items()))
            inbox.wait()
            return sorted(start[:10] for start, _ in portal.recorded(lamp))

        self.assertEqual(recorded_days(), [str(portal.ago(ago)) for ago in (40, 30)])
        self.assertIn("at most 500", inbox.post(do="purposes", purposes="x" * 501)[2])
        inbox.do("purposes", purposes="Down payment")
        self.assertEqual(recorded_days(), [str(portal.ago(ago)) for ago in (50, 40, 30)])

    def test_a_secret_is_shown_once_does_one_thing_and_can_be_replaced(self):
        portal, inbox = self.portal, self.inbox()
        first = inbox.secret
        self.assertNotIn(first, portal.text(inbox.shown_at))
        self.assertEqual(inbox.send("a x=1", f"/write?u=logger&p={first}", Authorization="")[0], 204)
        self.assertEqual(inbox.send("a x=1", Authorization="")[0], 401)
        for path in "/v1/in/payments", f"/v1/acting/{portal.site.account}/readings":
            self.assertEqual(inbox.send("{}", path)[0], 401)
        ((key,),) = portal.site.change_file("SELECT publicKey FROM connection WHERE name = ?", inbox.name)
        portal.drec("account", "keys", "remove", key.hex(), *portal.owner)
        self.assertIn("key was removed", inbox.do("fetch"))
        self.assertEqual(inbox.send("a x=1")[0], 401)
        inbox.take_secret(inbox.post(do="secret", sure="yes"))
        self.assertEqual((inbox.send("a x=1")[0], inbox.send("a x=1", f"/write?p={first}")[0]), (204, 401))
        self.assertNowhere(first, inbox.secret)

    def test_energy_is_exact_through_a_clock_change_faults_a_reset_and_a_file(self):
        portal, (device, inbox) = self.portal, self.plant("Barn")
        energy = portal.sunshine((portal.ago(0) - datetime.date(portal.now.year, 10, 23)).days)
        counts = counter(energy, ZONE)
        times = list(counts)
        counts |= {time: counts[time] - counts[times[120]] for time in times[120:]}
        counts |= {times[12]: 4_294_967_295, times[23]: counts[times[23]] + 900, times[36]: 17, times[47]: 0}
        ((start, end),) = filed = windows(ZONE, {times[170].date(): 8_000})
        portal.drec(
            "readings", "submit", portal.write(f"device,start,end,wh\nBarn,{start},{end},8000\n"), *portal.owner
        )
        for _ in range(2):
            inbox.write("Barn", counts)
            self.assertIn("Reset or jump", inbox.do("fetch"))
            self.assertEqual(portal.recorded(device), settled(portal, energy) | filed)
        self.assertEqual(portal.text("/my/notifications").count(f"A counter of {inbox.name} was reset"), 1)

    def test_the_value_from_before_the_link_is_the_first_baseline(self):
        portal, device, inbox = self.portal, self.portal.device("Shed"), self.inbox()
        energy = portal.sunshine(5)
        first, *rest = list(counter(energy, ZONE).items())[::24]
        inbox.write("Shed", dict([first]))
        inbox.link_counters({"Shed": device}, ZONE).write("Shed", dict(rest))
        inbox.do("fetch")
        self.assertEqual(portal.recorded(device), settled(portal, energy))

    def test_unapproved_energy_of_counters_and_payments_waits(self):
        portal, (roof, counters), payments = self.portal, self.plant("Dairy"), self.inbox("payments")
        lamp = lantern(portal, "Stall")
        counters.write("Dairy", counter(portal.sunshine(5), ZONE))
        counters.do("fetch")
        payments.pay(payment(1, "Stall", portal.ago(40)))
        payments.wait()
        for device in roof, lamp:
            self.assertGreater(portal.waiting(device), 0)
            self.assertEqual(portal.waiting(device), sum(portal.recorded(device).values()))

    def test_a_daily_counter_records_nothing_and_a_wrong_unit_can_be_corrected(self):
        portal, (device, inbox) = self.portal, self.plant("Mill")
        energy = portal.sunshine(7)
        for day, value in energy.items():
            inbox.write("Mill", counter({day: value}, ZONE, start=0))

        def refuses(reason):
            self.assertIn(reason, inbox.do("fetch"))
            self.assertEqual(portal.recorded(device), {})
            inbox.do("unlink", site=dict(fields(portal.person.ask("GET", inbox.path)[2]))["site"])

        refuses("keeps falling")
        inbox.link_counters({"grott": device}, ZONE)
        inbox.write("grott", {time: 10 * count for time, count in counter(energy, ZONE).items()})
        refuses("rises too fast")
        inbox.link_counters({"grott": device}, ZONE, "0.1 kWh")
        self.assertEqual(portal.recorded(device), settled(portal, energy))

    def test_erased_names_do_not_return_and_recording_continues(self):
        portal, payments = self.portal, self.inbox("payments")
        roof, lamp = portal.device("Private roof"), lantern(portal, "Wanjiru")
        counters = self.inbox().link_counters({"Odhiambo": roof}, ZONE)
        counters.send("Odhiambo volts=230")
        payments.pay(payment(1, "Wanjiru", portal.ago(40)))
        payments.wait()
        for device in roof, lamp:
            self.assertIn(
                "is erased", portal.person.ask("POST", f"/my/devices/{device}", {"do": "erase", "sure": "yes"})[2]
            )
        counters.write("Odhiambo", counter(portal.sunshine(5), ZONE))
        payments.pay(payment(2, "Wanjiru", portal.ago(20)))
        self.assertEqual(payments.send('{"data": [{"name": "Achieng"}]}', "/v1/in/customers")[0], 201)
        counters.do("fetch")
        payments.wait()
        self.assertEqual([len(portal.recorded(device)) for device in (roof, lamp)], [2, 2])
        self.assertNowhere("Odhiambo", "Wanjiru", "Achieng", "MPESA-PRIVATE")

    @pytest.mark.slow
    def test_an_owner_creates_inboxes_and_links_a_counter_in_a_browser(self):
        portal, cluster = self.portal, self.portal.site
        device, energy = portal.device("Clinic"), portal.sunshine(8)
        cluster.node.portal = cluster.port

        def create(kind, **values):
            user.menu("Sources")
            user.click("Create inbox", f"main li:has-text('{kind}')")
            user.fill(name=kind, **values)
            if values:
                user.click("The energy from this day on")
                user.look("inbox-new")
            user.click("Create inbox")
            return Inbox(portal, page=user.page)

        with playwright.sync_api.sync_playwright() as driver:
            browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
            user = User(browser, cluster.node)
            user.visit("/my/login")
            user.fill(login="ann", password=PASSWORD)
            user.page.click("main .primary")
            inbox = create("InfluxDB")
            user.page.click("summary:has-text('Home Assistant')")
            user.look("inbox-secret")
            inbox.write("<b>solar", counter(energy, ZONE))
            inbox.send("solarcharger/Yield/Power,instanceNumber=279,name=Kisumu,portalId=c0619ab12345 value=2310.5")
            user.click("Check again")
            user.click("Link counters")
            user.page.locator("[name^=device-]").first.fill("Clinic")
            user.page.fill("#f-page-zone", ZONE)
            user.page.select_option("#f-page-scale", "1 kWh")
            user.look("inbox-link")
            user.click("Preview")
            inbox.write("<b>solar", counter(energy, ZONE))
            inbox.do("fetch")
            user.awaits("Plausible")
            user.look("inbox-review")
            self.assertEqual(portal.recorded(device), {})
            user.click("The time zones are right")
            user.click("Start recording")
            inbox.wait()
            self.assertEqual(portal.recorded(device), settled(portal, energy))
            user.awaits("<b>solar total", inbox.path)
            user.look("inbox")
            inbox = create("Payments", days="7", **{"from": str(portal.ago(30))})
            inbox.pay(payment(1, "SHS-404", portal.ago(9)), {})
            user.awaits("No device has this name", inbox.path)
            user.look("inbox-payments")


class InboxKillTests(KillSteps):
    @pytest.mark.slow
    def test_a_run_can_be_killed_at_every_commit(self):
        portal = ConnectedPortal(self.site)
        roof, lamp = portal.device("Plant"), lantern(portal, "Lamp")
        counters, payments = Inbox(portal, "counters").link_counters({"solar": roof}, "UTC"), Inbox(portal, "payments")
        first = portal.ago(38)
        # Half a watt-hour more each day, so that a lost fraction shows.
        counts = [
            (time, count / 2) for time, count in counter({first + n * DAY: 20_001 for n in range(34)}, "UTC").items()
        ]

        def count(step):
            counters.write("solar", dict(counts[: 24 * step + 2]))
            counters.do("fetch")

        def pay(step):
            payments.pay(payment(step, "Lamp", first + step * DAY, days_active=1))
            payments.wait()

        self.at_every_step(
            count, lambda step, _: self.assertEqual(sum(portal.recorded(roof).values()), 20_001 * step // 2), 8
        )
        self.at_every_step(pay, lambda step, _: self.assertEqual(len(portal.recorded(lamp)), step), 6)
