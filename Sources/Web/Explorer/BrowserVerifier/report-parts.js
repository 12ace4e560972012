// Displays the result of checking a report's ZIP file.
import { element, facts, stepList, table, written } from "./page-parts.js";
import { FILTERS } from "./report-template.js";
import { timeText } from "./statement.js";
import { fileVerdict } from "./verdict.js";
import { countryName, day, exactTime, localDecimal, tr } from "./words.js";

/** @import {ReportResult} from "./report-check.js" */

const REPORT_MEANINGS = {
  archive: tr("The ZIP file is readable and has exactly the files of a report."),
  claim: tr("The consumption, policy and emission factors are well-formed."),
  proofs: tr("The proofs hold, and each D-REC was redeemed once for this beneficiary and period."),
  figures: tr("Every figure and table is the same when recomputed."),
};
const BASIS_BADGES = {
  proved: ["good", tr("Proved")], declared: ["waiting", tr("Declared")],
  computed: ["neutral", tr("Computed")],
};

/**
 * A figure, rounded as in report.html.
 * @type {(value: number | undefined, filter: string, unit?: string) => string}
 */
function figureText(value, filter, unit) {
  if (value === undefined) return tr("Unknown");
  return localDecimal(FILTERS[filter](value)) + (unit ? `\u00a0${unit}` : "");
}

/** @type {(basis: keyof BASIS_BADGES) => Element} */
function basisBadge(basis) {
  const [tone, word] = BASIS_BADGES[basis];
  return element("span", { class: `badge ${tone}` }, word);
}

/**
 * The name, text and basis of each figure that both the total and a market show.
 * @type {(figures: object, eligible: number) => [string, string, string][]}
 */
function matchFigures({ consumed, gap, matchedShare, hourlyShare }, eligible) {
  const share = (value) => (value === undefined ? "–" : figureText(value, "percent"));
  return [
    [tr("Consumption"), figureText(consumed, "down", "MWh"), "declared"],
    [tr("Redeemed within the policy"), figureText(eligible, "down", "MWh"), "proved"],
    [tr("Gap"), figureText(gap, "up", "MWh"), "computed"],
    [tr("Annual match"), share(matchedShare), "computed"],
    [tr("Hourly score"), share(hourlyShare), "computed"],
  ];
}

/** @type {(report: object) => Element} */
function headlineFigures({ total, eligible, devices }) {
  const figures = [
    ...matchFigures(total, eligible),
    [tr("Location-based emissions"), figureText(total.locationBased, "up", "t CO₂e"), "computed"],
    [tr("Market-based emissions"), figureText(total.marketBased, "up", "t CO₂e"), "computed"],
    [tr("Devices"), figureText(devices, "count"), "proved"],
  ];
  return element("dl", { id: "figures" }, ...figures.map(([name, text, basis]) =>
    element("div", {}, element("dt", {}, name), element("dd", {}, element("b", {}, text)),
      element("dd", {}, basisBadge(basis)))));
}

/** @type {(report: object) => Element} */
function marketTable({ total, eligible, markets }) {
  // The report's own names of countries are the buyer's text, and could mislead.
  return table(tr("By market"),
    [tr("Market"), ...matchFigures(total, eligible).map(([name]) => name)],
    markets.map((market) => [market.countries.map(countryName).join(", "),
      ...matchFigures(market.figures, market.eligible).map(([, text]) => text)]));
}

/** @type {(wattHours: number) => {amount: string}} */
const amountOf = (wattHours) => ({ amount: figureText(wattHours, "down") });

/** @type {(report: object) => Element[]} */
function caveatLines({ incomplete, unbound, leftOut, restates }) {
  return [
    incomplete && tr("Incomplete: the consumption has gaps. The scores cover only the declared "
      + "times."),
    unbound > 0 && tr("{amount} MWh are from redemptions that are not bound to this claim. Another "
      + "report could count them too.", amountOf(unbound)),
    leftOut > 0 && tr("{amount} MWh are left out, because they are recalled, frozen or doubted.",
      amountOf(leftOut)),
    ...restates.map((id) =>
      tr("Restated: this report replaces claim {id}.", { id: element("code", {}, id) })),
  ].filter(Boolean).map((text) => element("li", {}, text));
}

