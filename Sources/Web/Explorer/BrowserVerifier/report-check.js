// The four steps that verify a report's ZIP file.
import { H, Refused, asBytes, fromHex, hex, need } from "./bytes.js";
import { marketsOf } from "./claim-markets.js";
import { INPUT_LIMIT, readClaim, readDeclared } from "./claim.js";
import { runSteps } from "./proof-check.js";
import { FILE_LIMIT } from "./proof-file.js";
import { reportOf } from "./report-figures.js";
import { ProofParts } from "./report-proofs.js";
import { HOURS_HEADER, cdpTable, hoursLines, matchTable } from "./report-tables.js";
import { Tally } from "./report-tally.js";
import { filledTemplate } from "./report-template.js";
import { canonical } from "./strict-json.js";
import { memberBytes, memberChunks, readZip } from "./zip.js";

/** @import {Claim, Declared} from "./claim.js" */
/** @import {Market} from "./claim-markets.js" */
/** @import {Member} from "./zip.js" */
/**
 * @typedef {object} ReportRequest
 * @property {Blob} file
 * @property {Uint8Array} genesisBytes
 * @property {object} demands on each proof, as for `checkProof`
 * @property {(format: number) => string} templateOf report.html
 * @property {(fraction: number) => void} progress may throw to abandon the check
 * @property {(run: ReportRun) => void} [onChecked] gets the run, to compare it with today
 *
 * @typedef {ReportRequest & {members: Map<string, Member>, proofs: {kind: string, name: string}[],
 *   id: string, claim: Claim, markets: Market[], declared: Declared, hashes: string[],
 *   parts: ProofParts, tally: Tally, hours: Comparison, network: string, inputs: string,
 *   subjects: object[], report: object}} ReportRun The request, and the steps' results so far.
 *
 * @typedef {{holds: boolean, failedStep: ?string, reason: ?string, report: ?object,
 *   steps: {step: string, verdict: string, detail: string}[]}} ReportResult
 */

const INPUT_FILES = ["claim.json", "declared.json"];
const COMPUTED_FILES = ["report.json", "report.html", "cdp.csv", "match.csv", "hours.csv"];
/** The first step's usual part of the time. */
const ARCHIVE_PROGRESS = 0.15;
/** A reason may quote a name from the file. */
const REASON_LIMIT = 500;

/** Compares a member with text that arrives in portions. Only `finish` reports a difference. */
class Comparison {
  #unread = new Uint8Array();
  #line = 1;
  #differs = false;

  /** @param {Member} member */
  constructor(member) {
    this.name = member.name;
    this.chunks = memberChunks(member);
  }

  /** @type {() => Promise<boolean>} */
  async #hasMore() {
    if (this.#unread.length === 0) this.#unread = (await this.chunks.next()).value ?? this.#unread;
    return this.#unread.length > 0;
  }

  /** @type {(text: string) => Promise<void>} */
  async expect(text) {
    let expected = asBytes(text);
    while (expected.length > 0 && !this.#differs) {
      await this.#hasMore();
      const actual = this.#unread;
      const length = Math.min(expected.length, actual.length);
      let same = 0;
      for (; same < length && expected[same] === actual[same]; same += 1) {
        if (actual[same] === 0x0a) this.#line += 1;
      }
      this.#differs = same === 0;
      this.#unread = actual.subarray(same);
      expected = expected.subarray(same);
    }
  }

  /** @type {(portions?: Iterable<string>) => Promise<void>} */
  async finish(portions = []) {
    for (const text of portions) await this.expect(text);
    need(!this.#differs && !await this.#hasMore(),
      `${this.name} differs from the recomputed file in line ${this.#line}`);
  }
}

/**
 * Passes a member and its hash to `use`, whose refusal then names the member.
 * @type {(run: ReportRun, name: string, use: (bytes: Uint8Array, hash: string) => unknown) =>
 *   Promise<void>}
 */
async function withMember(run, name, use) {
  need(run.members.has(name), `${name} is missing`);
  const bytes = await memberBytes(run.members.get(name));
  try {
    await use(bytes, hex(await H(bytes)));
  } catch (error) {
    throw error instanceof Refused ? new Refused(`${name}: ${error.message}`) : error;
  }
}

/** @type {(run: ReportRun) => Promise<string>} */
async function checkArchive(run) {
  run.members = await readZip(run.file);
  for (const name of [...INPUT_FILES, ...COMPUTED_FILES, "proofs/energy-1.json"]) {
    need(run.members.has(name), `${name} is missing`);
  }
  const record = "proofs/claims-1.json";
  run.proofs = run.members.has(record) ? [{ kind: "claims", name: record }] : [];
  for (const kind of ["devices", "energy"]) {
    for (let part = 1; run.members.has(`proofs/${kind}-${part}.json`); part += 1) {
      run.proofs.push({ kind, name: `proofs/${kind}-${part}.json` });
    }
  }
  const limits = new Map([
    ...INPUT_FILES.map((name) => [name, INPUT_LIMIT]),
    ...COMPUTED_FILES.map((name) => [name, Infinity]),
    ...run.proofs.map(({ name }) => [name, FILE_LIMIT]),
  ]);
  let [done, total] = [0, 0];
  for (const { name, size } of run.members.values()) {
    need(limits.has(name) || name.startsWith("restated/"), `an unexpected file: ${name}`);
    need(size <= (limits.get(name) ?? INPUT_LIMIT), `${name} is too large`);
    total += size;
  }
  // Reading everything once keeps a damaged download from looking like a false report.
  for (const member of run.members.values()) {
    for await (const { length } of memberChunks(member)) {
      done += length;
      run.progress((ARCHIVE_PROGRESS * done) / total);
    }
  }
  return `${run.members.size} files, ${total} bytes`;
}

