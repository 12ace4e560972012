/* The votes of an honest node when the adversary controls the network and the timers.
 * C9, C12 and C13 only delay or drop messages and votes, which the adversary may do anyway.
 */

/* A node may receive any certificate that can be made, or never receive it. */
#define HOLDS(n, e, v, s) EXISTS(e, v, s)

#include "search.pml"

/* The choices of one step; 0 between steps. */
byte statement, chosenParent;
bool endsEpoch, crashesInVote;
hidden byte voter;

/* A node enters a view in the same step as its first vote there. */
#define REACHES(n, v) (view[n] == (v) || MAY_ENTER(n, v))

/* An instance may give the second epoch fewer views. */
#ifndef LATER_VIEWS
#define LATER_VIEWS VIEWS
#endif
#define LAST_VIEW(e) ((e) == 0 -> VIEWS : LATER_VIEWS)

/* A vote for a complete certificate is left out: it only restricts its signer. */
#define IS_USEFUL(n, e, v, s) (RUNS(n) && (v) <= LAST_VIEW(e) && !EXISTS(e, v, s))

/* Symmetry: the first block of a view to be notarized is called 0. */
#define STAYS_SECOND(n, e, v) \
    (EXISTS(e, v, NOTARIZE(0)) || !IS_QUORUM(e, SENT(e, v, NOTARIZE(1)) | BIT(KEY(n))))

#define CAN_NOTARIZE(n, e, v, k) \
    (IS_USEFUL(n, e, v, NOTARIZE(k)) && REACHES(n, v) && IS_OPEN(n, v, k))

inline noteWitnesses(n, e, v) {
    WITNESS("final", tip != 0);
    WITNESS("final in the last view", e == EPOCHS - 1 && EXISTS(e, LAST_VIEW(e), FINALIZE(0)));
    WITNESS("equivocation", SENT(e, v, NOTARIZE(0)) && SENT(e, v, NOTARIZE(1)));
    WITNESS("notarized and skipped", EXISTS(e, v, NOTARIZE(0)) && EXISTS(e, v, NULLIFY));
    j = BLOCK(e, v, 0);
    WITNESS("repeated boundary final", EXISTS(e, v, FINALIZE(0)) && content[j] != j);
    WITNESS("restored node finalizes", n >= KEYS && statement == FINALIZE(0) && tip == j);
    WITNESS("restored node follows", n >= KEYS && v <= signsAbove[n]);
    WITNESS("restored node votes after a pause", n >= KEYS && e > 0 && signsAbove[n] > 0);
    WITNESS("restored node crosses freely", n >= KEYS && e > 0 && signsAbove[n] == 0)
}

/* The first notarize vote of a view chooses the parent of both its blocks. */
inline chooseProposal(n, e, v) {
    chosenParent = base[e];
    do
    :: chosenParent + 1 < BLOCK(e, v, 0) -> chosenParent = MAX(chosenParent + 1, BLOCK(e, 1, 0))
    :: MAY_BUILD_ON(n, v, chosenParent) -> break
    :: else -> break
    od;
    if
    :: e + 1 < EPOCHS -> endsEpoch = true
    :: true
    fi
}

inline castChosenVote(e, v) {
    if
    :: KIND(statement) == NOTARIZED && content[BLOCK(e, v, 0)] == 0 &&
       MAY_BUILD_ON(voter, v, chosenParent) ->
        propose(e, BLOCK(e, v, 0), chosenParent, endsEpoch);
        propose(e, BLOCK(e, v, 1), chosenParent, endsEpoch)
    :: else
    fi;
    if
    :: KIND(statement) != NOTARIZED || MAY_NOTARIZE(voter, v, statement - NOTARIZE(0)) ->
        vote(voter, v, statement, crashesInVote);
        noteWitnesses(voter, e, v);
        if
        :: crashesInVote -> crash(voter)
        :: else
        fi
    :: else
    fi;
    statement = 0;
    chosenParent = 0;
    endsEpoch = false;
    crashesInVote = false
}

/* One vote of node n. It blocks if there is none; call it in an atomic sequence. */
inline anyVote(n, e, v) {
    if
    :: IS_USEFUL(n, e, v, NULLIFY) && REACHES(n, v) && MAY_NULLIFY(n, v) -> statement = NULLIFY
    :: CAN_NOTARIZE(n, e, v, 0) -> statement = NOTARIZE(0)
    :: CAN_NOTARIZE(n, e, v, 1) && STAYS_SECOND(n, e, v) -> statement = NOTARIZE(1)
    :: IS_USEFUL(n, e, v, FINALIZE(0)) && MAY_FINALIZE(n, v, 0) -> statement = FINALIZE(0)
    :: IS_USEFUL(n, e, v, FINALIZE(1)) && MAY_FINALIZE(n, v, 1) -> statement = FINALIZE(1)
    fi;
    if
    :: KIND(statement) == NOTARIZED && content[BLOCK(e, v, 0)] == 0 -> chooseProposal(n, e, v)
    :: else
    fi;
#if BUG(sendsBeforePersisting)
    if
    :: crashesInVote = true
    :: true
    fi;
#endif
    d_step {
        voter = n;
        castChosenVote(e, v)
    }
}
