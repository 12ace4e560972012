"""Runs a command as process 1, as a container does."""

import shutil
import subprocess

from harness.processes import PATIENCE

#: Runs a program as the first process of its own, as a container does.
FIRST = ["unshare", "--pid", "--fork", "--kill-child"]


def may_be_first():
    """Whether this user may start such a process here."""
    return shutil.which("unshare") is not None and subprocess.run(
        [*FIRST, "true"], capture_output=True, timeout=PATIENCE).returncode == 0
