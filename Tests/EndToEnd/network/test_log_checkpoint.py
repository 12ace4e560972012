"""The log as transparency-log tools see it, checked by code that shares nothing with the nodes.

Four authorities and an observer run; the checkpoint, its signatures, the tiles and the entries are
fetched from `/log` and checked after the public specifications alone: C2SP signed-note,
tlog-checkpoint, tlog-cosignature and tlog-tiles, and RFC 9162. Signatures are checked by PyNaCl.
"""

import hashlib
import time

import pytest

from harness.log_tools import BadNote, Checkpoint, LogNetwork, Mirror, leaf, root, submitted, tile_path

pytestmark = pytest.mark.heavy


class CheckpointTests(LogNetwork):
    ENTRIES = 260  # more than one tile

    def test_1_every_node_serves_what_a_quorum_has_signed(self):
        size = self.grow(3, self.network.authorities[1])
        for source in self.network.nodes:
            with self.subTest(node=source):
                found = self.checkpoint(source, size)
                self.assertEqual(found.size, size)
                self.assertEqual(found.root.hex(), source.await_status()["logRoot"])
                self.assertGreaterEqual(len(found.cosigned), self.quorum)
                for moment in found.cosigned.values():
                    self.assertLess(abs(moment - time.time()), 600)
                self.assertTrue(found.logs, "signed as the log, also where the node has no such key")
                if not source.is_observer:
                    self.assertIn(self.keys[self.network.nodes.index(source)], found.logs)

    def test_2_a_changed_note_is_found_out(self):
        raw = self.raw(self.network.authorities[0], 1)
        good = Checkpoint(raw, self.origin, self.keys, self.cosigners)
        refused = unchanged = 0
        for at in range(len(raw)):
            changed = raw[:at] + bytes([raw[at] ^ 1]) + raw[at + 1:]
            try:
                found = Checkpoint(changed, self.origin, self.keys, self.cosigners)
            except (BadNote, ValueError):
                refused += 1
                continue
            # A changed name or key id makes a signature one of a stranger, which counts for nothing.
            self.assertEqual(found.text, good.text)
            self.assertLess(len(found.cosigned) + len(found.logs),
                            len(good.cosigned) + len(good.logs), f"byte {at}")
            unchanged += 1
        self.assertGreater(refused, unchanged)

    @pytest.mark.slow
    def test_3_tiles_and_entries_have_the_signed_root(self):
        source = self.network.authorities[2]
        first = self.checkpoint(source, 1)
        size = self.grow(max(0, self.ENTRIES - source.await_status()["logSize"]), source)
        for reader in (source, self.network.nodes[-1]):
            found = self.checkpoint(reader, size)
            mirror = Mirror(reader, found.size)
            self.assertEqual([leaf(entry) for entry in mirror.entries], mirror.hashes)
            self.assertEqual(root(mirror.hashes), found.root)
            self.assertEqual(root(mirror.hashes[:first.size]), first.root, "an older state")
            full = found.size // 256
            self.assertEqual(
                mirror.level(1, full),
                [root(mirror.hashes[at * 256:(at + 1) * 256]) for at in range(full)])
            self.assertEqual({len(entry) for entry in mirror.entries}, {64})
        # The second half of an entry is its receipt's hash, the first what was submitted.
        transaction = source.ask("/v1/entries/0")["id"]
        status, body = source.get(f"/v1/transactions/{transaction}/bytes")
        self.assertEqual(status, 200)
        self.assertEqual(hashlib.sha256(submitted(body)).digest(), mirror.entries[0][:32])

    def test_4_what_is_no_tile_is_not_there(self):
        source = self.network.authorities[0]
        size = source.await_status()["logSize"]
        for path, wanted in [
                ("/log/tile/0/000.p/0", 404), ("/log/tile/0/000.p/256", 404),
                ("/log/tile/0/000.p/01", 404), ("/log/tile/00/000", 404),
                ("/log/tile/0/0", 404), ("/log/tile/0/x000/000", 404), ("/log/tile/8/000", 404),
                ("/log/tile/-1/000", 404), ("/log/tile/0/999", 404),
                (tile_path(0, size // 256, 255), 404), (tile_path("entries", size // 256, 255), 404),
                ("/log/tile/entries/999.p/1", 404), ("/log/tile/entries/000.p/1/2", 404),
                ("/log/tile/0/000.p/1?x=1", 400), ("/log/checkpoint?x=1", 400),
                ("/log/", 404), ("/log/tile", 404), ("/log/tile/entries", 404),
                (f"/log/tile/0/{'x999/' * 8}999", 404), (tile_path(0, 0, 1), 200),
                (tile_path("entries", 0, 1), 200)]:
            self.assertEqual(source.get(path)[0], wanted, path)

    @pytest.mark.slow
    def test_5_a_restart_serves_what_it_served(self):
        alone, rest = self.network.authorities[3], self.network.authorities[:3]
        size = self.network.await_same_head()["logSize"]
        self.checkpoint(alone, size)
        for other in (*rest, self.network.nodes[-1]):
            other.stop()
        # What others have cosigned meanwhile counts, but from here on nobody does.
        before = self.checkpoint(alone, size)
        alone.stop()
        # Nobody else is there to ask.
        self.network.start(alone)
        after = self.checkpoint(alone, before.size)
        self.assertEqual((after.text, after.cosigned), (before.text, before.cosigned))
        self.network.start(*rest, self.network.nodes[-1])
        size = self.grow(1, alone)
        self.assertGreaterEqual(len(self.checkpoint(alone, size).cosigned), self.quorum)

    @pytest.mark.slow
    def test_6_without_a_quorum_no_checkpoint_moves(self):
        left, gone = self.network.authorities[:2], self.network.authorities[2:]
        head = self.network.await_same_head()
        # A node that had not gathered a quorum's signatures yet could do so no more.
        before = self.checkpoint(left[0], head["logSize"])
        self.assertEqual(self.checkpoint(left[1], head["logSize"]).size, before.size)
        for node in gone:
            node.stop()
        for node in left:
            self.assertEqual(self.checkpoint(node).size, before.size)
        self.network.start(*gone)
        size = self.grow(1, left[1])
        for node in self.network.nodes:
            self.assertEqual(self.checkpoint(node, size).size, size)
