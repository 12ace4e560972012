"""`drec export --tables` writes each row once, whatever happens, and `drec verify` notices any change."""

import hashlib
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import tempfile
import unittest

import pyarrow
import pyarrow.parquet

import pytest

from harness import processes
from harness.cluster import Node, bare_environment
from harness.connected_portal import ConnectedPortal
from harness.document_author import DocumentAuthor
from harness.kill_steps import build_library
from harness.log_tools import Liar, flip
from harness.portal_cluster import PortalCluster
from harness.processes import poll
from harness.settings import DREC
from harness.single_node import Network


def manifest(directory):
    return json.loads((directory / "tables/manifest.json").read_text())


def files(directory):
    return {str(path.relative_to(directory)): path.read_bytes() for path in directory.glob("tables/*/*")}


def rows(directory):
    """By table, through an independent reader."""
    found = {}
    for path in sorted(directory.glob("tables/*/*.parquet")):
        found.setdefault(path.parent.name, []).extend(pyarrow.parquet.ParquetFile(path).read().to_pylist())
    return found


class ArchiveTests(unittest.TestCase):
    """The ledger spans several days. `older` is its archive from the middle of one."""

    @classmethod
    def setUpClass(cls):
        cls.site = PortalCluster(authorities=1)
        cls.portal = ConnectedPortal(cls.site)
        cls.base = f"http://127.0.0.1:{cls.site.node.public}"
        cls.genesis = os.path.join(cls.site.network.directory, "genesis.json")
        cls.older = pathlib.Path(cls.site.folder, "older archive")
        cls.portal.drec("device", "import", cls.portal.write(
            "externalId,countryCode,latitude,longitude,capacity,commissioningDate,address\n"
            "Private name,KEN,-1.28,36.82,5,2021-01-01,Private lane 7\n"), *cls.portal.owner)
        author = DocumentAuthor(cls.site.node.member, *cls.portal.owner[1::2])
        cls.group = author.post(author.case_round(bytes(16)))[1]
        cls.portal.move_to(cls.portal.ago(-1))
        cls.grow()
        cls.portal.drec("export", cls.older, "--tables", "--no-proofs")
        cls.grow()
        cls.portal.move_to(cls.portal.ago(-1))
        cls.grow()

    @classmethod
    def grow(cls):
        cls.portal.drec("readings", "submit", cls.portal.write(cls.site.new_readings(3)), *cls.portal.owner)
        cls.portal.drec("transfer", "2kWh", "--yes", "--to", cls.site.buyer, *cls.portal.owner)

    def setUp(self):
        self.directory = self.folder(self.older)

    def folder(self, source=None):
        path = pathlib.Path(tempfile.mkdtemp(dir=self.site.folder))
        return shutil.copytree(source, path, dirs_exist_ok=True) if source else path

    def command(self, directory=None, base=None):
        return [DREC, "export", directory or self.directory, "--tables", "--no-proofs", "--public", base or self.base]

    def export(self, directory=None, base=None, fails=None, before=(), code=2):
        result = processes.run([*before, *self.command(directory, base)], env=bare_environment())
        self.assertEqual(result.returncode, code if fails else 0, result.stderr)
        self.assertIn(fails or "", result.stderr)
        return directory or self.directory

    def verify(self, directory=None, *options, fails=None, code=1):
        result = processes.run([DREC, "verify", directory or self.directory, "--genesis", self.genesis, *options])
        self.assertEqual(result.returncode, code if fails else 0, result.stdout + result.stderr)
        self.assertIn(fails or "The archive holds", result.stdout)

    def assertUnchanged(self):
        self.assertEqual(files(self.directory), files(self.older))
        self.verify()

    def test_a_continued_archive_equals_a_new_one_and_has_a_batch_a_day_and_no_private_data(self):
        self.assertEqual(files(self.export()), files(self.export(self.folder())))
        found, firsts = rows(self.directory), {}
        self.assertEqual([row["entry"] for row in found["entries"]], list(range(self.site.node.status()["logSize"])))
        for row in found["entries"]:
            firsts.setdefault(row["time"].date(), row["entry"])
        for step in (self.group, *self.group["laterSteps"]):
            members = {name: step[name] for name in ("group", "round", "refersBack") if name in step}
            self.assertEqual(json.loads(found["entries"][step["entry"]]["data"]), step["action"] | members)
        listed = manifest(self.directory)["files"]
        self.assertEqual(sorted({file["first"] for file in listed}), list(firsts.values()))
        self.assertEqual({file["sha256"] for file in listed},
                         {hashlib.sha256(content).hexdigest() for content in files(self.directory).values()})
        self.assertNotIn("private", str(found).lower())
        self.verify(None, "--min-checkpoint", self.older / "log/checkpoint", "--require-witness", "1")
        self.verify(self.older, "--min-checkpoint", self.directory / "log/checkpoint", fails="are required")
        self.verify(None, "--require-witness", "2", fails="too few authorities")

    @pytest.mark.slow
    def test_after_100_kills_the_rows_are_those_of_an_undisturbed_export(self):
        whole, chance, kills = self.export(self.folder()), random.Random(42), 0
        expected, library = rows(whole), build_library("kill_at_write")
        while kills < 100:
            result = processes.run(self.command(), env={
                **bare_environment(), "LD_PRELOAD": library, "KILL_AT": str(chance.randint(1, 75))})
            self.assertIn(result.returncode, (0, -signal.SIGKILL), result.stderr)
            found = rows(self.directory)
            size = len(found.get("entries", []))
            for table, all_rows in expected.items():
                present = found.get(table, [])
                self.assertEqual(present, all_rows[:len(present)])
                self.assertGreaterEqual(len(present), sum(0 <= row["entry"] < size for row in all_rows))
            if result.returncode == 0:
                self.assertEqual(files(self.directory), files(whole))
                self.directory = self.folder(chance.choice([None, self.older]))
            kills += result.returncode != 0
        self.assertEqual(files(self.export()), files(whole))
        self.verify()

    def test_a_changed_row_fails_although_the_manifest_has_its_files_hash(self):
        for table, column in ("reads", "value"), ("placements", "watt_hours"), ("lot_changes", "owner"):
            directory = self.folder(self.older)
            path, listing = directory / f"tables/{table}/000000000000.parquet", directory / "tables/manifest.json"
            content, before = pyarrow.parquet.read_table(path), hashlib.sha256(path.read_bytes()).hexdigest()
            changed = content.to_pylist()
            changed[0][column] += 1
            pyarrow.parquet.write_table(pyarrow.Table.from_pylist(changed, content.schema), path)
            listing.write_text(listing.read_text().replace(before, hashlib.sha256(path.read_bytes()).hexdigest()))
            self.verify(directory, fails=f"{table}/000000000000.parquet does not match the log")

    def test_added_missing_and_changed_files_fail(self):
        reads, listed = "tables/reads/000000000000.parquet", manifest(self.older)
        content = (self.older / reads).read_bytes()
        unsigned = listed["checkpoint"].split("\n\n")[0] + "\n"
        for name, new, reason in [
            ("tables/reads/more.parquet", content, "not in the manifest"),
            ("tables/reads/.more.parquet", content, "not in the manifest"),
            (reads, None, "is missing"), (reads, content + b"\0", "is damaged"),
            (reads, content[:-1], "is damaged"), (reads, content[:40], "is damaged"),
            (reads, content.replace((90_500).to_bytes(8, "little"), bytes(8)), "is damaged"),
            ("tables/placements/000000000000.parquet", b"PAR1", "is damaged"),
            ("tables/audit.sql", b"SELECT 1", "was changed"), ("tables/audit.sql", b"", "is incomplete"),
            ("log/entry/001.receipt", b"", "is damaged"), ("tables/manifest.json", None, "is missing"),
            ("log/entry/001.transaction", flip(-1)((self.older / "log/entry/001.transaction").read_bytes()),
             "not those of the checkpoint"),
            ("tables/manifest.json", b"{", "is damaged"),
            *[("tables/manifest.json", json.dumps(listed | change).encode(), reason) for change, reason in [
                ({"checkpoint": unsigned}, "too few authorities"), ({"proof": "{}"}, "not proved"),
                ({"logSize": listed["logSize"] - 1}, "does not match"), ({"schema": 2}, "newer drec"),
                ({"files": listed["files"] + listed["files"][:1]}, "does not describe")]],
        ]:
            directory = self.folder(self.older)
            (directory / name).unlink(missing_ok=True)
            if new is not None:
                (directory / name).write_bytes(new)
            is_damage = reason in ("is missing", "is damaged", "is incomplete", "newer drec")
            self.verify(directory, fails=reason, code=2 if is_damage else 1)

    def test_removing_the_manifest_repairs_the_tables(self):
        (self.directory / "tables/reads/000000000000.parquet").unlink()
        self.export(fails="is missing: delete the manifest")
        (self.directory / "tables/manifest.json").unlink()
        self.verify(self.export())

    def test_a_lying_node_changes_no_table(self):
        liar = Liar(self.base)
        self.addCleanup(liar.close)
        placements = f"/log/entry/{manifest(self.older)['logSize']:03}.placements"
        for liar.path, liar.alter, reason in [
            ("/log/checkpoint", lambda body: body.split(b"\n\n")[0] + b"\n", "too few authorities"),
            (placements, flip(27), "do not match the log"),
            (placements, lambda body: body[48:], "do not match the log"),
        ]:
            self.export(base=liar.base, fails=reason)
            self.assertUnchanged()

    def test_another_network_is_refused_and_tables_without_rows_are_readable(self):
        other = Network(str(self.folder() / "net"))
        other.start()
        self.addCleanup(other.kill)
        other.register(1)
        base = f"http://127.0.0.1:{other.public}"
        self.export(base=base, fails="another network")
        self.assertUnchanged()
        empty = self.export(self.folder(), base)
        self.assertEqual([table for table, found in rows(empty).items() if found], ["accounts", "entries", "events"])
        self.verify(empty, fails="another network")
        self.genesis = os.path.join(other.directory, "genesis.json")
        self.verify(empty)

    def test_a_log_that_does_not_extend_the_archives_is_refused(self):
        first = Network(str(self.folder() / "net"))
        unused, base = self.folder(first.directory), f"http://127.0.0.1:{first.public}"
        self.genesis, self.directory = unused / "genesis.json", self.folder()
        first.start()
        first.register(1)
        self.older = self.folder(self.export(base=base))
        first.kill()
        shutil.rmtree(first.directory)
        shutil.copytree(unused, first.directory)
        first.start()
        self.addCleanup(first.kill)
        for number in 2, 3:
            first.register(number)
        self.export(base=base, fails="does not extend")
        self.assertUnchanged()

    def test_a_node_from_a_snapshot_continues_an_archive_but_cannot_start_one(self):
        self.export()
        network, snapshot = self.site.network, self.folder() / "snapshot"
        self.portal.drec("node", "snapshot", "create", "--config", self.site.node.configuration, snapshot)
        public, member, peer = map(str, processes.free_ports(3))
        peers = self.portal.write(json.dumps({"authority-0": f"127.0.0.1:{self.site.node.peer}"}))
        self.portal.drec("node", "snapshot", "restore", snapshot, os.path.join(network.directory, "young"),
                         "--genesis", self.genesis, "--peers", peers, "--public-port", public,
                         "--member-port", member, "--peer-port", peer)
        young = Node(network.directory, "young")
        self.addCleanup(young.kill)
        network.start(young, environment=self.site.environment)
        self.grow()
        network.await_same_head([self.site.node, young])
        self.export(self.folder(), f"http://127.0.0.1:{public}", fails="is not stored on this node", code=1)
        self.assertEqual(files(self.export(base=f"http://127.0.0.1:{public}")), files(self.export(self.folder())))
        self.verify()

    def test_a_full_disk_leaves_the_archive_as_it_was(self):
        # The tables still fit, so it is the batch's last file that fails.
        self.export(before=["prlimit", "--fsize=4000"], fails="manifest.json: File too large")
        self.assertUnchanged()
        self.verify(self.export())

    def test_a_follower_outlasts_its_node_and_keeps_a_second_exporter_out(self):
        log = self.folder() / "log"
        with log.open("w") as errors:
            follower = processes.start([*self.command(), "--follow", "--every", "1"], env=bare_environment(),
                                       stdout=subprocess.DEVNULL, stderr=errors)
        self.addCleanup(processes.end, follower)

        def catch_up():
            poll(log.read_text, lambda: manifest(self.directory)["logSize"] == self.site.node.status()["logSize"])

        catch_up()
        self.export(fails="another export is writing")
        self.site.node.kill()
        try:
            poll("the follower notices", lambda: "again" in log.read_text())
        finally:
            self.site.start()
        self.grow()
        catch_up()
        self.verify()
