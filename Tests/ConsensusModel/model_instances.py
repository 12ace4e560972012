"""The instances of the model: their bounds, their faults and the result that each must have."""

from dataclasses import dataclass

import model_spin


@dataclass(frozen=True)
class Instance:
    name: str
    model: str
    settings: dict
    violation: str | None = None
    witnesses: tuple[str, ...] = ()
    is_large: bool = False

    def search(self, folder):
        # Counterexamples take less time to find than to optimise for.
        optimisation = 0 if self.violation else 1
        model_spin.build(self.model, self.settings, folder, optimisation)
        return model_spin.search(folder, ["-w23" if self.is_large else "-w20"])

    def complaints(self, result):
        if result.violation != self.violation:
            return [f"expected {self.violation or 'no violation'}, found {result.violation or 'none'}"]
        return [f"never reached: {name}" for name in self.witnesses if name not in result.witnesses]


def mask(keys):
    return sum(1 << key for key in keys)


def network(views, liars=(), losers=(), members=4, successors=None, **more):
    """The founders have the keys from 0. Key 1 leads the first view, key 2 the second."""
    founders = range(members)
    return {
        "VIEWS": views, "LIARS": mask(liars), "LOSERS": mask(losers), "FOUNDERS": mask(founders),
        "SUCCESSORS": mask(successors or founders), "EPOCHS": 2 if successors else 1,
        "KEYS": max(successors or founders) + 1, **more}


def safe(name, model, settings, witnesses=(), is_large=True):
    always = ("final in the last view", "equivocation", "notarized and skipped")
    return Instance(name, model, {**settings, "ANY_PROPOSAL": 1}, None, always + witnesses, is_large)


def live(name, settings, is_large=True):
    return Instance(name, "calm", {"STORMY": 1, **settings}, None, ("final in the last view",), is_large)


def fork(name, settings):
    return Instance(name, "interleaved", {**settings, "FORK_ONLY": 1}, "agreement")


def delay(name, settings):
    return Instance(name, "calm", {"STORMY": 1, **settings}, "liveness")


def stall(name, settings):
    return delay(name, {**settings, "STANDSTILL_ONLY": 1})


def mutant(expect, bug, settings):
    return expect(bug, {**settings, "MUTANT": bug})


# Key 4 replaces key 0, joins the four, or stays out.
REPLACED, GROWN, SAME = range(1, 5), range(5), range(4)
CHANGE = ("repeated boundary final",)
LOSS = ("restored node finalizes",)
PAUSE = (*CHANGE, *LOSS, "restored node votes after a pause")
ALL = (*PAUSE, "restored node crosses freely")

SAFETY = [
    safe("all-faults-small", "by_view", network(4, [1], [2], successors=REPLACED), ALL, is_large=False),
    safe("all-faults", "by_view", network(5, [1], [2], successors=REPLACED), ALL),
    safe("liar-replaced-by-liar", "by_view", network(4, [0, 4], [2], successors=REPLACED), ALL),
    safe("loser-leaves", "by_view", network(4, [1], [0], successors=REPLACED), CHANGE + LOSS),
    safe("loser-joins", "by_view", network(4, [1], [4], successors=REPLACED), PAUSE),
    safe("same-members", "by_view", network(4, [1], [2], successors=SAME), ALL),
    safe("fifth-member", "by_view", network(4, [1], successors=GROWN), CHANGE),
    safe("two-lost-disks", "by_view", network(4, losers=[1, 2]), (*LOSS, "restored node follows")),
    safe("interleaved-small", "interleaved", network(2, [1]), is_large=False),
    safe("interleaved-all-faults", "interleaved", network(1, [1], [2], successors=REPLACED)),
    safe("interleaved-loss", "interleaved", network(2, [1], [2])),
]

TWO_MEMBERS = network(2, members=2)
ALONE = network(2, members=1)
SLOW = network(3, members=2, STORMY=0, SLOWNESS=1)
LIAR_SECOND = network(3, [2])
TWO_LOST = network(6, losers=[1, 2])

LIVENESS = [
    live("calm-all-honest", network(2)),
    live("calm-liar-first", network(2, [1])),
    live("calm-liar-second", LIAR_SECOND, is_large=False),
    live("calm-liar-later", network(2, [3])),
    live("calm-change", network(2, [3], successors=REPLACED)),
    live("calm-lost-disk", network(3, losers=[2])),
    live("calm-two-lost-disks", TWO_LOST),
    live("calm-slow-links", SLOW),
    live("calm-two-members", TWO_MEMBERS),
    live("calm-alone", ALONE),
]

# One fault more than the protocol tolerates.
LIMITS = [
    fork("two-liars", network(1, [1, 2])),
    Instance("liar-and-two-lost-disks", "interleaved", network(1, [1], [2, 3]), "notFinalAndSkipped"),
    stall("silent-liar-and-lost-disk", network(3, [1], [2])),
]

MUTANTS = [
    mutant(fork, "quorumOfTwoThirds", network(1, [1], members=5)),
    mutant(fork, "finalizesAfterNullify", network(2, [1])),
    mutant(fork, "skipsWithoutNullification", network(2, [2])),
    mutant(fork, "resumesFromLastRecord", network(2, [1])),
    mutant(fork, "sendsBeforePersisting", network(1, [1])),
    mutant(fork, "forgetsVotesOfHighestView", network(1, [1])),
    mutant(fork, "believesSignerCount", network(1, [1])),
    mutant(fork, "believesSignerIndex", network(1, [1])),
    mutant(stall, "forgetsOwnNullify", TWO_MEMBERS),
    mutant(stall, "stopsCertifyingAfterNullify", LIAR_SECOND),
    mutant(stall, "waitsForPeers", ALONE),
    mutant(delay, "keepsTimersFixed", SLOW),
    mutant(stall, "waitsForLostVotes", TWO_LOST),
    # The simulator has no mutant for these.
    mutant(fork, "notarizesTwice", network(2, [1])),
    mutant(fork, "resumesWithoutMargin", network(3, [1], [2])),
    mutant(fork, "nullifiesWithoutWitnesses", network(2, [2], [1])),
    mutant(fork, "forgetsLossAtBoundary", network(1, [3], [2], successors=REPLACED)),
    mutant(fork, "buildsOnBoundary", network(2, [1], successors=REPLACED, LATER_VIEWS=1)),
]

# Sorting by view must not hide the bugs that depend on the time of the loss.
SORTED_MUTANTS = [
    Instance(f"{bug}-by-view", "by_view", network(2, [1], [2], successors=REPLACED, MUTANT=bug), "notFinalAndSkipped")
    for bug in ("resumesWithoutMargin", "nullifiesWithoutWitnesses", "forgetsLossAtBoundary")]

# The simulator's other mutants, by their names in Mutant.swift.
INEXPRESSIBLE = {
    "height reused": "blocks have a parent but no height",
    "timestamp checked inside apply": "there are no clocks",
    "root depends on map order": "blocks are not executed",
    "apply error ignored": "blocks are not executed",
    "second queued membership change lost": "the next committee is given, not read from the ledger",
    "passes on before it judges": "there are no transactions",
}

INSTANCES = SAFETY + LIVENESS + LIMITS + MUTANTS + SORTED_MUTANTS
