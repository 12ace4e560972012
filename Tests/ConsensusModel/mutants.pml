/* Bugs that an instance can switch on with MUTANT. Each is used beside the rule that it breaks. */

/* Named as in Deviations.swift. */
#define quorumOfTwoThirds 1
#define finalizesAfterNullify 2
#define skipsWithoutNullification 3
#define resumesFromLastRecord 4
#define forgetsOwnNullify 5
#define stopsCertifyingAfterNullify 6
#define sendsBeforePersisting 7
#define forgetsVotesOfHighestView 8
#define believesSignerCount 9
#define believesSignerIndex 10
#define waitsForPeers 11
#define notarizesTwice 12
#define keepsTimersFixed 13
#define waitsForLostVotes 14

/* Only in the model. */
#define resumesWithoutMargin 15
#define nullifiesWithoutWitnesses 16
#define forgetsLossAtBoundary 17
#define buildsOnBoundary 18

#ifndef MUTANT
#define MUTANT 0
#endif
#define BUG(name) (MUTANT == name)
