// What the page shows of a report.

// What each step says, for people.
const MEANINGS = {
  format: "The file is complete and in canonical form.",
  genesis: "It is about the network of the genesis document.",
  authorities: "Each change of authorities was voted for by the previous authorities.",
  head: "The block it refers to was finalized by the authorities.",
  log: "Every entry is in that block’s log.",
  signatures: "Every entry was signed by exactly the signers it names.",
  state: "Every owner, status and key is in that block’s state.",
  keys: "The signers’ keys were in force, and permit what was done.",
  lineage: "No step is missing between the mints and the current owners.",
  energy: "Meter reads add up to the D-RECs, without a gap or an overlap.",
  witnesses: "Authorities cosigned the log, and it extends earlier ones.",
};
const HELD = "The D-RECs have these owners, and were redeemed or retired by these entries.";
// The same for files without readings, by their depth.
const SHALLOW_MEANINGS = {
  issuance: { energy: "The issued energy adds up to the D-RECs, except for what is frozen." },
  holdings: { lineage: HELD, energy: "No frozen energy is left out." },
  totals: { lineage: HELD, energy: "The file shows how much of each series is frozen." },
};
const MARKS = {
  holds: ["good", "✓", "holds"], fails: ["bad", "✗", "fails"],
  unchecked: ["unchecked", "–", "not checked"], "not asked": ["unchecked", "–", "not asked"],
};
const STATUS_WORDS = {
  active: "not used yet", listed: "offered for sale",
  "registry locked": "bound to certificates of a registry", redeemed: "redeemed",
  retired: "retired",
};

