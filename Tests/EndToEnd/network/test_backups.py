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

    def test_only_the_oldest_backups_of_this_node_are_deleted(self):
        os.mkdir(self.path("daily"))
        recent = self.back_up("daily/recent")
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
        self.assertEqual(set(os.listdir(recent.parent)), {"new", "recent", *changes} - {"the oldest", "dated ahead"})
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
