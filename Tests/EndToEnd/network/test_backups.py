"""drec node backup and restore: what they copy, and what they refuse."""

import json
import os
import pathlib
import shutil

from harness import processes
from harness.portal_client import PortalNetwork
from harness.running_network import FAILED, USAGE


class BackupTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def back_up(self, name, *options):
        self.drec("node", "backup", self.path(name), "--config", self.config, *options)
        return pathlib.Path(self.path(name))

    def test_a_backup_has_everything_but_keys_and_votes(self):
        person = self.member("ann", self.developer)
        person.upload("device,start,end,wh\nroof,2024-01-01,2024-01-02,5\n", kind="reads")
        self.drec(
            "node",
            "webhook",
            "add",
            f"http://127.0.0.1:{processes.free_port()}/hook",
            "--allow-private",
            "--config",
            self.config,
        )
        backup = self.back_up("it's whole", "--keys", self.path("vault"), "--replay")
        files = {str(path.relative_to(backup)): path for path in backup.rglob("*") if path.is_file()}
        manifest = json.loads(files.pop("backup.json").read_text())
        self.assertEqual(set(files), {file["path"] for file in manifest["files"]})
        self.assertLessEqual(
            {
                "chain.sqlite",
                "registry.sqlite",
                "portal/portal.sqlite",
                "portal/job-1",
                "webhooks.json",
                "genesis.json",
                "node.json",
            },
            set(files),
        )
        self.assertNotIn("safety.sqlite", files)
        keys = list(pathlib.Path(self.path("vault")).iterdir())
        self.assertLessEqual({"vote.key", "portal.key", "webhook.key"}, {key.name.split("-", 1)[1] for key in keys})
        for key in keys:
            self.assertEqual(
                [name for name, path in files.items() if key.read_bytes().strip() in path.read_bytes()], []
            )
        self.assertEqual([path for path in (backup, *files.values(), *keys) if path.stat().st_mode & 0o077], [])

    def stopped_node(self, name):
        """A copy of the node, and the command that backs it up."""
        keys, node = self.path(f"{name} keys"), pathlib.Path(self.path(name))
        self.drec("node", "restore", str(self.back_up(f"{name} source/copy", "--keys", keys)), "--keys", keys,
                  "--to", str(node))
        return node, lambda backup, *options, **expected: self.drec(
            "node", "backup", self.path(backup), "--config", str(node / "node.json"), *options, **expected)

    def test_a_backup_succeeds_only_if_the_present_keys_are_saved(self):
        node, back_up = self.stopped_node("young")
        (node / "last-backup.json").unlink()
        keys = pathlib.Path(self.path("first keys"))

        def has_succeeded():
            last = json.loads((node / "last-backup.json").read_text())
            return "success" in last and not last["problems"]

        back_up("k/first", code=FAILED, says="--keys")
        self.assertFalse(has_succeeded())
        back_up("k/first", "--keys", str(keys))
        self.assertTrue(has_succeeded())
        keys.rename(self.path("in the safe"))
        back_up("k/with the keys away")
        (node / "portal/portal.key").write_bytes(os.urandom(32))
        back_up("k/new secret", "--keep", "1", code=FAILED, says="portal/portal.key")
        self.assertFalse(has_succeeded())
        self.drec("node", "restore", self.path("k/first"), "--keys", self.path("in the safe"))
        back_up("k/new secret", "--keys", str(keys))
        next(keys.glob("*-vote.key")).write_text("rot")
        back_up("k/rotten key", code=FAILED, says="keys/vote.key")

    def test_any_damaged_file_is_left_out_and_comes_from_the_last_good_backup(self):
        node, back_up = self.stopped_node("failing")
        keys = ("--keys", self.path("failing keys"))
        back_up("d/good", *keys)
        good = json.loads(pathlib.Path(self.path("d/good/backup.json")).read_text())
        everything = {file["path"] for file in good["files"]}
        # A start leaves this copy.
        shutil.copy(node / "node.json", node / "node.json.started")
        names = ["chain.sqlite", "registry.sqlite", "documents.sqlite", "portal/portal.sqlite", "genesis.json",
                 "node.json", "keys/vote.key", "portal/portal.key"]
        for number, name in enumerate(names):
            with self.subTest(name):
                whole = (node / name).read_bytes()
                (node / name).write_bytes(whole[:4_096].ljust(len(whole), b"U") if ".sqlite" in name else b"rot")
                back_up(f"d/{number}", *keys, "--keep", "1", code=FAILED, says=f"{name} is damaged")
                (node / name).write_bytes(whole)
                backup, restored = pathlib.Path(self.path(f"d/{number}")), pathlib.Path(self.path(f"r/{number}"))
                self.assertEqual({path for path in everything - {name} if not (backup / path).exists()}, set())
                self.drec("node", "restore", str(backup), *keys, "--to", str(restored), says=name)
                self.assertEqual({path for path in everything | {name} if not (restored / path).exists()}, set())
        self.drec("node", "inspect", "--config", self.path("r/0/node.json"), "--replay")

    def test_only_the_oldest_backups_of_this_node_are_deleted(self):
        os.mkdir(self.path("daily"))
        recent = self.back_up("daily/recent", "--keys", self.path("daily keys"))
        manifest = json.loads((recent / "backup.json").read_text())
        changes = {
            "the oldest": {},
            "dated ahead": {"time": "2099-01-01T00:00:00Z", "height": 1},
            "with a note": {},
            "other network": {"network": "00"},
            "other node": {"keys": [{"path": "keys/tls.key", "sha256": "00"}]},
            "longer chain": {"height": 10**9},
        }
        for name, change in changes.items():
            copy = shutil.copytree(recent, recent.parent / name)
            (copy / "backup.json").write_text(json.dumps({**manifest, "time": "2020-01-01T00:00:00Z", **change}))
        (recent.parent / "with a note/note.txt").write_text("Keep this")
        self.back_up("daily/new", "--keep", "2")
        kept = {".erasures", "new", "recent", *changes} - {"the oldest", "dated ahead"}
        self.assertEqual(set(os.listdir(recent.parent)), kept)
        self.drec("node", "backup", self.path("none"), "--config", self.config, "--keep", "0", code=USAGE)

    def test_wrong_directories_are_refused(self):
        self.drec("node", "backup", self.folder, "--config", self.config, code=FAILED, says="already exists")
        self.drec(
            "node",
            "backup",
            self.path("in"),
            "--config",
            self.config,
            "--keys",
            self.path("in/keys"),
            code=USAGE,
            says="outside the backup",
        )
        self.drec("node", "restore", self.folder, code=FAILED, says="is not a complete backup")
        backup = str(self.back_up("monday", "--keys", self.path("keys")))
        self.drec("node", "restore", backup, "--to", self.path("new"), code=USAGE, says="--keys is missing")
        self.drec(
            "node",
            "restore",
            backup,
            "--keys",
            self.folder,
            "--to",
            self.path("new"),
            code=FAILED,
            says="vote.key is missing",
        )
        self.drec(
            "node",
            "restore",
            backup,
            "--keys",
            self.path("keys"),
            "--to",
            self.path("net/node-0"),
            code=FAILED,
            says="already exists",
        )

    def test_a_check_fails_without_the_portals_key_and_a_restore_warns(self):
        keys = self.path("some keys")
        self.drec("node", "backup", keys + "/in", "--config", self.config, "--keys", keys, code=USAGE, says="not above")
        check = ("node", "restore", str(self.back_up("friday", "--keys", keys)), "--keys", keys)
        next(pathlib.Path(keys).glob("*-portal.key")).unlink()
        self.drec(*check, code=FAILED, says="portal.key is missing")
        self.drec(*check, "--to", self.path("without key"), says="portal.key is missing")

    def test_damage_is_found_and_leaves_nothing_behind(self):
        backup = self.back_up("tuesday", "--keys", self.path("keys"))
        self.drec("node", "restore", str(backup), "--keys", self.path("keys"), says="is complete")
        for name in "registry.sqlite", "portal/portal.sqlite":
            damaged = shutil.copytree(backup, self.path("damaged " + os.path.basename(name)))
            with open(os.path.join(damaged, name), "r+b") as file:
                file.seek(5_000)
                file.write(b"rot")
            self.drec(
                "node",
                "restore",
                damaged,
                "--keys",
                self.path("keys"),
                "--to",
                self.path("restored"),
                code=FAILED,
                says=f"{name} is damaged",
            )
            self.assertFalse(os.path.exists(self.path("restored")))
