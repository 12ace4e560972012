"""A node keeps serving one account while others flood it. measure_crowding.py has the times."""

import os
import pathlib
import subprocess
import sys

import pytest

from harness.processes import PATIENCE
from harness.settings import ROOT


@pytest.mark.large
@pytest.mark.heavy
def test_every_page_and_upload_of_an_honest_account_succeeds():
    script = pathlib.Path(ROOT, "Network", "Benchmarks", "measure_crowding.py")
    done = subprocess.run([sys.executable, script, "0"], capture_output=True, text=True, timeout=2 * PATIENCE,
                          check=False, env={**os.environ, "PYTHONPATH": os.path.join(ROOT, "Tests", "EndToEnd")})
    assert done.returncode == 0, done.stderr
    assert '"429"' in done.stdout
