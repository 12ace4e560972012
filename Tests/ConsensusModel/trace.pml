/* Replays a run of the real machine, which model_traces.py writes to standard input as numbers.
 * Each step must satisfy its guard in rules.pml, and then has its effect from there.
 *
 * This is stricter than the searches in one way: a node holds only the certificates that it was
 * seen to accept, and after a crash only the stored ones.
 */

#define VIEW_SET int
#define LIARS liars
#define LOSERS losers
#define MEMBERS(e) members[e]
#define LEADER(e, v) seats[(e) * KEYS + ((e) + (v)) % COUNT(MEMBERS(e))]
#define ROW(n, e, s) (((n) * EPOCHS + (e)) * STATEMENTS + (s))
#define HOLDS(n, e, v, s) HAS(held[ROW(n, e, s)], v)
#define SKIPPED(n) held[ROW(n, epoch[n], NULLIFY)]

#include "rules.pml"

#define ROWS (NODES * EPOCHS * STATEMENTS)
byte liars, losers, members[EPOCHS], seats[EPOCHS * KEYS], head[NODES];
int held[ROWS], storedCertificates[ROWS], signedVotes[ROWS], storedVotes[ROWS];

/* One line of input: its number, the action, the node, and up to four operands. */
hidden int line, action, who, inEpoch, inView, what, other;

#define ADD(table, n, e, v, s) table[ROW(n, e, s)] = table[ROW(n, e, s)] | BIT(v)
#define IS_IN(table, n, e, v, s) HAS(table[ROW(n, e, s)], v)
#define REQUIRE(name, guard) \
    if \
    :: (guard) \
    :: else -> c_code { printf("rejected: " name " at step %d\n", line); }; assert(false) \
    fi

inline replayVote(n, e, v, s) {
    REQUIRE("epoch", e == epoch[n]);
    if
    :: KIND(s) == NULLIFIED -> REQUIRE("nullify", v == view[n] && MAY_NULLIFY(n, v))
    :: KIND(s) == NOTARIZED -> REQUIRE("notarize", v == view[n] && MAY_NOTARIZE(n, v, s - NOTARIZE(0)))
    :: KIND(s) == FINALIZED -> REQUIRE("finalize", MAY_FINALIZE(n, v, s - FINALIZE(0)))
    fi;
    sign(n, v, s);
    ADD(signedVotes, n, e, v, s)
}

/* A final block is as good a parent as a notarized one (C2). */
#define AS_PARENT(s) (KIND(s) == FINALIZED -> (s) - WIDTH : (s))

/* The next epoch starts on a boundary that the node has written. */
inline replayCrossing(n) {
    REQUIRE("epoch", MAY_CROSS(n) && head[n] == base[epoch[n] + 1]);
    cross(n)
}

/* Stored certificates may take a node further than its votes do, but never less far. */
inline replayStart(n, e, v) {
    if
    :: e > epoch[n] -> replayCrossing(n)
    :: else
    fi;
    restart(n);
    for (i : ROW(n, 0, 0) .. ROW(n + 1, 0, 0) - 1) {
        held[i] = storedCertificates[i];
        signedVotes[i] = storedVotes[i]
    }
    REQUIRE("start", e == epoch[n] && (v == view[n] || MAY_ENTER(n, v)));
    enter(n, v)
}

/* C6: a node writes the chain that leads to the tip, in order. */
inline replayCommit(n, b) {
    compare(b, tip);
    REQUIRE("commit", b <= tip && upper == lower && parent[b] == head[n]);
    head[n] = b;
    ADD(held, n, EPOCH_OF(b), VIEW_OF(b), NOTARIZE(VARIANT(b)));
    ADD(storedCertificates, n, EPOCH_OF(b), VIEW_OF(b), NOTARIZE(VARIANT(b)))
}

inline replay(n, e, v, s) {
    if
    :: action == DO_FAULTS -> liars = what; losers = other
    :: action == DO_SEAT -> members[e] = members[e] | BIT(n); seats[e * KEYS + what] = n
    :: action == DO_BLOCK -> parent[what] = other
    :: action == DO_CONTENT -> content[what] = other
    :: action == DO_BOUNDARY -> isBoundary[what] = true
    :: action == DO_SIGN -> replayVote(n, e, v, s)
    :: action == DO_STORE ->
        REQUIRE("store", IS_IN(signedVotes, n, e, v, s));
        ADD(storedVotes, n, e, v, s);
        store(n, v, s);
        publish(KEY(n), e, v, s)
    :: action == DO_SEND -> REQUIRE("send", IS_IN(storedVotes, n, e, v, s))
    :: action == DO_ACCEPT -> REQUIRE("certificate", EXISTS(e, v, s)); ADD(held, n, e, v, AS_PARENT(s))
    :: action == DO_KEEP ->
        REQUIRE("store", HOLDS(n, e, v, AS_PARENT(s)));
        ADD(storedCertificates, n, e, v, AS_PARENT(s))
    :: action == DO_ENTER && v == 1 -> replayCrossing(n)
    :: action == DO_ENTER && v != 1 -> REQUIRE("enter", MAY_ENTER(n, v)); enter(n, v)
    :: action == DO_START -> replayStart(n, e, v)
    :: action == DO_COMMIT -> replayCommit(n, what)
    :: action == DO_LOSE -> loseDisks()
    :: action == DO_RESUME -> REQUIRE("resume", e == epoch[n] && MAY_RESUME(n, v)); resume(n, v)
    fi
}

init {
    d_step {
        silenceRestoredNodes();
        do
        :: c_code {
                if (scanf("%d %d %d %d %d %d %d", &line, &action, &who, &inEpoch, &inView, &what, &other) != 7)
                    exit(2);
            };
            if
            :: action == DO_END -> break
            :: else -> replay(who, inEpoch, inView, what)
            fi
        od;
        c_code { puts("witness: end of trace"); }
    }
}
