"""Version 7, for the verifier in Python: sales in escrow and the consent of new keys."""

from proof_axes import Movement, common, event, ranges
from proof_pieces import is_signed_as, need, varint

INITIATIVE = 1
ACTIVE, LISTED, LOCKED = 1, 2, 3
DELIVER, CANCEL = 2, 3


def is_of_proposal(entry):
    """From version 9 on: whether an entry proposes to settle a sale, or approves a proposal."""
    approval = entry["body"]["approve_authority_change"]
    number = entry["index"] if entry["actions"] == ["settle_sale"] else approval["change"] if approval else None
    return any(told["proposal_changed"] and told["proposal_changed"]["proposal"] == number
               for told in entry["receipt"]["events"])


def escrowed_status(opening):
    """From version 10 on, a sale's lots may all be a registry's certificates."""
    change = event(opening, "lots_moved")
    return LOCKED if change and change["consumed"] and change["consumed"][0]["status"] == LOCKED else ACTIVE


def ended_sale(entry, change, run, by_index):
    """The end of a sale whose certificates their registry has cancelled or retired."""
    sales = {lot["entry"] for lot in change["consumed"]}
    need(len(sales) == 1, "lots of several sales")
    opening = by_index.get(sales.pop())
    need(opening and opening["index"] < entry["index"] and opening["actions"] == ["open_sale"], "no sale")
    sold = ranges(opening["body"]["open_sale"]["ranges"])
    need(escrowed_status(opening) == LOCKED and any(common(run, part) for part in sold), "other certificates")
    return Movement(11, sold, opening["body"]["account"], {LISTED}, LOCKED)


def sale_movement(entry, change, by_index):
    """The movement that an `open_sale`, a `settle_sale` or the approval of one permits."""
    body = entry["body"]
    signer, settled, proposal = body["account"], body["settle_sale"], None
    if entry["actions"] == ["approve_authority_change"]:
        proposal = by_index.get(body["approve_authority_change"]["change"])
        need(proposal and proposal["index"] < entry["index"] and proposal["actions"] == ["settle_sale"]
             and is_of_proposal(proposal), "no proposal")
        settled = proposal["body"]["settle_sale"]
    if not settled:
        return Movement(9, ranges(body["open_sale"]["ranges"]), signer, {escrowed_status(entry)}, LISTED)
    opening = by_index.get(settled["sale"])
    need(opening and opening["index"] < entry["index"] and opening["actions"] == ["open_sale"], "no sale")
    seller, sale = opening["body"]["account"], opening["body"]["open_sale"]
    need(all(lot["entry"] == opening["index"] for lot in change["consumed"]), "lots outside the sale's escrow")
    if proposal:
        members = {proposal["body"]["account"], signer}
        need(len(members) == 2 and members.isdisjoint((seller, sale["buyer"])), "decided by one account or a party")
    else:
        need(signer in (seller, sale["buyer"], INITIATIVE) and not is_of_proposal(entry), "settled by a stranger")
    if settled["step"] == CANCEL:
        return Movement(11, ranges(sale["ranges"]), seller, {LISTED}, escrowed_status(opening))
    need(settled["step"] == DELIVER and signer != sale["buyer"], "not delivered by the seller or the initiative")
    return Movement(10, ranges(sale["ranges"]), seller, {LISTED}, escrowed_status(opening), sale["buyer"])


def raw_fields(raw):
    """The fields of a canonical message, as pairs of a number and an integer or bytes."""
    at = 0
    while at < len(raw):
        tag, at = varint(raw, at)
        value, at = varint(raw, at)
        if tag & 7 == 2:
            value, at = raw[at:at + value], at + value
        yield tag >> 3, value


def encoded(fields):
    """The inverse of `raw_fields`. Omits integers that are 0."""
    def integer(value):
        return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + integer(value >> 7)

    return b"".join(integer(number << 3) + integer(value) if isinstance(value, int)
                    else integer(number << 3 | 2) + integer(len(value)) + value
                    for number, value in fields if value != 0)


def check_consent(entry):
    """If a registration has a consent, each of its keys signed it, and it had not expired."""
    body = entry["body"]
    if not body["register_account"] or not body["register_account"]["consent"]:
        return
    keys, consent = body["register_account"]["keys"], body["register_account"]["consent"]
    need(len(keys) == len(consent["signatures"]), "a consent of another number of keys")
    need(entry["receipt"]["time"] <= consent["not_after"], "an expired consent")
    action = encoded(field for field in raw_fields(dict(raw_fields(entry["raw"]))[40]) if field[0] != 10)
    payload = encoded([(2, body["network"]), (3, body["account"]), (5, consent["not_after"]), (40, action)])
    for key, signature in zip(keys, consent["signatures"]):
        need(is_signed_as("drec/consent/v1", signature, key["public_key"], payload), "a key that did not consent")
