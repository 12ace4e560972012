"""Every role's step for a whole set in one command: enrol, attest, issue, request, anchor, offer, review, mint."""

import collections
import datetime

import pytest

from harness.attested_network import MONTHS, AttestedNetwork
from harness.daily_readings import reads
from harness.lost_answers import finished, interrupted, once
from harness.proxy import Proxy
from harness.running_network import FAILED, REFUSED, USAGE, RunningNetwork

DEVICES = "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,commissioningDate\n"
NEXT_MONTH = str(datetime.date.today() + datetime.timedelta(30))


class Rooftops(AttestedNetwork):
    def fleet(self, prefix, count, owner=None, latitude=40):
        """Registers rooftops in New Jersey, and returns their names and numbers."""
        names = [f"{prefix}{number}" for number in range(count)]
        table = DEVICES + "".join(f"{name},{latitude},-74.5,USA,ES100,TC120,9.9,2020-01-01\n" for name in names)
        rows = self.rows(
            "device", "import", self.write("devices.csv", table), "--accept-doubts", *(owner or self.owner)
        )
        return names, [row["device"] for row in rows["registered"]]

    def enrol(self, pairs, *more, owner=None, code=0, **others):
        table = self.write("enrol.csv", "Device,Facility\n" + "".join(f"{a},{b}\n" for a, b in pairs))
        return self.rows(
            "pool",
            "enrol",
            table,
            "--programme",
            "3",
            "--region",
            "US-NJ",
            "--from",
            "2025-01-01",
            *more,
            *(owner or self.owner),
            code=code,
            **others,
        )

    def month(self, energies, month="june"):
        lines = "".join(f"{name},{MONTHS[month]},{energy}\n" for name, energy in energies.items())
        return self.write(f"{month}.csv", "device,start,end,wh\n" + lines)

    def summary(self, *arguments, code=0, **others):
        found = self.rows(*arguments, code=code, **others)["summary"][0]
        return {name: count for name, count in found.items() if count and name != "status"}


class MonthTests(Rooftops):
    """More rooftops than an attestation or a round takes, each a facility of its own."""

    count, route = 300, "/v1/transactions"

    @pytest.mark.slow
    def test_a_month_takes_each_party_few_commands(self):
        names, _ = self.fleet("roof ", self.count)
        pairs = [(name, f"NJ {name}") for name in names]
        self.assertEqual(len({row["project"] for row in self.enrol(pairs)["enrolled"]}), self.count)

        energies = dict.fromkeys(names, 1_100_000)
        held = self.rows("readings", "submit", self.month(energies), *self.owner)["held"]
        before = self.last_entry()
        self.assertEqual(len(self.enrol(pairs)["known"]), self.count)
        self.assertEqual(self.last_entry(), before)
        entries = {row["device"]: row["entry"] for row in held}
        self.assertEqual(self.summary("attestation", "issue", "--all", *self.owner), {"waiting": self.count})
        with Proxy(self.network.member) as member:
            found = self.summary(
                "attestation",
                "attest",
                "--file",
                self.path("june.csv"),
                *self.auditor,
                environment={"DREC_MEMBER": member.url},
            )
        self.assertEqual(found, {"attested": self.count})
        self.assertEqual([path for _, path in member.asked],
                         ["/v1/names/resolve", "/v1/devices/resolve", "/v1/entries/resolve", self.route])

        del energies["roof 1"]
        own = self.month({**energies, "roof 2": 1_099_001, "stranger": 5})
        rows = self.rows("attestation", "attest", "--file", own, *self.operator, code=REFUSED)
        self.assertEqual(
            [[row["verification"] for row in rows[status]] for status in ("absent", "differs")],
            [[entries["roof 1"]], [entries["roof 2"]]],
        )
        self.assertIn("1100000 Wh are recorded, you have 1099001", rows["differs"][0]["reason"])
        done = self.count - 2
        self.assertEqual(self.summary("attestation", "issue", "--all", *self.owner), {"issued": done, "waiting": 2})
        self.assertEqual(self.summary("attestation", "issue", "--all", *self.owner), {"waiting": 2})

        requested = self.rows("registry", "request", "--all", "--programme", "3", *self.owner)["requested"]
        self.assertEqual(len(requested), done)
        self.assertEqual(self.summary("registry", "request", "--all", "--programme", "3", *self.owner), {})
        sell = ("offer", "sell-all", "--programme", "3", "--price", "85", "--until", NEXT_MONTH, *self.owner)
        self.assertEqual(self.summary(*sell), {})

        # The last row repeats the first one's number.
        table = "eacs,number\n" + "".join(
            f"{row['eacs']},{1 + place % (done - 1)}\n" for place, row in enumerate(requested)
        )
        anchor = ("registry", "record-all", self.write("issued.csv", table), "--document", self.programmes,
                  *self.registrar)
        self.refused(*anchor, "--issued", "2024-08-31", code=USAGE, says="--yes")
        anchor += ("--issued", "2025-08-31")
        rows = self.rows(*anchor, code=REFUSED)
        self.assertEqual((len(rows["anchored"]), [row["line"] for row in rows["refused"]]), (done - 1, [done + 1]))
        self.write("issued.csv", table.replace(",2\n", ",9999\n"))
        self.assertEqual(self.summary(*anchor, code=REFUSED), {"known": done - 2, "refused": 2})
        self.refused(*sell, "--until", "2025-01-01", code=USAGE, says="--until")
        offered = self.rows(*sell)["offered"]
        self.assertEqual({row["eacs"] for row in offered}, {row["eacs"] for row in requested[:-1]})
        self.drec("offer", "buy", str(offered[0]["entry"]), "--quantity", "1", "--at-most", "87", *self.buyer)


