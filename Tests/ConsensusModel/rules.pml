/* The rules of Consensus.docc: a guard (MAY_...) and an effect for each step of an honest node.
 * The searches take every step whose guard holds. trace.pml asserts the guard of each real step.
 */

#include "mutants.pml"
#include "state.pml"

/* ---- Certificates: C4, C5, C6 ---- */

/* Keys that count as having signed every statement. */
#ifndef SIGN_ALL
#define SIGN_ALL LIARS
#endif

#define FAULTS(e) ((COUNT(MEMBERS(e)) - 1) / 3)
#if BUG(quorumOfTwoThirds)
#define QUORUM(e) (2 * FAULTS(e) + 1)
#elif BUG(believesSignerCount)
#define QUORUM(e) 1
#else
#define QUORUM(e) (COUNT(MEMBERS(e)) - FAULTS(e))
#endif

/* C13: one vote per signer, and only members sign. */
#define ALIASES (BUG(believesSignerIndex) && LIARS != 0)
#define IS_QUORUM(e, keys) (COUNT(((keys) | SIGN_ALL) & MEMBERS(e)) + ALIASES >= QUORUM(e))

/* Leaves upper == lower exactly if one block is the other or its ancestor. */
inline compare(one, other) {
    upper = MAX(one, other);
    lower = one + other - upper;
    do
    :: upper > lower -> upper = parent[upper]
    :: else -> break
    od;
    skip
}

/* C6, and the main property: all blocks that any node could take for final are on one chain. */
hidden byte agreement, oneNotarization, notFinalAndSkipped;
inline finalise(b) {
    compare(content[b], tip);
    agreement = (upper == lower);
    assert(agreement);
    tip = MAX(tip, content[b]);
    if
    :: isBoundary[b] -> base[EPOCH_OF(b) + 1] = content[b]
    :: else
    fi
}

/* The two lemmas of "Why it is safe". Without them a counterexample runs on to the fork. */
inline checkLemmas(e, v) {
#ifndef FORK_ONLY
    j = 0;
    for (i : 0 .. WIDTH - 1) {
        j = j + EXISTS(e, v, NOTARIZE(i));
        notFinalAndSkipped = !(EXISTS(e, v, FINALIZE(i)) && EXISTS(e, v, NULLIFY));
        assert(notFinalAndSkipped)
    }
    oneNotarization = (j <= 1);
    assert(oneNotarization);
#endif
    skip
}

inline publish(key, e, v, s) {
    SENT(e, v, s) = SENT(e, v, s) | BIT(key);
    if
    :: IS_QUORUM(e, SENT(e, v, s)) ->
        CERTIFIED(e, s) = CERTIFIED(e, s) | BIT(v);
        ended[e] = ended[e] | BIT(v);
        checkLemmas(e, v);
        if
        :: KIND(s) == FINALIZED -> finalise(BLOCK(e, v, s - FINALIZE(0)))
        :: else
        fi
    :: else
    fi
}

/* ---- Views: C1 ---- */

/* Forward only, on a certificate of the view before (C4, C5, C6), from anyone (C12). */
#define MAY_ENTER(n, v) ((v) > view[n] && HAS(ended[epoch[n]], (v) - 1))

inline enter(n, v) {
    view[n] = MAX(view[n], v)
}

/* ---- Parents: C2 ---- */

#define HOLDS_BLOCK(n, p) \
    ((p) > 0 && EPOCH_OF(p) == epoch[n] && HOLDS(n, epoch[n], VIEW_OF(p), NOTARIZE(VARIANT(p))))
#define MAY_SKIP(n, from, v) \
    ((from) < (v) && ((BETWEEN(from, v) & ~SKIPPED(n)) == 0 || BUG(skipsWithoutNullification)))
#define MAY_BUILD_ON(n, v, p) \
    ((p) == base[epoch[n]] -> MAY_SKIP(n, 0, v) : HOLDS_BLOCK(n, p) && MAY_SKIP(n, VIEW_OF(p), v))

/* Epochs: only the boundary itself is proposed on a boundary. */
#define MUST_REPEAT(e, p) ((p) != base[e] && isBoundary[p] && !BUG(buildsOnBoundary))
#define CONTENT_ON(e, p, b) (MUST_REPEAT(e, p) -> content[p] : (b))

inline propose(e, b, p, endsEpoch) {
    parent[b] = p;
    content[b] = CONTENT_ON(e, p, b);
    isBoundary[b] = (endsEpoch || MUST_REPEAT(e, p))
}

/* ---- Votes: C3, C4, C7, C8. Notarize and nullify are for the node's current view. ---- */

#define HAS_SEAT(n) HAS(MEMBERS(epoch[n]), KEY(n))
#define MAY_SIGN(n, v) (HAS_SEAT(n) && (v) > signsAbove[n])

#ifdef ANY_PROPOSAL
#define IS_PROPOSED(n, v, k) true
#else
#define IS_PROPOSED(n, v, k) \
    HAS(BIT(KEY(n)) | LIARS | SENT(epoch[n], v, NOTARIZE(k)), LEADER(epoch[n], v))
#endif

/* C3: once, for the leader's proposal. C8: not after nullify. C11 can only withhold the vote. */
#define IS_OPEN(n, v, k) \
    (MAY_SIGN(n, v) && (!VOTED(n, NOTARIZED, v) || BUG(notarizesTwice)) \
     && !VOTED(n, NULLIFIED, v) && IS_PROPOSED(n, v, k))
