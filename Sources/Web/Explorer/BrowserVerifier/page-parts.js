// What the page shows of a report.
import { countryName, day, exactTime, grouped, labelOf, tr } from "./words.js";

// What each step says, for people.
const MEANINGS = {
  format: tr("The file is complete and in canonical form."),
  genesis: tr("It is about the network of the genesis file."),
  authorities: tr("Each change of authorities was voted for by the previous authorities."),
  head: tr("The block it refers to was finalized by the authorities."),
  log: tr("Every entry is in that block’s log."),
  signatures: tr("Every entry was signed by exactly the signers it names."),
  state: tr("Every owner, status and key is in that block’s state."),
  keys: tr("The signers’ keys were in force, and permit what was done."),
  lineage: tr("No step is missing between issuance and the current owners."),
  energy: tr("Meter readings add up to the D-RECs, without a gap or an overlap."),
  witnesses: tr("Authorities cosigned the log, and it extends earlier ones."),
};
const HELD = tr("The D-RECs have these owners, and were redeemed or written off by these entries.");
// The same for files without readings or history, by their depth.
const SHALLOW_MEANINGS = {
  issuance: { energy: tr("The issued energy adds up to the D-RECs, except for what is frozen.") },
  holdings: { lineage: HELD, energy: tr("No frozen energy is left out.") },
  totals: { lineage: HELD, energy: tr("The file shows how much of each series is frozen.") },
  origins: { lineage: HELD },
};
const DEVICES_MEANINGS = {
  lineage: tr("Each device has a revision in that block’s state."),
  energy: tr("The file has no unused parts."),
};
// A part of a report can have over 100,000 readings, which would stall the browser.
const MOST_TABLE_ROWS = 20_000;
const MARKS = {
  holds: ["good", "✓", tr("holds")], fails: ["bad", "✗", tr("fails")],
  unchecked: ["unchecked", "–", tr("not checked")],
  "not asked": ["unchecked", "–", tr("not asked")],
};
const HOLDINGS = {
  active: (values) => tr("{amount} kWh owned by {owner} and not redeemed yet.", values),
  listed: (values) => tr("{amount} kWh owned by {owner} and offered for sale.", values),
  "registry locked": (values) =>
    tr("{amount} kWh owned by {owner} and bound to certificates of a registry.", values),
  redeemed: (values) => tr("{amount} kWh redeemed by {owner}.", values),
  retired: (values) => tr("{amount} kWh written off, last held by {owner}.", values),
  unknown: (values) => tr("{amount} kWh owned by {owner}.", values),
};

/** An element with attributes and content; text stays text. */
export function element(name, attributes = {}, ...content) {
  const result = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) result.setAttribute(key, value);
  result.append(...content);
  return result;
}

// What is not seen: also letters and marks that fonts leave blank.
const HIDDEN = new RegExp("(?![\\u200c\\u200d])[\\p{Cc}\\p{Cf}\\p{Cn}\\p{Co}\\p{Cs}\\u2028\\u2029"
  + "\\u034f\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f\\u2800\\u3164\\uffa0"
  + "\\u{e0100}-\\u{e01ef}]", "u");
const MARK = /[\p{Mn}\p{Me}]/u;
const MOST_MARKS = 4;

/** Text that somebody wrote: hidden characters shown, its direction isolated. */
export function written(text) {
  // A mark at the beginning would go over what stands before the text.
  let marks = MOST_MARKS;
  return element("bdi", {}, Array.from(text, (character) => {
    marks = MARK.test(character) ? marks + 1 : 0;
    if (marks <= MOST_MARKS && !HIDDEN.test(character)) return character;
    return `[U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}]`;
  }).join(""));
}

/** The days of a window, whose end is not in it. */
function days(starts, ends) {
  const first = day(Date.parse(starts.reduce((one, other) => (one < other ? one : other))));
  const last = day(Date.parse(ends.reduce((one, other) => (one > other ? one : other))) - 1000);
  return first === last ? tr("on {day}", { day: first })
    : tr("from {firstDay} to {lastDay}", { firstDay: first, lastDay: last });
}

/** How many D-RECs or EACs an id names. */
export function energyOf(range) {
  const [, first, last] = /-(\d+)(?:\.\.(\d+))?$/.exec(range);
  return Number(BigInt(last ?? first) - BigInt(first) + 1n);
}

function originSentence({ kilowattHours, sources, projects }) {
  const countries = [...new Set(projects.map(({ country }) => countryName(country)))].join(", ");
  const amount = BigInt(kilowattHours);
  // A file has no readings of frozen energy, and none at all if its depth is less.
  const origin = sources.length === 0 ? tr("{amount} kWh of solar energy", { amount })
    : tr("{amount} kWh from {count} device, generated {during}", {
      plural: "{amount} kWh from {count} devices, generated {during}", amount,
      count: new Set(sources.map((source) => source.device)).size,
      during: days(sources.map((source) => source.start), sources.map((source) => source.end)),
    });
  return countries === "" ? `${origin}.` : `${origin} (${countries}).`;
}

