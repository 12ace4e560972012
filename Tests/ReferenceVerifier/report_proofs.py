"""The proofs of a report, for the verifier in Python: whether they fit together, and their pieces."""

import bisect
import collections
import hashlib
import re
import typing
from collections.abc import Iterator

from proof_axes import common, meeting, year
from proof_pieces import H, Refused, need, numbers
from proof_standing import FAULTS, grade_of
from proof_verified import eacs_of, energy_of, watt_hours
from report_claim import DAY, HASH, HOUR, MOST_WATT_HOURS, ZONES, doubted_runs, read_declared
from verify_proofs import Proof

KINDS = dict(enumerate(["solarHomeSystem", "miniGrid", "microGrid", "irrigationPump", "standAloneBattery", "rooftop",
                        "behindTheMeter", "gridWithExport", "lantern", "other"], 1))
OFF_TAKERS = dict(enumerate(["school", "education", "healthFacility", "residential", "commercial", "industrial",
                             "publicSector", "agriculture", "utility", "community"], 1))
REDEEMED = 4


class Revision(typing.NamedTuple):
    since: int
    commissioned: int
    kind: str
    off_taker: str
    grid: bool
    derived: bool


class Pieces(typing.NamedTuple):
    """Adjacent pieces of one placement that differ only in size, so that the work does not grow with the energy."""

    read: dict
    first: int
    last: int
    country: str
    commissioned: int
    revision: Revision
    derived: bool
    registered: bool
    redemption: dict
    given: bool
    #: The length by which hours and months judge it.
    seconds: int
    grade: str

    @property
    def watt_hours(self) -> int:
        return self.last - self.first + 1

    def sizes(self) -> list[tuple[int, int]]:
        """Pairs of a piece's Wh and the number of such pieces."""
        head = min(-self.first % 1000, self.watt_hours)
        whole, tail = divmod(self.watt_hours - head, 1000)
        return [(size, count) for size, count in ((head, 1), (1000, whole), (tail, 1)) if size and count]


def widened(read: dict, is_attested: bool) -> dict:
    """A placement with the window of its pieces, and the length of its whole reading.

    An hour that was cut from a longer reading proves no hour.
    """
    start, end = read["window"]
    if not is_attested and (read["kind"] == 3 or read["kind"] == 2 and start == 0):
        start = read["start"]
    read = {**read, "seconds": end - start}
    return {**read, "start": start, "end": end} if read["end"] - read["start"] <= HOUR < end - start else read


