// The patterns that a proof gives to the placeholders of a saved statement's lines. A page with a
// checksum may not show a fact that its proofs omit. In earlier pages, any value fits.
import { STATEMENT_RULES, collapsed } from "./page-text.js";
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

/**
 * Any number up to the one with these digits.
 * @type {(formats: object, number: string) => string}
 */
function atMostPattern(formats, number) {
  const digits = [...number];
  const any = (length) => Array(length).fill("[0-9]");
  const smaller = digits.flatMap((digit, at) => (digit === "0" ? []
    : [[...digits.slice(0, at), `[0-${digit - 1}]`, ...any(digits.length - at - 1)]]));
  const grouped = (form) => form.map((digit, at) =>
    (at > 0 && (form.length - at) % 3 === 0 ? formats.groupMark + digit : digit)).join("");
  const shorter = digits.slice(1).map((_, at) => any(at + 1));
  return [digits, ...shorter, ...smaller].map(grouped).join("|");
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
 * @type {(formats: object, sources: object[], isCurrent: boolean) => string}
 */
function generatedPattern(formats, sources, isCurrent) {
  if (sources.length === 0) return isCurrent ? "(?!)" : ANY_VALUE;
  const start = sources.map((one) => one.recordStart).reduce((a, b) => (a < b ? a : b));
  const end = sources.map((one) => one.recordEnd).reduce((a, b) => (a > b ? a : b));
  const firsts = [start, start + 14n * 3600n].map(calendarDay);
  // Earlier pages show the start of a counter's reading that was cut at midnight, which its record
  // lacks.
  if (!isCurrent && start % 86_400n === 0n) firsts.push(null);
  const lasts = [end - 1n, end - 13n * 3600n].map(calendarDay);
  return firsts.flatMap((first) => lasts.map((last) => periodPattern(formats, first, last)))
    .join("|");
}

/**
 * For a range of D-RECs or of EACs.
 * @type {(range: string) => {project: string, vintage: string, first: bigint, size: bigint}}
 */
function rangeFacts(range) {
  const [project, vintage, first, last = first] = range.match(/\d+/g);
  const size = BigInt(last) - BigInt(first) + 1n;
  return { project: `P${project}`, vintage, first: BigInt(first), size };
}

/** @type {(formats: object, statement: object, isCurrent: boolean) => Record<string, string>} */
function projectValues(formats, { ranges, projects }, isCurrent) {
  const known = new Map(projects.map((one) => [one.id, one]));
  const all = ranges.map(rangeFacts);
  const listed = (items, patternOf) =>
    [...new Set(items)].sort().map(patternOf).join(formats.separator);
  // Attested D-RECs can have energy of the years after their vintage.
  const later = projects.some((one) => one.attested) ? `(?:${formats.separator}[0-9]{4})*` : "";
  const years = listed(all.map((one) => one.vintage), (year) => year + later);
  if (!all.every((one) => known.has(one.project))) {
    return isCurrent ? { years } : { years, origins: "[^0-9\\t]+", grade: ANY_VALUE };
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

/**
 * Any text whose numbers all occur in these texts.
 * @type {(texts: string[]) => string}
 */
function textWithNumbersOf(texts) {
  const runs = new Set(texts.flatMap((text) => text.match(/[0-9]+/g) ?? []));
  return `(?:[^0-9\\t]|(?:${[...runs].join("|")})(?![0-9]))*`;
}

/**
 * The cell with the registry's numbers. Earlier pages have names in it that the proof lacks.
 * @type {(formats: object, statement: object, range: object, isCurrent: boolean) => string}
 */
function serialsPattern(formats, { depth, certificates, registryRetirements }, range, isCurrent) {
  if (["holdings", "totals"].includes(depth)) return isCurrent ? "" : "(?:\\t[^\\t]*)?";
  const [first, last] = [range.first, range.first + range.size - 1n].map((n) => (n + 999n) / 1000n);
  const numbers = certificates.filter(({ issued }) => issued).flatMap((one) => {
    const run = rangeFacts(one.range);
    const end = run.first + run.size - 1n;
    const shared = [first > run.first ? first : run.first, last < end ? last : end];
    const meets = run.project === range.project && run.vintage === range.vintage
      && shared[0] <= shared[1];
    return meets ? shared.map((eac) => BigInt(one.number) + eac - run.first) : [];
  }).map(String);
  if (numbers.length === 0) return "";
  const needed = numbers.map((number) => `(?<![0-9])${number}(?![0-9])`);
  if (registryRetirements.length === 0) needed.push(formats.unretired);
  const names = [...certificates.flatMap(({ registry, block }) => [registry, block]),
    ...registryRetirements.map(({ id }) => id)];
  const text = isCurrent ? textWithNumbersOf([...numbers, ...names]) : "[^\\t]*";
  return `\\t${needed.map((one) => `(?=.*${one})`).join("")}${text}`;
}

/** @type {(formats: object, proved: object, text: string) => Record<string, string>} */
export function rowValues(formats, { statement, page }, text) {
  const isCurrent = page.statedChecksum !== undefined;
  const range = rangeFacts(text);
  return {
    range: literalPattern(text), count: numberPattern(formats, range.size), digits: range.size,
    vintage: range.vintage, serials: serialsPattern(formats, statement, range, isCurrent),
  };
}

/**
 * Whether energy is from outside the market and the period of its use; null if unknown.
 * @type {(statement: object, redemption: object, sources: object[]) => Record<string, ?boolean>}
 */
function scopeFacts({ ranges, projects }, { location, start, end }, sources) {
  const all = ranges.map(rangeFacts);
  const known = new Map(projects.map((one) => [one.id, one.country]));
  const market = STATEMENT_RULES.markets.find((one) => one.includes(location)) ?? [location];
  const first = calendarDay(secondsOfTime(start)).year;
  const last = Math.max(first, calendarDay(secondsOfTime(end) - 1n).year);
  const isAttested = projects.some((one) => one.attested);
  // Attested D-RECs can have later energy, whose year near New Year depends on the time zone.
  const isLater = sources.some((one) => calendarDay(one.start - 14n * 3600n).year > last);
  return {
    OutsideMarket: all.every(({ project }) => known.has(project))
      ? all.some(({ project }) => !market.includes(known.get(project))) : null,
    OutsidePeriod: all.some(({ vintage }) => vintage < first || vintage > last)
      || (isAttested && (isLater || null)),
  };
}

/**
 * `Rooftop of 5 kW (School), commissioned 1 March 2021 (D1)`.
 * @type {(formats: object, revision: {number: bigint, details: object}) => string}
 */
function descriptionPattern(formats, { number, details }) {
  const label = (index, labels) => literalPattern(labels[index] ?? labels[0]);
  const watts = details.capacityWatts;
  const offTaker = label(details.offTaker, formats.offTakers);
  const day = calendarDay(details.commissioned);
  return filledPattern(formats.device, {
    kind: label(details.kind, formats.deviceKinds), offTaker: offTaker && ` \\(${offTaker}\\)`,
    capacity: watts < 1000n ? `${watts} W` : `${thousandthsPattern(formats, watts)} kW`,
    day: `(?:${periodPattern(formats, day, day)})`, id: `D${number}`,
  });
}

/**
 * The kWh of each note that a statement lists.
 * @type {(statement: object) => bigint[]}
 */
function notedAmounts({ standingParts }) {
  const amounts = new Map();
  for (const { notes, kilowattHours } of standingParts) {
    for (const note of notes) amounts.set(note, (amounts.get(note) ?? 0n) + BigInt(kilowattHours));
  }
  amounts.delete("registryNumber");
  return [...amounts.values()];
}

/**
 * The readings, if they are all that ever backed the D-RECs, and otherwise none.
 * @type {(statement: object, readings: object[]) => object[]}
 */
export function allSources(statement, readings) {
  const isChanged = FAULTS.includes(statement.standing) || statement.refills.length > 0
    || readings.some((one) => one.isWithdrawn);
  return isChanged ? [] : readings;
}

/**
 * @param {object} formats
 * @param {{statement: object, redemption: object, sources: object[], network: string,
 *   genesis: string, page: object, script: string, name: string, revisions: object[],
 *   time: bigint}} proved `name` is the redeemer's legal name, and empty unless the page proves it.
 * @returns {Record<string, string>}
 */
export function statementValues(formats, proved) {
  const { statement, redemption, sources, network, genesis, page, script, name } = proved;
  const { entry, account, beneficiary, purpose, location, start, end } = redemption;
  const devices = [...new Set(sources.map((one) => `D${one.device}`))];
  const described = [...new Set(proved.revisions.map(({ number }) => number))].map((number) =>
    proved.revisions.filter((one) => one.number === number)
      .map((one) => descriptionPattern(formats, one)));
  const noted = notedAmounts(statement);
  const kind = /^(Contribution|Electricity consumption) claim:[0-9a-f]{64}$/.exec(purpose)?.[1];
  const isCurrent = page.statedChecksum !== undefined;
  const values = {
    name: isCurrent ? literalPattern(name) || "(?!)" : ".+",
    agent: isCurrent ? literalPattern(name) || account : ".+",
    mostKWh: atMostPattern(formats, `${statement.kilowattHours}`),
    mostWh: atMostPattern(formats, `${statement.kilowattHours}000`),
    decimalMark: literalPattern(formats.decimalMark),
    entry, account, genesis, beneficiary: literalPattern(beneficiary),
    purpose: literalPattern(purpose) + (kind ? `|${formats.claimPurposes[kind]}` : ""),
    location: countryPattern(formats, location), network: literalPattern(network),
    period: periodPattern(
      formats, calendarDay(secondsOfTime(start)), calendarDay(secondsOfTime(end) - 1n)),
    start: momentPattern(formats, start), end: momentPattern(formats, end),
    redeemed: momentPattern(formats, timeText(proved.time)),
    kWh: numberPattern(formats, statement.kilowattHours),
    MWh: thousandthsPattern(formats, BigInt(statement.kilowattHours)),
    generated: generatedPattern(formats, sources, isCurrent),
    ...projectValues(formats, statement, isCurrent), device: devices.join("|") || "D[0-9]+",
    described: described.map((choices) => `\\t(?:${choices.join("|")})`).join(""),
    allDevices: numberPattern(formats, devices.length),
    moreDevices: numberPattern(formats, devices.length - described.length),
    notedAmounts: noted.map((one) => `(?=.*\\t${numberPattern(formats, one)} kWh)`).join(""),
  };
  // The conditions under which a sentence may appear or be left out; null if the proof cannot tell.
  const conditions = {
    Current: isCurrent, Release10: !isCurrent && script === STATEMENT_RULES.release10Script,
    Faulty: FAULTS.includes(statement.standing) || page.warning !== undefined,
    Self: isCurrent ? name.normalize() === beneficiary.normalize() : null,
    Contribution: kind === "Contribution", ...scopeFacts(statement, redemption, sources),
    Estimated: statement.standingParts.some(({ notes }) => notes.includes("estimated")),
    Noted: noted.length > 0, Sourced: sources.length > 0, Described: described.length > 0,
    AllDescribed: described.length === devices.length,
  };
  for (const [condition, isTrue] of Object.entries(conditions)) {
    values[`is${condition}`] = isTrue === false ? "(?!)" : "";
    values[`not${condition}`] = isTrue === true ? "(?!)" : "";
  }
  for (const key of Object.keys(values)) values[key] = `(?:${values[key]})`;
  for (const [term, pattern] of Object.entries(STATEMENT_RULES.terms)) {
    values[term] = `(?:${filledPattern(pattern, values)})`;
  }
  return values;
}
