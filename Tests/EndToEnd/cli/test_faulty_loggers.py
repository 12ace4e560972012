"""A logger with defects, and a user who follows drec's suggestions, never record more than was generated.

DREC_LOGGER_RUNS sets the number of plants, and DREC_SEED draws other ones.
"""

import collections
import datetime
import json
import os
import random
import re

import pytest
from harness.faulty_loggers import LOGGERS, PLACES, Plant
from harness.running_network import REFUSED, RunningNetwork, recorded_energy
from harness.settings import IS_LARGE, ROOT, SEED

RUNS = int(os.environ.get("DREC_LOGGER_RUNS", 10_000 if IS_LARGE else 100))
FLEET = 50 if RUNS > 1_000 else 10


class FaultyLoggerTests(RunningNetwork):
    trial_because = "readings with fixed dates"
    founding = ("--yields", f"{ROOT}/Genesis/yields.csv")

    def register_fleet(self, plants, place):
        _, country, latitude, longitude = place
        table = "name,country,lat,lon,kW,since\n" + "".join(
            f"{plant.name},{country},{latitude},{longitude},10,2024-02-01\n" for plant in plants)
        rows = self.rows("device", "import", self.write("devices.csv", table), "--accept-doubts", *self.developer)
        self.numbers = {plant.name: row["device"] for plant, row in zip(plants, rows["registered"], strict=True)}

    def recorded(self, plant):
        page = json.loads(self.network.get(f"/v1/devices/{self.numbers[plant.name]}/reads?limit=200")[1])
        return [(plant.hours_of(read["start"], read["end"]), read["wattHours"]) for read in page["items"]]

    def follow(self, plants, path, options):
        """Submits a file, and again with each option that drec suggests."""
        done = self.network.run("readings", "submit", path, *options, "--json", "--quiet",
                                *self.developer, check=False)
        self.assertIn(done.returncode, (0, REFUSED), done.stderr)
        if not done.stdout:
            answer = re.search(r"Use (--time-zone|--kind) '?([\w/]+)", done.stderr)
            self.assertTrue(answer and answer[1] not in options, done.stderr)
            # The user knows whether the column is a counter.
            is_energy = answer[1] == "--kind" and "counter" not in self.logger
            return self.follow(plants, path, [*options, answer[1], "history" if is_energy else answer[2]])
        reasons = [row for row in map(json.loads, done.stdout.splitlines()) if row["status"] == "refused"]
        # A period that is named in the wrong zone excuses nothing.
        for row in reasons if any("/" in option for option in options) else []:
            self.named[row["device"]] += re.findall(r"energy from (\S+Z) to (\S+Z)", row["reason"])
        summary = json.loads(done.stdout.splitlines()[-1])
        for plant in plants if summary["result"]["recorded"] else []:
            months = json.loads(self.network.get(f"/v1/devices/{self.numbers[plant.name]}/months")[1])["items"]
            if sum(month["wattHours"] for month in months) > sum(plant.energy):
                self.faults["too much", plant.defect].add(plant.name)
        if "--replace" not in options and any("--replace" in row["reason"] for row in reasons):
            return self.follow(plants, path, [*options, "--replace"])
        return None

    def play(self, name, starts_in_utc):
        chance = random.Random(name)
        place = chance.choice(PLACES)
        column, days, step, _ = LOGGERS[self.logger]
        at_night = chance.random() < 0.5
        plants = [Plant(f"{name} {number}", place[0], self.logger, at_night, chance) for number in range(FLEET)]
        self.register_fleet(plants, place)
        self.named = collections.defaultdict(list)

        def file(hours):
            lines = [line for plant in plants for line in plant.lines(hours)]
            return self.write("logger.csv", f"Device,Time,{column}\n" + "".join(lines))

        local = ["--time-zone", place[0]]
        if starts_in_utc:
            first = file(range(days * 24 - chance.choice([0, 14])))
            self.follow(plants, first, chance.choice([[], ["--time-zone", "UTC"]]))
            if chance.random() < 0.5:
                self.follow(plants, first, local)
        elif "Lifetime" in column:
            cuts = [0, *sorted(chance.sample(range(8 * step, days * 24 - 5, step), 3)), days * 24]
            for first, last in zip(cuts, cuts[1:]):
                if any(plant.lines(range(first, last)) for plant in plants):
                    self.follow(plants, file(range(first, last)), [*local, "--kind", "aggregate"])
        self.follow(plants, file(range(days * 24)), local)
        for plant in plants:
            self.check_periods(plant)

    def check_periods(self, plant):
        """Each reading has the energy of its own hours, and only named hours lack any."""
        excused = plant.unwritten.union(*(plant.hours_of(*period) for period in self.named[plant.name]))
        if plant.defect == "partial sum" and self.named[plant.name]:
            # Sent piece by piece, the rows between the fall and the return have only the remaining part.
            excused.update(hour for time, value in plant.rows.items() if value < 10**7
                           for hour in range(time, time + plant.step))
        reads = self.recorded(plant)
        owed = sum(energy for hour, energy in enumerate(plant.energy) if hour not in excused)
        if sum(energy for _, energy in reads) < owed:
            self.faults["too little", plant.defect].add(plant.name)
        # A counter of the day reports the energy of a dip when it returns.
        delay = 3 if self.logger == "counter of the day" else 0
        for hours, energy in reads:
            is_stretched = "counter" not in self.logger and len(hours) > plant.step
            if is_stretched or energy > sum(plant.energy[max(0, hours.start - delay):hours.stop]):
                self.faults["wrong hours", plant.defect].add(plant.name)

    def check(self, logger):
        self.logger = logger
        self.faults = collections.defaultdict(set)
        for fleet in range(RUNS // len(LOGGERS) // FLEET):
            self.play(f"{logger} {SEED} {fleet}", starts_in_utc=fleet % 2 == 0)
        self.assertFalse({kind: (len(names), min(names)) for kind, names in self.faults.items()})

    def test_hours(self):
        self.check("hours")

    def test_days(self):
        self.check("days")

    @pytest.mark.slow
    def test_hourly_counters(self):
        self.check("hourly counter")

    def test_daily_counters(self):
        self.check("daily counter")

    @pytest.mark.slow
    def test_counters_of_the_day(self):
        self.check("counter of the day")

    def plant(self, name, place):
        """A plant with a sound counter of the day."""
        plant = Plant(name, place[0], "counter of the day", True, random.Random(name))
        plant.rows = {hour: sum(plant.energy[hour - hour % 24:hour]) for hour in range(48)}
        return plant

    def summary(self, text, *options, code=0):
        return self.rows("readings", "submit", self.write("part.csv", text), *options, *self.developer,
                         code=code)["summary"][0]

    def test_a_day_that_is_cut_is_recorded_once_in_any_order(self):
        # The first two are cut at midnight in UTC. The last one's second file begins with a false 0.
        for place, cut, is_utc in ((PLACES[7], 32, True), (PLACES[0], 38, True), (PLACES[4], 33, False)):
            plants = [self.plant(f"cut {cut} {order}", place) for order in ("forwards", "backwards")]
            self.register_fleet(plants, place)
            if not is_utc:
                plants[0].rows[cut] = 0

            def lines(plant, hours, zone=datetime.timezone.utc if is_utc else plants[0].midnight.tzinfo):
                return "".join(
                    f"{plant.name},{(plant.midnight + datetime.timedelta(hours=hour)).astimezone(zone).isoformat()},"
                    f"{plant.rows[hour]}\n" for hour in hours)

            parts = [range(cut), range(cut, 48)]
            files = [f"Device,Time,Yield today (Wh)\n{lines(plants[0], one)}{lines(plants[1], other)}"
                     for one, other in (parts, parts[::-1])]
            self.summary(files[0])
            tried = self.summary(files[1], "--dry-run")
            self.assertEqual(recorded_energy(self.summary(files[1])), recorded_energy(tried))
            for text in files:
                self.assertEqual(recorded_energy(self.summary(text, "--replace")), 0)
            for plant in plants:
                self.assertEqual(sum(energy for _, energy in self.recorded(plant)), sum(plant.energy[:48]), plant.name)

    def test_a_dry_run_states_what_is_recorded(self):
        self.register_fleet([self.plant("tried", PLACES[4])], PLACES[4])
        header = "deviceExternalId,timezone,type,unit,value,startDate,endDate\n"
        counters = [f"tried,UTC,aggregate,Wh,{900_000 + 20_000 * day},,2025-03-0{day}T00:00:00Z\n"
                    for day in range(1, 6)]
        day = "tried,UTC,history,Wh,17000,2025-02-01T00:00:00Z,2025-02-02T00:00:00Z\n"
        for lines, energy in ((counters[:3] + counters[1:2], 40_000), (counters[3:], 40_000), ([day, day], 17_000)):
            tried, done = (self.summary(header + "".join(lines), *options) for options in (["--dry-run"], []))
            self.assertEqual(recorded_energy(done), energy)
            self.assertEqual(recorded_energy(tried), energy)
            for field in ("recorded", "known"):
                self.assertEqual(tried["result"][field], done["result"][field], field)
