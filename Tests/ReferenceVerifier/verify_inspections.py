#!/usr/bin/env python3
"""Computes the samples and bounds of an archive's inspections again, from Inspection-format.md alone.

    verify_inspections.py ARCHIVE

It prints one line of JSON for each published inspection, and ends with 0 only if all hold. It trusts the archive's
tables, which `drec verify` checks against the log. Needs PyArrow.
"""

import bisect
import collections
import datetime
import hashlib
import itertools
import json
import math
import pathlib
import re
import sys
from collections.abc import Iterator

import pyarrow.parquet

Stretch = tuple[int, int, int, int]


def rows(archive: pathlib.Path, table: str) -> Iterator[dict]:
    for path in sorted((archive / "tables" / table).glob("[0-9]*.parquet")):
        for batch in pyarrow.parquet.ParquetFile(path).iter_batches():
            yield from batch.to_pylist()


def tagged(tag: str, payload: bytes) -> bytes:
    return hashlib.sha256(b"\0" + tag.encode() + b"\0" + payload).digest()


def seconds(text: str) -> int:
    return int(datetime.datetime.fromisoformat(text).timestamp())


def number(name: str | None) -> int:
    """Of an id such as A17 or D5; 0 for none."""
    return int(name[1:]) if name else 0


def serials(text: str) -> Stretch:
    """The project, the vintage, and the first and last serial number of a range."""
    project, vintage, first, last = re.fullmatch(r"DREC(\d+)-(\d+)-(\d+)(?:\.\.(\d+))?", text).groups()
    return int(project), int(vintage), int(first), int(last or first)


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + varint(value >> 7)


def fields(*values: int | list[bytes]) -> bytes:
    """A canonical message whose fields are numbered from 1."""
    encoded = b""
    for field, value in enumerate(values, 1):
        if isinstance(value, list):
            encoded += b"".join(varint(field << 3 | 2) + varint(len(one)) + one for one in value)
        elif value:
            encoded += varint(field << 3) + varint(value)
    return encoded


def overlap(placement: dict, ranges: list[Stretch]) -> int:
    start = placement["offset_wh"]
    end = start + placement["watt_hours"]
    return sum(max(0, min(end, 1000 * last) - max(start, 1000 * (first - 1)))
               for project, vintage, first, last in ranges
               if (project, vintage) == (placement["project"], placement["vintage"]))


def common(ranges: list[Stretch], others: list[Stretch]) -> list[Stretch]:
    return [(*one[:2], max(one[2], other[2]), min(one[3], other[3]))
            for one in ranges for other in others if one[:2] == other[:2]]


def first_placements(archive: pathlib.Path, before: int) -> Iterator[dict]:
    """Leaves out attested energy that was placed again after a freeze."""
    issued = {}
    for change in rows(archive, "axis_changes"):
        if change["change"] == "issued":
            issued.setdefault((change["entry"], change["project"], change["vintage"]), change["offset_wh"])
    for placement in rows(archive, "placements"):
        first = issued.get((placement["entry"], placement["project"], placement["vintage"]), math.inf)
        if placement["entry"] < before and placement["offset_wh"] >= first:
            yield placement


def frame(archive: pathlib.Path, draw: int, plan: dict) -> tuple[collections.Counter, collections.Counter]:
    """Each device's Wh in the frame, and in the period."""
    owners = {row["device"]: row["owner"] for row in reversed(list(rows(archive, "devices")))}
    withdrawn = [(lot["project"], lot["vintage"], lot["first_serial"], lot["last_serial"])
                 for lot in rows(archive, "lot_changes") if lot["reason"] == "correction" and lot["entry"] < draw]
    ranges = [serials(text) for text in plan["ranges"]]
    withdrawn_in_ranges = common(ranges, withdrawn)
    inside, claimed = collections.Counter(), collections.Counter()
    for placement in first_placements(archive, draw):
        device = placement["device"]
        if not seconds(plan["start"]) <= placement["start_time"].timestamp() < seconds(plan["end"]):
            continue
        if number(plan["producer"]) not in (0, owners[device]):
            continue
        standing = placement["watt_hours"] - overlap(placement, withdrawn)
        claimed[device] += standing
        inside[device] += overlap(placement, ranges) - overlap(placement, withdrawn_in_ranges) if ranges else standing
    return inside, claimed


