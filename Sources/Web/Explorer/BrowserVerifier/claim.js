// Reads and validates a report's claim.json and declared.json.
import { Refused, asBytes, isEqual, need, order } from "./bytes.js";
import { GRADES } from "./mints.js";
import { isBefore } from "./ranges.js";
import { canonical, parseJSON } from "./strict-json.js";

/**
 * @typedef {{start: number, end: number}} Interval
 * @typedef {{start: number, seconds: number, wattHours: number[], other?: number[]}} Run
 * @typedef {{average?: number, residual?: number}} Factors
 * @typedef {Interval & Factors & {name: string, country: string, runs: Run[],
 *   monthShifts?: number[]}} Site
 * @typedef {{name: string, markets: string[][], maxPlantYears?: number, daysBefore: number,
 *   daysAfter: number, offGrid: boolean, derived: boolean, unregistered: boolean,
 *   minGrade?: string}} Policy
 * @typedef {Interval & {beneficiary: string, restates: string[], policy: Policy,
 *   sites: Site[]}} Claim
 * @typedef {{format: number,
 *   doubted: {project: bigint, vintage: bigint, first: bigint, last: bigint}[],
 *   countries: Map<string, Factors & {name: string, margin?: number, source?: string}>,
 *   offGrid: Map<string, {factor: number, source: string}>,
 *   projects: {name: string, goals: number[], peopleServed: number}[]}} Declared
 * @typedef {(value: unknown, path: string) => any} Shape Validates JSON and returns plain values.
 */

export const INPUT_LIMIT = 32 * 1024 * 1024;
export const HOUR_SECONDS = 3600;
export const DAY_SECONDS = 86_400;
/** The furthest that local time is from UTC. */
export const ZONE_SECONDS = 14 * HOUR_SECONDS;
/** Keeps every sum, and its grams, below 2⁵³. */
export const MOST_WATT_HOURS = 5e14;
const MOST_ROWS = 2_000_000;
const MOST_DAYS = 550;

/** @type {(isValid: (value: any) => boolean) => Shape} */
const valueShape = (isValid) => (value, path) => {
  if (!isValid(value)) throw new Refused(`${path} is missing or invalid`);
  return value;
};

/** @type {(least: number, most?: number) => Shape} */
const integerShape = (least, most = Infinity) =>
  valueShape((value) => typeof value === "number" && least <= value && value <= most);

/** @type {(pattern: RegExp) => Shape} */
const textShape = (pattern) =>
  valueShape((value) => typeof value === "string" && pattern.test(value));

/** @type {(shape: Shape) => Shape} */
const optional = (shape) => (value, path) => (value === undefined ? value : shape(value, path));

/** @type {(shape: Shape, least?: number, most?: number) => Shape} */
const listShape = (shape, least = 0, most = Infinity) => (value, path) => {
  need(Array.isArray(value), `${path} is not a list`);
  need(least <= value.length && value.length <= most, `${path} has too few or too many items`);
  return value.map((item) => shape(item, path));
};

/** @type {(shapes: Record<string, Shape>) => Shape} */
const objectShape = (shapes) => (value, path) => {
  need(value instanceof Map, `${path} is not an object`);
  for (const name of value.keys()) need(Object.hasOwn(shapes, name), `${path}.${name} is unknown`);
  return Object.fromEntries(Object.entries(shapes)
    .map(([name, shape]) => [name, shape(value.get(name), `${path}.${name}`)]));
};

const NAME_SHAPE = valueShape(
  (value) => typeof value === "string" && value !== "" && asBytes(value).length <= 200);
const FLAG_SHAPE = valueShape((value) => typeof value === "boolean");
const HASH_SHAPE = textShape(/^[0-9a-f]{64}$/);
const COUNTRY_SHAPE = textShape(/^[A-Z]{3}$/);
const FACTOR_SHAPE = integerShape(0, 10_000_000);
const FACTOR_SHAPES = { average: optional(FACTOR_SHAPE), residual: optional(FACTOR_SHAPE) };
const DATE_SHAPE = integerShape(Date.UTC(2000, 0) / 1000, Date.UTC(2200, 0) / 1000);

const CLAIM_SHAPE = objectShape({
  format: integerShape(1, 1), salt: HASH_SHAPE, beneficiary: NAME_SHAPE, start: DATE_SHAPE,
  end: DATE_SHAPE, restates: listShape(HASH_SHAPE, 0, 20),
  policy: objectShape({
    name: NAME_SHAPE, markets: listShape(listShape(COUNTRY_SHAPE)),
    maxPlantYears: optional(integerShape(0, 1000)), daysBefore: integerShape(0, 1000),
    daysAfter: integerShape(0, 1000), offGrid: FLAG_SHAPE, derived: FLAG_SHAPE,
    unregistered: FLAG_SHAPE, minGrade: optional(valueShape((value) => GRADES.includes(value))),
  }),
  sites: listShape(objectShape({
    name: NAME_SHAPE, country: COUNTRY_SHAPE, start: integerShape(0), end: integerShape(0),
    ...FACTOR_SHAPES,
    monthShifts: optional(listShape(integerShape(-2 * HOUR_SECONDS, 2 * HOUR_SECONDS), 1, 19)),
    runs: listShape(objectShape({
      start: integerShape(0), seconds: integerShape(1), wattHours: listShape(integerShape(0), 1),
      other: optional(listShape(integerShape(0))),
    })),
  }), 1, 10_000),
});

