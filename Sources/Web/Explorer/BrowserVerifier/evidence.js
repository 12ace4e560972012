// Who vouches for energy, and where nobody does any more: a part of step 10.
import { U64_LIMIT, isEqual, joined, need, u64 } from "./bytes.js";
import { keysOf, leafOf } from "./entries.js";
import { ACCOUNT, ATTESTOR, FROZEN, SERIES, VERIFICATION } from "./messages.js";
import { attestedProject, isMint, mintOf, withdraws } from "./mints.js";
import { originOf } from "./origins.js";
import { clamped, isSameSeries, liesIn, spanIn, spanOf } from "./ranges.js";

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
  fails(isQuorum(attestors), "an auditor or an operator is missing");
  const isDoubted = !isQuorum(attestors.filter(({ bannedAt }) => bannedAt === 0n));
  const verification = { id, leaf, issue: entry, source, attestors, isDoubted };
  replay.verifications.set(entry.index, verification);
  return verification;
}

function isQuorum(attestors) {
  return [AUDITORS, OPERATORS].every((kinds) => attestors.some(({ kind }) => kinds.includes(kind)));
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
  const isCorrected = leaf.correctedRows[Number(read.row / 8n)] & (1 << Number(read.row % 8n));
  need(!isCorrected && leaf.project === read.project && leaf.standing.some(({ vintage, offset, length }) =>
    BigInt(vintage) === read.vintage && offset <= read.offset
      && read.endOffset <= offset + length),
  `verification #${id} does not cover the energy from ${read.offset} Wh on`);
}

/** For a file without readings: the subject's energy that its verifications stand for. */
export function standingEnergy(replay) {
  return keysOf(replay.state, "verification").flatMap(({ key, ids: [id] }) => {
    const { issuedAt, project, standing } = leafOf(replay.state, key, VERIFICATION);
    const entry = originOf(replay, issuedAt - 1n);
    const spans = standing.map((one) => spanIn({ ...one, project, entry: entry.index }))
      .filter((span) => span.end < U64_LIMIT && meetsSubject(replay, span));
    need(entry.body.issue?.verification === id && spans.length > 0
      && spans.every((span) => mintOf(replay, entry).all.some((one) => liesIn(span, one))),
    `verification #${id} does not cover this energy`);
    verificationBehind(replay, entry);
    return spans;
  });
}

export function meetsSubject({ ranges }, span) {
  return ranges.some((range) => clamped(span, spanOf(range)) !== null);
}

/** The holes in the subject: attested energy that nobody vouches for any more. */
export function holesOf(replay, backed) {
  const isHoldings = replay.depth === "holdings";
  const all = keysOf(replay.state, "frozen").map(({ key, ids: [project, vintage, offset] }) => {
    const hole = spanIn({ ...leafOf(replay.state, key, FROZEN), project, vintage, offset });
    need(hole.length > 0n && hole.end < U64_LIMIT && attestedProject(replay, project) !== null
      && (isHoldings ? replay.ranges.some((range) => isSameSeries(range, hole))
        : replay.hasBacking && meetsSubject(replay, hole))
      && !backed.some((span) => clamped(span, hole)),
    `no energy is frozen from ${offset} Wh on`);
    return hole;
  });
  if (!replay.hasBacking) compareTotals(replay, all);
  return all.filter((hole) => meetsSubject(replay, hole)).map((hole) => {
    const entry = originOf(replay, hole.entry);
    need(entry.receipt.events.some(({ energyFrozen }) => energyFrozen?.intervals.some(
      (interval) => isSameSeries(spanIn(interval), hole))),
    `entry #${entry.index} froze no energy of this series`);
    return { ...hole, entry };
  });
}

/** Without evidence in the file, only a series' total shows that no hole was left out. */
function compareTotals(replay, holes) {
  for (const range of replay.ranges) {
    if (attestedProject(replay, range.project) === null) continue;
    const key = joined(Uint8Array.of(13), u64(range.project), u64(range.vintage));
    const sum = holes.reduce((all, one) => all + (isSameSeries(one, range) ? one.length : 0n), 0n);
    const total = leafOf(replay.state, key, SERIES)?.frozenWattHours;
    need(total === sum || (replay.depth === "totals" && total > 0n),
      "the file does not show all frozen energy of a series");
    if (total !== sum) replay.unlocated.push({ range, total });
  }
}

/** Whether an entry retired D-RECs as a correction. */
export function isCorrection(entry) {
  return withdraws(entry) || entry.body.retire?.reason === CORRECTION;
}

/** Energy of D-RECs that their owner gave up since they were wrong. */
export function correctedEnergy({ steps }) {
  return steps.filter(({ entry }) => entry.body.retire?.reason === CORRECTION)
    .map(({ range }) => spanOf(range));
}
