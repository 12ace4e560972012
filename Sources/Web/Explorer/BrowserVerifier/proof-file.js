// The proof file and the genesis document: steps 1 and 2.
import {
  H, U64_LIMIT, asBytes, fromBase64, fromHex, isEqual, need, pieces, textOf,
} from "./bytes.js";
import { FORMATS } from "./kinds.js";
import { canonical, items, members, number, parseJSON } from "./strict-json.js";

const ANY_TYPE = "application/vnd.drec.proof.v";
const MEDIA_TYPES = FORMATS.map((_, place) => `${ANY_TYPE}${place + 1}+json`);
export const FILE_LIMIT = 16 * 1024 * 1024;
export const GENESIS_LIMIT = 1024 * 1024;
const GENESIS_FORMAT = "drec-genesis-1";
const MOST_RANGES = 256;
const MOST_DEVICES = 10_000n;
const CLAIMS_ID = /^A([1-9][0-9]{0,19}):([0-9a-f]{64}(?:,[0-9a-f]{64}){0,20})$/;

const hashes = (text) => pieces(text, 32);

/** Step 1: the file's parts, if it is written in the one way there is. */
export async function readProof(bytes) {
  const root = parseJSON(bytes, FILE_LIMIT);
  const [kind, network, subject, transitions, head, log, entries, reads, state, seal] = members(
    root, "mediaType", "network", "subject", "transitions", "head", "log", "entries", "reads",
    "state", "sha256");
  need(MEDIA_TYPES.includes(kind), "another media type, perhaps of a newer program");
  need(isEqual(asBytes(canonical(root)), bytes), "not in canonical form");
  need(typeof network === "string" && /^[0-9a-f]{64}$/.test(network), "network is not a hash");
  const version = MEDIA_TYPES.indexOf(kind) + 1;
  const file = {
    version, size: bytes.length, network: fromHex(network), ...subjectAndDepth(subject, version),
  };
  file.transitions = items(transitions).map((item) => {
    const [header, certificate, next] = members(item, "header", "certificate", "nextAuthorities");
    return { ...voted(header, certificate), next: fromBase64(next) };
  });
  file.head = voted(...members(head, "header", "certificate"));
  const [checkpoint, earlier] = members(log, "checkpoint", "earlier");
  need(checkpoint === null || typeof checkpoint === "string", "checkpoint is not a note");
  file.checkpoint = checkpoint;
  file.earlier = earlier === null ? null : earlierLog(earlier);
  file.entries = items(entries).map((item) => {
    const [index, body, signatures, receipt, path] = members(
      item, "index", "body", "signatures", "receipt", "inclusion");
    return {
      index: number(index), rawBody: fromBase64(body), signatures: pieces(signatures, 64),
      rawReceipt: fromBase64(receipt), path: hashes(path),
    };
  });
  file.reads = items(reads).map(isPart(file.subject) ? sharedPart : readPart);
  file.state = items(state).map((item) => {
    const [key, value, bitmap, siblings] = members(item, "key", "value", "bitmap", "siblings");
    return {
      key: fromBase64(key), value: fromBase64(value), bitmap: fromBase64(bitmap),
      siblings: hashes(siblings),
    };
  });
  root.delete("sha256");
  need(isEqual(fromBase64(seal), await H(canonical(root))), "changed since it was sealed");
  return file;
}

/**
 * The ranges of a list such as `9..13,16`, with `prefix` before each number.
 * @type {(text: string, prefix: string) => {first: bigint, last: bigint}[]}
 */
function listedRanges(text, prefix) {
  const serial = `${prefix}([1-9][0-9]{0,19})`;
  const pattern = new RegExp(`^${serial}(?:\\.\\.${serial})?$`);
  const ranges = text.split(",", MOST_RANGES + 1).map((item) => {
    const [, first, last] = pattern.exec(item) ?? [];
    need(first !== undefined && (last === undefined || BigInt(first) < BigInt(last)),
      "subject: no id of its kind");
    return { first: BigInt(first), last: BigInt(last ?? first) };
  });
  need(ranges.length <= MOST_RANGES, "subject: too many ranges");
  need(ranges.slice(1).every(({ first }, at) => ranges[at].last + 1n < first),
    "subject: ranges that touch or do not ascend");
  need(ranges.at(-1).last < U64_LIMIT, "subject: a number too large");
  return ranges;
}

