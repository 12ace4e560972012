// What entries did to lots, each found consistent in itself: a part of step 9.
import { need } from "./bytes.js";
import { INITIATIVE, OPEN, REPLACE, isOfProposal } from "./kinds.js";
import { onlyEvent } from "./messages.js";
import { withdrawalOf, withdraws } from "./mints.js";
import { ascending, common, count, covers, joinedRanges, meetings, runOf } from "./ranges.js";

export const [ACTIVE, LISTED, LOCKED, REDEEMED, RETIRED] = [1, 2, 3, 4, 5];
const FREE = [ACTIVE, LOCKED];
/** What a receipt calls an action, by its number. */
const ACTIONS_OF_LOTS = [
  null, "trade", "redeem", "retire", "offer", "withdrawOffer", "sell", "request", "release",
  "escrow", "deliver", "cancelSale", "mark", "replace",
];

/** The movements of an entry: one, or those that it made one after the other. */
function eventsOf(entry) {
  const all = entry.receipt.events.map((one) => one.lotsMoved).filter((one) => one !== null);
  if (["anchor_retirement", "anchor_certificates"].includes(entry.action)) return all;
  if (entry.action === "recall") {
    // Marking changes no owner, status or entry, and so is in no lot's history.
    const others = all.filter(({ action }) => ACTIONS_OF_LOTS[action] !== "mark");
    return others.length === 1 ? others : [];
  }
  const event = onlyEvent(entry, "lotsMoved");
  return event === null ? [] : [event];
}

function lotsOf(records) {
  const ranges = ascending(records.map((lot) => lot.range));
  return records.map((lot, place) => ({ ...lot, range: ranges[place] }));
}

/**
 * The movement by which an entry left lots as they are: of several the last one that created some
 * of the range, before the one of the number `until`.
 */
export function movementBehind(replay, entry, range, until = Infinity) {
  const events = eventsOf(entry);
  need(events.length > 0, `entry #${entry.index} moved no lots`);
  let place = Math.min(until, events.length) - 1;
  while (place > 0 && !lotsOf(events[place].created).some((lot) => common(lot.range, range))) {
    place -= 1;
  }
  const name = `${entry.index} ${place}`;
  if (!replay.movements.has(name)) {
    replay.movements.set(name, checkedMovement(replay, entry, events, place));
  }
  return replay.movements.get(name);
}

/** Whether the entry's receipt has a new lot with some of these D-RECs. */
export function hasMoved(entry, range) {
  return eventsOf(entry).some(({ created }) => lotsOf(created).some((lot) => common(lot.range, range)));
}

function checkedMovement(replay, entry, events, place) {
  const { index } = entry;
  const fails = (condition, reason) => need(condition, `entry #${index}: ${reason}`);
  const event = events[place];
  const [consumed, created] = [event.consumed, event.created].map(lotsOf);
  const rule = ruleOf(replay, entry, event, consumed, created);
  fails(rule !== null, "the receipt does not match the signed action");
  const whole = joinedRanges(consumed.map((lot) => lot.range));
  const after = joinedRanges(created.map((lot) => lot.range));
  fails(whole.length === after.length && whole.every(
    (range, at) => covers(range, after[at]) && covers(after[at], range)),
  "what it created is not what it consumed");
  fails(rule.ranges.every((range) => whole.some((one) => covers(one, range))),
    "it moved what was not consumed");
  const owner = rule.from ?? consumed[0].owner;
  fails(consumed.every((lot) => lot.owner === owner && rule.before.includes(lot.status)),
    `A${owner} did not own all of it, or it was spent`);
  const earlier = events.slice(0, place).map((one) => lotsOf(one.created)).reverse();
  const own = consumed.filter((lot) => !isLeft(lot, earlier, index));
  fails(own.every((lot) => lot.entry === index)
    && isSameRanges(own.map((lot) => lot.range), rule.completed ?? []),
  "it consumed what was not there yet");
  const pieces = meetings(created, consumed).map((piece) => ({ ...piece, moved: 0n }));
  for (const { one, range } of meetings(pieces, rule.ranges.map((range) => ({ range })))) {
    one.moved += count(range);
  }
  for (const { one: lot, other: last, range, moved } of pieces) {
    fails(moved === 0n || (lot.owner === (rule.to ?? owner)
      && lot.status === (rule.status ?? last.status) && lot.entry === index),
    "what was moved does not have the signed owner or status");
    fails(moved === count(range)
      || (lot.owner === owner && lot.status === last.status && lot.entry <= index),
    "what was not moved has another owner or status");
  }
  return { place, action: ACTIONS_OF_LOTS[event.action], consumed, created };
}

