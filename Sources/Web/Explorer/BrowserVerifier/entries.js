// What happened, who signed it, and what is: steps 5 to 8.
import { H, ZERO, bigAt, hex, isEqual, isSignedAs, joined, need, order, u64 }
  from "./bytes.js";
import { ATTESTING, NO_ROLE, ROLES, isOfProposal, roleOf } from "./kinds.js";
import {
  ACTIONS, BODY, DELEGATION, KEY, LOT, RECEIPT, consentPayload, decode, hasFieldOf, onlyEvent,
  versionOf,
} from "./messages.js";
import { rangeOf } from "./proof-file.js";
import { isInLog, isInState } from "./trees.js";

// Bytes of a body and of a receipt, and of a leaf's value.
const ENTRY_LIMIT = 1024 * 1024;
const LEAF_LIMIT = 64 * 1024;

/** Step 5: the entries, each of them in the head's log. */
export async function readEntries(file, head) {
  const seconds = head.timeMilliseconds / 1000n;
  let lastIndex = -1n;
  let lastHeight = 1n;
  const entries = [];
  for (const part of file.entries) {
    need(part.rawBody.length <= ENTRY_LIMIT && part.rawReceipt.length <= ENTRY_LIMIT,
      "an entry too large");
    const entry = { ...part, body: decode(BODY, part.rawBody) };
    entry.receipt = decode(RECEIPT, part.rawReceipt);
    const actions = ACTIONS.filter((name) => entry.body[name] !== null);
    need(actions.length <= 1, "an entry of two actions");
    [entry.action] = actions;
    need(entry.receipt.events.every(
      (event) => Object.values(event).filter((value) => value !== null).length <= 1),
    "two events in one");
    need(versionOf(entry) <= file.version,
      `entry #${entry.index} has fields unknown to this format`);
    const { receipt } = entry;
    need(receipt.logIndex === entry.index && entry.index > lastIndex,
      `entry #${entry.index} does not ascend, or has another entry's receipt`);
    need(receipt.height >= lastHeight && receipt.height <= head.height && receipt.time <= seconds,
      `entry #${entry.index} has a receipt with a different time`);
    lastIndex = entry.index;
    lastHeight = receipt.height;
    entries.push(entry);
  }
  // One file for one proof: the oldest programs that can know it shall. The sixth and the ninth
  // version may be needed for leaves, which the lineage step checks, and the eighth for a subject.
  need([6, 8, 9].includes(file.version) || Math.max(1, ...entries.map(versionOf)) === file.version,
    "an older version of the format can express all of this");
  await Promise.all(entries.map(async (entry) => {
    const leaf = await H(ZERO, ...await Promise.all([
      H(entry.rawBody, ...entry.signatures), H(entry.rawReceipt)]));
    need(await isInLog(leaf, entry.index, head.logSize, entry.path, head.logRoot),
      `entry #${entry.index} is not in the head's log`);
  }));
  return entries;
}

/** Step 6: each entry is signed by exactly those whom it names. */
export async function checkSignatures(entries, network) {
  await Promise.all(entries.map(async ({ index, body, rawBody, signatures }) => {
    need(body.version === 1 && isEqual(body.network, network),
      `entry #${index} belongs to another network or version`);
    const keys = body.signers.map((signer) => signer.publicKey);
    need(keys.length >= 1 && keys.length <= 64 && new Set(keys.map(hex)).size === keys.length
      && keys.length === signatures.length, `entry #${index} has signers other than those named`);
    const valid = await Promise.all(keys.map((key, place) => isSignedAs(
      "drec/transaction/v1", signatures[place], key, rawBody)));
    need(valid.every(Boolean), `entry #${index} is not signed by its named signers`);
  }));
  await Promise.all(entries.filter(({ body }) => body.register_account?.consent).map(checkConsent));
}

/** Each key that an account is registered with has signed its consent, which had not expired. */
async function checkConsent(entry) {
  const { keys, consent } = entry.body.register_account;
  const reason = `entry #${entry.index} lacks its new keys' consent`;
  need(keys.length === consent.signatures.length && entry.receipt.time <= consent.notAfter, reason);
  const payload = consentPayload(entry);
  for (const [at, { publicKey }] of keys.entries()) {
    need(await isSignedAs("drec/consent/v1", consent.signatures[at], publicKey, payload), reason);
  }
}

// Number to name and bytes of an id.
const KINDS = {
  2: ["account", 8], 3: ["key", 32], 4: ["delegation", 16], 5: ["device", 16], 15: ["lot", 24],
};
const FOURTH_KINDS = {
  ...KINDS, 10: ["project", 8], 16: ["frozen", 24], 36: ["programme", 16], 37: ["attestor", 8],
  38: ["verification", 8], 39: ["certificate", 24], 41: ["registry-retirement", 24],
};
const SIXTH_KINDS = { ...FOURTH_KINDS, 13: ["series", 16] };
const NINTH_KINDS = { ...SIXTH_KINDS, 52: ["recall", 8], 53: ["claim", 32] };

