"""An owner's devices in the portal: their papers, previews and remedies."""

import concurrent.futures
import datetime
import pathlib
import re

from harness.document_author import DocumentAuthor
from harness.platform_client import Platform
from harness.portal_client import Client, PortalNetwork
from harness.running_network import FAILED

NAME, ADDRESS = "Wanjiru-roof", "Acacia Lane 7"


class DevicePaperTests(PortalNetwork):
    def roof(self, owner):
        table = f"name,country,lat,lon,kW,since,address\n{NAME},KEN,-1.28,36.{owner[3][1:]}1,20,2021-03-01,{ADDRESS}\n"
        return self.rows("device", "import", self.write("devices.csv", table), *owner)["registered"][0]["device"]

    def send_papers(self, owner, device, reviewer):
        options = ["--to", reviewer, "--subject", "Papers", "--note", "Visited", "--devices", device]
        return str(self.json("document", "send", *options, *owner)["number"])

    def test_an_approval_after_the_preview_needs_a_new_confirmation(self):
        (account, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        papers = self.send_papers(owner, self.roof(owner), reviewer)
        user = self.member("uploader", owner)
        start, end = (datetime.date.today() - datetime.timedelta(ago) for ago in (4, 3))
        job = user.upload(f"device,start,end,wh\n{NAME},{start}T00:00Z,{end}T00:00Z,60000\n", kind="reads")[1]

        def figures(page):
            """They end with the Wh that are issued, declared, waiting, held, lost and replaced."""
            return re.search(r'name="seen" value="([\d ]+)"', page)[1]

        seen = figures(user.ask("GET", job)[2])
        self.assertRegex(seen, " 0 0 60000 0 0 0$")
        self.drec("review", "approve", papers, "--from", str(start - datetime.timedelta(1)), *auditor)
        before = self.network.get("/v1/transactions?limit=1")
        status, _, preview = user.ask("POST", job, {"seen": seen})
        self.assertEqual(status, 200)
        self.assertRegex(figures(preview), " 60000 0 0 0 0 0$")
        # A job that had started would show its progress instead.
        self.assertEqual(figures(user.ask("GET", job)[2]), figures(preview))
        self.assertEqual(self.network.get("/v1/transactions?limit=1"), before)
        self.confirm(user, preview)
        self.assertEqual([lot["kilowattHours"] for lot in self.json("lot", "list", "--owner", account)["items"]], [60])

    def test_unapproved_energy_from_the_platforms_api_waits(self):
        account, owner = self.register("developer")
        device, api = self.roof(owner), Platform(self.port, self.member("integrator", owner).token())
        days = [f"{datetime.date.today() - datetime.timedelta(ago)}T00:00:00.000Z" for ago in range(8, 2, -1)]
        api.send(NAME, "History", (days[0], days[1], 10))
        api.send(NAME, "Delta", ("", days[2], 20))
        api.send(NAME, "Delta", ("", days[3], 30))
        header = "deviceExternalId,type,unit,value,startDate,endDate"
        api.upload("Reads", f"{header}\n{NAME},History,kWh,40,{days[4]},{days[5]}\n")
        self.assertEqual(self.json("device", "show", device)["waitingWattHours"], 100_000)
        self.assertEqual(self.json("lot", "list", "--owner", account)["items"], [])

    def test_an_approval_from_before_a_move_keeps_its_first_day_and_can_be_revoked(self):
        (_, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        device = self.roof(owner)
        first = str(datetime.date.today() - datetime.timedelta(30))

        def approve_and_move(latitude, *options):
            papers = self.send_papers(owner, device, reviewer)
            self.drec("review", "approve", papers, *options, *auditor)
            self.drec("device", "update", device, "--latitude", latitude, *owner)
            self.assertEqual(self.json("device", "show", device)["earlierCoverage"]["firstDay"][:10], first)
            return papers

        approve_and_move("-1.5", "--from", first)
        papers = approve_and_move("-1.7")
        self.drec("review", "approve", papers, "--revoke", "yes", *auditor)
        self.assertNotIn("earlierCoverage", self.json("device", "show", device))

    def test_the_profile_root_of_another_account_shows_nothing_private(self):
        (account, copier), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        original = self.roof(self.developer)
        root = self.json("device", "show", original)["profileRoot"]
        result = DocumentAuthor(self.network.member, copier[1], account).register_device(bytes.fromhex(root))
        self.assertEqual(result["status"], 200, result)
        [copy] = self.json("device", "list", "--owner", account)["items"]
        self.assertEqual(copy["profileRoot"], root)
        judge = self.member("judge", auditor)

        def private(user, *paths):
            pages = [user.ask("GET", path) for path in paths]
            self.assertEqual({status for status, _, _ in pages}, {200})
            return {text for text in (NAME, ADDRESS) for _, _, page in pages if text in page}

        for owner, device, expected in (self.developer, original, {NAME, ADDRESS}), (copier, copy["id"], set()):
            user = self.member(f"owner{device[1:]}", owner)
            shown = private(user, "/my", "/my/papers", "/my/devices", f"/my/devices/{device}", "/my/projects/new")
            papers = f"/my/papers/{self.send_papers(owner, device, reviewer)}"
            self.assertEqual(shown | private(user, papers), expected)
            self.assertEqual(private(judge, papers), expected)

    def test_a_reviewer_sees_what_was_sent_and_only_while_it_needs_it(self):
        (_, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        device, judge = self.roof(owner), self.member("curious", auditor)
        addresses = [ADDRESS]

        def change_address():
            addresses.append(f"Weaver Road {len(addresses)}")
            table = pathlib.Path(self.path("devices.csv")).read_text().replace(ADDRESS, addresses[-1])
            self.drec("device", "import", self.write("moved.csv", table), "--update", *owner)

        def visible(papers):
            status, _, page = judge.ask("GET", f"/my/papers/{papers}")
            self.assertEqual(status, 200)
            return [address for address in addresses if address in page]

        outdated = self.send_papers(owner, device, reviewer)
        self.assertEqual(visible(outdated), [ADDRESS])
        change_address()
        declined = self.send_papers(owner, device, reviewer)
        self.assertEqual((visible(outdated), visible(declined)), ([], [addresses[1]]))
        self.drec("review", "reject", declined, "--note", "Unreadable", *auditor)
        self.assertEqual(visible(declined), [])
        ignored, revoked = (self.send_papers(owner, device, reviewer) for _ in range(2))
        self.drec("review", "approve", revoked, *auditor)
        self.assertEqual((visible(ignored), visible(revoked)), ([], [addresses[1]]))
        self.drec("review", "approve", revoked, "--revoke", "yes", *auditor)
        self.assertEqual((visible(ignored), visible(revoked)), ([], []))
        approved = self.send_papers(owner, device, reviewer)
        self.drec("review", "approve", approved, *auditor)
        self.assertEqual(visible(approved), [addresses[1]])
        change_address()
        self.assertEqual(visible(approved), [])

    def test_an_owner_withdraws_one_local_day(self):
        owner = self.register("developer")[1]
        device = self.roof(owner)
        days = [datetime.date.today() - datetime.timedelta(ago) for ago in range(6, 2, -1)]
        rows = "".join(f"{NAME},{days[n]}T00:00+03:00,{days[n + 1]}T00:00+03:00,{n + 1}0000\n" for n in range(3))
        self.drec("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + rows), *owner)
        user, path = self.member("withdrawer", owner), f"/my/devices/{device}"
        assert 'value="readings-withdraw"' in user.ask("GET", path)[2]
        form = {"do": "readings-withdraw", "devices": device, "from": days[1], "until": days[2]}
        for more, status, left in ({}, 200, 60_000), ({"sure": "yes"}, 303, 40_000), ({"sure": "yes"}, 422, 40_000):
            self.assertEqual(user.ask("POST", path, form | more)[0], status)
            self.assertEqual(self.json("device", "show", device)["wattHours"], left)

    def test_an_aggregator_is_offered_the_devices_that_it_may_sell(self):
        account, aggregator = self.register("aggregator")
        devices = {}
        for roles in "devices", "trading":
            owner = self.register("developer")[1]
            devices[roles] = self.roof(owner)
            self.drec("account", "delegation", "set", account, "--roles", roles, *owner)
        page = self.member("bundler", aggregator).ask("GET", "/my/projects/new")[2]
        self.assertEqual(re.search(r'name="devices"[^>]*value="([^"]*)"', page)[1], devices["trading"])

    def test_a_report_may_name_an_invoice_or_a_series(self):
        for about, status in ("2027-001", 200), ("DREC101-2026", 200), ("4711", 200), ("", 422):
            answer = Client(self.port).ask("POST", "/my/report", {"about": about, "text": "It is wrong"})
            self.assertEqual(answer[0], status, about)

    def test_new_papers_show_the_reviewer_its_earlier_decline(self):
        (_, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        other, second = self.register("auditor")
        device = self.roof(owner)
        first = self.send_papers(owner, device, reviewer)
        self.drec("review", "reject", first, "--note", "The deed is another's", *auditor)
        for index, (account, signs, is_shown) in enumerate([(reviewer, auditor, True), (other, second, False)]):
            path = f"/my/papers/{self.send_papers(owner, device, account)}"
            status, _, page = self.member(f"decliner{index}", signs).ask("GET", path)
            self.assertEqual((status, f'href="/my/papers/{first}"' in page), (200, is_shown))

    def test_a_reviewer_asks_about_and_declines_only_the_ticked_devices(self):
        (_, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        roof, shed = self.roof(owner), self.device(owner, "shed")
        path = f"/my/papers/{self.send_papers(owner, f'{roof};{shed}', reviewer)}"
        user = self.member("ticker", auditor)
        for choice in "askTicked", "declineTicked":
            self.assertEqual(user.ask("POST", path, {"choice": choice, "note": "No tick"})[0], 422)
        user.ask("POST", path, {"choice": "askTicked", "item": shed, "note": "Which shed?"})
        self.assertIn(f"{shed}: Which shed?", user.ask("GET", path)[2])
        decline = {"choice": "declineTicked", "item": shed, "note": "There is no shed"}
        self.assertEqual(user.ask("POST", path, {**decline, "note": ""})[0], 422)
        self.assertIn(f'name="devices" value="{shed}"', user.ask("POST", path, decline)[2])
        user.ask("POST", path, {**decline, "sure": "yes"})
        summaries = re.findall(r'name="item" value="(D\d+)"(.*?)</summary>', user.ask("GET", path)[2], re.DOTALL)
        self.assertEqual([device for device, summary in summaries if "Declined" in summary], [shed])

    def test_a_double_click_asks_one_question(self):
        (_, owner), (reviewer, auditor) = self.register("developer"), self.register("auditor")
        device = self.roof(owner)
        papers = self.send_papers(owner, device, reviewer)
        user = self.member("clicker", auditor)
        form = {"choice": "ask", "note": "Which roof?", "number": "5a" * 16}
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            answers = list(pool.map(lambda _: user.ask("POST", f"/my/papers/{papers}", form), range(2)))
        self.assertLessEqual({status for status, _, _ in answers}, {200, 303})
        self.assertEqual(user.ask("GET", f"/my/papers/{papers}")[2].count("Which roof?"), 1)

    def test_readings_may_have_a_column_of_payment_ids(self):
        owner = self.register("developer")[1]
        device = self.roof(owner)
        start, end = (datetime.date.today() - datetime.timedelta(ago) for ago in (4, 3))
        table = f"device,start,end,wh,paymentId\n{NAME},{start}T00:00Z,{end}T00:00Z,7000,P-1\n"
        self.drec("readings", "submit", self.write("paid.csv", table), *owner)
        self.assertEqual(self.json("device", "show", device)["wattHours"], 7000)

    def test_a_reversal_without_its_time_names_the_field(self):
        table = self.write("reversal.csv", f"deviceExternalId,paymentId,status\n{NAME},7,reversed\n")
        self.drec("readings", "submit", table, *self.developer, code=FAILED, says="paidAt")
