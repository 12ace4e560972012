// What a file proves of verified energy and of the D-RECs' standing, in the words of
// `drec verify --json`.
import { isCorrection } from "./evidence.js";
import { LISTED, REDEEMED, RETIRED } from "./movements.js";
import { clamped, common, count, joinedSpans, spanOf, touchedBy } from "./ranges.js";
import { ACCOUNT_KINDS, rangeText, timeText, told } from "./statement.js";
import { Phrase } from "./words.js";

/** In order of precedence: a D-REC gets the first verdict that applies. */
export const FAULTS = ["withdrawn", "frozen", "doubted"];
const USES = ["redeemed", "retired", "requested", "offered", "available"];
const NOTES = ["estimated", "restored", "corrected", "replaced", "registryNumber", "recallOpen",
  "recalled", "recallReplaced"];
const USE_OF_STATUS = { [LISTED]: "offered", [REDEEMED]: "redeemed", [RETIRED]: "retired" };
/** The channel of readings that were derived from payments. */
const PAYMENT_EVENT = 5;

export function runText({ project, vintage, first, last }) {
  return `EAC${project}-${vintage}-${first}${first === last ? "" : `..${last}`}`;
}

/** Who vouches for energy, what of it is frozen, and what registries made of it. */
export function verifiedOf({ ranges, verifications, holes, certificates, retirements }) {
  const ascending = [...verifications.values()].sort((one, other) => (one.id < other.id ? -1 : 1));
  return {
    verifications: ascending.map(({ id, leaf, attestors }) => ({
      entry: told(id), account: `A${leaf.account}`,
      attestors: attestors.map(({ account, entry, kind, legalName, bannedAt }) => ({
        account: `A${account}`, name: legalName, kind: ACCOUNT_KINDS[kind] ?? "unknown",
        entry: told(entry.index), time: timeText(entry.receipt.time), banned: bannedAt > 0n,
      })),
    })),
    frozen: holes.flatMap((hole) => ranges.flatMap((range) => frozenPart(hole, range))),
    certificates: certificates.map((run) => ({
      range: runText(run), programme: run.terms.title, registry: run.terms.registry,
      block: run.block, number: told(run.number),
      issued: run.issued > 0n ? timeText(run.issued) : null,
    })),
    registryRetirements: retirements.map((run) => ({
      range: runText(run), id: run.id, retired: timeText(run.retired),
    })),
  };
}

/** The D-RECs of a range that have energy in a hole. */
function frozenPart({ entry, ...hole }, range) {
  const part = common(touchedBy(hole), range);
  if (part === null) return [];
  return [{
    range: rangeText(part), since: timeText(entry.receipt.time), entry: told(entry.index),
  }];
}

/** Whether an entry's energy is from payments. For attested energy its submission decides. */
export function isEstimated({ entries, verifications }, index) {
  const { body } = verifications.get(index)?.source ?? entries.get(index);
  const submission = body.mint?.owner > 0n ? entries.get(body.mint.evidence).body : body;
  return submission.channel === PAYMENT_EVENT;
}

/**
 * The subject in ascending parts with their verdicts and notes, and its refilled energy.
 * @type {(replay: object) => {parts: object[], refills: object[]}}
 */
export function standingPartsOf(replay) {
  const runs = joinedSpans(replay.backed, (one, other) => one.entry === other.entry);
  const refills = replay.ranges.flatMap((range) =>
    runs.flatMap((run) => refillsOf(replay, clamped(run, spanOf(range)))));
  const facts = [...factsOf(replay, runs), ...refills.map(({ kind, range }) => [kind, range])];
  return { parts: replay.ranges.flatMap((range) => partsOf(range, facts)), refills };
}

/** The verdicts and notes on the subject's D-RECs. */
export function standingOf(replay) {
  const { parts, refills } = standingPartsOf(replay);
  const worst = [...FAULTS, ...USES].find((word) => parts.some((one) => one.verdict === word));
  return {
    standing: worst ?? null,
    standingParts: parts.map(({ range, verdict, use, notes }) => ({
      range: rangeText(range), kilowattHours: told(count(range)), standing: verdict, use, notes,
    })),
    refills: refills.map((one) => ({ ...one, range: rangeText(one.range) })),
    warnings: parts.filter((part) => part.verdict === "withdrawn")
      .flatMap((part) => replay.certificates.flatMap((run) => standingNumbers(part.range, run))),
  };
}