function gradeSentence(grade) {
  return {
    declared: tr("Declared: the energy rests on its owner’s word."),
    reviewed: tr("Reviewed: an independent reviewer had approved the device."),
    signed: tr("Signed: the checked meter of an approved device signed the readings."),
    attested: tr("Attested: independent attestors confirmed the readings."),
  }[grade];
}

function redemptionSentence({ account, beneficiary, start, end }) {
  const values = { account, beneficiary: written(beneficiary), during: days([start], [end]) };
  return beneficiary === ""
    ? tr("It was redeemed by {account} for the use of electricity {during}.", values)
    : tr("It was redeemed by {account} on behalf of {beneficiary} for the use of electricity "
      + "{during}.", values);
}

function holdingSentences({ lots, sources }) {
  const amounts = new Map();
  for (const { range, owner, status } of lots) {
    const key = `${status}\n${owner}`;
    amounts.set(key, (amounts.get(key) ?? 0) + energyOf(range));
  }
  const sentences = [...amounts].map(([key, amount]) => {
    const [status, owner] = key.split("\n");
    return HOLDINGS[status]({ amount, owner });
  });
  if (sources.some((source) => source.withdrawn)) {
    sentences.push(tr("Readings behind them were withdrawn later."));
  }
  return sentences;
}

/** The summary of a valid proof, as the content of a paragraph. */
export function sentence(statement) {
  const { subject, account, device, lots, redemptions, standingParts } = statement;
  const labels = ({ id, kind, status, country }) =>
    ({ id, kind: labelOf(kind), status: labelOf(status), country: countryName(country) });
  if (subject.kind === "devices") {
    return [tr("These devices are registered: {devices}. The file may omit some of their "
      + "revisions.", { devices: subject.id.replaceAll(",", ", ") })];
  }
  if (subject.kind === "claims") {
    return [tr("The ledger has recorded claims of {account}. Verify the whole report to see "
      + "whether its claim is current.", { account: subject.id.split(":")[0] })];
  }
  if (account) {
    return [tr("{name} ({id}, {country}) is registered. Kind: {kind}. Status: {status}.",
      { ...labels(account), name: written(account.legalName || account.id) })];
  }
  if (device) {
    return [tr("{id} is a device of {capacity} W ({kind}, {country}), owned by {owner}. Its status "
      + "from {day}: {status}. Whether a later revision replaced this one is not shown.", {
      ...labels(device), capacity: BigInt(device.capacityWatts), owner: device.owner,
      day: day(Date.parse(device.effective)),
    })];
  }
  const isOneRedemption = subject.kind === "redemption"
    || (lots.every((lot) => lot.status === "redeemed") && redemptions.length === 1);
  const rest = isOneRedemption ? [redemptionSentence(redemptions[0])] : holdingSentences(statement);
  if (standingParts.some(({ notes }) => notes.includes("estimated"))) {
    rest.push(tr("It includes energy derived from payments, not measured."));
  }
  rest.push(gradeSentence(statement.grade));
  return [originSentence(statement), ...rest.flatMap((one) => [" ", one])];
}

/** Four levels, apart: what was checked, what failed, and what nobody could check. */
export function levels(report) {
  const verdict = (step) => report.steps.find((line) => line.step === step).verdict;
  const state = (last, ...steps) => {
    if (verdict(last) === "holds") return "holds";
    return [last, ...steps].some((step) => verdict(step) === "fails") ? "fails" : "unchecked";
  };
  const { witnessed } = report.levels;
  const witnesses = verdict("witnesses");
  const cosigners = tr("cosigned by {count} authority",
    { plural: "cosigned by {count} authorities", count: witnessed });
  return element("ul", { class: "levels" },
    level(tr("Included"), state("signatures", "log"), tr("in the log, as it was signed")),
    level(tr("Final"), state("head", "authorities", "genesis"),
      tr("voted by a quorum of authorities")),
    level(tr("Current"), state("state"), currentText(report)),
    level(tr("Witnessed"), witnesses === "holds" && witnessed === 0 ? "not asked" : witnesses,
      witnessed > 0 ? cosigners : tr("no cosignature of the log counts")));
}

/** What the state says is as of a block; of a device it says what one revision is. */
function currentText({ levels: { current }, statement }) {
  if (current === null) return tr("owners and statuses");
  const asOf = { height: current.height, time: exactTime(current.time) };
  if (!statement?.device) return tr("as of block {height}, {time}", asOf);
  return Date.parse(statement.device.effective) > Date.parse(current.time)
    ? tr("this revision as of block {height}, {time}, not in force then; later revisions were "
      + "not searched for", asOf)
    : tr("this revision as of block {height}, {time}; later revisions were not searched for",
      asOf);
}

