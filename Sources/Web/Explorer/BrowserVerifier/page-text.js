// The text that a saved page shows, line by line, as `PageText.swift` reads it.
import { H, Refused, asBytes, hex, need } from "./bytes.js";

/** The rules of saved statements, which all three verifiers share. */
export const STATEMENT_RULES = JSON.parse(document.getElementById("statement-rules").textContent);

const MOST_DEPTH = 40;
const VOID_ELEMENTS = ["meta", "link", "input", "br"];
const NAMED_ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: "\u00a0" };

/** @type {(alternatives: string[]) => RegExp} */
export function wholePattern(alternatives) {
  return new RegExp(`^(?:${alternatives.join("|")})$`, "su");
}

/** @type {(lead: string, text: string) => Refused} */
export function quoting(lead, text) {
  return new Refused(`${lead} “${[...text].slice(0, 200).join("").replaceAll("\t", " | ")}”`);
}

/** @type {(text: string) => string} */
export function collapsed(text) {
  return text.split(/[ \t\n\u00a0\u202f]/).filter(Boolean).join(" ");
}

/** @type {(text: string) => string} */
function withoutEntities(text) {
  return text.replace(/&(?:#([0-9]{1,7})|#x([0-9a-fA-F]{1,6})|([a-z]+));/g,
    (all, decimal, digits, name) => {
      if (name) return Object.hasOwn(NAMED_ENTITIES, name) ? NAMED_ENTITIES[name] : all;
      const code = decimal ? Number(decimal) : parseInt(digits, 16);
      const isScalar = code < 0xd800 || (code >= 0xe000 && code <= 0x10ffff);
      return isScalar ? String.fromCodePoint(code) : all;
    });
}

/**
 * The lines that an attribute shows: a phone's labels, drawings, and the rows of a CSV file.
 * @type {(name: string, value: string) => string[]}
 */
function attributeLines(name, value) {
  if (["data-label", "d"].includes(name)) return [value];
  const isFile = name === "href" && value.startsWith("data:text/csv");
  return isFile ? value.split("%0D%0A").slice(1).filter(Boolean) : [];
}

export class PageText {
  /** @type {{path: string, text: string}[]} */
  lines = [];
  /** Each element's name, and each attribute as `a.logo href=/`. */
  markup = [];
  /** The scripts that a browser would run. */
  scripts = [];
  language;
  statedChecksum;
  /** The proofs of the redeemer's account and of devices, in base64. */
  furtherProofs = [];
  #open = [];
  #cells = [""];
  #inline = wholePattern(STATEMENT_RULES.inline);
  #cell = wholePattern(STATEMENT_RULES.cells);

  /** @param {string} page */
  constructor(page) {
    const tokens = new RegExp(STATEMENT_RULES.tokens.join("|"), "gs");
    for (const token of page.replaceAll("\r", "").matchAll(tokens)) this.#read(token);
    need(this.#open.length === 0, "it is incomplete");
    this.#endLine();
  }

  /** @type {() => Promise<string>} */
  async checksum() {
    return hex(await H(asBytes(this.lines.map(({ text }) => text).join("\n"))));
  }

  /** The node's red notice of a fault. */
  get warning() {
    return this.lines.find(({ path }) => path.endsWith("/p.notice.bad"))?.text;
  }

  #read([, type, script, slash, name, attributes, closing, text, stray]) {
    if (stray) throw quoting("it has the markup", stray);
    if (text) this.#cells.push(this.#cells.pop() + withoutEntities(text));
    if (type === "") this.scripts.push(script);
    if (type === ' type="text/plain"') this.furtherProofs.push(script);
    if (!name) return;
    if (!slash) this.#start(name, attributes);
    const isShape = closing && ["path", "circle", "rect"].includes(name);
    if (slash || isShape || VOID_ELEMENTS.includes(name)) this.#end(name);
  }

  #start(name, text) {
    const attributes = [...text.matchAll(/([a-zA-Z-]+)(?:="([^"]*)")?/g)]
      .map(([, key, value = ""]) => [key, collapsed(withoutEntities(value))]);
    const valueOf = (wanted) => attributes.find(([key]) => key === wanted)?.[1];
    const classes = attributes.filter(([key]) => ["class", "rel"].includes(key))
      .flatMap(([, value]) => value.split(" ").filter(Boolean));
    if (this.#open.length >= MOST_DEPTH || classes.some((one) => /[^a-z0-9-]/.test(one))) {
      throw quoting("it has the markup", name + text);
    }
    const label = [name, ...classes].join(".");
    const parent = this.#open.at(-1);
    const path = parent ? `${parent.path}/${label}` : label;
    this.markup.push(name);
    if (name === "html") this.language ??= valueOf("lang");
    if (name === "meta" && valueOf("name") === "drec-checksum") {
      this.statedChecksum = valueOf("content");
    }
    for (const [key, value] of attributes) {
      this.markup.push(`${label} ${key}=${value}`);
      for (const shown of attributeLines(key, value)) {
        this.lines.push({ path: `${path}@${key}`, text: shown });
      }
    }
    let block = parent?.block ?? "";
    if (this.#cell.test(path)) {
      this.#cells.push("");
    } else if (name === "br") {
      this.#cells.push(`${this.#cells.pop()} `);
    } else if (!this.#inline.test(path)) {
      this.#endLine();
      block = path;
    }
    this.#open.push({ name, path, block });
  }

  #end(name) {
    const last = this.#open.at(-1);
    if (last?.name !== name) throw quoting("it has the markup", `</${name}>`);
    if (last.block === last.path) this.#endLine();
    this.#open.pop();
  }

  #endLine() {
    const text = this.#cells.map(collapsed).filter(Boolean).join("\t");
    if (text !== "") this.lines.push({ path: this.#open.at(-1)?.block ?? "", text });
    this.#cells = [""];
  }
}
