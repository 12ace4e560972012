// Compares what a saved statement shows with what its proof says, as `SavedStatement.swift` does.
import { H, Refused, asBytes, hex, need, textOf } from "./bytes.js";
import { PageText, STATEMENT_RULES, collapsed, quoting, wholePattern } from "./page-text.js";
import { filledPattern, literalPattern, rowValues, statementValues } from "./statement-values.js";

const RANGE_KINDS = ["row", "csv"];
const SHOWN_AMOUNTS = /(?<![0-9A-Za-z#])([0-9]+(?:[ ,.][0-9]+)*) ?([kMG]?)Wh/g;
const UNIT_WATT_HOURS = { "": 1, k: 1e3, M: 1e6, G: 1e9 };

/**
 * A page without the byte order mark and the blank lines that editors put before it.
 * @type {(bytes: Uint8Array) => Uint8Array}
 */
export function trimmedPage(bytes) {
  let start = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0;
  while ([0x20, 0x0d, 0x0a].includes(bytes[start])) start += 1;
  return bytes[start] === 0x3c ? bytes.subarray(start) : bytes;
}

/** @type {(templates: string[], values: object) => RegExp} */
function linePattern(templates, values) {
  return wholePattern(templates.map((template) => filledPattern(template, values)));
}

/** Whether a line names more energy than was redeemed, apart from the redeemer's own words. */
function exceedsTotal(line, formats, { statement, redemption }) {
  // The history shows a freeze with all its energy, which may reach beyond these D-RECs.
  if (statement.frozen.length > 0) return false;
  // The last column of the history's table has its unit in the head.
  let text = line.text + (line.path.endsWith("/details/div.scroll/table/tbody/tr") ? " Wh" : "");
  for (const words of [redemption.purpose, redemption.beneficiary].map(collapsed)) {
    if (words.match(SHOWN_AMOUNTS)) text = text.replace(new RegExp(literalPattern(words), "gu"), "");
  }
  return [...text.matchAll(SHOWN_AMOUNTS)].some(([, amount, unit]) => {
    const parts = amount.split(formats.decimalMark, 2).map((part) => part.replace(/\D/g, ""));
    const wattHours = Number(parts.join(".")) * UNIT_WATT_HOURS[unit];
    return wattHours > Number(statement.kilowattHours) * 1000 + 0.5;
  });
}

/** Refuses a line that fits no kind of its place. Rows of ranges are compared later. */
function linesByKind(page, lines, formats, proved) {
  const values = statementValues(formats, proved);
  const patterns = new Map(Object.entries(lines).map(([kind, templates]) =>
    [kind, RANGE_KINDS.includes(kind) ? /^/ : linePattern(templates, values)]));
  const places = STATEMENT_RULES.places.map(
    ({ path, kinds }) => ({ path: linePattern([path], STATEMENT_RULES), kinds }));
  const found = new Map([...patterns.keys()].map((kind) => [kind, []]));
  for (const line of page.lines) {
    const kind = places.find(({ path }) => path.test(line.path))?.kinds
      .find((one) => patterns.get(one)?.test(line.text));
    if (!kind || (kind !== "reading" && exceedsTotal(line, formats, proved))) {
      throw quoting("it shows", line.text);
    }
    found.get(kind).push(line.text);
  }
  return found;
}

/** @type {(page: PageText) => Promise<object>} */
async function wordingOf(page) {
  const allowed = wholePattern(STATEMENT_RULES.markup);
  const other = page.markup.find((one) => !allowed.test(one));
  if (other !== undefined) throw quoting("it has the markup", other);
  const script = page.scripts.length === 1 ? hex(await H(asBytes(page.scripts[0]))) : null;
  const wording = STATEMENT_RULES.wordings.find(
    ({ language, scripts }) => language === page.language && scripts.includes(script));
  need(wording, "its scripts or its language are not those of a known statement");
  return wording;
}

async function comparePage(page, proved) {
  const wording = await wordingOf(page);
  const formats = STATEMENT_RULES.languages[wording.language];
  const lines = { ...STATEMENT_RULES.lines, ...wording.lines };
  const found = linesByKind(page, lines, formats, proved);
  for (const kind of STATEMENT_RULES.required) {
    need(found.get(kind).length === 1, `it does not show its ${kind} exactly once`);
  }
  const { ranges } = proved.statement;
  for (const kind of RANGE_KINDS) {
    const rows = found.get(kind);
    const wrong = rows.find((row, at) =>
      at < ranges.length && !linePattern(lines[kind], rowValues(formats, ranges[at])).test(row));
    if (wrong !== undefined) throw quoting("it shows", wrong);
    need(rows.length === ranges.length, "it does not list each range of D-RECs exactly once");
  }
  const checksum = await page.checksum();
  need((page.statedChecksum ?? checksum) === checksum,
    "its text was changed after the node wrote it");
}

/**
 * The first difference between a page and its proof, or else the node's notice of a fault, such as
 * a suspension, which no proof shows.
 * @type {(run: object, statement: object) => Promise<{difference?: string, warning?: string}>}
 */
export async function pageFindings({ bytes, replay, genesis }, statement) {
  try {
    const page = new PageText(textOf(bytes));
    const redemption = statement.redemptions.find(({ entry }) =>
      statement.subject.kind === "redemption" && statement.subject.id === `#${entry}`);
    need(redemption, "its proof is not that of a redemption");
    await comparePage(page, {
      statement, redemption, readings: replay.sources, network: genesis.name,
      genesis: hex(genesis.network),
    });
    return { warning: page.lines.find(({ path }) => path.endsWith("/p.notice.bad"))?.text };
  } catch (error) {
    if (error instanceof Refused) return { difference: error.message };
    throw error;
  }
}
