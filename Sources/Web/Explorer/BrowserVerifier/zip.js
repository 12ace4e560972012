// Reads a ZIP file member by member, without holding it in memory.
import { Refused, isEqual, joined, need } from "./bytes.js";

/**
 * @typedef {object} Member
 * @property {string} name
 * @property {Uint8Array} rawName
 * @property {number} method
 * @property {number} checksum
 * @property {number} packedSize
 * @property {number} size
 * @property {number} offset of its local header
 * @property {Blob} area from that header to the next member, so that no two share their data
 */

const MOST_MEMBERS = 60_000;
const DIRECTORY_LIMIT = 32 * 1024 * 1024;
const [STORED, DEFLATED] = [0, 8];
const LOCAL_HEADER = { signature: 0x04034b50, size: 30 };
const DIRECTORY_HEADER = { signature: 0x02014b50, size: 46 };
const END_RECORD = { signature: 0x06054b50, size: 22 };
const READ_SIZE = 1024 * 1024;
// Browsers inflate a chunk all at once, to as much as a thousand times its size.
const INFLATE_SIZE = 16 * 1024;

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
  return value;
});

/** @type {(bytes: Uint8Array, previous: number) => number} */
function crc32(bytes, previous) {
  let value = ~previous;
  for (let at = 0; at < bytes.length; at += 1) {
    value = CRC_TABLE[(value ^ bytes[at]) & 255] ^ (value >>> 8);
  }
  return ~value >>> 0;
}

/** @type {(bytes: Uint8Array, at: number) => number} */
const little16 = (bytes, at) => bytes[at] + 0x100 * bytes[at + 1];
/** @type {(bytes: Uint8Array, at: number) => number} */
const little32 = (bytes, at) => little16(bytes, at) + 0x10000 * little16(bytes, at + 2);

/** @type {(blob: Blob, offset: number, length: number) => Promise<Uint8Array>} */
async function readSlice(blob, offset, length) {
  try {
    return new Uint8Array(await blob.slice(offset, offset + length).arrayBuffer());
  } catch {
    throw new Refused("the file cannot be read; it may have changed since it was chosen");
  }
}

/** @type {(file: Blob) => Promise<{count: number, size: number, offset: number}>} */
async function locateDirectory(file) {
  need(file.size < 2 ** 32, "the file has 4 GB or more");
  // A comment of up to 65,535 bytes may follow the end record.
  const start = Math.max(0, file.size - END_RECORD.size - 0xffff);
  const tail = await readSlice(file, start, file.size - start);
  const at = tail.findLastIndex((_, index) => little32(tail, index) === END_RECORD.signature);
  need(at >= 0 && at + END_RECORD.size + little16(tail, at + 20) === tail.length,
    "not a ZIP file, or an incomplete one");
  const count = little16(tail, at + 10);
  const [size, offset] = [little32(tail, at + 12), little32(tail, at + 16)];
  need(little32(tail, at + 4) === 0 && little16(tail, at + 8) === count
    && offset + size === start + at, "the ZIP's directory is damaged, split or in ZIP64 format");
  need(count <= MOST_MEMBERS && size <= DIRECTORY_LIMIT, "the ZIP has too many members");
  return { count, size, offset };
}

/** @type {(directory: Uint8Array) => Generator<Omit<Member, "area">>} */
function* directoryItems(directory) {
  for (let rest = directory; rest.length > 0;) {
    const nameEnd = DIRECTORY_HEADER.size + little16(rest, 28);
    const end = nameEnd + little16(rest, 30) + little16(rest, 32);
    need(little32(rest, 0) === DIRECTORY_HEADER.signature && end <= rest.length,
      "the ZIP's directory is damaged");
    need((little16(rest, 8) & 1) === 0, "the ZIP is encrypted");
    const rawName = rest.subarray(DIRECTORY_HEADER.size, nameEnd);
    yield {
      name: new TextDecoder("utf-8", { ignoreBOM: true }).decode(rawName), rawName,
      method: little16(rest, 10), checksum: little32(rest, 16), packedSize: little32(rest, 20),
      size: little32(rest, 24), offset: little32(rest, 42),
    };
    rest = rest.subarray(end);
  }
}

/**
 * The members by name, without folders.
 * @type {(file: Blob) => Promise<Map<string, Member>>}
 */
export async function readZip(file) {
  const { count, size, offset } = await locateDirectory(file);
  const listed = [...directoryItems(await readSlice(file, offset, size))]
    .sort((one, other) => one.offset - other.offset);
  need(listed.length === count, "the ZIP's directory is damaged");
  const result = new Map();
  for (const [at, item] of listed.entries()) {
    if (item.name.endsWith("/")) continue;
    need(!result.has(item.name), `${item.name} is in the ZIP twice`);
    need([STORED, DEFLATED].includes(item.method), `${item.name} is neither stored nor deflated`);
    const area = file.slice(item.offset, Math.min(listed[at + 1]?.offset ?? offset, offset));
    result.set(item.name, { ...item, area });
  }
  return result;
}

/** @type {(member: Member) => Promise<ReadableStream<Uint8Array>>} */
async function packedStream({ name, rawName, method, packedSize, area }) {
  const header = await readSlice(area, 0, LOCAL_HEADER.size + rawName.length);
  let offset = header.length + little16(header, 28);
  const end = offset + packedSize;
  // Some programs unpack by the local headers, and must find the same files.
  need(little32(header, 0) === LOCAL_HEADER.signature && little16(header, 8) === method
    && little16(header, 26) === rawName.length
    && isEqual(header.subarray(LOCAL_HEADER.size), rawName) && end <= area.size,
  `${name} does not match the ZIP's directory`);
  return new ReadableStream({
    async pull(controller) {
      const bytes = await readSlice(area, offset, Math.min(READ_SIZE, end - offset));
      for (let at = 0; at < bytes.length; at += INFLATE_SIZE) {
        controller.enqueue(bytes.subarray(at, at + INFLATE_SIZE));
      }
      offset += READ_SIZE;
      if (offset >= end) controller.close();
    },
  });
}

/**
 * A member's content, never more than its declared size. The checksum is compared at the end.
 * @type {(member: Member) => AsyncGenerator<Uint8Array>}
 */
export async function* memberChunks(member) {
  const packed = await packedStream(member);
  const reader = (member.method === STORED ? packed
    : packed.pipeThrough(new DecompressionStream("deflate-raw"))).getReader();
  const damaged = `${member.name} is damaged`;
  let [size, checksum] = [0, 0];
  for (;;) {
    const { done, value } = await reader.read().catch(() => need(false, damaged));
    if (done) break;
    size += value.length;
    need(size <= member.size, damaged);
    checksum = crc32(value, checksum);
    if (value.length > 0) yield value;
  }
  need(size === member.size && checksum === member.checksum, damaged);
}

/**
 * All of a member, whose size the caller has limited.
 * @type {(member: Member) => Promise<Uint8Array>}
 */
export async function memberBytes(member) {
  const chunks = [];
  for await (const chunk of memberChunks(member)) chunks.push(chunk);
  return joined(...chunks);
}
