// Protobuf messages of the network, in their canonical encoding alone.
import { need, joined, textOf } from "./bytes.js";
import { MESSAGES } from "./fields.js";
import { ELEVENTH_FIELDS, FORMATS, NINTH_FIELDS, SIXTH_FIELDS } from "./kinds.js";

/** The version that brought a field, by message and name. */
const BROUGHT = {};
for (const message of Object.keys(FORMATS[0])) {
  const known = {};
  BROUGHT[message] = {};
  for (const [place, format] of FORMATS.entries()) {
    for (const number of format[message]) {
      known[number] = MESSAGES[message][number];
      BROUGHT[message][known[number][0]] = place + 1;
    }
  }
  MESSAGES[message] = known;
}
for (const [version, fields] of [[6, SIXTH_FIELDS], [9, NINTH_FIELDS], [11, ELEVENTH_FIELDS]]) {
  for (const [message, numbers] of Object.entries(fields)) {
    for (const number of numbers) MESSAGES[message][number].push(version);
  }
}
// A message's name becomes its fields.
const linked = (kind) => (Array.isArray(kind) ? [linked(kind[0])] : MESSAGES[kind] ?? kind);
for (const field of Object.values(MESSAGES).flatMap(Object.values)) field[1] = linked(field[1]);

export const {
  AuthoritySetValue: AUTHORITY_SET, Header: HEADER, Finalization: FINALIZATION,
  TransactionBody: BODY, Receipt: RECEIPT, KeyValue: KEY, DelegationValue: DELEGATION,
  AccountValue: ACCOUNT, DeviceValue: DEVICE, LotValue: LOT, ProjectValue: PROJECT,
  FrozenValue: FROZEN, Programme: PROGRAMME, AttestorValue: ATTESTOR,
  VerificationValue: VERIFICATION, CertificateValue: CERTIFICATE,
  RegistryRetirementValue: REGISTRY_RETIREMENT, SeriesValue: SERIES, ClaimValue: CLAIM,
  RecallValue: RECALL,
} = MESSAGES;
export const ACTIONS = Object.entries(BODY).filter(([number]) => number >= 16)
  .map(([, [name]]) => name);

const DEFAULTS = {
  u64: 0n, u32: 0, enum: 0, bool: false, bytes: new Uint8Array(), text: "",
  packed: new Uint8Array(), packed32: new Uint8Array(), packedEnum: new Uint8Array(),
};
const U32_LIMIT = 1n << 32n;

/** A message from its canonical encoding; refuses every other one. */
export function decode(schema, raw) {
  const result = {};
  for (const [name, kind] of Object.values(schema)) {
    result[name] = Array.isArray(kind) ? [] : typeof kind === "object" ? null : DEFAULTS[kind];
  }
  const reader = { raw, at: 0 };
  let last = 0;
  while (reader.at < raw.length) {
    const tag = varint(reader);
    const field = Number(tag >> 3n);
    need(Object.hasOwn(schema, field), `a field ${field} that is not known`);
    const [name, kind] = schema[field];
    const isList = Array.isArray(kind);
    need(field > last || (isList && field === last), "fields that do not ascend");
    last = field;
    const value = fieldValue(reader, isList ? kind[0] : kind, Number(tag & 7n), isList);
    if (isList) result[name].push(value);
    else result[name] = value;
  }
  return result;
}

function fieldValue(reader, kind, wire, isList) {
  const value = varint(reader);
  if (kind === "u64" || kind === "u32" || kind === "enum" || kind === "bool") {
    need(wire === 0 && value > 0n, "a default value, or another type");
    if (kind === "u64") return value;
    if (kind === "enum") return choiceOf(value);
    need(value < (kind === "bool" ? 2n : U32_LIMIT), "a number too large");
    return kind === "bool" ? true : Number(value);
  }
  need(wire === 2 && value <= BigInt(reader.raw.length - reader.at), "a length beyond the end");
  const content = reader.raw.subarray(reader.at, reader.at + Number(value));
  reader.at += content.length;
  if (typeof kind === "object") return decode(kind, content);
  need(content.length > 0 || isList, "a default value");
  if (kind === "packed") numbersOf(content);
  if (kind === "packed32") {
    need(numbersOf(content).every((number) => number < U32_LIMIT), "a number too large");
  }
  if (kind === "packedEnum") numbersOf(content).forEach(choiceOf);
  return kind === "text" ? textOf(content) : content;
}

/** An enumeration's number, of 32 bits with a sign, written in 64. */
function choiceOf(value) {
  const signed = BigInt.asIntN(64, value);
  need(signed === BigInt.asIntN(32, value), "a number too large");
  return Number(signed);
}

/** The numbers of a packed field. */
export function numbersOf(content) {
  const reader = { raw: content, at: 0 };
  const numbers = [];
  while (reader.at < content.length) numbers.push(varint(reader));
  return numbers;
}

function varint(reader) {
  let value = 0n;
  for (let shift = 0n; ; shift += 7n) {
    need(reader.at < reader.raw.length && shift < 70n, "a number without an end");
    const byte = reader.raw[reader.at];
    reader.at += 1;
    value |= BigInt(byte & 127) << shift;
    if (byte < 128) {
      need(byte > 0 || shift === 0n, "a number with blank bytes");
      need(value < 1n << 64n, "a number too large");
      return value;
    }
  }
}

