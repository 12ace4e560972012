"""A developer's month by the command line: files as they are, what stays open, and what was wrong."""

import csv
import time

from harness.running_network import REFUSED, USAGE, RunningNetwork, recorded_energy

METER = "id,timestamp,value,unit\n"


class MonthTests(RunningNetwork):
    """Each test has a device of its own, of 20 kW, or 5 where it says so."""

    trial_because = "readings with fixed dates"

    def submit(self, text, *options, code=0, name="reads.csv"):
        return self.rows("readings", "submit", self.write(name, text), *options, *self.developer,
                         code=code)

    def energy(self, rows):
        return recorded_energy(rows["summary"][0])

    def nothing(self, text, option, *options):
        """Nothing is recorded, and the message names the option that settles it."""
        before = self.json("node", "status")["logSize"]
        result = self.drec("readings", "submit", self.write("open.csv", text), *options,
                           *self.developer, code=REFUSED, says=("nothing was recorded", option))
        self.assertEqual(len(result.stderr.splitlines()), 1)
        self.assertEqual(self.json("node", "status")["logSize"], before)

    # What rows are.

    def test_a_refused_value_keeps_no_other_one_of_its_row_back(self):
        for name in ("pair-1", "pair-2"):
            self.device(self.developer, name)
        path = self.write("pair.csv", "Date,pair-1,pair-2\n2024-08-01,82,81\n"
                          "2024-08-02,83,99999\n2024-08-03,84,82\n")
        rows = self.rows("readings", "submit", path, "--unit", "kWh", *self.developer, code=REFUSED)
        self.assertEqual(
            [(row["device"], row["line"]) for row in rows["refused"]], [("pair-2", 3)])
        self.assertEqual(len(rows["accepted"]), 5)

    def test_hours_need_no_option(self):
        self.device(self.developer, "hours")
        sun = [0, 0, 40, 210, 520, 980, 1510, 1980, 2290, 2410]
        text = METER + "".join(
            f"hours,2025-06-01T{hour + 3:02}:00:00Z,{value},Wh\n" for hour, value in enumerate(sun))
        self.assertEqual(self.energy(self.submit(text)), sum(sun))
        self.assertEqual(len(self.submit(text, "--interval", "3600")["known"]), len(sun))
        self.nothing(text, "--interval 3600", "--interval", "86400")

    def test_reads_after_the_registration_need_no_option(self):
        device = self.device(self.developer, "young")
        registered = self.json("device", "show", device)["registered"]
        start = int(time.mktime(time.strptime(registered, "%Y-%m-%dT%H:%M:%SZ"))) - time.timezone
        stamp = [time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(start + s)) for s in range(-2, 3)]
        while time.time() < start + 3:  # the ledger takes no window of the future
            time.sleep(0.05)
        rows = self.submit("device,start,end,wh\n" + "".join(
            f"young,{one},{next},3\n" for one, next in zip(stamp, stamp[1:])))
        self.assertEqual(len(rows["accepted"]), 4, "before, and after")
        kinds = {read["kind"] for read in self.json("device", "readings", device)["items"]}
        self.assertEqual(kinds, {"history", "delta"})

    def test_counters_are_asked_for_or_known(self):
        self.device(self.developer, "counter")
        few = METER + "".join(
            f"counter,2025-06-{day:02},{4.4 * day:.1f},kWh\n" for day in range(1, 7))
        self.nothing(few, "--kind aggregate")
        rows = self.submit(few, "--kind", "aggregate")
        self.assertEqual(self.energy(rows), 22_000)
        self.device(self.developer, "asleep")
        rows = self.submit(
            "timestamp,value,unit\n2025-06-01T04:00:00Z,0,kWh\n2025-06-01T08:00:00Z,731.2,kWh\n"
            "2025-06-01T18:00:00Z,745.9,kWh\n2025-06-02T18:00:00Z,764.3,kWh\n",
            "--device", "asleep", "--kind", "aggregate")
        self.assertEqual(self.energy(rows), 33_100, "a 0 before dawn counts for nothing")

    def test_a_logger_that_sends_row_by_row_needs_no_option(self):
        device = self.device(self.developer, "logger")

        def row(hour, value):
            return METER + f"logger,2025-06-01T{hour:02}:30:00Z,{value},Wh\n"

        self.nothing(row(8, 700), "--interval 3600")
        self.submit(row(8, 700), "--interval", "3600")
        for hour, value in ((9, 900), (10, 1200), (12, 1500)):
            self.assertEqual(self.energy(self.submit(row(hour, value))), value)
        starts = [(read["start"][11:16], read["end"][11:16])
                  for read in self.json("device", "readings", device)["items"]]
        self.assertEqual(starts, [("12:30", "13:30"), ("10:30", "11:30"), ("09:30", "10:30"),
                                  ("08:30", "09:30")])
        self.device(self.developer, "odometer")
        self.submit(METER + "odometer,2025-06-01T08:00:00Z,41250,kWh\n"
                    "odometer,2025-06-01T09:00:00Z,41252,kWh\n", "--kind", "aggregate")
        rows = self.submit(METER + "odometer,2025-06-01T10:00:00Z,41255.5,kWh\n")
        self.assertEqual(self.energy(rows), 3_500, "a counter stays one")

    def test_one_meter_under_two_names_is_doubted(self):
        for name in ("left", "right"):
            self.device(self.developer, name)
        text = METER + "".join(
            f"{name},2025-06-{day:02},{20_000 + 700 * (day * 7 % 11)},Wh\n"
            for name in ("left", "right") for day in range(1, 15))
        self.drec("readings", "preview", self.write("twice.csv", text), *self.developer,
                  says="the same values as left")

    def test_a_new_meter_begins_anew(self):
        device = self.device(self.developer, "swap")
        text = "timestamp,value,unit\n" + "".join(
            f"2025-06-0{day},{value},kWh\n"
            for day, value in enumerate((7310, 7329, 7347, 2, 21, 39), 1))
        submit = [text, "--device", "swap", "--kind", "aggregate"]
        rows = self.submit(*submit, code=REFUSED)
        self.assertEqual((self.energy(rows), len(rows["refused"])), (74_000, 1))
        self.drec("device", "replace-meter", device, "--meter", "SN-2", *self.developer)
        rows = self.submit(*submit)
        self.assertEqual((self.energy(rows), len(rows["known"])), (0, 6))

    def test_rows_without_a_value_are_no_fault(self):
        self.device(self.developer, "blanks")
        rows = self.submit(
            METER + "blanks,2025-06-01T02:00:00Z,,Wh\nblanks,2025-06-01T03:00:00Z,NaN,Wh\n"
            "blanks,2025-06-01T04:00:00Z,35,Wh\nblanks,2025-06-01T05:00:00Z,240,Wh\n")
        self.assertEqual((self.energy(rows), rows["summary"][0]["blank"]), (275, 2))

    def test_other_meters_are_never_credited(self):
        self.device(self.developer, "one-meter")
        text = ("timestamp,meter,direction,value,unit\n2025-06-01,M-1,import,9.2,kWh\n"
                "2025-06-01,M-1,export,14.8,kWh\n2025-06-02,M-2,export,11.1,kWh\n")
        device = ["--device", "one-meter"]
        self.nothing(text, "--only", *device)
        self.nothing(text, "M-1 and M-2", *device, "--only", "direction=export")
        rows = self.submit(text, *device, "--only", "direction=export", "--only", "meter=M-1")
        self.assertEqual(self.energy(rows), 14_800)

    def test_a_column_for_each_device(self):
        for name in ("wide-1", "wide-2"):
            self.device(self.developer, name)
        text = "Date;wide-1;wide-2\n13.06.2025;1,5;2,5\n14.06.2025;3,5;4,5\n"
        self.assertEqual(self.energy(self.submit(text, "--unit", "kWh")), 12_000)

    # What was wrong.

    def test_a_day_shown_as_zero_gives_way(self):
        self.device(self.developer, "late")
        self.submit(METER + "late,2025-06-01,18.2,kWh\nlate,2025-06-02,0,kWh\n")
        rows = self.submit(METER + "late,2025-06-01,18.2,kWh\nlate,2025-06-02,17.5,kWh\n")
        self.assertEqual((self.energy(rows), len(rows["known"])), (17_500, 1))
        self.assertConserved()

    def test_wrong_reads_are_replaced_until_they_are_sold(self):
        self.device(self.developer, "unit")
        rows = METER + "unit,2025-06-01,18.2,{0}\nunit,2025-06-02,17.5,{0}\n"
        self.drec("readings", "submit", self.write("u.csv", rows.format("Wh")), *self.developer,
                  says="is the unit right")
        again = self.submit(rows.format("kWh"), code=REFUSED)
        self.assertEqual(len(again["refused"]), 2)
        again = self.submit(rows.format("kWh"), "--replace")
        self.assertEqual((self.energy(again), len(again["withdrawn"])), (35_700, 1))
        self.assertConserved()
        # Hours in the place of days, as long as nobody has bought the energy.
        hours = METER + "".join(
            f"unit,2025-06-01T{hour:02}:00:00Z,1000,Wh\n" for hour in range(6, 14))
        again = self.submit(hours, "--replace")
        self.assertEqual(len(again["accepted"]), 8)
        minted = again["minted"][-1]["range"]
        self.drec("transfer", minted, "--to", "A3", *self.developer)
        again = self.submit(hours.replace(",1000,", ",900,"), "--replace", code=REFUSED)
        self.assertEqual(len(again["refused"]), 8)
        self.assertConserved()

    def test_sparse_rows_leave_the_days_between_them_alone(self):
        device = self.device(self.developer, "sparse")

        def days(values):
            return METER + "".join(f"sparse,2025-03-{day:02},{value},kWh\n" for day, value in values.items())

        right = {day: 40 + day * 7 % 11 for day in range(1, 21)}
        self.submit(days(right | {5: 8005, 9: 8009}), "--refused", self.path("left.csv"), code=REFUSED)
        with open(self.path("left.csv"), encoding="utf-8") as file:
            left = file.read().replace(",8005,", ",45,").replace(",8009,", ",49,")
        self.assertEqual(self.energy(self.submit(left)), 94_000)
        self.submit(days({10: 31, 14: 35, 18: 30}), "--replace")
        self.nothing(days({4: 31, 11: 35}), "--interval 86400", "--replace")
        right |= {5: 45, 9: 49, 10: 31, 14: 35, 18: 30}
        reads = self.json("device", "readings", device)["items"]
        self.assertEqual({int(read["start"][8:10]): read["wattHours"] // 1_000 for read in reads}, right)

    def test_refused_rows_come_back_to_be_corrected(self):
        self.device(self.developer, "back")
        file = self.path("refused.csv")
        text = (METER + "back,2025-06-01,18.2,kWh\nback,2025-06-02,\"9,999,999\",kWh\n"
                "nobody,2025-06-03,1,kWh\nback,2025-06-04,17.5,kWh\n")
        rows = self.submit(text, "--refused", file, code=REFUSED)
        self.assertEqual((len(rows["accepted"]), len(rows["refused"])), (2, 2))
        with open(file, encoding="utf-8-sig", newline="") as lines:
            back = list(csv.DictReader(lines))
        self.assertEqual([row["id"] for row in back], ["back", "nobody"])
        self.assertTrue(all(row["reason"] for row in back))
        with open(file, encoding="utf-8-sig") as lines:
            mended = lines.read().replace("nobody", "back").replace('"9,999,999"', "9.9")
        rows = self.submit(mended, name="mended.csv")
        self.assertEqual(self.energy(rows), 10_900)

    def test_a_dry_run_and_a_preview_record_nothing(self):
        device = self.device(self.developer, "dry")
        file = self.write("dry.csv", METER + "dry,2025-06-01,18.2,kWh\ndry,2025-06-02,1e9,kWh\n")
        before = self.json("node", "status")["logSize"]
        rows = self.rows("readings", "submit", file, "--dry-run", *self.developer, code=REFUSED)
        self.assertEqual((len(rows["acceptable"]), len(rows["refused"])), (1, 1))
        told = self.json("readings", "preview", file, *self.developer)
        self.assertEqual((told["rows"], told["devices"][0]["device"]), (2, device))
        self.assertIn("unit", told["devices"][0]["doubt"])
        self.assertEqual(self.json("node", "status")["logSize"], before)


class DeviceFileTests(RunningNetwork):
    trial_because = "readings with fixed dates"
    COLUMNS = ("externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
               "commissioningDate,deviceDescription,meterSerial\n")

    def register(self, rows, *options, code=0, owner=None):
        return self.rows("device", "import", self.write("d.csv", self.COLUMNS + rows), *options,
                         *(owner or self.developer), code=code)

    def test_slips_are_doubted(self):
        for row, reason in (
                ("a,36.82,-1.28,KEN,ES100,TC120,5,2023-01-01,Rooftop,\n", "swapped"),
                ("b,0,0,Kenya,ES100,TC120,5,2023-01-01,Rooftop,\n", "in the sea"),
                ("c,-1.28,36.82,GER,ES100,TC120,5,2023-01-01,Rooftop,\n", "Germany is DEU"),
                ("d,8.1,1.1,TGO,ES100,TC120,20,2023-01-01,Solar Home System,\n", "write 0.02")):
            refused = self.register(row, code=REFUSED)["refused"]
            self.assertIn(reason, refused[0]["reason"])
        row = "e,0,0,Kenya,ES100,TC120,5,2023-01-01,Rooftop,\n"
        self.assertEqual(len(self.register(row, "--accept-doubts")["registered"]), 1)

    def test_a_changed_row_is_told_and_changes_the_device_when_asked(self):
        row = "f,-1.28,36.82,KE,ES100,TC120,{},2023-01-01,Rooftop,SN-1\n"
        device = self.register(row.format('"24,5"'))["registered"][0]["device"]
        self.assertEqual(len(self.register(row.format(24.5))["known"]), 1)
        refused = self.register(row.format(30), code=REFUSED)["refused"]
        self.assertIn("Capacity: 24.5 kW, file 30 kW", refused[0]["reason"])
        self.assertEqual(len(self.register(row.format(30), "--update")["updated"]), 1)
        self.assertEqual(self.json("device", "show", device)["capacityWatts"], 30_000)
        # A meter's number is unique, whatever its device is called.
        refused = self.register(
            "g,-2.28,36.82,KEN,ES100,TC120,9,2023-01-01,Rooftop,sn-1\n", code=REFUSED)["refused"]
        self.assertIn("313", refused[0]["reason"])

    def test_many_changes_share_blocks_and_a_refused_one_keeps_no_other_back(self):
        def rows(capacity):
            return [f"many{n},-1.{n:03},37.{n:03},KEN,ES100,TC120,{capacity},2023-01-01,Rooftop,\n"
                    for n in range(270)]

        devices = [row["device"] for row in self.register("".join(rows(3)))["registered"]]
        height = self.json("block", "list", "--limit", "1")["items"][0]["height"]
        changed = rows(4)
        changed[7] = changed[7].replace("2023-01-01", "2099-01-01")
        told = self.register("".join(changed), "--update", code=REFUSED)
        self.assertEqual([row["externalId"] for row in told["refused"]], ["many7"])
        self.assertIn("cannot be changed", told["refused"][0]["reason"])
        self.assertEqual([row["device"] for row in told["updated"]], devices[:7] + devices[8:])
        last = told["updated"][-1]
        self.assertEqual(self.json("show", f"#{last['entry']}")["action"]["device"], last["device"])
        self.assertLess(self.json("block", "list", "--limit", "1")["items"][0]["height"], height + 10)
        self.assertEqual(len(self.register("".join(changed), "--update", code=REFUSED)["known"]), 269)

    def test_tables_may_change_the_same_devices_at_once(self):
        def table(capacity):
            return "".join(f"hasty{n},-3.{n}1,38.{n}1,KEN,ES100,TC120,{capacity},2023-01-01,Rooftop,\n"
                           for n in range(3))

        devices = [row["device"] for row in self.register(table(3))["registered"]]
        for capacity in 4, 5, 6:
            self.assertEqual([row["device"] for row in self.register(table(capacity), "--update")["updated"]], devices)
        self.assertEqual({self.json("device", "show", device)["capacityWatts"] for device in devices}, {6_000})

    def test_one_plant_is_registered_once(self):
        other, _ = super().register(
            "developer", extra=["--delegate", "A2", "--delegate-roles", "devices,metering"])
        second = [*self.aggregator[:2], "--account", other]
        row = "h,-1.11,36.92,KEN,ES100,TC120,12,2023-02-03,Rooftop,\n"
        first = self.register(row)["registered"][0]["device"]
        refused = self.register(row, owner=second, code=REFUSED)["refused"]
        self.assertIn(f"{first} of A4 has the same place", refused[0]["reason"])
        twin = self.register(row, "--accept-doubts", owner=second)["registered"][0]["device"]
        self.drec("device", "doubles", says=f"{first} of A4, {twin} of {other}")

    def test_templates_are_files_that_are_taken(self):
        for name in ("template.csv", "template.xlsx"):
            file = self.path(name)
            self.drec("device", "template", file)
            rows = self.rows("device", "import", file, *self.developer)
            self.assertEqual(rows["summary"][0]["result"]["refused"], 0)
        self.drec("device", "template", file, code=2, says="already exists")
        self.drec("device", "template", self.path("t.pdf"), code=USAGE)


class UseTests(RunningNetwork):
    """What a buyer does with what an account holds."""

    trial_because = "readings with fixed dates"

    def test_a_year_is_used_by_the_number_of_kilowatt_hours(self):
        self.device(self.developer, "source")
        self.rows("readings", "submit", self.write("s.csv", METER + "".join(
            f"source,{year}-06-{day:02},40,kWh\n" for year in (2024, 2025) for day in (1, 2))),
            *self.developer)
        self.drec("account", "show", "A4", says="holds 160 kWh: 80 of 2024, 80 of 2025")
        self.drec("transfer", "150kWh", "--to", "A3", *self.developer)
        claim = ["--beneficiary", "Acme", "--location", "DEU", "--purpose", "P", *self.buyer]
        self.drec("redeem", "71", "kWh", "--year", "2025", *claim, code=REFUSED,
                  says="holds 70 kWh generated in 2025")
        told = self.json("redeem", "60", "kWh", "--year", "2025", *claim)
        statement = self.json("redemption", "show", f"#{told['entry']}")
        self.assertEqual((statement["periodStart"], statement["periodEnd"]),
                         ("2025-01-01T00:00:00Z", "2026-01-01T00:00:00Z"))
        told = self.json("redeem", "5kWh", "--from", "2025-01-01", "--through", "2025-12-31", *claim)
        statement = self.json("redemption", "show", f"#{told['entry']}")
        self.assertEqual((statement["periodEnd"], statement["ranges"]),
                         ("2026-01-01T00:00:00Z", ["DREC101-2025-61..65"]))
        old = ("redeem", "DREC101-2024-1..2", "--year", "2025", *claim)
        self.drec(*old, code=REFUSED, says="name its vintage")
        self.drec(*old, "--vintage", "2024", says="2 kWh redeemed")
        self.drec("redeem", "5kWh", "--from", "2025-01-01", *claim, code=USAGE, says="--year 2025")
        self.asked([*claim, "--from", "2025-01-01", "--until", "2025-12-31"])

    def asked(self, claim):
        """On a terminal it is asked, with the period's last day."""
        for answer, code, text in ((b"n\n", REFUSED, "nothing was done"), (b"y\n", 0, "redeemed")):
            question, said = self.on_terminal("redeem", "1kWh", *claim, answer=answer, code=code)
            self.assertIn("2025-01-01 to 2025-12-30, both days", question)
            self.assertIn(text, said)
