"""The standing of a proof's D-RECs, for the verifier in Python: a verdict and notes for each part of the ranges."""

import collections
import itertools

from proof_axes import common, event, missing, owner_named_by, span_of, touched, withdraws
from proof_verified import RETIRED, is_given_up, is_quorum, shown, span, watt_hours

# In order of precedence: a D-REC gets the first verdict that applies.
FAULTS = ["withdrawn", "frozen", "doubted"]
USES = ["redeemed", "retired", "requested", "offered", "available"]
NOTES = ["estimated", "restored", "corrected", "replaced", "registryNumber", "recallOpen", "recalled", "recallReplaced"]
USE_OF_STATUS = {2: "offered", 4: "redeemed", 5: "retired"}
PAYMENT_EVENT = 5
LIMITS = {
    "readings": [],
    "origins": ["This file shows no earlier owners."],
    "issuance": ["This file stops at the entries that issued the energy. It shows no readings, devices or dates of "
                 "generation; proofs of smaller ranges do."],
    "holdings": ["This file shows only the present state. It shows no readings, earlier owners, attestors, or "
                 "registry numbers of redeemed D-RECs; proofs of smaller ranges do."]}
LIMITS["totals"] = LIMITS["holdings"]
# From the weakest to the strongest, and by the number that a project's leaf states.
GRADES = ["declared", "reviewed", "signed", "attested"]
STATED_GRADES = {0: "declared", 2: "reviewed", 3: "signed"}


def grade_of(leaf):
    """A pool without a leaf is declared."""
    if leaf is None:
        return "declared"
    return "attested" if leaf["kind"] == 3 else STATED_GRADES[leaf["grade"]]


