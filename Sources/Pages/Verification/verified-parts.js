// What the page shows of verified energy: who vouches for it, what is frozen, what registries say.
import { day, element, energyOf, table, written } from "./page-parts.js";
import { FAULTS } from "./verified.js";

const SPENT = ["redeemed", "retired"];

function line(word, tone, ...content) {
  return element("p", { "data-told": word }, element("strong", { class: `badge ${tone}` }, word),
    " ", ...content);
}

/** The headline and its tone, which is good only if the file shows no fault and can hide none. */
export function verdictOf(statement) {
  const { standing, kilowattHours, depth, projects } = statement;
  if (depth === "totals" && standing === "doubted") {
    return ["state-faulty", "The proof holds, but some of the energy may be frozen"];
  }
  if (FAULTS.includes(standing)) {
    const some = energyWhere(statement, (part) => part.standing === standing).toLocaleString("en");
    const all = Number(kilowattHours).toLocaleString("en");
    const part = some === all ? "the energy is"
      : `${some} of ${all} kWh ${some === "1" ? "is" : "are"}`;
    return ["state-faulty", `The proof holds, but ${part} ${standing}`];
  }
  if (["holdings", "totals"].includes(depth) && projects.some(({ attested }) => attested)) {
    return ["state-open", "The proof holds, but does not show who attested the energy"];
  }
  return ["state-good", "The proof holds"];
}

function energyWhere({ standingParts }, isMeant) {
  return standingParts.filter(isMeant).reduce((sum, part) => sum + Number(part.kilowattHours), 0);
}

/** A line for each verdict or note that some D-RECs have: its word, tone and explanation. */
const STANDING_LINES = {
  withdrawn: ["Withdrawn", "bad", "retired as a correction: not evidence of solar energy."],
  doubted: ["Doubted", "bad", "verified only with the word of an attestor who has been banned."],
  restored: ["Restored", "waiting", "frozen earlier, and attested again."],
  corrected: ["Corrected", "waiting", "backed by a correction of the first readings."],
  replaced: ["Replaced", "waiting", "backed by other energy than at first, wholly or in part."],
};

const UNLOCATED = ["Doubted", "bad", "of a series with frozen energy in unknown places."];

function standingLines(statement) {
  const lines = { ...STANDING_LINES, ...(statement.depth === "totals" && { doubted: UNLOCATED }) };
  return Object.entries(lines).flatMap(([word, [title, tone, text]]) => {
    const energy = energyWhere(statement, (one) => [one.standing, ...one.notes].includes(word));
    return energy === 0 ? [] : [line(title, tone, `${energy.toLocaleString("en")} kWh, ${text}`)];
  });
}

/** What a buyer wants to know first, in a line each. */
export function evidenceLines(statement) {
  const { verifications, frozen, certificates, registryRetirements, lots, standing } = statement;
  const tone = FAULTS.includes(standing) ? "waiting" : "good";
  const isSpent = lots.length > 0 && lots.every(({ status }) => SPENT.includes(status));
  return [
    ...(frozen.length > 0 ? [frozenLine(statement, isSpent)] : []),
    ...standingLines(statement),
    ...statement.warnings.map((warning) => line("Registry", "bad", warning)),
    ...verifiedLine(verifications, tone),
    ...certificates.map((certificate) => registryLine(certificate, tone)),
    ...registryRetirements.map(({ range, id, retired }) => line("Retired there", "spent",
      `${range} on ${day(Date.parse(retired))} as `, written(id), ".")),
    ...(isSpent && certificates.length > 0 && registryRetirements.length === 0
      ? [line("Retired here", "waiting",
        "The file does not show that the registry has retired it, too.")] : []),
  ];
}

function frozenLine(statement, isSpent) {
  const { frozen } = statement;
  const energy = energyWhere(statement, ({ standing }) => standing === "frozen");
  const since = day(Math.min(...frozen.map((part) => Date.parse(part.since))));
  return line("Frozen", "bad", `since ${since}: nobody vouches for `
    + `${energy.toLocaleString("en")} kWh of it any more. `, isSpent
    ? "It stays used, but is not evidence of solar energy until it is attested again."
    : "Do not pay for it: it cannot be sold or used until it is attested again.");
}

function verifiedLine(verifications, tone) {
  // Each account once, whatever it attested.
  const attestors = [...new Map(verifications.flatMap((one) => one.attestors)
    .map((one) => [one.account, one])).values()];
  if (attestors.length === 0) return [];
  return [line("Verified", tone, "by ", ...attestors.flatMap((one, place) => [
    place === 0 ? "" : place === attestors.length - 1 ? " and " : ", ",
    written(one.name || one.account), ` (${roleOfAttestor(one)})`]), ".")];
}

function roleOfAttestor({ kind, banned }) {
  return `${kind}${banned ? ", banned since" : ""}`;
}

function registryLine(certificate, tone) {
  const { range, issued, registry, programme } = certificate;
  const where = written(registry || programme || "the registry");
  if (issued === null) {
    return line("Registry", "waiting", `${range} was requested from `, where, ".");
  }
  return line("Registry", tone, `${range} has the ${numbersOfRun(certificate)} at `, where, ".");
}

/** The registry's numbers of a run of EACs, which ascend with them. */
function numbersOfRun({ range, number }) {
  const last = BigInt(number) + BigInt(energyOf(range)) - 1n;
  return last === BigInt(number) ? `number ${number}` : `numbers ${number} to ${last}`;
}

/** The standing and all that is proved of verified energy, in tables. */
export function verifiedTables({
  standingParts, refills, verifications, frozen, certificates, registryRetirements,
}) {
  return [
    ["Standing", ["D-RECs", "Verdict", "Notes"],
      standingParts.map(({ range, standing, notes }) => [range, standing,
        notes.join(", ").replace("registryNumber", "registry number") || "–"])],
    ["Energy that was frozen earlier", ["D-RECs", "Now", "Entry"],
      refills.map((one) => [one.range, one.kind, `#${one.entry}`])],
    ["Who vouches for this energy", ["Who", "Account", "Role", "Readings", "When", "Entry"],
      verifications.flatMap(({ entry, attestors }) => attestors.map((one) => [
        written(one.name), one.account, roleOfAttestor(one), `#${entry}`, one.time,
        `#${one.entry}`]))],
    ["Frozen energy", ["D-RECs", "Since", "Entry"],
      frozen.map((one) => [one.range, one.since, `#${one.entry}`])],
    ["Certificates of official registries",
      ["EACs", "Registry", "Programme", "Block", "There", "Issued"],
      certificates.map((one) => [one.range, written(one.registry), written(one.programme),
        written(one.block), one.issued === null ? "–" : numbersOfRun(one),
        one.issued ?? "requested"])],
    ["Retired by official registries", ["EACs", "As", "When"],
      registryRetirements.map((one) => [one.range, written(one.id), one.retired])],
  ].filter(([, , rows]) => rows.length > 0).map((parts) => table(...parts));
}
