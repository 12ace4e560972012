"""A node that asks a partner's PostgreSQL for readings by itself."""

import calendar
import glob
import json
import os
import pathlib
import pwd
import shutil
import signal
import subprocess
import time
import unittest

from harness import processes
from harness.portal_client import PortalNetwork
from harness.running_network import APPROVALS, FINDINGS
from harness.settings import DREC

PROGRAMS = next(iter(sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True)), None) or (
    os.path.dirname(shutil.which("initdb") or ""))

QUERY = r"""\getenv since DREC_SINCE
SELECT meter AS device, begins AS start, ends AS "end", wh
FROM reading WHERE arrived >= :'since' ORDER BY meter, begins;
"""


class Database:
    """A server that listens at a socket of its own, and nowhere else."""

    def __init__(self):
        self.folder = processes.folder("partner-")
        # It refuses to run as root.
        self.user = "postgres" if os.getuid() == 0 else None
        if self.user:
            os.chown(self.folder, pwd.getpwnam(self.user).pw_uid, -1)
        self.run("initdb", "-D", f"{self.folder}/data", "-U", "partner", "-A", "trust", "-N")

    def run(self, program, *arguments):
        return subprocess.run(
            [f"{PROGRAMS}/{program}", *arguments], check=True, capture_output=True, text=True,
            user=self.user, cwd=self.folder).stdout

    def start(self):
        # Not by pg_ctl, whose daemon would outlive an interrupted test.
        self.server = processes.start(
            [f"{PROGRAMS}/postgres", "-D", f"{self.folder}/data", "-c", "listen_addresses=",
             "-c", "timezone=Africa/Nairobi", "-k", self.folder], user=self.user, cwd=self.folder)
        processes.poll("PostgreSQL accepts connections", lambda: processes.run(
            [f"{PROGRAMS}/pg_isready", "-h", self.folder, "-U", "partner"]).returncode == 0)

    def stop(self):
        self.server.send_signal(signal.SIGQUIT)
        self.server.wait(timeout=processes.PATIENCE)

    @property
    def client(self):
        return ["psql", "-X", "-q", "-h", self.folder, "-U", "partner", "postgres"]

    def do(self, text):
        return subprocess.run([*self.client, "-v", "ON_ERROR_STOP=1", "-c", text], check=True,
                              capture_output=True, text=True).stdout