/** Whether a decoded message, or one within it, has a field that this version added. */
export function hasFieldOf(version, schema, message) {
  return Object.values(schema).some(([name, kind, since]) => {
    const value = message[name];
    const inner = Array.isArray(kind) ? kind[0] : kind;
    if (since === version) {
      return typeof inner === "object"
        ? [value ?? []].flat().length > 0 : (value.length ?? Number(value)) > 0;
    }
    return typeof inner === "object"
      && [value ?? []].flat().some((one) => hasFieldOf(version, inner, one));
  });
}

const CANCELLED = 5;

/** The first version of proof files that knows all of an entry. */
export function versionOf({ action, body, receipt }) {
  const versions = [1, BROUGHT.TransactionBody[action] ?? 1];
  if (hasFieldOf(6, BODY, body) || hasFieldOf(6, RECEIPT, receipt)
    || receipt.events.some((event) => event.certificatesMoved?.status === CANCELLED)) {
    versions.push(6);
  }
  if (hasFieldOf(9, BODY, body) || hasFieldOf(9, RECEIPT, receipt)) versions.push(9);
  if (hasFieldOf(11, BODY, body) || hasFieldOf(11, RECEIPT, receipt)) versions.push(11);
  if (body[action]?.consent || body.register_account?.allowsRecovery
    || body.suspend_account?.reason) versions.push(7);
  const { rules, expectationSigmasPpm } = body.set_parameters?.parameters ?? {};
  if (rules > 0n) versions.push(BROUGHT.Parameters.rules);
  if (expectationSigmasPpm > 0n) versions.push(BROUGHT.Parameters.expectationSigmasPpm);
  for (const event of receipt.events) {
    const name = Object.keys(event).find((one) => event[one] !== null);
    versions.push(BROUGHT.Event[name] ?? 1);
    if (event.energyPlaced?.issues.some((issue) => issue.reservation > 0n)) versions.push(3);
    if (event.lotsMoved !== null && isOfMarket(event.lotsMoved)) versions.push(4);
    // Escrow, delivery and cancellation.
    if ([9, 10, 11].includes(event.lotsMoved?.action)) {
      const { consumed, created } = event.lotsMoved;
      const isCertified = [...consumed, ...created].some(({ status }) => status === 3);
      versions.push(isCertified ? 10 : 7);
    }
    // Marks and replacements.
    if ([12, 13].includes(event.lotsMoved?.action)) versions.push(9);
  }
  return Math.max(...versions);
}

/** Whether offers or registries had a part in what was moved. */
function isOfMarket({ action, consumed, created }) {
  // Listed, or locked for a registry.
  return (action >= 4 && action <= 8)
    || [...consumed, ...created].some(({ status }) => status === 2 || status === 3);
}

/** An empty message of a kind: what an absent one stands for. */
export function detailsOf(message) {
  return message.details ?? decode(MESSAGES.DeviceDetails, new Uint8Array());
}

/** The canonical `AuthoritySetValue`. */
export function encodeAuthorities(authorities) {
  return joined(...authorities.map((authority) => framed(1, joined(
    Uint8Array.of(8), encodedVarint(authority.account), framed(2, authority.name),
    framed(3, authority.voteKey), framed(4, authority.tlsKey), framed(5, authority.logKey)))));
}

/** The bytes that the new keys of a registration sign as their consent. */
export function consentPayload({ body, rawBody }) {
  const action = rawField(rawBody, 40n).content;
  // The consent is the action's last field.
  const unsigned = action.subarray(0, rawField(action, 10n).start);
  const numbers = [[3n, body.account], [5n, body.register_account.consent.notAfter]]
    .filter(([, value]) => value > 0n).flatMap(([field, value]) => [field << 3n, value]);
  return joined(framed(2, body.network),
    ...[...numbers, (40n << 3n) | 2n, BigInt(unsigned.length)].map(encodedVarint), unsigned);
}

/** The offset and the content of a field that a canonical message is known to have. */
function rawField(raw, field) {
  const reader = { raw, at: 0 };
  for (;;) {
    const start = reader.at;
    const [tag, value] = [varint(reader), varint(reader)];
    const end = reader.at + ((tag & 7n) === 2n ? Number(value) : 0);
    if (tag >> 3n === field) return { start, content: raw.subarray(reader.at, end) };
    reader.at = end;
  }
}

function framed(field, content) {
  const bytes = joined(content);
  if (bytes.length === 0) return bytes;
  return joined(Uint8Array.of((field << 3) | 2), encodedVarint(BigInt(bytes.length)), bytes);
}

function encodedVarint(value) {
  const bytes = [];
  for (let rest = value; ; rest >>= 7n) {
    if (rest < 128n) return Uint8Array.of(...bytes, Number(rest));
    bytes.push(Number(rest & 127n) | 128);
  }
}

/** The one event of a kind, null where there is none or more. */
export function onlyEvent(entry, name) {
  const found = entry.receipt.events.map((event) => event[name]).filter((event) => event !== null);
  return found.length === 1 ? found[0] : null;
}