class SetTests(Rooftops):
    def test_evidence_is_grouped_by_project_and_a_bad_row_stays_out(self):
        owner = self.account("developer")
        names, _ = self.fleet("g", 12, owner)
        self.enrol([(name, f"park {place % 2}") for place, name in enumerate(names)], owner=owner)
        rows = self.rows(
            "readings",
            "submit",
            self.month({**dict.fromkeys(names, 900_000), "g4": 90_000_000}),
            "--group-evidence",
            *owner,
            code=REFUSED,
        )
        self.assertEqual([row["device"] for row in rows["refused"]], ["g4"])
        groups = collections.defaultdict(set)
        for row in rows["held"]:
            groups[row["entry"]].add(row["device"])
        self.assertCountEqual(groups.values(), [set(names[::2]) - {"g4"}, set(names[1::2])])

        # A correction freezes issued energy, and waits with the other entries.
        attest = ("attestation", "attest", "--owner", owner[3], "--file")
        for attestor in self.auditor, self.operator:
            self.assertEqual(self.summary(*attest, self.path("june.csv"), *attestor), {"attested": 2})
        self.assertEqual(
            self.summary("attestation", "issue", "--all", "--owner", owner[3], *self.buyer), {"issued": 2}
        )
        entry = next(entry for entry, devices in groups.items() if "g1" in devices)
        self.drec("readings", "submit", self.month({"g1": 800_000}), "--corrects", str(entry), *owner)
        for attestor in self.auditor, self.operator:
            self.assertEqual(self.summary(*attest, self.path("june.csv"), *attestor), {"attested": 1})
        self.assertEqual(self.summary("attestation", "issue", "--all", *owner), {"issued": 1})

    def test_a_set_goes_on_around_a_suspension_a_freeze_and_a_restart(self):
        owner = self.account("developer")
        names, _ = self.fleet("s", 3, owner)
        self.enrol([(name, f"site {name}") for name in names], owner=owner)
        file = self.month(dict.fromkeys(names, 1_100_000))
        entries = [row["entry"] for row in self.rows("readings", "submit", file, *owner)["held"]]
        for attestor in self.auditor, self.operator:
            self.drec("attestation", "attest", "--owner", owner[3], "--file", file, *attestor, says="3 attested")
        issue = ("attestation", "issue", "--all", "--owner", owner[3], *self.buyer)
        self.drec("account", "suspend", owner[3], *self.initiative)
        self.assertEqual(self.summary(*issue, "--idempotency-key", "june", code=REFUSED), {"refused": 3})
        self.drec("account", "approve", owner[3], *self.initiative)
        self.network.kill()
        self.network.start()
        self.assertEqual(self.summary(*issue, "--idempotency-key", "june"), {"issued": 3})
        self.drec("attestation", "revoke", str(entries[1]), "--reason", "fraud", "--yes", *self.auditor)
        self.assertEqual(self.summary("registry", "request", "--all", "--programme", "3", *owner), {"requested": 2})
        self.assertNotIn("issued", self.summary(*issue))

    @pytest.mark.slow
    def test_each_step_of_a_month_happens_once_although_its_answer_is_lost(self):
        owner = self.account("developer")
        names, _ = self.fleet("lost", 3, owner)
        table = self.write("lost.csv", "device,facility\n" + "".join(f"{name},site {name}\n" for name in names))
        enrol = ("pool", "enrol", table, "--programme", "3", "--region", "US-NJ", "--from", "2025-01-01", *owner)
        self.assertIn("3 enrolled", once(self, *enrol).stdout)
        file = self.month(dict.fromkeys(names, 1_100_000))
        self.drec("readings", "submit", file, *owner)
        for attestor, arrives in (self.auditor, True), (self.operator, False):
            attest = ("attestation", "attest", "--owner", owner[3], "--file", file, *attestor)
            self.assertIn("3 attested", once(self, *attest, arrives=arrives).stdout)
        issue = interrupted(self, "attestation", "issue", "--all", *owner)
        july = self.month(dict.fromkeys(names, 1_000), "july")
        self.drec("readings", "submit", july, *owner)
        for attestor in self.auditor, self.operator:
            self.drec("attestation", "attest", "--owner", owner[3], "--file", july, *attestor)
        self.assertIn("3 issued", finished(self, issue).stdout)
        self.assertEqual(self.summary("attestation", "issue", "--all", *owner), {"issued": 3})

        requested = self.rows("registry", "request", "--all", "--programme", "3", *owner)["requested"]
        rows = "eacs,number\n" + "".join(f"{row['eacs']},{7_000 + place}\n" for place, row in enumerate(requested))
        record = ("registry", "record-all", self.write("lost.csv", rows), "--issued", "2025-08-31", "--document",
                  self.programmes, "--idempotency-key", "august", *self.registrar)
        self.assertIn("3 recorded", once(self, *record).stdout)
        self.write("lost.csv", rows.replace("7000", "8000"))
        self.refused(*record, says="another request")
        sell = ("offer", "sell-all", "--programme", "3", "--price", "85", "--until", NEXT_MONTH, *owner)
        self.assertIn("3 offered", once(self, *sell).stdout)
        once(self, "units", "send", "7", "--to", owner[3], *self.initiative)
        self.assertEqual(self.drec("units", "balance", owner[3]).stdout, "7 EDM\n")

    def test_two_auditors_still_wait_for_an_operator(self):
        owner, second = self.account("developer"), self.account("auditor")
        self.drec("attestor", "allow", second[3], *self.initiative)
        self.fleet("lone", 1, owner)
        self.enrol([("lone0", "lone")], owner=owner)
        file = self.month({"lone0": 900_000})
        self.drec("readings", "submit", file, *owner)
        for auditor in self.auditor, second:
            self.drec("attestation", "attest", "--file", file, *auditor, says="1 attested")
        self.assertEqual(self.summary("attestation", "issue", "--all", *owner), {"waiting": 1})

    def test_a_name_of_two_owners_needs_the_owner(self):
        owners = [self.account("developer") for _ in range(2)]
        for owner in owners:
            self.fleet("same", 1, owner)
            self.enrol([("same0", f"site {owner[3]}")], owner=owner)
            self.drec("readings", "submit", self.month({"same0": 900_000}), *owner)
        attest = ("attestation", "attest", "--file", self.path("june.csv"))
        self.refused(*attest, *self.auditor, says=("Several owners have a device same0", "--owner"))
        self.assertEqual(self.summary(*attest, "--owner", owners[1][3], *self.auditor), {"attested": 1})
        # An account that is no attestor is refused as a whole.
        self.refused(*attest, "--owner", owners[0][3], *self.buyer, says="attest")
        self.assertEqual(self.summary(*attest, *self.auditor), {"attested": 1})

    def test_a_bad_row_of_an_enrolment_stops_no_other(self):
        owner = self.account("developer")
        names, numbers = self.fleet("e", 3, owner)
        self.project("taken")
        rows = self.enrol(
            [("e0", "new"), (numbers[1], "NEW"), ("e0", "again"), ("nobody", "x"), ("e2", "taken")],
            owner=owner,
            code=REFUSED,
        )
        self.assertEqual([row["line"] for row in rows["enrolled"]], [2, 3])
        self.assertEqual(len({row["project"] for row in rows["enrolled"]}), 1)
        self.assertEqual([row["line"] for row in rows["refused"]], [4, 5, 6])
        self.assertIn("Line 2 has the same device", rows["refused"][0]["reason"])
        self.fleet("south", 1, owner, latitude=30)
        pairs = [("south0", "far"), ("e2", "far")]
        rows = self.enrol(pairs, owner=owner, code=REFUSED)
        self.assertEqual([[row["line"] for row in rows[status]] for status in ("refused", "enrolled")], [[2], [3]])
        self.assertRegex(rows["refused"][0]["reason"], "outside it.*--yes")
        rows = self.enrol(pairs, "--yes", owner=owner)
        self.assertEqual([[row["line"] for row in rows[status]] for status in ("enrolled", "known")], [[2], [3]])
        self.drec(
            "pool",
            "enrol",
            self.write("bad.csv", "device\ne0\n"),
            "--programme",
            "3",
            "--from",
            "2025-01-01",
            *owner,
            code=FAILED,
            says="facility",
        )

    def test_a_changed_enrolment_is_not_passed_over_and_opens_no_project(self):
        owner = self.account("developer")
        _, (device,) = self.fleet("moved", 1, owner)
        self.fleet("distant", 1, owner, latitude=30)
        home, earlier = [("moved0", "home")], ("--from", "2024-12-01")
        self.enrol(home, owner=owner)
        before = self.last_entry()
        rows = self.enrol([("moved0", "hmoe"), ("distant0", "nowhere")], owner=owner, code=REFUSED)
        self.assertRegex(" ".join(row["reason"] for row in rows["refused"]), "would leave.*outside it")
        reason = self.enrol(home, *earlier, owner=owner, code=REFUSED)["refused"][0]["reason"]
        self.assertEqual(self.last_entry(), before)
        leave = f"pool assign --devices {device} --from 2025-01-01T00:00:00Z"
        self.assertIn(leave, reason)
        self.drec(*leave.split(), *owner)
        self.assertEqual(len(self.enrol(home, *earlier, owner=owner)["enrolled"]), 1)
        self.assertEqual(len(self.enrol([("moved0", "next")], "--yes", owner=owner)["enrolled"]), 1)

    def test_an_attestor_hears_of_rows_that_were_not_compared(self):
        owner = self.account("developer")
        self.fleet("typo", 2, owner)
        self.enrol([("typo0", "typos"), ("typo1", "typos")], owner=owner)
        self.drec("readings", "submit", self.month({"typo0": 900_000, "typo1": 900_000}), *owner)
        own = self.month({"typo0": 900_000, "typo1": "abc", "tpyo": 5})
        attest = ("attestation", "attest", "--file", own, *self.auditor, "--owner")
        self.drec(*attest, owner[3], says=("1 attested", "The first is line 3", "The first is tpyo"))
        self.refused(*attest, "A999", says="no account A999")

    def test_more_devices_than_a_transaction_takes_are_assigned(self):
        owner = self.account("developer")
        _, numbers = self.fleet("a", 1_001, owner)
        project = self.enrol([("a500", "large")], owner=owner)["enrolled"][0]["project"]
        assign = ("pool", "assign", project, "--from", "2025-01-01", "--devices")
        self.assertEqual(
            self.summary(*assign, f"{numbers[0]}..{int(numbers[-1][1:]) + 1}", *owner, code=REFUSED),
            {"assigned": 1_000, "known": 1, "refused": 1},
        )
        self.drec("readings", "submit", self.month({"a7": 900_000}), *owner)
        with Proxy(self.network.member) as member:
            again = self.summary(
                *assign, f"{numbers[0]}..{numbers[-1][1:]}", *owner, environment={"DREC_MEMBER": member.url}
            )
        self.assertEqual((again, member.asked), ({"known": 1_001}, [("POST", "/v1/assignments/resolve")]))
        self.refused(*assign, "D1..9000000000", *owner, code=USAGE, says="at most")

    def test_an_entry_and_all_exclude_each_other(self):
        for command in (("attestation", "issue"), ("issue",), ("registry", "request", "--programme", "3")):
            self.refused(*command, *self.owner, code=USAGE, says="--all")
        self.refused("attestation", "issue", "5", "--all", *self.owner, code=USAGE, says="--all")
        self.refused("readings", "review", "--all", "--release", *self.auditor, code=USAGE, says="--owner")


class ReviewTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def issued(self, account):
        return sum(
            int(series["issuedWattHours"])
            for project in self.json("pool", "list", "--owner", account)["items"]
            for series in project["series"]
        )

    def held(self, count):
        """A new developer whose devices each have a day that is held for a review."""
        account, owner = self.register("developer")
        lines = []
        for number in range(count):
            self.device(owner, f"r{number}")
            lines += reads(f"r{number}", range(62), 30_000) + reads(f"r{number}", range(62, 68), 165_000)
            lines += reads(f"r{number}", [68], 150_000)
        rows = self.rows("readings", "submit", self.write("days.csv", "device,start,end,wh\n" + "".join(lines)), *owner)
        self.assertEqual(len(rows["held"]), count)
        return account, owner

    def test_one_owners_reviews_are_released_and_issued_together(self):
        (account, owner), (other, other_owner) = self.held(3), self.held(2)
        _, auditor = self.register("auditor")
        deferred = "device,start,end,wh\n" + reads("r0", [100], 20_000)[0]
        self.drec("readings", "submit", self.write("later.csv", deferred), "--defer", *owner)
        before = self.issued(account)
        self.drec("issue", "--all", *owner, says="1 issued, 0 refused, 3 waiting for a review")
        review = ("readings", "review", "--all", "--owner", account, "--release")
        self.drec(*review, *auditor, code=USAGE, says=f"3 readings of {account} in 3 reviews will be released")
        self.assertEqual(len(self.rows(*review, "--yes", *owner, code=REFUSED)["refused"]), 3)
        self.assertEqual(len(self.rows(*review, "--yes", *auditor)["released"]), 3)
        self.drec("issue", "--all", *owner, says="3 issued, 0 refused")
        self.drec("issue", "--all", *owner, says="0 issued, 0 refused")
        self.assertEqual(self.issued(account) - before, 3 * 150_000 + 20_000)

        self.drec("readings", "review", "--all", "--owner", other, "--reject", "--yes", *other_owner, says="2 rejected")
        self.drec("issue", "--all", *other_owner, says="0 issued, 0 refused\n")
