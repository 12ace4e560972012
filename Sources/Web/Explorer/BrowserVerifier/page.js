// The page: takes an id or files, checks them, and shows the report.
import { Refused, fromBase64, fromHex, hex, textOf } from "./bytes.js";
import { readCheckpoint } from "./authorities.js";
import { FILE_LIMIT, GENESIS_LIMIT, kindOfFile, readGenesis } from "./proof-file.js";
import { checkProof } from "./proof-check.js";
import {
  element, facts, levels, meaning, sentence, shownFields, statementTables, steps, written,
} from "./page-parts.js";
import { checkReport } from "./report-check.js";
import { reportDetails, reportVerdict } from "./report-parts.js";
import { todaysStanding } from "./today.js";
import { consideringToday, fileVerdict } from "./verdict.js";
import { evidenceLines, headlineOf, verifiedTables } from "./verified-parts.js";
import { fragment, tr } from "./words.js";

const isSaved = !location.protocol.startsWith("http");
const isExported = location.pathname.endsWith("/verify.html");
const byId = (id) => document.getElementById(id);
/** What is checked: named `bytes`, a report's unread `archive`, or null. */
const chosen = { proof: null, genesis: null, checkpoint: null };
let latest = 0;

/** Tells how it stands, to screen readers too. */
function tell(tone, ...parts) {
  const state = byId("state");
  byId("today").replaceChildren();
  state.className = tone;
  state.replaceChildren(...parts);
}

function say(text, isBad = false) {
  tell(isBad ? "state-failed" : "", ...(text === "" ? [] : [element("p", {}, text)]));
}

async function bytesOf(file, limit) {
  return new Uint8Array(await file.slice(0, limit + 1).arrayBuffer());
}

/**
 * Whether a file is meant as a ZIP: the name counts too, since its start may be damaged.
 * @type {(file: File) => Promise<boolean>}
 */
async function isArchive(file) {
  return /\.zip$/i.test(file.name) || (await file.slice(0, 2).text()) === "PK";
}

async function choose(kind, file) {
  if (kind === "proof" && await isArchive(file)) {
    chosen.proof = { name: file.name, archive: file, isOwn: true };
    return;
  }
  const limit = kind === "genesis" ? GENESIS_LIMIT : FILE_LIMIT;
  if ((await file.slice(0, 5).text()) === "%PDF-") {
    throw new Refused(tr("A PDF is only a copy of a statement and contains no proof. Type the "
      + "statement’s number above, such as #46, or scan the code on it."));
  }
  chosen[kind] = { name: file.name, bytes: await bytesOf(file, limit), isOwn: true };
}

/** A document of this node. Nothing that it says is believed: it is checked. */
async function fetched(path, name) {
  const answer = await fetch(path, { credentials: "omit" });
  if (answer.status === 404 && isExported && path.startsWith("/v1/drecs/")) {
    throw new Refused(tr("This export has proofs of whole lots only, and none under that id. "
      + "Type the range of the whole lot, or ask a member’s site."));
  }
  if (answer.status === 404) throw new Refused(tr("This node has nothing under that id."));
  if (!answer.ok) {
    throw new Refused(
      tr("This node does not answer with a proof ({status}).", { status: answer.status }));
  }
  return { name, bytes: new Uint8Array(await answer.arrayBuffer()), isOwn: false };
}

