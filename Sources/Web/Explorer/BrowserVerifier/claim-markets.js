// A claim's markets, and the sharing of energy among their hours and months.
import { need } from "./bytes.js";
import { DAY_SECONDS, HOUR_SECONDS } from "./claim.js";

/** @import {Claim, Interval, Site} from "./claim.js" */
/**
 * @typedef {object} Market
 * @property {string[]} area all its countries, also those without a site
 * @property {string[]} countries those with a site, ascending
 * @property {Site[]} sites
 * @property {number} start
 * @property {number} end
 * @property {number} offset
 * @property {(Interval & {month: string})[]} months
 * @property {Profile} demand
 * @property {Profile} eligible
 * @property {Map<string, {country: string, year: number, vintage: bigint, isRegistered: boolean,
 *   wattHours: number}>} groups the eligible energy as cdp.csv lists it
 */

const MOST_MARKETS = 250;
export const LONGEST_MONTHLY = 35 * DAY_SECONDS;

/**
 * ⌊amount · part / whole⌋, exactly; 0 if there is no whole.
 * @type {(amount: number, part: number, whole: number) => number}
 */
export function proportion(amount, part, whole) {
  if (whole === 0) return 0;
  const product = amount * part;
  return Number.isSafeInteger(product) ? (product - (product % whole)) / whole
    : Number((BigInt(amount) * BigInt(part)) / BigInt(whole));
}

/** Energy in total, and by a market's slots. Slots without energy take no memory. */
export class Profile {
  total = 0;
  /** @type {Map<number, number>} */
  hours = new Map();
  /** @type {Map<number, number>} */
  months = new Map();

  /** @param {Market} market */
  constructor(market) {
    this.market = market;
  }

  /**
   * Adds equal amounts of one interval, each of which is rounded by itself.
   * @type {(wattHours: number, interval: Interval, times?: number) => void}
   */
  add(wattHours, { start, end }, times = 1) {
    const { market } = this;
    const seconds = end - start;
    this.total += wattHours * times;
    if (wattHours * times === 0 || seconds > LONGEST_MONTHLY) return;
    const share = (slots, index, from, until) => {
      if (until <= start || end <= from) return;
      const part = proportion(wattHours, Math.min(until, end) - start, seconds)
        - proportion(wattHours, Math.max(from, start) - start, seconds);
      if (part > 0) slots.set(index, (slots.get(index) ?? 0) + part * times);
    };
    market.months.forEach((month, index) => share(this.months, index, month.start, month.end));
    if (seconds > HOUR_SECONDS) return;
    for (let hour = Math.max(0, hourAt(market, start)); hour <= hourAt(market, end - 1); hour += 1) {
      const from = market.start + hour * HOUR_SECONDS;
      share(this.hours, hour, from, Math.min(from + HOUR_SECONDS, market.end));
    }
  }
}

/** @type {(market: Market, time: number) => number} */
export const hourAt = (market, time) => Math.floor((time - market.start) / HOUR_SECONDS);

/**
 * The energy of one hour or month.
 * @type {(market: Market, unit: "hours" | "months", index: number) =>
 *   {demand: number, eligible: number, matched: number}}
 */
export function slotOf(market, unit, index) {
  const demand = market.demand[unit].get(index) ?? 0;
  const eligible = market.eligible[unit].get(index) ?? 0;
  return { demand, eligible, matched: Math.min(demand, eligible) };
}

/** @type {(market: Market) => number} */
export const matchedIn = ({ demand, eligible }) => Math.min(demand.total, eligible.total);

/** @type {(market: Market, sites: Site[]) => Profile} */
export function demandOf(market, sites) {
  const demand = new Profile(market);
  for (const { name, runs } of sites) {
    const misaligned = `site ${name}: a row of up to an hour is not inside one hour of its market`;
    for (const run of runs) {
      run.wattHours.forEach((wattHours, row) => {
        const start = run.start + row * run.seconds;
        const end = start + run.seconds;
        need(run.seconds > HOUR_SECONDS || hourAt(market, start) === hourAt(market, end - 1),
          misaligned);
        demand.add(wattHours - (run.other?.[row] ?? 0), { start, end });
      });
    }
  }
  return demand;
}

/** @type {(claim: Claim, market: Market) => Market["months"]} */
function monthsOf(claim, market) {
  const months = [];
  const { monthShifts = [] } = market.sites.find((site) => site.start === market.start);
  const date = new Date(claim.start * 1000);
  while (date.getTime() / 1000 < claim.end) {
    const month = date.toISOString().slice(0, 7);
    const next = date.setUTCMonth(date.getUTCMonth() + 1, 1) / 1000;
    const shift = monthShifts[months.length] ?? 0;
    months.push({
      month, start: months.at(-1)?.end ?? market.start,
      end: next < claim.end ? Math.min(next - market.offset + shift, market.end) : market.end,
    });
  }
  return months;
}

/**
 * A map's value, which is created if it is missing.
 * @type {<K, V>(map: Map<K, V>, key: K, create: () => V) => V}
 */
export function ensured(map, key, create) {
  if (!map.has(key)) map.set(key, create());
  return map.get(key);
}

/**
 * The markets with their demand, and no eligible energy yet.
 * @type {(claim: Claim) => Market[]}
 */
export function marketsOf(claim) {
  const areas = new Map(claim.policy.markets.flatMap((area) => area.map((code) => [code, area])));
  const sitesByArea = new Map();
  for (const site of claim.sites) {
    ensured(sitesByArea, ensured(areas, site.country, () => [site.country]), () => []).push(site);
  }
  need(sitesByArea.size <= MOST_MARKETS, `more than ${MOST_MARKETS} markets`);
  return Array.from(sitesByArea, ([area, sites]) => {
    const start = Math.min(...sites.map((site) => site.start));
    const market = {
      area, sites, countries: [...new Set(sites.map((site) => site.country))].sort(), start,
      end: Math.max(...sites.map((site) => site.end)), offset: claim.start - start,
      groups: new Map(),
    };
    market.months = monthsOf(claim, market);
    market.demand = demandOf(market, sites);
    market.eligible = new Profile(market);
    return market;
  });
}
