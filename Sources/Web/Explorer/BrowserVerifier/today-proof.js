// Compares a verified file with the proofs that the page's node makes today.
import { Refused, hex } from "./bytes.js";
import { marketsOf } from "./claim-markets.js";
import { provedRun } from "./proof-check.js";
import { countProof } from "./report-check.js";
import { reportOf } from "./report-figures.js";
import { ProofParts } from "./report-proofs.js";
import { Tally } from "./report-tally.js";
import { deviceOf, statementOf } from "./statement.js";
import { canonical } from "./strict-json.js";

const MOST_RETRIES = 5;
const MOST_PAUSE_SECONDS = 5;
const SUBJECT_FOLDERS = {
  drecs: "drecs", redemption: "redemptions", account: "accounts", device: "devices",
};

/**
 * Retries while the node is busy, or its last block awaits its votes.
 * @type {(path: string) => Promise<Response>}
 */
export async function fetchFromNode(path) {
  for (let retries = 0; ; retries += 1) {
    const answer = await fetch(path, { credentials: "omit", cache: "no-cache" });
    if (answer.ok) return answer;
    if (![429, 503].includes(answer.status) || retries === MOST_RETRIES) {
      throw new Error(path, { cause: answer.status });
    }
    const seconds = Math.min(Number(answer.headers.get("Retry-After")) || 1, MOST_PAUSE_SECONDS);
    await new Promise((resolve) => { setTimeout(resolve, 1000 * seconds); });
  }
}

/** @type {(path: string, genesisBytes: Uint8Array) => Promise<object>} */
async function provedByNode(path, genesisBytes) {
  const bytes = new Uint8Array(await (await fetchFromNode(path)).arrayBuffer());
  const run = await provedRun(bytes, genesisBytes);
  if (!run) throw new Error(`${path} does not hold`);
  return run;
}

/** @type {(statement: object) => string} */
function todaysPath({ subject: { kind, id }, depth, ranges, projects }) {
  if (!SUBJECT_FOLDERS[kind]) return `/v1/proofs/${id}`;
  const form = ranges.length > 0 ? `?depth=${depth}&withCountry=${projects.length > 0}` : "";
  return `/v1/${SUBJECT_FOLDERS[kind]}/${id.replace(/#|@.*/, "")}/proof${form}`;
}

/**
 * Everything that a proof says, as `ProofStatement+Today.swift` compares it. A new member of a
 * statement joins by itself.
 * @type {(replay: object, pools: Set<string>) => string}
 */
function comparedFacts(replay, pools) {
  const statement = statementOf(replay);
  const profile = replay.device?.details.profileRoot ?? replay.account?.profileRoot;
  return JSON.stringify({
    ...statement, limits: null, grade: null,
    projects: statement.projects.filter(({ id }) => pools.has(id)),
    certificates: statement.certificates.filter(({ issued }) => issued),
    profile: profile && hex(profile), claims: replay.claims,
    revisions: replay.revisions?.map((one) => deviceOf(one, one)),
  }, (_, value) => (typeof value === "bigint" ? String(value) : value));
}

/**
 * Today's statement on the subject of a checked proof, and whether it differs.
 * @type {(run: object) => Promise<{statement: object, differs: boolean}>}
 */
export async function todaysProof({ replay, genesisBytes }) {
  const saved = statementOf(replay);
  const today = (await provedByNode(todaysPath(saved), genesisBytes)).replay;
  const pools = new Set(saved.projects.map(({ id }) => id));
  const differs = comparedFacts(today, pools) !== comparedFacts(replay, pools);
  return { statement: statementOf(today), differs };
}

/**
 * Proofs grow with the log, so one part of a report may need several today.
 * @type {(subject: object, genesisBytes: Uint8Array) => AsyncGenerator<object>}
 */
async function* todaysParts({ kind, id, ranges }, genesisBytes) {
  if (kind !== "energy") yield await provedByNode(`/v1/proofs/${id}`, genesisBytes);
  let rest = ranges;
  while (rest.length > 0) {
    const runs = rest.map(({ first, last }) => (first === last ? first : `${first}..${last}`));
    const series = `DREC${rest[0].project}-${rest[0].vintage}`;
    const proof = await provedByNode(`/v1/proofs/${series}-${runs.join()}`, genesisBytes);
    yield proof;
    const next = proof.replay.ranges.at(-1).last + 1n;
    rest = rest.filter(({ last }) => last >= next)
      .map((range) => ({ ...range, first: range.first > next ? range.first : next }));
  }
}

/**
 * Whether the node's proofs of the same subjects still give a checked report, in everything but
 * their own blocks and hashes.
 * @type {(run: object) => Promise<boolean>}
 */
export async function isReportCurrent(run) {
  const markets = marketsOf(run.claim);
  const today = {
    ...run, markets, parts: new ProofParts(run.claim, run.id, run.declared),
    tally: new Tally(run.claim, markets),
  };
  try {
    for (const subject of run.subjects) {
      for await (const proof of todaysParts(subject, run.genesisBytes)) countProof(today, proof);
    }
    today.parts.finish();
  } catch (error) {
    if (error instanceof Refused) return false;
    throw error;
  }
  const { firstBlock, lastBlock, asOf, currentAt } = run.report;
  return canonical({ ...reportOf(today), firstBlock, lastBlock, asOf, currentAt })
    === canonical(run.report);
}
