"""The Debian package on bare trees of Debian: installed, used, upgraded, removed, purged, installed again.

Needs root, debootstrap and debhelper, and an archive of Debian's to fetch from.
The program under test is packed, with Swift's libraries beside it.
"""

import json
import os
import re
import shutil
import subprocess
import time
import unittest
import urllib.request

import pytest

from harness import processes
from harness.processes import PATIENCE, free_ports, poll
from harness.settings import DREC, ROOT

ARCHIVE = "http://deb.debian.org/debian"
#: What is asked before anything is deleted, answered with yes.
YES = "drec drec/purge-data boolean true\n"
#: Runs a command in a tree, the first argument, as a user, the second one. Swift's programs read their
#: arguments from /proc, which is the command's alone and goes with it.
ENTER = ["unshare", "--mount", "sh", "-c",
         'mount -t proc proc "$0/proc" && user=$1 && shift && exec chroot "--userspec=$user" "$0" "$@"']


def why_not():
    """Why the trial can't be made here, or None."""
    if os.geteuid() != 0:
        return "only root may make trees of Debian"
    missing = [name for name in ("debootstrap", "dh", "unshare") if not shutil.which(name)]
    if missing:
        return f"{' and '.join(missing)} not installed"
    may = subprocess.run(["unshare", "--mount", "mount", "-t", "proc", "proc", "/mnt"],
                         capture_output=True, timeout=PATIENCE)
    return None if may.returncode == 0 else "nothing may be mounted here"


