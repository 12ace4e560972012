"""Histories of verified energy for forged proof files, made as in `forged_proofs.py`: evidence, attestors,
holes, official registries and sales. `forged_verified.py` says what is wrong in which.
"""

import copy

from harness import forged_proofs
from harness.forged_proofs import BEGIN, DAY, DETAILS, drecs, entry, key_leaf, lot, lot_leaf, place, record
from proof_pieces import H, u64

MONTH = BEGIN + 30 * DAY
DEVELOPER, BUYER, AUDITOR, OPERATOR, REGISTRAR = 5, 6, 7, 8, 9
PRICE = 85_000_000
RUN = {"project": 101, "vintage": 2021}


# ---- What happened

def wh(offset, end):
    return {**RUN, "offset": offset, "length": end - offset}


def evidence(index, **more):
    return entry(index, DEVELOPER, ["developer"], "submit_evidence", more, [
        {"evidence_moved": {"verification": index, "owner": DEVELOPER, "step": 1}}])


def attest(index, account, name, number):
    return entry(index, account, [name], "attest", {"items": [{"verification": number}]}, [
        {"evidence_moved": {"verification": number, "owner": DEVELOPER, "step": 3, "attestor": account}}])


def issue(index, number, rows, placements, filled, offset, end):
    """By the buyer, who need not wait for the producer."""
    issues = [{**wh(offset, end), "first": offset // 1000 + 1, "last": end // 1000, "owner": DEVELOPER}]
    made = entry(index, BUYER, ["buyer"], "issue", {"verification": number}, [{"energy_issued": {
        "verification": number, "placements_count": placements, "filled": filled,
        "issues": issues if end > offset else []}}])
    made["body"]["reads_count"] = rows
    return made


def moves(action, consumed, created):
    return {"lots_moved": {"action": action, "consumed": consumed, "created": created}}


def read(index, position, offset, end, row, device, energy=None, start=BEGIN, until=MONTH):
    return {"entry": index, "position": position, "placement": place(offset, end - offset, row, start, until),
            "record": record(device, start, until, energy or end - offset)}


# ---- What is

def series_leaf(kind, first, value):
    return [bytes([kind]) + u64(101) + u64(2021) + u64(first), value]


def verification(number, issued, rows, offset, end, attested, **more):
    return [b"\x26" + u64(number), {
        "account": DEVELOPER, "project": 101, "count": rows, "issued_at": issued + 1,
        "attestations": [{"account": account, "entry": index} for account, index in attested],
        "standing": [{"vintage": 2021, "offset": offset, "length": end - offset}], **more}]


PEOPLE = [key_leaf("developer", DEVELOPER), key_leaf("buyer", BUYER)]
PROJECT = [b"\x0a" + u64(101), {"owner": DEVELOPER, "country": "USA", "entry": 1, "kind": 3, "programme": 3,
                                "region": "US-NJ", "facility": "NJ-4711"}]
ATTESTORS = [
    one for account, name, kind in ((AUDITOR, "auditor", 8), (OPERATOR, "operator", 9))
    for one in (key_leaf(name, account, roles=16), [b"\x25" + u64(account), {"until": BEGIN + 366 * DAY}],
                 [b"\2" + u64(account), {"kind": kind, "legal_name": f"The {name}", "country": "USA", "status": 2}])]
REGISTRY = [key_leaf("registrar", REGISTRAR, roles=16), [b"\x24" + u64(3) + u64(BEGIN), {
    "code": "NJ", "title": "Solar", "registry": "A registry", "country": "USA", "attested": True,
    "registrars": [REGISTRAR]}]]


def rooted(model):
    """Who attests and what stands names the root of the readings that were issued."""
    roots = {one["body"]["issue"]["verification"]: one["body"]["reads_root"] for one in model["entries"]
             if one["body"].get("issue") and one["body"].get("reads_root")}
    first = next(iter(roots.values()), bytes(32))
    for key, value in model["leaves"]:
        if key[0] == 0x26:
            value.setdefault("reads_root", roots.get(int.from_bytes(key[1:], "big"), first))
    for one in model["entries"]:
        for item in (one["body"].get("attest") or {}).get("items") or []:
            item.setdefault("reads_root", roots.get(item["verification"], first))


def history(last, entries, leaves, reads=()):
    """The D-RECs 1 to `last`, as of a log of 20 entries."""
    model = forged_proofs.bare(("drecs", f"DREC101-2021-1..{last}"), entries, copy.deepcopy(
        [*PEOPLE, PROJECT, *leaves]), reads)
    model["header"]["log_size"] = 20
    return {**model, "version": 4, "rooted": rooted}


def first_issue():
    """Three MWh of two devices, attested and issued."""
    entries = [evidence(2), attest(3, OPERATOR, "operator", 2), attest(4, AUDITOR, "auditor", 2),
               issue(5, 2, 2, 2, [], 0, 3_000_000)]
    leaves = [*ATTESTORS, verification(2, 5, 2, 0, 3_000_000, [(OPERATOR, 3), (AUDITOR, 4)])]
    return entries, leaves, [read(5, 0, 0, 1_800_000, 0, 1), read(5, 1, 1_800_000, 3_000_000, 1, 2)]


def certified(first=1, last=2, **more):
    """A request of two EACs, and what the registry answered to it."""
    told = {"block": "NJ-2021", "number": 501, "issued": MONTH, "document": H(b"issue")}
    request = entry(6, DEVELOPER, ["developer"], "request_certificates", {
        **RUN, "first": 1, "last": 2, "programme": 3}, [
            moves(7, [lot(1, 3000, 5, 1, 5)], [lot(1, 2000, 5, 3, 6), lot(2001, 3000, 5, 1, 5)])])
    anchor = entry(7, REGISTRAR, ["registrar"], "anchor_certificates", {**RUN, "first": first, "last": last, **told}, [
        {"certificates_moved": {**RUN, "first": first, "last": last, "programme": 3, "status": 2}}])
    return [request, anchor], [*REGISTRY, series_leaf(39, first, {"last": last, "programme": 3, **told, "entry": 7})]


def of_sold():
    """Two EACs are requested, issued by the registry and offered. One is bought and redeemed, which the registry
    repeats."""
    entries, leaves, reads = first_issue()
    asked, certificates = certified()
    retired = {"id": "R-77", "retired": MONTH + DAY, "document": H(b"retired")}
    entries += [
        *asked,
        entry(8, DEVELOPER, ["developer"], "offer", {
            "range": drecs(1, 2000), "price": PRICE, "least": 1, "until": MONTH + 9 * DAY}, [
                moves(4, [lot(1, 2000, 5, 3, 6)], [lot(1, 2000, 5, 2, 8)])]),
        entry(9, BUYER, ["buyer"], "buy", {"offer": 8, "units": 1, "at_most": 86_700_000}, [
            moves(6, [lot(1, 2000, 5, 2, 8)], [lot(1, 1000, 6, 3, 9), lot(1001, 2000, 5, 2, 8)]),
            {"sold": {"offer": 8, "seller": 5, "buyer": 6, "range": drecs(1, 1000), "gross": PRICE,
                      "buyer_fee": 1_700_000, "seller_fee": 1_700_000, "burnt": 1_700_000, "treasury": 1_700_000}}]),
        entry(10, BUYER, ["buyer"], "redeem", {
            "ranges": [drecs(1, 1000)], "beneficiary": "A school", "location": "USA", "purpose": "Light",
            "period_start": BEGIN, "period_end": MONTH}, [
                moves(2, [lot(1, 1000, 6, 3, 9)], [lot(1, 1000, 6, 4, 10)])]),
        entry(11, REGISTRAR, ["registrar"], "anchor_retirement", {**RUN, "first": 1, "last": 1, **retired}, [
            {"certificates_moved": {**RUN, "first": 1, "last": 1, "programme": 3, "status": 4}}])]
    leaves += [*certificates, series_leaf(41, 1, {"last": 1, **retired, "entry": 11}), lot_leaf(1, 1000, 6, 4, 10),
               lot_leaf(1001, 2000, 5, 2, 8), lot_leaf(2001, 3000, 5, 1, 5)]
    return history(3000, entries, leaves, reads)


def of_registry_first():
    """The registry retires an EAC that is on offer: the offer ends, and it is retired here, too."""
    entries, leaves, reads = first_issue()
    asked, certificates = certified()
    retired = {"id": "R-78", "retired": MONTH + DAY, "document": H(b"retired")}
    entries += [
        *asked,
        entry(8, DEVELOPER, ["developer"], "offer", {"range": drecs(1, 2000), "price": PRICE}, [
            moves(4, [lot(1, 2000, 5, 3, 6)], [lot(1, 2000, 5, 2, 8)])]),
        entry(9, REGISTRAR, ["registrar"], "anchor_retirement", {**RUN, "first": 1, "last": 1, **retired}, [
            moves(5, [lot(1, 2000, 5, 2, 8)], [lot(1, 2000, 5, 3, 9)]),
            moves(3, [lot(1, 2000, 5, 3, 9)], [lot(1, 1000, 5, 5, 9), lot(1001, 2000, 5, 3, 9)])])]
    leaves += [*certificates, series_leaf(41, 1, {"last": 1, **retired, "entry": 9}), lot_leaf(1, 1000, 5, 5, 9),
               lot_leaf(1001, 2000, 5, 3, 9), lot_leaf(2001, 3000, 5, 1, 5)]
    return history(3000, entries, leaves, reads)


def of_refused():
    """The registry refuses one of two EACs. Some of its D-RECs are sold one by one, the others withdrawn."""
    entries, leaves, reads = first_issue()
    (request, _), registry = certified()
    entries += [
        request,
        entry(7, REGISTRAR, ["registrar"], "anchor_certificates", {**RUN, "first": 1, "last": 1, "refused": True}, [
            moves(8, [lot(1, 2000, 5, 3, 6)], [lot(1, 1000, 5, 1, 7), lot(1001, 2000, 5, 3, 6)])]),
        entry(8, DEVELOPER, ["developer"], "offer", {"range": drecs(1, 500), "price": 85_000}, [
            moves(4, [lot(1, 1000, 5, 1, 7)], [lot(1, 500, 5, 2, 8), lot(501, 1000, 5, 1, 7)])]),
        entry(9, BUYER, ["buyer"], "buy", {"offer": 8, "units": 100, "at_most": 9_000_000}, [
            moves(6, [lot(1, 500, 5, 2, 8)], [lot(1, 100, 6, 1, 9), lot(101, 500, 5, 2, 8)]),
            {"sold": {"offer": 8, "seller": 5, "buyer": 6, "range": drecs(1, 100), "gross": 8_500_000,
                      "buyer_fee": 170_000}}]),
        entry(10, DEVELOPER, ["developer"], "withdraw_offer", {"offer": 8}, [
            moves(5, [lot(101, 500, 5, 2, 8)], [lot(101, 500, 5, 1, 10)])])]
    leaves += [REGISTRY[1], series_leaf(39, 2, {"last": 2, "programme": 3, "entry": 6}), registry[0],
               lot_leaf(1, 100, 6, 1, 9), lot_leaf(101, 500, 5, 1, 10), lot_leaf(501, 1000, 5, 1, 7),
               lot_leaf(1001, 2000, 5, 3, 6), lot_leaf(2001, 3000, 5, 1, 5)]
    return history(3000, entries, leaves, reads)


def of_reduced():
    """The seller takes one of two EACs back. The other one stays for sale."""
    entries, leaves, reads = first_issue()
    asked, certificates = certified()
    entries += [
        *asked,
        entry(8, DEVELOPER, ["developer"], "offer", {"range": drecs(1, 2000), "price": PRICE}, [
            moves(4, [lot(1, 2000, 5, 3, 6)], [lot(1, 2000, 5, 2, 8)])]),
        entry(9, DEVELOPER, ["developer"], "reduce_offer", {"offer": 8, "units": 1}, [
            moves(5, [lot(1, 2000, 5, 2, 8)], [lot(1, 1000, 5, 3, 9), lot(1001, 2000, 5, 2, 8)])])]
    leaves += [*certificates, lot_leaf(1, 1000, 5, 3, 9), lot_leaf(1001, 2000, 5, 2, 8), lot_leaf(2001, 3000, 5, 1, 5)]
    return {**history(3000, entries, leaves, reads), "version": 5}


def mended():
    """Three MWh were issued; 150 kWh less are right. The correction froze them, and its issue thawed the rest."""
    entries = [issue(5, 2, 1, 1, [], 0, 3_000_000), evidence(6, corrects=2, corrected={
        "device": [1], "start": [BEGIN], "end": [MONTH], "watt_hours": [3_000_000], "kind": [1]}),
        attest(7, OPERATOR, "operator", 6), attest(8, AUDITOR, "auditor", 6),
        issue(9, 6, 1, 1, [wh(0, 2_850_000)], 0, 0)]
    entries[1]["receipt"]["events"].append({"energy_frozen": {"verification": 2, "intervals": [wh(0, 3_000_000)]}})
    leaves = [*ATTESTORS, verification(6, 9, 1, 0, 2_850_000, [(OPERATOR, 7), (AUDITOR, 8)], corrects=2)]
    return entries, leaves, [read(9, 0, 0, 2_850_000, 0, 1)]


def of_filled():
    """The next month's energy fills the hole that a correction left, and goes on behind it: its row is cut."""
    entries, leaves, reads = mended()
    entries += [evidence(10), attest(11, OPERATOR, "operator", 10), attest(12, AUDITOR, "auditor", 10),
                issue(13, 10, 1, 2, [wh(2_850_000, 3_000_000)], 3_000_000, 4_000_000)]
    leaves += [verification(10, 13, 1, 2_850_000, 4_000_000, [(OPERATOR, 11), (AUDITOR, 12)]),
               lot_leaf(1, 3000, 5, 1, 5), lot_leaf(3001, 4000, 5, 1, 13)]
    reads += [read(13, position, offset, end, 0, 1, 1_150_000, MONTH, MONTH + 30 * DAY)
              for position, offset, end in ((0, 2_850_000, 3_000_000), (1, 3_000_000, 4_000_000))]
    return history(4000, entries, leaves, reads)


def of_frozen():
    """The auditor takes back his word on that month: it is a hole again, half of which the owner gives up."""
    entries, leaves, reads = mended()
    entries += [
        issue(13, 10, 1, 2, [wh(2_850_000, 3_000_000)], 3_000_000, 4_000_000),
        entry(14, AUDITOR, ["auditor"], "revoke_attestation", {
            "attestor": AUDITOR, "verifications": [10], "reason": 2}, [
                {"energy_frozen": {"verification": 10, "intervals": [wh(2_850_000, 4_000_000)]}}]),
        entry(15, DEVELOPER, ["developer"], "retire", {"ranges": [drecs(3501, 4000)], "reason": 4}, [
            moves(3, [lot(3001, 4000, 5, 1, 13)], [lot(3001, 3500, 5, 1, 13), lot(3501, 4000, 5, 5, 15)])])]
    leaves += [series_leaf(16, 2_850_000, {"length": 650_000, "entry": 14}), lot_leaf(1, 3000, 5, 1, 5),
               lot_leaf(3001, 3500, 5, 1, 13), lot_leaf(3501, 4000, 5, 5, 15)]
    return history(4000, entries, leaves, reads)


def of_meter():
    """A device's meter was replaced, which an operator signed, too."""
    entries = [entry(6, DEVELOPER, ["operator", "developer"], "replace_meter", {
        "device": 12, "at": BEGIN, "meter_hash": H(b"meter"), "first_counter": 7}, [
            {"device_changed": {"device": 12, "effective": BEGIN, "status": 1}}])]
    leaves = [[b"\5" + u64(12) + u64(BEGIN), {"owner": DEVELOPER, "details": dict(DETAILS), "status": 1, "entry": 6}],
              key_leaf("developer", DEVELOPER), key_leaf("operator", OPERATOR, roles=16)]
    return {**forged_proofs.bare(("device", f"D12@{BEGIN}"), entries, leaves), "version": 4}


def of_traded():
    """An EAC that the registry issued is given to another, who then sells it on."""
    entries, leaves, reads = first_issue()
    asked, certificates = certified()
    entries += [*asked, *(entry(index, account, [name], "trade", {"ranges": [drecs(1, 1000)], "to": to}, [
        moves(1, [lot(1, before, account, 3, of)], [lot(1, 1000, to, 3, index), *rest])])
        for index, account, name, to, before, of, rest in (
            (8, DEVELOPER, "developer", BUYER, 2000, 6, [lot(1001, 2000, 5, 3, 6)]),
            (9, BUYER, "buyer", 10, 1000, 8, [])))]
    leaves += [*certificates, lot_leaf(1, 1000, 10, 3, 9), lot_leaf(1001, 2000, 5, 3, 6), lot_leaf(2001, 3000, 5, 1, 5)]
    return history(3000, entries, leaves, reads)


def of_plain():
    """An EAC of energy that nobody attested is requested from a registry that takes such, too."""
    entries = [
        entry(2, DEVELOPER, ["developer"], "submit_reads", {}, [
            {"reads_accepted": {"count": 1, "watt_hours": 1_000_000}},
            {"energy_placed": {"placements_count": 1, "issues": [
                {**wh(0, 1_000_000), "first": 1, "last": 1000, "owner": DEVELOPER}]}}]),
        entry(6, DEVELOPER, ["developer"], "request_certificates", {**RUN, "first": 1, "last": 1, "programme": 3}, [
            moves(7, [lot(1, 1000, 5, 1, 2)], [lot(1, 1000, 5, 3, 6)])])]
    leaves = [REGISTRY[1], series_leaf(39, 1, {"last": 1, "programme": 3, "entry": 6}), lot_leaf(1, 1000, 5, 3, 6)]
    model = history(1000, entries, leaves, [read(2, 0, 0, 1_000_000, 0, 1)])
    model["leaves"] = [one for one in model["leaves"] if one != PROJECT and one != PEOPLE[1]]
    return model


def of_redeemed():
    """The redemption of that EAC, by itself."""
    model = of_sold()
    model["subject"] = ("redemption", "#10")
    model["reads"].pop()
    model["leaves"] = [one for one in model["leaves"] if one[0][0] != 15 or one[1]["entry"] == 10]
    return model
