"""Pages that act on all waiting entries at once, and jobs of several accounts side by side."""

import fcntl
import html
import re

import pytest

from harness.daily_readings import reads
from harness.page_text import words
from harness.portal_client import PortalNetwork

HEADER = "device,start,end,wh\n"


def fields(page, action):
    form = re.search(
        rf'(?s)<form [^>]*action="{action}" method="post">((?:(?!</form>).)*?name="(?:entries|sure)".*?)</form>', page
    ).group(1)
    return {name: html.unescape(value) for name, value in re.findall(r'name="([^"]+)" value="([^"]*)"', form)}


class BulkPageTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    @pytest.mark.slow
    def test_one_file_attests_all_entries_that_agree(self):
        account, school = self.register("developer")
        _, people = self.attested_project(school)
        days = [reads("ROOF", [day], 400_000)[0] for day in range(4)]
        entries = [
            self.rows("readings", "submit", self.write("day.csv", HEADER + day), *school)["held"][0]["entry"]
            for day in days[:3]
        ]
        auditor = self.member("auditor", people["auditor"][1])
        self.assertIn("Compare all at once", auditor.ask("GET", "/my/attestations")[2])
        self.assertIn("This file is empty", auditor.upload("", kind="comparison")[2])
        # A stranger could test guesses of devices' names.
        stranger = self.member("stranger", self.register("developer")[1])
        for asked in {"kind": "comparison"}, {"evidence": entries[0]}:
            self.assertEqual(stranger.upload(HEADER + days[0], **asked)[0], 403)
        job = auditor.upload(HEADER + days[0] + days[1].replace("400000", "399999") + days[3], kind="comparison")[1]
        page = auditor.ask("GET", job)[2]
        for text in "Attest 1 entry", "399.999", f"/my/attestations/{entries[1]}":
            self.assertIn(text, page)

        # An entry that arrives after the page was shown is not signed unseen.
        self.drec("readings", "submit", self.write("day.csv", HEADER + days[3]), *school)
        page = auditor.ask("POST", job, fields(page, job))[2]
        self.assertIn("The waiting readings have changed", page)
        self.assertEqual(self.json("attestation", "list", "--attestor", people["auditor"][0])["items"], [])
        self.assertIn("You have attested 2 entries", auditor.ask("POST", job, fields(page, job))[2])

        operator = self.member("operator", people["metering-operator"][1])
        job = operator.upload(HEADER + "".join(days), kind="comparison")[1]
        self.assertIn(
            "You have attested 4 entries", operator.ask("POST", job, fields(operator.ask("GET", job)[2], job))[2]
        )
        self.assertEqual(operator.ask("GET", job)[:2], (303, "/my/attestations"))

        owner = self.member("school", school)
        self.assertIn("Issue all attested readings", owner.ask("GET", "/my/attestations")[2])
        page = owner.ask("POST", "/my/attestations", {})[2]
        self.assertIn("The certificates of 2 entries are issued", page)
        self.assertNotIn("Issue all attested readings", page)
        issued = self.json("attestation", "list", "--account", account, "--status", "issued")["items"]
        self.assertEqual(len(issued), 2)
        self.assertNotIn(entries[1], [item["entry"] for item in issued])

    def test_a_reviewer_releases_what_the_question_named(self):
        account, developer = self.register("developer")

        def hold(name):
            self.device(developer, name)
            lines = reads(name, range(62), 30_000) + reads(name, range(62, 68), 165_000) + reads(name, [68], 150_000)
            self.drec("readings", "submit", self.write("days.csv", HEADER + "".join(lines)), *developer)

        hold("a")
        hold("b")
        auditor = self.register("auditor")[1]
        judge = self.member("judge", auditor)
        self.assertNotIn("Release all", judge.ask("GET", "/my/reviews")[2])
        self.assertIn("Release all", judge.ask("GET", f"/my/reviews?owner={account}")[2])
        question = judge.ask("POST", "/my/reviews", {"do": "release", "owner": account})[2]
        self.assertIn("You release 2 entries of", question)
        hold("c")
        hold("d")
        self.assertIn(
            "You have released 2 entries", judge.ask("POST", "/my/reviews", fields(question, "/my/reviews"))[2]
        )
        held = self.json("review", "list", "--account", account, "--status", "held")["items"]
        self.assertEqual(len(held), 2)
        owner = self.member("owner", developer)
        self.assertNotIn("Issue all released readings", owner.ask("GET", "/my/reviews")[2])
        # This command only releases, so the owner issues.
        for review in held:
            self.drec("readings", "review", str(review["entry"]), "--release", *auditor)
        self.assertIn("Issue all released readings", owner.ask("GET", "/my/reviews")[2])
        self.assertIn("The certificates of 2 entries are issued", owner.ask("POST", "/my/reviews", {"do": "mint"})[2])

    @pytest.mark.slow
    def test_one_accounts_job_does_not_hold_up_anothers(self):
        people, jobs = [], []
        for name in "slow", "quick":
            account, options = self.register("developer")
            self.device(options, "ROOF")
            people.append((account, self.member(name, options)))
        with open(self.path(f"net/node-0/portal/{people[0][0]}.carry.lock"), "w", encoding="utf-8") as held:
            fcntl.flock(held, fcntl.LOCK_EX)
            for (_, person), day in (people[0], 0), (people[0], 1), (people[1], 0):
                jobs.append(person.upload(HEADER + reads("ROOF", [day], 5_000)[0], kind="reads")[1])
                person.ask("POST", jobs[-1], {})
            self.assertIn("1 recorded", self.finished(people[1][1], jobs[2]))
            self.assertIn("0 recorded", words(people[0][1].ask("GET", jobs[0])[2]))
        for job in jobs[:2]:
            self.assertIn("1 recorded", self.finished(people[0][1], job))
