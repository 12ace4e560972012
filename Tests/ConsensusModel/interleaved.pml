/* Safety under every interleaving of votes, crashes, the loss of disks and the change of epoch. */

#include "asynchrony.pml"

proctype Voter(byte n, v) {
end:
    do
    :: atomic { anyVote(n, epoch[n], v) }
    od
}

proctype Life(byte n) {
end:
    do
    :: d_step { RUNS(n) && HAS_SEAT(n) -> crash(n) }
    :: d_step { RUNS(n) && MAY_CROSS(n) && HAS(SUCCESSORS, KEY(n)) -> cross(n) }
    :: d_step { RUNS(n) && MAY_RESUME(n, LOWEST_RESUMPTION(n)) -> resume(n, LOWEST_RESUMPTION(n)) }
    od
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
            :: else
            fi
        }
    }
end:
    d_step { LOSERS != 0 -> loseDisks() }
}
