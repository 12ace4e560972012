"""Versions 8 and 9, for the verifier in Python: the subjects of a report's parts, and readings with shared paths."""

import itertools
import re
import typing

from proof_axes import check_range
from proof_pieces import H, data, hashes, members, need, number

MOST_RANGES, MOST_DEVICES = 256, 10_000
DIGITS = "(0|[1-9][0-9]{0,19})"


def runs_of(text: str, prefix: str) -> list[tuple[int, int]]:
    """The first and last numbers of a list such as `9..13,16`, in which each number has a prefix."""
    need(text.count(",") < MOST_RANGES, "too many ranges")
    runs: list[tuple[int, int]] = []
    for part in text.split(","):
        match = re.fullmatch(rf"{prefix}{DIGITS}(?:\.\.{prefix}{DIGITS})?", part)
        need(match, "no range")
        first, last = int(match[1]), int(match[2] or match[1])
        need(first >= 1 and last < 2**64 and (match[2] is None or first < last), "a range in another spelling")
        need(not runs or runs[-1][1] + 1 < first, "ranges that are adjacent or do not ascend")
        runs.append((first, last))
    return runs


def energy_subject(text: str) -> list[tuple[int, int, int, int]]:
    match = re.fullmatch(f"DREC{DIGITS}-{DIGITS}-(.*)", text)
    need(match, "no D-RECs")
    return [check_range(int(match[1]), int(match[2]), *run) for run in runs_of(match[3], "")]


def devices_subject(text: str) -> list[int]:
    runs = runs_of(text, "D")
    need(sum(last - first + 1 for first, last in runs) <= MOST_DEVICES, "too many devices")
    return [device for first, last in runs for device in range(first, last + 1)]


def claims_subject(text: str) -> tuple[int, list[str]]:
    """The account and the ids of its claims."""
    match = re.fullmatch("A([1-9][0-9]{0,19}):([0-9a-f]{64}(?:,[0-9a-f]{64}){0,20})", text)
    need(match and int(match[1]) < 2**64, "no claims")
    ids = match[2].split(",")
    need(ids == sorted(set(ids)), "claims that do not ascend")
    return int(match[1]), ids


def shared_root(leaves: dict[int, bytes], size: int, path: list[bytes]) -> bytes:
    """The root of an RFC 9162 tree, from some leaves by ascending position and the nodes that they lack."""
    need(leaves and max(leaves) < size, "a leaf beyond the tree")
    level, rest = {position: H(b"\0", leaf) for position, leaf in leaves.items()}, iter(path)
    while size > 1:
        above = {}
        for position, node in level.items():
            if position ^ 1 == size:
                above[position // 2] = node
            elif position // 2 not in above:
                sibling = level.get(position ^ 1) or next(rest, None)
                need(sibling, "too few hashes")
                above[position // 2] = H(b"\1", sibling, node) if position & 1 else H(b"\1", node, sibling)
        level, size = above, (size + 1) // 2
    need(next(rest, None) is None, "a hash is left over")
    return level[0]


class SharedReads(typing.NamedTuple):
    """An item of `reads`."""

    entry: int
    placements: bytes
    placement_hashes: list[bytes]
    records: bytes
    record_hashes: list[bytes]

    @classmethod
    def of(cls, item: object) -> "SharedReads":
        values = members(item, "entry", "placements", "placementHashes", "records", "recordHashes")
        return cls(*(read(value) for read, value in zip((number, data, hashes, data, hashes), values)))

    def proven(self, body: dict, told: dict) -> list[tuple[bytes, bytes]]:
        """Each placement with its record, if they reach the roots of the entry's event and body."""
        need(len(self.placements) % 52 == 0, "part of a placement")
        placements = [(int.from_bytes(self.placements[at:at + 4], "big"), self.placements[at + 4:at + 52])
                      for at in range(0, len(self.placements), 52)]
        need(all(one[0] < other[0] for one, other in itertools.pairwise(placements)), "positions that do not ascend")
        need(shared_root(dict(placements), told["placements_count"], self.placement_hashes) == told["placements_root"],
             "no such placement")
        rows = [int.from_bytes(placement[28:32], "big") for _, placement in placements]
        records, at = {}, 0
        for row in sorted(set(rows)):
            need(at < len(self.records) and self.records[at] in (33, 97), "no record")
            end = at + 1 + self.records[at]
            records[row], at = self.records[at + 1:end], end
        need(at == len(self.records), "other records than the placements name")
        need(shared_root(records, body["reads_count"], self.record_hashes) == body["reads_root"], "no such read")
        return [(placement, records[row]) for (_, placement), row in zip(placements, rows)]
