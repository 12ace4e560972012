// Reads and placements add up to the D-RECs: step 10.
import { H, U64_LIMIT, ZERO, bigAt, need } from "./bytes.js";
import { correctedEnergy, holesOf, needIssues, needStanding } from "./evidence.js";
import { needLeavesUsed } from "./lineage.js";
import { isMint, mintOf, useReservation, withdrawalOf } from "./mints.js";
import { isSameSeries } from "./ranges.js";
import { isInLog } from "./trees.js";

const HISTORY = 1;
const DELTA = 2;
const AGGREGATE = 3;
const LAST_SECOND = 253402300799n;
const LONGEST_WINDOW = 366n * 86400n;
const [WHOLE, SHARED, CUT] = ["whole", "shared", "cut"];

function yearOf(seconds) {
  return new Date(Number(seconds) * 1000).getUTCFullYear();
}

/** The first moment of the year after a moment's. */
function newYear(seconds) {
  if (seconds > LAST_SECOND || yearOf(seconds) >= 9999) return U64_LIMIT - 1n;
  return BigInt(Date.UTC(yearOf(seconds) + 1, 0, 1)) / 1000n;
}

/**
 * A placement and the record that it is from, which agree. It has the energy of the window's part
 * in its year: `WHOLE`, `SHARED` between two moments of it, or `CUT` into several of one time.
 */
function placedRead({ entry, placement, record }, how) {
  const fails = (condition, reason) =>
    need(condition, `a placement of entry #${entry}: ${reason}`);
  fails(placement.length === 48 && (record.length === 33 || record.length === 97),
    "not of its size");
  const read = {
    entry, project: bigAt(placement, 0), vintage: bigAt(placement, 8, 4),
    offset: bigAt(placement, 12), length: bigAt(placement, 20), row: bigAt(placement, 28, 4),
    start: bigAt(placement, 32), end: bigAt(placement, 40), device: bigAt(record, 0),
    measured: bigAt(record, 24),
  };
  read.endOffset = read.offset + read.length;
  const [from, to, amount] = [8, 16, 24].map((at) => bigAt(record, at));
  const kind = record[32];
  fails(read.length > 0n && read.endOffset < U64_LIMIT && read.start < read.end
    && read.end <= LAST_SECOND && to <= LAST_SECOND && kind >= HISTORY && kind <= AGGREGATE,
  "no energy or time");
  fails(BigInt(yearOf(read.start)) === read.vintage && read.end <= newYear(read.start),
    "of another year");
  fails(agrees(read, kind, from, to, amount, how), "it is not what its read measured");
  return read;
}

function agrees(read, kind, from, to, amount, how) {
  // A counter's window began where the one before ended, which the record does not say.
  if (how !== CUT && (kind === AGGREGATE || (kind === DELTA && from === 0n))) {
    return (how === SHARED || read.end === to || read.end === newYear(read.start)) && read.end <= to
      && read.length <= amount;
  }
  if (from >= to || to - from > LONGEST_WINDOW) return false;
  let left = amount;
  for (let at = from; at < to;) {
    const next = newYear(at);
    const end = next < to ? next : to;
    const share = end === to ? left : (amount * (end - at)) / (to - from);
    if (how !== SHARED && at === read.start) {
      return end === read.end && (how === CUT ? read.length <= share : read.length === share);
    }
    if (how === SHARED && at <= read.start && read.start < end) {
      // By seconds, rounded down from the year's beginning on.
      const until = (time) => (share * (time - at)) / (end - at);
      return read.end <= end && until(read.end) - until(read.start) === read.length;
    }
    left -= share;
    at = end;
  }
  return false;
}

