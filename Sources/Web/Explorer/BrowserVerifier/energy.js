// Reads and placements add up to the D-RECs: step 10.
import { H, U64_LIMIT, ZERO, bigAt, need } from "./bytes.js";
import {
  correctedEnergy, holesOf, isCorrection, meetsSubject, needIssues, needStanding, standingEnergy,
} from "./evidence.js";
import { needLeavesUsed } from "./lineage.js";
import { isMint, mintOf, runWithRow, useReservation, withdrawalOf, withdraws } from "./mints.js";
import { RETIRED } from "./movements.js";
import { isPart } from "./proof-file.js";
import { bySpan, clamped, isSameSeries, liesIn, spanOf, spansMeeting } from "./ranges.js";
import { provenSharedReads } from "./shared-reads.js";
import { isInLog } from "./trees.js";

const HISTORY = 1;
const DELTA = 2;
const AGGREGATE = 3;
const LAST_SECOND = 253402300799n;
const LONGEST_WINDOW = 366n * 86400n;
const HOUR = 3600n;
const [WHOLE, SHARED, CUT] = ["whole", "shared", "cut"];

export function yearOf(seconds) {
  const moment = seconds < 0n ? 0n : seconds < LAST_SECOND ? seconds : LAST_SECOND;
  return BigInt(new Date(Number(moment) * 1000).getUTCFullYear());
}

/** The first moment of the year after a moment's. */
function newYear(seconds) {
  if (yearOf(seconds) >= 9999n) return U64_LIMIT - 1n;
  return BigInt(Date.UTC(Number(yearOf(seconds)) + 1, 0, 1)) / 1000n;
}

/**
 * A placement and the record that it is from, which agree. It has the energy of the window's part
 * in its year: `WHOLE`, `SHARED` between two moments of it, or `CUT` into several of one time.
 */
function placedRead({ entry, placement, record }, mint, how) {
  const fails = (condition, reason) =>
    need(condition, `a placement of entry #${entry}: ${reason}`);
  fails(placement.length === 48 && (record.length === 33 || record.length === 97),
    "not of its size");
  const read = {
    entry, project: bigAt(placement, 0), vintage: bigAt(placement, 8, 4),
    offset: bigAt(placement, 12), length: bigAt(placement, 20), row: bigAt(placement, 28, 4),
    start: bigAt(placement, 32), end: bigAt(placement, 40), device: bigAt(record, 0),
    measured: bigAt(record, 24), isWithdrawn: false,
  };
  read.endOffset = read.offset + read.length;
  const [from, to, amount] = [8, 16, 24].map((at) => bigAt(record, at));
  const kind = record[32];
  fails(read.length > 0n && read.endOffset < U64_LIMIT && read.start < read.end
    && read.end <= LAST_SECOND && to <= LAST_SECOND && kind >= HISTORY && kind <= AGGREGATE,
  "no energy or time");
  const whole = runWithRow(mint.vintages, read.row);
  const year = whole ? BigInt(whole.vintage) : yearOf(read.start);
  fails((mint.listsPlaces ? read.vintage <= year : read.vintage === year)
    && (whole || read.end <= newYear(read.start)), "of another year");
  // A counter's window began where the one before ended, which the record does not say.
  const isOpen = how !== CUT && (kind === AGGREGATE || (kind === DELTA && from === 0n));
  const window = { from, to, amount, isOpen };
  const isBounded = isOpen ? read.end <= to && read.length <= amount
    : from < to && to - from <= LONGEST_WINDOW;
  fails(isBounded && (whole ? agreesWhole(read, window, how, year) : agrees(read, window, how)),
    "it is not what its read measured");
  read.recordStart = isOpen ? read.start : from;
  read.recordEnd = to;
  return read;
}

function agrees(read, { from, to, amount, isOpen }, how) {
  if (isOpen) return how === SHARED || read.end === to || read.end === newYear(read.start);
  let left = amount;
  for (let at = from; at < to;) {
    const next = newYear(at);
    const end = next < to ? next : to;
    const share = end === to ? left : (amount * (end - at)) / (to - from);
    if (at <= read.start && read.start < end) return isCutFrom(read, at, end, share, how);
    left -= share;
    at = end;
  }
  return false;
}

/** For a row that the receipt gives whole to one year. */
function agreesWhole(read, { from, to, amount, isOpen }, how, year) {
  if (!isOpen) {
    return mayGoWhole(from, to, year) && from <= read.start
      && isCutFrom(read, from, to, amount, how);
  }
  // Of a shared counter only the window's end is known: less than two days after the year's end.
  return how === SHARED ? yearOf(to - 48n * HOUR) <= year && year <= yearOf(to + 24n * HOUR)
    : read.end === to && mayGoWhole(read.start, to, year);
}