/**
 * A subject of version 8, which has the parts of a report.
 * @type {(kind: unknown, id: unknown) => {subject: object, depth: string}}
 */
function partSubject(kind, id) {
  need(["energy", "devices"].includes(kind) && typeof id === "string", "subject: no such kind");
  if (kind === "energy") {
    const [, project, vintage, list] = /^DREC([1-9]\d{0,19})-(0|[1-9]\d{0,9})-(.*)$/.exec(id) ?? [];
    const ranges = listedRanges(list ?? "", "").map((one) => rangeOf({ project, vintage, ...one }));
    return { subject: { kind, id, ranges }, depth: "origins" };
  }
  const devices = new Set();
  for (const { first, last } of listedRanges(id, "D")) {
    need(BigInt(devices.size) + last - first < MOST_DEVICES, "subject: too many devices");
    for (let device = first; device <= last; device += 1n) devices.add(device);
  }
  return { subject: { kind, id, devices }, depth: "readings" };
}

/**
 * A subject of version 9: an account's claims.
 * @type {(kind: unknown, id: unknown) => {subject: object, depth: string}}
 */
function claimsSubject(kind, id) {
  need(kind === "claims" && typeof id === "string", "subject: no such kind");
  const [, account, list] = CLAIMS_ID.exec(id) ?? [];
  need(account !== undefined && BigInt(account) < U64_LIMIT, "subject: no id of its kind");
  const claims = list.split(",");
  need(claims.slice(1).every((claim, at) => claims[at] < claim), "subject: ids that do not ascend");
  return { subject: { kind, id, account: BigInt(account), claims }, depth: "readings" };
}

/** Whether the reads of a file with this subject share their paths. */
export function isPart({ kind }) {
  return kind === "energy" || kind === "devices";
}

function subjectAndDepth(value, version) {
  const named = value instanceof Map ? value.get("kind") : null;
  need(version !== 10 || ["drecs", "redemption", "energy"].includes(named), "no subject");
  if (version === 8 || (version >= 9 && isPart({ kind: named }))) {
    return partSubject(...members(value, "kind", "id"));
  }
  if (version >= 11 ? named === "claims"
    : version === 9 && !["drecs", "redemption", "device"].includes(named)) {
    return claimsSubject(...members(value, "kind", "id"));
  }
  if (version < 6 || !(value instanceof Map) || !value.has("depth")) {
    return { subject: subjectOf(...members(value, "kind", "id")), depth: "readings" };
  }
  const [kind, id, depth] = members(value, "kind", "id", "depth");
  need(["issuance", "holdings", "totals"].includes(depth) && ["drecs", "redemption"].includes(kind),
    "subject.depth: issuance, holdings or totals, for D-RECs");
  return { subject: subjectOf(kind, id), depth };
}

/** Whether a file has fields of a profile and the proof beside them: no other one begins so. */
export function hasFields(bytes) {
  const beginning = asBytes('{"count":');
  return isEqual(bytes.subarray(0, beginning.length), beginning);
}

/** The proof file in a page, which has no other one; other bytes as they are. */
export function unwrapped(bytes) {
  if (bytes[0] !== 0x3c) return bytes;
  need(bytes.length <= FILE_LIMIT, "too large");
  // A letter for each byte.
  const text = new TextDecoder("windows-1252").decode(bytes);
  const type = MEDIA_TYPES.find((one) => text.includes(openingOf(one)));
  need(type !== undefined && text.toLowerCase().split(ANY_TYPE).length === 3,
    "a page without exactly one proof of a known version");
  const start = text.indexOf(openingOf(type)) + openingOf(type).length;
  const end = text.indexOf("<" + "/script>", start);
  need(end >= 0, "a page without exactly one proof of a known version");
  const content = textOf(bytes.subarray(start, end));
  need(!content.includes("<") && content.includes(`"mediaType":"${type}"`),
    "a page with a proof that is not written as it must be");
  return asBytes(content.replaceAll("\\u003c", "<"));
}

function openingOf(type) {
  return "<" + `script type="${type}">`;
}

function voted(header, certificate) {
  return { header: fromBase64(header), certificate: fromBase64(certificate) };
}

function earlierLog(value) {
  const [size, root, consistency] = members(value, "size", "root", "consistency");
  const result = {
    size: number(size), root: fromBase64(root), consistency: hashes(consistency),
  };
  need(result.root.length === 32, "earlier.root is not a hash");
  return result;
}

