// The readings of version 8, which share their paths within an entry: a part of step 10.
import { ONE, ZERO, bigAt, isEqual, need } from "./bytes.js";
import { mintOf } from "./mints.js";
import { shortHash } from "./sha256.js";

/**
 * @typedef {Map<number, Uint8Array>} Leaves Contents by index, in ascending order.
 * @typedef {{entry: bigint, placements: Uint8Array, placementHashes: Uint8Array[],
 *   records: Uint8Array, recordHashes: Uint8Array[]}} SharedReads
 */

// A position and a placement.
const PLACEMENT_ITEM_SIZE = 4 + 48;

/** @type {(placement: Uint8Array) => number} */
const rowOfPlacement = (placement) => Number(bigAt(placement, 28, 4));

/**
 * Each placement with its record, after checking both against their entry's roots.
 * @type {(replay: object, groups: SharedReads[]) =>
 *   {entry: bigint, placement: Uint8Array, record: Uint8Array}[]}
 */
export function provenSharedReads(replay, groups) {
  return groups.flatMap((group, at) => {
    need(at === 0 || groups[at - 1].entry < group.entry, "the readings' entries do not ascend");
    const entry = replay.entries.get(group.entry);
    need(entry !== undefined, `entry #${group.entry} is missing`);
    const { placementsCount, placementsRoot } = mintOf(replay, entry);
    const placements = placementsIn(group.placements);
    const records = recordsIn(group.records, placements);
    need(areInTree(placements, Number(placementsCount), group.placementHashes, placementsRoot),
      `the placements of entry #${group.entry} are not under the receipt's root`);
    need(areInTree(records, entry.body.readsCount, group.recordHashes, entry.body.readsRoot),
      `the readings of entry #${group.entry} are not under the body's root`);
    return Array.from(placements.values(), (placement) => ({
      entry: group.entry, placement, record: records.get(rowOfPlacement(placement)),
    }));
  });
}

/** @type {(bytes: Uint8Array) => Leaves} */
function placementsIn(bytes) {
  need(bytes.length > 0 && bytes.length % PLACEMENT_ITEM_SIZE === 0, "an incomplete placement");
  const placements = new Map();
  let last = -1;
  for (let at = 0; at < bytes.length; at += PLACEMENT_ITEM_SIZE) {
    const position = Number(bigAt(bytes, at, 4));
    need(position > last, "the placements' positions do not ascend");
    placements.set(position, bytes.subarray(at + 4, at + PLACEMENT_ITEM_SIZE));
    last = position;
  }
  return placements;
}

/** @type {(bytes: Uint8Array, placements: Leaves) => Leaves} */
function recordsIn(bytes, placements) {
  const records = new Map();
  let at = 0;
  for (const row of new Set(Uint32Array.from(placements.values(), rowOfPlacement).sort())) {
    const length = bytes[at];
    need(length === 33 || length === 97, "a record is missing or has an invalid length");
    records.set(row, bytes.subarray(at + 1, at + 1 + length));
    at += 1 + length;
  }
  need(at === bytes.length, "the records do not match the placements' rows");
  return records;
}

/** @type {(leaves: Leaves, size: number, hashes: Uint8Array[], root: Uint8Array) => boolean} */
function areInTree(leaves, size, hashes, root) {
  let known = Array.from(leaves, ([index, content]) => ({ index, hash: shortHash(ZERO, content) }));
  if (known.at(-1).index >= size) return false;
  let used = 0;
  // Reading beyond the end is caught by the final count.
  const nextHash = () => hashes[used++] ?? ZERO;
  for (let width = size; width > 1; width = Math.ceil(width / 2)) {
    const parents = [];
    for (let at = 0; at < known.length; at += 1) {
      const { index, hash } = known[at];
      let parent = hash;
      if (index % 2 === 1) parent = shortHash(ONE, nextHash(), hash);
      else if (known[at + 1]?.index === index + 1) parent = shortHash(ONE, hash, known[++at].hash);
      else if (index + 1 < width) parent = shortHash(ONE, hash, nextHash());
      parents.push({ index: index >>> 1, hash: parent });
    }
    known = parents;
  }
  return used === hashes.length && isEqual(known[0].hash, root);
}
