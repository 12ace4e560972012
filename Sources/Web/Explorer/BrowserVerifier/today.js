// Asks the page's own node whether the energy of a proof or a report is still good.
import { element, energyOf } from "./page-parts.js";
import { isBefore, meetings } from "./ranges.js";
import { tr } from "./words.js";

/**
 * @typedef {{range: string, kilowattHours: number, standing: string, notes: string[]}} TodaysPart
 */

/** @type {(path: string) => Promise<any>} */
async function askNode(path) {
  const answer = await fetch(path, { credentials: "omit", cache: "no-cache" });
  if (!answer.ok) throw new Error(path, { cause: answer.status });
  return answer.json();
}

/**
 * A node refuses a range with too many lots, which is then halved.
 * @type {(range: string) => Promise<TodaysPart[]>}
 */
async function todaysParts(range) {
  try {
    return (await askNode(`/v1/drecs/${range}`)).standingParts;
  } catch (error) {
    if (error.cause !== 400 || energyOf(range) < 2) throw error;
    const [, series, first, last] = /^(.*-)(\d+)\.\.(\d+)$/.exec(range);
    const middle = (BigInt(first) + BigInt(last)) / 2n;
    return [...await todaysParts(`${series}${first}..${middle}`),
      ...await todaysParts(`${series}${middle + 1n}..${last}`)];
  }
}

/**
 * The kWh of some parts, as far as a report counts them. A proof counts all.
 * @type {(parts: TodaysPart[], inReport: {range: object}[] | null) => number}
 */
function countedEnergy(parts, inReport) {
  if (!inReport) return parts.reduce((all, part) => all + Number(part.kilowattHours), 0);
  const parsed = parts.map(({ range }) => {
    const [project, vintage, first, last = first] = range.match(/\d+/g).map(BigInt);
    return { range: { project, vintage, first, last } };
  });
  parsed.sort((one, other) => (isBefore(one.range, other.range) ? -1 : 1));
  return meetings(parsed, inReport)
    .reduce((all, { range }) => all + Number(range.last - range.first) + 1, 0);
}

/**
 * The verdict and its headline, as `drec verify --online` finds them.
 * @type {(parts: TodaysPart[], inReport: object[] | null, isRestated: boolean) => string[]}
 */
function todaysVerdict(parts, inReport, isRestated) {
  /** @type {(test: (part: TodaysPart) => boolean) => number} */
  const counted = (test) => countedEnergy(parts.filter(test), inReport);
  const total = counted(() => true);
  let amount = counted(({ notes }) => notes.includes("recalled") || notes.includes("recallOpen"));
  if (amount > 0) {
    return ["outOfDate",
      tr("Out of date: {amount} of its {total} kWh are recalled", { amount, total })];
  }
  amount = counted(({ standing }) => ["frozen", "withdrawn"].includes(standing));
  if (amount > 0) {
    return ["outOfDate",
      tr("Out of date: {amount} of its {total} kWh are frozen or withdrawn", { amount, total })];
  }
  if (isRestated) return ["outOfDate", tr("Out of date: a newer report has replaced it")];
  amount = counted(({ standing, notes }) =>
    ["frozen", "withdrawn", "doubted"].includes(standing) || notes.includes("recallProposed"));
  return amount > 0 ? ["doubted", tr("In doubt: {amount} of its {total} kWh", { amount, total })]
    : ["valid", tr("Valid today: all {total} kWh", { total })];
}

/**
 * The file's energy beside today's, if they differ.
 * @type {(parts: TodaysPart[], inReport: object[] | null) => Element[]}
 */
function comparison(parts, inReport) {
  const total = countedEnergy(parts, inReport);
  const left = countedEnergy(
    parts.filter(({ standing }) => !["frozen", "withdrawn"].includes(standing)), inReport);
  if (left === total) return [];
  const replaced = countedEnergy(
    parts.filter(({ notes }) => notes.includes("recallReplaced")), inReport);
  return [element("ul", {}, ...[
    tr("In the file: {amount} kWh", { amount: total }),
    tr("Counting today: {amount} kWh", { amount: left }),
    tr("Replaced or settled since: {amount} kWh", { amount: replaced }),
  ].map((line) => element("li", {}, line)))];
}

/** @type {(result: any, network: string) => Promise<any[]>} */
async function askForVerdict({ statement, report, counted }, network) {
  const status = await askNode("/v1/status");
  if (status.network.hash !== network || !status.ready) throw new Error("this node cannot tell");
  const parts = [];
  let isRestated = false;
  for (const { range } of statement?.standingParts ?? []) parts.push(await todaysParts(range));
  for (const { entry } of report?.redemptions ?? []) {
    const redemption = await askNode(`/v1/redemptions/${entry}`);
    parts.push(redemption.standingParts);
    isRestated ||= (redemption.restatements ?? []).some(({ claim }) => claim === report.claim);
  }
  const all = parts.flat();
  return [...todaysVerdict(all, counted, isRestated), ...comparison(all, counted)];
}

/**
 * The box above a verified file's result; none if the file has no energy.
 * @type {(result: any, network: string, isOffline: boolean) => Promise<Element[]>}
 */
export async function todaysStanding(result, network, isOffline) {
  if (!result.report && !result.statement?.standingParts?.length) return [];
  const unknown = ["unknown", tr("Today’s standing is unknown")];
  const [verdict, headline, ...figures] = isOffline ? unknown
    : await askForVerdict(result, network).catch(() => unknown);
  const advice = {
    valid: tr("Nothing is recalled or in doubt. This is this site’s answer, not a proof."),
    doubted: tr("Wait for the outcome before you rely on this energy."),
    outOfDate: result.report ? tr("Do not accept its figures. Ask for a renewed report.")
      : tr("Do not buy or count this energy."),
    unknown: tr("A file cannot show later recalls or suspensions. Check it on a member’s site."),
  }[verdict];
  const list = ["doubted", "outOfDate"].includes(verdict)
    ? [" ", element("a", { href: "/recalls" }, tr("Recalls"))] : [];
  return [element("div", { "data-standing": verdict },
    element("h2", {}, headline), element("p", {}, advice, ...list), ...figures)];
}
