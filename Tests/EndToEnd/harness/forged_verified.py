"""Files about verified energy that a lying quorum could sign, made as in `forged_proofs.py`: one for each
rule of the format's page, wrong in nothing else. All verifiers give each step the same verdict.
"""


from harness import forged_proofs
from harness.forged_histories import MOST, with_events
from harness.forged_proofs import BEGIN, DAY, body, both, drecs, edit, entry, event, key_leaf, lot, lot_leaf
from harness.verified_histories import (
    AUDITOR,
    BUYER,
    DEVELOPER,
    MONTH,
    OPERATOR,
    PRICE,
    PROJECT,
    REGISTRAR,
    moves,
    of_filled,
    of_frozen,
    of_meter,
    of_plain,
    of_redeemed,
    of_reduced,
    of_refused,
    of_registry_first,
    of_sold,
    of_traded,
    series_leaf,
    wh,
)
from proof_pieces import H, u64

NEW_YEAR = 1_609_459_200  # 2021-01-01
HOLE, PROGRAMME, ATTESTOR, VERIFICATION, CERTIFICATE, RETIREMENT = 16, 36, 37, 38, 39, 41


def found(model, kind, place=0):
    """A leaf of a kind, with its key."""
    return [one for one in model["leaves"] if one[0][0] == kind][place]


def leaf(kind, place=0, /, **values):
    return lambda model: found(model, kind, place)[1].update(values)


def no_leaf(kind, place=0):
    return lambda model: model["leaves"].remove(found(model, kind, place))


def more_leaf(key, **value):
    return lambda model: model["leaves"].append([key, value])


def key_of(name, **values):
    """Of a person's key in the state."""
    return lambda model: next(
        value for key, value in model["leaves"] if key == b"\3" + forged_proofs.public(name)).update(values)


def no_key(name):
    return lambda model: model["leaves"].remove(next(
        one for one in model["leaves"] if one[0] == b"\3" + forged_proofs.public(name)))


def action(index, name, /, **values):
    return lambda model: body(model, index)[name].update(values)


def told(index, name, /, **values):
    """Of an entry's event."""
    return lambda model: event(model, index, name).update(values)


def no_entry(index):
    return lambda model: model["entries"].remove(entry_of(model, index))


def entry_of(model, index):
    return next(one for one in model["entries"] if one["index"] == index)


def by(index, account, name):
    """An entry is another account's, which signs it."""
    def apply(model):
        one = entry_of(model, index)
        one["body"].update(account=account, signers=[{"public_key": forged_proofs.public(name), "nonce": index + 1}])
        one["signers"] = [name]
    return apply


def by_delegate(index, account, roles=31):
    """An account's delegate signs for it."""
    return both(by(index, account, "delegate"), lambda model: model["leaves"].extend([
        key_leaf("delegate", 11, roles=roles), [b"\4" + u64(account) + u64(11), {"roles": roles}]]))


def lots(index, side, place, step=0, **values):
    """Of a lot that an event consumed or created."""
    def apply(model):
        events = [one["lots_moved"] for one in entry_of(model, index)["receipt"]["events"] if "lots_moved" in one]
        events[step][side][place].update(values)
    return apply


def changed(index, step, consumed, created):
    """What an event moved in place of what it did."""
    return lambda model: [one["lots_moved"] for one in entry_of(model, index)["receipt"]["events"]][step].update(
        consumed=consumed, created=created)


def placement(number, **values):
    return lambda model: model["reads"][number]["placement"].update(values)


def record(number, **values):
    return lambda model: model["reads"][number]["record"].update(values)


def attestation(place, **values):
    return lambda model: found(model, VERIFICATION)[1]["attestations"][place].update(values)


def item(index, **values):
    return lambda model: body(model, index)["attest"]["items"][0].update(values)


def issued(index, **values):
    """Of what an issue appended."""
    return lambda model: event(model, index, "energy_issued")["issues"][0].update(values)


def filled(index, *places):
    return told(index, "energy_issued", filled=list(places))


