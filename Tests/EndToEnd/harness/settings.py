"""Paths and settings that all end-to-end tests share."""

import os
import pathlib
import shutil

ROOT = str(pathlib.Path(__file__).resolve().parents[3])
#: The program under test.
DREC = os.path.abspath(os.environ.get("DREC") or os.path.join(ROOT, ".build", "debug", "drec"))
#: True with Tests/run --large, where tests of size and endurance have their complete size.
IS_LARGE = os.environ.get("DREC_TIER") == "large"
SEED = int(os.environ.get("DREC_SEED", "20261121"))
#: The headless shell is Chromium without its toolbars, which take five times as long to open as a page does.
CHROMIUM = next(filter(None, map(shutil.which, ("chromium-headless-shell", "chromium", "chromium-browser"))), "")
#: With these headers a browser gets each page of the portal itself, never its progress, however slow the machine is.
WAITING = {"Prefer": "wait=600"}
#: Data and proofs that released versions wrote, in a folder for each version.
RELEASED = pathlib.Path(ROOT, "Tests", "Released")
#: The proof and the verification page that the README links.
SAMPLE_PROOF = pathlib.Path(ROOT, "Network", "Sample", "Proof")
