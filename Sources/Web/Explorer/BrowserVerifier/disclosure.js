// Fields of a profile that its owner shows, beside the proof of whom they are about.
import { H, ZERO, asBytes, fromBase64, isEqual, need, pieces } from "./bytes.js";
import { FILE_LIMIT } from "./proof-file.js";
import { canonical, items, members, number, parseJSON } from "./strict-json.js";
import { isInLog } from "./trees.js";

const DISCLOSURE_TYPE = "application/vnd.drec.disclosure.v1+json";

/** The fields and the proof file of a file that has both. */
export function readDisclosure(bytes) {
  const root = parseJSON(bytes, FILE_LIMIT);
  const [count, fields, kind, proof] = members(root, "count", "fields", "mediaType", "proof");
  need(kind === DISCLOSURE_TYPE, "another media type, perhaps of a newer program");
  need(isEqual(asBytes(canonical(root)), bytes), "not in canonical form");
  const result = {
    count: number(count), proof: fromBase64(proof), fields: items(fields).map(fieldOf),
  };
  need(result.fields.length > 0, "no field");
  return result;
}

function fieldOf(item) {
  const [inclusion, name, position, salt, value] = members(
    item, "inclusion", "name", "position", "salt", "value");
  need([name, salt, value].every((text) => typeof text === "string"), "a field that is not text");
  return { name, value, salt, position: number(position), path: pieces(inclusion, 32) };
}

/** Whether all fields are of the profile that the subject of a replay has registered. */
export async function isRegistered({ count, fields }, { device, account }) {
  const root = device?.details.profileRoot ?? account?.profileRoot;
  if (root === undefined) return false;
  for (const { salt, name, value, position, path } of fields) {
    const leaf = await H(ZERO, canonical([salt, name, value]));
    if (!await isInLog(leaf, position, count, path, root)) return false;
  }
  return true;
}
