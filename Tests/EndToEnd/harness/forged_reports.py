"""Changed reports: damaged by a careless forger, or recomputed by one who knows the format."""

import base64
import collections
import io
import json
import random
import warnings
import zipfile
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import nacl.signing

import report_proofs
import verify_report
from harness.forged_proofs import b64, encode, sealed
from proof_pieces import FINALIZATION, HEADER, canonical, data, decode, tagged, u64
from report_archive import Archive
from report_claim import DAY, HOUR

Files = dict[str, bytes]
SHARED = ("placements", "placementHashes", "records", "recordHashes")


def zipped(files: Files, *more: tuple[str, bytes], method: int = zipfile.ZIP_DEFLATED) -> bytes:
    file = io.BytesIO()
    with warnings.catch_warnings(), zipfile.ZipFile(file, "w", method) as archive:
        warnings.filterwarnings("ignore", "Duplicate name")
        for name, content in (*files.items(), *more):
            archive.writestr(name, content)
    return file.getvalue()


def without(files: Files, prefix: str) -> Files:
    return {name: content for name, content in files.items() if not name.startswith(prefix)}


def with_parts(files: Files, kind: str, parts: list[bytes]) -> Files:
    numbered = {f"proofs/{kind}-{number}.json": part for number, part in enumerate(parts, 1)}
    return without(files, f"proofs/{kind}") | numbered


def recomputed(files: Files, genesis: bytes) -> bytes:
    """A ZIP whose computed files follow from its inputs, whether or not the proofs fit together."""
    texts: dict[str, list[str]] = collections.defaultdict(list)
    with mock.patch.object(report_proofs, "need"):
        for name, text in verify_report.Recomputation(Archive(io.BytesIO(zipped(files))), genesis).texts():
            texts[name].append(text)
    return zipped(files | {name: "".join(parts).encode() for name, parts in texts.items()})


def unrecorded(files: Files, genesis: bytes) -> Files:
    """The report without the ledger's record of its claim, as reports were under rules 8."""
    with zipfile.ZipFile(io.BytesIO(recomputed(without(files, "proofs/claims"), genesis))) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def changed(raw: bytes, path: str, change: Any) -> bytes:
    """JSON with another value at a path such as `sites.0.name`, or a function of the old one. Proofs are resealed."""
    holder = root = json.loads(raw)
    *steps, last = (int(step) if step.isdecimal() else step for step in path.split("."))
    for step in steps:
        holder = holder[step]
    holder[last] = change(holder[last]) if callable(change) else change
    return sealed(root) if "sha256" in root else canonical(root)


def postdated(raw: bytes, seconds: int, key_file: bytes) -> bytes:
    """A proof as the network's only authority would sign it at a later time."""
    head = json.loads(raw)["head"]
    fields, votes = decode(HEADER, data(head["header"])), decode(FINALIZATION, data(head["certificate"]))
    header = encode(HEADER, {**fields, "time_milliseconds": 1000 * seconds})
    votes["block_hash"] = tagged("drec/header/v1", header)
    signed = b"".join([b"\0drec/vote/finalize/v1\0", fields["network"],
                       *(u64(votes[name]) for name in ("epoch", "view", "parent_view")), votes["block_hash"]])
    votes["signatures"] = [nacl.signing.SigningKey(bytes.fromhex(json.loads(key_file)["seed"])).sign(signed).signature]
    return changed(raw, "head", {"header": b64(header), "certificate": b64(encode(FINALIZATION, votes))})


def in_bytes(change: Callable[[bytes], bytes]) -> Callable[[str], str]:
    return lambda text: b64(change(base64.b64decode(text)))


def proof_damages(proof: dict) -> Iterator[tuple[str, str, Any]]:
    """For each member of a report's proof: the step that must find its damage, its path, and the change."""
    flip = in_bytes(lambda raw: raw[:-1] + bytes([raw[-1] ^ 1]))
    yield "format", "mediaType", "application/vnd.drec.proof.v7+json"
    yield "format", "subject.depth", "origins"
    yield "format", "subject.kind", "drecs"
    yield "genesis", "network", "0" * 64
    yield "authorities", "transitions", [{**proof["head"], "nextAuthorities": ""}]
    yield from (("head", f"head.{name}", flip) for name in proof["head"])
    yield "witnesses", "log.checkpoint", "other\n"
    yield from (("state", f"state.0.{name}", flip) for name in proof["state"][0])
    yield "lineage", "state", lambda leaves: leaves[:-1]
    if proof["subject"]["kind"] == "devices":
        yield from (("format", "subject.id", text) for text in ("D1,D2", "D1..D1", "D1..2", "D0", "D1..D10001"))
        yield "lineage", "subject.id", lambda text: text + ",D999"
        yield "energy", "subject.id", lambda text: text.partition("..")[0]
        return
    many = ",".join(map(str, range(1, 2 * 257, 2)))
    for text in ("1,2", "3,1", "1..1", "01", "1,", many):
        yield "format", "subject.id", f"DREC101-2026-{text}"
    yield "lineage", "subject.id", lambda text: text + ",999"
    yield from (("log", f"entries.0.{name}", flip) for name in ("body", "signatures", "receipt", "inclusion"))
    yield "log", "entries.0.index", lambda index: index - 1
    # Only the redemption, which is a round, needs version 11.
    yield "log", "entries", lambda entries: entries[:-1]
    yield "energy", "entries", lambda entries: entries[1:]
    yield "energy", "reads.0.entry", lambda index: index - 1
    for change in (lambda reads: reads[1:], lambda reads: reads[::-1], lambda reads: reads + reads[-1:]):
        yield "energy", "reads", change
    for change in (flip, "", in_bytes(lambda raw: raw + raw)):
        yield from (("energy", f"reads.0.{name}", change) for name in SHARED)
    for name in SHARED:
        yield "format" if name.endswith("Hashes") else "energy", f"reads.0.{name}", in_bytes(lambda raw: raw[:-1])