/** An id as people write it down: `drec 101 2025 1 – 300`, `Redemption statement #45`. */
function asId(text) {
  const range = /^(drec|ett|eac)[\s–—-]*(\d+)[\s–—-]+(\d{4})[\s–—-]+(\d+)(?:(?:\s*(?:\.\.|to|[–—-])\s*|\s+)(\d+))?$/i
    .exec(text);
  if (range) {
    const [, unit, project, year, first, last] = range;
    return `${unit.toUpperCase()}${project}-${year}-${first}${last ? `..${last}` : ""}`;
  }
  const statement = /^(?:(?:statement|redemption)[^0-9]*|[^0-9]+#)([0-9]+)$/i.exec(text);
  return statement ? `#${statement[1]}` : text;
}

/** Where the proof of an id is. */
function proofPath(id) {
  if (/^(DREC|ETT|EAC)[0-9.-]+$/.test(id)) return `/v1/drecs/${id}/proof`;
  if (/^A[0-9]+$/.test(id)) return `/v1/accounts/${id}/proof`;
  if (/^D[0-9]+$/.test(id)) return `/v1/devices/${id}/proof`;
  const entry = /^#?([0-9]+)$/.exec(id);
  if (entry) return `/v1/redemptions/${entry[1]}/proof`;
  throw new Refused(
    tr("That is not the id of a D-REC (DREC101-2021-42), a redemption (#12), an account (A4) or a "
      + "device (D7)."));
}

async function askFor(id) {
  const number = (latest += 1);
  chosen.proof = null;
  byId("proof").value = "";
  // The page is cached without the id, which a switch of language must not lose.
  for (const link of document.querySelectorAll("a[hreflang]")) {
    link.search = new URLSearchParams({ id, lang: link.hreflang });
  }
  byId("result").replaceChildren();
  say(tr("Asking this node for the proof …"));
  try {
    const name = `${id.replace("#", "redemption-")}.proof.json`;
    const proof = await fetched(proofPath(id), name);
    if (number !== latest) return;
    chosen.proof = proof;
    await check();
  } catch (error) {
    if (number === latest) say(reason(error), true);
  }
}

function reason(error) {
  return error instanceof Refused ? error.message
    : tr("The node could not be asked ({reason}).", { reason: error.message });
}

function earlierCheckpoint() {
  try {
    return chosen.checkpoint ? readCheckpoint(textOf(chosen.checkpoint.bytes)) : null;
  } catch (error) {
    throw new Refused(tr("The checkpoint cannot be read ({reason}).", { reason: error.message }));
  }
}

/** Why this browser cannot check anything, or null. */
async function missingCryptography() {
  if (!globalThis.crypto?.subtle) {
    return tr("This browser cannot compute hashes on pages served without TLS. Save this page "
      + "and open the saved file, or use https.");
  }
  const key = fromHex("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");
  try {
    await crypto.subtle.importKey("raw", key, "Ed25519", false, ["verify"]);
    return null;
  } catch {
    return tr("This browser does not support Ed25519 signatures. Newer ones do.");
  }
}

/** Checks what is chosen, as soon as it is enough. */
async function check() {
  const number = (latest += 1);
  const result = byId("result");
  result.replaceChildren();
  result.removeAttribute("data-outcome");
  const missing = await missingCryptography();
  if (missing !== null) {
    say(`${tr("Nothing was checked.")} ${missing}`, true);
    return;
  }
  try {
    if (chosen.genesis === null && !isSaved) {
      chosen.genesis = await fetched("/v1/genesis", "genesis.json");
    }
    if (chosen.proof === null || chosen.genesis === null) {
      say(chosen.proof === null ? "" : tr("Nothing is checked yet: the genesis file is missing."));
      return;
    }
    const demands = { witnesses: Math.max(0, Math.floor(Number(byId("witnesses").value)) || 0) };
    demands.minimum = earlierCheckpoint();
    if (number !== latest) return;
    say(tr("Checking …"));
    const start = performance.now();
    const { archive, bytes } = chosen.proof;
    const genesisBytes = chosen.genesis.bytes;
    let run = null;
    const keep = (checked) => { run = checked; };
    const report = archive ? await checkWithProgress(archive, demands, number, keep)
      : await checkProof(bytes, genesisBytes, demands, keep);
    const milliseconds = performance.now() - start;
    const sources = facts(await sourceFacts(milliseconds, demands));
    const today = !report.holds ? null : await todaysStanding(
      { ...report, run }, hex((await readGenesis(genesisBytes)).network), isSaved);
    // What was chosen meanwhile has a report of its own.
    if (number !== latest) return;
    report.verdict = consideringToday(fileVerdict(report), today);
    if (archive) {
      tell(...reportVerdict(report));
      result.replaceChildren(...reportDetails(report), sources);
    } else {
      showProof(report, sources);
    }
    byId("today").replaceChildren(...(today ? [today.box] : []));
    result.append(element("details", {}, element("summary", {}, tr("The report as JSON")),
      element("pre", { id: "report", tabindex: "0" }, JSON.stringify(report, null, 1))));
    result.setAttribute("data-milliseconds", milliseconds.toFixed(1));
    result.setAttribute("data-outcome", report.holds ? "holds" : "fails");
  } catch (error) {
    if (number === latest) say(reason(error), true);
  }
}

/**
 * Checks a report, and abandons it once check `number` is no longer the latest.
 * @type {(file: File, demands: object, number: number) => Promise<object>}
 */
function checkWithProgress(file, demands, number, onChecked) {
  const bar = element("progress", { value: "0", "aria-label": tr("Checking …") });
  byId("state").append(bar);
  return checkReport({
    file, demands, onChecked, genesisBytes: chosen.genesis.bytes,
    templateOf: (format) => textOf(fromBase64(byId(`report-template-${format}`).textContent)),
    progress(fraction) {
      if (number !== latest) throw new Error("another file was chosen");
      bar.value = fraction;
    },
  });
}

/** What a file that does not hold lacks. */
function failure(report) {
  if (report.pageDifference) {
    return fragment(tr("This page does not show what its proof says. Ask for the statement’s "
      + "number, and check that instead."), " ",
    element("span", { lang: "en" }, written(`(${report.pageDifference})`)));
  }
  const failed = report.steps.find((line) => line.verdict === "fails");
  if (!failed) return tr("The disclosed profile fields do not match the registered ones.");
  return tr("This file is not a valid proof. This check failed: “{check}” "
    + "What it does establish is listed separately.", { check: meaning(failed.step) });
}

/**
 * Whether a mix-up or an editor may explain the failure.
 * @type {(report: object) => boolean}
 */
function hasWrongFile(report) {
  return report.steps.some(
    (line) => line.verdict === "fails" && ["format", "genesis"].includes(line.step));
}

function showProof(report, sources) {
  const lead = report.holds ? sentence(report.statement) : [failure(report)];
  const result = byId("result");
  const [tone, headline] = headlineOf(report);
  tell(tone,
    element("h2", {}, headline),
    element("p", { class: "lead", id: "sentence" }, ...lead),
    ...(report.holds ? evidenceLines(report) : []), ...shownFields(report.disclosed));
  result.replaceChildren(
    ...(hasWrongFile(report) ? [element("p", { class: "note", id: "advice" },
      tr("Check that each file is in its own field, and that both are from one network. Use the "
        + "proof as you received it: saving it in an editor can change it."), " ",
      tr("Save a statement as HTML, not as PDF or MHTML. A report is checked as its ZIP file."))] : []),
    ...(report.inPage && report.holds ? [element("p", { class: "note" },
      tr("The statement shows these figures. Its details of devices are not in the proof, "
        + "nor are the names in statements before version 0.13.0."))] : []),
    ...(report.statement?.limits ?? []).map(
      (limit) => element("p", { class: "note" }, limit.localized)),
    levels(report), sources,
    ...(report.holds ? [element("details", { id: "proves" },
      element("summary", {}, tr("What it proves, in full")),
      ...verifiedTables(report.statement), ...statementTables(report))] : []),
    element("details", report.holds ? {} : { open: "" },
      element("summary", {}, tr("Step by step")), steps(report)));
}

async function sourceFacts(milliseconds, demands) {
  const { proof, genesis, checkpoint } = chosen;
  let hash;
  try {
    hash = element("code", { id: "genesis-hash" }, hex((await readGenesis(genesis.bytes)).network));
  } catch {
    hash = tr("none: it is not a genesis file");
  }
  const command = ["drec verify", quoted(proof.name), "--genesis", quoted(genesis.name)];
  if (demands.witnesses > 0) command.push("--require-witness", demands.witnesses);
  if (checkpoint) command.push("--min-checkpoint", quoted(checkpoint.name));
  const origin = genesis.isOwn ? tr("your file {name}", { name: written(genesis.name) })
    : tr("this node’s: compare the hash with one that you trust, or choose your own file");
  const count = proof.archive?.size ?? proof.bytes.length;
  return [
    [proof.archive ? tr("Report") : tr("Proof file"), written(proof.name), ", ",
      tr("{count} byte", { plural: "{count} bytes", count })],
    [tr("Genesis file"), origin],
    [tr("Its hash"), hash],
    [tr("To check it elsewhere"), element("code", { id: "command" }, command.join(" "))],
    [tr("Checked in"), tr("{time} ms, in this browser", { time: Math.round(milliseconds) })],
  ];
}

/** A word of a command line. */
function quoted(name) {
  return /^[A-Za-z0-9._][A-Za-z0-9._-]*$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
}

/** What is printed is told what it is. */
function pictureKind(file) {
  return file.type === "application/pdf" ? "proof" : null;
}

/** Files of any kind: what each is, it says itself. */
async function takeDropped(files) {
  let isTaken = false;
  for (const file of files) {
    const kind = await isArchive(file) ? "proof"
      : kindOfFile(await bytesOf(file, GENESIS_LIMIT)) ?? pictureKind(file);
    if (kind === null) continue;
    await choose(kind, file);
    isTaken = true;
  }
  if (isTaken) await check();
  else say(tr("That is not a proof file, a report or a genesis file."), true);
}

function listen() {
  for (const kind of ["proof", "genesis", "checkpoint"]) {
    byId(kind).addEventListener("change", async ({ target }) => {
      try {
        if (target.files.length > 0) await choose(kind, target.files[0]);
        else chosen[kind] = null;
        await check();
      } catch (error) {
        say(reason(error), true);
      }
    });
  }
  byId("witnesses").addEventListener("change", check);
  byId("ask").addEventListener("submit", (event) => {
    event.preventDefault();
    const id = asId(byId("id").value.trim());
    if (id === "") return;
    history.pushState(null, "", `?id=${encodeURIComponent(id)}`);
    askFor(id);
  });
  addEventListener("popstate", askForAddress);
  addEventListener("dragover", (event) => {
    event.preventDefault();
    document.body.classList.add("dropping");
  });
  addEventListener("dragleave", () => document.body.classList.remove("dropping"));
  addEventListener("drop", (event) => {
    event.preventDefault();
    document.body.classList.remove("dropping");
    takeDropped([...event.dataTransfer.files]);
  });
}

/** Who comes from a certificate sees what became of it first, and the form below. */
function putAnswerFirst(id) {
  const form = document.querySelector(".inputs");
  form.before(byId("today"), byId("state"), byId("result"));
  byId("about").hidden = true;
  byId("back").replaceChildren(
    element("a", { href: `/search?q=${encodeURIComponent(id)}` }, tr("Back to {id}", { id })));
}

function askForAddress() {
  const asked = new URLSearchParams(location.search).get("id")?.trim();
  const id = asked && asId(asked);
  if (isSaved || !id) return;
  byId("id").value = id;
  putAnswerFirst(id);
  askFor(id);
}

// A copy that a browser saved with its result begins anew.
say("");
byId("result").replaceChildren();
for (const part of document.querySelectorAll("[data-node]")) part.hidden = isSaved;
if (isSaved) {
  byId("about").textContent = tr("Your browser checks where each watt-hour came from, who owned "
    + "it, and whether it was redeemed. This page works offline and sends nothing.");
  byId("drop").firstElementChild.textContent =
    tr("Choose a proof and its network’s genesis file, or drop them anywhere on this page:");
}
listen();
askForAddress();