/** Pairs of a verdict or a note and the D-RECs that it applies to. */
function* factsOf(replay, runs) {
  for (const { range, status, entry } of replay.holdings) {
    yield [USE_OF_STATUS[status] ?? "available", range];
    if (status === RETIRED && isCorrection(replay.entries.get(entry))) yield ["withdrawn", range];
  }
  yield* replay.marks;
  for (const hole of replay.holes) yield ["frozen", touchedBy(hole)];
  // Anybody can reduce a file's depth, so what may be frozen must not look sound.
  for (const { range } of replay.unlocated) yield ["doubted", range];
  for (const { issued, range } of replay.certificates) {
    yield [issued > 0n ? "registryNumber" : "requested", range];
  }
  for (const run of runs) {
    if (isEstimated(replay, run.entry)) yield ["estimated", touchedBy(run)];
    if (replay.verifications.get(run.entry)?.isDoubted) yield ["doubted", touchedBy(run)];
  }
}

/** A range in parts, of which neighbours differ in verdict, use or notes. */
function partsOf(range, facts) {
  const changes = facts.flatMap(([word, covered]) => {
    const shared = common(covered, range);
    return shared === null ? [] : [[shared.first, word, 1], [shared.last + 1n, word, -1]];
  }).sort(([one], [other]) => Number(one - other));
  const open = {};
  const isOpen = (word) => open[word] > 0;
  const parts = [];
  let first = range.first;
  for (const [serial, word, step] of changes) {
    if (serial > first) {
      const use = USES.find(isOpen);
      const part = { verdict: FAULTS.find(isOpen) ?? use, use, notes: NOTES.filter(isOpen) };
      const last = parts.at(-1);
      if (last?.verdict === part.verdict && last.use === use
        && last.notes.join() === part.notes.join()) first = parts.pop().range.first;
      parts.push({ range: { ...range, first, last: serial - 1n }, ...part });
      first = serial;
    }
    open[word] = (open[word] ?? 0) + step;
  }
  return parts;
}

/** The parts of an issue's energy that lie where an earlier issue's had been frozen. */
function refillsOf(replay, run) {
  const verification = run && replay.verifications.get(run.entry);
  if (!verification) return [];
  return replay.mints.get(run.entry).filled.flatMap((place) => clamped(place, run) ?? [])
    .flatMap((piece) => firstIssuesOf(replay, piece)).map((piece) => ({
      range: touchedBy(piece), kind: kindOfRefill(verification, piece.first),
      entry: told(run.entry),
    }));
}

/** A span in pieces, each with the verification that `first` placed energy there, if known. */
function firstIssuesOf({ entries, mints }, span) {
  const pieces = [];
  let offset = span.offset;
  for (const { index, body } of entries.values()) {
    for (const issue of mints.get(index)?.issues ?? []) {
      const shared = clamped(span, issue);
      if (shared === null) continue;
      pieces.push({ ...span, offset, end: shared.offset, first: null },
        { ...shared, first: body.issue?.verification ?? null });
      offset = shared.end;
    }
  }
  return [...pieces, { ...span, offset, first: null }].filter((one) => one.offset < one.end);
}

function kindOfRefill({ id, leaf }, first) {
  if (first === id) return "restored";
  if (leaf.corrects > 0n) return "corrected";
  // Only evidence that lost an attestation is ever issued twice.
  const wasRevoked = leaf.attestations.some(({ revokedAt }) => revokedAt > 0n);
  return first === null && wasRevoked ? "restored" : "replaced";
}

/** A sentence if withdrawn D-RECs have registry numbers of a run. */
function standingNumbers(range, run) {
  const shared = common(range, run.range);
  if (shared === null || run.issued === 0n) return [];
  const [first, last] = [shared.first, shared.last].map(
    (serial) => BigInt.asUintN(64, run.number + (serial - run.range.first) / 1000n));
  const values = { range: rangeText(shared), first: String(first), last: String(last) };
  return [first === last
    ? new Phrase("{range}: withdrawn, but registry number {first} still stands.", values)
    : new Phrase("{range}: withdrawn, but registry numbers {first} to {last} still stand.",
      values)];
}