@pytest.mark.root
@unittest.skipIf(why_not(), why_not())
class PackageTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec-package-")
        cls.addClassCleanup(shutil.rmtree, cls.folder, ignore_errors=True)
        # Packed for a minute, and unpacked at once.
        made = processes.run([os.path.join(ROOT, "Network", "package"), "--program", DREC,
                              "--into", cls.folder], check=True,
                             env={**os.environ, "DREC_DEB_OPTIONS": "-Znone"})
        cls.package = made.stdout.strip()
        cls.newer = os.path.join(cls.folder, "newer.deb")
        tree = os.path.join(cls.folder, "unpacked")
        processes.run(["dpkg-deb", "-R", cls.package, tree], check=True)
        control = os.path.join(tree, "DEBIAN", "control")
        with open(control, encoding="utf-8") as file:
            text = file.read()
        with open(control, "w", encoding="utf-8") as file:
            file.write(re.sub("(?m)^Version: .*$", "Version: 99.1", text))
        processes.run(["dpkg-deb", "-b", "-Znone", tree, cls.newer], check=True)
        shutil.rmtree(tree)

    def test_debian_12(self):
        self.live_with_the_package("bookworm")

    def test_debian_13(self):
        self.live_with_the_package("trixie")

    def live_with_the_package(self, suite):
        self.make_tree(suite)
        self.inside("apt-get", "update", "-q")
        began = time.monotonic()
        self.install(self.package)
        self.assertRegex(self.inside("drec", "--version"), r"^drec \d+\.\d+\.\d+\n")
        for path in ("usr/share/bash-completion/completions/drec", "usr/share/man/man1/drec.1.gz",
                     "usr/share/drec/watch/alerts.yml", "usr/share/doc/drec/manual/Install.md",
                     "usr/share/doc/drec/licences/GRDB.swift/LICENSE"):
            # Debian's small images leave documents out.
            self.assertTrue(os.path.getsize(self.path(path)), path)
        self.found_a_network()
        accounts = self.work_with_the_node()
        print(f"{suite}: from the package to a node that has registered an account in "
              f"{time.monotonic() - began:.0f} s")
        with open(self.path("etc/drec/node.env"), "a", encoding="utf-8") as file:
            file.write("DREC_NODE_LOG_LEVEL=warning\n")

        self.install(self.newer)
        self.assertIn("Version: 99.1", self.inside("dpkg", "-s", "drec"))
        with open(self.path("etc/drec/node.env"), encoding="utf-8") as file:
            self.assertIn("DREC_NODE_LOG_LEVEL=warning", file.read())
        self.assertEqual(self.work_with_the_node(), accounts + 1)

        self.inside("apt-get", "remove", "-q", "-y", "drec")
        self.assertFalse(os.path.exists(self.path("usr/bin/drec")))
        self.inside("apt-get", "purge", "-q", "-y", "drec")
        self.assertTrue(os.path.exists(self.path("var/lib/drec/node/node.json")), "nobody said yes")
        self.install(self.package)
        self.assertEqual(self.work_with_the_node(), accounts + 2)

        self.inside("debconf-set-selections", input=YES)
        self.inside("apt-get", "purge", "-q", "-y", "drec")
        self.assertFalse(os.path.exists(self.path("var/lib/drec")))

    def found_a_network(self):
        """As the manual has it, with one member."""
        self.as_drec("cd /var/lib/drec && drec network join member --network solar --name south "
                     "--legal-name Southern --country ZAF --address 127.0.0.1:7600 --initiative")
        self.as_drec("cd /var/lib/drec && drec genesis compose genesis.json member/join.json")
        self.as_drec("cd /var/lib/drec && drec node init node --genesis genesis.json "
                     "--vote-key member/keys/vote.key --tls-key member/keys/tls.key "
                     "--log-key member/keys/log.key --peers peers.json")

    def path(self, inside):
        return os.path.join(self.tree, inside)

    def make_tree(self, suite):
        self.tree = os.path.join(self.folder, suite)
        self.addCleanup(shutil.rmtree, self.tree, ignore_errors=True)
        made = processes.run(["debootstrap", "--variant=minbase", suite, self.tree, ARCHIVE],
                             timeout=2 * PATIENCE)
        self.assertEqual(made.returncode, 0, made.stdout[-2_000:] + made.stderr[-2_000:])
        # Where names and certificates of this machine's archive are said.
        for name in ("/etc/resolv.conf", "/etc/hosts"):
            shutil.copy(name, self.tree + name)
        for library in re.findall(r"=> (/\S+)", processes.run(["ldd", DREC], check=True).stdout):
            if not library.startswith(("/lib/", "/usr/lib/", "/lib64/")):
                os.makedirs(os.path.dirname(self.tree + library), exist_ok=True)
                shutil.copy(library, self.tree + library)

    def inside(self, *command, user="root", **options):
        """What a command prints that runs in the tree."""
        done = subprocess.run(
            [*ENTER, self.tree, user, *command], capture_output=True, text=True, timeout=PATIENCE,
            env=self.environment(), check=False, **options)
        self.assertEqual(done.returncode, 0, f"{command}\n{done.stdout[-3_000:]}{done.stderr[-3_000:]}")
        return done.stdout

    def as_drec(self, line):
        return self.inside("sh", "-c", line, user="drec:drec")

    @staticmethod
    def environment():
        return {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive",
                "LC_ALL": "C.UTF-8", "HOME": "/root"}

    def install(self, package):
        shutil.copy(package, self.path("tmp/drec.deb"))
        self.inside("apt-get", "install", "-q", "-y", "--no-install-recommends", "/tmp/drec.deb")

    def work_with_the_node(self):
        """Runs the service's command as its user, and registers an account; how many there are then."""
        with open(self.path("usr/lib/systemd/system/drec-node.service"), encoding="utf-8") as file:
            unit = dict(re.findall(r"^(\w+)=(.*)$", file.read(), re.M))
        self.assertEqual(unit["User"], "drec")
        public, member, peer = free_ports(3)
        node = processes.start(
            [*ENTER, self.tree, "drec:drec", *unit["ExecStart"].split()],
            env={**self.environment(), "DREC_NODE_PUBLIC_PORT": str(public),
                 "DREC_NODE_MEMBER_PORT": str(member), "DREC_NODE_PEER_PORT": str(peer)},
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

        def ready():
            try:
                with urllib.request.urlopen(f"http://127.0.0.1:{public}/readyz", timeout=5) as answer:
                    return answer.status == 200
            except OSError:
                return False

        poll(lambda: f"the node ended with {node.poll()}", ready)
        self.as_drec(f"cd /var/lib/drec && DREC_PUBLIC=http://127.0.0.1:{public} "
                     f"DREC_MEMBER=http://127.0.0.1:{member} drec account register --kind buyer "
                     f"--name Lake --country DEU --new-key buyer-{public}.key "
                     "--key member/keys/account.key --account A1")
        with urllib.request.urlopen(f"http://127.0.0.1:{public}/v1/totals", timeout=5) as answer:
            accounts = json.load(answer)["accounts"]
        node.terminate()
        self.assertEqual(node.wait(PATIENCE), 0)
        return accounts