function isSameRanges(ones, others) {
  return ones.length === others.length
    && ones.every((range, at) => covers(range, others[at]) && covers(others[at], range));
}

/** Whether a lot was there, just as the last of the same entry's earlier movements left it. */
function isLeft(lot, earlier, index) {
  const last = earlier.find((lots) => lots.some((one) => common(one.range, lot.range)));
  if (last === undefined) return lot.entry < index;
  return last.some((one) => isSameRanges([one.range], [lot.range]) && one.owner === lot.owner
    && one.status === lot.status && one.entry === lot.entry);
}

/**
 * What an action may do to lots, or null where the event is another action's: `ranges` of lots
 * `from` an account, or anybody, that have a status of `before` go `to` an account and a `status`,
 * or keep theirs.
 */
function ruleOf(replay, entry, event, consumed, created) {
  const { index, action, body } = entry;
  const from = body.account;
  const value = body[action];
  const left = created.filter((lot) => lot.entry === index);
  const retired = left.filter((lot) => lot.status === RETIRED).map((lot) => lot.range);
  const spendable = replay.version < 4 ? [ACTIVE] : FREE;
  switch (`${action} ${event.action}`) {
    case "trade 1":
      return { ranges: ascending(value.ranges), from, before: spendable, to: value.to };
    case "redeem 2":
      return { ranges: ascending(value.ranges), from, before: spendable, status: REDEEMED };
    case "retire 3":
      return { ranges: ascending(value.ranges), from, before: spendable, status: RETIRED };
    case "withdraw_reads 3":
    case "submit_reads 3":
      if (!withdraws(entry)) return null;
      // Which D-RECs have the energy is the rules' finding; the reads are held against it. Only a
      // withdrawal completes D-RECs that it then takes.
      return { ranges: ascending(retired), from, before: spendable, status: RETIRED,
        completed: withdrawalOf(entry).filled };
    case "offer 4": {
      const before = FREE.filter((status) => status === consumed[0].status);
      return { ranges: ascending([value.range]), from, before, status: LISTED };
    }
    case "withdraw_offer 5":
    case "reduce_offer 5": {
      const offer = offerBehind(replay, entry, consumed);
      if (offer.index !== value.offer || offer.seller !== from) return null;
      const ranges = theOne(left);
      if (action === "reduce_offer" && !isOfUnits(ranges[0], value.units, offer.rule)) return null;
      return { ...offer.rule, ranges };
    }
    case "buy 6": {
      const offer = offerBehind(replay, entry, consumed);
      if (offer.index !== value.offer) return null;
      return { ...offer.rule, ranges: [soldRange(entry, offer)], to: from };
    }
    case "request_certificates 7":
      return { ranges: [runOf(value)], from, before: [ACTIVE], status: LOCKED };
    case "anchor_certificates 8":
      if (!value.refused) return null;
      return { ranges: [runOf(value)], before: [LOCKED], status: ACTIVE };
    case "anchor_retirement 5":
      return { ...offerBehind(replay, entry, consumed).rule, ranges: theOne(left) };
    case "anchor_retirement 3":
      if (!retired.every((range) => covers(runOf(value), range))) return null;
      return { ranges: ascending(retired), before: [LOCKED], status: RETIRED };
    case "anchor_certificates 11":
      return value.refused ? endedSaleRule(replay, entry, consumed) : null;
    case "anchor_retirement 11":
      return endedSaleRule(replay, entry, consumed);
    case "recall 13":
      return value.step === REPLACE ? replacementRule(replay, entry) : null;
    default:
      return escrowRule(replay, entry, event, consumed);
  }
}

/** As `ruleOf`. That the recall was final, and the D-RECs were owed, rests on the quorum's word. */
function replacementRule(replay, { index, body: { account, recall } }) {
  const opening = replay.entries.get(recall.recall);
  need(opening?.body.recall?.step === OPEN && opening.index < index,
    `entry #${index}: entry #${recall.recall} opened no recall`);
  const producer = opening.body.recall.terms?.producer ?? 0n;
  need([producer, recall.holder].includes(account),
    `entry #${index}: a stranger signed the replacement`);
  replay.used.add(opening.index);
  return { ranges: ascending(recall.replacements), from: producer, to: recall.holder,
    before: [ACTIVE] };
}

