// The one verdict on a file, as `drec verify` derives it for its exit code.
import { FAULTS } from "./verified.js";

/** @typedef {"good" | "outOfDate" | "faulty" | "invalid" | "damaged"} Verdict */

/**
 * The verdict on a checked proof or report.
 * @type {(result: {holds: boolean, steps: object[], statement?: object, report?: object,
 *   pageWarning?: string}) => Verdict}
 */
export function fileVerdict({ holds, steps, statement, report, pageWarning }) {
  // The first step reads the file.
  if (steps[0].verdict === "fails") return "damaged";
  if (!holds) return "invalid";
  const hasFault = report ? report.leftOut > 0 : FAULTS.includes(statement.standing);
  return hasFault || pageWarning ? "faulty" : "good";
}

/**
 * A node's answer is no proof, so it can only make a verdict worse.
 * @type {(verdict: Verdict, today: {standing: string, hasFault?: boolean} | null) => Verdict}
 */
export function consideringToday(verdict, today) {
  if (verdict !== "good" || ["valid", "unknown"].includes(today.standing)) return verdict;
  return today.hasFault ? "faulty" : "outOfDate";
}
