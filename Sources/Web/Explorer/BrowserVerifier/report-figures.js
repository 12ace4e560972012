// Computes report.json. An unknown value is `undefined`, which JSON leaves out.
import { demandOf, hourAt, matchedIn, proportion, slotOf } from "./claim-markets.js";
import { HOUR_SECONDS, endOfRun, sortedBy, sumOf } from "./claim.js";
import { GRADES } from "./mints.js";
import { timeText, told } from "./statement.js";

/** @import {Declared, Interval, Run, Site} from "./claim.js" */
/** @import {Market} from "./claim-markets.js" */
/** @import {ReportRun} from "./report-check.js" */
/** @import {Tally} from "./report-tally.js" */
/** @typedef {Record<string, number | undefined>} Figures */

const BASIS = {
  computed: ["avoided", "gap", "hourly", "locationBased", "marketBased", "marketBasedHourly",
    "matched", "monthly"],
  declared: ["average", "consumed", "factor", "goals", "other", "peopleServed", "projects",
    "residual"],
  proved: ["certificates", "contribution", "devices", "eligible", "leftOut", "redemptions",
    "retirements", "wattHours"],
};
const SITE_SUMS = [
  "consumed", "other", "withoutHours", "locationBased", "marketBased", "marketBasedHourly",
];
const MARKET_SUMS = [...SITE_SUMS, "matched", "monthly", "hourly", "gap"];

/** @type {(wattHours: number, factor?: number) => number | undefined} */
function emittedGrams(wattHours, factor) {
  if (factor === undefined) return wattHours === 0 ? 0 : undefined;
  return Number((BigInt(wattHours) * BigInt(factor) + 999_999n) / 1_000_000n);
}

/** @type {(parts: Figures[], names: string[]) => Figures} */
function summed(parts, names) {
  return Object.fromEntries(names.map((name) => {
    const terms = parts.map((part) => part[name]);
    return [name, terms.includes(undefined) ? undefined : sumOf(terms)];
  }));
}

/** @type {(figures: Figures) => Figures} */
function withShares(figures) {
  if (figures.consumed === 0) return figures;
  const [matchedShare, monthlyShare, hourlyShare] = ["matched", "monthly", "hourly"]
    .map((name) => proportion(1000, figures[name], figures.consumed));
  return { ...figures, matchedShare, monthlyShare, hourlyShare };
}

/**
 * The part of a market's result that belongs to some or all of its demand.
 * @type {(market: Market, demand: Market["demand"]) => Figures}
 */
function matchOf(market, demand) {
  const [monthly, hourly] = ["months", "hours"].map((unit) =>
    sumOf([...demand[unit]], ([index, wattHours]) => {
      const slot = slotOf(market, unit, index);
      return proportion(slot.matched, wattHours, slot.demand);
    }));
  const matched = proportion(matchedIn(market), demand.total, market.demand.total);
  return { matched, monthly, hourly, gap: demand.total - matched };
}

/** @type {(site: Site) => Interval[]} */
function gapsOf(site) {
  return [site.start, ...site.runs.map(endOfRun)]
    .map((start, at) => ({ start, end: site.runs[at]?.start ?? site.end }))
    .filter(({ start, end }) => start < end);
}

/** @type {(runs: Run[], name: "wattHours" | "other") => number} */
export const sumOfRows = (runs, name) => sumOf(runs, (run) => sumOf(run[name] ?? []));

/** @type {(site: Site, market: Market, declared: Declared) => object} */
function siteReport(site, market, declared) {
  const { name, country, runs } = site;
  const average = site.average ?? declared.countries.get(country)?.average;
  const supplied = site.residual ?? declared.countries.get(country)?.residual;
  const residual = supplied ?? average;
  const hourlyRuns = runs.filter(({ seconds }) => seconds <= HOUR_SECONDS);
  const consumed = sumOfRows(runs, "wattHours");
  const match = matchOf(market, demandOf(market, [site]));
  const figures = withShares({
    ...match, consumed, other: sumOfRows(runs, "other"),
    withoutHours: consumed - sumOfRows(hourlyRuns, "wattHours"),
    locationBased: emittedGrams(consumed, average), marketBased: emittedGrams(match.gap, residual),
    marketBasedHourly:
      emittedGrams(consumed - match.hourly - sumOfRows(hourlyRuns, "other"), residual),
  });
  return {
    name, country, figures, average, residual, fallback: residual !== supplied, gaps: gapsOf(site),
  };
}

/** @type {(market: Market) => {hoursOfDay: Figures[], levels: string}} */
function hourlyPattern(market) {
  if (market.demand.hours.size === 0) return { hoursOfDay: [], levels: "" };
  const hours = Array.from({ length: hourAt(market, market.end - 1) + 1 },
    (_, hour) => slotOf(market, "hours", hour));
  return {
    hoursOfDay: Array.from({ length: 24 }, (_, hour) =>
      summed(hours.filter((_, at) => at % 24 === hour), ["demand", "eligible", "matched"])),
    levels: hours.map(({ demand, matched }) => {
      if (matched === 0) return 0;
      return matched === demand ? 4 : 3 - proportion(3, demand - matched, demand);
    }).join(""),
  };
}

