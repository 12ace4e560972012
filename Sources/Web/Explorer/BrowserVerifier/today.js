// Asks the page's own node whether a proof or a report is still good. The amounts here only word
// a change: `today-proof.js` finds every change, also one without words.
import { element, energyOf } from "./page-parts.js";
import { isBefore, meetings } from "./ranges.js";
import { fetchFromNode, isReportCurrent, todaysProof } from "./today-proof.js";
import { isRecalled } from "./verified-parts.js";
import { FAULTS } from "./verified.js";
import { listOf, tr } from "./words.js";

/**
 * @typedef {{range: string, kilowattHours: number, standing: string, use: string,
 *   notes: string[]}} TodaysPart
 * @typedef {{hasNewFault: boolean, redeemed: number, writtenOff: number, transferred: number,
 *   cancelled: number, differs: boolean}} Changes
 * @typedef {{standing: string, box: Element, hasFault?: boolean}} Today
 */

const DAY_MILLISECONDS = 86_400_000;

/** A node's own reason for not answering, as opposed to a page without a node. */
class NodeCannotTell extends Error {}

/** @type {(path: string) => Promise<any>} */
async function askNode(path) {
  return (await fetchFromNode(path)).json();
}

/**
 * A node refuses a range with too many lots, which is then halved.
 * @type {(range: string) => Promise<{standingParts: TodaysPart[], refills?: object[]}[]>}
 */
async function todaysHoldings(range) {
  try {
    return [await askNode(`/v1/drecs/${range}`)];
  } catch (error) {
    if (error.cause !== 400 || energyOf(range) < 2) throw error;
    const [, series, first, last] = /^(.*-)(\d+)\.\.(\d+)$/.exec(range);
    const middle = (BigInt(first) + BigInt(last)) / 2n;
    return [...await todaysHoldings(`${series}${first}..${middle}`),
      ...await todaysHoldings(`${series}${middle + 1n}..${last}`)];
  }
}

/**
 * Ascending copies with parsed ranges, as `meetings` takes them.
 * @type {(items: {range: string}[]) => {range: object}[]}
 */
function withParsedRanges(items) {
  return items.map((item) => {
    const [project, vintage, first, last = first] = item.range.match(/\d+/g).map(BigInt);
    return { ...item, range: { project, vintage, first, last } };
  }).sort((one, other) => (isBefore(one.range, other.range) ? -1 : 1));
}

/** @type {(met: {range: object}[]) => number} */
function metEnergy(met) {
  return met.reduce((all, { range }) => all + Number(range.last - range.first) + 1, 0);
}

/**
 * The kWh of some parts, as far as a report counts them. A proof counts all.
 * @type {(parts: TodaysPart[], inReport: {range: object}[] | null) => number}
 */
function countedEnergy(parts, inReport) {
  if (!inReport) return parts.reduce((all, part) => all + Number(part.kilowattHours), 0);
  return metEnergy(meetings(withParsedRanges(parts), inReport));
}

/** @type {(part: TodaysPart) => boolean} */
function isVoid(part) {
  return ["frozen", "withdrawn"].includes(part.standing) && !isRecalled(part);
}

/**
 * The kWh that got other readings after the file's block.
 * @type {(parts: TodaysPart[], inReport: object[] | null, refills: object[], block: number)
 *   => number}
 */
function replacedEnergy(parts, inReport, refills, block) {
  const later = [];
  // Two refills can share a D-REC, which counts once.
  for (const { range } of withParsedRanges(refills.filter((refill) => refill.block > block))) {
    const last = later.at(-1)?.range;
    if (!last || isBefore(last, range)) later.push({ range });
    else if (range.last > last.last) last.last = range.last;
  }
  const good = withParsedRanges(parts.filter(({ standing }) => !FAULTS.includes(standing)));
  const met = meetings(good, later);
  return metEnergy(inReport ? meetings(met, inReport) : met);
}

/**
 * The kWh under registry numbers that a proof shows, and that today's proof no longer has.
 * @type {(statement: object, today: object, parts: TodaysPart[]) => number}
 */
function cancelledEnergy(statement, today, parts) {
  const numbersOf = ({ range, number, block }) => `${range} ${number} ${block}`;
  const standing = new Set(today.certificates.filter((one) => one.issued).map(numbersOf));
  const gone = withParsedRanges(
    statement.certificates.filter((one) => one.issued && !standing.has(numbersOf(one))))
    .map(({ range }) =>
      ({ range: { ...range, first: (range.first - 1n) * 1000n + 1n, last: range.last * 1000n } }));
  // A proof without history omits the numbers of redeemed D-RECs.
  const hasHistory = !["holdings", "totals"].includes(today.depth);
  return metEnergy(
    meetings(withParsedRanges(parts.filter(({ use }) => hasHistory || use !== "redeemed")), gone));
}

