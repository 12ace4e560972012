// What a file proves, in the words of `drec verify --json`.
import { gradeOf, projectsOf } from "./mints.js";
import { count, isSameSeries } from "./ranges.js";
import { isEstimated, standingOf, verifiedOf } from "./verified.js";
import { Phrase } from "./words.js";

/** What a file of each depth does not show. */
const DEPTH_LIMITS = {
  readings: [],
  origins: [new Phrase("This file shows no earlier owners.")],
  issuance: [new Phrase("This file stops at the entries that issued the energy. It shows no "
    + "readings, devices or dates of generation; proofs of smaller ranges do.")],
  holdings: [new Phrase("This file shows only the present state. It shows no readings, earlier "
    + "owners, attestors, or registry numbers of redeemed D-RECs; proofs of smaller ranges do.")],
};
DEPTH_LIMITS.totals = DEPTH_LIMITS.holdings;
const GENERAL_LIMITS = [
  new Phrase("A proof of D-RECs omits reviews and suspensions of accounts and devices."),
  new Phrase("A proof cannot show that no other range has the same energy."),
];
const DEVICE_LIMIT =
  new Phrase("A proof of a device omits its reviews and suspensions, and those of its owner.");

export const ACCOUNT_KINDS = [
  "unknown", "initiative", "authority", "developer", "aggregator", "buyer", "intermediary",
  "on-site generator", "auditor", "metering operator", "grid operator", "registry",
];
const ACCOUNT_STATUSES = ["unknown", "pending", "active", "suspended"];
const DEVICE_KINDS = [
  "unknown", "solar home system", "mini-grid", "micro-grid", "irrigation pump",
  "stand-alone battery", "rooftop", "behind the meter", "grid with export", "lantern", "other",
  "not stated",
];
const DEVICE_STATUSES = ["unknown", "active", "closed"];
const LOT_STATUSES = ["unknown", "active", "listed", "registry locked", "redeemed", "retired"];

export function kilowattHours({ ranges }) {
  return ranges.reduce((sum, range) => sum + count(range), 0n);
}

/** A number in JSON: a string where it could lose digits. */
export function told(number) {
  return number <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(number) : String(number);
}

export function timeText(seconds) {
  const last = 253402300799n;
  return new Date(Number(seconds < last ? seconds : last) * 1000).toISOString()
    .replace(".000Z", "Z");
}

export function rangeText({ project, vintage, first, last }) {
  return `DREC${project}-${vintage}-${first}${first === last ? "" : `..${last}`}`;
}

function accountOf(subject, leaf) {
  return {
    id: `A${subject.number}`, kind: ACCOUNT_KINDS[leaf.kind] ?? "unknown",
    legalName: leaf.legalName, country: leaf.country,
    status: ACCOUNT_STATUSES[leaf.status] ?? "unknown",
  };
}

export function deviceOf(subject, { owner, status, details, countsFrom, ...others }) {
  const idOf = (letter, number) => (number > 0n ? `${letter}${number}` : null);
  return {
    id: `D${subject.number}`, effective: timeText(subject.effective), owner: `A${owner}`,
    kind: DEVICE_KINDS[details.kind] ?? "unknown", country: details.country,
    capacityWatts: told(details.capacityWatts), commissioned: timeText(details.commissioned),
    status: DEVICE_STATUSES[status] ?? "unknown", laterRevisions: "not looked for",
    countsFrom: countsFrom > 0n ? timeText(countsFrom) : null,
    predecessor: idOf("D", others.predecessor), buyer: idOf("A", others.buyer),
    successor: idOf("D", others.successor),
  };
}

/** What a replay proves. */
export function statementOf(replay) {
  return {
    subject: { kind: replay.subject.kind, id: replay.subject.id },
    ranges: replay.ranges.map(rangeText),
    account: replay.account ? accountOf(replay.subject, replay.account) : null,
    device: replay.device ? deviceOf(replay.subject, replay.device) : null,
    kilowattHours: told(kilowattHours(replay)),
    sources: replay.sources.map((source) => ({
      device: `D${source.device}`, start: timeText(source.start), end: timeText(source.end),
      shareWattHours: told(source.share), entry: told(source.entry),
      withdrawn: source.isWithdrawn,
      derived: isEstimated(replay, source.entry),
    })),
    steps: joinedSteps(replay.steps).map(({ entry, action, range, from, to }) => ({
      entry: told(entry.index), time: timeText(entry.receipt.time), kind: action,
      range: rangeText(range), from: from === null ? null : `A${from}`, to: `A${to}`,
    })),
    lots: replay.holdings.map(({ range, owner, status }) => ({
      range: rangeText(range), owner: `A${owner}`, status: LOT_STATUSES[status] ?? "unknown",
    })),
    redemptions: replay.redemptions.sort((one, other) => (one.index < other.index ? -1 : 1))
      .map(({ index, body: { account, redeem } }) => ({
        entry: told(index), account: `A${account}`, beneficiary: redeem.beneficiary,
        location: redeem.location, purpose: redeem.purpose, start: timeText(redeem.periodStart),
        end: timeText(redeem.periodEnd),
      })),
    ...verifiedOf(replay),
    depth: replay.depth,
    projects: projectsOf(replay),
    grade: gradeOf(replay),
    ...standingOf(replay),
    limits: limitsOf(replay),
  };
}

function limitsOf({ subject, ranges, unlocated, depth }) {
  if (["device", "devices"].includes(subject.kind)) return [DEVICE_LIMIT];
  if (ranges.length === 0) return [];
  const frozen = unlocated.map(({ range: { project, vintage }, total }) => new Phrase(
    "{total} Wh of {series} are frozen, and this file does not show where. "
    + "So it counts these D-RECs as doubted; the node and smaller proofs can tell.",
    { total, series: `DREC${project}-${vintage}` }));
  const distinct = new Map(frozen.map((limit) => [limit.english, limit]));
  return [...distinct.values(), ...DEPTH_LIMITS[depth], ...GENERAL_LIMITS];
}

/** The steps in their order, with one of those that an entry did to neighbours. */
function joinedSteps(steps) {
  const key = ({ entry, place, range }) =>
    [entry.index, place, range.project, range.vintage, range.first];
  const sorted = [...steps].sort((one, other) => {
    const [left, right] = [key(one), key(other)];
    const place = left.findIndex((part, at) => part !== right[at]);
    if (place < 0) return 0;
    return left[place] < right[place] ? -1 : 1;
  });
  const result = [];
  for (const step of sorted) {
    const last = result.at(-1);
    if (last && last.entry === step.entry && last.action === step.action
      && last.from === step.from && last.to === step.to && isSameSeries(last.range, step.range)
      && last.range.last + 1n === step.range.first) {
      result[result.length - 1] = { ...last, range: { ...last.range, last: step.range.last } };
    } else {
      result.push(step);
    }
  }
  return result;
}
