// Checks that a report's proofs fit together, and cuts their energy into pieces.
import { need } from "./bytes.js";
import { LONGEST_MONTHLY, ensured } from "./claim-markets.js";
import { DAY_SECONDS, HOUR_SECONDS, MOST_WATT_HOURS, ZONE_SECONDS } from "./claim.js";
import { yearOf } from "./energy.js";
import { projectsOf } from "./mints.js";
import { REDEEMED } from "./movements.js";
import {
  ascending, clamped, count, isBefore, leavingOut, meetings, spanOf, spansMeeting,
} from "./ranges.js";
import { kilowattHours, rangeText } from "./statement.js";
import { FAULTS, isEstimated, runText, standingPartsOf } from "./verified.js";

/** @import {Claim, Declared, Interval} from "./claim.js" */
/**
 * @typedef {{effective: bigint, year: number, kind: string, offTaker: string, grid: boolean,
 *   isDerived: boolean}} Revision
 * @typedef {{entry: bigint, location: string, bound: boolean, isContribution: boolean,
 *   redeemed: bigint, proved: bigint}} Redemption
 *
 * @typedef {object} Pieces Adjacent pieces of one placement that differ only in their D-REC.
 * @property {{project: bigint, vintage: bigint, device: bigint}} read the placement
 * @property {Interval} window
 * @property {boolean} hasSlots false if its reading is too long for hours and months
 * @property {bigint} offset on the axis
 * @property {number} wattHours
 * @property {string} series
 * @property {string} country
 * @property {string} grade
 * @property {number} year of commissioning
 * @property {Revision} revision
 * @property {Redemption} redemption
 * @property {boolean} isDerived
 * @property {boolean} isRegistered
 */

const KIND_NAMES = [
  "solarHomeSystem", "miniGrid", "microGrid", "irrigationPump", "standAloneBattery", "rooftop",
  "behindTheMeter", "gridWithExport", "lantern", "other",
];
const OFF_TAKER_NAMES = [
  "school", "education", "healthFacility", "residential", "commercial", "industrial",
  "publicSector", "agriculture", "utility", "community",
];
const GRID_CONNECTIONS = [2, 3];
const PAYMENT_SOURCE = 6;

/**
 * A short cut from a long reading does not prove that its energy is from that hour.
 * @type {(read: Record<string, bigint>) => Interval}
 */
function windowOfPieces({ start, end, recordStart, recordEnd }) {
  return end - start <= HOUR_SECONDS && recordEnd - recordStart > HOUR_SECONDS
    ? { start: Number(recordStart), end: Number(recordEnd) }
    : { start: Number(start), end: Number(end) };
}

/** The facts that outlast each proof. They grow with devices and redemptions, not with readings. */
export class ProofParts {
  /** @type {{height: bigint, time: bigint}[]} */
  heads = [];
  /** @type {Map<bigint, Revision[]>} */
  devices = new Map();
  /** @type {Map<bigint, Redemption>} */
  redemptions = new Map();
  /** @type {Map<string, {run: string, registry: string, block: string, number: string}>} */
  certificates = new Map();
  /** @type {Map<string, {run: string, id: string}>} */
  retirements = new Map();
  wattHours = 0;
  /** @type {{range: object}[]} The D-RECs that are not left out, ascending. */
  counted = [];
  /** @type {{account: bigint, height: bigint, redemptions: Set<bigint>} | undefined} */
  record;
  #devicesWithReadings = new Set();
  #lastDevice = 0n;
  #lastRange = null;
  #withoutDoubted;

  /**
   * @param {Claim} claim
   * @param {string} id
   * @param {Declared} declared
   */
  constructor(claim, id, { format, doubted }) {
    this.format = format;
    this.#withoutDoubted = leavingOut(doubted);
    this.claim = claim;
    this.id = id;
  }

  /** @param {{height: bigint, timeMilliseconds: bigint}} head */
  addHead({ height, timeMilliseconds }) {
    this.heads.push({ height, time: timeMilliseconds / 1000n });
  }

  /**
   * Successors form no cycle, so each restated claim leads to the report's own.
   * @param {object} replay of a proof of claims that holds
   * @param {{height: bigint}} head
   */
  addClaims({ subject, claims }, { height }) {
    need(this.format > 1, "format 1 has no proof of claims");
    const ids = [this.id, ...this.claim.restates].sort();
    need(subject.claims.join() === ids.join(), "the recorded claims are not those of claim.json");
    for (const { id, successor } of claims) {
      need(id === this.id ? successor === "" : ids.includes(successor),
        `claim ${id} has another successor on the ledger`);
    }
    const redemptions = new Set(claims.flatMap((claim) => claim.redemptions));
    this.record = { account: subject.account, height, redemptions };
  }

