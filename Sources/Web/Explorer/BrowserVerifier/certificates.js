// What official registries made of D-RECs: a part of step 9.
import { isEqual, need } from "./bytes.js";
import { keysOf, leafOf } from "./entries.js";
import { CERTIFICATE, PROGRAMME, REGISTRY_RETIREMENT, numbersOf } from "./messages.js";
import { LOCKED } from "./movements.js";
import { originOf } from "./origins.js";
import { common, covers, runOf } from "./ranges.js";

/** The leaves of a kind, each a run of EACs that has D-RECs of the subject. */
function runsOf(replay, kind, schema) {
  return keysOf(replay.state, kind).map(({ key, ids: [project, vintage, first] }) => {
    const run = { ...leafOf(replay.state, key, schema), project, vintage, first };
    run.range = runOf(run);
    need(replay.ranges.some((range) => common(range, run.range)),
      `a leaf (${kind}) of other D-RECs`);
    return run;
  });
}

/** A programme as it was at an entry, of which an account speaks for the registry. */
function programmeAt(replay, number, { index, body, receipt }, isAnchor) {
  const { key } = keysOf(replay.state, "programme")
    .filter(({ ids }) => ids[0] === number && ids[1] <= receipt.time).at(-1) ?? {};
  need(key !== undefined, `no leaf of programme ${number} as of entry #${index}`);
  const programme = leafOf(replay.state, key, PROGRAMME);
  need(!isAnchor || numbersOf(programme.registrars).includes(body.account),
    `entry #${index}: A${body.account} does not speak for the registry`);
  return programme;
}

function isSameRun(one, other) {
  return covers(runOf(one), other.range) && covers(other.range, runOf(one));
}

function isCertificateBy(entry, leaf) {
  if (leaf.issued === 0n) {
    const asked = entry.body.request_certificates;
    return asked !== null && asked.programme === leaf.programme && covers(runOf(asked), leaf.range);
  }
  const told = entry.body.anchor_certificates;
  return told !== null && !told.refused && isSameRun(told, leaf) && told.block === leaf.block
    && told.number === leaf.number && told.issued === leaf.issued
    && isEqual(told.document, leaf.document);
}

function isRetirementBy(entry, leaf) {
  const told = entry.body.anchor_retirement;
  return told !== null && isSameRun(told, leaf) && told.id === leaf.id
    && told.retired === leaf.retired && isEqual(told.document, leaf.document);
}

/** Certificates and retirements of registries, which their registrars have told. */
export function proveCertificates(replay) {
  replay.certificates = runsOf(replay, "certificate", CERTIFICATE).map((leaf) => {
    const entry = originOf(replay, leaf.entry);
    need(isCertificateBy(entry, leaf), `entry #${entry.index} does not match the certificate`);
    return { ...leaf, terms: programmeAt(replay, leaf.programme, entry, leaf.issued > 0n) };
  });
  replay.retirements = runsOf(replay, "registry-retirement", REGISTRY_RETIREMENT).map((leaf) => {
    const entry = originOf(replay, leaf.entry);
    need(isRetirementBy(entry, leaf),
      `entry #${entry.index} does not match the certificates' retirement`);
    const retired = replay.certificates.filter(({ range }) => common(range, leaf.range));
    need(retired.length > 0, `entry #${entry.index} retired no certificate of the file`);
    for (const { programme } of retired) programmeAt(replay, programme, entry, true);
    return leaf;
  });
  for (const { range, status } of replay.holdings) {
    if (status === LOCKED) needCertificates(replay, range);
  }
}

/** What is locked for a registry lies within its certificates. */
function needCertificates({ certificates }, range) {
  let next = range.first;
  for (const run of certificates) {
    if (common(run.range, { ...range, first: next, last: next })) next = run.range.last + 1n;
  }
  need(next > range.last, `no certificate for ${next} of the range, which is locked for one`);
}
