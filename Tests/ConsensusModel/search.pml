/* Shared by all searches: the committees, and a vote as one step. */

/* Both committees are runs of adjacent keys, which start at key 0 or 1. */
#define MEMBERS(e) ((e) == 0 -> FOUNDERS : SUCCESSORS)
#define LEADER(e, v) (1 - HAS(MEMBERS(e), 0) + ((e) + (v)) % COUNT(MEMBERS(e)))
#define SKIPPED(n) CERTIFIED(epoch[n], NULLIFY)

#include "rules.pml"

inline describeVote(n, v, s) {
    printf("epoch %d, view %d: key %d ", epoch[n], v, KEY(n));
    j = (s == NULLIFY -> 0 : BLOCK(epoch[n], v, (s - 1) % WIDTH));
    if
    :: KIND(s) == NULLIFIED -> printf("nullifies\n")
    :: KIND(s) == NOTARIZED -> printf("notarizes block %d on %d\n", content[j], parent[j])
    :: KIND(s) == FINALIZED -> printf("finalizes block %d\n", content[j])
    fi
}

/* D1: durable, then sent. A crash before the sync leaves no trace of the vote, and a crash after
 * it only delays the message. In the opposite order a crash can part the two.
 */
inline vote(n, v, s, crashes) {
    describeVote(n, v, s);
    sign(n, v, s);
    if
    :: crashes && BUG(sendsBeforePersisting)
    :: else -> store(n, v, s)
    fi;
    publish(KEY(n), epoch[n], v, s);
    enter(n, VIEW_AFTER(v, s))
}

inline crash(n) {
    printf("key %d restarts\n", KEY(n));
    restart(n)
}