function isCutFrom(read, from, to, share, how) {
  if (how !== SHARED) {
    return read.start === from && read.end === to
      && (how === CUT ? read.length <= share : read.length === share);
  }
  // By seconds, rounded down from the part's start on.
  const until = (time) => (share * (time - from)) / (to - from);
  return read.end <= to && until(read.end) - until(read.start) === read.length;
}

/**
 * Whether a window reaches more than 14 hours into at most one year, and its midpoint is in the
 * given year somewhere on earth.
 */
function mayGoWhole(from, to, year) {
  const middle = (from + to) / 2n;
  return to - 14n * HOUR <= newYear(from + 14n * HOUR)
    && yearOf(middle - 12n * HOUR) <= year && year <= yearOf(middle + 24n * HOUR);
}

function takesBack({ rows }, read) {
  const taken = rows.get(read.entry);
  return taken !== undefined && (taken.size === 0 || taken.has(read.row));
}

/** A placement is one of its entry's, and its read one that the entry was signed for. */
async function provenRead(replay, part, withdrawals) {
  const fails = (condition, reason) =>
    need(condition, `a placement of entry #${part.entry}: ${reason}`);
  const read = issuedRead(replay, part, withdrawals);
  const entry = replay.entries.get(part.entry);
  const mint = mintOf(replay, entry);
  const [placementLeaf, recordLeaf] = await Promise.all(
    [H(ZERO, part.placement), H(ZERO, part.record)]);
  fails(await isInLog(placementLeaf, part.position, BigInt(mint.placementsCount),
    part.placementPath, mint.placementsRoot), "it is not under the receipt's root");
  fails(await isInLog(recordLeaf, read.row, BigInt(entry.body.readsCount), part.recordPath,
    entry.body.readsRoot), "its read is not under the body's root");
  return read;
}

/**
 * A placement that lies in its entry's energy. The caller checks its paths.
 * @type {(replay: object, part: object, withdrawals: object[]) => object}
 */
function issuedRead(replay, part, withdrawals) {
  const fails = (condition, reason) =>
    need(condition, `a placement of entry #${part.entry}: ${reason}`);
  const entry = replay.entries.get(part.entry);
  fails(entry !== undefined, "the entry is missing");
  const mint = mintOf(replay, entry);
  const isIssued = entry.action === "issue";
  const isReserved = mint.issues.some((one) => one.reservation > 0n);
  const read = placedRead(part, mint, isIssued ? CUT : isReserved ? SHARED : WHOLE);
  const place = mint.places.find((one) => liesIn(spanOfRead(read), one));
  replay.used.add(part.entry);
  fails(place !== undefined && !runWithRow(mint.skipped, read.row),
    "it lies outside of what the entry issued");
  if (isIssued) needStanding(replay, entry, read);
  else useReservation(replay, place, entry);
  read.isCut = isIssued;
  for (const withdrawal of withdrawals.filter((one) => takesBack(one, read))) {
    read.isWithdrawn = true;
    // It may have retired nothing of the subject, if a correction had done so before.
    if (replay.version >= 6) replay.used.add(withdrawal.index);
  }
  return read;
}

function spanOfRead(read) {
  const { project, vintage, offset, endOffset, entry } = read;
  return { project, vintage, offset, end: endOffset, entry, read };
}

/** Without readings, ordinary energy is backed by its issue, attested energy by its evidence. */
function issuedEnergy(replay) {
  const spans = standingEnergy(replay);
  for (const entry of replay.entries.values()) {
    if (!isMint(entry) || entry.action === "issue") continue;
    for (const issue of mintOf(replay, entry).issues) {
      if (!meetsSubject(replay, issue)) continue;
      replay.used.add(entry.index);
      useReservation(replay, issue, entry);
      spans.push({ ...issue, entry: entry.index });
    }
  }
  return spans.sort(bySpan);
}

