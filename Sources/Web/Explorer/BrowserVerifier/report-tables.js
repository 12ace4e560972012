// Computes a report's CSV files, in portions that can be compared one at a time.
import { matchedIn, proportion, slotOf } from "./claim-markets.js";
import { HOUR_SECONDS, sortedBy } from "./claim.js";
import { sumOfRows } from "./report-figures.js";
import { timeText } from "./statement.js";

/** @import {Market} from "./claim-markets.js" */
/** @import {Pieces} from "./report-proofs.js" */

export const HOURS_HEADER = "issuance_id,production_starting_interval,production_ending_interval,"
  + "bundle_quantity,certificate_bundle_id_range_start,certificate_bundle_id_range_end,device,"
  + "country,redemption\n";
const SOURCING_METHOD = "Unbundled procurement of energy attribute certificates (EACs)";

/** @type {(...cells: (string | number | bigint)[]) => string} */
const csvLine = (...cells) => `${cells.join(",")}\n`;

/**
 * The lines of hours.csv for one proof.
 * @type {(eligible: Pieces[]) => string}
 */
export function hoursLines(eligible) {
  const bundles = [];
  for (const pieces of eligible) {
    const { read, window, offset, wattHours, redemption } = pieces;
    if (window.end - window.start > HOUR_SECONDS) continue;
    const last = bundles.at(-1);
    const end = offset + BigInt(wattHours);
    if (last?.first.read === read && last.first.redemption === redemption && last.end === offset) {
      last.end = end;
    } else {
      bundles.push({ first: pieces, end });
    }
  }
  return bundles.map(({ first: { series, window, offset, read, country, redemption }, end }) =>
    csvLine(series, timeText(window.start), timeText(window.end), end - offset, offset, end - 1n,
      `D${read.device}`, country, redemption.entry)).join("");
}

/** @type {(markets: Market[]) => Generator<string>} */
export function* matchTable(markets) {
  yield "market,start,demand_wh,eligible_wh,matched_wh\n";
  for (const market of markets) {
    const name = market.countries.join("+");
    const hours = new Set([...market.demand.hours.keys(), ...market.eligible.hours.keys()]);
    yield Array.from(Uint32Array.from(hours).sort(), (hour) => {
      const { demand, eligible, matched } = slotOf(market, "hours", hour);
      return csvLine(name, timeText(market.start + hour * HOUR_SECONDS), demand, eligible, matched);
    }).join("");
  }
}

/** @type {(markets: Market[]) => Generator<string>} */
export function* cdpTable(markets) {
  yield "country_of_consumption,sourcing_method,technology,mwh,tracking_instrument,"
    + "country_of_origin,commissioning_year,vintage,supply_arrangement_start_year,ecolabel\n";
  for (const market of markets) yield* cdpLines(market);
}

/** @type {(market: Market) => Generator<string>} */
function* cdpLines(market) {
  const groups = sortedBy(market.groups.values(), "country", "year", "vintage", "isRegistered");
  const demands = new Map();
  for (const { country, runs } of market.sites) {
    demands.set(country,
      (demands.get(country) ?? 0) + sumOfRows(runs, "wattHours") - sumOfRows(runs, "other"));
  }
  let [demand, taken, groupEnd, group] = [0, 0, 0, null];
  for (const country of market.countries) {
    demand += demands.get(country);
    const target = proportion(matchedIn(market), demand, market.demand.total);
    while (taken < target) {
      if (taken === groupEnd) {
        group = groups.shift();
        groupEnd += group.wattHours;
      }
      const wattHours = Math.min(target, groupEnd) - taken;
      taken += wattHours;
      yield csvLine(country, SOURCING_METHOD, "Solar",
        String(wattHours).padStart(7, "0").replace(/\d{6}$/, ".$&"),
        group.isRegistered ? "Registry certificate" : "D-REC", group.country, group.year,
        group.vintage, "", "");
    }
  }
}
