"""The manual's section on restoring, walked through with its own commands on real processes.

Each authority has a directory as the manual lays it out. The commands are read from the page, so that
one that does not work, or is not there any more, fails here.
"""

import json
import os
import re
import shutil
import signal
import subprocess
import unittest

import pytest

from harness import processes
from harness.processes import PATIENCE, free_ports, poll
from harness.settings import DREC, ROOT

pytestmark = pytest.mark.heavy

MANUAL = os.path.join(ROOT, "Sources", "Manual")


def commands(section, label, page="Back-up-and-restore"):
    """The commands below a bold label of a page of the manual, each in one line."""
    with open(os.path.join(MANUAL, f"{page}.md"), encoding="utf-8") as file:
        text = file.read()
    part = text.split(f"\n## {section}\n")[1].split("\n## ")[0].split(f"**{label}")[1]
    lines = re.findall(r"^ {4,}(\S.*)$", re.split(r"\n\*\*", part)[0], re.M)
    return re.sub(r"\\\n *", "", "\n".join(lines)).split("\n")


class Member:
    """What one member has: a directory with its keys, and a node in it."""

    def __init__(self, folder, number, ports):
        self.directory = os.path.join(folder, f"member-{number}")
        self.public, self.member, self.peer = ports
        self.process = None
        self.log = os.path.join(folder, f"member-{number}.log")
        self.environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith("DREC_")},
            "PATH": os.path.join(folder, "bin") + os.pathsep + os.environ["PATH"],
            "DREC_NODE_PUBLIC_PORT": str(self.public), "DREC_NODE_MEMBER_PORT": str(self.member),
            "DREC_NODE_PEER_PORT": str(self.peer), "DREC_NODE_LOG_LEVEL": "notice",
            "DREC_PUBLIC": f"http://127.0.0.1:{self.public}",
            "DREC_MEMBER": f"http://127.0.0.1:{self.member}"}

    def do(self, command, code=0):
        result = processes.run(
            ["bash", "-c", command], cwd=self.directory, env=self.environment)
        if code is not None and result.returncode != code:
            raise AssertionError(f"{command}: {result.returncode} {result.stdout}{result.stderr}")
        return result

    def begin(self, command="drec node run --config node/node.json"):
        with open(self.log, "ab") as log:
            self.process = processes.start(
                ["bash", "-c", "exec " + command], cwd=self.directory, env=self.environment,
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        if self.process.wait(timeout=PATIENCE) != 0:
            raise AssertionError(self.said())

    def lose(self):
        """The disk is gone."""
        self.process.kill()
        self.process.wait(timeout=PATIENCE)
        shutil.rmtree(os.path.join(self.directory, "node"))

    def first_line(self):
        return self.do("drec node status", code=None).stdout.split("\n")[0]

    def said(self):
        with open(self.log, encoding="utf-8", errors="replace") as file:
            return f"{self.first_line()}\n" + "".join(file.readlines()[-20:])

    def await_line(self, part):
        poll(self.said, lambda: part in self.first_line())


class RestoringTests(unittest.TestCase):
    def setUp(self):
        self.folder = processes.folder("drec restoring ")
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        os.mkdir(os.path.join(self.folder, "bin"))
        os.symlink(os.path.abspath(DREC), os.path.join(self.folder, "bin", "drec"))
        self.count = 0

    def found(self, count):
        """A network whose members have what the manual lets them make."""
        made = os.path.join(self.folder, "made")
        made_by = processes.run([DREC, "network", "new", made, "--authorities", str(count)])
        self.assertEqual(made_by.returncode, 0, made_by.stderr)
        ports = free_ports(3 * count)
        self.members = [
            Member(self.folder, number, ports[3 * number:3 * number + 3])
            for number in range(count)]
        install = commands("Restore", "From the keys alone.")[0].replace(" --has-voted", "")
        for number, member in enumerate(self.members):
            shutil.copytree(os.path.join(made, "keys", f"node-{number}"),
                            os.path.join(member.directory, "member", "keys"))
            shutil.copy(os.path.join(made, "genesis.json"), member.directory)
            with open(os.path.join(member.directory, "peers.json"), "w", encoding="utf-8") as file:
                json.dump({f"authority-{other}": f"127.0.0.1:{self.members[other].peer}"
                           for other in range(count)}, file)
            member.do(install)
            member.begin()
        self.initiative = os.path.join(made, "keys", "initiative.key")
        for member in self.members:
            member.await_line("all is well")

    def register(self, member):
        """An account that becomes final. The member's node may have been started just now."""
        poll(member.said, member.first_line)
        self.count += 1
        key = os.path.join(self.folder, f"{self.count}.key")
        member.do(f"drec account register --kind buyer --name 'buyer {self.count}' --country KEN "
                  f"--new-key '{key}' --key '{self.initiative}' --account A1")

    def height(self, member):
        status = json.loads(member.do("drec node status --json", code=None).stdout)
        return status["height"]

    def assert_equal_chains(self):
        poll(lambda: "".join(member.said() for member in self.members),
             lambda: len({self.height(member) for member in self.members}) == 1)

    @pytest.mark.slow
    def test_two_of_four_lose_their_disks(self):
        self.found(4)
        self.register(self.members[0])
        lost = self.members[2:]
        for member in lost:
            member.lose()
        make, run = commands("Restore", "From the keys alone.")
        for member in lost:
            member.do(make)
            member.begin(run)
        for member in self.members:
            member.await_line("all is well")
        self.register(self.members[1])
        for member in lost:
            member.stop()
            member.begin()
            member.await_line("all is well")
        self.register(lost[0])
        self.assert_equal_chains()

    def test_one_does_not_come_back(self):
        self.found(4)
        for member in self.members[2:]:
            member.lose()
        make, run = commands("Restore", "From the keys alone.")
        back = self.members[2]
        back.do(make)
        back.begin(run)
        back.await_line("waiting to hear from authority-3")
        back.stop()
        back.begin(run + " --without authority-3")
        self.members.pop()
        self.register(back)
        self.assert_equal_chains()

    @pytest.mark.slow
    def test_three_of_four_lose_their_disks(self):
        self.found(4)
        self.register(self.members[0])
        height = self.height(self.members[0])
        lost = self.members[1:]
        for member in lost:
            member.lose()
        make, run = commands("Restore", "From the keys alone.")
        last, = commands("Restore", "Too many at once.")
        for member in lost:
            member.do(make)
            member.begin(run)
        for member in lost:
            member.await_line("1 remember their votes, 2 are needed")
        # All have what the one that is left had.
        poll(lost[0].said, lambda: all(self.height(member) >= height for member in lost))
        for member in lost:
            member.stop()
            member.begin(last)
        self.register(lost[0])
        self.register(self.members[0])
        self.assert_equal_chains()

    @pytest.mark.slow
    def test_the_only_authority_from_its_backup(self):
        self.found(1)
        member, = self.members
        self.register(member)

        def do(command):
            return member.do(command.replace(" /backup/", " backup/").replace(" /media/", " media/"))

        back_up, = commands("Back up", "One command")
        check, = commands("Back up", "Encrypt both")
        do(back_up)
        self.assertIn("is complete", do(check).stdout)
        height = self.height(member)
        for _ in range(3):
            self.register(member)
        member.lose()
        shutil.rmtree(os.path.join(member.directory, "member"))
        restore, replay, run = commands("Restore", "The only authority.")
        self.assertIn(run, do(restore).stdout)
        self.assertIn("all tables are equal", member.do(replay).stdout)
        member.begin(run)
        self.register(member)
        member.stop()
        member.begin()
        member.await_line("all is well")
        self.register(member)
        self.assertGreaterEqual(self.height(member), height + 2)
