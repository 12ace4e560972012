// Runs of D-RECs, and what two lists of them have in common.
import { need } from "./bytes.js";
import { rangeOf } from "./proof-file.js";

export function isSameSeries(one, other) {
  return one.project === other.project && one.vintage === other.vintage;
}

export function isBefore(one, other) {
  if (one.project !== other.project) return one.project < other.project;
  if (one.vintage !== other.vintage) return one.vintage < other.vintage;
  return one.last < other.first;
}

/** The D-RECs of both ranges, or null. */
export function common(one, other) {
  const first = one.first > other.first ? one.first : other.first;
  const last = one.last < other.last ? one.last : other.last;
  return isSameSeries(one, other) && first <= last ? { ...one, first, last } : null;
}

export function covers(one, other) {
  return isSameSeries(one, other) && one.first <= other.first && other.last <= one.last;
}

export function count(range) {
  return range.last - range.first + 1n;
}

/** Ascending ranges that do not overlap, one at least. */
export function ascending(messages) {
  const result = messages.map((message) => {
    need(message !== null, "no range of D-RECs");
    return rangeOf(message);
  });
  need(result.length > 0, "no ranges");
  need(result.slice(1).every((range, place) => isBefore(result[place], range)),
    "ranges that overlap or do not ascend");
  return result;
}

/** Ascending ranges with those that touch made one. */
export function joinedRanges(ranges) {
  const result = [];
  for (const range of ranges) {
    const last = result.at(-1);
    if (last && isSameSeries(last, range) && last.last + 1n === range.first) {
      result[result.length - 1] = { ...last, last: range.last };
    } else {
      result.push(range);
    }
  }
  return result;
}

/** The D-RECs of a run of EACs, each of which is a thousand. */
export function runOf({ project, vintage, first, last }) {
  need(first >= 1n && first <= last, "no run of EACs");
  return rangeOf({ project, vintage, first: 1000n * (first - 1n) + 1n, last: 1000n * last });
}

/** What parts of two lists have in common; each has a `range`, and those of a list ascend. */
export function meetings(ones, others) {
  const result = [];
  let first = 0;
  for (const one of ones) {
    while (first < others.length && isBefore(others[first].range, one.range)) first += 1;
    for (let at = first; at < others.length; at += 1) {
      const range = common(one.range, others[at].range);
      if (range === null) break;
      result.push({ one, other: others[at], range });
    }
  }
  return result;
}

/**
 * Returns a function that gives the parts of a range outside the holes. Both the holes and its
 * arguments must ascend, so that all calls together take one pass.
 * @type {(holes: object[]) => (range: object) => object[]}
 */
export function leavingOut(holes) {
  let next = 0;
  return (range) => {
    while (next < holes.length && isBefore(holes[next], range)) next += 1;
    const parts = [];
    let { first } = range;
    for (let at = next; at < holes.length && !isBefore(range, holes[at]); at += 1) {
      if (first < holes[at].first) parts.push({ ...range, first, last: holes[at].first - 1n });
      first = holes[at].last + 1n;
    }
    return first <= range.last ? [...parts, { ...range, first }] : parts;
  };
}

/** The watt-hours of a range of D-RECs, from `offset` to before `end`: a span. */
export function spanOf({ project, vintage, first, last }) {
  return { project, vintage, offset: 1000n * (first - 1n), end: 1000n * last };
}

/** The span of a message that has an offset and a length. */
export function spanIn(message) {
  return { ...message, vintage: BigInt(message.vintage), end: message.offset + message.length };
}

/** The D-RECs that have energy of a span. */
export function touchedBy({ project, vintage, offset, end }) {
  return { project, vintage, first: offset / 1000n + 1n, last: (end - 1n) / 1000n + 1n };
}

/** The first span, cut to the second one; null if they do not meet. */
export function clamped(one, other) {
  const offset = one.offset > other.offset ? one.offset : other.offset;
  const end = one.end < other.end ? one.end : other.end;
  return isSameSeries(one, other) && offset < end ? { ...one, offset, end } : null;
}

/**
 * Returns a search for the spans that meet another. Both the spans and the searches must ascend,
 * so that all searches together take one pass.
 * @type {(spans: object[]) => (wanted: object) => object[]}
 */
export function spansMeeting(spans) {
  const endsBefore = (one, other) =>
    (isSameSeries(one, other) ? one.end <= other.offset : bySpan(one, other) < 0);
  let first = 0;
  return (wanted) => {
    while (first < spans.length && endsBefore(spans[first], wanted)) first += 1;
    const found = [];
    for (let at = first; at < spans.length && !endsBefore(wanted, spans[at]); at += 1) {
      if (!endsBefore(spans[at], wanted)) found.push(spans[at]);
    }
    return found;
  };
}

export function liesIn(one, other) {
  return isSameSeries(one, other) && other.offset <= one.offset && one.end <= other.end;
}

export function bySpan(one, other) {
  return Number(one.project - other.project || one.vintage - other.vintage
    || one.offset - other.offset);
}

/** Spans in ascending order, with those that touch made one. Overlapping ones stay apart. */
export function joinedSpans(spans, mayJoin = () => true) {
  const result = [];
  for (const span of [...spans].sort(bySpan)) {
    const last = result.at(-1);
    if (last && isSameSeries(last, span) && last.end === span.offset && mayJoin(last, span)) {
      last.end = span.end;
    } else {
      result.push({ ...span });
    }
  }
  return result;
}
