// What the page shows of verified energy: who attested it, what is frozen, what registries say.
import { element, energyOf, table, written } from "./page-parts.js";
import { fileVerdict } from "./verdict.js";
import { FAULTS } from "./verified.js";
import { day, exactTime, fragment, labelOf, listOf, tr } from "./words.js";

const SPENT = ["redeemed", "retired"];
const FAULT_LABELS = {
  withdrawn: (amount) => tr("{amount} kWh withdrawn", { amount }),
  recalled: (amount) => tr("{amount} kWh recalled", { amount }),
  frozen: (amount) => tr("{amount} kWh frozen", { amount }),
  doubted: (amount) => tr("{amount} kWh doubted", { amount }),
};

/** @type {(part: {notes: string[]}) => boolean} */
export function isRecalled({ notes }) {
  return notes.includes("recalled") || notes.includes("recallOpen");
}

function line(word, tone, ...content) {
  return element("p", { "data-told": word }, element("strong", { class: `badge ${tone}` }, word),
    " ", ...content);
}

/** The headline and its tone, which is good only if the file shows no fault and can hide none. */
export function headlineOf(report) {
  const { holds, statement } = report;
  if (report.pageDifference) return ["state-failed", tr("The statement does not hold")];
  if (!holds) return ["state-failed", tr("The proof does not hold")];
  const { standing, depth, projects } = statement;
  if (fileVerdict(report) === "faulty") {
    if (!FAULTS.includes(standing)) {
      const warning = written(report.pageWarning);
      return ["state-faulty",
        tr("The proof holds, but the statement warns: {warning}", { warning })];
    }
    const isUnlocated = depth === "totals" && standing === "doubted";
    return ["state-faulty", isUnlocated
      ? tr("The proof holds, but some of the energy may be frozen") : faultHeadline(statement)];
  }
  if (["holdings", "totals"].includes(depth) && projects.some(({ attested }) => attested)) {
    return ["state-open", tr("The proof holds, but does not show who attested the energy")];
  }
  return ["state-good", tr("The proof holds")];
}

/** Names each kind of fault that some energy has. */
function faultHeadline(statement) {
  const total = Number(statement.kilowattHours);
  const kindOf = (part) =>
    (part.standing === "frozen" && isRecalled(part) ? "recalled" : part.standing);
  const found = Object.keys(FAULT_LABELS)
    .map((kind) => ({ kind, amount: energyWhere(statement, (part) => kindOf(part) === kind) }))
    .filter(({ amount }) => amount > 0);
  if (found.length === 1) return faultHeadlines(found[0].amount, total)[found[0].kind];
  const findings = listOf(found.map(({ kind, amount }) => FAULT_LABELS[kind](amount)));
  return tr("The proof holds, but its {total} kWh include {findings}", { total, findings });
}

function faultHeadlines(count, total) {
  return count === total ? {
    withdrawn: tr("The proof holds, but the energy is withdrawn"),
    frozen: tr("The proof holds, but the energy is frozen"),
    recalled: tr("The proof holds, but the energy is recalled"),
    doubted: tr("The proof holds, but the energy is doubted"),
  } : {
    withdrawn: tr("The proof holds, but {count} of {total} kWh is withdrawn",
      { plural: "The proof holds, but {count} of {total} kWh are withdrawn", count, total }),
    frozen: tr("The proof holds, but {count} of {total} kWh is frozen",
      { plural: "The proof holds, but {count} of {total} kWh are frozen", count, total }),
    recalled: tr("The proof holds, but {count} of {total} kWh is recalled",
      { plural: "The proof holds, but {count} of {total} kWh are recalled", count, total }),
    doubted: tr("The proof holds, but {count} of {total} kWh is doubted",
      { plural: "The proof holds, but {count} of {total} kWh are doubted", count, total }),
  };
}

function energyWhere({ standingParts }, isMeant) {
  return standingParts.filter(isMeant).reduce((sum, part) => sum + Number(part.kilowattHours), 0);
}

/** A line for each verdict or note that some D-RECs have: its tone and explanation. */
const STANDING_LINES = {
  withdrawn: ["bad", (values) =>
    tr("{amount} kWh, recorded in error: not evidence of solar energy.", values)],
  doubted: ["bad", (values) =>
    tr("{amount} kWh, verified only with the word of an attestor who has been banned.", values)],
  recallOpen: ["bad", (values) =>
    tr("{amount} kWh, recalled as false by two reviewers. The recall is not final yet.", values)],
  recalled: ["bad", (values) =>
    tr("{amount} kWh, recalled as false: not evidence of solar energy.", values)],
  recallReplaced: ["waiting", (values) =>
    tr("{amount} kWh, for which their holder has got other certificates.", values)],
  restored: ["waiting", (values) =>
    tr("{amount} kWh, frozen earlier, and attested again.", values)],
  corrected: ["waiting", (values) =>
    tr("{amount} kWh, backed by a correction of the first readings.", values)],
  replaced: ["waiting", (values) =>
    tr("{amount} kWh, backed by other energy than at first, wholly or in part.", values)],
};

const UNLOCATED = ["bad", (values) =>
  tr("{amount} kWh, of a series with frozen energy in unknown places.", values)];

function standingLines(statement) {
  const lines = { ...STANDING_LINES, ...(statement.depth === "totals" && { doubted: UNLOCATED }) };
  return Object.entries(lines).flatMap(([word, [tone, text]]) => {
    const energy = energyWhere(statement, (one) => [one.standing, ...one.notes].includes(word));
    return energy === 0 ? [] : [line(labelOf(word), tone, text({ amount: energy }))];
  });
}