def drawn(seed: bytes, index: int, total: int) -> int:
    return int.from_bytes(tagged("drec/inspection-draw/v1", seed + index.to_bytes(8))[:16]) % total


def upper_bound(mean: float, draws: int, other_draws: int = 0) -> float:
    if mean >= 1:
        return 1.0
    low, high = mean, 1.0
    while high - low > 1e-13:
        share = (low + high) / 2
        divergence = (mean * math.log(mean / share) if mean else 0) + (1 - mean) * math.log((1 - mean) / (1 - share))
        low, high = (share, high) if draws * divergence <= math.log(20 * (1 + other_draws)) else (low, share)
    return high


def false_share(finding: dict | None, claimed: int, inside: int) -> float:
    if finding is None or finding["outcome"] in ("missing", "unreachable"):
        return 1.0
    # JSON has very large numbers as text.
    shortfall = max(0, claimed - int(finding["supportedWattHours"]))
    return 0.0 if finding["outcome"] == "confirmed" else min(1.0, shortfall / max(inside, 1))


def check(archive: pathlib.Path, draw: int, steps: list[dict], change: dict) -> dict:
    reveal = steps[-1]
    plan = reveal["plan"]
    secret = bytes.fromhex(reveal["secret"])
    encoded = fields(seconds(plan["start"]), seconds(plan["end"]), number(plan["producer"]),
                     [fields(*serials(text)) for text in plan["ranges"]], plan["draws"])
    inside, claimed = frame(archive, draw, plan)
    devices = sorted(inside)
    ends = list(itertools.accumulate(inside[device] for device in devices))
    total = sum(inside.values())
    seed = hashlib.sha256(secret + bytes.fromhex(change["nextBlock"])).digest()
    hits = collections.Counter(devices[bisect.bisect_right(ends, drawn(seed, index, total))]
                               for index in range(plan["draws"] if total else 0))
    sample = {"frameWattHours": total, "devices": [
        {"device": f"D{device}", "draws": hits[device], "wattHours": claimed[device]} for device in sorted(hits)]}
    if plan["ranges"] and any("frameWattHours" in one for one in reveal["sample"]["devices"]):
        for one in sample["devices"]:
            one["frameWattHours"] = inside[number(one["device"])]
    elif plan["ranges"]:
        # A sample of rules 9 does not state these, so any shortfall counts as the whole draw.
        inside.clear()
    findings = {number(finding["device"]): finding for step in steps for finding in step["findings"]}
    false_draws = sum(hits[device] * false_share(findings.get(device), claimed[device], inside[device])
                      for device in sorted(hits))
    mean = false_draws / plan["draws"] if total else 1.0
    is_committed = tagged("drec/inspection-plan/v1", secret + encoded).hex() == steps[0]["commitment"]
    return {"entry": draw, "holds": is_committed and sample == reveal["sample"], "frameWattHours": total,
            "estimatePpm": math.floor(mean * 1e6 + 0.5),
            "atMostPpm": math.ceil(upper_bound(mean, plan["draws"], change.get("otherDraws", 0)) * 1e6)}


def inspections(archive: pathlib.Path) -> list[dict]:
    steps = collections.defaultdict(list)
    for entry in rows(archive, "entries"):
        if entry["action"] == "inspect":
            action = json.loads(entry["data"])
            steps[entry["entry"] if action["step"] == "draw" else action["inspection"]].append(action)
    changes = [json.loads(event["data"]) for event in rows(archive, "events") if event["kind"] == "inspectionChanged"]
    return [check(archive, change["inspection"], steps[change["inspection"]], change)
            for change in changes if change["step"] == "reveal"]


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    results = inspections(pathlib.Path(sys.argv[1]))
    for result in results:
        print(json.dumps(result))
    sys.exit(0 if all(result["holds"] for result in results) else 3)
