"""Runs the program of the page for integrators against a node: what strangers are told must work."""

import json
import os
import re
import shutil
import subprocess
import sys
import unittest

from harness import processes
from harness.running_network import RunningNetwork
from harness.settings import DREC, ROOT

PAGE = os.path.join(ROOT, "Sources", "Manual", "Integrating.md")


@unittest.skipUnless(shutil.which("protoc"), "there is no protoc")
class Integrating(RunningNetwork):
    trial_because = "the page founds a trial network"

    def setUp(self):
        with open(PAGE, encoding="utf-8") as file:
            blocks = re.findall(r"```python\n(.*?)```", file.read(), re.DOTALL)
        self.assertEqual(len(blocks), 2)
        with open(self.path("program.py"), "w", encoding="utf-8") as file:
            file.write("".join(blocks))
        subprocess.run(
            ["protoc", f"--python_out={self.folder}", "-I", os.path.join(ROOT, "Sources", "Wire"),
             "transaction.proto", "vote.proto"], check=True, timeout=processes.PATIENCE)

    def test_the_pages_commands_make_what_the_program_needs(self):
        with open(PAGE, encoding="utf-8") as file:
            told = file.read().partition("## To try it")[2].partition("## A program")[0]
        lines = [line[4:] for line in told.splitlines() if line.startswith("    ")]
        public, member = processes.free_ports(2)
        text = "\n".join(line for line in lines if not line.startswith("python3 -m pip"))
        ports = {"8080": str(public), "8081": str(member)}
        text = (re.sub("808[01]", lambda port: ports[port.group()], text)
                .replace("network new trial/net",
                         f"network new trial/net --public-port {public} --member-port {member}")
                .replace("python3 trial", "cp program.py trial; python3 -B trial"))
        os.mkdir(self.path("bin"))
        os.symlink(os.path.abspath(DREC), self.path("bin/drec"))
        done = processes.run(
            ["bash", "-euc", "trap 'kill $(jobs -p); wait' EXIT\n" + text], cwd=self.folder,
            env=dict(os.environ, PATH=f"{self.path('bin')}:{os.environ['PATH']}",
                     DREC_PUBLIC=f"http://127.0.0.1:{public}",
                     DREC_MEMBER=f"http://127.0.0.1:{member}"))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertRegex(done.stdout, r"transferred DREC\d+-\d+-1 in entry \d+")

    def program(self, *arguments):
        return subprocess.run(
            [sys.executable, "-B", self.path("program.py"),
             f"http://127.0.0.1:{self.network.public}", f"http://127.0.0.1:{self.network.member}",
             self.path("developer.key"), "A4", *arguments],
            capture_output=True, text=True, timeout=processes.PATIENCE)

    def test_the_pages_program_mints_and_trades(self):
        done = self.program("Roof", "A3")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        minted = re.search(r"issued (DREC\d+-\d+-1\.\.3)", done.stdout)
        self.assertTrue(minted, done.stdout)
        traded = re.search(r"transferred (DREC\d+-\d+-1) in entry \d+", done.stdout)
        self.assertTrue(traded, done.stdout)
        owner = self.json("provenance", traded.group(1))["owners"][0]["account"]
        self.assertEqual(owner, "A3")
        delivered, repeated = map(int, re.findall(r"delivered from entry (\d+)", done.stdout))
        self.assertEqual(repeated, delivered)
        last, first = json.loads(self.network.get("/v1/transactions?limit=2")[1])["items"]
        self.assertEqual((first["entry"], last["group"]["firstEntry"]), (delivered, delivered))
        self.assertEqual((first["round"]["role"], first["conditions"][0]["subject"]), (["trading"], "documents"))
        owners = self.json("provenance", minted.group(1))["owners"]
        self.assertEqual({owner["account"] for owner in owners}, {"A3"})
        table = self.write("day.csv", "device,start,end,wh\nroof,2024-01-01,2024-01-02,5000\n")
        self.assertEqual(self.json("readings", "preview", table, *self.developer)["devices"][0]["device"], "D1")
        # The same name again is refused, in the ledger's words.
        again = self.program("ROOF", "A3")
        self.assertEqual(again.returncode, 1)
        self.assertIn("refused: ", again.stderr)
