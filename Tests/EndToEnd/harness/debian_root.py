"""A minimal installation of Debian in a folder.

DREC_ROOTS may name a folder with untouched results of debootstrap, such as `bookworm`. Those are copied instead.
"""

import copy
import os
import pathlib
import re
import shutil

import pytest

from harness import processes
from harness.processes import PATIENCE

ARCHIVE = "http://deb.debian.org/debian"
#: Runs a command in a root, the first argument, as a user, the second one. Swift's programs read their
#: arguments from /proc, which only the command sees mounted.
ENTER = ["unshare", "--mount", "sh", "-c",
         'mount -t proc proc "$0/proc" && user=$1 && shift && exec chroot "--userspec=$user" "$0" "$@"']
ENVIRONMENT = ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND=noninteractive", "LC_ALL=C.UTF-8"]


def require_tools(*names):
    missing = [name for name in names if not shutil.which(name)]
    if missing:
        pytest.skip(f"{' and '.join(missing)} not installed")


def require_root():
    require_tools("unshare")
    if processes.run(["unshare", "--mount", "mount", "-t", "proc", "proc", "/mnt"]).returncode != 0:
        pytest.skip("nothing may be mounted here")


class DebianRoot:
    def __init__(self, suite):
        require_root()
        require_tools("debootstrap")
        self.path = pathlib.Path(processes.folder("drec-root-"), suite)
        prepared = os.environ.get("DREC_ROOTS")
        if prepared and os.path.isdir(os.path.join(prepared, suite)):
            processes.run(["cp", "--archive", os.path.join(prepared, suite), self.path], check=True)
        else:
            command = ["debootstrap", "--variant=minbase", suite, self.path, ARCHIVE]
            processes.run(command, timeout=2 * PATIENCE, check=True)
        # The root finds the archive as this machine does.
        for name in ("resolv.conf", "hosts"):
            shutil.copy(f"/etc/{name}", self.path / "etc")
        (self.path / "etc/dpkg/dpkg.cfg.d/throwaway").write_text("force-unsafe-io\n")
        (self.path / "etc/apt/apt.conf.d/no-translations").write_text('Acquire::Languages "none";\n')

    def copy(self):
        other = copy.copy(self)
        other.path = pathlib.Path(processes.folder("drec-root-"), self.path.name)
        processes.run(["cp", "--archive", self.path, other.path], check=True)
        return other

    def lend_swift_runtime(self, program):
        """Copies the toolchain's shared libraries that a debug build needs. A release needs none."""
        for library in re.findall(r"=> /(\S+/swift/linux/\S+)", processes.run(["ldd", program], check=True).stdout):
            (self.path / library).parent.mkdir(parents=True, exist_ok=True)
            # Running programs have the old file mapped.
            (self.path / library).unlink(missing_ok=True)
            shutil.copy(f"/{library}", self.path / library)

    def run(self, *command):
        """The output of a command that root runs there."""
        entered = [*ENTER, self.path, "root", "/usr/bin/env", "-i", *ENVIRONMENT, *command]
        return processes.run(entered, timeout=2 * PATIENCE, check=True).stdout

    @property
    def as_drec(self):
        """The prefix of a command that the service's user runs in its directory."""
        return [*ENTER, self.path, "drec:drec", "/usr/bin/env", "-i", "--chdir=/var/lib/drec", *ENVIRONMENT]

    def apt(self, *arguments):
        return self.run("apt-get", "-q", "-y", "--no-install-recommends", *arguments)

    def install(self, package):
        shutil.copyfile(package, self.path / "tmp/package.deb")
        self.apt("install", "/tmp/package.deb")

    def service_command(self):
        text = (self.path / "usr/lib/systemd/system/drec-node.service").read_text()
        unit = dict(re.findall(r"^(\w+)=(.*)$", text, re.M))
        assert unit["User"] == "drec"
        return unit["ExecStart"].split()
