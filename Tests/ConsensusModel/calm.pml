/* Liveness. In the first STORMY views timers end at any time, nodes crash and disks are lost.
 * Later views are calm: a timer ends only when no honest node has anything else to do.
 * There is always work (C9), and a certificate that one node has reaches all (C4, C5, C12).
 *
 * Votes and views are finite, so every run with finitely many crashes comes to rest. The property
 * is that none does so before a calm view of the last epoch has a finalization.
 */

/* At most one block of a view is notarized. A vote for another is as good as no vote. */
#define WIDTH 1

/* Nobody can count on a liar's vote, so it is a step like any other. */
#define SIGN_ALL 0

/* C4: views that were given up are certified too. */
#define HOLDS(n, e, v, s) \
    (EXISTS(e, v, s) && !(BUG(stopsCertifyingAfterNullify) && VOTED(n, NULLIFIED, v)))

#include "search.pml"

/* How often timers must double until a view is long enough for its messages. */
#ifndef SLOWNESS
#define SLOWNESS 0
#endif

bool isWaiting;               /* the adversary lets the network come to rest */
byte uncounted[VIEWS + 1];    /* the keys that do not count their own nullify vote */
hidden int node, block, past, said, liveness;

#define IS_FINAL (tip >= BLOCK(EPOCHS - 1, (EPOCHS == 1 -> STORMY + 1 : 1), 0))
#define STORM_LASTS ((ended[0] >> STORMY) <= 1 && base[1] == 0)
#define LIAR_LEADS(e, v) HAS(LIARS, LEADER(e, v))

/* A run whose storm ends before the disks are lost belongs to the instance without a loss. */
#define IS_DONE (IS_FINAL || (LOSERS != 0 && !isLost && !STORM_LASTS))

/* C12: an authority alone waits for nobody. */
#define IS_ACTIVE(n) (RUNS(n) && !IS_DONE && !(BUG(waitsForPeers) && KEYS == 1))
#define IS_IN(n, v) (view[n] == (v) && IS_ACTIVE(n))

/* C1: timers double with each view lost beyond the first f. */
#define LOST_VIEWS(n) (SKIPPED(n) | MEMORY(n, NULLIFIED))
#define DOUBLINGS(n, v) \
    (BUG(keepsTimersFixed) -> 0 \
     : MAX(0, COUNT((LOST_VIEWS(n) & BETWEEN(0, v)) >> 1) - FAULTS(epoch[n])))

/* C7, C10: the views that may be given up while messages are still under way. */
#define MAY_HURRY(n, v) \
    ((epoch[n] == 0 && (v) <= STORMY) || LIAR_LEADS(epoch[n], v) \
     || (SLOWNESS > 0 && DOUBLINGS(n, v) < SLOWNESS))

/* C7, D4: a restarted node counts its own nullify vote again. */
#define SEES_END(n, v) \
    ((EXISTS(epoch[n], v, NULLIFY) && uncounted[v] != MEMBERS(0)) \
     || HOLDS(n, epoch[n], v, NOTARIZE(0)) || EXISTS(epoch[n], v, FINALIZE(0)))

/* Further votes for a statement change nothing: it is certified or ruled out, or C13 drops them. */
#define IS_SETTLED(e, v, s) \
    (EXISTS(e, v, s) || (CERTIFIED(e, FINALIZE(0)) >> (v)) != 0 || base[(e) + 1] != 0 \
     || ((s) == FINALIZE(0) && EXISTS(e, v, NULLIFY)))
#define MATTERS(n, v, s) (!IS_SETTLED(epoch[n], v, s))

#define CAN_ENTER(n, v) (MAY_ENTER(n, v) && IS_ACTIVE(n) && HAS_SEAT(n) && SEES_END(n, (v) - 1))
#define CAN_PROPOSE(n, v) \
    (IS_IN(n, v) && LEADER(epoch[n], v) == KEY(n) && MATTERS(n, v, NOTARIZE(0)) && IS_OPEN(n, v, 0))
#define CAN_NOTARIZE(n, v) (IS_IN(n, v) && MATTERS(n, v, NOTARIZE(0)) && MAY_NOTARIZE(n, v, 0))
#define CAN_FINALIZE(n, v) (MAY_FINALIZE(n, v, 0) && IS_ACTIVE(n) && MATTERS(n, v, FINALIZE(0)))
#define CAN_NULLIFY(n, v) (IS_IN(n, v) && MATTERS(n, v, NULLIFY) && MAY_NULLIFY(n, v))

inline dropVotes(e, v, s) {
    SENT(e, v, s) = 0;
    for (node : 0 .. NODES - 1) {
        if
        :: epoch[node] == e ->
            MEMORY(node, KIND(s)) = MEMORY(node, KIND(s)) & ~BIT(v);
            DISK(node, KIND(s)) = MEMORY(node, KIND(s))
        :: else
        fi
    }
    skip
}

/* Merges states that differ only in settled votes. A node may then notarize in a skipped view that
 * it had nullified, but it may as well leave that view: runs are added, and none is lost.
 * A search for a standstill keeps all votes, so that its counterexample obeys C8.
 */
inline settle(e) {
    WITNESS("final", IS_FINAL);
    WITNESS("final in the last view", IS_FINAL && VIEW_OF(tip) == VIEWS);
#ifndef STANDSTILL_ONLY
    for (past : 1 .. VIEWS) {
        for (said : 0 .. STATEMENTS - 1) {
            if
            :: SENT(e, past, said) != 0 && IS_SETTLED(e, past, said) -> dropVotes(e, past, said)
            :: else
            fi
        }
    }
#endif
    skip
}