/** Step 10. Gives the sources of the subject's energy. */
export async function addEnergy(file, replay) {
  const withdrawals = [...replay.entries.values()]
    .filter(({ action }) => action === "withdraw_reads")
    .map((entry) => ({ index: entry.index, ...withdrawalOf(entry) }));
  const takesBack = ({ source, rows }, read) =>
    read.entry === source && (rows === null || rows.has(read.row));
  const placed = await Promise.all(file.reads.map(async (part) => {
    const fails = (condition, reason) =>
      need(condition, `a placement of entry #${part.entry}: ${reason}`);
    const entry = replay.entries.get(part.entry);
    fails(entry !== undefined, "the entry is missing");
    const mint = mintOf(replay, entry);
    const isIssued = entry.action === "issue";
    const isReserved = mint.issues.some((one) => one.reservation > 0n);
    const read = placedRead(part, isIssued ? CUT : isReserved ? SHARED : WHOLE);
    const place = [...mint.issues, ...mint.filled].find((one) => isSameSeries(one, read)
      && one.offset <= read.offset && read.endOffset <= one.end);
    replay.used.add(part.entry);
    fails(place !== undefined, "it lies outside of what the entry issued");
    if (isIssued) needStanding(replay, entry, read);
    else useReservation(replay, place, entry);
    const [placementLeaf, recordLeaf] = await Promise.all(
      [H(ZERO, part.placement), H(ZERO, part.record)]);
    fails(await isInLog(placementLeaf, part.position, BigInt(mint.placementsCount),
      part.placementPath, mint.placementsRoot), "it is not under the receipt's root");
    fails(await isInLog(recordLeaf, read.row, BigInt(entry.body.readsCount), part.recordPath,
      entry.body.readsRoot), "its read is not under the body's root");
    read.isCut = isIssued;
    read.isWithdrawn = withdrawals.some((withdrawal) => takesBack(withdrawal, read));
    return read;
  }));
  need(placed.slice(1).every((read, place) => isAfter(read, placed[place])),
    "the placements do not ascend");
  const wanted = new Set();
  const filled = withdrawals.flatMap((withdrawal) => withdrawal.filled);
  needIssues(replay, placed);
  replay.holes = holesOf(replay, placed);
  const unread = [...replay.holes, ...correctedEnergy(replay)];
  replay.sources = replay.ranges.flatMap((range) => fill(range, placed, filled, unread, wanted));
  need(wanted.size === placed.length, "a placement that belongs to no D-REC");
  for (const withdrawal of withdrawals) {
    requireReason(withdrawal, replay.steps,
      placed.filter((read) => takesBack(withdrawal, read)));
  }
  requireOneClaim(placed.filter((read) => !read.isWithdrawn));
  requireOneMeasure(placed);
  requireOrder(replay);
  need(replay.used.size === replay.entries.size, "an entry that the proof does not need");
  needLeavesUsed(replay.state);
  return replay.sources;
}

function isAfter(read, last) {
  if (read.project !== last.project) return read.project > last.project;
  if (read.vintage !== last.vintage) return read.vintage > last.vintage;
  return read.offset > last.offset;
}

/** Each D-REC that a withdrawal retired has energy in it of a read that it took back. */
function requireReason({ index }, steps, reads) {
  for (const { entry, range } of steps) {
    if (entry.index !== index) continue;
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

/** The placements over a range, end to end. */
function fill(range, placed, filled, unread, wanted) {
  const start = 1000n * (range.first - 1n);
  const end = 1000n * range.last;
  const sources = [];
  // Energy that nobody generated only completes a D-REC.
  const skip = (at) => filled.find(
    (issue) => isSameSeries(issue, range) && issue.offset === at)?.end ?? at;
  let next = start;
  for (const read of placed) {
    if (!isSameSeries(read, range) || read.endOffset <= start || read.offset >= end) continue;
    const low = read.offset > start ? read.offset : start;
    const high = read.endOffset < end ? read.endOffset : end;
    next = endOfUnread(skip(next), low, range, unread);
    need(low === next, `no read for the energy from ${next} Wh on`);
    next = high;
    wanted.add(read);
    sources.push({ ...read, share: high - low });
  }
  next = endOfUnread(skip(next), end, range, unread);
  need(next === end, `no read for the energy from ${next} Wh on`);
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
    let issues = [];
    if (isMint(entry)) issues = mintOf(replay, entry).issues;
    else if (entry.action === "withdraw_reads") issues = withdrawalOf(entry).filled;
    for (const issue of issues) {
      const series = `${issue.project}-${issue.vintage}`;
      need((ends.get(series) ?? 0n) <= issue.offset,
        `entry #${entry.index} issued over an earlier entry's energy`);
      ends.set(series, issue.end);
    }
  }
}
