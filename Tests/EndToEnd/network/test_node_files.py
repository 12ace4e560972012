"""A node's files: an older chain, a changed byte, a failing disk, and a replay without room."""

import os
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import unittest

import pytest

from harness import processes
from harness.processes import PATIENCE, poll
from harness.settings import DREC
from harness.single_node import Network

pytestmark = pytest.mark.heavy

#: Reads, writes and syncs of a node's chain fail for as long as a file exists, as on a dying disk.
FAILING_DISK = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int fails(int file) {
    const char *flag = getenv("DISK_FAILS_WHILE");
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    ssize_t length = readlink(link, path, sizeof path - 1);
    if (!flag || length < 0) return 0;
    path[length] = 0;
    if (!strstr(path, "chain.sqlite") || access(flag, F_OK) != 0) return 0;
    errno = EIO;
    return 1;
}
#define FAILING(name, result, arguments, values) \
    result name arguments { \
        if (fails(file)) return -1; \
        return ((result (*) arguments)dlsym(RTLD_NEXT, #name)) values; \
    }
FAILING(fdatasync, int, (int file), (file))
FAILING(fsync, int, (int file), (file))
FAILING(pwrite, ssize_t, (int file, const void *data, size_t size, off_t at), (file, data, size, at))
FAILING(pwrite64, ssize_t, (int file, const void *data, size_t size, off64_t at),
        (file, data, size, at))
"""


class LocalNetwork(Network):
    """One that may start without being ready."""

    def begin(self):
        self.log = open(os.path.join(self.directory, "log"), "ab")
        self.process = processes.start(
            [DREC, "network", "up", self.directory, "--log-level", "warning"],
            stdout=self.log, stderr=self.log)

    def asked(self, path):
        """The body of an answer; nothing where the node does not listen yet."""
        try:
            return self.get(path)[1]
        except OSError:
            return b""


class FileTests(unittest.TestCase):
    def setUp(self):
        self.folder = processes.folder("drec-files-")
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.network = LocalNetwork(os.path.join(self.folder, "net"))
        self.addCleanup(self.end)
        self.data = os.path.join(self.network.directory, "node-0")
        self.chain = os.path.join(self.data, "chain.sqlite")
        self.configuration = os.path.join(self.data, "node.json")

    def end(self):
        if self.network.process and self.network.process.poll() is None:
            self.network.kill()

    def inspect(self, *arguments, **options):
        return processes.run(
            [DREC, "node", "inspect", "--config", self.configuration, *arguments], **options)

    def run_with(self, count, first):
        """Runs the node until some accounts are final, and stops it."""
        self.network.start()
        accounts = [self.network.register(first + number) for number in range(count)]
        self.assertTrue(all(accounts))
        self.assertEqual(self.network.kill(signal.SIGTERM), 0)
        return accounts

    def refused(self):
        """What a node says that does not start."""
        done = self.network.run("node", "run", "--config", self.configuration, check=False)
        self.assertEqual(done.returncode, 2, done.stderr)
        return done.stderr

    @pytest.mark.slow
    def test_a_stopped_chain_is_one_file_and_an_older_one_is_refused(self):
        old = self.run_with(3, 0)
        self.assertFalse(os.path.exists(self.chain + "-wal"))
        backup = os.path.join(self.folder, "backup")
        shutil.copy(self.chain, backup)
        self.run_with(4, 10)
        newest = os.path.join(self.folder, "newest")
        shutil.copy(self.chain, newest)

        shutil.copy(backup, self.chain)
        said = self.refused()
        self.assertRegex(said, r"the chain ends at block \d+, .*has voted up to block \d+")
        end, voted = map(int, re.findall(r"block (\d+)", said)[:2])
        self.assertLess(end + 1, voted)
        inspected = self.inspect("--replay")
        self.assertEqual(inspected.returncode, 2, inspected.stdout)
        self.assertIn(f"lost        blocks {end + 1} to {voted}", inspected.stdout)
        # SQLite would apply a log of the older file to the restored one.
        log = self.chain + "-wal"
        self.assertFalse(os.path.exists(log) and os.path.getsize(log))

        # The newest copy is welcome; and the older one by the operator's word.
        shutil.copy(newest, self.chain)
        self.run_with(1, 20)
        shutil.copy(backup, self.chain)
        node = processes.start(
            [DREC, "node", "run", "--config", self.configuration, "--resume-signing",
             "--give-up-lost-blocks", "--log-level", "warning"], stderr=subprocess.PIPE, text=True)
        self.addCleanup(processes.end, node)
        account = poll("the node goes on from the backup", lambda: self.network.register(30))
        node.send_signal(signal.SIGTERM)
        _, told = node.communicate(timeout=PATIENCE)
        self.assertEqual(node.returncode, 0, told)
        self.network.start()
        for kept in old + [account]:
            self.assertEqual(self.network.get(f"/v1/accounts/{kept}")[0], 200)
        self.assertEqual(self.network.kill(signal.SIGTERM), 0)
        self.assertIn("all tables are equal", self.inspect("--replay").stdout)

    def test_a_changed_byte_in_the_log_after_a_kill_is_noticed(self):
        self.network.start()
        accounts = [self.network.register(number) for number in range(5)]
        self.network.kill()
        with open(self.chain + "-wal", "r+b") as log:
            # Within the first page that the log has.
            log.seek(32 + 24 + 1_000)
            byte = log.read(1)
            log.seek(-1, os.SEEK_CUR)
            log.write(bytes([byte[0] ^ 1]))
        for _ in range(2):
            self.assertIn("the chain ends at block", self.refused())
        self.assertEqual(self.inspect("--replay").returncode, 2)
        # Nothing was touched: with the byte as it was, all is there.
        with open(self.chain + "-wal", "r+b") as log:
            log.seek(32 + 24 + 1_000)
            log.write(byte)
        self.network.start()
        for account in accounts:
            self.assertEqual(self.network.get(f"/v1/accounts/{account}")[0], 200)

    def test_a_changed_byte_in_the_chain_makes_the_node_say_so(self):
        account = self.run_with(2, 0)[0]
        number = int(account[1:])
        with sqlite3.connect(self.chain) as chain:
            key = b"\x02" + number.to_bytes(8, "big")
            value = chain.execute("SELECT value FROM state WHERE key = ?", (key,)).fetchone()[0]
        chain.close()
        with open(self.chain, "r+b") as file:
            content = file.read()
            self.assertEqual(content.count(key + value), 1)
            place = content.index(key + value) + len(key + value) - 1
            file.seek(place)
            file.write(bytes([content[place] ^ 1]))
        self.network.begin()
        poll(lambda: f"damage is told: {self.network.asked('/readyz')}",
             lambda: b"account %d of the state" % number in self.network.asked("/readyz"))
        self.assertEqual(self.network.get("/readyz")[0], 503)
        self.assertIn("the chain is damaged", self.network.text("log"))

    @unittest.skipUnless(sys.platform == "linux" and (shutil.which("cc") or shutil.which("clang")),
                         "a C compiler makes the disk fail")
    def test_a_failing_disk_is_neither_full_nor_a_damaged_file(self):
        source, shim, flag = (
            os.path.join(self.folder, name) for name in ("disk.c", "disk.so", "fails"))
        with open(source, "w", encoding="ascii") as file:
            file.write(FAILING_DISK)
        subprocess.run([shutil.which("cc") or shutil.which("clang"), "-shared", "-fPIC", "-o",
                        shim, source, "-ldl"], check=True)
        node = processes.start(
            [DREC, "node", "run", "--config", self.configuration, "--log-level", "warning"],
            stderr=subprocess.PIPE, text=True,
            env=dict(os.environ, LD_PRELOAD=shim, DISK_FAILS_WHILE=flag))
        self.addCleanup(processes.end, node)
        account = poll("the node takes a member", lambda: self.network.register(1))
        open(flag, "wb").close()
        self.assertIsNone(self.network.register(2))
        _, told = node.communicate(timeout=PATIENCE)
        self.assertEqual(node.returncode, 2, told)
        self.assertIn("Input/output error", told)
        self.assertNotIn("full", told)
        self.assertNotIn("damaged", told)
        os.remove(flag)
        self.network.start()
        self.assertEqual(self.network.get(f"/v1/accounts/{account}")[0], 200)

    @pytest.mark.root
    def test_a_replay_is_beside_the_chain_and_says_where_there_is_no_room(self):
        self.run_with(1, 0)
        left = self.chain + ".replay"
        open(left, "wb").close()  # by an inspection that was killed
        environment = {name: value for name, value in os.environ.items() if name != "TMPDIR"}
        done = self.inspect("--replay", env=environment)
        self.assertIn("all tables are equal", done.stdout, done.stderr)
        self.assertFalse([name for name in os.listdir(self.data) if "replay" in name])
        disk = os.path.join(self.folder, "disk")
        os.mkdir(disk)
        if os.geteuid() != 0 or subprocess.run(
                ["mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", disk],
                capture_output=True).returncode != 0:
            self.skipTest("no small disk can be made here")
        processes.at_end(processes.unmount, disk)
        self.addCleanup(processes.unmount, disk)
        done = self.inspect("--replay", env=dict(environment, TMPDIR=disk))
        self.assertEqual(done.returncode, 2)
        self.assertIn(f"the disk of {disk} is full", done.stderr)

    def test_profiles_in_a_directory_that_others_may_read_are_private(self):
        # Restored or made by hand, with the usual mode.
        os.chmod(self.data, 0o755)
        os.umask(0o022)
        self.network.start()
        names = [name for name in os.listdir(self.data) if name.startswith("registry.sqlite")]
        self.assertIn("registry.sqlite", names)
        for name in names:
            mode = os.stat(os.path.join(self.data, name)).st_mode
            self.assertEqual(mode & 0o077, 0, name)