/** As `ruleOf`, for escrow and its end. Deadlines rest on the quorum's word. */
function escrowRule(replay, entry, event, consumed) {
  const proposal = approvedProposal(replay, entry);
  const { index, body: { account: signer } } = entry;
  const { action, body } = proposal ?? entry;
  const [value, movement] = [body[action], ACTIONS_OF_LOTS[event.action]];
  if (action === "open_sale" && movement === "escrow") {
    return { ranges: ascending(value.ranges), from: signer, before: [escrowedStatus(entry)],
      status: LISTED };
  }
  if (action !== "settle_sale") return null;
  const delivers = value.step === 2 && movement === "deliver";
  if (!delivers && !(value.step === 3 && movement === "cancelSale")) return null;
  const opening = replay.entries.get(value.sale);
  need(opening?.action === "open_sale" && opening.index < index,
    `entry #${index}: entry #${value.sale} opened no sale`);
  const { account: seller, open_sale: { buyer, ranges } } = opening.body;
  // That the approvers were a quorum of members rests on the authorities' word.
  const maySettle = proposal !== null
    ? body.account !== signer && ![seller, buyer].some((id) => id === signer || id === body.account)
    : !isOfProposal(entry) && [seller, buyer, INITIATIVE].includes(signer)
      && !(delivers && signer === buyer);
  need(maySettle, `entry #${index}: A${signer} may not settle the sale this way`);
  need(consumed.every((lot) => lot.entry === opening.index),
    `entry #${index}: these lots were not in the sale's escrow`);
  return { ranges: ascending(ranges), from: seller, to: delivers ? buyer : seller,
    before: [LISTED], status: escrowedStatus(opening) };
}

/**
 * The status of a sale's lots before and after its escrow.
 * @type {(opening: object) => number}
 */
function escrowedStatus(opening) {
  return onlyEvent(opening, "lotsMoved")?.consumed[0]?.status === LOCKED ? LOCKED : ACTIVE;
}

/**
 * As `ruleOf`, for a sale whose certificates their registry has cancelled or retired.
 * @type {(replay: object, entry: object, consumed: object[]) => object | null}
 */
function endedSaleRule(replay, { index, action, body }, consumed) {
  const opening = replay.entries.get(consumed[0].entry);
  if (opening?.action !== "open_sale" || opening.index >= index) return null;
  const ranges = ascending(opening.body.open_sale.ranges);
  need(escrowedStatus(opening) === LOCKED && consumed.every((lot) => lot.entry === opening.index)
    && ranges.some((range) => common(range, runOf(body[action]))),
  `entry #${index} ended a sale of other certificates`);
  return { ranges, from: opening.body.account, before: [LISTED], status: LOCKED };
}

/** Null if the entry is no approval. */
function approvedProposal(replay, { index, action, body }) {
  if (action !== "approve_authority_change") return null;
  const { change } = body[action];
  const proposal = replay.entries.get(change);
  need(proposal !== undefined && change < index && isOfProposal(proposal),
    `entry #${index}: entry #${change} made no proposal`);
  replay.used.add(change);
  return proposal;
}

/** What a seller gets back of an offer is one range. */
function theOne(lots) {
  const ranges = joinedRanges(ascending(lots.map((lot) => lot.range)));
  need(ranges.length === 1, "an offer of several ranges");
  return ranges;
}

/** The offer by which lots are for sale, and what becomes of them when they are not any more. */
function offerBehind(replay, entry, consumed) {
  const source = replay.entries.get(consumed[0].entry);
  const fails = (condition) =>
    need(condition, `entry #${entry.index}: these lots were not offered`);
  fails(source?.action === "offer" && source.index < entry.index);
  const terms = source.body.offer;
  const [range] = ascending([terms.range]);
  fails(consumed.every((lot) => lot.entry === source.index && lot.owner === source.body.account
    && covers(range, lot.range)));
  const [{ status }] = movementBehind(replay, source, range).consumed;
  return { index: source.index, seller: source.body.account, terms,
    rule: { before: [LISTED], status } };
}

/** The D-RECs that were bought, for the price that was asked and no more than was signed for. */
function soldRange(entry, { index, seller, terms, rule }) {
  const { account, buy } = entry.body;
  const sold = onlyEvent(entry, "sold");
  const fails = (condition) =>
    need(condition, `entry #${entry.index}: the sale does not match the signed terms`);
  fails(sold !== null && sold.offer === index && sold.seller === seller && sold.buyer === account
    && sold.gross === buy.units * terms.price && sold.gross + sold.buyerFee <= buy.atMost);
  const [range] = ascending([sold.range]);
  fails(isOfUnits(range, buy.units, rule));
  return range;
}

/** Whether a range of an offer has so many units: EACs where a registry issued them. */
function isOfUnits(range, units, { status }) {
  return count(range) === units * (status === LOCKED ? 1000n : 1n);
}
