"""A wider record of what the releases promised than Tests/Released, kept beside the repository."""

import json
import os
import pathlib
import shutil

import pytest

from harness import processes
from harness.settings import DREC, RELEASED

pytestmark = [pytest.mark.promises, pytest.mark.heavy]

#: The check needs more consecutive ports than a block has, so it takes them below all blocks.
FIRST_PORT = processes.PORTS.start - 100


def doubt_the_suspended_device(record):
    """Of the 18 lots of 0.10.0, one is from a device that is suspended for false data."""
    part = {"range": "DREC101-2025-2792..2951", "kilowattHours": 160, "standing": "doubted", "use": "available",
            "notes": ["deviceSuspended"]}
    for lot in record["GET /v1/lots?limit=200"]["body"]["items"] + record["GET /v1/lots?format=csv"]["rows"]:
        if lot["range"] == part["range"]:
            lot.update(standing="doubted", standingParts=[part])
    totals = record["GET /v1/accounts/A2/totals?year=2025"]["body"]["vintages"][0]
    totals["availableKilowattHours"] -= part["kilowattHours"]
    totals["doubtedKilowattHours"] += part["kilowattHours"]


def lapse_the_open_proposals(record):
    """The open proposals of 0.11.0 expired in 2025."""
    for proposal in [record["GET /v1/proposals/52"]["body"], *record["GET /v1/proposals?format=csv"]["rows"],
                     *record["GET /v1/proposals?limit=200"]["body"]["items"]]:
        if proposal["status"] == "open":
            proposal.update(status="lapsed", ended=proposal["expires"])
    record["GET /v1/proposals?status=open"]["body"]["items"].clear()
    record["what 'drec pending list' says"][0]["proposals"].clear()
    record["from the snapshot"]["proposals"].update(deviceSuspension="lapsed", open="lapsed", suspension="lapsed")


def describe_the_plan(record):
    members = record["openapi, member port: post /v1/samples/resolve"]
    members.remove("body/plan")
    members += [f"body/plan/{name}: integer" for name in ("start", "end", "producer", "draws")]


def note_the_open_recall(record):
    """One reviewer has opened a recall of this lot."""
    lot = record["GET /v1/lots?series=105-2025 within the hour"]["body"]["items"][11]
    lot["standingParts"] = [{"range": "DREC105-2025-701..800", "kilowattHours": 100, "standing": "available",
                             "use": "available", "notes": ["recallProposed"]}]


CORRECTIONS = [
    ("0.10.0", doubt_the_suspended_device), ("0.11.0", lapse_the_open_proposals), ("0.11.0", describe_the_plan),
    ("0.11.0", note_the_open_recall)]


def test_every_promise_is_kept_or_corrected():
    """A line of corrected.txt excuses a whole response. A copy of the record with the right values excuses nothing."""
    script = pathlib.Path(os.environ["DREC_PROMISES"])
    copy = pathlib.Path(processes.folder("drec-promises-"))
    shutil.copytree(script.parent, copy, dirs_exist_ok=True)
    processes.run(["chmod", "-R", "u+w", copy], check=True)
    excused = (RELEASED / "corrected.txt").read_text().splitlines(keepends=True)
    for version, correct in CORRECTIONS:
        path = copy / version / "surface.json"
        record = json.loads(path.read_bytes())
        correct(record)
        path.write_text(json.dumps(record))
        excused = [line for line in excused if f" :: {version} " not in line]
    (copy / "excused.txt").write_text("".join(excused))
    environment = {**os.environ, "DREC_CORRECTED": str(copy / "excused.txt"), "DREC_CHECK_PORT": str(FIRST_PORT)}
    processes.run([copy / script.name, DREC], env=environment, timeout=6 * processes.PATIENCE, check=True)
