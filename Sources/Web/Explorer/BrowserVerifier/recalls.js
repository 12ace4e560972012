// The marks that recalls have put on lots: a part of step 9.
import { joined, need, u64 } from "./bytes.js";
import { leafOf } from "./entries.js";
import { RECALL } from "./messages.js";

const DAY = 86400n;

/** "final", "contestable" or "void" at a time. A recall with marks is confirmed. */
function outcomeOf({ confirmer, marked, appealed, upheld, dismissed }, seconds) {
  if (dismissed > 0n) return "void";
  if (upheld > 0n) return "final";
  if (appealed > 0n) return seconds > appealed + 60n * DAY ? "void" : "contestable";
  if (confirmer === 0n) return "void";
  return seconds > marked + 30n * DAY ? "final" : "contestable";
}

/**
 * Pairs of a verdict or a note and the lot that it applies to. Each mark needs its recall's leaf.
 * @type {(state: object) => [string, object][]}
 */
export function recallFacts(state) {
  const outcomes = new Map();
  return state.lots.filter(({ recall }) => recall > 0n).flatMap(({ range, recall, replacedBy }) => {
    if (!outcomes.has(recall)) {
      const leaf = leafOf(state, joined(Uint8Array.of(52), u64(recall)), RECALL);
      need(leaf !== null, `no leaf of recall ${recall}`);
      outcomes.set(recall, outcomeOf(leaf, state.seconds));
    }
    const words = replacedBy > 0n ? ["frozen", "recalled", "recallReplaced"]
      : { final: ["frozen", "recalled"], contestable: ["frozen", "recallOpen"], void: [] }[
        outcomes.get(recall)];
    return words.map((word) => [word, range]);
  });
}