/** @type {(item: unknown) => import("./shared-reads.js").SharedReads} */
function sharedPart(item) {
  const [entry, placements, placementHashes, records, recordHashes] = members(
    item, "entry", "placements", "placementHashes", "records", "recordHashes");
  return {
    entry: number(entry), placements: fromBase64(placements), records: fromBase64(records),
    placementHashes: hashes(placementHashes), recordHashes: hashes(recordHashes),
  };
}

function readPart(item) {
  const [entry, position, placement, placementPath, record, recordPath] = members(
    item, "entry", "position", "placement", "placementInclusion", "record", "recordInclusion");
  const read = {
    entry: number(entry), position: number(position), placement: fromBase64(placement),
    placementPath: hashes(placementPath), record: fromBase64(record),
    recordPath: hashes(recordPath),
  };
  need(read.position < 1n << 32n, "a position too large");
  return read;
}

/** What a proof is about; refuses every other spelling. */
export function subjectOf(kind, id) {
  need(typeof kind === "string" && typeof id === "string", "no subject");
  const digits = "(0|[1-9][0-9]{0,19})";
  const parts = (pattern) => {
    const match = new RegExp(`^${pattern}$`).exec(id);
    need(match !== null, "subject: no id of its kind");
    const numbers = match.slice(1).map((text) => (text === undefined ? null : BigInt(text)));
    need(numbers.every((part) => part === null || part < U64_LIMIT), "subject: a number too large");
    return numbers;
  };
  if (kind === "drecs") {
    const [project, vintage, first, last] = parts(
      `DREC${digits}-${digits}-${digits}(?:\\.\\.${digits})?`);
    need(last === null || last > first, "subject: a range in non-canonical form");
    return { kind, id, range: rangeOf({ project, vintage, first, last: last ?? first }) };
  }
  if (kind === "redemption") return { kind, id, entry: parts(`#${digits}`)[0] };
  need(kind === "account" || kind === "device", "subject: no such kind");
  const numbers = parts(kind === "account" ? `A${digits}` : `D${digits}@${digits}`);
  need(numbers[0] > 0n, "subject: no id of its kind");
  return { kind, id, number: numbers[0], effective: numbers[1] };
}

/** A range of D-RECs from any four numbers. */
export function rangeOf(message) {
  const range = {
    project: BigInt(message.project), vintage: BigInt(message.vintage), first: message.first,
    last: message.last,
  };
  need(range.project >= 101n && range.project < U64_LIMIT && range.vintage < 1n << 32n
    && range.first >= 1n && range.first <= range.last && range.last <= (U64_LIMIT - 1n) / 1000n,
  "no range of D-RECs");
  return range;
}

/** Step 2: the network's hash, name and first authorities, of a genesis document. */
export async function readGenesis(bytes) {
  const root = parseJSON(bytes, GENESIS_LIMIT);
  need(root instanceof Map && root.get("format") === GENESIS_FORMAT, "not a genesis document");
  const name = root.get("name");
  need(typeof name === "string", "not a genesis document");
  const authorities = [];
  // Account 1 is the initiative; those who run authorities follow in their order.
  let account = 1n;
  for (const item of items(root.get("authorities"))) {
    need(item instanceof Map && typeof item.get("name") === "string" && item.has("operatedBy"),
      "not a genesis document");
    const isOwn = item.get("operatedBy") === null;
    if (!isOwn) account += 1n;
    authorities.push({
      account: isOwn ? 1n : account, name: item.get("name"), voteKey: key(item.get("voteKey")),
      tlsKey: key(item.get("tlsKey")), logKey: key(item.get("logKey")),
    });
  }
  need(authorities.length >= 1 && authorities.length <= 50, "no authorities, or too many");
  return { network: await H(canonical(root)), name, authorities };
}

function key(text) {
  need(typeof text === "string" && /^[0-9a-fA-F]{64}$/.test(text), "an invalid key");
  return fromHex(text);
}

/** What a file seems to be: `proof`, `genesis`, `checkpoint`, or null. */
export function kindOfFile(bytes) {
  if (hasFields(bytes)) return "proof";
  const start = new TextDecoder().decode(bytes.subarray(0, FILE_LIMIT));
  if (MEDIA_TYPES.some((type) => start.includes(`"${type}"`))) return "proof";
  if (start.includes(`"${GENESIS_FORMAT}"`)) return "genesis";
  if (start.startsWith("drec/")) return "checkpoint";
  return start.trimStart().startsWith("{") ? "proof" : null;
}

