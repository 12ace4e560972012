// What the page shows of verified energy: who vouches for it, what is frozen, what registries say.
import { day, element, energyOf, table, written } from "./page-parts.js";

const SPENT = ["redeemed", "retired"];

function line(word, tone, ...content) {
  return element("p", { "data-told": word }, element("strong", { class: `badge ${tone}` }, word),
    " ", ...content);
}

/** The verdict, which is no reason to buy where energy is frozen. */
export function verdictOf({ frozen, kilowattHours }) {
  if (frozen.length === 0) return "The proof holds";
  const isAll = frozenEnergy(frozen) === Number(kilowattHours);
  return `The proof holds, but ${isAll ? "the energy" : "a part"} is frozen`;
}

function frozenEnergy(frozen) {
  return frozen.reduce((sum, { range }) => sum + energyOf(range), 0);
}

/** What a buyer wants to know first, in a line each. */
export function evidenceLines({ verifications, frozen, certificates, registryRetirements, lots }) {
  const isSpent = lots.length > 0 && lots.every(({ status }) => SPENT.includes(status));
  return [
    ...(frozen.length > 0 ? [frozenLine(frozen, isSpent)] : []),
    ...verifiedLine(verifications),
    ...certificates.map(registryLine),
    ...registryRetirements.map(({ range, id, retired }) => line("Retired there", "spent",
      `${range} on ${day(Date.parse(retired))} as `, written(id), ".")),
    ...(isSpent && certificates.length > 0 && registryRetirements.length === 0
      ? [line("Retired here", "waiting",
        "The file does not show that the registry has retired it, too.")] : []),
  ];
}

function frozenLine(frozen, isSpent) {
  const since = day(Math.min(...frozen.map((part) => Date.parse(part.since))));
  return line("Frozen", "bad", `since ${since}: nobody vouches for `
    + `${frozenEnergy(frozen).toLocaleString("en")} kWh of it any more. `, isSpent
    ? "It stays used, but is not evidence of solar energy until it is attested again."
    : "Do not pay for it: it cannot be sold or used until it is attested again.");
}

function verifiedLine(verifications) {
  // Each account once, whatever it attested.
  const attestors = [...new Map(verifications.flatMap((one) => one.attestors)
    .map((one) => [one.account, one])).values()];
  if (attestors.length === 0) return [];
  return [line("Verified", "good", "by ", ...attestors.flatMap((one, place) => [
    place === 0 ? "" : place === attestors.length - 1 ? " and " : ", ",
    written(one.name || one.account), ` (${roleOfAttestor(one)})`]), ".")];
}

function roleOfAttestor({ kind, banned }) {
  return `${kind}${banned ? ", banned since" : ""}`;
}

function registryLine(certificate) {
  const { range, issued, registry, programme } = certificate;
  const where = written(registry || programme || "the registry");
  if (issued === null) {
    return line("Registry", "waiting", `${range} was requested from `, where, ".");
  }
  return line("Registry", "good", `${range} has the ${numbersOfRun(certificate)} at `, where, ".");
}

/** The registry's numbers of a run of EACs, which ascend with them. */
function numbersOfRun({ range, number }) {
  const last = BigInt(number) + BigInt(energyOf(range)) - 1n;
  return last === BigInt(number) ? `number ${number}` : `numbers ${number} to ${last}`;
}

/** All that is proved of verified energy, in tables. */
export function verifiedTables({ verifications, frozen, certificates, registryRetirements }) {
  return [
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