@unittest.skipUnless(PROGRAMS, "PostgreSQL is not installed")
class PartnerDatabaseTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.database = Database()
        cls.database.start()
        cls.addClassCleanup(cls.database.stop)
        cls.database.do("""
            CREATE TABLE reading (meter text, begins timestamptz, ends timestamptz, wh int,
                                  arrived timestamptz DEFAULT now())""")

    def source(self, verb, *arguments, **more):
        return self.drec("node", "source", verb, "--config", self.config, *arguments, **more)

    def note(self):
        result = processes.run([DREC, "node", "source", "list", "--config", self.config, "--json"])
        note = json.loads(result.stdout)["note"]
        has_problem = any(words in note for words in ("web page", "ended with", "/my/jobs/"))
        self.assertEqual(result.returncode, FINDINGS if has_problem else 0, note)
        return note

    def insert(self, day, wh):
        self.database.do(f"INSERT INTO reading VALUES ('PUMP', '2024-06-{day:02} 00:00+00', "
                         f"'2024-06-{day + 1:02} 00:00+00', {wh})")

    def test_readings_come_by_themselves(self):
        pump = self.device(self.developer, "PUMP")
        query = self.write("reads.sql", QUERY)
        asked = [*self.database.client, "-v", "ON_ERROR_STOP=1", "--csv", "-f"]
        for day in range(1, 6):
            self.insert(day, 4_000)
        # What fails now would fail each time: nothing is added.
        page = self.write("page.html", "<!DOCTYPE html><title>502 Bad Gateway</title>")
        broken = self.write("broken.sql", "SELECT * FROM nowhere;")
        for code, name, command, says in (
                (64, "Meters", ["true"], "small letters"), (2, "meters", [*asked, broken], "nowhere"),
                (2, "meters", ["cat", page], "web page"), (2, "meters", ["no-such-client"], "no-such-client"),
                (2, "meters", ["echo", "no table here"], "no rows")):
            with self.subTest(says=says):
                self.source("add", name, *self.developer, "--", *command, code=code, says=(says,))
        self.assertEqual(self.source("list").stdout, "")

        # A client that notes since when it is asked, and shows the error page while a file is there.
        since, down = pathlib.Path(self.path("since")), pathlib.Path(self.path("down"))
        client = ["sh", "-c", 'echo "$DREC_SINCE" >>"$0"; [ ! -e "$1" ] || exec cat "$2"; shift 2; exec "$@"',
                  str(since), str(down), page, *asked, query]
        begun = int(time.time())
        answer = self.source("add", "meters", *self.developer, "--every", "1h", "--", *client)
        self.assertIn("5 rows of 1 device", answer.stdout)
        processes.poll("the first are recorded", lambda: self.note().startswith("5 recorded, 0 known"))
        recorded = time.time()
        self.assertEqual(set(since.read_text().split()), {"1970-01-01T00:00:00Z"})

        down.touch()
        self.source("ask", "meters")
        processes.poll("the error page is told", lambda: "web page" in self.note())
        down.unlink()

        # Among new ones a row that a slow gateway sends late; those of the last days come again.
        self.insert(7, 4_000)
        self.insert(6, 4_000)
        self.source("ask", "meters")
        processes.poll("two more are", lambda: self.note().startswith("2 recorded, 5 known"))
        # A week before the last run that was recorded: the one that failed has moved nothing.
        failed, last = since.read_text().split()[-2:]
        self.assertEqual(failed, last)
        moment = calendar.timegm(time.strptime(last, "%Y-%m-%dT%H:%M:%SZ")) + 7 * 86_400
        self.assertTrue(begun <= moment <= recorded, last)

        self.database.stop()
        self.source("ask", "meters")
        processes.poll("that the database is away is told", lambda: "ended with" in self.note())
        self.assertIn("could not be fetched", self.member("dana", self.developer).ask("GET", "/my")[2])
        self.database.start()
        self.insert(8, 4_000)
        self.source("ask", "meters")
        # Whenever the node is killed, no row counts twice.
        self.network.kill()
        self.network.start()
        processes.poll("the last is there", lambda: self.total() == 32)
        self.assertEqual(self.total(), 32)

        # A row that is refused is told as a failure is.
        self.insert(9, 900_000_000)
        processes.poll("a refused row is told", lambda: self.source("ask", "meters") and "/my/jobs/" in self.note())
        self.assertIn("were refused", self.member("rita", self.developer).ask("GET", "/my")[2])

        # Unapproved energy waits, and spends no allowance.
        self.drec("parameters", "set", *APPROVALS, *self.initiative)
        self.insert(10, 4_000)
        processes.poll("the new row waits", lambda: self.source("ask", "meters")
                       and self.json("device", "show", pump).get("waitingWattHours"))
        self.assertEqual((self.json("device", "show", pump)["waitingWattHours"], self.total()), (4_000, 32))

        sources = pathlib.Path(self.path("net/node-0/portal/sources.json"))
        self.assertEqual(sources.stat().st_mode & 0o777, 0o600)
        key = json.loads(sources.read_text())[0]["publicKey"]
        self.assertIsNone(self.json("show", key)["validUntilEntry"])
        self.source("remove", "meters", *self.developer)
        self.assertEqual(self.source("list").stdout, "")
        self.assertIsNotNone(self.json("show", key)["validUntilEntry"])

    def total(self):
        return sum(series["activeKilowattHours"] for project in self.json("pool", "list")["items"]
                   for series in project["series"])