class Standing:
    """Of a proof whose energy was checked."""

    def is_withdrawn(self, lot):
        entry = self.by_index.get(lot["entry"])
        return lot["status"] == RETIRED and (withdraws(entry) or is_given_up(entry))

    def facts(self):
        """Pairs of a verdict or a note and the D-RECs that it applies to."""
        for lot in self.lots:
            yield USE_OF_STATUS.get(lot["status"], "available"), lot["range"]
            if self.is_withdrawn(lot):
                yield "withdrawn", lot["range"]
        yield from self.marks
        yield from (("frozen", touched(place)) for place, _ in self.frozen)
        yield from (("doubted", wanted) for wanted in self.ranges if wanted[:2] in self.unlocated)
        yield from (("registryNumber" if leaf["issued"] else "requested", run) for run, leaf in self.certificates)
        yield from ((kind, place) for place, kind, _ in self.refills())
        for energy, entry in self.backed:
            if entry["actions"] == ["issue"]:
                number = entry["body"]["issue"]["verification"]
                if not is_quorum(holder for _, holder, listed in self.verified[number][1] if not listed["banned_at"]):
                    yield "doubted", touched(energy)
            if self.is_from_payments(entry):
                yield "estimated", touched(energy)

    def is_from_payments(self, mint):
        issue = mint["body"]["issue"]
        if owner_named_by(mint):
            mint = self.by_index[mint["body"]["mint"]["evidence"]]
        return (self.by_index[issue["verification"]] if issue else mint)["body"]["channel"] == PAYMENT_EVENT

    def refills(self):
        """Energy that lies where an earlier issue's had been frozen: its D-RECs, its kind and its entry."""
        runs = []
        for energy, entry in self.backed:
            if runs and runs[-1][1] is entry and (*runs[-1][0][:2], runs[-1][0][3] + 1) == energy[:3]:
                energy = (*runs.pop()[0][:3], energy[3])
            runs.append((energy, entry))
        first_issues = [(span_of(issue), told["verification"]) for entry in self.entries
                        for told in [event(entry, "energy_issued")] if told for issue in told["issues"]]
        near = zip(self.ranges, self.by_range(runs, lambda run: touched(run[0])))
        for wanted, (energy, entry) in ((wanted, run) for wanted, found in near for run in found):
            told, inside = event(entry, "energy_issued"), common(energy, watt_hours(wanted))
            for place in told["filled"] if told and inside else ():
                piece = common(span_of(place), inside)
                if piece:
                    known = [(common(piece, issue), number) for issue, number in first_issues if common(piece, issue)]
                    unknown = [(rest, None) for rest in missing(piece, [part for part, _ in known])]
                    for part, first in sorted(known + unknown, key=lambda one: one[0]):
                        yield touched(part), self.kind_of_refill(told["verification"], first), entry["index"]

    def kind_of_refill(self, number, first):
        """`first` is the verification that first placed energy there, if the file has its issue."""
        leaf = self.verified[number][0]
        if first == number:
            return "restored"
        if leaf["corrects"]:
            return "corrected"
        was_revoked = any(attestation["revoked_at"] for attestation in leaf["attestations"])
        return "restored" if first is None and was_revoked else "replaced"

    def parts(self):
        """The ranges in parts of which neighbours differ, as (range, verdict, use, notes)."""
        for wanted, facts in zip(self.ranges, self.by_range(self.facts(), lambda fact: fact[1])):
            changes, found, counts = collections.defaultdict(collections.Counter), [], collections.Counter()
            for word, place in facts:
                if shared := common(place, wanted):
                    changes[shared[2]][word] += 1
                    changes[shared[3] + 1][word] -= 1
            for first, end in itertools.pairwise(sorted(changes)):
                counts.update(changes[first])
                words = [next(filter(counts.get, FAULTS + USES)), next(filter(counts.get, USES)),
                         list(filter(counts.get, NOTES))]
                if found and found[-1][1:] == words:
                    first = found.pop()[0][2]
                found.append([(*wanted[:2], first, end - 1), *words])
            yield from found

    def warnings(self):
        for (place, verdict, *_), (run, leaf) in itertools.product(self.parts(), self.certificates):
            if verdict == "withdrawn" and leaf["issued"] and (shared := common(place, run)):
                first, last = ((leaf["number"] + (serial - run[2]) // 1000) % 2**64 for serial in shared[2:])
                numbers = f"number {first} still stands" if first == last else f"numbers {first} to {last} still stand"
                yield f"{span('DREC', *shared)}: withdrawn, but registry {numbers}."

    def summary(self):
        """The members of `drec verify --json`'s statement that say what the D-RECs are worth."""
        parts = list(self.parts())
        worst = min((verdict for _, verdict, *_ in parts), key=(FAULTS + USES).index, default=None)
        return {
            "depth": self.depth,
            "projects": [{"id": f"P{number}", "country": leaf["country"], "attested": leaf["kind"] == 3,
                          "grade": grade_of(leaf)} for number, leaf in self.projects.items()],
            "grade": min((grade_of(self.projects.get(project)) for project, *_ in self.ranges),
                         key=GRADES.index, default=None),
            "standing": worst,
            "standingParts": [{"range": span("DREC", *place), "kilowattHours": place[3] - place[2] + 1,
                               "standing": verdict, "use": use, "notes": notes}
                              for place, verdict, use, notes in parts],
            "refills": [{"range": span("DREC", *place), "kind": kind, "entry": index}
                        for place, kind, index in self.refills()],
            "warnings": list(self.warnings()),
            "limits": list(self.limits())}

    def fault(self):
        """The sentence that must follow the verdict if energy is withdrawn, frozen or doubted."""
        counts = collections.Counter()
        for place, verdict, _, notes in self.parts():
            is_recalled = verdict == "frozen" and {"recalled", "recallOpen"} & set(notes)
            counts["recalled" if is_recalled else verdict] += place[3] - place[2] + 1
        kinds = list(filter(counts.get, ["withdrawn", "recalled", "frozen", "doubted"]))
        if not kinds:
            return ""
        if len(kinds) > 1:
            *others, last = (f"{counts[kind]} kWh {kind}" for kind in kinds)
            return f" But its {counts.total()} kWh include {', '.join(others)} and {last}."
        count = counts[kinds[0]]
        verdict = "frozen" if kinds == ["recalled"] else kinds[0]
        return f" But {count} of {counts.total()} kWh {'is' if count == 1 else 'are'} {verdict}."

    def limits(self):
        if self.kind in ("device", "devices"):
            yield "A proof of a device omits its reviews and suspensions, and those of its owner."
        if not self.ranges:
            return
        for (project, vintage), total in self.unlocated.items():
            yield (f"{total} Wh of DREC{project}-{vintage} are frozen, and this file does not show where. "
                   "So it counts these D-RECs as doubted; the node and smaller proofs can tell.")
        yield from LIMITS[self.depth]
        yield "A proof of D-RECs omits reviews and suspensions of accounts and devices."
        yield "A proof cannot show that no other range has the same energy."

    def standing_lines(self):
        summary = self.summary()
        for project in summary["projects"]:
            yield f"{project['id']} is in {shown(project['country'])}"
        if summary["grade"]:
            yield f"Grade: {summary['grade']}"
        for part in summary["standingParts"]:
            yield f"{part['range']}: " + ", ".join([part["standing"], *part["notes"]])
        for refill in summary["refills"]:
            yield f"{refill['range']}: was frozen, {refill['kind']} by entry {refill['entry']}"
        yield from summary["warnings"] + summary["limits"]
