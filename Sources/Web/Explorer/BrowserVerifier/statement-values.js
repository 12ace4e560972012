// The patterns that a proof gives to the placeholders of a saved statement's lines. A fact that
// the proof's version or depth omits gets a pattern that any value fits.
import { collapsed } from "./page-text.js";
import { timeText } from "./statement.js";
import { FAULTS } from "./verified.js";

/** @typedef {{year: number, month: number, day: number}} CalendarDay */

const ANY_VALUE = "[^\\t]+";
const UNKNOWN_FIRST_DAY = { d1: "[0-9]{1,2}", m1: "[^0-9 ]+", y1: "[0-9]{4}" };

/** @type {(template: string, values: Record<string, string>) => string} */
export function filledPattern(template, values) {
  return template.replace(/\{([A-Za-z][A-Za-z0-9]*)\}/g, (_, name) => values[name] ?? "(?!)");
}

/**
 * Pages write a character that nobody can see as `[U+202E]`.
 * @type {(text: string) => string}
 */
export function literalPattern(text) {
  return Array.from(collapsed(text), (character) => {
    const digits = character.codePointAt(0).toString(16).toUpperCase();
    return character < "\x80" ? `\\x${digits.padStart(2, "0")}`
      : `(?:${character}|\\[U\\+${digits.padStart(4, "0")}\\])`;
  }).join("");
}

/** @type {(formats: object, value: bigint | number | string) => string} */
function numberPattern(formats, value) {
  return String(value).replace(/\B(?=(\d{3})+$)/g, formats.groupMark);
}

/** @type {(formats: object, value: bigint) => string} */
function thousandthsPattern(formats, value) {
  const fraction = String(1000n + (value % 1000n)).slice(1).replace(/0+$/, "");
  return numberPattern(formats, value / 1000n)
    + (fraction && literalPattern(formats.decimalMark) + fraction);
}

/** @type {(formats: object, code: string) => string} */
function countryPattern(formats, code) {
  return `(?:the )?(?:${(formats.countries[code] ?? [code]).map(literalPattern).join("|")})`;
}

/** @type {(seconds: bigint) => CalendarDay} */
function calendarDay(seconds) {
  const [year, month, day] = timeText(seconds > 0n ? seconds : 0n).match(/\d+/g).map(Number);
  return { year, month, day };
}

/** @type {(time: string) => bigint} */
const secondsOfTime = (time) => BigInt(Date.parse(time) / 1000);

/** @type {(formats: object, day: CalendarDay, suffix: number) => Record<string, string>} */
function dayNames(formats, { year, month, day }, suffix) {
  return { [`d${suffix}`]: day, [`m${suffix}`]: formats.months[month - 1], [`y${suffix}`]: year };
}

/** @type {(formats: object, time: string) => string} */
function momentPattern(formats, time) {
  const short = filledPattern(
    formats.shortDay, dayNames(formats, calendarDay(secondsOfTime(time)), 2));
  const seconds = time.slice(16, 19);
  return `(?:${time.slice(0, 10)}|${short},) ${time.slice(11, 16)}(?:${seconds})`
    + `${seconds === ":00" ? "?" : ""}(?: UTC)?`;
}

/** @type {(formats: object, first: CalendarDay | null, last: CalendarDay) => string} */
function periodPattern(formats, first, last) {
  const inYear = !first || first.year === last.year;
  const inMonth = inYear && (!first || first.month === last.month);
  const areMonths = (first?.day ?? 1) === 1
    && last.day === new Date(Date.UTC(last.year, last.month, 0)).getUTCDate();
  const areYears = areMonths && (first?.month ?? 1) === 1 && last.month === 12;
  const forms = {
    any: true, inYear, inMonth, day: inMonth && first?.day === last.day,
    month: inMonth && areMonths, year: inYear && areYears, years: areYears,
  };
  const templates = Object.keys(forms).filter((form) => forms[form])
    .map((form) => formats.periods[form]);
  return filledPattern(templates.join("|"), {
    ...dayNames(formats, last, 2), ...(first ? dayNames(formats, first, 1) : UNKNOWN_FIRST_DAY),
  });
}

/**
 * Pages show UTC days or the device's own, whose time zone the ledger does not know.
 * @type {(formats: object, sources: object[]) => string}
 */
