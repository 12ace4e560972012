"""What papers show of a device, and an approval that overtakes an upload."""

import datetime
import re

from harness.document_author import DocumentAuthor
from harness.portal_client import PortalNetwork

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
            """They end with the Wh that are issued, declared, waiting, held and replaced."""
            return re.search(r'name="seen" value="([\d ]+)"', page)[1]

        seen = figures(user.ask("GET", job)[2])
        self.assertRegex(seen, " 60000 60000 0 0 0$")
        self.drec("review", "approve", papers, "--from", str(start - datetime.timedelta(1)), *auditor)
        before = self.network.get("/v1/transactions?limit=1")
        status, _, preview = user.ask("POST", job, {"seen": seen})
        self.assertEqual(status, 200)
        self.assertRegex(figures(preview), " 60000 0 0 0 0$")
        # A job that had started would show its progress instead.
        self.assertEqual(figures(user.ask("GET", job)[2]), figures(preview))
        self.assertEqual(self.network.get("/v1/transactions?limit=1"), before)
        self.confirm(user, preview)
        self.assertEqual([lot["kilowattHours"] for lot in self.json("lot", "list", "--owner", account)["items"]], [60])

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
