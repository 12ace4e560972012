"""The Debian package under test: the one that DREC_PACKAGE names, or else the program under test, packed."""

import os
import pathlib

from harness import processes
from harness.settings import DREC, ROOT

READY_PACKAGE = os.environ.get("DREC_PACKAGE")
SCRATCH = pathlib.Path(ROOT, ".build")
EPOCH = "1700000000"


def package_under_test():
    if READY_PACKAGE:
        return pathlib.Path(READY_PACKAGE).resolve()
    command = [os.path.join(ROOT, "Network", "package"), "--program", DREC, "--into", processes.folder("drec-package-")]
    made = processes.run(command, check=True, env={**os.environ, "DREC_DEB_OPTIONS": "-Znone"})
    return pathlib.Path(made.stdout.strip())


def symbols_of(package):
    return package.with_name(package.name.replace("drec_", "drec-dbgsym_"))


def control_field(package, name):
    return processes.run(["dpkg-deb", "--field", package, name], check=True).stdout.strip()


def unpack(package):
    """A new folder with the package's files, and its control files in DEBIAN."""
    tree = pathlib.Path(processes.folder("drec-unpacked-"), "tree")
    processes.run(["dpkg-deb", "--raw-extract", package, tree], check=True)
    return tree
