// SHA-256 (FIPS 180-4) for the leaves and nodes of trees. A report has millions of them, and a call
// of the browser's asynchronous digest costs several times as much as hashing one.

const PRIMES = [];
for (let candidate = 2; PRIMES.length < 64; candidate += 1) {
  if (PRIMES.every((prime) => candidate % prime !== 0)) PRIMES.push(candidate);
}
/** @type {(root: number) => number} */
const fractionBits = (root) => Math.floor((root % 1) * 2 ** 32);
const INITIAL_HASH = Int32Array.from(PRIMES.slice(0, 8).map(Math.sqrt), fractionBits);
const ROUND_CONSTANTS = Int32Array.from(PRIMES.map(Math.cbrt), fractionBits);

const paddedMessage = new Uint8Array(128);
const paddedView = new DataView(paddedMessage.buffer);
const hashState = new Int32Array(8);
const schedule = new Int32Array(64);

/** @type {(word: number, bits: number) => number} */
const rotated = (word, bits) => (word >>> bits) | (word << (32 - bits));

/** @param {number} offset of a block in `paddedMessage` */
function compressBlock(offset) {
  for (let at = 0; at < 16; at += 1) schedule[at] = paddedView.getInt32(offset + 4 * at);
  for (let at = 16; at < 64; at += 1) {
    const far = schedule[at - 15], near = schedule[at - 2];
    schedule[at] = schedule[at - 16] + (rotated(far, 7) ^ rotated(far, 18) ^ (far >>> 3))
      + schedule[at - 7] + (rotated(near, 17) ^ rotated(near, 19) ^ (near >>> 10));
  }
  let a = hashState[0], b = hashState[1], c = hashState[2], d = hashState[3];
  let e = hashState[4], f = hashState[5], g = hashState[6], h = hashState[7];
  for (let at = 0; at < 64; at += 1) {
    const first = (h + (rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25)) + ((e & f) ^ (~e & g))
      + ROUND_CONSTANTS[at] + schedule[at]) | 0;
    const second = (rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22))
      + ((a & b) ^ (a & c) ^ (b & c));
    h = g; g = f; f = e; e = (d + first) | 0;
    d = c; c = b; b = a; a = (first + second) | 0;
  }
  hashState[0] += a; hashState[1] += b; hashState[2] += c; hashState[3] += d;
  hashState[4] += e; hashState[5] += f; hashState[6] += g; hashState[7] += h;
}

/**
 * The hash of at most 119 bytes, which fill two blocks with their padding.
 * @type {(...parts: Uint8Array[]) => Uint8Array}
 */
export function shortHash(...parts) {
  let length = 0;
  for (const part of parts) {
    paddedMessage.set(part, length);
    length += part.length;
  }
  if (length > 119) throw new RangeError("too long for a short hash");
  const size = length < 56 ? 64 : 128;
  paddedMessage.fill(0, length, size);
  paddedMessage[length] = 0x80;
  paddedView.setUint32(size - 4, 8 * length);
  hashState.set(INITIAL_HASH);
  for (let offset = 0; offset < size; offset += 64) compressBlock(offset);
  const hash = new Uint8Array(32);
  for (let at = 0; at < 32; at += 1) hash[at] = hashState[at >> 2] >>> (24 - 8 * (at & 3));
  return hash;
}
