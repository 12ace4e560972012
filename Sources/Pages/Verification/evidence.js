// Who vouches for energy, and where nobody does any more: a part of step 10.
import { U64_LIMIT, isEqual, joined, need, u64 } from "./bytes.js";
import { keysOf, leafOf } from "./entries.js";
import { ACCOUNT, ATTESTOR, FROZEN, VERIFICATION } from "./messages.js";
import { attestedProject, isMint } from "./mints.js";
import { originOf } from "./origins.js";
import { isSameSeries } from "./ranges.js";

const CORRECTION = 4;
const AUDITORS = [8];
// Of meters, and of grids.
const OPERATORS = [9, 10];

/** Energy of attested projects is by issues alone, and all other energy by none. */
export function needIssues(replay, reads) {
  // Each once, however many reads there are.
  const mints = new Map();
  const note = (entry, project) => mints.set(`${entry.index} ${project}`, { entry, project });
  for (const { entry, range } of replay.steps) if (isMint(entry)) note(entry, range.project);
  for (const read of reads) note(replay.entries.get(read.entry), read.project);
  for (const { entry, project } of mints.values()) {
    need((attestedProject(replay, project) !== null) === (entry.action === "issue"),
      `entry #${entry.index}: attested energy can only come from an issuance`);
  }
}

/** The verification that an issue was by, which stands: the same for all reads of the issue. */
export function verificationBehind(replay, entry) {
  const known = replay.verifications.get(entry.index);
  if (known) return known;
  const { state } = replay;
  const id = entry.body.issue.verification;
  const fails = (condition, reason) => need(condition, `verification #${id}: ${reason}`);
  const leaf = leafOf(state, joined(Uint8Array.of(38), u64(id)), VERIFICATION);
  fails(leaf !== null, "its leaf is missing");
  fails(leaf.issuedAt === entry.index + 1n && leaf.correctedBy === 0n
    && isEqual(leaf.readsRoot, entry.body.readsRoot) && leaf.count === entry.body.readsCount,
  `what entry #${entry.index} issued is not valid`);
  const source = originOf(replay, id);
  fails(source.action === "submit_evidence" && source.body.account === leaf.account,
    "another account submitted it");
  const attestors = leaf.attestations.filter(({ revokedAt }) => revokedAt === 0n)
    .map((attestation) => attestorOf(replay, id, leaf, attestation));
  for (const kinds of [AUDITORS, OPERATORS]) {
    fails(attestors.some(({ kind }) => kinds.includes(kind)),
      "an auditor or an operator is missing");
  }
  const verification = { id, leaf, issue: entry, source, attestors };
  replay.verifications.set(entry.index, verification);
  return verification;
}

/** An account that vouches for readings, by its own word. */
function attestorOf(replay, id, leaf, { account, entry: index }) {
  const { state } = replay;
  const entry = originOf(replay, index);
  const items = entry.body.attest?.items ?? [];
  need(account !== leaf.account && entry.body.account === account && items.some(
    (item) => item.verification === id && isEqual(item.readsRoot, leaf.readsRoot)),
  `entry #${index}: A${account} did not attest verification #${id}`);
  const value = leafOf(state, joined(Uint8Array.of(2), u64(account)), ACCOUNT);
  const listed = leafOf(state, joined(Uint8Array.of(37), u64(account)), ATTESTOR);
  need(value !== null && listed !== null, `no leaf of attestor A${account}`);
  const { kind, legalName } = value;
  return { account, entry, kind, legalName, bannedAt: listed.bannedAt };
}

/** A placement of an issue lies in what stands of its verification. */
export function needStanding(replay, entry, read) {
  const { id, leaf } = verificationBehind(replay, entry);
  need(leaf.project === read.project && leaf.standing.some(({ vintage, offset, length }) =>
    BigInt(vintage) === read.vintage && offset <= read.offset
      && read.endOffset <= offset + length),
  `verification #${id} does not cover the energy from ${read.offset} Wh on`);
}

/** The holes in attested series: energy that nobody vouches for any more. */
export function holesOf(replay, placed) {
  return keysOf(replay.state, "frozen").map(({ key, ids: [project, vintage, offset] }) => {
    const { length, entry: index } = leafOf(replay.state, key, FROZEN);
    const hole = { project, vintage, offset, end: offset + length, entry: originOf(replay, index) };
    const meets = (start, end) => start < hole.end && offset < end;
    need(length > 0n && hole.end < U64_LIMIT
      && replay.ranges.some((range) => isSameSeries(range, hole)
        && meets(1000n * (range.first - 1n), 1000n * range.last))
      && attestedProject(replay, project) !== null
      && !placed.some((read) => isSameSeries(read, hole) && meets(read.offset, read.endOffset)),
    `no energy is frozen from ${offset} Wh on`);
    need(hole.entry.receipt.events.some(({ energyFrozen }) => energyFrozen?.intervals.some(
      (interval) => isSameSeries({ ...interval, vintage: BigInt(interval.vintage) }, hole))),
    `entry #${index} froze no energy of this series`);
    return hole;
  });
}

/** Energy of D-RECs that their owner gave up since they were wrong. */
export function correctedEnergy({ steps }) {
  return steps.filter(({ entry }) => entry.body.retire?.reason === CORRECTION)
    .map(({ range }) => ({
      ...range, offset: 1000n * (range.first - 1n), end: 1000n * range.last, entry: null,
    }));
}
