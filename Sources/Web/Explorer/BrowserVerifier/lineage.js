// From the lots of today back to their mints: step 9.
import { need } from "./bytes.js";
import { proveCertificates } from "./certificates.js";
import {
  isMint, issueOf, needVersionOfGrades, projectsOf, useReservation, useSubmissions, withdraws,
} from "./mints.js";
import { ACTIVE, REDEEMED, RETIRED, hasMoved, movementBehind } from "./movements.js";
import {
  needVersionOfOrigin, proveAccount, proveDevice, provenClaims, provenRevisions,
} from "./origins.js";
import { ascending, common, covers } from "./ranges.js";
import { recallFacts } from "./recalls.js";

/** Step 9. Gives what happened, what is, and the entries that explain it. */
export function replayLineage({ subject, version, depth }, entries, state) {
  const replay = {
    subject, version, depth, state,
    entries: new Map(entries.map((entry) => [entry.index, entry])),
    used: new Set(state.grants), mints: new Map(), movements: new Map(), verifications: new Map(),
    hasHistory: ["readings", "issuance"].includes(depth),
    hasBacking: ["readings", "issuance", "origins"].includes(depth), unlocated: [],
    ranges: [], steps: [], holdings: [], redemptions: [], pending: [], certificates: [],
    retirements: [],
  };
  if (subject.kind === "devices") replay.revisions = provenRevisions(subject, state);
  if (subject.kind === "claims") replay.claims = provenClaims(subject, state);
  if (subject.kind === "energy") replay.ranges = subject.ranges;
  if (subject.kind === "drecs") replay.ranges = [subject.range];
  if (subject.kind === "redemption") {
    const entry = replay.entries.get(subject.entry);
    need(entry?.action === "redeem", `entry #${subject.entry} is not a redemption`);
    replay.ranges = ascending(entry.body.redeem.ranges);
  }
  if (subject.kind === "account") proveAccount(replay, state);
  if (subject.kind === "device") proveDevice(replay, state);
  if (replay.ranges.length === 0) needVersionOfOrigin(replay);
  if (version >= 6) projectsOf(replay);
  if (replay.ranges.length > 0) needVersionOfGrades(replay);
  useSubmissions(replay);
  replay.marks = recallFacts(state);
  for (const range of replay.ranges) begin(replay, range, state);
  while (replay.pending.length > 0) {
    const index = replay.pending.reduce((most, { entry }) => (entry > most ? entry : most), 0n);
    const parts = replay.pending.filter((part) => part.entry === index);
    replay.pending = replay.pending.filter((part) => part.entry !== index);
    const entry = replay.entries.get(index);
    need(entry !== undefined, `entry #${index} is missing`);
    replay.used.add(index);
    for (const part of parts) explain(replay, part, entry);
  }
  noteRedemptions(replay, state.lots);
  if (version >= 4) proveCertificates(replay);
  // Of verified energy the next step asks more.
  else needLeavesUsed(state);
  return replay;
}

export function needLeavesUsed({ unused }) {
  need(unused.size === 0, "a leaf that the proof does not need");
}

/** The lots of today tile the range; each part goes to the entry that its lot names. */
function begin(replay, range, state) {
  let next = range.first;
  for (const lot of state.lots) {
    const part = common(lot.range, range);
    if (part === null) continue;
    need(part.first === next, `no lot holds ${next} of the range`);
    next = part.last + 1n;
    state.unused.delete(lot.key);
    need(replay.subject.kind !== "redemption"
      || (lot.status === REDEEMED && lot.entry === replay.subject.entry),
    "a lot that is not redeemed by that entry");
    const { owner, status, entry } = lot;
    if (replay.hasHistory || status === REDEEMED || status === RETIRED) {
      replay.pending.push({ range: part, owner, status, entry });
    }
    replay.holdings.push({ range: part, owner, status, entry });
  }
  need(next === range.last + 1n, `no lot holds ${next} of the range`);
}

function explain(replay, part, entry) {
  const { range } = part;
  // A replacement mints, but also retires D-RECs and may join the lots between them.
  if (isMint(entry) && !(withdraws(entry) && hasMoved(entry, range))) {
    const issue = issueOf(replay, entry, range);
    need(issue && issue.first > 0n && issue.first <= range.first && range.last <= issue.last,
      `entry #${entry.index} did not mint these D-RECs`);
    need(part.owner === issue.owner && part.status === ACTIVE,
      `entry #${entry.index} minted for another owner`);
    useReservation(replay, issue, entry);
    replay.steps.push({ entry, place: 0, action: "mint", range, from: null, to: issue.owner });
    return;
  }
  const { place, action, consumed, created } = movementBehind(replay, entry, range, part.until);
  const lot = created.find((one) => covers(one.range, range));
  need(lot && lot.owner === part.owner && lot.status === part.status && lot.entry === entry.index,
    `entry #${entry.index} left the D-RECs with a different owner`);
  for (const before of consumed) {
    const shared = common(before.range, range);
    if (shared === null) continue;
    // What an entry completed itself has no earlier one; what it moved twice was moved before.
    if (replay.hasHistory && (before.entry < entry.index || place > 0)) {
      replay.pending.push({
        range: shared, owner: before.owner, status: before.status, entry: before.entry,
        until: before.entry < entry.index ? undefined : place,
      });
    }
    if (before.owner !== lot.owner || before.status !== lot.status) {
      replay.steps.push({
        entry, place, action, range: shared, from: before.owner, to: lot.owner,
      });
    }
  }
}

function noteRedemptions(replay, lots) {
  const indexes = new Set(lots.filter((lot) => lot.status === REDEEMED).map((lot) => lot.entry));
  for (const index of indexes) {
    const entry = replay.entries.get(index);
    need(entry?.action === "redeem", `entry #${index} is not a redemption`);
    replay.redemptions.push(entry);
  }
}