#define IS_VALID(n, v, b) \
    (content[b] == CONTENT_ON(epoch[n], parent[b], b) && MAY_BUILD_ON(n, v, parent[b]))
#define MAY_NOTARIZE(n, v, k) (IS_OPEN(n, v, k) && IS_VALID(n, v, BLOCK(epoch[n], v, k)))

/* C4: for a notarized block of any view. C8: not after nullify. */
#define MAY_FINALIZE(n, v, k) \
    (HOLDS(n, epoch[n], v, NOTARIZE(k)) && MAY_SIGN(n, v) && !VOTED(n, FINALIZED, v) \
     && (!VOTED(n, NULLIFIED, v) || BUG(finalizesAfterNullify)))

/* D5: a view with forgotten votes is given up only after all who remember, if more than f do. */
#define SURVIVORS(e) (MEMBERS(e) & ~LOSERS)
#define MAY_FOLLOW(n, v) \
    (HAS_SEAT(n) && signsAbove[n] != SILENT && !BUG(waitsForLostVotes) \
     && COUNT(SURVIVORS(epoch[n])) > FAULTS(epoch[n]) \
     && ((SURVIVORS(epoch[n]) & ~(SENT(epoch[n], v, NULLIFY) | SIGN_ALL)) == 0 \
         || BUG(nullifiesWithoutWitnesses)))

/* C7, C10: at any time, which covers every reason. C8: not after finalize. */
#define MAY_NULLIFY(n, v) \
    (!VOTED(n, NULLIFIED, v) && !VOTED(n, FINALIZED, v) && (MAY_SIGN(n, v) || MAY_FOLLOW(n, v)))

#define VIEW_AFTER(v, s) ((v) + (KIND(s) == FINALIZED))

inline sign(n, v, s) {
    MEMORY(n, KIND(s)) = MEMORY(n, KIND(s)) | BIT(v)
}

/* ---- Durability: D1, D4 ---- */

inline store(n, v, s) {
    DISK(n, KIND(s)) = DISK(n, KIND(s)) | BIT(v);
    if
    :: LOSERS != 0 && !isLost && !HAS(LOSERS, KEY(n)) ->
        proven[epoch[n]] = MAX(proven[epoch[n]], VIEW_AFTER(v, s));
        /* This node will never send a hello of the previous epoch again. */
        if
        :: epoch[n] > 0 && HAS(MEMBERS(epoch[n] - 1), KEY(n)) -> proven[epoch[n] - 1] = SILENT
        :: else
        fi
    :: else
    fi
}

/* Leaves the highest view of a set in `upper`, or 1. */
inline findHighest(set) {
    upper = 1;
    do
    :: ((set) >> upper) > 1 -> upper++
    :: else -> break
    od;
    skip
}

#if BUG(resumesFromLastRecord)
#define REPLAYED(set) (set & BIT(upper))
#elif BUG(forgetsVotesOfHighestView)
#define REPLAYED(set) (set & ~BIT(upper))
#else
#define REPLAYED(set) set
#endif

/* D4: only the disk survives a crash. A vote proves that its view was entered. */
inline restart(n) {
    findHighest(DISK(n, NULLIFIED) | DISK(n, NOTARIZED) | DISK(n, FINALIZED));
    for (i : 0 .. 2) {
        MEMORY(n, i) = REPLAYED(DISK(n, i))
    }
    findHighest(MEMORY(n, NULLIFIED) | MEMORY(n, NOTARIZED) | (MEMORY(n, FINALIZED) << 1));
    view[n] = upper
}

inline forgetVotes(n) {
    for (i : 0 .. 2) {
        MEMORY(n, i) = 0;
        DISK(n, i) = 0
    }
    view[n] = 1
}

/* ---- Lost disks: D5, for committees of four ---- */

inline silenceRestoredNodes() {
    for (i : KEYS .. NODES - 1) {
        signsAbove[i] = SILENT
    }
    skip
}

inline loseDisks() {
    printf("the disks of the set %d are lost\n", LOSERS);
    for (j : 0 .. KEYS - 1) {
        if
        :: HAS(LOSERS, j) -> forgetVotes(j)
        :: else
        fi
    }
    isLost = true
}

/* Every survivor sends a hello after the loss. An honest one proves at least what its disk showed
 * then; a liar proves nothing. The node signs above the highest view and two more.
 */
#define MARGIN (BUG(resumesWithoutMargin) -> 0 : 2)
#define LOWEST_RESUMPTION(n) (proven[epoch[n]] + MARGIN)
#define MAY_RESUME(n, v) \
    (signsAbove[n] == SILENT && HAS_SEAT(n) && proven[epoch[n]] != SILENT \
     && COUNT(SURVIVORS(epoch[n])) > FAULTS(epoch[n]) && (v) >= LOWEST_RESUMPTION(n))

inline resume(n, v) {
    signsAbove[n] = v;
    printf("key %d signs above view %d of epoch %d\n", KEY(n), signsAbove[n], epoch[n])
}

/* ---- Epochs ---- */

#define MAY_CROSS(n) (epoch[n] + 1 < EPOCHS && base[epoch[n] + 1] != 0)

/* D5: a boundary within the forgotten views may have been crossed before the loss. */
#define LOSS_OUTLASTS(n) (VIEW_OF(base[epoch[n] + 1]) <= signsAbove[n] && !BUG(forgetsLossAtBoundary))

inline cross(n) {
    signsAbove[n] = (signsAbove[n] == SILENT || LOSS_OUTLASTS(n) -> SILENT : 0);
    forgetVotes(n);
    epoch[n]++
}