def used(first, last, status):
    """The owner retires the rest of an EAC that is locked, and D-RECs that are not."""
    def apply(model):
        parts = [lot(1001, 2000, 5, status, 6), lot(2001, 3000, 5, 1, 5)]
        parts = [one for one in parts if first <= one["range"]["first"] and one["range"]["last"] <= last]
        model["entries"].append(entry(10, DEVELOPER, ["developer"], "retire", {
            "ranges": [drecs(first, last)], "reason": 1}, [moves(3, parts, [lot(first, last, 5, 5, 10)])]))
        kept = [one for one in model["leaves"] if one[0][0] != 15 or one[1]["last"] <= 1000 or one[1]["last"] > last]
        model["leaves"] = [*kept, lot_leaf(first, last, 5, 5, 10)]
    return apply


def with_locked(model):
    """An EAC of another project is in the same trade."""
    model["version"] = 4
    body(model, 5)["trade"]["ranges"].append(drecs(1, 1000, project=102))
    for side, owner, index in (("consumed", 5, 4), ("created", 6, 5)):
        event(model, 5, "lots_moved")[side].append(
            {"range": drecs(1, 1000, project=102), "owner": owner, "status": 3, "entry": index})


def programme(number, since):
    return b"\x24" + u64(number) + u64(since)


def corrected_kind(kind):
    return lambda model: body(model, 6)["submit_evidence"]["corrected"].update(kind=[kind])


def standing(*places):
    return leaf(VERIFICATION, standing=[
        {"vintage": vintage, "offset": offset, "length": length} for vintage, offset, length in places])


def given(base, step, forgeries):
    return [(step, name, edit(base, change)) for name, change in forgeries.items()]


HISTORIES = [of_sold, of_registry_first, of_refused, of_traded, of_filled, of_frozen, of_plain, of_redeemed, of_meter,
             of_reduced]