function generatedPattern(formats, sources) {
  if (sources.length === 0) return ANY_VALUE;
  const start = sources.map((one) => one.recordStart).reduce((a, b) => (a < b ? a : b));
  const end = sources.map((one) => one.recordEnd).reduce((a, b) => (a > b ? a : b));
  const firsts = [start, start + 14n * 3600n].map(calendarDay);
  // A counter's reading may have been cut at midnight, and its record has no start.
  if (start % 86_400n === 0n) firsts.push(null);
  const lasts = [end - 1n, end - 13n * 3600n].map(calendarDay);
  return firsts.flatMap((first) => lasts.map((last) => periodPattern(formats, first, last)))
    .join("|");
}

/** @type {(range: string) => {project: string, vintage: string, size: bigint}} */
function rangeFacts(range) {
  const [project, vintage, first, last = first] = range.match(/\d+/g);
  return { project: `P${project}`, vintage, size: BigInt(last) - BigInt(first) + 1n };
}

/** @type {(formats: object, statement: object) => Record<string, string>} */
function projectValues(formats, { ranges, projects }) {
  const known = new Map(projects.map((one) => [one.id, one]));
  const all = ranges.map(rangeFacts);
  const listed = (items, patternOf) =>
    [...new Set(items)].sort().map(patternOf).join(formats.separator);
  // Attested D-RECs can have energy of the years after their vintage.
  const later = projects.some((one) => one.attested) ? `(?:${formats.separator}[0-9]{4})*` : "";
  const years = listed(all.map((one) => one.vintage), (year) => year + later);
  if (!all.every((one) => known.has(one.project))) {
    return { years, origins: "[^0-9\\t]+", grade: ANY_VALUE };
  }
  const amounts = new Map();
  for (const { project, size } of all) {
    const { grade } = known.get(project);
    amounts.set(grade, (amounts.get(grade) ?? 0n) + size);
  }
  const grades = ["attested", "signed", "reviewed", "declared"].filter((one) => amounts.has(one))
    .map((one) => (amounts.size === 1 ? formats.grades[one][1]
      : `${formats.grades[one][0]} ?: ${numberPattern(formats, amounts.get(one))} kWh`));
  return {
    years, grade: grades.join("; "),
    origins: listed(all.map((one) => known.get(one.project).country),
      (code) => countryPattern(formats, code)),
  };
}

/** @type {(formats: object, range: string) => Record<string, string>} */
export function rowValues(formats, range) {
  const { vintage, size } = rangeFacts(range);
  const count = numberPattern(formats, size);
  return { range: literalPattern(range), count, digits: size, vintage };
}

/**
 * @type {(formats: object, proved: {statement: object, redemption: object, readings: object[],
 *   network: string, genesis: string}) => Record<string, string>}
 */
export function statementValues(formats, { statement, redemption, readings, network, genesis }) {
  const { entry, account, beneficiary, purpose, location, start, end } = redemption;
  // A node lists other readings than the proof if some were frozen, withdrawn or replaced.
  const isChanged = FAULTS.includes(statement.standing) || statement.refills.length > 0
    || readings.some((one) => one.isWithdrawn);
  const sources = isChanged ? [] : readings;
  const redeemed = statement.steps.find((step) => step.entry === entry)?.time;
  const kind = /^(Contribution|Electricity consumption) claim:[0-9a-f]{64}$/.exec(purpose)?.[1];
  const values = {
    entry, account, genesis, beneficiary: literalPattern(beneficiary),
    purpose: literalPattern(purpose) + (kind ? `|${formats.claimPurposes[kind]}` : ""),
    location: countryPattern(formats, location), network: literalPattern(network),
    period: periodPattern(
      formats, calendarDay(secondsOfTime(start)), calendarDay(secondsOfTime(end) - 1n)),
    start: momentPattern(formats, start), end: momentPattern(formats, end),
    redeemed: redeemed ? momentPattern(formats, redeemed) : ANY_VALUE,
    kWh: numberPattern(formats, statement.kilowattHours),
    MWh: thousandthsPattern(formats, BigInt(statement.kilowattHours)),
    generated: generatedPattern(formats, sources), ...projectValues(formats, statement),
    device: [...new Set(sources.map((one) => `D${one.device}`))].join("|") || "D[0-9]+",
  };
  return Object.fromEntries(Object.entries(values).map(([name, one]) => [name, `(?:${one})`]));
}
