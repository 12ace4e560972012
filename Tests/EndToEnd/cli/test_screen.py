"""`drec screen` finds the same in files, however they are written, and on a node."""

import csv
import datetime
import os
import random
import unittest

import pytest

from harness.running_network import FINDINGS, REFUSED, USAGE, RunningNetwork

DATA = os.environ.get("DREC_DATA", "")
DAYS = [datetime.date(2025, 1, 1) + datetime.timedelta(number) for number in range(61)]


def energies():
    """The Wh of an honest plant's days, and of a copy."""
    weather = random.Random(1)
    real = [weather.randrange(30_000, 110_000) for _ in DAYS[1:]]
    return {"roof": real, "copy": [round(day * 0.9) for day in real]}


class ScreenTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def findings(self, *arguments):
        rows = csv.reader(self.drec("screen", *arguments, "--csv", code=FINDINGS).stdout.splitlines())
        self.assertEqual(next(rows)[:4], ["device", "quarter", "detector", "value"])
        return [tuple(row[:4]) for row in rows]

    def files(self):
        devices = "name,country,lat,lon,kW,since,Grid connected\n" + "".join(
            f"{name},KEN,-1.{index},36.8,25,2021-01-05,yes\n" for index, name in enumerate(energies()))
        readings = "device,start,end,wh\n" + "".join(
            f"{name},{start}T00:00+03:00,{end}T00:00+03:00,{energy}\n"
            for name, days in energies().items() for start, end, energy in zip(DAYS[:-1], DAYS[1:], days, strict=True))
        return self.write("devices.csv", devices), self.write("readings.csv", readings)

    def test_files_counters_and_a_node_give_the_same_findings(self):
        devices, readings = self.files()
        expected = [("roof", "2025-Q1", "Twin", "1.111"), ("copy", "2025-Q1", "Twin", "0.900")]
        self.assertEqual(self.findings("--devices", devices, "--readings", readings), expected)
        self.drec("screen", "--devices", devices, "--readings", readings, code=FINDINGS,
                  says="copy  2025-Q1  Twin: These are the readings of roof times 0.90.")

        counters = self.write("counters.csv", "device;timestamp;counter\r\n" + "".join(
            f"{name};{day}T00:00+03:00;{5_000_000 + sum(days[:index])}\r\n"
            for name, days in energies().items() for index, day in reversed(list(enumerate(DAYS)))))
        self.assertEqual(
            self.findings("--devices", devices, "--readings", counters, "--kind", "aggregate", "--unit", "Wh"),
            expected)

        _, owner = self.register("developer")
        registered = self.rows("device", "import", devices, *owner)["registered"]
        self.drec("readings", "submit", readings, *owner)
        self.assertEqual(self.findings(),
                         [(row["device"], *found[1:]) for row, found in zip(registered, expected, strict=True)])

    def test_the_centre_of_a_cell_serves_its_devices_beyond_30_km(self):
        devices, readings = self.files()
        for latitude, served in (-1.5, 1), (-1.49, 0):
            sun = self.write("sun.csv", "latitude,longitude,date,wh_per_m2\n" + "".join(
                f"{latitude},36.5,{day},{energy // 20}\n" for day, energy in zip(DAYS, energies()["roof"])))
            self.drec("screen", "--devices", devices, "--readings", readings, "--irradiance", sun, code=FINDINGS,
                      says=f"{served} of 2 devices")

    def test_wrong_files_are_named(self):
        devices, readings = self.files()
        self.drec("screen", "--devices", devices, code=USAGE, says="both --devices and --readings")
        others = self.write("others.csv", "device,start,end,wh\nshed,2025-01-01,2025-01-02,5\n")
        self.drec("screen", "--devices", devices, "--readings", others, code=REFUSED,
                  says="shed is not among the devices")
        self.drec("screen", "--devices", devices, "--readings", readings, others, code=FINDINGS,
                  says="1 row left out")
        self.drec("screen", "--devices", devices, "--readings", readings, "--owners", others, code=2, says="owner")
        self.drec("screen", "--devices", devices, "--readings", readings, "--irradiance", others, code=2,
                  says="No whole day of sunlight")

    @pytest.mark.slow
    @unittest.skipUnless(DATA, "DREC_DATA is not set")
    def test_measured_fleets_have_three_findings(self):
        def path(name):
            return os.path.join(DATA, "fleets", f"{name}.csv")

        readings = map(path, ("taiwan-daily", "california-hourly", "single-hourly"))
        self.assertEqual(
            self.findings("--devices", path("devices"), "--readings", *readings, "--owners", path("owners"),
                          "--irradiance", path("irradiance")),
            [("T03", "2022-Q1", "Rise", "1.186"), ("T21", "2022-Q3", "Dark", "2.237"),
             ("C11", "2025-Q1", "Dark", "2.425")])