/**
 * What happened to a proof's D-RECs after it was made.
 * @type {(statement: object, today: {statement: object, differs: boolean}, parts: TodaysPart[])
 *   => Changes}
 */
function changesSince(statement, today, parts) {
  const met = meetings(withParsedRanges(parts), withParsedRanges(statement.standingParts));
  const added = (test) => metEnergy(met.filter(({ one, other }) => test(one) && !test(other)));
  const lots = meetings(withParsedRanges(today.statement.lots), withParsedRanges(statement.lots));
  return {
    hasNewFault: added(isRecalled) + added(isVoid) > 0,
    redeemed: added(({ use }) => use === "redeemed"),
    writtenOff: added(({ use, standing }) => use === "retired" && standing !== "withdrawn"),
    transferred: metEnergy(lots.filter(({ one, other }) => one.owner !== other.owner)),
    cancelled: cancelledEnergy(statement, today.statement, parts), differs: today.differs,
  };
}

/** @type {(run: object) => Promise<boolean>} */
async function hasSuspendedDevice({ replay }) {
  if (!replay?.device && !replay?.revisions) return false;
  const devices = replay.device ? `D${replay.subject.number}` : replay.subject.id;
  return (await askNode(`/v1/suspended-devices?devices=${devices}`)).devices.length > 0;
}

/** @type {(isReport: boolean) => string[]} */
function differingVerdict(isReport) {
  return ["outOfDate", tr("Out of date: today’s proof differs from the file"), isReport
    ? tr("Do not accept its figures. Ask for a renewed report.")
    : tr("The file shows an earlier state. Ask for a new proof.")];
}

/**
 * The verdict, its headline and advice, as `drec verify --online` finds them. Only a proof has
 * changes.
 * @type {(parts: TodaysPart[], inReport: object[] | null, isRestated: boolean,
 *   changes: Changes | null, replaced: number) => string[]}
 */
function todaysVerdict(parts, inReport, isRestated, changes, replaced) {
  /** @type {(test: (part: TodaysPart) => boolean) => number} */
  const counted = (test) => countedEnergy(parts.filter(test), inReport);
  const total = counted(() => true);
  const recalled = counted(isRecalled);
  const voided = counted(isVoid);
  const doubted = counted((part) => !isRecalled(part) && !isVoid(part)
    && (part.standing === "doubted" || part.notes.includes("recallProposed")));
  const isFaulty = recalled + voided > 0;
  const { hasNewFault = isFaulty, redeemed = 0, writtenOff = 0, transferred = 0, cancelled = 0 }
    = changes ?? {};
  const found = [
    [recalled, tr("{amount} kWh recalled", { amount: recalled })],
    [voided, tr("{amount} kWh frozen or withdrawn", { amount: voided })],
    [doubted, tr("{amount} kWh doubted", { amount: doubted })],
    [replaced, tr("{amount} kWh with other readings since a correction", { amount: replaced })],
    [redeemed, tr("{amount} kWh since redeemed", { amount: redeemed })],
    [writtenOff, tr("{amount} kWh since written off", { amount: writtenOff })],
    [transferred, tr("{amount} kWh since transferred", { amount: transferred })],
    [cancelled, tr("{amount} kWh cancelled by the registry", { amount: cancelled })],
  ].filter(([amount]) => amount > 0).map(([, label]) => label);
  const advice = !changes ? tr("Do not accept its figures. Ask for a renewed report.")
    : isFaulty ? tr("Do not buy or count this energy.")
      : tr("The file shows an earlier state. Ask for a new proof.");
  if (isRestated && !isFaulty) {
    return ["outOfDate", tr("Out of date: a newer report has replaced it"), advice];
  }
  if (hasNewFault || (isFaulty && changes?.differs)
    || redeemed + writtenOff + transferred + cancelled + replaced > 0) {
    return ["outOfDate", outOfDateHeadline(found, total, recalled, voided), advice];
  }
  if (isFaulty) {
    const values = { total, findings: listOf(found) };
    return ["faulty", tr("Still faulty: its {total} kWh include {findings}", values), advice];
  }
  if (doubted > 0) {
    return ["doubted", tr("In doubt: {amount} of its {total} kWh", { amount: doubted, total }),
      tr("Wait for the outcome before you rely on this energy.")];
  }
  if (changes?.differs) return differingVerdict(false);
  const headline = total > 0 ? tr("Valid today: all {total} kWh", { total })
    : tr("Valid today: nothing has changed");
  return ["valid", headline,
    tr("Nothing is recalled or in doubt. This is this site’s answer, not a proof.")];
}