const DECLARED_SHAPE = objectShape({
  format: optional(integerShape(2, 2)),
  countries: listShape(objectShape({
    code: COUNTRY_SHAPE, name: NAME_SHAPE, ...FACTOR_SHAPES, margin: optional(FACTOR_SHAPE),
    source: optional(NAME_SHAPE),
  })),
  offGrid: listShape(objectShape({
    kind: valueShape((value) => typeof value === "string"), factor: FACTOR_SHAPE,
    source: NAME_SHAPE,
  })),
  projects: listShape(objectShape({
    name: NAME_SHAPE, goals: listShape(integerShape(1, 17)), peopleServed: integerShape(0, 1e10),
  })),
  doubted: optional(listShape(objectShape({
    project: integerShape(0, 1e15), vintage: integerShape(0, 9999), first: integerShape(1, 1e15),
    last: integerShape(1, 1e15),
  }), 1)),
});

/** @type {<T>(list: T[], term?: (item: T) => number) => number} */
export function sumOf(list, term = Number) {
  return list.reduce((sum, item) => sum + term(item), 0);
}

/** @type {(one: string, other: string) => number} */
const byText = (one, other) => order(asBytes(one), asBytes(other));

/**
 * Sorts by the named members, texts by their UTF-8 bytes.
 * @type {<T>(list: Iterable<T>, ...names: (keyof T)[]) => T[]}
 */
export function sortedBy(list, ...names) {
  return [...list].sort((one, other) => {
    const name = names.find((candidate) => one[candidate] !== other[candidate]) ?? names[0];
    return typeof one[name] === "string" ? byText(one[name], other[name])
      : Number(one[name] - other[name]);
  });
}

/** @type {(texts: string[]) => boolean} */
const isAscending = (texts) => texts.slice(1).every((text, at) => byText(texts[at], text) < 0);
/** @type {(texts: string[]) => boolean} */
const isDistinct = (texts) => new Set(texts).size === texts.length;

/** @type {(bytes: Uint8Array) => unknown} */
function parseCanonical(bytes) {
  const root = parseJSON(bytes, INPUT_LIMIT);
  need(isEqual(asBytes(canonical(root)), bytes), "not in canonical form");
  return root;
}

/**
 * Checks all but the rows' alignment with the hours, which `marketsOf` checks.
 * @type {(bytes: Uint8Array) => Claim}
 */
export function readClaim(bytes) {
  const claim = CLAIM_SHAPE(parseCanonical(bytes), "claim");
  const { start, end, sites } = claim;
  need(start % DAY_SECONDS === 0 && end % DAY_SECONDS === 0 && start < end
    && end - start <= MOST_DAYS * DAY_SECONDS, `the period is not 1 to ${MOST_DAYS} whole days`);
  need(isAscending(claim.restates), "the restated claims do not ascend");
  need(isDistinct(claim.policy.markets.flat()), "the policy lists a country twice");
  need(isDistinct(sites.map(({ name }) => name)), "two sites have the same name");
  for (const site of sites) checkSite(site, claim);
  const runs = sites.flatMap((site) => site.runs);
  need(sumOf(runs, (run) => run.wattHours.length) <= MOST_ROWS, "too many rows");
  need(sumOf(runs, (run) => sumOf(run.wattHours)) <= MOST_WATT_HOURS, "too much consumption");
  return claim;
}

/** @type {(run: Run) => number} */
export const endOfRun = ({ start, seconds, wattHours }) => start + seconds * wattHours.length;

/** @type {(site: Site, claim: Claim) => void} */
function checkSite(site, claim) {
  need(site.start < site.end && Math.abs(site.start - claim.start) <= ZONE_SECONDS
    && Math.abs(site.end - claim.end) <= ZONE_SECONDS,
  `site ${site.name}: its period is not the claim's`);
  let last = site.start;
  for (const run of site.runs) {
    const { start, wattHours, other } = run;
    need(last <= start && endOfRun(run) <= site.end,
      `site ${site.name}: rows overlap or are outside its period`);
    need(other === undefined
      || (other.length === wattHours.length && other.every((part, at) => part <= wattHours[at])),
    `site ${site.name}: other instruments do not fit the consumption`);
    last = endOfRun(run);
  }
}

/** @type {(bytes: Uint8Array) => Declared} */
export function readDeclared(bytes) {
  const { format = 1, countries, offGrid, projects, doubted = [] } =
    DECLARED_SHAPE(parseCanonical(bytes), "declared");
  need(format > 1 || countries.every(({ source }) => source === undefined),
    "format 1 has no source of a country");
  need(isAscending(countries.map(({ code }) => code)), "the countries do not ascend");
  need(isAscending(offGrid.map(({ kind }) => kind)), "the off-grid factors do not ascend");
  const runs = doubted.map((run) =>
    Object.fromEntries(Object.entries(run).map(([name, number]) => [name, BigInt(number)])));
  need(format > 1 || runs.length === 0, "format 1 has no doubted runs");
  need(runs.every((run, at) => run.first <= run.last && (at === 0 || isBefore(runs[at - 1], run))),
    "the doubted runs do not ascend");
  return {
    format, doubted: runs, countries: new Map(countries.map((one) => [one.code, one])),
    offGrid: new Map(offGrid.map((one) => [one.kind, one])), projects,
  };
}
