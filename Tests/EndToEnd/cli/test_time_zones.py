"""Hours without an offset: the question about their zone, zones in headers, and files that come again shifted."""

import datetime
import json
import random

import pytest
from harness.running_network import REFUSED, RunningNetwork

SUN = [0.3, 1.4, 3.1, 5.2, 7.4, 8.1, 8.3, 7.2, 5.6, 3.3, 1.2, 0.4]
LOCAL = ("--time-zone", "Africa/Nairobi")
UTC = ("--time-zone", "UTC")


def daylight(day, dawn=6, header="Time"):
    return f"{header},Yield (kWh)\n" + "".join(
        f"2025-06-{day:02} {hour:02}:00,{energy + day / 10:.1f}\n" for hour, energy in enumerate(SUN, dawn))


class TimeZoneTests(RunningNetwork):
    """Each test has a device in Nairobi, three hours ahead of UTC."""

    trial_because = "readings with fixed dates"

    def setUp(self):
        self.name = "St. " + self._testMethodName[:56]
        self.number = self.device(self.developer, self.name)

    def submit(self, text, *options, code=0, says=()):
        """Returns the summary, or None after a question."""
        done = self.drec("readings", "submit", self.write("hours.csv", text), "--device", self.name, "--json",
                         *options, *self.developer, code=code, says=says)
        return json.loads(done.stdout.splitlines()[-1]) if done.stdout else None

    def recorded(self):
        page = json.loads(self.network.get(f"/v1/devices/{self.number}/reads?limit=200")[1])
        return sorted((read["start"], read["wattHours"]) for read in page["items"])

    def test_the_first_local_hours_are_a_question_and_later_ones_a_warning(self):
        self.assertIsNone(self.submit(daylight(1), code=REFUSED, says="--time-zone Africa/Nairobi"))
        self.assertEqual(self.recorded(), [])
        self.assertNotIn("warning", self.submit(daylight(1), *UTC))
        self.assertEqual(self.submit(daylight(1))["result"]["known"], 12)
        later = self.submit(daylight(2))
        self.assertEqual(later["result"]["recorded"], 12)
        self.assertIn("Africa/Nairobi", later["warning"])

    def counters(self, first_day, values, code):
        rows = "".join(f"2025-06-{day:02}T00:00:00Z,{value}\n" for day, value in enumerate(values, first_day))
        return self.submit("Time,Lifetime (Wh)\n" + rows, "--kind", "aggregate", code=code)

    def test_a_wrong_first_counter_does_not_become_the_baseline(self):
        self.assertEqual(self.counters(1, [2_147_483_647, 5_010, 5_020, 5_040], REFUSED)["result"]["refused"], 1)
        self.assertEqual([energy for _, energy in self.recorded() if energy], [10, 20])

    def test_a_jump_during_a_suspension_is_not_issued_afterwards(self):
        self.counters(1, [100_000, 110_000], 0)
        self.drec("device", "suspend", self.number, "--reason", "other", "--note", "Check", *self.initiative)
        self.counters(3, [120_000, 1_030_000, 1_040_000], REFUSED)
        self.drec("device", "reinstate", self.number, *self.initiative)
        self.counters(25, [1_240_000, 1_250_000], 0)
        self.assertEqual([energy for _, energy in self.recorded() if energy], [10_000, 210_000, 10_000])

    def test_a_shifted_file_of_two_rows_counts_once(self):
        text = "Time,Yield (Wh)\n2025-06-01 11:00,7412\n2025-06-01 12:00,8135\n"
        self.submit(text, "--kind", "history", *UTC)
        self.assertEqual(self.submit(text, "--kind", "history", *LOCAL, code=REFUSED)["result"]["refused"], 2)
        self.submit(text, "--kind", "history", *LOCAL, "--replace")
        self.assertEqual(self.recorded(), [("2025-06-01T08:00:00Z", 7412), ("2025-06-01T09:00:00Z", 8135)])

    def test_a_replacement_that_stopped_before_its_last_row_can_be_finished(self):
        self.submit(daylight(1), *UTC)
        true = sum(energy for _, energy in self.recorded())
        self.submit("".join(daylight(1).splitlines(True)[:-1]), *LOCAL, "--replace")
        self.submit(daylight(1), *LOCAL, "--replace")
        self.assertEqual(sum(energy for _, energy in self.recorded()), true)

    def test_a_later_file_may_begin_with_the_last_value_before_a_wrap(self):
        self.counters(1, [9_990_000, 9_993_000], 0)
        self.counters(3, [9_998_000, 2_000, 6_000, 12_000], REFUSED)
        self.assertEqual([energy for _, energy in self.recorded() if energy], [3_000, 5_000, 4_000, 6_000])

    def test_a_shift_is_recognised_across_an_hour_that_was_refused(self):
        text = "Time,Yield (kWh)\n" + "".join(
            f"2025-06-01 {hour:02}:00,{energy}\n" for hour, energy in enumerate([0.3, 4.1, 900, 9.7, 1.9], 10))
        self.submit(text, *UTC, "--kind", "history", code=REFUSED)
        self.submit(text.replace("900", "8"), *LOCAL, "--kind", "history", "--replace", "--yes")
        self.assertEqual([energy for _, energy in self.recorded()], [300, 4_100, 8_000, 9_700, 1_900])

    def check_shift_beside(self, other_days):
        """A dull day shows little of its shift. It comes again among days that are recorded at once."""
        dull = [0.3, 0.9, 1.6, 2.4, 1.8, 1.1, 0.5]
        day = "".join(f"2025-06-02 {hour:02}:00,{energy}\n" for hour, energy in enumerate(dull, 9))
        others = [line for number in other_days for line in daylight(number).splitlines(True)[1:]]
        whole = "Time,Yield (kWh)\n" + "".join(sorted(day.splitlines(True) + others))
        self.submit("Time,Yield (kWh)\n" + day, *UTC, "--kind", "history")
        self.assertEqual(self.submit(whole, *LOCAL, "--kind", "history", code=REFUSED)["result"]["recorded"],
                         len(others))
        self.assertEqual(self.submit(whole, *LOCAL, "--kind", "history", code=REFUSED)["result"]["recorded"], 0)
        self.submit(whole, *LOCAL, "--kind", "history", "--replace", "--yes")
        moved = [(f"2025-06-02T{hour:02}:00:00Z", round(energy * 1000)) for hour, energy in enumerate(dull, 6)]
        self.assertEqual([reading for reading in self.recorded() if reading[0].startswith("2025-06-02")], moved)

    def test_a_later_day_does_not_hide_a_refused_shift(self):
        self.check_shift_beside([3])

    def test_an_earlier_day_does_not_hide_a_refused_shift(self):
        self.check_shift_beside([1])

    def test_days_on_both_sides_do_not_hide_a_refused_shift(self):
        self.check_shift_beside([1, 3])

    def test_a_scale_that_may_be_a_place_is_a_question(self):
        text = "Date,Thousand Oaks yield (kWh)\n2025-06-01,40\n2025-06-02,35\n"
        self.assertIsNone(self.submit(text, code=REFUSED, says="--unit"))
        self.submit(text, "--unit", "kWh")
        self.assertEqual([energy for _, energy in self.recorded()], [40_000, 35_000])

    def test_hours_in_utc_need_no_option(self):
        summary = self.submit(daylight(1, dawn=3))
        self.assertEqual(summary["readAs"], {"units": ["kWh"], "timeZones": ["UTC"], "values": "energy"})
        self.assertNotIn("warning", summary)

    def test_a_zone_in_the_file_applies_and_does_not_count_rows_again_that_are_recorded_in_utc(self):
        for day, header in enumerate(["Time (UTC+3)", "Time zone: Africa/Nairobi\n\nTime", "Time [GMT+03:00]"], 1):
            self.submit(daylight(day, header=header))
            self.assertEqual(self.recorded()[-12][0], f"2025-06-0{day}T03:00:00Z")
        old = daylight(9, header="Time (Africa/Nairobi)")
        self.submit(old, *UTC)
        before = self.recorded()
        self.submit(old, code=REFUSED, says="--replace")
        self.submit(old, *UTC)
        self.assertEqual(self.recorded(), before)

    def test_a_shifted_file_replaces_its_earlier_rows_even_if_one_is_revised_or_repeated(self):
        self.submit(daylight(1), *UTC)
        again = daylight(1).replace("17:00,0.5", "17:00,0.7") + "2025-06-01 06:00,0.4\n"
        self.assertEqual(self.submit(again, *LOCAL, code=REFUSED, says="--replace")["result"]["recorded"], 0)
        self.submit(again, *LOCAL, "--replace")
        self.assertEqual(self.recorded()[0][0], "2025-06-01T03:00:00Z")
        self.assertEqual(sum(energy for _, energy in self.recorded()), 52_900)

    def test_a_shifted_file_with_other_rows_and_rounding_counts_once(self):
        self.submit(daylight(1), *UTC)
        halves = "Time,Yield (Wh)\n" + "".join(
            f"2025-06-01 {hour}:{minute},{round(energy * 500) + 57}\n"
            for hour, energy in enumerate(SUN, 6) for minute in ("00", "30"))
        self.assertEqual(self.submit(halves, *LOCAL, code=REFUSED)["result"]["recorded"], 0)
        self.submit(halves, *LOCAL, "--replace")
        self.assertEqual(sum(energy for _, energy in self.recorded()), 51_500 + 24 * 57)

    def test_a_counter_gains_nothing_in_the_dark(self):
        text = "Time,Lifetime yield (kWh)\n" + "".join(
            f"2025-06-0{day} {hour + 6}:00,{day * (51.5 + 70) + sum(SUN[:hour]):.1f}\n"
            for day in (1, 2) for hour in range(13))
        for _ in range(2):
            self.assertEqual(self.submit(text, *LOCAL, code=REFUSED)["result"]["refused"], 1)
            self.assertEqual(sum(energy for _, energy in self.recorded()), 103_000)

    def test_days_that_are_dated_by_their_other_end_count_once(self):
        text = "Date,Yield (kWh)\n" + "".join(
            f"2025-06-0{day},{energy}\n" for day, energy in enumerate((71.3, 52.8, 80.4, 66.1, 48.9), 2))
        self.submit(text)
        self.assertEqual(self.submit(text, "--timestamp", "end", code=REFUSED)["result"]["recorded"], 0)
        self.submit(text, "--timestamp", "end", "--replace")
        self.assertEqual([start[8:10] for start, _ in self.recorded()], ["01", "02", "03", "04", "05"])

    @pytest.mark.slow
    def test_a_shift_is_followed_through_summer_time_and_beyond_a_batch(self):
        chance = random.Random(1)
        first = datetime.datetime(2024, 1, 1, 6)
        values = [round(SUN[row % 12] * chance.uniform(700, 1_000)) for row in range(5_002)]
        text = "Time,Yield (Wh)\n" + "".join(
            f"{first + datetime.timedelta(days=row // 12, hours=row % 12)},{wh}\n" for row, wh in enumerate(values))
        self.submit(text, *UTC, "--quiet")
        zone = ("--time-zone", "Pacific/Auckland", "--quiet")
        self.assertEqual(self.submit(text, *zone, code=REFUSED)["result"]["recorded"], 0)
        self.submit(text, *zone, "--replace")
        months = json.loads(self.network.get(f"/v1/devices/{self.number}/months?limit=200")[1])["items"]
        self.assertEqual(sum(month["wattHours"] for month in months), sum(values))
