// Applies a claim's policy to the proved energy, and sums it up.
import { ensured } from "./claim-markets.js";
import { DAY_SECONDS, ZONE_SECONDS } from "./claim.js";
import { GRADES } from "./mints.js";

/** @import {Claim} from "./claim.js" */
/** @import {Market} from "./claim-markets.js" */
/** @import {Pieces} from "./report-proofs.js" */
/** @typedef {{country: string, wattHours: number, devices: Set<bigint>}} Impact */

export class Tally {
  contribution = 0;
  unbound = 0;
  /** @type {Set<bigint>} */
  devices = new Set();
  /** @type {Map<string, Impact & {kind: string, offTaker: string, grid: boolean}>} */
  origins = new Map();
  /**
   * @type {Map<string,
   *   Impact & {series: string, grade: string, firstYear: number, lastYear: number}>}
   */
  series = new Map();

  /**
   * @param {Claim} claim
   * @param {Market[]} markets which receive the eligible energy
   */
  constructor(claim, markets) {
    this.policy = claim.policy;
    this.lastYear = new Date((claim.end - 1) * 1000).getUTCFullYear();
    this.marketByCountry = new Map(markets.flatMap((one) => one.area.map((code) => [code, one])));
  }

  /**
   * Counts the pieces of a proof, and returns the eligible ones.
   * @type {(all: Pieces[]) => Pieces[]}
   */
  add(all) {
    const eligible = [];
    for (const pieces of all) {
      this.#addImpact(pieces);
      const market = this.marketByCountry.get(pieces.country);
      if (market && this.#isEligible(pieces, market)) {
        this.#addEligible(pieces, market);
        eligible.push(pieces);
      } else {
        this.contribution += pieces.wattHours;
      }
    }
    return eligible;
  }

  /** @type {(pieces: Pieces, market: Market) => boolean} */
  #isEligible({ window, year, revision, redemption, isDerived, isRegistered, grade }, market) {
    const { policy } = this;
    const start = market.start - policy.daysBefore * DAY_SECONDS;
    const end = market.end + policy.daysAfter * DAY_SECONDS;
    const middle = Math.floor((window.start + window.end) / 2);
    return this.marketByCountry.get(redemption.location) === market && !redemption.isContribution
      && start <= middle && middle < end
      && start - ZONE_SECONDS <= window.start && window.end <= end + ZONE_SECONDS
      && this.lastYear - year <= (policy.maxPlantYears ?? Infinity)
      && (revision.grid || policy.offGrid) && (!isDerived || policy.derived)
      && GRADES.indexOf(grade) >= GRADES.indexOf(policy.minGrade)
      && (isRegistered || policy.unregistered);
  }

  /** @type {(pieces: Pieces, market: Market) => void} */
  #addEligible(pieces, market) {
    const { read: { vintage }, window, offset, wattHours, country, year, isRegistered } = pieces;
    // Each D-REC's piece is rounded by itself: the first, the complete ones, and the last.
    const first = Math.min(wattHours, 1000 - Number(offset % 1000n));
    if (pieces.hasSlots) {
      market.eligible.add(first, window);
      market.eligible.add(1000, window, Math.floor((wattHours - first) / 1000));
      market.eligible.add((wattHours - first) % 1000, window);
    } else {
      market.eligible.total += wattHours;
    }
    ensured(market.groups, `${country} ${year} ${vintage} ${isRegistered}`,
      () => ({ country, year, vintage, isRegistered, wattHours: 0 })).wattHours += wattHours;
    if (!pieces.redemption.bound) this.unbound += wattHours;
  }

  /** @param {Pieces} pieces */
  #addImpact({ read, wattHours, series, country, year, grade, revision }) {
    const { kind, offTaker, grid } = revision;
    const empty = () => ({ country, wattHours: 0, devices: new Set() });
    const origin = ensured(this.origins, `${country} ${kind} ${offTaker} ${grid}`,
      () => ({ ...empty(), kind, offTaker, grid }));
    const pool = ensured(this.series, series,
      () => ({ ...empty(), series, grade, firstYear: year, lastYear: year }));
    pool.firstYear = Math.min(pool.firstYear, year);
    pool.lastYear = Math.max(pool.lastYear, year);
    for (const impact of [origin, pool]) {
      impact.wattHours += wattHours;
      impact.devices.add(read.device);
    }
    this.devices.add(read.device);
  }
}