// What an action does to D-RECs, where its name does not say it.
const STEP_WORDS = {
  offer: "offer for sale", withdrawOffer: "take off the market", sell: "sell",
  request: "ask a registry for certificates", release: "refuse, by the registry",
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

function countOf(number, one, many) {
  return `${number.toLocaleString("en")} ${number === 1 ? one : many}`;
}

export function day(milliseconds) {
  return new Date(milliseconds).toLocaleDateString(
    "en-GB", { day: "numeric", month: "long", year: "numeric", timeZone: "UTC" });
}

/** The days of a window, whose end is not in it. */
function days(starts, ends) {
  const first = day(Math.min(...starts.map(Date.parse)));
  const last = day(Math.max(...ends.map(Date.parse)) - 1000);
  return first === last ? `on ${first}` : `from ${first} to ${last}`;
}

/** How many D-RECs or EACs an id names. */
export function energyOf(range) {
  const [, first, last] = /-(\d+)(?:\.\.(\d+))?$/.exec(range);
  return Number(BigInt(last ?? first) - BigInt(first) + 1n);
}

function originOfReads(sources) {
  // A file has no reads of frozen energy, and none at all if its depth is less.
  if (sources.length === 0) return "of solar energy";
  const devices = new Set(sources.map((source) => source.device)).size;
  return `from ${countOf(devices, "device", "devices")}, generated `
    + days(sources.map((source) => source.start), sources.map((source) => source.end));
}

/** What a valid proof says, in one sentence. */
export function sentence({ subject, account, device, kilowattHours: total, sources, lots,
  redemptions, projects, standingParts }) {
  if (account) {
    return [written(account.legalName || account.id), ` (${account.id}, ${account.country}) is `
      + `registered as ${account.kind} and is ${account.status}.`];
  }
  if (device) {
    return [`${device.id} is a device (${device.kind}) of ${device.capacityWatts} W in `
      + `${device.country}, owned by ${device.owner}; this revision, in effect from `
      + `${device.effective.slice(0, 10)}, is ${device.status}. Whether a later revision took its `
      + "place is not shown."];
  }
  const countries = [...new Set(projects.map(({ country }) => country))].join(", ");
  const origin = `${Number(total).toLocaleString("en")} kWh ${originOfReads(sources)}`
    + (countries === "" ? "" : ` in ${countries}`);
  const derived = standingParts.some(({ notes }) => notes.includes("estimated"))
    ? " It includes energy derived from payments, not measured." : "";
  if (subject.kind === "redemption" || (lots.every((lot) => lot.status === "redeemed")
    && redemptions.length === 1)) {
    const [{ account: by, beneficiary, start, end }] = redemptions;
    const whom = beneficiary === "" ? [] : [" on behalf of ", written(beneficiary)];
    return [`${origin}, redeemed by ${by}`, ...whom,
      ` for the use of electricity ${days([start], [end])}.${derived}`];
  }
  const parts = new Map();
  for (const { range, owner, status } of lots) {
    const key = `${status}\n${owner}`;
    parts.set(key, (parts.get(key) ?? 0) + energyOf(range));
  }
  const clauses = [...parts].map(([key, energy]) => {
    const [status, owner] = key.split("\n");
    const words = status === "redeemed" || status === "retired"
      ? `${STATUS_WORDS[status]} by ${owner}`
      : `owned by ${owner} and ${STATUS_WORDS[status] ?? status}`;
    return parts.size === 1 ? words : `${energy.toLocaleString("en")} kWh ${words}`;
  });
  const doubt = sources.some((source) => source.withdrawn)
    ? " Readings behind them were withdrawn later." : "";
  return [`${origin}, ${clauses.join("; ")}.${doubt}${derived}`];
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
  const cosigners = countOf(witnessed, "authority", "authorities");
  return element("ul", { class: "levels" },
    level("Included", state("signatures", "log"), "in the log, as it was signed"),
    level("Final", state("head", "authorities", "genesis"), "voted by a quorum of authorities"),
    level("Current", state("state"), currentText(report)),
    level("Witnessed", witnesses === "holds" && witnessed === 0 ? "not asked" : witnesses,
      witnessed > 0 ? `cosigned by ${cosigners}` : "no cosignature of the log counts"));
}

/** What the state says is as of a block; of a device it says what one revision is. */
function currentText({ levels: { current }, statement }) {
  if (current === null) return "owners and statuses";
  const text = `as of block ${current.height}, ${current.time}`;
  if (!statement?.device) return text;
  const isAhead = Date.parse(statement.device.effective) > Date.parse(current.time);
  return `this revision ${text}${isAhead ? ", not in force then" : ""}; later revisions were not `
    + "searched for";
}

function level(name, verdict, text) {
  const [style, mark, word] = MARKS[verdict];
  return element("li", { class: style, "data-level": name, "data-verdict": verdict },
    element("strong", { class: "verdict", "data-mark": mark }, `${name}: ${word}`),
    element("span", {}, text));
}

/** What a step shows; where energy is frozen no reads are asked for. */
function shownBy(step, { statement }) {
  const meaning = SHALLOW_MEANINGS[statement?.depth]?.[step];
  if (meaning) return meaning;
  return step === "energy" && statement?.frozen.length > 0
    ? "Meter reads add up to the D-RECs, except for what is frozen." : MEANINGS[step];
}

export function steps(report) {
  return element("ol", { class: "steps", "aria-label": "Steps of the check" },
    ...report.steps.map(({ step, verdict, detail }) => {
      const [style, mark, word] = MARKS[verdict];
      return element("li", { "data-step": step },
        element("span", { class: `verdict ${style}`, "data-mark": mark }, word),
        element("span", {}, element("strong", {}, step), ` – ${shownBy(step, report)}`),
        element("span", { class: "found" }, written(detail)));
    }));
}

export function table(caption, heads, rows) {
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
export function statementTables(statement) {
  const tables = [];
  const add = (caption, heads, rows) => {
    if (rows.length > 0) tables.push(table(caption, heads, rows));
  };
  add("Meter reads behind this energy",
    ["Device", "From", "Until", "Share (Wh)", "Entry"],
    statement.sources.map((source) => [source.device, source.start, source.end,
      Number(source.shareWattHours).toLocaleString("en"), `#${source.entry}`]));
  add("History, oldest first", ["Step", "When", "D-RECs", "From", "To", "Entry"],
    statement.steps.map((step) => [
      STEP_WORDS[step.kind] ?? step.kind, step.time, step.range, step.from ?? "–", step.to,
      `#${step.entry}`]));
  add("Current owners", ["D-RECs", "Owner", "Status"],
    statement.lots.map((lot) => [lot.range, lot.owner, lot.status]));
  add("For whom it was redeemed",
    ["Beneficiary", "Place", "Purpose", "From", "Until", "By", "Entry"],
    statement.redemptions.map((one) => [written(one.beneficiary), written(one.location),
      written(one.purpose), one.start, one.end, one.account, `#${one.entry}`]));
  return tables;
}

/** Fields that came with the proof, of its subject’s profile. */
export function shownFields(disclosed) {
  if (disclosed.length === 0) return [];
  return [element("p", {}, "Disclosed profile fields:"),
    facts(disclosed.map(({ name, value }) => [written(name), written(value)]))];
}

export function meaning(step) {
  return MEANINGS[step];
}