function level(name, verdict, text) {
  const [style, mark, word] = MARKS[verdict];
  return element("li", { class: style, "data-level": name, "data-verdict": verdict },
    element("strong", { class: "verdict", "data-mark": mark }, `${name}: ${word}`),
    element("span", {}, text));
}

/** What a step shows; where energy is frozen no reads are asked for. */
function shownBy(step, { statement, revisions }) {
  const meaning = (revisions ? DEVICES_MEANINGS : SHALLOW_MEANINGS[statement?.depth])?.[step];
  if (meaning) return meaning;
  return step === "energy" && statement?.frozen.length > 0
    ? tr("Meter readings add up to the D-RECs, except for what is frozen.") : MEANINGS[step];
}

export function steps(report) {
  return stepList(report.steps, (step) => shownBy(step, report));
}

/**
 * @type {(lines: {step: string, verdict: string, detail: string}[],
 *   meaningOf: (step: string) => string) => Element}
 */
export function stepList(lines, meaningOf) {
  return element("ol", { class: "checks", "aria-label": tr("Steps of the check") },
    ...lines.map(({ step, verdict, detail }) => {
      const [style, mark, word] = MARKS[verdict];
      return element("li", { "data-step": step },
        element("span", { class: `verdict ${style}`, "data-mark": mark }, word),
        element("span", {}, element("code", {}, step), ` – ${meaningOf(step)}`),
        element("span", { class: "found", lang: "en" }, written(detail)));
    }));
}

export function table(caption, heads, rows) {
  if (rows.length > MOST_TABLE_ROWS) {
    return table(tr("{caption} (the first {shown} of {total} rows)",
      { caption, shown: MOST_TABLE_ROWS, total: rows.length }),
    heads, rows.slice(0, MOST_TABLE_ROWS));
  }
  return element("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": caption },
    element("table", {},
      element("caption", {}, caption),
      element("thead", {}, element("tr", {},
        ...heads.map((head) => element("th", { scope: "col" }, head)))),
      element("tbody", {}, ...rows.map((row) => element("tr", {},
        ...row.map((cell, place) => element("td", { "data-label": heads[place] }, cell)))))));
}

export function facts(pairs) {
  return element("dl", { class: "facts" }, ...pairs.map(([name, ...values]) =>
    element("div", {}, element("dt", {}, name), element("dd", {}, ...values))));
}

/** Everything that a valid proof proves, in tables. */
export function statementTables({ statement, revisions = [] }) {
  const tables = [];
  const add = (caption, heads, rows) => {
    if (rows.length > 0) tables.push(table(caption, heads, rows));
  };
  add(tr("Devices"),
    [tr("Device"), tr("From"), tr("Kind"), tr("Country"), tr("Capacity"), tr("Commissioned"),
      tr("Owner"), tr("Status")],
    revisions.map((one) => [one.id, one.effective, labelOf(one.kind),
      written(countryName(one.country)), `${grouped(one.capacityWatts)} W`,
      day(Date.parse(one.commissioned)), one.owner, labelOf(one.status)]));
  add(tr("Meter readings behind this energy"),
    [tr("Device"), tr("From"), tr("Until"), tr("Share (Wh)"), tr("Entry")],
    statement.sources.map((source) => [source.device, exactTime(source.start),
      exactTime(source.end), grouped(source.shareWattHours), `#${source.entry}`]));
  add(tr("History, oldest first"),
    [tr("Step"), tr("When"), tr("D-RECs"), tr("Sender"), tr("Recipient"), tr("Entry")],
    statement.steps.map((step) => [
      labelOf(step.kind), exactTime(step.time), step.range, step.from ?? "–", step.to,
      `#${step.entry}`]));
  add(tr("Current owners"), [tr("D-RECs"), tr("Owner"), tr("Status")],
    statement.lots.map((lot) => [lot.range, lot.owner, labelOf(lot.status)]));
  add(tr("For whom it was redeemed"),
    [tr("Beneficiary"), tr("Country of consumption"), tr("Purpose"), tr("From"), tr("Until"),
      tr("Redeemed by"), tr("Entry")],
    statement.redemptions.map((one) => [written(one.beneficiary),
      written(countryName(one.location)), written(one.purpose), exactTime(one.start),
      exactTime(one.end), one.account, `#${one.entry}`]));
  return tables;
}

/** Fields that came with the proof, of its subject’s profile. */
export function shownFields(disclosed) {
  if (disclosed.length === 0) return [];
  return [element("p", {}, tr("Disclosed profile fields:")),
    facts(disclosed.map(({ name, value }) => [written(name), written(value)]))];
}

export function meaning(step) {
  return MEANINGS[step];
}