NAMED = [
    *((None, make.__doc__.split(".")[0], make) for make in HISTORIES),
    # Versions.
    *given(of_reduced, "log", {"a reduced offer in the fourth version": lambda model: model.update(version=4)}),
    *given(of_sold, "log", {"a sale in the fifth version": lambda model: model.update(version=5)}),
    *given(of_meter, "log", {"a new meter in the third version": lambda model: model.update(version=3)}),
    *given(forged_proofs.of_drecs, "log", {
        "the fourth version without a reason": lambda model: model.update(version=4),
        "a sale in the first version": told(5, "lots_moved", action=6),
        "a lot on offer in the first version": lots(5, "created", 1, status=2),
        "a locked lot in the first version": lots(7, "consumed", 0, status=3)}),
    *given(forged_proofs.of_drecs, None, {"D-RECs traded together with a locked EAC": with_locked}),
    *given(forged_proofs.of_drecs, "state", {
        "an attested project in the first version": lambda model: model["leaves"].append(PROJECT)}),
    *given(of_filled, "log", {"a corrected reading of kind 2^31": corrected_kind(2**31)}),
    *given(of_filled, None, {"a corrected reading of a kind below zero": corrected_kind(2**64 - 1)}),
    # Keys.
    *given(of_sold, "keys", {
        "evidence by a trader": key_of("developer", roles=8),
        "an offer by a meter's key": key_of("developer", roles=4),
        "a purchase by an attestor's key": key_of("buyer", roles=16),
        "an attestation by a trader": key_of("auditor", roles=15),
        "an attestation by a delegate": by_delegate(4, AUDITOR),
        "a registrar's word by an admin": key_of("registrar", roles=15),
        "a registrar's word by a delegate": by_delegate(7, REGISTRAR),
        "an issue by a delegate": by_delegate(5, BUYER),
        "units that move": lambda model: model["entries"].append(entry(
            12, BUYER, ["buyer"], "transfer_units", {"to": 5, "micro": 1}, []))}),
    *given(of_sold, None, {"an offer by a delegate": by_delegate(8, DEVELOPER, roles=8)}),
    *given(of_filled, None, {
        "an issue by an attestor's key": key_of("buyer", roles=16),
        "an issue by a key without a role": key_of("buyer", roles=0)}),
    *given(of_frozen, "keys", {
        "a word taken back by an admin of the attestor": key_of("auditor", roles=1),
        "another's word taken back by an attestor": by(14, OPERATOR, "operator")}),
    *given(of_frozen, None, {"another's word taken back by an admin": both(
        by(14, 1, "initiative"), lambda model: model["leaves"].append(key_leaf("initiative", 1, roles=1)))}),
    *given(of_meter, "keys", {
        "a meter replaced by the operator alone": by(6, DEVELOPER, "operator"),
        "a meter replaced by a trader": key_of("developer", roles=8)}),
    *given(of_meter, "lineage", {
        "a device with another meter": action(6, "replace_meter", meter_hash=H(b"other")),
        "a meter of another device": action(6, "replace_meter", device=13)}),
    # What was issued.
    *given(of_sold, "lineage", {
        "an issue of other evidence": action(5, "issue", verification=3),
        "an issue that places reads": with_events(5, {"energy_placed": {"placements_count": 1}}),
        "an issue of reserved energy": issued(5, reservation=3),
        "an issue for another than the project's owner": leaf(10, owner=BUYER),
        "an issue in a project that needs no evidence": leaf(10, kind=1),
        "an issue in a project that is missing": no_leaf(10)}),
    *given(of_filled, "lineage", {
        "a place of nothing": filled(13, wh(2_850_000, 3_000_000), wh(5_000_000, 5_000_000)),
        "places that overlap": filled(13, wh(2_850_000, 3_000_000), wh(2_900_000, 3_000_000)),
        "places that do not ascend": filled(13, wh(2_850_000, 3_000_000), wh(0, 1_000)),
        "a place beyond the last Wh": filled(13, wh(2_850_000, 3_000_000), wh(MOST, MOST + 1))}),
    *given(of_filled, "energy", {
        "a place of nothing where no D-RECs are": filled(9, wh(0, 2_850_000), wh(2_900_000, 2_900_000))}),
    *given(of_filled, None, {"places that touch": filled(9, wh(0, 2_850_000), wh(2_850_000, 2_900_000))}),
    # Offers and purchases.
    *given(of_sold, "lineage", {
        "an offer by another account": both(by(8, BUYER, "buyer"), told(9, "sold", seller=BUYER)),
        "an offer of less": lambda model: body(model, 8)["offer"]["range"].update(last=1999),
        "an offer of nothing": action(8, "offer", range=None),
        "an offer that sells": told(8, "lots_moved", action=6),
        "a purchase without a sale": lambda model: entry_of(model, 9)["receipt"]["events"].pop(),
        "a purchase that was sold twice": lambda model: with_events(9, {"sold": dict(event(model, 9, "sold"))})(model),
        "a purchase of another offer": action(9, "buy", offer=7),
        "a sale of another offer": told(9, "sold", offer=7),
        "a sale by another account": told(9, "sold", seller=7),
        "a sale to another account": told(9, "sold", buyer=7),
        "a buyer who paid less than the price": told(9, "sold", gross=PRICE - 1),
        "a buyer who paid more than he said": action(9, "buy", at_most=86_699_999),
        "a price that wraps around": both(
            action(8, "offer", price=MOST), action(9, "buy", at_most=0), told(9, "sold", gross=MOST, buyer_fee=1)),
        "an EAC for the price of two": both(
            action(9, "buy", units=2, at_most=2 * PRICE), told(9, "sold", gross=2 * PRICE, buyer_fee=0)),
        "a D-REC for the price of an EAC": told(9, "sold", range=drecs(1, 1)),
        "a purchase that unlocks": both(lots(9, "created", 0, status=1), lots(10, "consumed", 0, status=1)),
        "a purchase that the seller keeps": both(
            lots(9, "created", 0, owner=5), by(10, DEVELOPER, "developer"), lots(10, "consumed", 0, owner=5),
            lots(10, "created", 0, owner=5), leaf(15, owner=5)),
        "a purchase of what was not on offer": both(
            lots(9, "consumed", 0, status=3, entry=6), lots(9, "created", 1, status=3, entry=6),
            leaf(15, 1, status=3, entry=6))}),
    *given(of_refused, "lineage", {
        "an offer of D-RECs of two kinds": both(
            lambda model: body(model, 8)["offer"]["range"].update(last=1001),
            told(8, "lots_moved", consumed=[lot(1, 1000, 5, 1, 7), lot(1001, 2000, 5, 3, 6)],
                 created=[lot(1, 1001, 5, 2, 8), lot(1002, 2000, 5, 3, 6)])),
        "an offer withdrawn by another": by(10, BUYER, "buyer"),
        "another offer withdrawn": action(10, "withdraw_offer", offer=9),
        "an offer withdrawn around a D-REC": both(
            told(10, "lots_moved", created=[lot(101, 299, 5, 1, 10), lot(300, 300, 5, 2, 8), lot(301, 500, 5, 1, 10)]),
            leaf(15, 1, last=299), lambda model: model["leaves"].extend(
                [lot_leaf(300, 300, 5, 2, 8), lot_leaf(301, 500, 5, 1, 10)])),
        "an offer withdrawn as locked": both(lots(10, "created", 0, status=3), leaf(15, 1, status=3)),
        "a hundred D-RECs for the price of one": both(action(9, "buy", units=1), told(9, "sold", gross=85_000))}),
    *given(of_reduced, "lineage", {
        "an offer reduced by another": by(9, BUYER, "buyer"),
        "another offer reduced": action(9, "reduce_offer", offer=6),
        "an offer reduced by less than was signed": action(9, "reduce_offer", units=2),
        "an offer reduced by D-RECs for EACs": action(9, "reduce_offer", units=1000),
        "an offer reduced by nothing": action(9, "reduce_offer", units=0),
        "a reduction that unlocks": both(lots(9, "created", 0, status=1), leaf(15, status=1))}),
    *given(of_traded, "lineage", {
        "an EAC that is active by a trade": both(
            lots(8, "created", 0, status=1), lots(9, "consumed", 0, status=1)),
        "D-RECs used while they are offered": used(1001, 2000, 2)}),
    *given(of_traded, None, {"D-RECs of two kinds used at once": used(1001, 3000, 3)}),
    # Registries.
    *given(of_sold, "lineage", {
        "a request for another's D-RECs": by(6, BUYER, "buyer"),
        "a request for less": action(6, "request_certificates", last=1),
        "a request for no EAC": action(6, "request_certificates", first=0),
        "a registry number that differs": leaf(CERTIFICATE, number=502),
        "a registry's block that differs": leaf(CERTIFICATE, block="NJ-2022"),
        "a registry's date that differs": leaf(CERTIFICATE, issued=MONTH + 1),
        "a registry's document that differs": leaf(CERTIFICATE, document=H(b"other")),
        "more certificates than the registry issued": leaf(CERTIFICATE, last=3),
        "certificates that the registry refused": action(7, "anchor_certificates", refused=True),
        "certificates whose entry is missing": no_entry(7),
        "a registrar who is none": leaf(PROGRAMME, registrars=[OPERATOR]),
        "a programme that is missing": no_leaf(PROGRAMME),
        "a programme that began later": lambda model: found(model, PROGRAMME).__setitem__(0, programme(3, BEGIN + 1)),
        "a registrar of before": both(
            lambda model: found(model, PROGRAMME).__setitem__(0, programme(3, BEGIN - DAY)),
            more_leaf(programme(3, BEGIN), code="NJ", registrars=[OPERATOR])),
        "certificates elsewhere": lambda model: model["leaves"].append(
            series_leaf(CERTIFICATE, 4, {**found(model, CERTIFICATE)[1], "last": 4})),
        "a retirement of another id": leaf(RETIREMENT, id="R-78"),
        "a retirement of another day": leaf(RETIREMENT, retired=MONTH),
        "a retirement of more": leaf(RETIREMENT, last=2),
        "a retirement by a stranger": by(11, OPERATOR, "operator"),
        "a retirement without a certificate": both(no_leaf(CERTIFICATE), no_entry(7))}),
    *given(of_sold, "state", {"a certificate's name that is too long": lambda model: found(
        model, CERTIFICATE).__setitem__(0, b"\x27" + u64(101) + u64(2021) + u64(1) + u64(1))}),
    *given(of_refused, "lineage", {
        "more refused than was asked": action(7, "anchor_certificates", last=2),
        "issued and unlocked": action(7, "anchor_certificates", refused=False, number=7, issued=MONTH),
        "a request under another programme": both(
            leaf(CERTIFICATE, programme=4), more_leaf(programme(4, BEGIN), code="NJ"), no_leaf(PROGRAMME)),
        "more requested than was asked": leaf(CERTIFICATE, last=3),
        "locked without a certificate": both(no_leaf(CERTIFICATE), no_leaf(PROGRAMME))}),
    *given(of_registry_first, "lineage", {
        "more retired than the registry did": both(
            lots(9, "created", 0, 1, range=drecs(1, 1001)), lots(9, "created", 1, 1, range=drecs(1002, 2000)),
            leaf(15, last=1001), lambda model: found(model, 15, 1).__setitem__(
                slice(None), lot_leaf(1002, 2000, 5, 3, 9))),
        "an EAC retired while it is offered": lambda model: entry_of(model, 9)["receipt"]["events"].pop(0),
        "an EAC retired before its offer ended": lambda model: entry_of(model, 9)["receipt"]["events"].reverse(),
        "an offer that ended as active": both(lots(9, "created", 0, status=1), lots(9, "consumed", 0, 1, status=1)),
        "a part of an EAC's lot": changed(9, 1, [lot(1, 1000, 5, 3, 9)], [lot(1, 1000, 5, 5, 9)]),
        "an EAC that another one lost": both(
            lots(9, "consumed", 0, 1, owner=6), lots(9, "created", 0, 1, owner=6), lots(9, "created", 1, 1, owner=6),
            leaf(15, owner=6), leaf(15, 1, owner=6))}),
    *given(of_registry_first, "lineage", {"an EAC retired as it was before its offer": changed(
        9, 1, [lot(1, 1000, 5, 3, 6)], [lot(1, 1000, 5, 5, 9)])}),
    # Who attested.
    *given(of_sold, "energy", {
        "an attestation of another root": item(4, reads_root=H(b"other")),
        "an attestation of other evidence": item(4, verification=3),
        "an attestation by the submitter": both(
            attestation(1, account=DEVELOPER), by(4, DEVELOPER, "developer"), key_of("developer", roles=31),
            lambda model: found(model, ATTESTOR).__setitem__(0, b"\x25" + u64(DEVELOPER)),
            lambda model: found(model, 2).__setitem__(0, b"\2" + u64(DEVELOPER)), no_key("auditor")),
        "an attestation that another signed": both(by(4, OPERATOR, "operator"), no_key("auditor")),
        "an attestation that is missing": both(no_entry(4), no_key("auditor")),
        "no operator": leaf(2, 1, kind=8),
        "no auditor": leaf(2, kind=10),
        "an auditor who took it back": attestation(1, revoked_at=20),
        "an attestor who is not listed": no_leaf(ATTESTOR),
        "an attestor without an account": no_leaf(2)}),
    *given(of_sold, None, {
        "an operator of the grid": leaf(2, 1, kind=10),
        "an attestor who was banned since": leaf(ATTESTOR, banned_at=15, until=0),
        "an auditor who took it back and another one": lambda model: found(model, VERIFICATION)[1][
            "attestations"].insert(0, {"account": 12, "entry": 1, "revoked_at": 4})}),
    # What stands.
    *given(of_sold, "energy", {
        "standing that does not hold the placement": standing((2021, 0, 2_999_999)),
        "standing in two pieces": standing((2021, 0, 1_500_000), (2021, 1_500_000, 1_500_000)),
        "standing of another year": standing((2022, 0, 3_000_000)),
        "evidence of another project": leaf(VERIFICATION, project=102),
        "evidence that was issued again": leaf(VERIFICATION, issued_at=7),
        "evidence that was corrected": leaf(VERIFICATION, corrected_by=13),
        "evidence of another root": both(
            leaf(VERIFICATION, reads_root=H(b"other")), *(item(index, reads_root=H(b"other")) for index in (3, 4))),
        "evidence of more rows": leaf(VERIFICATION, count=3),
        "evidence of another account": by(2, BUYER, "buyer"),
        "evidence that is missing": no_entry(2),
        "a verification that is missing": no_leaf(VERIFICATION)}),
    # Readings.
    *given(of_sold, "energy", {
        "energy covered by nothing": lambda model: model["reads"].pop(),
        "a part of a window": placement(0, start=BEGIN + 1),
        "more than was measured": record(0, energy=1_799_999),
        "a window of more than a year": both(
            placement(0, start=NEW_YEAR), record(0, start=MONTH - 367 * DAY, energy=8_000_000)),
        "a counter without a window": record(0, kind=3, start=0),
        "a device's time twice": record(1, device=1),
        "energy twice": both(placement(1, offset=1_799_000, length=1_201_000), record(1, energy=1_201_000)),
        "a placement that was not issued": both(
            placement(1, length=1_300_000), record(1, energy=1_300_000), standing((2021, 0, 4_000_000)))}),
    *given(of_sold, None, {
        "a counter with its window": record(0, kind=3),
        "a window of a year": both(
            placement(0, start=NEW_YEAR), record(0, start=MONTH - 366 * DAY, energy=8_000_000)),
        "less than was measured": record(0, energy=1_900_000)}),
    *given(of_filled, "energy", {
        "a row that is cut into more than it has": both(record(1, energy=1_149_999), record(2, energy=1_149_999)),
        "a row's pieces of different times": placement(2, start=MONTH + DAY),
        "energy over another issue's": issued(13, offset=2_999_999, length=1_000_001, first=3000)}),
    *given(of_plain, "energy", {
        "attested energy that nobody attested": lambda model: model["leaves"].append(PROJECT)}),
    # Holes.
    *given(of_frozen, "energy", {
        "a hole that is missing": both(no_leaf(HOLE), no_entry(14)),
        "a hole that is too short": leaf(HOLE, length=649_999),
        "a hole of nothing": leaf(HOLE, length=0),
        "a hole beyond the last Wh": leaf(HOLE, length=MOST - 2_849_999),
        "a hole that overlaps a reading": lambda model: found(model, HOLE).__setitem__(
            slice(None), series_leaf(HOLE, 2_849_999, {"length": 650_001, "entry": 14})),
        "a hole elsewhere": lambda model: model["leaves"].append(
            series_leaf(HOLE, 4_000_000, {"length": 1_000, "entry": 14})),
        "a hole whose entry is missing": no_entry(14),
        "a hole by an entry that froze nothing": both(leaf(HOLE, entry=13), no_entry(14)),
        "a hole by an entry that froze another year": lambda model: event(
            model, 14, "energy_frozen")["intervals"][0].update(vintage=2022),
        "energy given up for another reason": action(15, "retire", reason=1)}),
    *given(of_frozen, None, {
        "a hole that reaches on": leaf(HOLE, length=2_000_000),
        "a hole by a word on several readings": with_events(
            14, {"energy_frozen": {"verification": 9, "intervals": [{**wh(0, 1_000), "project": 102}]}})}),
    # Leaves that nothing asks for.
    *given(of_sold, "energy", {
        "another attested project": more_leaf(b"\x0a" + u64(102), owner=5, kind=3),
        "a programme of later": more_leaf(programme(3, BEGIN + 1), code="NJ", registrars=[REGISTRAR]),
        "an attestor who had no part in it": more_leaf(b"\x25" + u64(10), until=MONTH),
        "D-RECs elsewhere": lambda model: model["leaves"].append(lot_leaf(9_000, 9_001, 5, 1, 5)),
        "a key of nobody": lambda model: model["leaves"].append(key_leaf("nobody", 12))}),
]
