"""The base class for tests of claims. Each report goes to drec, the reference verifier and the browser."""

import csv
import datetime
import io
import itertools
import json
import pathlib
import zipfile
from collections.abc import Iterable

import verify_report
from harness.attested_network import AttestedNetwork
from harness.browser_reports import verify_in_browser
from harness.running_network import RunningNetwork

PLACES = {"KEN": (-1.15, 36.96), "UGA": (0.35, 32.58), "IND": (21.15, 79.09), "DEU": (52.5, 13.4),
          "USA": (38.5, -121.5), "CAN": (49.9, -97.1), "NZL": (-37.8, 175.3)}
FACTORS = "country,average_g_per_kwh,solar_margin_g_per_kwh\nKEN,84.83,462\nDEU,342.06,\n"
COLUMNS = "site,country,start,end,wh"
FIRST_OF_JUNE = ("--from", "2026-06-01", "--through", "2026-06-01")
WHOLE_DAY = "2026-06-01T00:00:00Z,2026-06-02T00:00:00Z"
_numbers = itertools.count(1)


def hours(name: str, start: str, values: Iterable[object], minutes: int = 60) -> str:
    """Consecutive lines of a table of readings or consumption."""
    first, step = datetime.datetime.fromisoformat(start), datetime.timedelta(minutes=minutes)
    return "".join(f"{name},{(first + at * step).isoformat()},{(first + (at + 1) * step).isoformat()},{value}\n"
                   for at, value in enumerate(values))


def nairobi(energy: int) -> str:
    """Consumption on the first of June, without hours."""
    return f"Nairobi,KEN,{WHOLE_DAY},{energy}\n"


def serials(redemptions: list[dict]) -> list[str]:
    return [place.rpartition("-")[2] for one in redemptions for place in one["ranges"]]


class ClaimNetwork(AttestedNetwork):
    """Each test has an account of its own that generates and holds D-RECs, a beneficiary and a directory."""

    maxDiff = None
    on_terminal = RunningNetwork.on_terminal
    verified = RunningNetwork.verified

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.genesis = pathlib.Path(cls.path("net/genesis.json"))
        cls.judged = {}

    @classmethod
    def tearDownClass(cls) -> None:
        # Starting Chromium costs more than all its verdicts, so it judges a class's files together.
        found = verify_in_browser(f"http://127.0.0.1:{cls.network.public}/verify", cls.genesis, cls.judged)
        different = {name: verdict for (name, ours), verdict in zip(cls.judged.values(), found, strict=True)
                     if any(verdict[member] != ours[member] for member in ("verdict", "failedStep", "report"))}
        assert not different, f"the browser disagrees: {different}"

    def setUp(self) -> None:
        self.holder = self.owner = self.account("developer")
        self.beneficiary, self.directory = f"Acme {self.owner[3]} Ltd", self.path(f"claim of {self.owner[3]}")

    def plant(self, name: str, *options: str, country: str = "KEN", grid: bool = True) -> str:
        latitude, longitude = PLACES[country]
        return self.roof(
            name, "--capacity-kw", "10", "--country", country, "--commissioned", "2021-06-14", "--latitude",
            str(latitude), "--longitude", f"{longitude + next(_numbers) % 100 / 1_000:.3f}",
            "--device-type", "Rooftop Solar",
            "--off-taker", "School", "--accept-doubts", *["--grid-connection", "captive"] * grid, *options)

    def generate(self, lines: str, *options: str) -> str:
        """Submits readings, and returns the series of the first D-RECs."""
        table = self.write("readings.csv", "device,start,end,wh\n" + lines)
        return self.rows("readings", "submit", table, *options, *self.owner)["minted"][0]["range"].rpartition("-")[0]

    def school(self) -> str:
        """Generates 18 kWh in Kenya on the first of June, and returns their series."""
        self.device = self.plant("school")
        return self.generate(hours("school", "2026-06-01T06:00Z", [1500, 5200, 6300, 4000, 1000]))

    def planning(self, lines: str, *options: str, period: tuple = FIRST_OF_JUNE, columns: str = COLUMNS) -> list[str]:
        """The arguments of `claim plan`."""
        return ["claim", "plan", self.write("use.csv", f"{columns}\n{lines}"), "--beneficiary", self.beneficiary,
                *period, "--factors", self.write("factors.csv", FACTORS), "--account", self.holder[3],
                "--out", self.directory, *options]

    def plan(self, lines: str, *options: str, **layout: object) -> dict:
        return self.json(*self.planning(lines, *options, **layout))

    @property
    def redeeming(self) -> list[str]:
        return ["claim", "redeem", self.directory, "--yes", *self.holder]

    def redeem_by_hand(self, *arguments: str, period: tuple = FIRST_OF_JUNE) -> None:
        self.drec("redeem", "--beneficiary", self.beneficiary, "--location", "KEN", "--purpose", "Monthly order",
                  *period, *arguments, *self.holder)

    def redemptions(self) -> list[dict]:
        """The holder's, as the ledger has them."""
        return sorted(self.get(f"/v1/redemptions?account={self.holder[3]}")["items"], key=lambda one: one["entry"])

    def report(self, *options: str) -> dict:
        """Writes and verifies the report, and keeps its files in `files`."""
        self.drec("claim", "report", self.directory, *options)
        raw = pathlib.Path(self.directory + ".zip").read_bytes()
        with zipfile.ZipFile(io.BytesIO(raw)) as archive:
            self.files = {name: archive.read(name) for name in archive.namelist()}
        return self.judge(raw, None)["report"]

    def claim(self, lines: str, *options: str, **layout: object) -> dict:
        """Plans, redeems and reports. The report must keep the plan's promises."""
        self.planned = self.plan(lines, *options, **layout)
        self.drec(*self.redeeming)
        report = self.report()
        for name in ("claim", "total", "markets", "eligible", "contribution", "unbound", "leftOut", "origins",
                     "devices", "series", "certificates"):
            self.assertEqual(self.planned["forecast"][name], report[name], name)
        return report

    def judge(self, raw: bytes, step: str | None, name: str = "") -> dict:
        """Checks that a ZIP fails in this step, or holds if it is None."""
        path = pathlib.Path(self.path(f"judged-{next(_numbers)}.zip"))
        path.write_bytes(raw)
        ours = verify_report.verify(io.BytesIO(raw), self.genesis.read_bytes())
        self.assertEqual(ours["failedStep"], step, ours["reason"])
        self.judged[path] = f"{self._testMethodName} {name}", ours
        theirs = self.verified(str(path), "--genesis", str(self.genesis))
        self.assertEqual(theirs, {**ours, "reason": theirs["reason"]})
        return ours

    def table(self, name: str, *columns: str) -> list[tuple[str, ...]]:
        return [tuple(map(row.__getitem__, columns)) for row in csv.DictReader(io.StringIO(self.files[name].decode()))]

    def policy(self, **members: object) -> list[str]:
        return ["--policy", self.write("policy.json", json.dumps({"name": "Our own", **members}))]

    def assertOnPage(self, text: str) -> None:
        self.assertIn(text, self.files["report.html"].decode())
