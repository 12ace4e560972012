"""Verified energy, for the verifier in Python: what the steps ask of files of the fourth version besides, of
attestors, holes, registries and sales. It was written from the format's page and the .proto files alone.
"""

import collections
import datetime

from proof_axes import (
    EPOCH, LAST_SECOND, Movement, appended, check_moved, check_range, check_runs, common, created_as, event, joined,
    meeting, missing, movement, parts_of, ranges, run_with, sides_of, span_of, touched)
from proof_pieces import ACCOUNT, MESSAGES, decode, need, numbers, u64
from proof_recalls import MARKS, OPEN, REPLACE, replacement
from proof_sales import ended_sale, INITIATIVE, is_of_proposal, sale_movement

ATTESTING = 16
# As in `verify_proofs.ROLES`. Who takes another's attestation back does so as an admin.
ROLES = {"submit_evidence": 4, "offer": 8, "withdraw_offer": 8, "reduce_offer": 8, "buy": 8, "request_certificates": 8,
         "replace_meter": 2, "attest": ATTESTING, "anchor_certificates": ATTESTING, "anchor_retirement": ATTESTING}
# The state's leaves that other versions have not: number to name, size of the id and message.
PROJECT, FROZEN, PROGRAMME, ATTESTOR, VERIFICATION, CERTIFICATE, RETIREMENT = 10, 16, 36, 37, 38, 39, 41
LEAVES = {PROJECT: ("project", 8, "ProjectValue"), FROZEN: ("frozen", 24, "FrozenValue"),
          PROGRAMME: ("programme", 16, "Programme"), ATTESTOR: ("attestor", 8, "AttestorValue"),
          VERIFICATION: ("verification", 8, "VerificationValue"), CERTIFICATE: ("certificate", 24, "CertificateValue"),
          RETIREMENT: ("registry-retirement", 24, "RegistryRetirementValue")}
# From the sixth version on.
SERIES = 13
LEAVES[SERIES] = ("series", 16, "SeriesValue")
ACTIVE, LISTED, LOCKED, RETIRED = 1, 2, 3, 5
AUDITOR, OPERATORS = 8, {9, 10}
CORRECTION = 4


def role_for(entry):
    """The role that an action needs (None: any key will do), and whether only by a key of the account itself."""
    action, body = entry["actions"][0], entry["body"]
    if is_of_proposal(entry):
        return 1, True
    if action == "issue":
        return None, True
    if action == "revoke_attestation":
        is_own = body[action]["attestor"] == body["account"]
        return (ATTESTING, True) if is_own else (1, False)
    if action == "recall":
        return {OPEN: (ATTESTING, True), REPLACE: (8, False)}.get(body[action]["step"], (0, False))
    if action == "settle_sale":
        return (1 if body["account"] == INITIATIVE else 8), False
    role = ROLES.get(action, 0)
    return role, role == ATTESTING


def eacs(run, *series):
    """The D-RECs of a run of EACs."""
    project, vintage = series or (run["project"], run["vintage"])
    need(1 <= run["first"] <= run["last"], "no EACs")
    return check_range(project, vintage, 1000 * (run["first"] - 1) + 1, 1000 * run["last"])


def watt_hours(place):
    """A range of D-RECs as its energy, from the first Wh to the last."""
    return (*place[:2], 1000 * (place[2] - 1), 1000 * place[3] - 1)


