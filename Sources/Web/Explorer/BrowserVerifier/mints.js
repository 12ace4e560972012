// The energy that entries appended to series: a part of steps 9 and 10.
import { U64_LIMIT, isEqual, joined, need, u64 } from "./bytes.js";
import { leafOf } from "./entries.js";
import { PROJECT, numbersOf, onlyEvent, versionOf } from "./messages.js";
import { bySpan, isSameSeries, joinedSpans, spanIn } from "./ranges.js";

const ATTESTED = 3;
/** From the weakest to the strongest. */
export const GRADES = ["declared", "reviewed", "signed", "attested"];
/** By the number that a project's leaf states. */
const STATED_GRADES = { 0: "declared", 2: "reviewed", 3: "signed" };

/** The leaf of a project whose energy is attested; null where none is there. */
export function attestedProject(replay, project) {
  const leaf = projectLeaf(replay, project);
  return leaf?.kind === ATTESTED ? leaf : null;
}

function projectLeaf({ state, version, ranges }, project) {
  const leaf = leafOf(state, joined(Uint8Array.of(10), u64(project)), PROJECT);
  need(leaf === null || leaf.kind === ATTESTED
    || (version >= 6 && ranges.some((range) => range.project === project)),
  "a leaf of a project that needs no attestation");
  return leaf;
}

/** The subject's projects that have a leaf: from the sixth version on all, for their countries. */
export function projectsOf(replay) {
  return [...new Set(replay.ranges.map(({ project }) => project))].flatMap((project) => {
    const leaf = projectLeaf(replay, project);
    need(leaf !== null || replay.version < 6, `no leaf of project P${project}`);
    if (leaf === null) return [];
    need(Object.hasOwn(STATED_GRADES, leaf.grade), `project P${project} has an unknown grade`);
    const attested = leaf.kind === ATTESTED;
    const grade = attested ? "attested" : STATED_GRADES[leaf.grade];
    return [{ id: `P${project}`, country: leaf.country, attested, grade }];
  });
}

/** The weakest grade among the subject's D-RECs, or null. A pool without a leaf is declared. */
export function gradeOf(replay) {
  const projects = projectsOf(replay);
  const found = replay.ranges.map(({ project }) =>
    projects.find(({ id }) => id === `P${project}`)?.grade ?? "declared");
  return GRADES.find((grade) => found.includes(grade)) ?? null;
}

/** A proof of energy is of the ninth version only if it has a field of that version. */
export function needVersionOfGrades(replay) {
  need(replay.version !== 9 || [...replay.entries.values()].some((entry) => versionOf(entry) === 9)
    || replay.state.lots.some(({ recall }) => recall > 0n)
    || projectsOf(replay).some(({ grade }) => grade === "reviewed" || grade === "signed"),
  "an older version of the format can express all of this");
}

/** The owner has not signed another account's mint, so the file shows its own submission. */
export function useSubmissions(replay) {
  for (const { index, body } of replay.entries.values()) {
    if (!(body.mint?.owner > 0n)) continue;
    const source = replay.entries.get(body.mint.evidence);
    need(source?.action === "submit_reads" && source.index < index
      && source.body.account === body.mint.owner && source.body.readsCount === body.readsCount
      && [source.body.readsRoot, onlyEvent(source, "readsAccepted")?.windowsRoot]
        .some((root) => root !== undefined && isEqual(root, body.readsRoot)),
    `entry #${index} minted readings that their owner had not submitted`);
    replay.used.add(source.index);
  }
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
 * them that got evidence again; `all`, both together; `places`, where a placement may lie; its
 * runs of rows; and the tree of its placements.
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
  const producer = body.mint?.owner > 0n ? body.mint.owner : body.account;
  const isFor = placed === null
    ? ({ project, owner, reservation }) =>
      reservation === 0n && attestedProject(replay, project)?.owner === owner
    : ({ owner, reservation }) => reservation > 0n || owner === producer;
  const mint = {
    issues: issuesIn(event.issues, entry, isFor), filled: filledIn(issued?.filled ?? [], entry),
    placementsRoot: event.placementsRoot, placementsCount: event.placementsCount,
    vintages: runsIn(event.vintages, entry), skipped: runsIn(issued?.skipped ?? [], entry),
    listsPlaces: issued !== null && placed === null && issued.places.length > 0,
  };
  mint.places = [...mint.issues, ...mint.filled];
  mint.all = joinedSpans(mint.places);
  if (mint.listsPlaces) {
    need(isLaidOver(issued.places.map(spanIn), mint.all),
      `entry #${index}: its places are not what it filled and issued`);
    mint.places = mint.all;
  }
  replay.mints.set(index, mint);
  return mint;
}

/** Whether places cover just these spans, and nothing twice. */
function isLaidOver(places, all) {
  const listed = joinedSpans(places);
  return places.every(({ length }) => length > 0n) && listed.length === all.length
    && listed.every((span, at) => bySpan(span, all[at]) === 0 && span.end === all[at].end
      && (at === 0 || !isSameSeries(span, all[at - 1]) || all[at - 1].end < span.offset));
}

/** Runs of an entry's rows, which ascend. */
function runsIn(runs, { index, body }) {
  need(runs.every(({ first, count }, at) => count > 0 && first + count <= body.readsCount
    && (at === 0 || runs[at - 1].first + runs[at - 1].count <= first)),
  `entry #${index}: its runs of rows are invalid`);
  return runs;
}

export function runWithRow(runs, row) {
  return runs.find(({ first, count }) => first <= row && row < first + count);
}

/** Energy that an entry appended to series, which ascend. */
function issuesIn(messages, entry, isFor) {
  const issues = [];
  for (const message of messages) {
    const issue = spanIn(message);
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
  const places = messages.map(spanIn);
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

/** Whether an entry withdraws readings, alone or in order to replace them. */
export function withdraws({ action, body }) {
  return action === "withdraw_reads" || body.submit_reads?.replaces.length > 0;
}

/**
 * What an entry withdrew: `rows` by the entry that had placed them, an empty set for all; and
 * `filled`, the energy that only completed D-RECs.
 */
export function withdrawalOf(entry) {
  const { index, body } = entry;
  const fails = (condition, reason) => need(condition, `entry #${index}: ${reason}`);
  const signed = body.withdraw_reads
    ? [body.withdraw_reads, ...body.withdraw_reads.later].map((one) => ({
      ...one, count: body.readsCount,
    }))
    : body.submit_reads.replaces.map((one) => ({
      ...one, count: numbersOf(one.recorded?.device ?? []).length,
    }));
  const events = entry.receipt.events.flatMap((event) => event.readsWithdrawn ?? []);
  fails(events.length === signed.length && signed.every((one, at) =>
    one.entry === events[at].entry && one.entry < (signed[at + 1]?.entry ?? index)),
  "it withdrew readings other than those signed");
  const rows = new Map(signed.map((one, at) => {
    const named = numbersOf(one.rows);
    fails(named.every((row, place) => place === 0 || named[place - 1] < row)
      && (named.at(-1) ?? 0n) < BigInt(one.count)
      && events[at].count === (named.length || one.count),
    "it withdrew rows other than those signed");
    return [one.entry, new Set(named)];
  }));
  const filled = issuesIn(events[0].filled, entry, ({ owner, reservation }) =>
    reservation === 0n && owner === body.account);
  fails(events.slice(1).every((event) => event.filled.length === 0)
    && filled.every(({ length, end }) => length < 1000n && end % 1000n === 0n),
  "it filled up more than a last D-REC");
  return { rows, filled };
}