/** Step 7: the leaves, each of them in the head's state. */
export async function readState(file, head) {
  const kinds = file.version < 4 ? KINDS : file.version < 6 ? FOURTH_KINDS
    : file.version < 9 ? SIXTH_KINDS : NINTH_KINDS;
  const leaves = new Map();
  const lots = [];
  let last = new Uint8Array();
  for (const { key, value } of file.state) {
    const [name, size] = kinds[key[0]] ?? ["", -1];
    need(key.length === 1 + size && value.length > 0, "a leaf that no proof has a use for");
    need(order(last, key) < 0, "the leaves do not ascend");
    last = key;
    leaves.set(hex(key), { name, key, value });
  }
  await Promise.all(file.state.map(async ({ key, value, bitmap, siblings }) => {
    const { name } = leaves.get(hex(key));
    const path = await H("drec/state/v1\0", name, "\0", key.subarray(1));
    need(await isInState(path, value, bitmap, siblings, head.stateRoot),
      `a leaf (${name}) is not in the head's state`);
  }));
  for (const { key, value } of file.state) {
    if (key[0] !== 15) continue;
    const lot = decode(LOT, value);
    need(file.version >= 9 || lot.recall === 0n, "a leaf (lot) has fields unknown to this format");
    const range = rangeOf({
      project: bigAt(key, 1), vintage: bigAt(key, 9), first: bigAt(key, 17), last: lot.last,
    });
    lots.push({ ...lot, range, key: hex(key) });
  }
  return {
    version: file.version, seconds: head.timeMilliseconds / 1000n, leaves, lots,
    unused: new Set(leaves.keys()), grants: new Set(),
  };
}

/** The value of a leaf, which is thereby of use; null where there is none. */
export function leafOf(state, key, schema) {
  const found = state.leaves.get(hex(key));
  if (found === undefined) return null;
  state.unused.delete(hex(key));
  need(found.value.length <= LEAF_LIMIT, "a leaf too large");
  const value = decode(schema, found.value);
  need([6, 9].every((since) => state.version >= since || !hasFieldOf(since, schema, value)),
    `a leaf (${found.name}) has fields unknown to this format`);
  return value;
}

/** The keys of all leaves of a kind, and the numbers that they are made of. */
export function keysOf(state, kind) {
  return [...state.leaves.values()].filter(({ name }) => name === kind).map(({ key }) => {
    const ids = [];
    for (let at = 1; at < key.length; at += 8) ids.push(bigAt(key, at));
    return { key, ids };
  });
}

/** A delegation that was granted anew has forgotten what was before: an earlier entry tells. */
function lastGrant(entries, before, account, delegate) {
  const grants = entries.filter((entry) => {
    const change = onlyEvent(entry, "delegationChanged");
    if (entry.index >= before || change === null || change.account !== account
      || change.delegate !== delegate) return false;
    const action = entry.body[entry.action];
    if (entry.action === "change_delegation") {
      return entry.body.account === account && action.delegate === delegate
        && action.roles === change.roles;
    }
    return entry.action === "register_account" && action.delegate === delegate
      && action.delegateRoles === change.roles;
  });
  const last = grants.at(-1);
  return last === undefined
    ? null : { index: last.index, roles: onlyEvent(last, "delegationChanged").roles };
}

/** Step 8: the signers' keys were in force, and one of them may act for the account. */
export function checkKeys(entries, state) {
  for (const entry of entries) {
    const { index, action, body } = entry;
    need(Object.hasOwn(ROLES, action ?? "") && roleOf(entry) !== undefined,
      `entry #${index} has an action that is irrelevant to this proof`);
    const role = roleOf(entry);
    // What an account vouches for, and who may act for it, is its own to say.
    const isOwn = role === ATTESTING || role === NO_ROLE || action === "change_delegation"
      || isOfProposal(entry);
    const isInForce = ({ addedAt, removedAt }) =>
      addedAt <= index && (removedAt === 0n || index < removedAt);
    let isPermitted = false;
    for (const { publicKey } of body.signers) {
      const key = leafOf(state, joined(Uint8Array.of(3), publicKey), KEY);
      need(key !== null, `entry #${index}: no leaf of a signer's key`);
      // Who is registered signs the registration too.
      const isNew = action === "register_account" && key.addedAt === index + 1n;
      need(isNew || isInForce(key), `entry #${index}: a signer's key was not in force`);
      let mayAct = !isNew && (key.roles & role) === role;
      if (key.account !== body.account) {
        const delegation = leafOf(
          state, joined(Uint8Array.of(4), u64(body.account), u64(key.account)), DELEGATION);
        mayAct = mayAct && delegation !== null && !isOwn;
        if (mayAct && delegation.addedAt > index) {
          const grant = lastGrant(entries, index, body.account, key.account);
          mayAct = grant !== null && (grant.roles & role) !== 0;
          if (mayAct) state.grants.add(grant.index);
        } else {
          mayAct = mayAct && isInForce(delegation) && (delegation.roles & role) !== 0;
        }
      }
      isPermitted ||= mayAct;
    }
    need(isPermitted, `entry #${index}: no signer may act for A${body.account}`);
  }
}
