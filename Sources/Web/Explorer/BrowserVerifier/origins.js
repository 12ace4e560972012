// Accounts and devices: a leaf of today, and the entry that made it so. A part of step 9.
import { fromHex, hex, isEqual, joined, need, u64 } from "./bytes.js";
import { keysOf, leafOf } from "./entries.js";
import {
  ACCOUNT, CLAIM, DEVICE, detailsOf, hasFieldOf, onlyEvent, numbersOf, versionOf,
} from "./messages.js";
import { shortHash } from "./sha256.js";

const CLOSED = 2;

/** An account's leaf, and its registration unless the genesis document names it. */
export function proveAccount(replay, state) {
  const { number } = replay.subject;
  const leaf = leafOf(state, joined(Uint8Array.of(2), u64(number)), ACCOUNT);
  need(leaf !== null, `no leaf of account A${number}`);
  replay.account = leaf;
  if (leaf.registeredAt === 0n) return;
  const entry = originOf(replay, leaf.registeredAt - 1n);
  const action = entry.body.register_account;
  need(action !== null && onlyEvent(entry, "accountRegistered")?.account === number
    && ["kind", "legalName", "country"].every((name) => action[name] === leaf[name])
    && entry.body.account === leaf.sponsor, `entry #${entry.index} did not register A${number}`);
}

/** A revision of a device, and the entry that made it. */
export function proveDevice(replay, state) {
  const { number, effective } = replay.subject;
  const leaf = leafOf(state, joined(Uint8Array.of(5), u64(number), u64(effective)), DEVICE);
  need(leaf !== null, `no leaf of device D${number}`);
  replay.device = { ...leaf, details: detailsOf(leaf) };
  const entry = originOf(replay, leaf.entry);
  need(entry.body.account === leaf.owner && isMadeBy(entry, replay.device, number),
    `entry #${entry.index} does not match the state of device D${number}`);
}

/**
 * The revisions of the subject's devices, ascending. They rest on the state alone.
 * @type {(subject: {devices: Set<bigint>}, state: object) => object[]}
 */
export function provenRevisions({ devices }, state) {
  const revisions = keysOf(state, "device").filter(({ ids }) => devices.has(ids[0]))
    .map(({ key, ids: [number, effective] }) => {
      const leaf = leafOf(state, key, DEVICE);
      return { ...leaf, number, effective, details: detailsOf(leaf) };
    });
  const proved = new Set(revisions.map(({ number }) => number));
  for (const number of devices) need(proved.has(number), `no leaf of device D${number}`);
  return revisions;
}

/**
 * The subject's claims, ascending. They rest on the state alone.
 * @type {(subject: {account: bigint, claims: string[]}, state: object) =>
 *   {id: string, successor: string, redemptions: bigint[]}[]}
 */
export function provenClaims({ account, claims }, state) {
  return claims.map((id) => {
    const key = joined(Uint8Array.of(53), shortHash(u64(account), fromHex(id)));
    const leaf = leafOf(state, key, CLAIM);
    need(leaf !== null, `no leaf of claim ${id}`);
    return { id, successor: hex(leaf.successor), redemptions: numbersOf(leaf.redemptions) };
  });
}

/** The proof of an account or a device is of version 6 or 9 only if it has a field of it. */
export function needVersionOfOrigin({ subject, version, entries, device, revisions }) {
  const leaves = revisions ?? (device === undefined ? [] : [device]);
  need(![6, 9].includes(version) || subject.kind === "claims"
    || [...entries.values()].some((entry) => versionOf(entry) === version)
    || leaves.some((leaf) => hasFieldOf(version, DEVICE, leaf)),
  "an older version of the format can express all of this");
}

/** An entry that a leaf names, which is thereby of use. */
export function originOf(replay, index) {
  const entry = replay.entries.get(index);
  need(entry !== undefined, `entry #${index} is missing`);
  replay.used.add(index);
  return entry;
}

function isMadeBy(entry, leaf, number) {
  const action = entry.body[entry.action];
  if (entry.action === "register_devices") {
    const event = onlyEvent(entry, "devicesRegistered");
    if (event === null || event.count !== action.devices.length || number < event.first
      || number - event.first >= BigInt(event.count)) return false;
    const made = action.devices[Number(number - event.first)];
    return isSameValue(detailsOf(made), leaf.details)
      && isEqual(made.externalIDHash, leaf.externalIDHash)
      && made.countsFrom <= leaf.countsFrom && made.succeeds === leaf.predecessor;
  }
  if (action.device !== number) return false;
  switch (entry.action) {
    case "update_device": return isSameValue(detailsOf(action), leaf.details);
    case "close_device": return leaf.status === CLOSED && action.buyer === leaf.buyer;
    case "hand_over_meter":
    case "replace_meter":
      return isEqual(action.meterHash, leaf.details.meterHash)
        && isEqual(action.meterKey, leaf.details.meterKey);
    case "commit_profile": return isEqual(action.root, leaf.details.profileRoot);
    default: return false;
  }
}

/** Whether two decoded messages of one kind are equal. */
function isSameValue(one, other) {
  return Object.keys(one).every((name) => (one[name] instanceof Uint8Array
    ? isEqual(one[name], other[name]) : one[name] === other[name]));
}
