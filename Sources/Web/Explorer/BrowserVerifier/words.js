// Sentences, numbers and dates in the page's language. The node embeds the translation of each
// literal that is the first argument of `tr` or `Phrase`, so a saved page has them too.

const LANGUAGE = document.documentElement.lang;
const CATALOGUE = JSON.parse(document.getElementById("catalogue").textContent);
const PLURALS = new Intl.PluralRules(LANGUAGE);
// In the order of a PO file's forms.
const PLURAL_FORMS = ["zero", "one", "two", "few", "many", "other"]
  .filter((form) => PLURALS.resolvedOptions().pluralCategories.includes(form));

function patternParts(pattern, values, format) {
  return pattern.split(/\{(\w+)\}/).map((part, at) => (at % 2 ? format(values[part]) : part));
}

/**
 * A translated sentence: text, or a fragment if a value is a node. Numbers are grouped.
 *
 * @param values by placeholder; `plural`, which must come first, is the pattern for other counts.
 */
export function tr(pattern, values = {}) {
  const forms = CATALOGUE.translations[pattern] ?? [pattern, values.plural];
  const form = values.plural ? PLURAL_FORMS.indexOf(PLURALS.select(values.count)) : 0;
  const parts = patternParts(forms[form] ?? forms.at(-1), values,
    (value) => (["number", "bigint"].includes(typeof value) ? grouped(value) : value));
  return parts.some((part) => part instanceof Node) ? fragment(...parts) : parts.join("");
}

/** A sentence of the report: English in its JSON, as in that of drec, and translated when shown. */
export class Phrase {
  constructor(pattern, values = {}) {
    this.localized = tr(pattern, values);
    this.english = patternParts(pattern, values, String).join("");
  }

  toJSON() {
    return this.english;
  }
}

export function fragment(...parts) {
  const result = document.createDocumentFragment();
  result.append(...parts);
  return result;
}

/**
 * `a, b and c`
 * @type {(items: string[]) => string}
 */
export function listOf(items) {
  return items.length === 1 ? items[0]
    : tr("{others} and {last}", { others: items.slice(0, -1).join(", "), last: items.at(-1) });
}

export function grouped(integer) {
  return String(integer).replace(/\B(?=(\d{3})+$)/g, CATALOGUE.groupMark);
}

/**
 * An English number such as `1,234.5` with this language's marks.
 * @type {(english: string) => string}
 */
export function localDecimal(english) {
  return english.replace(/[,.]/g,
    (mark) => (mark === "," ? CATALOGUE.groupMark : CATALOGUE.decimalMark));
}

export function day(milliseconds) {
  const text = new Date(milliseconds).toLocaleDateString(LANGUAGE === "en" ? "en-GB" : LANGUAGE,
    { day: "numeric", month: "long", year: "numeric", timeZone: "UTC" });
  return LANGUAGE === "fr" ? text.replace(/^1\b/, "1er") : text;
}

/**
 * A time in RFC 3339, in this language. English keeps the form that `drec verify` prints.
 * @type {(time: string) => string}
 */
export function exactTime(time) {
  if (LANGUAGE.startsWith("en")) return time;
  return `${day(Date.parse(time))}, ${time.slice(11, 19)} UTC`;
}

export function countryName(code) {
  return Object.hasOwn(CATALOGUE.countries, code) ? CATALOGUE.countries[code] : code;
}

// The report's kinds, statuses, steps, verdicts and notes.
const LABELS = {
  unknown: tr("Unknown"), initiative: tr("Initiative"), authority: tr("Authority"),
  developer: tr("Developer"), aggregator: tr("Aggregator"), buyer: tr("Buyer"),
  intermediary: tr("Intermediary"), "on-site generator": tr("On-site generator"),
  auditor: tr("Auditor"), "metering operator": tr("Metering operator"),
  "grid operator": tr("Grid operator"), registry: tr("Registry"), pending: tr("Pending"),
  active: tr("Active"), suspended: tr("Suspended"), closed: tr("Closed"),
  "solar home system": tr("Solar home system"), "mini-grid": tr("Mini-grid"),
  "micro-grid": tr("Micro-grid"), "irrigation pump": tr("Irrigation pump"),
  "stand-alone battery": tr("Stand-alone battery"), rooftop: tr("Rooftop"),
  "behind the meter": tr("Behind the meter"), other: tr("Other"), redeemed: tr("Redeemed"),
  frozen: tr("Frozen"), doubted: tr("Doubted"), estimated: tr("Estimated"),
  restored: tr("Restored"), corrected: tr("Corrected"), replaced: tr("Replaced"),
  "grid with export": tr("Grid-connected with export"), lantern: tr("Solar lantern"),
  listed: tr("For sale"), offered: tr("For sale"),
  "registry locked": tr("In a registry certificate"), available: tr("Not redeemed"),
  requested: tr("Requested from a registry"), retired: tr("Written off"),
  withdrawn: tr("Withdrawn as a correction"), registryNumber: tr("Registry number"),
  mint: tr("Issued"), trade: tr("Transferred"), redeem: tr("Redeemed"),
  retire: tr("Written off"), offer: tr("Offered"),
  withdrawOffer: tr("Taken off the market"), sell: tr("Sold"),
  request: tr("Requested from a registry"), release: tr("Refused or cancelled by the registry"),
  escrow: tr("Put into escrow"), deliver: tr("Delivered"), cancelSale: tr("Sale cancelled"),
  replace: tr("Given as a replacement"), recallOpen: tr("Recalled"), recalled: tr("Recalled"),
  recallReplaced: tr("Replaced"),
};

export function labelOf(word) {
  return LABELS[word] ?? word;
}
