"""Files of several batches: their requests, their fractions, kills, and two imports at once."""

import collections
import concurrent.futures
import json
import os
import random
import shutil
import subprocess
import threading

import pytest

from harness import processes
from harness.daily_readings import reads
from harness.processes import PATIENCE
from harness.proxy import Proxy
from harness.running_network import FAILED, REFUSED, RunningNetwork, recorded_energy
from harness.settings import DREC

HEADER = "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,commissioningDate\n"
DEVICES, DAYS = 2_100, 5
NAMES = [f"roof {number}" for number in range(DEVICES)]


class LargeImportTests(RunningNetwork):
    """Five days of 2,100 devices are three batches, and more fractions than a carry file is rewritten for."""

    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        with open(cls.path("fleet.csv"), "w", encoding="utf-8") as file:
            file.write(HEADER)
            file.writelines(f"{name},-1.2,36.8,KEN,ES100,TC120,5,2021-03-01\n" for name in NAMES)
        cls.network.run("device", "import", cls.path("fleet.csv"), *cls.developer)

    def days(self, first, extra=""):
        """Day after day, 1000.6 Wh each: five days are whole watt-hours."""
        lines = [reads(name, [day], "1000.6")[0] for day in range(first, first + DAYS) for name in NAMES]
        return self.write(f"days-{first}.csv", "device,start,end,wh\n" + "".join(lines) + extra)

    def issued(self):
        return sum(
            int(series["issuedWattHours"])
            for project in self.json("pool", "list")["items"]
            for series in project["series"]
        )

    def counted(self, *arguments, code=0):
        with Proxy(self.network.public) as public, Proxy(self.network.member) as member:
            rows = self.rows(
                *arguments,
                *self.developer,
                code=code,
                environment={"DREC_PUBLIC": public.url, "DREC_MEMBER": member.url},
            )
        return rows, len(public.asked), collections.Counter(path for _, path in member.asked)

    def test_a_batch_takes_four_requests_and_a_device_one_entry(self):
        file = self.days(0)
        rows, public, member = self.counted("readings", "submit", file)
        # A device has several rows, which may repeat its readings at a shift.
        self.assertEqual(member, {"/v1/names/resolve": 1, "/v1/devices/resolve": 3, "/v1/reads/resolve": 3,
                                  "/v1/dry-run": 3, "/v1/transactions": 3})
        self.assertEqual(public, 7, "the version, network, nonce, account, waiting rows, pools and parameters")
        self.assertEqual(sorted(row["line"] for row in rows["accepted"]), list(range(2, DEVICES * DAYS + 2)))
        self.assertEqual(len({(row["device"], row["entry"]) for row in rows["accepted"]}), DEVICES)
        self.assertEqual(recorded_energy(rows["summary"][0]), DEVICES * 5_003)

        rows, public, member = self.counted("readings", "submit", file)
        self.assertEqual(member, {"/v1/names/resolve": 1, "/v1/devices/resolve": 3, "/v1/dry-run": 3,
                                  "/v1/reads/resolve": 6})
        self.assertEqual((public, len(rows["known"])), (5, DEVICES * DAYS))

    @pytest.mark.slow
    def test_a_kill_with_batches_on_their_way_loses_and_repeats_nothing(self):
        before, file = self.issued(), self.days(10)
        answered, killed = threading.Event(), threading.Event()

        def keeps(method, path, status):
            if (path, status) != ("/v1/transactions", 200):
                return False
            answered.set()
            return killed.wait(PATIENCE)

        with Proxy(self.network.member, keeps=keeps) as proxy:
            process = processes.start(
                [DREC, "readings", "submit", file, *self.developer],
                stdout=subprocess.DEVNULL,
                env={**self.network.environment(), "DREC_MEMBER": proxy.url},
            )
            self.assertTrue(answered.wait(PATIENCE))
            process.kill()
            process.wait()
            killed.set()
        summary = self.rows("readings", "submit", file, "--quiet", *self.developer)["summary"][0]
        self.assertGreater(summary["result"]["known"], 0)
        self.assertEqual(summary["result"]["known"] + summary["result"]["recorded"], DEVICES * DAYS)
        self.assertEqual(self.issued() - before, DEVICES * 5_003)

    @pytest.mark.large
    def test_a_kill_of_the_node_with_batches_on_their_way_loses_and_repeats_nothing(self):
        before, file = self.issued(), self.days(50)
        first = threading.Lock()

        def keeps(method, path, status):
            if (path, status) != ("/v1/transactions", 200):
                return False
            if first.acquire(blocking=False):
                self.network.kill()
            return True

        with Proxy(self.network.member, keeps=keeps) as proxy:
            self.drec("readings", "submit", file, *self.developer, code=FAILED, environment={"DREC_MEMBER": proxy.url})
        self.network.start()
        summary = self.rows("readings", "submit", file, "--quiet", *self.developer)["summary"][0]
        self.assertGreater(summary["result"]["known"], 0)
        self.assertEqual(summary["result"]["known"] + summary["result"]["recorded"], DEVICES * DAYS)
        self.assertEqual(self.issued() - before, DEVICES * 5_003)

    @pytest.mark.large
    def test_a_file_over_new_year_that_a_restore_lost_is_recorded_again(self):
        # The backup has a withdrawn reading, which SQLite's own check mistakes for damage.
        for energy in 3_000, 2_000:
            one = self.write("one.csv", "device,start,end,wh\n" + reads(NAMES[-1], [-190], energy)[0])
            self.drec("readings", "submit", one, "--replace", "--yes", *self.developer)
        before, file = self.issued(), self.days(-183)
        data, configuration = self.path("net/node-0"), ("--config", self.path("net/node-0/node.json"))
        backup = (self.path("backup"), "--keys", self.path("backup keys"))
        self.drec("node", "backup", *backup, *configuration)
        self.drec("readings", "submit", file, "--quiet", *self.developer)
        self.network.kill()
        shutil.rmtree(data)
        self.drec("node", "restore", *backup, "--to", data)
        self.network.start("node", "run", *configuration, "--resume-signing", "--give-up-lost-blocks")
        self.assertEqual(self.issued(), before)
        summary = self.rows("readings", "submit", file, "--quiet", *self.developer)["summary"][0]
        self.assertEqual(summary["result"]["recorded"], DEVICES * DAYS)
        self.assertEqual(self.issued() - before, DEVICES * 5_003)

    def test_a_fleets_fractions_survive_a_kill_in_the_journal(self):
        def day(number):
            lines = [reads(name, [number], "1000.5")[0] for name in NAMES]
            return self.write("day.csv", "device,start,end,wh\n" + "".join(lines))

        carry, answered, killed = self.path("journal.carry"), threading.Event(), threading.Event()

        def keeps(method, path, status):
            return path == "/v1/transactions" and not answered.set() and killed.wait(PATIENCE)

        with Proxy(self.network.member, keeps=keeps) as proxy:
            process = processes.start(
                [DREC, "readings", "submit", day(40), "--carry", carry, *self.developer],
                env={**self.network.environment(), "DREC_MEMBER": proxy.url},
            )
            self.assertTrue(answered.wait(PATIENCE))
            process.kill()
            process.wait()
            killed.set()
        self.assertTrue(os.path.exists(carry + ".journal"))
        summary = self.rows("readings", "submit", day(41), "--carry", carry, "--quiet", *self.developer)["summary"][0]
        self.assertEqual(recorded_energy(summary), DEVICES * 1_001)
        self.assertFalse(os.path.exists(carry + ".journal"))
        with open(carry, encoding="utf-8") as file:
            self.assertEqual(list(json.load(file)["networks"].values()), [{}])

    @pytest.mark.large
    def test_two_imports_at_once_record_each_valid_row_once(self):
        before = self.issued()
        file = self.days(20, extra="stranger,2023-07-01,2023-07-02,5\nroof 7,2023-08-30,2023-08-31,much\n")

        def submit(carry):
            return self.rows(
                "readings", "submit", file, "--carry", self.path(carry), *self.developer, code=REFUSED
            )

        with concurrent.futures.ThreadPoolExecutor() as pool:
            both = list(pool.map(submit, ("one.carry", "other.carry")))
        for rows in both:
            self.assertEqual(sorted(row["line"] - DEVICES * DAYS for row in rows["refused"]), [2, 3])
        # Both may sign the very same transaction, and then both report it as accepted.
        entries = [{row["line"]: row["entry"] for row in rows["accepted"] + rows["known"]} for rows in both]
        self.assertEqual(len(entries[0]), DEVICES * DAYS)
        self.assertTrue(entries[0] == entries[1], "each row is in one entry")
        self.assertEqual(self.issued() - before, DEVICES * 5_003)

    @pytest.mark.large
    def test_a_partial_correction_waits_through_later_batches(self):
        header = "device,start,end,wh\n"
        self.drec("readings", "submit", self.write("old.csv", header + reads("roof 0", [30], 1_000)[0]),
                  *self.developer)
        before = self.issued()
        rest = [reads(name, [day], 1_000)[0] for name in NAMES[1:] for day in range(35, 40)]
        file = self.write("part.csv", header + "roof 0,2023-07-31T06:00:00Z,2023-07-31T12:00:00Z,300\n" + "".join(rest))
        rows = self.rows("readings", "submit", file, "--replace", "--yes", *self.developer)
        self.assertEqual([row["lostWattHours"] for row in rows["withdrawn"]], ["1000"])
        self.assertEqual((rows["accepted"][-1]["line"], len(rows["accepted"])), (2, len(rest) + 1))
        # Withdrawn D-RECs stay issued.
        self.assertEqual(self.issued() - before, len(rest) * 1_000 + 300)

    def test_rows_with_one_time_ask_for_their_length_together(self):
        first = "".join(f"{name},2023-09-01T06:00:00Z,2023-09-01T12:00:00Z,500\n" for name in NAMES[:300])
        self.drec("readings", "submit", self.write("first.csv", "device,start,end,wh\n" + first), *self.developer)
        text = "device,timestamp,value,unit\n" + "".join(
            f"{name},2023-09-01T12:00:00Z,400,Wh\n" for name in NAMES[:300]
        )
        rows, public, member = self.counted("readings", "submit", self.write("single.csv", text))
        self.assertEqual((len(rows["accepted"]), public, member["/v1/reads/latest"]), (300, 7, 1))
        reading = json.loads(self.network.get("/v1/devices/D1/reads")[1])
        self.assertEqual(reading["items"][0]["end"], "2023-09-01T18:00:00Z")


class TwinTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def test_twins_are_looked_up_together(self):
        def table(prefix):
            rows = [f"{prefix}{number},-1.2,36.8,KEN,ES100,TC120,7.{number:02},2021-04-01\n" for number in range(60)]
            return self.write(f"{prefix}.csv", HEADER + "".join(rows))

        owner, other = self.register("developer")[1], self.register("developer")[1]
        originals = self.rows("device", "import", table("a"), *owner)["registered"]
        self.drec("device", "import", table("b"), *owner, says="60 registered")
        with Proxy(self.network.public) as public, Proxy(self.network.member) as member:
            environment = {"DREC_PUBLIC": public.url, "DREC_MEMBER": member.url}
            found = self.rows("device", "import", table("c"), *other, code=REFUSED, environment=environment)
        for original, row in zip(originals, found["refused"], strict=True):
            self.assertIn(f"{original['device']} of {owner[3]} has the same place", row["reason"])
        self.assertLess(len(public.asked) + len(member.asked), 6)


@pytest.mark.large
class DeviceBatchTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def test_a_batch_that_is_looked_up_ahead_sees_the_one_before(self):
        """The second batch begins with a name of the first, or with a plant like one of the first."""
        for prefix, last, counts in (("a", "a0", (5_000, 1)), ("b", "b-last", (5_000, 0))):
            capacity = 11 if prefix == "a" else 12
            rows = [f"{prefix}{number},-1.2,36.8,KEN,ES100,TC120,{5 if number else capacity},2021-03-01\n"
                    for number in range(5_000)]
            rows.append(f"{last},-1.2,36.8,KEN,ES100,TC120,{capacity},2021-03-01\n")
            file = self.write("devices.csv", HEADER + "".join(rows))
            code = REFUSED if prefix == "b" else 0
            summary = self.rows("device", "import", file, *self.developer, code=code)["summary"][0]
            self.assertEqual((summary["result"]["recorded"], summary["result"]["known"]), counts)
        # Registering so many devices is slow, so their readings are tested here too.
        self.check_that_scattered_devices_are_sorted([f"a{number}" for number in range(5_000)] + ["b0", "b1"])

    def check_that_scattered_devices_are_sorted(self, names):
        scattered = random.Random(1).sample(names, len(names))
        lines = [reads(name, [0], 1_000)[0] for name in [*scattered, "unknown"]]
        file = self.write("scattered.csv", "device,start,end,wh\n" + "".join(lines))
        rows = self.rows("readings", "submit", file, *self.developer, code=REFUSED)
        # The unknown device sorts first. Each batch of 5,000 is reported in the order of its lines.
        expected = [name for batch in (names[:4_999], names[4_999:]) for name in sorted(batch, key=scattered.index)]
        self.assertEqual([scattered[row["line"] - 2] for row in rows["accepted"]], expected)
        self.assertEqual([row["line"] for row in rows["refused"]], [len(names) + 2])


class RefusedDeviceTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def test_many_refused_devices_do_not_each_resend_the_others(self):
        rows = [f"d{number // 2},-1.2,36.8,KEN,ES100,TC120,5,2021-03-01\n" for number in range(200)]
        file = self.write("twice.csv", HEADER + "".join(rows))
        with Proxy(self.network.member) as member:
            found = self.rows(
                "device", "import", file, *self.developer, code=REFUSED, environment={"DREC_MEMBER": member.url}
            )
        self.assertEqual(
            [(row["line"], row["device"]) for row in found["registered"]],
            [(2 * number, f"D{number}") for number in range(1, 101)],
        )
        self.assertEqual(sorted(row["line"] for row in found["refused"]), list(range(3, 202, 2)))
        sent = [path for _, path in member.asked if path in ("/v1/transactions", "/v1/submissions")]
        self.assertEqual(len(sent), 5)