class Parts:
    """Takes proofs one at a time. Its memory grows with the devices and redemptions, but not with the readings."""

    def __init__(self, claim: dict, claim_id: str, declared: bytes, genesis: bytes) -> None:
        statements = read_declared(declared)
        self.format = statements.get("format", 1)
        self.doubted = doubted_runs(statements)
        self.contributions: set[int] = set()
        self.claim, self.ids, self.genesis = claim, {claim_id, *claim["restates"]}, genesis
        self.inputs = hashlib.sha256(H(declared))
        self.network = ""
        self.heights: list[int] = []
        self.times: list[int] = []
        self.revisions: dict[int, list[Revision]] = {}
        self.devices_read: set[int] = set()
        self.last_serial = (0, 0, 0)
        self.redemptions: dict[int, dict] = {}
        self.counted: collections.Counter[int] = collections.Counter()
        self.certificates: dict[str, dict] = {}
        self.retirements: dict[str, dict] = {}
        self.left_out = 0
        self.claim_id = claim_id
        # These three come from the proof of claims, if there is one.
        self.current: dict[str, int] = {}
        self.account: int | None = None
        self.bound_later: set[int] = set()

    def proof(self, raw: bytes, kind: str) -> Proof:
        proof = Proof(raw, self.genesis).run()
        if not proof.holds or proof.kind != kind or raw.startswith(b"<"):
            raise Refused(next((f"a proof fails in the step {step}: {why}" for step, why in proof.reasons.items()),
                               f"not a proof of {kind}"))
        self.inputs.update(H(raw))
        self.network = proof.network.hex()
        self.heights.append(proof.head["height"])
        self.times.append(proof.head["time_milliseconds"] // 1000)
        return proof

    def add_claims(self, raw: bytes) -> None:
        proof = self.proof(raw, "claims")
        need(self.format > 1, "a proof of claims in format 1")
        need(proof.recorded.keys() == self.ids, "the record of another claim")
        for one, leaf in proof.recorded.items():
            need(not leaf["successor"] if one == self.claim_id else leaf["successor"].hex() in self.ids,
                 "a claim with another successor")
            self.bound_later.update(numbers(leaf["redemptions"]))
        self.current, self.account = {"currentAt": proof.head["height"]}, proof.account

    def add_devices(self, raw: bytes) -> None:
        for device, revisions in self.proof(raw, "devices").revisions.items():
            need(device > next(reversed(self.revisions), 0), "devices that do not ascend")
            self.revisions[device] = [
                Revision(since, year(details["commissioned"]), KINDS.get(details["kind"], "unspecified"),
                         OFF_TAKERS.get(details["off_taker"], "unspecified"), details["grid"] in (2, 3),
                         details["source"] == 6) for since, details in revisions]

    def add_energy(self, raw: bytes) -> Iterator[Pieces]:
        proof = self.proof(raw, "energy")
        need(proof.ranges[0][:3] > self.last_serial, "D-RECs that do not ascend")
        self.last_serial = (*proof.ranges[-1][:2], proof.ranges[-1][3])
        for part, lot in proof.held:
            need(lot["status"] == REDEEMED, "a D-REC that is not redeemed")
            if lot["entry"] not in self.redemptions:
                self.add_redemption(lot["entry"], proof.by_index[lot["entry"]]["body"])
            self.counted[lot["entry"]] += part[3] - part[2] + 1
        devices = {read["device"] for read in proof.placed}
        need(devices <= self.revisions.keys(), "a reading of a device without a proof")
        self.devices_read |= devices
        self.add_registry(proof)
        return self.pieces(proof)

    def add_redemption(self, entry: int, transaction: dict) -> None:
        body = transaction["redeem"]
        need(body["beneficiary"] == self.claim["beneficiary"], "a redemption for another beneficiary")
        need(self.claim["start"] - ZONES <= body["period_start"] and body["period_end"] <= self.claim["end"] + ZONES,
             "a redemption for another period")
        binding = re.search(rf"claim:({HASH})\Z", body["purpose"])
        need(not binding or binding[1] in self.ids, "a redemption of another claim")
        is_bound = bool(binding) or entry in self.bound_later
        need(self.account is None or is_bound and transaction["account"] == self.account,
             "a redemption that is not the recorded claim's")
        if self.format > 1 and re.fullmatch(f"Contribution claim:{HASH}", body["purpose"]):
            self.contributions.add(entry)
        self.redemptions[entry] = {
            "entry": entry, "location": body["location"], "bound": is_bound,
            "kilowattHours": sum(part["last"] - part["first"] + 1 for part in body["ranges"])}

    def add_registry(self, proof: Proof) -> None:
        for run, leaf in proof.certificates:
            if leaf["issued"]:
                registry = proof.programme_at(leaf["programme"], proof.by_index[leaf["entry"]])["registry"]
                self.certificates[eacs_of(run)] = {
                    "run": eacs_of(run), "registry": registry, "block": leaf["block"], "number": str(leaf["number"])}
        for run, leaf in proof.retirements:
            self.retirements[eacs_of(run)] = {"run": eacs_of(run), "id": leaf["id"]}

    def sound_parts(self, proof: Proof) -> Iterator[tuple[tuple[int, ...], typing.Any]]:
        """The ranges that count, with their notes. The others are added to what is left out."""
        for place, verdict, _, notes in proof.parts():
            holes = [place] if verdict in FAULTS else [
                common(place, self.doubted[at]) for at in meeting(place, self.doubted)]
            first = place[2]
            for hole in holes:
                self.left_out += 1000 * (hole[3] - hole[2] + 1)
                if first < hole[2]:
                    yield (*place[:2], first, hole[2] - 1), notes
                first = hole[3] + 1
            if first <= place[3]:
                yield (*place[:2], first, place[3]), notes

    def pieces(self, proof: Proof) -> Iterator[Pieces]:
        lots, spans = [part for part, _ in proof.held], [energy_of(read) for read in proof.placed]
        is_attested = bool(proof.attested(proof.ranges[0][0]))
        reads = [widened(read, is_attested) for read in proof.placed]
        for place, notes in self.sound_parts(proof):
            for part, lot in (proof.held[at] for at in meeting(place, lots)):
                energy = watt_hours(common(place, part))
                for read in (reads[at] for at in meeting(energy, spans)):
                    revisions = self.revisions[read["device"]]
                    in_effect = bisect.bisect_right(revisions, read["start"], key=lambda one: one.since)
                    revision = revisions[max(in_effect - 1, 0)]
                    derived = revision.derived or proof.is_from_payments(proof.by_index[read["entry"]])
                    seconds = read["seconds"] if self.format > 1 else read["end"] - read["start"]
                    yield Pieces(read, *common(energy, energy_of(read))[2:], proof.projects[place[0]]["country"],
                                 revisions[-1].commissioned, revision, derived, "registryNumber" in notes,
                                 self.redemptions[lot["entry"]], lot["entry"] in self.contributions, seconds,
                                 grade_of(proof.projects[place[0]]))

    def check_complete(self) -> None:
        need(max(self.times) - min(self.times) <= DAY, "heads more than a day apart")
        need(all(self.counted[entry] == one["kilowattHours"] for entry, one in self.redemptions.items()),
             "only part of a redemption")
        need(1000 * self.counted.total() <= MOST_WATT_HOURS, "too many D-RECs")
        need(self.devices_read == self.revisions.keys(), "a device without a reading")

    def summary(self) -> dict:
        """The members of report.json that need no pieces."""
        lists = {"redemptions": self.redemptions, "certificates": self.certificates, "retirements": self.retirements}
        return {"network": self.network, "inputs": self.inputs.hexdigest(), "firstBlock": min(self.heights),
                "lastBlock": max(self.heights), "asOf": min(self.times), "leftOut": self.left_out, **self.current,
                **{name: [found[key] for key in sorted(found)] for name, found in lists.items()}}