/** @type {(code: string, declared: Declared) => string} */
function countryLabel(code, { countries }) {
  return countries.has(code) ? `${countries.get(code).name} (${code})` : code;
}

/** @type {(market: Market, declared: Declared) => object} */
function marketReport(market, declared) {
  const { countries, start, offset } = market;
  const sites = market.sites.map((site) => siteReport(site, market, declared));
  const months = market.months.map(({ month }, at) => ({ month, ...slotOf(market, "months", at) }));
  return {
    name: countries.map((code) => countryLabel(code, declared)).join(", "), countries, start,
    offset, eligible: market.eligible.total, sites, months, ...hourlyPattern(market),
    peak: Math.max(...months.flatMap(({ demand, eligible }) => [demand, eligible])),
    figures: withShares({
      ...summed(sites.map(({ figures }) => figures), SITE_SUMS), ...matchOf(market, market.demand),
    }),
  };
}

/** @type {(tally: Tally, declared: Declared) => object} */
function impactReport(tally, declared) {
  const { projects } = declared;
  const labelled = (impact) =>
    ({ ...impact, name: countryLabel(impact.country, declared), devices: impact.devices.size });
  const origins = sortedBy(tally.origins.values(), "country", "kind", "offTaker", "grid")
    .map(labelled).map((origin) => {
      const { factor, source } = origin.grid
        ? { factor: declared.countries.get(origin.country)?.margin }
        : declared.offGrid.get(origin.kind) ?? {};
      return factor === undefined ? origin
        : { ...origin, factor, source, avoided: proportion(origin.wattHours, factor, 1e6) };
    });
  const series = Array.from(tally.series.values(), labelled);
  const grades = GRADES.map((grade) => ({
    grade, wattHours: sumOf(series, (one) => (one.grade === grade ? one.wattHours : 0)),
  })).filter(({ wattHours }) => wattHours > 0);
  const hasGrades = declared.format > 1;
  const avoided = origins.flatMap((origin) => origin.avoided ?? []);
  return {
    origins, avoided: avoided.length > 0 ? sumOf(avoided) : undefined,
    withoutFactor: sumOf(origins, (one) => (one.factor === undefined ? one.wattHours : 0)),
    devices: tally.devices.size, projects, grades: hasGrades ? grades : undefined,
    series: hasGrades ? series : series.map((one) => ({ ...one, grade: undefined })),
    goals: [...new Set(projects.flatMap(({ goals }) => goals))].sort((one, other) => one - other),
    peopleServed: sumOf(projects, ({ peopleServed }) => peopleServed),
  };
}

/** @type {(declared: Declared) => object[]} */
function factorSources(declared) {
  return [...declared.countries.values()].filter(({ source }) => source !== undefined)
    .map(({ code, source }) => ({ country: code, name: countryLabel(code, declared), source }));
}

/** @type {(run: ReportRun) => object} */
export function reportOf(run) {
  const { claim, declared, parts, tally } = run;
  const markets = run.markets.map((market) => marketReport(market, declared));
  const sites = markets.flatMap((market) => market.sites);
  const eligible = sumOf(markets, (market) => market.eligible);
  const [firstBlock, lastBlock] = parts.extent("height").map(told);
  return {
    format: declared.format, claim: run.id, beneficiary: claim.beneficiary, policy: claim.policy,
    restates: claim.restates, firstDay: timeText(claim.start).slice(0, 10),
    lastDay: timeText(claim.end - 1).slice(0, 10), network: run.network, inputs: run.inputs,
    firstBlock, lastBlock, asOf: told(parts.extent("time")[0]),
    currentAt: parts.record && told(parts.record.height),
    total: withShares(summed(markets.map(({ figures }) => figures), MARKET_SUMS)),
    eligible, contribution: tally.contribution, unbound: tally.unbound,
    leftOut: parts.wattHours - eligible - tally.contribution,
    incomplete: sites.some(({ gaps }) => gaps.length > 0),
    fallback: sites.some(({ fallback }) => fallback), markets, ...impactReport(tally, declared),
    redemptions: sortedBy(parts.redemptions.values(), "entry").map(
      ({ entry, location, redeemed, bound }) =>
        ({ entry: told(entry), location, kilowattHours: told(redeemed), bound })),
    certificates: sortedBy(parts.certificates.values(), "run"),
    retirements: sortedBy(parts.retirements.values(), "run"), basis: BASIS,
    sources: declared.format > 1 ? factorSources(declared) : undefined,
  };
}
