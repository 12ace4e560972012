// The energy that entries appended to series: a part of steps 9 and 10.
import { U64_LIMIT, isEqual, joined, need, u64 } from "./bytes.js";
import { leafOf } from "./entries.js";
import { PROJECT, numbersOf, onlyEvent } from "./messages.js";
import { isSameSeries } from "./ranges.js";

const ATTESTED = 3;

/** The leaf of a project whose energy is attested; null where none is there. */
export function attestedProject({ state }, project) {
  const leaf = leafOf(state, joined(Uint8Array.of(10), u64(project)), PROJECT);
  need(leaf === null || leaf.kind === ATTESTED, "a leaf of a project that needs no attestation");
  return leaf;
}

/** What an entry says of energy that it appended to series: to plain ones, or to attested ones. */
function placedBy(entry) {
  const placed = onlyEvent(entry, "energyPlaced");
  const isPlain = entry.receipt.events.some((event) => event.energyPlaced !== null);
  return { placed, issued: isPlain ? null : onlyEvent(entry, "energyIssued") };
}

export function isMint(entry) {
  const { placed, issued } = placedBy(entry);
  return placed !== null || issued !== null;
}

/** Whether the receipt tells of the very reads or evidence that were signed for. */
function isOfBody(entry, placed) {
  const { action, body } = entry;
  if (action === "mint") return placed.evidence === body.mint.evidence + 1n;
  if (action !== "submit_reads" || body.submit_reads.deferMint) return false;
  const accepted = onlyEvent(entry, "readsAccepted");
  return placed.evidence === 0n && accepted !== null && !accepted.deferred
    && accepted.count === body.readsCount && isEqual(accepted.readsRoot, body.readsRoot);
}

/**
 * What a mint did: `issues`, the energy that it appended to series; `filled`, the places within
 * them that got evidence again; and the tree of its placements.
 */
export function mintOf(replay, entry) {
  const { index, body } = entry;
  const known = replay.mints.get(index);
  if (known) return known;
  const { placed, issued } = placedBy(entry);
  const event = placed ?? issued;
  need(event !== null, `entry #${index} placed no energy`);
  need(placed === null ? body.issue?.verification === issued.verification
    : isOfBody(entry, placed),
  `entry #${index}: the receipt does not match the signed action`);
  const isFor = placed === null
    ? ({ project, owner, reservation }) =>
      reservation === 0n && attestedProject(replay, project)?.owner === owner
    : ({ owner, reservation }) => reservation > 0n || owner === body.account;
  const mint = {
    issues: issuesIn(event.issues, entry, isFor), filled: filledIn(issued?.filled ?? [], entry),
    placementsRoot: event.placementsRoot, placementsCount: event.placementsCount,
  };
  replay.mints.set(index, mint);
  return mint;
}

/** Energy that an entry appended to series, which ascend. */
function issuesIn(messages, entry, isFor) {
  const issues = [];
  for (const message of messages) {
    const issue = {
      ...message, vintage: BigInt(message.vintage), end: message.offset + message.length,
    };
    const last = issues.at(-1);
    need(!last || last.project < issue.project
      || (last.project === issue.project && last.vintage < issue.vintage),
    `entry #${entry.index}: its series do not ascend`);
    need(issue.length > 0n && issue.end < U64_LIMIT, `entry #${entry.index} issued no energy`);
    const before = issue.offset / 1000n;
    const after = issue.end / 1000n;
    need(after > before ? issue.first === before + 1n && issue.last === after
      : issue.first === 0n && issue.last === 0n,
    `entry #${entry.index} minted D-RECs that do not match its energy`);
    need(isFor(issue), `entry #${entry.index} minted for an account that it may not mint for`);
    issues.push(issue);
  }
  return issues;
}

/** Places of series that had lost their evidence: they ascend, and none is in another one. */
function filledIn(messages, entry) {
  const places = messages.map((message) => ({
    ...message, vintage: BigInt(message.vintage), end: message.offset + message.length,
  }));
  const isAfter = (place, last) => {
    if (place.project !== last.project) return place.project > last.project;
    if (place.vintage !== last.vintage) return place.vintage > last.vintage;
    return place.offset >= last.end;
  };
  need(places.every((place, at) => place.length > 0n && place.end < U64_LIMIT
    && (at === 0 || isAfter(place, places[at - 1]))),
  `entry #${entry.index} filled invalid positions`);
  return places;
}

export function issueOf(replay, entry, series) {
  return mintOf(replay, entry).issues.find((issue) => isSameSeries(issue, series));
}

/** Notes the entry by which somebody had asked for energy that others' devices generated. */
export function useReservation(replay, issue, entry) {
  if (issue.reservation === 0n) return;
  const asked = replay.entries.get(issue.reservation - 1n);
  const event = asked ? onlyEvent(asked, "reservationChanged") : null;
  need(event !== null && asked.action === "reserve" && asked.index < entry.index
    && asked.body.account === issue.owner && event.reservation === asked.index
    && event.buyer === issue.owner,
  `entry #${entry.index} minted for an account that had not reserved it`);
  replay.used.add(asked.index);
}

/** The rows that an entry took back, null for all, and the energy that only completed D-RECs. */
export function withdrawalOf(entry) {
  const { index, body } = entry;
  const fails = (condition, reason) => need(condition, `entry #${index}: ${reason}`);
  const action = body.withdraw_reads;
  const event = onlyEvent(entry, "readsWithdrawn");
  fails(event !== null && event.entry === action.entry && action.entry < index,
    "it withdrew readings other than those signed");
  const rows = numbersOf(action.rows);
  fails(rows.every((row, place) => place === 0 || rows[place - 1] < row)
    && (rows.length === 0 ? 0n : rows.at(-1)) < BigInt(body.readsCount)
    && event.count === (rows.length || body.readsCount),
    "it withdrew rows other than those signed");
  const filled = issuesIn(event.filled, entry, ({ owner, reservation }) =>
    reservation === 0n && owner === body.account);
  fails(filled.every(({ length, end }) => length < 1000n && end % 1000n === 0n),
    "it filled up more than a last D-REC");
  return { source: action.entry, rows: rows.length === 0 ? null : new Set(rows), filled };
}