#: Changes that make an input invalid, by its name.
INVALID = {
    "claim.json": [
        ("format", 2), ("salt", "A" * 64), ("unknown", 1), ("beneficiary", "é" * 101), ("start", lambda at: at + 1),
        ("end", 2**53 - 1), ("restates", ["0" * 64]), ("policy.maxPlantYears", None), ("policy.daysAfter", 1001),
        ("policy.offGrid", 1), ("policy.markets", [["KEN"], ["KEN", "UGA"]]), ("sites", []),
        ("sites", lambda sites: sites * 2), ("sites.0.country", "ken"), ("sites.0.average", 10**7 + 1),
        ("sites.0.start", lambda at: at - 15 * HOUR), ("sites.0.start", lambda at: at - 1),
        ("sites.0.runs", lambda runs: runs * 2), ("sites.0.runs.0.seconds", 0), ("sites.0.runs.0.seconds", 2**53 - 1),
        ("sites.0.runs.0.wattHours", []), ("sites.0.runs.0.wattHours.0", -1), ("sites.0.runs.0.other", [0]),
        ("sites.0.runs.0.wattHours.0", 5 * 10**14), ("sites.0.runs.0.other", [10**6] * 24),
        ("sites", lambda sites: [{**sites[0], "name": code, "country": code} for code in
                                 (f"A{chr(65 + number // 26)}{chr(65 + number % 26)}" for number in range(251))])],
    "declared.json": [
        ("format", 1), ("format", 3), ("countries.0.source", ""),
        ("countries", lambda countries: countries * 2), ("countries.0.margin", -1), ("countries.0.name", ""),
        ("offGrid", [{"kind": "miniGrid", "factor": 10**7 + 1, "source": "Guess"}]),
        ("projects", [{"name": "Schools", "goals": [18], "peopleServed": 1}]),
        ("projects", [{"name": "Schools", "goals": [7], "peopleServed": 10**10 + 1}])]}


def random_factors(chance: random.Random, *names: str) -> dict:
    return {name: chance.choice([0, 10**7, chance.randrange(10**6)]) for name in names if chance.random() < 0.6}


def random_site(chance: random.Random, name: str, start: int, end: int) -> dict:
    runs, reached, scale = [], start, chance.choice([2, 3000, 3000, 10**11])
    while True:
        seconds, count = chance.choice([(900, 8), (HOUR, 30), (HOUR, 5), (5400, 2), (DAY, 1), (36 * DAY, 1)])
        count = min(count, (end - reached) // seconds)
        if count <= 0:
            return {"name": name, "country": chance.choice(["KEN", "KEN", "UGA", "DEU"]), "start": start, "end": end,
                    "runs": runs, **random_factors(chance, "average", "residual")}
        energies = [chance.randrange(scale) for _ in range(count)]
        other = {"other": [chance.randint(0, energy) for energy in energies]} if chance.random() < 0.3 else {}
        runs.append({"start": reached, "seconds": seconds, "wattHours": energies, **other})
        reached += (-(-count * seconds // HOUR) + chance.choice([0, 0, 2])) * HOUR


def random_inputs(chance: random.Random, claim: dict) -> Files:
    """A valid claim for the same beneficiary and at least the same days, and factors for it."""
    start, end = claim["start"] - chance.choice([0, 0, 1]) * DAY, claim["end"] + chance.choice([0, 1, 40]) * DAY
    shift = chance.choice([0, 1800, 2700, 1234])
    sites = [random_site(chance, name, start + shift + chance.randint(-14, 9) * HOUR,
                         end + chance.randint(-14 * HOUR, 14 * HOUR))
             for name in chance.sample(["é", "e\u0301", "<b>&\"'", "{{claim}}", "\U0001f31e\n"], chance.randint(1, 5))]
    policy = {"name": "Random", "markets": chance.choice([[], [["UGA", "KEN"]], [["KEN", "DEU", "UGA"]]]),
              "daysBefore": chance.choice([0, 1, 1000]), "daysAfter": chance.choice([0, 30]),
              **{name: chance.random() < 0.85 for name in ("offGrid", "derived", "unregistered")},
              **chance.choice([{}, {}, {}, {"minGrade": chance.choice(["declared", "reviewed", "attested"])}]),
              **chance.choice([{}, {}, {"maxPlantYears": chance.choice([0, 5, 16, 17])}])}
    declared = {
        "countries": [{"code": code, "name": code.title(), **random_factors(chance, "average", "residual", "margin")}
                      for code in ("DEU", "KEN", "UGA") if chance.random() < 0.8],
        "offGrid": [{"kind": kind, "factor": chance.randrange(10**7), "source": "A & B"}
                    for kind in ("lantern", "miniGrid") if chance.random() < 0.6],
        "projects": [{"name": "Schools", "goals": chance.sample(range(1, 18), chance.randrange(9)),
                      "peopleServed": chance.randrange(10**10)} for _ in range(chance.randrange(3))]}
    if chance.random() < 0.5:
        declared["format"] = 2
        for country in declared["countries"][::2]:
            country["source"] = "<IEA> & others"
    return {"claim.json": canonical({**claim, "start": start, "end": end, "policy": policy, "sites": sites}),
            "declared.json": canonical(declared)}
