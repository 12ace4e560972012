// Compares what a saved statement shows with what its proof says, as `SavedStatement.swift` does.
import { H, Refused, asBytes, fromBase64, hex, need, textOf } from "./bytes.js";
import { PageText, STATEMENT_RULES, quoting, wholePattern } from "./page-text.js";
import { GENESIS_LIMIT } from "./proof-file.js";
import { allSources, filledPattern, rowValues, statementValues } from "./statement-values.js";
import { parseJSON } from "./strict-json.js";

const RANGE_KINDS = ["row", "csv"];
/** One of the redeemer's account, and one of devices. */
const FURTHER_PROOFS_LIMIT = 2;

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

/** Refuses a line that fits no kind of its place. Rows of ranges are compared later. */
function linesByKind(page, lines, values) {
  const patterns = new Map(Object.entries(lines).map(([kind, templates]) =>
    [kind, RANGE_KINDS.includes(kind) ? /^/ : linePattern(templates, values)]));
  const places = STATEMENT_RULES.places.map(
    ({ path, kinds }) => ({ path: linePattern([path], values), kinds }));
  const found = new Map([...patterns.keys()].map((kind) => [kind, []]));
  for (const line of page.lines) {
    const kind = places.find(({ path }) => path.test(line.path))?.kinds
      .find((one) => patterns.get(one)?.test(line.text));
    if (!kind) throw quoting("it shows", line.text);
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
  return { wording, script };
}

/** @type {(page: PageText, run: object) => void} */
function requireChecksum(page, { genesisBytes, file }) {
  const parameters = parseJSON(genesisBytes, GENESIS_LIMIT).get("parameters");
  const isNeeded = file.version >= STATEMENT_RULES.checksumsFromFormat
    || (parameters instanceof Map && parameters.get("rules") >= STATEMENT_RULES.checksumsFromRules);
  need(!isNeeded || page.statedChecksum !== undefined, "its checksum was removed");
}

/**
 * The redeemer's legal name and the revisions of devices, as far as the page proves them.
 * @type {(page: PageText, account: string, sources: object[], replayOf: Function) =>
 *   Promise<{name: string, revisions: object[]}>}
 */
async function furtherFacts(page, account, sources, replayOf) {
  need(page.furtherProofs.length <= FURTHER_PROOFS_LIMIT, "it has too many proofs");
  const devices = new Set(sources.map(({ device }) => device));
  const facts = { name: "", revisions: [] };
  for (const text of page.furtherProofs) {
    const replay = await replayOf(fromBase64(text));
    if (replay?.account && replay.subject.id === account) {
      facts.name = replay.account.legalName;
    } else {
      const revisions = replay?.revisions ?? [];
      need(revisions.length > 0 && revisions.every(({ number }) => devices.has(number)),
        "the proof of its redeemer or of its devices does not hold");
      facts.revisions = revisions;
    }
  }
  return facts;
}

async function comparePage(wording, proved) {
  const { page, statement } = proved;
  const formats = STATEMENT_RULES.languages[wording.language];
  const lines = { ...STATEMENT_RULES.lines, ...wording.lines };
  const values = statementValues(formats, proved);
  const found = linesByKind(page, lines, values);
  for (const kind of Object.keys(STATEMENT_RULES.counts).filter((one) => found.has(one)).sort()) {
    need(linePattern([STATEMENT_RULES.counts[kind]], values).test(found.get(kind).length),
      `it does not show its ${kind} exactly once`);
  }
  const { ranges } = statement;
  for (const kind of RANGE_KINDS) {
    const rows = found.get(kind);
    const wrong = rows.find((row, at) => at < ranges.length && !linePattern(
      lines[kind], { ...values, ...rowValues(formats, proved, ranges[at]) }).test(row));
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
 * @param {object} run
 * @param {object} statement
 * @param {(proof: Uint8Array) => Promise<?object>} replayOf checks another proof of the network
 * @returns {Promise<{difference?: string, warning?: string}>}
 */
export async function pageFindings(run, statement, replayOf) {
  const { bytes, replay, genesis } = run;
  try {
    const page = new PageText(textOf(bytes));
    const redemption = statement.redemptions.find(({ entry }) =>
      statement.subject.kind === "redemption" && statement.subject.id === `#${entry}`);
    need(redemption, "its proof is not that of a redemption");
    const { wording, script } = await wordingOf(page);
    requireChecksum(page, run);
    const sources = allSources(statement, replay.sources);
    await comparePage(wording, {
      statement, redemption, sources, network: genesis.name, page, script,
      genesis: hex(genesis.network),
      time: replay.redemptions.find(({ index }) => index === BigInt(redemption.entry)).receipt.time,
      ...await furtherFacts(page, redemption.account, sources, replayOf),
    });
    return { warning: page.warning };
  } catch (error) {
    if (error instanceof Refused) return { difference: error.message };
    throw error;
  }
}
