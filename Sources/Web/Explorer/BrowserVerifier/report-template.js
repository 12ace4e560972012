// Fills the template of report.html. The result is only compared, never displayed.
import { timeText } from "./statement.js";

const TEMPLATE_TAG = /\{\{([#^])([\w.]+)\}\}(.*?)\{\{\/\2\}\}|\{\{([\w.]+)(?:\|(\w+))?\}\}/gs;
const ENTITIES = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/**
 * An integer divided by 10 to the power of `places`, in English whatever the page's language.
 * @type {(integer: number, places: number) => string}
 */
function decimalText(integer, places) {
  const digits = String(integer).padStart(places + 1, "0");
  const point = digits.length - places;
  const fraction = digits.slice(point).replace(/0+$/, "");
  return digits.slice(0, point).replace(/\B(?=(\d{3})+$)/g, ",") + (fraction && `.${fraction}`);
}

/** @type {(levels: string, digit: string) => string} */
function levelPath(levels, digit) {
  let path = "";
  for (let hour = 0; hour < 24; hour += 1) {
    let days = "";
    for (let at = hour; at < levels.length; at += 24) days += levels[at];
    for (const run of days.matchAll(`${digit}+`)) path += `M${run.index} ${hour}h${run[0].length}`;
  }
  return path;
}

/** @type {Record<string, (value: any) => string>} */
export const FILTERS = {
  count: (value) => decimalText(value, 0),
  thousandth: (value) => decimalText(value, 3),
  down: (value) => decimalText(value < 1e6 ? value : value - (value % 1000), 6),
  up: (value) => FILTERS.down(value < 1e6 ? value : value + 999),
  percent: (value) => `${Math.floor(value / 10)}.${value % 10}%`,
  time: timeText,
  zone: (value) => `UTC${value < 0 ? "-" : "+"}${timeText(Math.abs(value)).slice(11, 16)}`,
  words: (value) => value.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
  days: (value) => String(Math.ceil(value.length / 24)),
  level1: (value) => levelPath(value, "1"),
  level2: (value) => levelPath(value, "2"),
  level3: (value) => levelPath(value, "3"),
  level4: (value) => levelPath(value, "4"),
};

/** @type {(template: string, current: unknown) => string} */
export function filledTemplate(template, current) {
  return template.replace(TEMPLATE_TAG, (_, mark, section, inside, name, filter) => {
    const path = section ?? name;
    const value = path === "." ? current : path.split(".").reduce((one, key) => one?.[key], current);
    if (mark === undefined) {
      return value === undefined ? "unknown"
        : (FILTERS[filter] ?? String)(value).replace(/[&<>"]/g, (sign) => ENTITIES[sign]);
    }
    const isEmpty = !value || value.length === 0;
    if (isEmpty !== (mark === "^")) return "";
    const scopes = !isEmpty && typeof value === "object" ? [value].flat() : [current];
    return scopes.map((scope) => filledTemplate(inside, scope)).join("");
  });
}
