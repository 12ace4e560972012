"""Paths and settings that all end-to-end tests share."""

import os
import pathlib
import shutil

ROOT = str(pathlib.Path(__file__).resolve().parents[3])
#: The program under test.
DREC = os.path.abspath(os.environ.get("DREC") or os.path.join(ROOT, ".build", "debug", "drec"))
SEED = int(os.environ.get("DREC_SEED", "20261121"))
CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or ""
#: Data and proofs that released versions wrote, in a folder for each version.
RELEASED = pathlib.Path(ROOT, "Tests", "Released")
