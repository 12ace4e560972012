"""Real processes: members whose libsodium answers differently about keys stay one network.

Two of four authorities run with libsodium 1.0.18 as it was released, two with the system's. One
function of the older one takes a key with a part of small order for valid; the ledger's rule may not
hang on it. DREC_OLDER_SODIUM names the directory that Tests/build-older-sodium has filled, by default
.build/older-sodium.
"""

import ctypes
import os
import shutil
import unittest

import pytest

from harness import processes
from harness.cluster import Network, bare_environment
from harness.settings import DREC, ROOT

pytestmark = pytest.mark.heavy

OLDER = os.path.abspath(os.environ.get(
    "DREC_OLDER_SODIUM", os.path.join(ROOT, ".build", "older-sodium")))
LIBRARY = os.path.join(OLDER, "lib", "libsodium.so.23")
#: A point of prime order plus the one of order 2.
MIXED = "e66694467416bc91f217b14465d1fe53b16cdcc090e8cc0c3be7a5852a211d1b"


def calls_valid(library, key):
    sodium = ctypes.CDLL(library)
    sodium.sodium_init()
    return bool(sodium.crypto_core_ed25519_is_valid_point(bytes.fromhex(key)))


@unittest.skipUnless(os.path.exists(LIBRARY), f"there is no {LIBRARY}: Tests/build-older-sodium")
class LibrariesTests(unittest.TestCase):
    def setUp(self):
        self.assertTrue(calls_valid(LIBRARY, MIXED), "the older library is no older one")
        folder = processes.folder("drec libraries ")
        self.network = Network(folder, observers=0, trial_because="readings with fixed dates")
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        self.addCleanup(self.network.close)
        older = {"LD_LIBRARY_PATH": os.path.dirname(LIBRARY)}
        self.environments = [older, older, {}, {}]
        for node, environment in zip(self.network.nodes, self.environments):
            node.start(environment)
        self.network.await_same_head()

    def register(self, node, name, takeover, code=0):
        keys = os.path.join(self.network.directory, "keys")
        return self.network.drec(
            "account", "register", "--kind", "buyer", "--name", name, "--country", "KEN",
            "--new-key", os.path.join(keys, f"{name}.key"), "--takeover-key", takeover,
            "--key", os.path.join(keys, "initiative.key"), "--account", "A1", node=node, code=code)

    def test_a_key_that_one_of_them_takes_is_refused_by_all(self):
        for node, environment in zip(self.network.nodes, self.environments):
            with open(f"/proc/{node.process.pid}/maps", encoding="utf-8") as file:
                self.assertEqual(LIBRARY in file.read(), bool(environment), node)
        vault = self.network.drec(
            "key", "new", os.path.join(self.network.directory, "keys", "vault.key")).stdout.strip()
        for number, node in enumerate(self.network.nodes):
            with self.subTest(node=node):
                told = self.register(node, f"mixed-{number}", MIXED, code=1)
                self.assertIn("206", told.stdout + told.stderr)
                self.register(node, f"sound-{number}", vault)
        self.network.await_same_head()
        # What one kind has made final, the other one comes to as well.
        for node, environment in zip(self.network.nodes, reversed(self.environments)):
            self.assertEqual(node.stop(), 0)
            told = processes.run(
                [DREC, "node", "inspect", "--config", node.configuration, "--replay"], check=True,
                env={**bare_environment(), **environment})
            self.assertIn("all tables are equal", told.stdout)