/** What a buyer wants to know first, in a line each. */
export function evidenceLines(report) {
  const { statement } = report;
  const { verifications, frozen, certificates, registryRetirements, lots } = statement;
  const tone = fileVerdict(report) === "faulty" ? "waiting" : "good";
  const isSpent = lots.length > 0 && lots.every(({ status }) => SPENT.includes(status));
  return [
    ...(frozen.length > 0 ? [frozenLine(statement, isSpent)] : []),
    ...standingLines(statement),
    ...statement.warnings.map((warning) => line(tr("Registry"), "bad", warning.localized)),
    ...verifiedLine(verifications, tone),
    ...certificates.map((certificate) => registryLine(certificate, tone)),
    ...registryRetirements.map(({ range, id, retired }) => line(tr("Retired there"), "spent",
      tr("{range} on {day} as {id}.", { range, day: day(Date.parse(retired)), id: written(id) }))),
    ...(isSpent && certificates.length > 0 && registryRetirements.length === 0
      ? [line(tr("Only on this ledger"), "waiting",
        tr("The file does not show that the registry has retired it, too."))] : []),
  ];
}

function frozenLine(statement, isSpent) {
  const { frozen } = statement;
  const energy = energyWhere(statement, ({ standing }) => standing === "frozen");
  const since = day(Math.min(...frozen.map((part) => Date.parse(part.since))));
  return line(tr("Frozen"), "bad",
    tr("Since {day}, {amount} kWh of it lack valid attestations.", { day: since, amount: energy }),
    " ", isSpent
    ? tr("It stays redeemed or written off, but is not evidence "
      + "of solar energy until it is attested again.")
    : tr("Do not pay for it: it cannot be sold or redeemed until it is attested again."));
}

function verifiedLine(verifications, tone) {
  // Each account once, whatever it attested.
  const attestors = [...new Map(verifications.flatMap((one) => one.attestors)
    .map((one) => [one.account, one])).values()];
  if (attestors.length === 0) return [];
  const names = attestors.map(
    (one) => fragment(written(one.name || one.account), ` (${roleOfAttestor(one)})`));
  const last = names.pop();
  const others = fragment(...names.flatMap((name) => [", ", name]).slice(1));
  const all = names.length === 0 ? last : tr("{others} and {last}", { others, last });
  return [line(tr("Verified"), tone, tr("Attested by {attestors}.", { attestors: all }))];
}

function roleOfAttestor({ kind, banned }) {
  return banned ? tr("{role}, later banned", { role: labelOf(kind) }) : labelOf(kind);
}

function registryLine(certificate, tone) {
  const { range, issued, registry, programme } = certificate;
  const values = { range, registry: written(registry || programme || tr("the registry")) };
  if (issued === null) {
    return line(tr("Registry"), "waiting", tr("{range} was requested from {registry}.", values));
  }
  return line(tr("Registry"), tone,
    tr("{range} at {registry}: {numbers}.", { ...values, numbers: numbersOfRun(certificate) }));
}

/** The registry's numbers of a run of EACs, which ascend with them. */
function numbersOfRun({ range, number }) {
  const last = BigInt(number) + BigInt(energyOf(range)) - 1n;
  return last === BigInt(number) ? tr("number {number}", { number: String(number) })
    : tr("numbers {first} to {last}", { first: String(number), last: String(last) });
}

/** The standing and all that is proved of verified energy, in tables. */
export function verifiedTables({
  standingParts, refills, verifications, frozen, certificates, registryRetirements,
}) {
  return [
    [tr("Standing"), [tr("D-RECs"), tr("Verdict"), tr("Notes")],
      standingParts.map(({ range, standing, notes }) => [range, labelOf(standing),
        notes.map(labelOf).join(", ") || "–"])],
    [tr("Energy that was frozen earlier"), [tr("D-RECs"), tr("Now"), tr("Entry")],
      refills.map((one) => [one.range, labelOf(one.kind), `#${one.entry}`])],
    [tr("Attestations"),
      [tr("Attestor"), tr("Account"), tr("Role"), tr("Readings"), tr("When"), tr("Entry")],
      verifications.flatMap(({ entry, attestors }) => attestors.map((one) => [
        written(one.name), one.account, roleOfAttestor(one), `#${entry}`, exactTime(one.time),
        `#${one.entry}`]))],
    [tr("Frozen energy"), [tr("D-RECs"), tr("Since"), tr("Entry")],
      frozen.map((one) => [one.range, exactTime(one.since), `#${one.entry}`])],
    [tr("Registry certificates"),
      [tr("Registry certificates"), tr("Registry"), tr("Programme"), tr("Block of numbers"),
        tr("Serial numbers"), tr("Issued")],
      certificates.map((one) => [one.range, written(one.registry), written(one.programme),
        written(one.block), one.issued === null ? "–" : numbersOfRun(one),
        one.issued === null ? tr("requested") : exactTime(one.issued)])],
    [tr("Retired by the registry"), [tr("Registry certificates"), tr("Registry’s id"), tr("When")],
      registryRetirements.map((one) => [one.range, written(one.id), exactTime(one.retired)])],
  ].filter(([, , rows]) => rows.length > 0).map((parts) => table(...parts));
}
