// The steps in their order, and what came of them.
import { Refused, hex, need, isEqual } from "./bytes.js";
import { countWitnesses, finalHeader, followAuthorities, quorum } from "./authorities.js";
import { isRegistered, readDisclosure } from "./disclosure.js";
import { checkKeys, checkSignatures, readEntries, readState } from "./entries.js";
import { addEnergy } from "./energy.js";
import { replayLineage } from "./lineage.js";
import { hasFields, readGenesis, readProof, unwrapped } from "./proof-file.js";
import { pageFindings, trimmedPage } from "./saved-statement.js";
import { deviceOf, kilowattHours, statementOf, timeText, told } from "./statement.js";

/** Names, and the steps that each needs. */
export const STEPS = {
  format: [], genesis: ["format"], authorities: ["genesis"], head: ["authorities"],
  log: ["head"], signatures: ["log"], state: ["head"], keys: ["signatures", "state"],
  lineage: ["keys"], energy: ["lineage"], witnesses: ["head"],
};

const checks = {
  async format(run) {
    run.disclosure = hasFields(run.bytes) ? readDisclosure(run.bytes) : null;
    run.file = await readProof(run.disclosure?.proof ?? unwrapped(run.bytes));
    run.isInPage = run.bytes[0] === 0x3c;
    const place = run.disclosure ? " beside fields of a profile" : run.isInPage ? " in a page" : "";
    return `${run.file.size} bytes${place} about `
      + `${run.file.subject.kind} ${run.file.subject.id}`;
  },
  async genesis(run) {
    run.genesis = await readGenesis(run.genesisBytes);
    need(isEqual(run.genesis.network, run.file.network),
      `the file is about network ${hex(run.file.network)}`);
    return `network ${run.genesis.name}, ${hex(run.file.network)}`;
  },
  async authorities(run) {
    run.chain = await followAuthorities(run.file, run.genesis);
    return `${run.chain.authorities.length} in epoch ${run.chain.epoch}`;
  },
  async head(run) {
    run.head = await finalHeader(run.chain, run.file.head);
    const count = run.chain.authorities.length;
    return `block ${run.head.height} of ${timeText(run.head.timeMilliseconds / 1000n)}, voted by `
      + `${run.head.votes} of ${count}, ${quorum(count)} decide`;
  },
  async log(run) {
    run.entries = await readEntries(run.file, run.head);
    return `${run.entries.length} entries of ${run.head.logSize}`;
  },
  async signatures(run) {
    await checkSignatures(run.entries, run.file.network);
    return `${run.entries.reduce((sum, entry) => sum + entry.signatures.length, 0)} signatures`;
  },
  async state(run) {
    run.state = await readState(run.file, run.head);
    return `${run.state.leaves.size} leaves as of block ${run.head.height}`;
  },
  async keys(run) {
    checkKeys(run.entries, run.state);
    return "";
  },
  async lineage(run) {
    run.replay = replayLineage(run.file, run.entries, run.state);
    if (run.replay.revisions) return `${run.replay.revisions.length} revisions`;
    if (run.replay.claims) return `${run.replay.claims.length} claims`;
    if (run.replay.ranges.length === 0) return "as its entry made it";
    return `${run.replay.holdings.length} lots, ${run.replay.used.size} entries`;
  },
  async energy(run) {
    await addEnergy(run.file, run.replay);
    const held = "as held, without history or readings";
    const readings = `of ${run.replay.sources.length} reads`;
    const source = { readings, origins: readings, issuance: "as issued, without readings" };
    return `${kilowattHours(run.replay)} kWh ${source[run.file.depth] ?? held}`;
  },
  async witnesses(run) {
    const { file, demands } = run;
    if (demands.witnesses === 0 && demands.minimum === null && file.checkpoint === null
      && file.earlier === null) return null;
    run.witnesses = await countWitnesses(file, run.head, run.chain, run.genesis, demands);
    return `${run.witnesses} cosigned`;
  },
};

/**
 * Returns the `steps` with their verdicts, and the data that they established.
 * @type {(bytes: Uint8Array, genesisBytes: Uint8Array, demands: object) => Promise<object>}
 */
export async function runSteps(bytes, genesisBytes, demands) {
  const run = { bytes, genesisBytes, demands, witnesses: 0 };
  const steps = [];
  const verdictOf = (step) => steps.find((line) => line.step === step).verdict;
  for (const [step, needed] of Object.entries(STEPS)) {
    const line = { step, verdict: "unchecked", detail: "" };
    if (needed.every((other) => verdictOf(other) === "holds")) {
      try {
        const detail = await checks[step](run);
        line.verdict = detail === null ? "not asked" : "holds";
        line.detail = detail ?? "";
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        line.verdict = "fails";
        line.detail = error.message;
      }
    }
    steps.push(line);
  }
  return { ...run, steps };
}

/** @type {(run: {steps: object[]}) => boolean} */
function hasPassed({ steps }) {
  return steps.every(({ verdict }) => verdict === "holds" || verdict === "not asked");
}

/**
 * The run of a proof that holds, or null.
 * @type {(bytes: Uint8Array, genesisBytes: Uint8Array) => Promise<?object>}
 */
export async function provedRun(bytes, genesisBytes) {
  const run = await runSteps(bytes, genesisBytes, { witnesses: 0, minimum: null });
  return hasPassed(run) ? run : null;
}

/**
 * Checks a file with nothing but a genesis document.
 *
 * @param demands at least so many `witnesses`; `minimum`, a log of an earlier day, or null.
 * @param onChecked gets the run, to compare it with today.
 */
export async function checkProof(
  bytes, genesisBytes, demands = { witnesses: 0, minimum: null }, onChecked = () => {},
) {
  const run = await runSteps(trimmedPage(bytes), genesisBytes, demands);
  const { steps } = run;
  const verdictOf = (step) => steps.find((line) => line.step === step).verdict;
  const isProved = hasPassed(run);
  const statement = isProved ? statementOf(run.replay) : null;
  const replayOf = async (other) => (await provedRun(other, genesisBytes))?.replay;
  const { difference = null, warning = null } =
    isProved && run.isInPage ? await pageFindings(run, statement, replayOf) : {};
  const holds = isProved && difference === null
    && (!run.disclosure || await isRegistered(run.disclosure, run.replay));
  const isCurrent = verdictOf("state") === "holds";
  onChecked(run);
  return {
    holds,
    inPage: run.isInPage === true,
    pageDifference: difference,
    pageWarning: warning,
    steps,
    levels: {
      included: verdictOf("signatures") === "holds",
      final: verdictOf("head") === "holds",
      current: isCurrent ? {
        height: told(run.head.height), time: timeText(run.head.timeMilliseconds / 1000n),
      } : null,
      witnessed: run.witnesses,
    },
    statement: holds ? statement : null,
    ...(holds && run.replay.revisions
      && { revisions: run.replay.revisions.map((revision) => deviceOf(revision, revision)) }),
    disclosed: holds && run.disclosure
      ? run.disclosure.fields.map(({ name, value }) => ({ name, value })) : [],
  };
}