/** Step 10. Notes the subject's `backed` energy, its `holes` and its `sources`. */
export async function addEnergy(file, replay) {
  const { depth } = file;
  need(["readings", "origins"].includes(depth) || file.reads.length === 0,
    `readings in a file of depth ${depth}`);
  const withdrawals = [...replay.entries.values()].filter(withdraws)
    .map((entry) => ({ index: entry.index, ...withdrawalOf(entry) }));
  const placed = isPart(file.subject)
    ? provenSharedReads(replay, file.reads).map((part) => issuedRead(replay, part, withdrawals))
      .sort(bySpan)
    : await Promise.all(file.reads.map((part) => provenRead(replay, part, withdrawals)));
  const backed = depth === "issuance" ? issuedEnergy(replay) : placed.map(spanOfRead);
  need(backed.slice(1).every((span, place) => bySpan(backed[place], span) < 0),
    "the placements do not ascend");
  const wanted = new Set();
  const filled = withdrawals.flatMap((withdrawal) => withdrawal.filled);
  needIssues(replay, backed);
  replay.backed = backed;
  replay.holes = holesOf(replay, backed);
  const unread = [...replay.holes, ...correctedEnergy(replay)];
  const backing = spansMeeting(backed);
  replay.sources = !replay.hasBacking ? []
    : replay.ranges.flatMap((range) => fill(range, backing(spanOf(range)), filled, unread, wanted));
  need(wanted.size === backed.length, "a placement that belongs to no D-REC");
  for (const withdrawal of depth === "readings" ? withdrawals : []) {
    requireReason(withdrawal, replay.steps,
      placed.filter((read) => takesBack(withdrawal, read)));
  }
  if (replay.version >= 6) requireRetirement(replay, placed.filter((read) => read.isWithdrawn));
  requireOneClaim(placed.filter((read) => !read.isWithdrawn));
  requireOneMeasure(placed);
  requireOrder(replay);
  need(replay.used.size === replay.entries.size, "an entry that the proof does not need");
  needLeavesUsed(replay.state);
}

/** No D-REC is still valid that has energy of a withdrawn read. */
function requireRetirement({ holdings, entries }, withdrawn) {
  for (const { range, status, entry } of holdings) {
    need((status === RETIRED && isCorrection(entries.get(entry)))
      || !withdrawn.some((read) => clamped(spanOfRead(read), spanOf(range))),
    "a valid D-REC has energy of a withdrawn reading");
  }
}

/** Each D-REC that a withdrawal retired has energy in it of a read that it took back. */
function requireReason({ index }, steps, reads) {
  for (const { entry, action, range } of steps) {
    if (entry.index !== index || action !== "retire") continue;
    let next = range.first;
    for (const read of reads) {
      if (!isSameSeries(read, range) || read.offset / 1000n + 1n > next) continue;
      const after = (read.endOffset - 1n) / 1000n + 2n;
      if (after > next) next = after;
    }
    need(next > range.last, `entry #${index} took back nothing of its D-RECs`);
  }
}

/** Where energy ends that no read stands for any more, from `at` on, but not beyond `limit`. */
function endOfUnread(at, limit, range, unread) {
  let end = at;
  while (end < limit) {
    const hole = unread.find(
      (one) => isSameSeries(one, range) && one.offset <= end && end < one.end);
    if (!hole) return end;
    end = hole.end < limit ? hole.end : limit;
  }
  return end;
}

/** The backed energy over a range, end to end. Returns the reads with their shares. */
function fill(range, backed, filled, unread, wanted) {
  const energy = spanOf(range);
  const sources = [];
  // Energy that nobody generated only completes a D-REC.
  const skip = (at) => filled.find(
    (issue) => isSameSeries(issue, range) && issue.offset === at)?.end ?? at;
  let next = energy.offset;
  for (const span of backed) {
    const share = clamped(span, energy);
    if (share === null) continue;
    next = endOfUnread(skip(next), share.offset, range, unread);
    need(share.offset === next, `no read for the energy from ${next} Wh on`);
    next = share.end;
    wanted.add(span);
    if (span.read) sources.push({ ...span.read, share: share.end - share.offset });
  }
  next = endOfUnread(skip(next), energy.end, range, unread);
  need(next === energy.end, `no read for the energy from ${next} Wh on`);
  return sources;
}

/** No two placements are of one moment of one device. */
function requireOneClaim(placed) {
  const lasts = new Map();
  for (const read of [...placed].sort((one, other) => (one.start < other.start ? -1 : 1))) {
    const last = lasts.get(read.device);
    // What was cut is of one time.
    if (read.isCut && last?.entry === read.entry && last.row === read.row
      && last.start === read.start) continue;
    need(!last || last.end <= read.start, `device D${read.device} is counted twice`);
    lasts.set(read.device, read);
  }
}

/** The parts of a read, where its window crosses New Year, are no more than it measured. */
function requireOneMeasure(placed) {
  const sums = new Map();
  for (const read of placed) {
    const name = `${read.entry}-${read.row}`;
    const sum = (sums.get(name) ?? 0n) + read.length;
    need(sum <= read.measured,
      `a read of entry #${read.entry} is credited with more energy than it measured`);
    sums.set(name, sum);
  }
}

/** What is issued later lies behind on its axis. */
function requireOrder(replay) {
  const ends = new Map();
  for (const entry of replay.entries.values()) {
    const filled = withdraws(entry) ? withdrawalOf(entry).filled : [];
    for (const issue of [...filled, ...(isMint(entry) ? mintOf(replay, entry).issues : [])]) {
      const series = `${issue.project}-${issue.vintage}`;
      need((ends.get(series) ?? 0n) <= issue.offset,
        `entry #${entry.index} issued over an earlier entry's energy`);
      ends.set(series, issue.end);
    }
  }
}