/** @type {(found: string[], total: number, recalled: number, voided: number) => string} */
function outOfDateHeadline(found, total, recalled, voided) {
  if (found.length === 1 && recalled > 0) {
    return tr("Out of date: {amount} of its {total} kWh are recalled", { amount: recalled, total });
  }
  if (found.length === 1 && voided > 0) {
    return tr("Out of date: {amount} of its {total} kWh are frozen or withdrawn",
      { amount: voided, total });
  }
  return tr("Out of date: its {total} kWh include {findings}", { total, findings: listOf(found) });
}

/**
 * The file's energy beside today's, if they differ.
 * @type {(parts: TodaysPart[], inReport: object[] | null) => Element[]}
 */
function comparison(parts, inReport) {
  const total = countedEnergy(parts, inReport);
  const left = countedEnergy(parts.filter(({ standing }) => !FAULTS.includes(standing)), inReport);
  if (left === total) return [];
  const replaced = countedEnergy(
    parts.filter(({ notes }) => notes.includes("recallReplaced")), inReport);
  return [element("ul", {}, ...[
    tr("In the file: {amount} kWh", { amount: total }),
    tr("Counting today: {amount} kWh", { amount: left }),
    tr("Replaced or settled since: {amount} kWh", { amount: replaced }),
  ].map((line) => element("li", {}, line)))];
}

/** @type {(part: TodaysPart) => boolean} */
function isInQuestion({ standing, notes }) {
  return FAULTS.includes(standing) || notes.includes("recallProposed");
}

/** @type {(result: any, network: string) => Promise<Today>} */
async function askForVerdict({ statement, levels, report, run }, network) {
  const status = await askNode("/v1/status");
  // An earlier state would look like a later change, and a node that is cut off stays ready.
  const block = statement ? levels.current.height : report.lastBlock;
  const isBehind = status.height < block
    || Date.now() - Date.parse(status.headTime) > DAY_MILLISECONDS;
  if (status.network.hash !== network || !status.ready || isBehind) throw new NodeCannotTell();
  if (await hasSuspendedDevice(run)) {
    const box = todaysBox("doubted", tr("In doubt: the device or its owner is suspended"),
      [tr("Wait for the outcome before you rely on this energy.")], []);
    return { ...box, hasFault: true };
  }
  const counted = run.parts?.counted ?? null;
  const parts = [];
  const refills = [];
  let isRestated = false;
  for (const range of statement?.ranges ?? []) {
    for (const holding of await todaysHoldings(range)) {
      parts.push(holding.standingParts);
      refills.push(holding.refills ?? []);
    }
  }
  for (const { entry } of report?.redemptions ?? []) {
    const redemption = await askNode(`/v1/redemptions/${entry}`);
    parts.push(redemption.standingParts);
    refills.push(redemption.refills ?? []);
    isRestated ||= (redemption.restatements ?? []).some(({ claim }) => claim === report.claim);
  }
  const all = parts.flat();
  const today = statement && await todaysProof(run).catch(() => null);
  const changes = statement && changesSince(statement, today ?? { statement, differs: false }, all);
  const replaced = replacedEnergy(all, counted, refills.flat(), block);
  let [verdict, headline, advice] = todaysVerdict(all, counted, isRestated, changes, replaced);
  // Bad news needs no second proof.
  if (verdict === "valid") {
    const isCurrent = report ? await isReportCurrent(run).catch(() => null) : today && true;
    if (isCurrent === null) throw new NodeCannotTell();
    if (!isCurrent) [verdict, headline, advice] = differingVerdict(true);
  }
  const isQuestioned = verdict !== "valid" && all.some(isInQuestion);
  const list = isQuestioned ? [" ", element("a", { href: "/recalls" }, tr("Recalls"))] : [];
  const hasFault = countedEnergy(all.filter(isInQuestion), counted) > 0;
  return { ...todaysBox(verdict, headline, [advice, ...list], comparison(all, counted)), hasFault };
}

/** @type {(verdict: string, headline: string, advice: any[], figures: Element[]) => Today} */
function todaysBox(verdict, headline, advice, figures) {
  const box = element("div", { "data-standing": verdict },
    element("h2", {}, headline), element("p", {}, ...advice), ...figures);
  return { standing: verdict, box };
}

/**
 * The node's answer, with its box above a verified file's result.
 * @type {(result: any, network: string, isOffline: boolean) => Promise<Today>}
 */
export async function todaysStanding(result, network, isOffline) {
  const unknownBox = (advice) =>
    todaysBox("unknown", tr("Today’s standing is unknown"), [advice], []);
  const unknown = unknownBox(
    tr("A file cannot show later recalls or suspensions. Check it on a member’s site."));
  if (isOffline) return unknown;
  const elsewhere = unknownBox(
    tr("This site is behind, lacks the history, or belongs to another network. Check the file on "
      + "another."));
  return askForVerdict(result, network)
    .catch((error) => (error instanceof NodeCannotTell ? elsewhere : unknown));
}
