/* Safety over more views, with the votes of a run sorted by view.
 *
 * No guard needs a vote of a later view, so the sorted run has the same certificates. The loss of
 * disks cuts across the views: in each, the votes from before it come first, and then the others.
 * So `isLost` turns false again for a view that could be entered before the loss.
 */

#include "asynchrony.pml"

byte openEpoch;
byte openView = 1;
bool viewEndedEarly, epochEndedEarly;    /* before the loss */
hidden int node, block, kept;

#define OPEN_BLOCK BLOCK(openEpoch, openView, 0)
#define MAY_CLOSE (isLost || LOSERS == 0)

/* A restored node resumes by the views up to the open one: later ones could only restrict it. */
inline passTheLoss() {
    viewEndedEarly = HAS(ended[openEpoch], openView);
    epochEndedEarly = epochEndedEarly ||
        (EXISTS(openEpoch, openView, FINALIZE(0)) && isBoundary[OPEN_BLOCK]);
    loseDisks();
    resumeAll()
}

inline resumeAll() {
    for (node : KEYS .. NODES - 1) {
        signsAbove[node] = (signsAbove[node] > 0 -> SILENT : 0);
        if
        :: IS_HONEST_NODE(node) && MAY_RESUME(node, LOWEST_RESUMPTION(node)) ->
            resume(node, LOWEST_RESUMPTION(node))
        :: else
        fi
    }
    skip
}

inline dropVotes() {
    for (node : 0 .. NODES - 1) {
        forgetVotes(node)
    }
    for (i : 0 .. STATEMENTS - 1) {
        SENT(openEpoch, openView, i) = 0
    }
    skip
}

/* Drops the certificates below a view, and the blocks that no remaining notarization names. */
inline dropHistory(below) {
    for (i : 0 .. STATEMENTS - 1) {
        CERTIFIED(openEpoch, i) = CERTIFIED(openEpoch, i) & ~(BIT(below) - 1)
    }
    kept = 0;
    for (block : BLOCK(openEpoch, 1, 0) .. OPEN_BLOCK + 1) {
        if
        :: EXISTS(openEpoch, VIEW_OF(block), NOTARIZE(VARIANT(block))) ->
            kept = kept | BIT(block) | BIT(content[block])
        :: else
        fi
    }
    for (block : 1 .. BLOCKS - 1) {
        if
        :: !HAS(kept, block) ->
            parent[block] = 0;
            content[block] = 0;
            isBoundary[block] = false
        :: else
        fi
    }
    skip
}

/* Later views are compared only with the tip. Dropping ancestors can cause an alarm, not hide one. */
inline shortenAncestry(b) {
    if
    :: b == tip || content[b] != b -> parent[b] = 0
    :: else -> parent[b] = (parent[b] > tip -> parent[parent[b]] : parent[b])
    fi
}

/* C2 lets no later block reach below a view without a nullification. */
inline closeView() {
    dropVotes();
    shortenAncestry(OPEN_BLOCK);
    j = (EXISTS(openEpoch, openView, NULLIFY) -> 0 : openView);
    dropHistory(j);
    openView++;
    isLost = (isLost && !viewEndedEarly);
    viewEndedEarly = false
}

/* The boundary must be the last final block of its epoch. It becomes block 0 of the next. */
inline closeEpoch() {
    agreement = (tip == base[openEpoch + 1]);
    assert(agreement);
    dropVotes();
    for (node : 0 .. NODES - 1) {
        cross(node)
    }
    dropHistory(VIEWS + 1);
    ended[openEpoch] = 0;
    proven[openEpoch] = SILENT;
    openEpoch++;
    openView = 1;
    base[openEpoch] = 0;
    tip = 0;
    resumeAll();
    isLost = (isLost && !epochEndedEarly);
    viewEndedEarly = false;
    epochEndedEarly = false
}

proctype Voter(byte n) {
end:
    do
    :: atomic { anyVote(n, openEpoch, openView) }
    :: d_step { RUNS(n) && view[n] >= openView -> crash(n) }
    od
}

init {
    byte n;
    atomic {
        d_step { silenceRestoredNodes() };
        for (n : 0 .. NODES - 1) {
            if
            :: IS_HONEST_NODE(n) -> run Voter(n)
            :: else
            fi
        }
    }
end:
    do
    :: d_step { !MAY_CLOSE -> passTheLoss() }
    :: d_step { MAY_CLOSE && openView < VIEWS && HAS(ended[openEpoch], openView) -> closeView() }
    :: d_step { MAY_CLOSE && MAY_CROSS(0) -> closeEpoch() }
    od
}