/** @type {(report: object) => Element[]} */
function figureNotes({ total, contribution, fallback, policy, markets, currentAt }) {
  // Otherwise a market named Germany could be matched with Kenyan energy unnoticed.
  const joint = policy.markets.filter(
    (area) => area.length > 1 && markets.some(({ countries }) => area.includes(countries[0])));
  return [
    currentAt === undefined
      ? tr("This file does not prove that no other report counts the same redemptions.")
      : tr("This claim was the current one at block {height}. The statement of each of its "
        + "redemptions says whether it has been replaced since.", { height: currentAt }),
    ...joint.map((area) => tr("The policy treats these countries as one market: {countries}.",
      { countries: area.map(countryName).join(", ") })),
    tr("Proved figures come from the ledger. Declared ones come from the buyer and were not "
      + "checked. Computed ones follow from both."),
    total.withoutHours > 0 && tr("{amount} MWh of consumption have no hours, and count as "
      + "unmatched by the hour.", amountOf(total.withoutHours)),
    total.other > 0
      && tr("{amount} MWh are declared as covered by other instruments.", amountOf(total.other)),
    contribution > 0 && tr("{amount} MWh outside the policy are a contribution. They count for "
      + "impact only.", amountOf(contribution)),
    fallback && tr("Without a residual mix, unmatched energy uses the grid average."),
    tr("The buyer chose the policy; report.html lists its criteria. Whether a reporting framework "
      + "accepts these certificates was not checked."),
  ].filter(Boolean).map((text) => element("p", { class: "note" }, text));
}

/**
 * The tone and the content of the page's status.
 * @type {(result: ReportResult) => [string, ...Element[]]}
 */
export function reportVerdict(result) {
  const { holds, failedStep, reason, report } = result;
  const lead = (text) => element("p", { class: "lead", id: "sentence" }, text);
  if (!holds) {
    return ["state-failed", element("h2", {}, tr("The report does not hold")),
      lead(tr("This check failed: “{check}”", { check: REPORT_MEANINGS[failedStep] })),
      element("p", { lang: "en" }, written(reason))];
  }
  const summary = lead(tr("The figures of {beneficiary} for {firstDay} to {lastDay} follow from "
    + "its declared consumption and its redeemed D-RECs.", {
    beneficiary: element("b", {}, written(report.beneficiary)),
    firstDay: day(Date.parse(report.firstDay)), lastDay: day(Date.parse(report.lastDay)),
  }));
  const caveats = caveatLines(report);
  const tone = fileVerdict(result) === "faulty" ? "state-faulty" : "state-open";
  return caveats.length === 0 ? ["state-good", element("h2", {}, tr("The report holds")), summary]
    : [tone, element("h2", {}, tr("The report holds, with caveats")), summary,
      element("ul", { id: "caveats" }, ...caveats)];
}

/** @type {(result: ReportResult) => Element[]} */
export function reportDetails({ holds, steps, report }) {
  const checked = [
    element("h2", {}, tr("Step by step")), stepList(steps, (step) => REPORT_MEANINGS[step]),
  ];
  if (!holds) return checked;
  return [
    headlineFigures(report),
    element("div", { class: "card" }, marketTable(report), ...figureNotes(report)),
    facts([
      [tr("Claim id"), element("code", {}, report.claim)],
      [tr("Policy"), written(report.policy.name)],
      [tr("Ledger"), tr("as of block {height}, {time}",
        { height: report.firstBlock, time: exactTime(timeText(report.asOf)) })],
    ]),
    ...checked,
  ];
}