  /** @param {object} replay of a proof of devices that holds */
  addDevices({ revisions }) {
    need(revisions[0].number > this.#lastDevice, "its devices do not follow the previous part's");
    this.#lastDevice = revisions.at(-1).number;
    for (const { number, effective, details } of revisions) {
      ensured(this.devices, number, () => []).push({
        effective, year: Number(yearOf(details.commissioned)),
        kind: KIND_NAMES[details.kind - 1] ?? "unspecified",
        offTaker: OFF_TAKER_NAMES[details.offTaker - 1] ?? "unspecified",
        grid: GRID_CONNECTIONS.includes(details.grid), isDerived: details.source === PAYMENT_SOURCE,
      });
    }
  }

  /**
   * @param {object} replay of a proof of energy that holds
   * @returns {Pieces[]} in the order of the axis
   */
  addEnergy(replay) {
    need(this.#lastRange === null || isBefore(this.#lastRange, replay.ranges[0]),
      "its D-RECs do not follow the previous part's");
    this.#lastRange = replay.ranges.at(-1);
    this.wattHours += 1000 * Number(kilowattHours(replay));
    need(this.wattHours <= MOST_WATT_HOURS, "too many D-RECs");
    for (const { range, status, entry } of replay.holdings) {
      need(status === REDEEMED, `${rangeText(range)} is not redeemed`);
      ensured(this.redemptions, entry, () => this.#redemptionOf(replay.entries.get(entry)))
        .proved += count(range);
    }
    for (const device of new Set(replay.backed.map(({ read }) => read.device))) {
      need(this.devices.has(device), `device D${device} has no proof`);
      this.#devicesWithReadings.add(device);
    }
    for (const leaf of replay.certificates.filter(({ issued }) => issued > 0n)) {
      const run = runText(leaf);
      this.certificates.set(
        run, { run, registry: leaf.terms.registry, block: leaf.block, number: `${leaf.number}` });
    }
    for (const leaf of replay.retirements) {
      this.retirements.set(runText(leaf), { run: runText(leaf), id: leaf.id });
    }
    return this.#piecesOf(replay);
  }

  /** @type {(entry: object) => Redemption} */
  #redemptionOf({ index, body: { account, redeem } }) {
    const { beneficiary, start, end, restates } = this.claim;
    need(redeem.beneficiary === beneficiary, `redemption #${index} is for another beneficiary`);
    need(start - ZONE_SECONDS <= redeem.periodStart && redeem.periodEnd <= end + ZONE_SECONDS,
      `redemption #${index} is for another period`);
    const id = /claim:([0-9a-f]{64})$/.exec(redeem.purpose)?.[1];
    need(id === undefined || id === this.id || restates.includes(id),
      `redemption #${index} is bound to another claim`);
    const bound = id !== undefined || this.record?.redemptions.has(index) === true;
    need(this.record === undefined || (bound && account === this.record.account),
      `redemption #${index} does not belong to the recorded claim`);
    return {
      entry: index, location: redeem.location, bound, proved: 0n,
      isContribution: this.format > 1 && /^Contribution claim:[0-9a-f]{64}$/.test(redeem.purpose),
      redeemed: kilowattHours({ ranges: ascending(redeem.ranges) }),
    };
  }

  /** @type {(replay: object) => Pieces[]} */
  #piecesOf(replay) {
    const [{ country, grade }] = projectsOf(replay);
    const series = `DREC${replay.ranges[0].project}-${replay.ranges[0].vintage}`;
    const valid = standingPartsOf(replay).parts.filter(({ verdict }) => !FAULTS.includes(verdict))
      .flatMap((part) => this.#withoutDoubted(part.range).map((range) => ({ ...part, range })));
    for (const { range } of valid) this.counted.push({ range });
    const placementsOf = spansMeeting(replay.backed);
    return meetings(valid, replay.holdings).flatMap(({ one: { notes }, other: lot, range }) => {
      const energy = spanOf(range);
      return placementsOf(energy).map((span) => {
        const { read, offset, end } = clamped(span, energy);
        const window = windowOfPieces(read);
        const revisions = this.devices.get(read.device);
        const revision = revisions.findLast((one) => one.effective <= window.start) ?? revisions[0];
        return {
          read, window, offset, wattHours: Number(end - offset), series, country, grade,
          year: revisions.at(-1).year, revision,
          hasSlots: this.format === 1 || read.recordEnd - read.recordStart <= LONGEST_MONTHLY,
          redemption: this.redemptions.get(lot.entry),
          isDerived: revision.isDerived || isEstimated(replay, read.entry),
          isRegistered: notes.includes("registryNumber"),
        };
      });
    });
  }

  /**
   * The lowest and the highest value among the heads.
   * @type {(name: "height" | "time") => [bigint, bigint]}
   */
  extent(name) {
    const values = BigUint64Array.from(this.heads, (head) => head[name]).sort();
    return [values[0], values.at(-1)];
  }

  /** The checks that need all parts. */
  finish() {
    const [earliest, latest] = this.extent("time");
    need(latest - earliest <= DAY_SECONDS, "the proofs' blocks are more than a day apart");
    for (const { entry, redeemed, proved } of this.redemptions.values()) {
      need(proved === redeemed,
        `the proofs have ${proved} of the ${redeemed} D-RECs of redemption #${entry}`);
    }
    need(this.#devicesWithReadings.size === this.devices.size, "a proved device has no reading");
  }
}