class VerifiedEnergy:
    """Of a proof: it has its entries by index, its state and its subject's ranges."""

    def leaves_of(self, kind):
        """The ids and values of all leaves of a kind, which are of use by that."""
        for key in [key for key in self.state if key[0] == kind]:
            words = [int.from_bytes(key[at:at + 8], "big") for at in range(1, len(key), 8)]
            yield words, self.verified_leaf(kind, *words)

    def verified_leaf(self, kind, *words):
        return self.leaf(bytes([kind]) + b"".join(map(u64, words)), MESSAGES[LEAVES[kind][2]])

    def attested(self, project):
        """The leaf of an attested project; one of another says nothing and is of no use."""
        raw = self.state.get(bytes([PROJECT]) + u64(project))
        if raw is None or decode(MESSAGES["ProjectValue"], raw)["kind"] != 3:
            return None
        return self.verified_leaf(PROJECT, project)

    # ---- Lineage

    def origins(self, entry, part, owner, status, until=None):
        """The parts that a part was made of by an entry: by the last of its events that made it."""
        changes = [told["lots_moved"] for told in entry["receipt"]["events"] if told["lots_moved"]][:until]
        if entry["actions"] == ["recall"]:
            changes = [change for change in changes if change["action"] != MARKS]
        need(len(changes) <= 1 or entry["actions"] in (["anchor_retirement"], ["anchor_certificates"]),
             "moved more than once")
        while changes and not any(lot["range"] and common(tuple(lot["range"].values()), part)
                                  for lot in changes[-1]["created"]):
            changes.pop()
        need(changes, "nothing moved there")
        consumed, created = self.moved_by(entry, changes)
        left = [lot for place, lot in created if common(place, part) == part]
        need(left and (left[0]["owner"], left[0]["status"], left[0]["entry"])
             == (owner, status, entry["index"]), "left in other hands")
        found = []
        for place, lot in consumed:
            piece = common(place, part)
            if piece and lot["entry"] == entry["index"] and len(changes) > 1 and self.has_history:
                found += self.origins(entry, piece, lot["owner"], lot["status"], len(changes) - 1)
            elif piece:
                found.append((lot["entry"], piece, lot["owner"], lot["status"]))
        return found

    def moved_by(self, entry, changes):
        """What the last of these events consumed and created, where the entry may do so. Events that explain nothing
        are not judged: they may need entries that are not in the file."""
        index, (*before, change) = entry["index"], changes
        if (index, len(before)) not in self.moved:
            consumed, created = sides_of(change)
            allowed = self.movement(entry, change)
            need(change["action"] == allowed.action, "another action")
            check_moved(index, consumed, created, allowed)
            # Lots of this entry are there as an earlier event created them, or as it completed them itself.
            need([place for place, lot in consumed if lot["entry"] == index
                  and not any(lot in other["created"] for other in before)] == list(allowed.completed),
                 "not there to be spent")
            for place, lot in consumed:
                last = next((other["created"] for other in reversed(before) if any(
                    left["range"] and common(tuple(left["range"].values()), place)
                    for left in other["created"])), [lot])
                need(lot in last, "not as an earlier event left it")
            self.moved[index, len(before)] = consumed, created
        return self.moved[index, len(before)]

    def movement(self, entry, change):
        """What an event of an entry may do."""
        index, account, name = entry["index"], entry["body"]["account"], entry["actions"][0]
        body = entry["body"][name]
        if name == "approve_authority_change":
            self.explaining.add(body["change"])
        if name in ("open_sale", "settle_sale", "approve_authority_change"):
            return sale_movement(entry, change, self.by_index)
        if name == "recall":
            self.explaining.add(body["recall"])
            return replacement(entry, self.by_index)
        if name == "offer":
            need(body["range"], "no range")
            before = {lot["status"] for lot in change["consumed"]}
            need(before in ({ACTIVE}, {LOCKED}), "not to be offered")
            return Movement(4, ranges([body["range"]]), account, before, LISTED)
        if name == "request_certificates":
            return Movement(7, [eacs(body)], account, {ACTIVE}, LOCKED)
        need(name != "anchor_certificates" or body["refused"], "certificates that were issued")
        if name in ("anchor_certificates", "anchor_retirement") and change["action"] == 11:
            return ended_sale(entry, change, eacs(body), self.by_index)
        if name == "anchor_certificates":
            return Movement(8, [eacs(body)], None, {LOCKED}, ACTIVE)
        if name == "anchor_retirement" and change["action"] == 3:
            run, parts = eacs(body), created_as(change, RETIRED, index)
            need(all(common(run, part) == part for part in parts), "more than the registry retired")
            return Movement(3, parts, None, {LOCKED}, RETIRED)
        if name in ("withdraw_offer", "reduce_offer", "buy", "anchor_retirement"):
            return self.of_offer(entry, change)
        return movement(entry, {ACTIVE, LOCKED} if self.version >= 4 else {ACTIVE})

    def of_offer(self, entry, change):
        """What may be done to lots that are on offer."""
        index, account, name = entry["index"], entry["body"]["account"], entry["actions"][0]
        places = ranges([lot["range"] for lot in change["consumed"] if lot["range"]])
        offers = {lot["entry"] for lot in change["consumed"]}
        offer = self.by_index.get(min(offers))
        need(len(offers) == 1 and offer and offer["index"] < index and offer["actions"] == ["offer"], "not on offer")
        terms, listed = offer["body"]["offer"], event(offer, "lots_moved")
        need(terms["range"] and listed, "an offer of nothing")
        held = ranges([terms["range"]])[0]
        need(all(common(held, place) == place for place in places), "more than was offered")
        before = {lot["status"] for lot in listed["consumed"]}
        need(len(before) == 1, "an offer of several kinds")
        seller, after = offer["body"]["account"], before.pop()
        unit = 1000 if after == LOCKED else 1
        if name == "buy":
            asked, sold = entry["body"]["buy"], event(entry, "sold")
            need(sold and sold["range"] and asked["offer"] == sold["offer"] == offer["index"]
                 and (sold["seller"], sold["buyer"]) == (seller, account), "another sale")
            need(sold["gross"] == asked["units"] * terms["price"]
                 and sold["gross"] + sold["buyer_fee"] <= asked["at_most"], "another price")
            place = ranges([sold["range"]])
            need(place[0][3] - place[0][2] + 1 == asked["units"] * unit, "another number")
            return Movement(6, place, seller, {LISTED}, after, account)
        need(name == "anchor_retirement" or (entry["body"][name]["offer"], account) == (offer["index"], seller),
             "another's offer")
        left = joined(ranges([lot["range"] for lot in change["created"] if lot["range"] and lot["entry"] == index]))
        need(len(left) == 1, "more than one range")
        need(name != "reduce_offer" or left[0][3] - left[0][2] + 1 == entry["body"][name]["units"] * unit,
             "another number")
        return Movement(5, left, seller, {LISTED}, after)

    def issued(self, entry):
        """What an issue of verified energy appended, by series."""
        told = event(entry, "energy_issued")
        need(entry["actions"] == ["issue"] and not event(entry, "energy_placed")
             and told["verification"] == entry["body"]["issue"]["verification"], "another action")
        last = None
        for place in told["filled"]:
            begin = place["project"], place["vintage"], place["offset"]
            end = place["offset"] + place["length"]
            need(place["length"] and end < 2**64, "no energy")
            need(last is None or begin[:2] > last[:2] or begin[:2] == last[:2] and begin[2] >= last[2],
                 "places that do not ascend")
            last = (*begin[:2], end)
        check_runs(told["vintages"], entry)
        check_runs(told["skipped"], entry)
        if told["places"]:
            listed = joined(sorted(map(span_of, told["places"])))
            need(all(place["length"] for place in told["places"]) and listed == energy_issued(told)
                 and not any(map(common, listed, listed[1:])), "other places than it filled and issued")

        def is_owned(issue):
            project = self.attested(issue["project"])
            return project and not issue["reservation"] and issue["owner"] == project["owner"]

        return appended(told["issues"], is_owned)

    def registrars(self, programme, entry):
        """Who spoke for a programme's registry at an entry."""
        return numbers(self.programme_at(programme, entry)["registrars"])

    def programme_at(self, programme, entry):
        times = [time for number, time in (
            (int.from_bytes(key[1:9], "big"), int.from_bytes(key[9:], "big"))
            for key in self.state if key[0] == PROGRAMME) if number == programme and time <= entry["receipt"]["time"]]
        need(times, "a programme that is missing")
        return self.verified_leaf(PROGRAMME, programme, max(times))

    def check_certificates(self):
        """What a registry has issued and retired is what its registrars said."""
        self.certificates, self.retirements = [], []
        for (project, vintage, first), leaf in self.leaves_of(CERTIFICATE):
            run, entry = self.run_of(project, vintage, first, leaf)
            registrars = self.registrars(leaf["programme"], entry)
            asked, told = entry["body"]["request_certificates"], entry["body"]["anchor_certificates"]
            if leaf["issued"]:
                same = told and not told["refused"] and entry["body"]["account"] in registrars \
                    and (told["project"], told["vintage"], told["first"]) == (project, vintage, first) \
                    and all(told[name] == leaf[name] for name in ("last", "block", "number", "issued", "document"))
            else:
                same = asked and asked["programme"] == leaf["programme"] and common(eacs(asked), run) == run
            need(same, "another certificate")
            self.certificates.append((run, leaf))
        for (project, vintage, first), leaf in self.leaves_of(RETIREMENT):
            run, entry = self.run_of(project, vintage, first, leaf)
            told = entry["body"]["anchor_retirement"]
            need(told and (told["project"], told["vintage"], told["first"]) == (project, vintage, first)
                 and all(told[name] == leaf[name] for name in ("last", "id", "retired", "document")),
                 "another retirement")
            programmes = {other["programme"] for place, other in self.certificates if common(place, run)}
            need(programmes and all(entry["body"]["account"] in self.registrars(programme, entry)
                                    for programme in programmes), "retired by a stranger")
            self.retirements.append((run, leaf))
        for lot in self.lots:
            parts = [common(lot["range"], place) for place in self.ranges if lot["status"] == LOCKED]
            need(not any(part and missing(part, [run for run, _ in self.certificates]) for part in parts),
                 "locked without a certificate")

    def run_of(self, project, vintage, first, leaf):
        """A leaf's run of EACs, which meets the ranges, and its entry."""
        run, entry = eacs({**leaf, "first": first}, project, vintage), self.by_index.get(leaf["entry"])
        need(any(common(run, place) for place in self.ranges), "a certificate of no use")
        need(entry, f"entry {leaf['entry']} is missing")
        self.explaining.add(leaf["entry"])
        return run, entry

    # ---- Energy

    def check_issued(self, entry, read):
        """A read of an issue is there in whole years' parts, and stands."""
        told = event(entry, "energy_issued")
        need(any((start, end) == (read["start"], read["end"]) and read["length"] <= share
                 for start, end, share in parts_of(read)), "not what was measured")
        leaf = self.verification_behind(entry)
        need(not run_with(read["row"], told["skipped"])
             and not int.from_bytes(leaf["corrected_rows"], "little") >> read["row"] & 1, "a row that was corrected")
        need(is_within(energy_of(read), [span_of(place, leaf["project"]) for place in leaf["standing"]]),
             "energy that does not stand")

    def verification_behind(self, entry):
        """The leaf of the verification whose latest issue an entry is."""
        body = entry["body"]
        leaf = self.verification(body["issue"]["verification"])
        need(self.attested(leaf["project"]) and leaf["issued_at"] == entry["index"] + 1
             and (leaf["reads_root"], leaf["count"]) == (body["reads_root"], body["reads_count"]),
             "another verification")
        return leaf

    def standing_energy(self):
        """For a file without readings: the ranges' energy that its verifications stand for, with their issues."""
        for (number,), leaf in self.leaves_of(VERIFICATION):
            entry = self.by_index.get(leaf["issued_at"] - 1)
            told = entry and event(entry, "energy_issued")
            need(told and told["verification"] == number, "evidence that was not issued")
            self.issued(entry)
            self.verification_behind(entry)
            self.explaining.add(entry["index"])
            spans = [span for span in (span_of(place, leaf["project"]) for place in leaf["standing"])
                     if span[3] + 1 < 2**64 and self.meets_ranges(span)]
            need(spans and all(is_within(span, energy_issued(told)) for span in spans), "evidence of other energy")
            yield from ((span, entry) for span in spans)

    def meets_ranges(self, span):
        return span[2] <= span[3] and bool(meeting(touched(span), self.ranges))

    def verification(self, number):
        """A verification that stands, by who submitted and who attested it."""
        if number in self.verified:
            return self.verified[number][0]
        leaf, submitted = self.verified_leaf(VERIFICATION, number), self.by_index.get(number)
        need(leaf and not leaf["corrected_by"], "a verification that does not stand")
        need(submitted and submitted["actions"] == ["submit_evidence"]
             and submitted["body"]["account"] == leaf["account"], "another's evidence")
        self.explaining.add(number)
        attestors = []
        for attestation in leaf["attestations"]:
            if attestation["revoked_at"]:
                continue
            account, entry = attestation["account"], self.by_index.get(attestation["entry"])
            need(entry and entry["actions"] == ["attest"] and entry["body"]["account"] == account != leaf["account"]
                 and {"verification": number, "reads_root": leaf["reads_root"]} in entry["body"]["attest"]["items"],
                 "an attestation that is none")
            self.explaining.add(entry["index"])
            holder = self.leaf(bytes([2]) + u64(account), ACCOUNT)
            listed = self.verified_leaf(ATTESTOR, account)
            need(holder and listed, "an attestor who is missing")
            attestors.append((account, holder, listed))
        need(is_quorum(holder for _, holder, _ in attestors), "no auditor and operator")
        self.verified[number] = leaf, attestors
        return leaf

    @property
    def has_history(self):
        return self.depth in ("readings", "issuance")

    @property
    def has_energy(self):
        return self.has_history or self.depth == "origins"

    def check_holes(self, backed):
        """The energy of attested ranges that needs no read: what is frozen, and what was given up."""
        self.frozen, self.unlocated, sums = [], {}, collections.Counter()
        backed = joined(backed)
        for (project, vintage, offset), leaf in self.leaves_of(FROZEN):
            entry = self.by_index.get(leaf["entry"])
            place = project, vintage, offset, offset + leaf["length"] - 1
            need(leaf["length"] and offset + leaf["length"] < 2**64, "no hole")
            need(self.attested(project), "a hole in energy that needs no evidence")
            need(self.depth != "totals", "a hole in a file of totals")
            sums[project, vintage] += leaf["length"]
            if not self.meets_ranges(place):
                need(self.depth == "holdings" and any(one[:2] == place[:2] for one in self.ranges), "a hole elsewhere")
                continue
            need(not any(common(place, span) for span in backed), "frozen and standing")
            # An entry that takes back several attestations tells of each verification by itself.
            told = [one["energy_frozen"] for one in entry["receipt"]["events"]] if entry else []
            need(any((one["project"], one["vintage"]) == (project, vintage)
                     for frozen in told if frozen for one in frozen["intervals"]), "frozen by nobody")
            self.explaining.add(leaf["entry"])
            self.frozen.append((place, entry))
        for series in sorted({one[:2] for one in self.ranges if not self.has_energy and self.attested(one[0])}):
            total = (self.verified_leaf(SERIES, *series) or {}).get("frozen_watt_hours")
            if self.depth == "totals" and total:
                self.unlocated[series] = total
            else:
                need(total == sums[series], "a hole that was left out")
        given_up = [watt_hours(lot["range"]) for lot in self.lots if lot["status"] == RETIRED
                    and lot["entry"] in self.by_index and is_given_up(self.by_index[lot["entry"]])]
        return [place for place, _ in self.frozen] + given_up

    def claims(self, placed):
        """The reads, of which the pieces of one row of verified energy are one."""
        found = {}
        for place, read in enumerate(placed):
            is_piece = self.attested(read["series"][0])
            found.setdefault((read["entry"], read["row"], read["start"]) if is_piece else place, read)
        return found.values()

    # ---- Report

    def findings(self):
        """What the file tells of verified energy, a line each."""
        for number, (_, attestors) in sorted(self.verified.items()):
            names = (f"{shown(holder['legal_name'])} (A{account}"
                     + (f", banned by entry {listed['banned_at'] - 1}" if listed["banned_at"] else "") + ")"
                     for account, holder, listed in attestors)
            yield f"Verified by {' and '.join(names)}: the readings of entry {number}"
        for (project, vintage, first, last), entry in self.frozen:
            yield (f"Frozen since {moment(entry['receipt']['time'])} by entry {entry['index']}: "
                   + span("DREC", project, vintage, first // 1000 + 1, last // 1000 + 1))
        for run, leaf in self.certificates:
            numbered = span("", leaf["number"], leaf["number"] + (run[3] - run[2]) // 1000)
            yield f"{eacs_of(run)}: " + (
                f"number {numbered} of {shown(leaf['block'])}, issued {moment(leaf['issued'])}" if leaf["issued"]
                else "requested from the registry")
        for run, leaf in self.retirements:
            yield f"{eacs_of(run)}: retired by the registry {moment(leaf['retired'])} as {shown(leaf['id'])}"


def shown(text):
    """A text of the file as a terminal may have it."""
    return "".join(letter if letter.isprintable() else "\ufffd" for letter in text)


def moment(seconds):
    """A time in UTC; beyond the year 9999 as it is."""
    return f"{EPOCH + datetime.timedelta(seconds=seconds)}Z" if seconds <= LAST_SECOND else f"at {seconds} s"


def span(name, *numbers):
    *series, first, last = numbers
    return name + "-".join(map(str, [*series, first])) + (f"..{last}" if last > first else "")


def eacs_of(run):
    return span("EAC", *run[:2], run[2] // 1000 + 1, run[3] // 1000)


def energy_of(read):
    return (*read["series"], read["offset"], read["end_offset"] - 1)


def is_within(span, spans):
    return any(common(span, one) == span for one in spans)


def energy_issued(told):
    """All energy that an issue filled or appended, ascending."""
    return joined(sorted(map(span_of, told["filled"] + told["issues"])))


def is_quorum(accounts):
    kinds = {account["kind"] for account in accounts}
    return AUDITOR in kinds and bool(kinds & OPERATORS)


def is_given_up(entry):
    """Whether a holder retired D-RECs as a correction."""
    return (entry["body"]["retire"] or {}).get("reason") == CORRECTION