/* C2: the leader takes the highest parent. With two epochs, each block of the first ends it. */
inline lead(n, v) {
    block = BLOCK(epoch[n], v, 0) - 1;
    do
    :: block > base[epoch[n]] && !MAY_BUILD_ON(n, v, block) -> block--
    :: else -> break
    od;
    propose(epoch[n], BLOCK(epoch[n], v, 0), block, epoch[n] + 1 < EPOCHS);
    statement = (MAY_NOTARIZE(n, v, 0) -> NOTARIZE(0) : NULLIFY)
}

/* A lying leader's block need not get votes (C3). Every other vote for a block is a duty. */
#define IS_WILLING(n, v) (!isWaiting || !LIAR_LEADS(epoch[n], v))

proctype Voter(byte n, v) {
    byte statement;
end:
    do
    :: d_step { CAN_ENTER(n, v) -> enter(n, v) }
    :: atomic {
        if
        :: d_step { CAN_PROPOSE(n, v) -> lead(n, v) }
        :: CAN_NOTARIZE(n, v) && IS_WILLING(n, v) -> statement = NOTARIZE(0)
        :: CAN_FINALIZE(n, v) && IS_WILLING(n, v) -> statement = FINALIZE(0)
        :: !isWaiting && CAN_NULLIFY(n, v) && MAY_HURRY(n, v) -> statement = NULLIFY
        :: timeout && CAN_NULLIFY(n, v) -> statement = NULLIFY; isWaiting = false
        fi;
        d_step {
            vote(n, v, statement, false);
            settle(epoch[n]);
            statement = 0
        }
    }
    od
}

inline crashInStorm(n) {
    if
    :: BUG(forgetsOwnNullify) && view[n] <= VIEWS && VOTED(n, NULLIFIED, view[n]) ->
        uncounted[view[n]] = uncounted[view[n]] | BIT(KEY(n))
    :: else
    fi;
    crash(n)
}

/* D5. A liar can withhold its hello. The hellos show the newest view, which is the worst case. */
#define CAN_RESUME(n) (LIARS == 0 && MAY_RESUME(n, LOWEST_RESUMPTION(n)))

proctype Life(byte n) {
end:
    do
    :: d_step { MAY_CROSS(n) && IS_ACTIVE(n) -> cross(n) }
    :: d_step { !isWaiting && STORM_LASTS && IS_ACTIVE(n) -> crashInStorm(n) }
    :: d_step {
        CAN_RESUME(n) && IS_ACTIVE(n) ->
        findHighest(ended[epoch[n]] << 1);
        resume(n, upper + MARGIN)
    }
    od
}

/* A liar's vote matters only if it completes a certificate. As leader it picks any parent. */
#define MAY_LIE (!isWaiting && !IS_DONE)
#define COMPLETES(e, v, s) (MAY_LIE && !IS_SETTLED(e, v, s) && IS_QUORUM(e, SENT(e, v, s) | LIARS))
#define MAY_LEAD(e, v) \
    (MAY_LIE && LIAR_LEADS(e, v) && content[BLOCK(e, v, 0)] == 0 \
     && ((v) == 1 -> (e) == 0 || base[e] != 0 : HAS(ended[e], (v) - 1)))

proctype Liar(byte key, e, v) {
    byte choice;
end:
    do
    :: atomic {
        if
        :: COMPLETES(e, v, NULLIFY) -> choice = NULLIFY
        :: COMPLETES(e, v, NOTARIZE(0)) -> choice = NOTARIZE(0)
        :: COMPLETES(e, v, FINALIZE(0)) -> choice = FINALIZE(0)
        fi;
        d_step {
            printf("epoch %d, view %d: the liar completes statement %d\n", e, v, choice);
            publish(key, e, v, choice);
            settle(e);
            choice = 0
        }
    }
    :: atomic {
        MAY_LEAD(e, v) ->
        select (choice : 0 .. v - 1);
        d_step {
            block = (choice == 0 -> base[e] : BLOCK(e, choice, 0));
            if
            :: choice == 0 || EXISTS(e, choice, NOTARIZE(0)) ->
                propose(e, BLOCK(e, v, 0), block, e + 1 < EPOCHS)
            :: else
            fi;
            choice = 0
        }
    }
    od
}

/* At rest, either a block is final or some timer still runs. */
#define HAS_TIMER(n) (IS_HONEST_NODE(n) && view[n] <= VIEWS && CAN_NULLIFY(n, view[n]))
inline checkRest() {
    liveness = IS_DONE;
    for (node : 0 .. NODES - 1) {
        liveness = (liveness || HAS_TIMER(node))
    }
#ifdef STANDSTILL_ONLY
    /* Reports only a standstill by the view after the storm, not a run that needs more views. */
    liveness = (liveness || !STORM_LASTS || SENT(0, VIEWS, NULLIFY) != 0);
#endif
    assert(liveness)
}

init {
    byte n, v;
    atomic {
        d_step { silenceRestoredNodes() };
        for (n : 0 .. NODES - 1) {
            if
            :: IS_HONEST_NODE(n) ->
                run Life(n);
                for (v : 1 .. VIEWS) {
                    run Voter(n, v)
                }
            :: HAS(LIARS, n) ->
                for (v : 0 .. EPOCHS * VIEWS - 1) {
                    run Liar(n, v / VIEWS, v % VIEWS + 1)
                }
            :: else
            fi
        }
    }
end:
    do
    :: d_step { !isWaiting && !IS_DONE -> isWaiting = true }
    :: d_step { !isWaiting && !isLost && LOSERS != 0 && STORM_LASTS -> loseDisks() }
    :: atomic { timeout -> d_step { checkRest() } }
    od
}