/** @type {(run: ReportRun) => Promise<string>} */
async function checkClaim(run) {
  await withMember(run, "claim.json", (bytes, hash) => {
    run.id = hash;
    run.claim = readClaim(bytes);
    run.markets = marketsOf(run.claim);
  });
  await withMember(run, "declared.json", (bytes, hash) => {
    run.hashes = [hash];
    run.declared = readDeclared(bytes);
  });
  const { restates } = run.claim;
  for (const id of restates) {
    await withMember(run, `restated/${id}.json`, (bytes, hash) => {
      need(hash === id, "it has another hash");
      const earlier = readClaim(bytes);
      marketsOf(earlier);
      need(["beneficiary", "start", "end"].every((name) => earlier[name] === run.claim[name]),
        "it has another beneficiary or period");
    });
  }
  const included = [...run.members.keys()].filter((name) => name.startsWith("restated/"));
  need(included.length === restates.length, "restated/ has a file that the claim does not name");
  return [...INPUT_FILES, ...included].join(", ");
}

/** @type {(run: ReportRun, kind: string, bytes: Uint8Array) => Promise<void>} */
async function checkPart(run, kind, bytes) {
  const proof = await runSteps(bytes, run.genesisBytes, run.demands);
  const failed = proof.steps.find(({ verdict }) => verdict === "fails");
  if (failed) throw new Refused(`step ${failed.step} fails: ${failed.detail}`);
  need(proof.file.subject.kind === kind && !proof.isInPage && !proof.disclosure,
    `not a proof file of the kind ${kind}`);
  run.network = hex(proof.file.network);
  run.subjects.push({ kind, id: proof.file.subject.id, ranges: proof.replay.ranges });
  await run.hours.expect(hoursLines(countProof(run, proof)));
}

/**
 * Adds a proof to a run's figures, and returns its eligible pieces of energy.
 * @type {(run: {parts: ProofParts, tally: Tally}, proof: object) => object[]}
 */
export function countProof({ parts, tally }, { file, head, replay }) {
  parts.addHead(head);
  if (file.subject.kind === "energy") return tally.add(parts.addEnergy(replay));
  if (file.subject.kind === "claims") parts.addClaims(replay, head);
  else parts.addDevices(replay);
  return [];
}

/** @type {(run: ReportRun) => Promise<string>} */
async function checkParts(run) {
  run.parts = new ProofParts(run.claim, run.id, run.declared);
  run.tally = new Tally(run.claim, run.markets);
  // This file grows with the readings, so it is compared while they pass.
  run.hours = new Comparison(run.members.get("hours.csv"));
  await run.hours.expect(HOURS_HEADER);
  for (const [at, { kind, name }] of run.proofs.entries()) {
    await withMember(run, name, (bytes, hash) => {
      run.hashes.push(hash);
      return checkPart(run, kind, bytes);
    });
    run.progress(ARCHIVE_PROGRESS + ((1 - ARCHIVE_PROGRESS) * (at + 1)) / run.proofs.length);
  }
  run.parts.finish();
  run.inputs = hex(await H(fromHex(run.hashes.join(""))));
  return `${run.parts.wattHours / 1000} kWh redeemed`;
}

/** @type {(run: ReportRun) => Promise<string>} */
async function checkFigures(run) {
  const compare = (name, portions) => new Comparison(run.members.get(name)).finish(portions);
  run.report = reportOf(run);
  await compare("report.json", [canonical(run.report)]);
  await compare("report.html", [filledTemplate(run.templateOf(run.report.format), run.report)]);
  await compare("cdp.csv", cdpTable(run.markets));
  await compare("match.csv", matchTable(run.markets));
  await run.hours.finish();
  return COMPUTED_FILES.join(", ");
}

const REPORT_STEPS = {
  archive: checkArchive, claim: checkClaim, proofs: checkParts, figures: checkFigures,
};

/** @type {(request: ReportRequest) => Promise<ReportResult>} */
export async function checkReport(request) {
  const run = { ...request, subjects: [] };
  const steps = Object.keys(REPORT_STEPS)
    .map((step) => ({ step, verdict: "unchecked", detail: "" }));
  for (const line of steps) {
    try {
      line.detail = await REPORT_STEPS[line.step](run);
      line.verdict = "holds";
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      line.detail = error.message.slice(0, REASON_LIMIT);
      line.verdict = "fails";
      return { holds: false, failedStep: line.step, reason: line.detail, steps, report: null };
    }
  }
  run.onChecked?.(run);
  return { holds: true, failedStep: null, reason: null, steps, report: run.report };
}
