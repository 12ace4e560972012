"""Files of format 6 that a lying quorum could sign, made as in `forged_proofs.py`: replacements, local years,
evidence that keeps its places, sold devices, and files without readings. Each is wrong in one rule at most.
"""

from harness.forged_histories import with_events
from harness.forged_proofs import (
    BEGIN, DAY, bare, body, both, edit, entry, event, key_leaf, lot, lot_leaf, of_account, of_device, of_drecs,
    of_redemption, of_reservation, of_withdrawal, place, record)
from harness.forged_verified import (
    ATTESTOR, HOLE, VERIFICATION, action, entry_of, given, leaf, lots, more_leaf, no_entry, no_key, no_leaf, placement,
    standing, told)
from harness.forged_verified import record as changed_record
from harness.verified_histories import (
    BUYER, DEVELOPER, MONTH, RUN, moves, of_filled, of_frozen, of_plain, of_refused, of_sold, series_leaf, wh)
from proof_pieces import u64

HOUR = 3_600
NOON = BEGIN + 9 * HOUR
NEW_YEAR = 1_609_459_200  # 2021-01-01
PROJECT, SERIES, DEVICE, LOT = 10, 13, 5, 15


def version(number):
    return lambda model: model.update(version=number)


def sixth(project=101):
    """The file has the country of its ordinary project."""
    return both(version(6), more_leaf(bytes([PROJECT]) + u64(project), owner=DEVELOPER, country="KEN", kind=1))


def depth(name):
    return lambda model: model.update(version=6, file=lambda root: root["subject"].update(depth=name))


def without_readings(name):
    """The roots are made from the readings, which the file then leaves out."""
    return lambda model: model.update(
        version=6, file=lambda root: root.update(subject={**root["subject"], "depth": name}, reads=[]))


def only_entries(*indexes):
    return lambda model: model.update(entries=[one for one in model["entries"] if one["index"] in indexes], reads=[])


def only_leaves(*kinds):
    return lambda model: model.update(leaves=[one for one in model["leaves"] if one[0][0] in kinds])


def columns(count):
    return {"device": [1] * count, "start": [NOON] * count, "end": [NOON + HOUR] * count,
            "watt_hours": [1] * count, "kind": [1] * count}


# ---- What happened

def of_replacement():
    """One entry withdraws a reading, completes and retires its D-RECs, and mints the right one."""
    model = of_withdrawal()
    taken, minted = model["entries"][1:]
    minted["body"]["submit_reads"] = {"replaces": [{"entry": 2, "recorded": columns(2), "rows": [1]}]}
    minted["receipt"]["events"][:0] = [
        taken["receipt"]["events"][0], moves(3, [lot(1, 1, 5, 1, 2), lot(2, 2, 5, 1, 7)], [lot(1, 2, 5, 5, 7)])]
    model["entries"].remove(taken)
    both(leaf(LOT, entry=7), sixth())(model)
    return model


def of_skipping():
    """The other reading of a retired D-REC is withdrawn later, which retires nothing, and is sent again."""
    model = of_withdrawal()
    later = entry(6, DEVELOPER, ["developer"], "withdraw_reads", {"entry": 2, "rows": [0]}, [
        {"reads_withdrawn": {"entry": 2, "count": 1, "watt_hours": 400, "skipped": 1}}], 6)
    later["body"]["reads_count"] = 2
    model["entries"].insert(2, later)
    both(changed_record(2, device=1), sixth())(model)
    return model


def local(start, end, vintage=2021, kind=1):
    """One row around New Year that goes whole to a year; hours from New Year."""
    def make():
        window = NEW_YEAR + int(start * HOUR), NEW_YEAR + int(end * HOUR)
        entries = [entry(2, DEVELOPER, ["developer"], "submit_reads", {}, [
            {"reads_accepted": {"count": 1, "watt_hours": 1_000}},
            {"energy_placed": {"placements_count": 1, "vintages": [{"count": 1, "vintage": vintage}], "issues": [
                {**wh(0, 1_000), "vintage": vintage, "first": 1, "last": 1, "owner": DEVELOPER}]}}])]
        reads = [{"entry": 2, "position": 0, "placement": place(0, 1_000, 0, *window, vintage=vintage),
                  "record": record(1, 0 if kind == 3 else window[0], window[1], 1_000, kind)}]
        model = bare(("drecs", f"DREC101-{vintage}-1"), entries,
                     [key_leaf("developer", DEVELOPER), lot_leaf(1, 1, DEVELOPER, 1, 2, vintage=vintage)], reads)
        sixth()(model)
        return model
    return make


def shared(end, kind=1):
    """Two of three hours of a row that goes whole to 2021 were reserved; it ends so many hours after New Year."""
    until = NEW_YEAR + end * HOUR
    return edit(of_reservation, both(
        sixth(103), told(4, "energy_placed", vintages=[{"count": 1, "vintage": 2021}]),
        placement(0, start=until - 3 * HOUR, end=until - HOUR),
        changed_record(0, start=0 if kind == 3 else until - 3 * HOUR, end=until, kind=kind)))


def of_carried():
    """Energy of the next year fills a shortfall and goes on behind it, in one placement."""
    model = of_filled()
    model["reads"].pop()
    later = {"start": MONTH + 365 * DAY, "end": MONTH + 395 * DAY}
    both(version(6), placement(1, length=1_150_000, **later), changed_record(1, **later),
         told(13, "energy_issued", places=[wh(2_850_000, 4_000_000)], placements_count=1))(model)
    return model


def of_successor():
    """The buyer of a plant registers it."""
    model = of_device()
    body(model, 6)["register_devices"]["devices"][1].update(counts_from=BEGIN, succeeds=3)
    both(version(6), leaf(DEVICE, counts_from=MONTH, predecessor=3))(model)
    return model


def of_sale():
    """A device is closed for a buyer, who has registered it since."""
    model = of_device()
    model["entries"] = [entry(6, DEVELOPER, ["developer"], "close_device", {"device": 12, "buyer": BUYER}, [])]
    both(version(6), leaf(DEVICE, status=2, buyer=BUYER, successor=13))(model)
    return model


def of_withdrawn_certificate():
    """Before rules 7, the readings of an EAC that a registry had issued are withdrawn."""
    model = of_plain()
    answer = {"number": 7, "issued": MONTH}
    taken = entry(8, DEVELOPER, ["developer"], "withdraw_reads", {"entry": 2}, [
        {"reads_withdrawn": {"entry": 2, "count": 1}}, moves(3, [lot(1, 1000, 5, 3, 6)], [lot(1, 1000, 5, 5, 8)])])
    taken["body"]["reads_count"] = 1
    model["entries"] += [
        entry(7, 9, ["registrar"], "anchor_certificates", {**RUN, "first": 1, "last": 1, **answer}, []), taken]
    model["leaves"].append(key_leaf("registrar", 9, roles=16))
    both(leaf(39, entry=7, **answer), leaf(LOT, status=5, entry=8))(model)
    return model


def of_issues():
    """Ordinary D-RECs as far back as their mints."""
    return edit(of_drecs, both(sixth(), without_readings("issuance")))()


def of_evidence():
    """Attested D-RECs, some frozen, as far back as their issues."""
    return edit(of_frozen, without_readings("issuance"))()


def of_holdings():
    """A redemption without its history."""
    return edit(of_redemption, both(
        sixth(), depth("holdings"), only_entries(7), only_leaves(3, PROJECT, LOT), no_key("developer"),
        no_key("agent")))()


def of_frozen_holdings():
    """Attested D-RECs without their history, with every hole of their series."""
    return edit(of_frozen, both(
        depth("holdings"), only_entries(14, 15), only_leaves(3, PROJECT, LOT, HOLE), no_key("buyer"),
        no_key("operator"), more_leaf(b"\x10" + u64(101) + u64(2021) + u64(9_000_000), length=50, entry=17),
        more_leaf(bytes([SERIES]) + u64(101) + u64(2021), frozen_watt_hours=650_050)))()


def of_totals():
    """The same without any hole, so that all of it is doubted."""
    return edit(of_frozen_holdings, both(
        depth("totals"), only_entries(15), only_leaves(3, PROJECT, SERIES, LOT), no_key("auditor")))()


HISTORIES = [of_replacement, of_skipping, of_carried, of_successor, of_sale, of_withdrawn_certificate, of_issues,
             of_evidence, of_holdings, of_frozen_holdings, of_totals]
#: The starting points of forgeries by chance.
BASES = [*HISTORIES, local(-5, 19), shared(2), edit(of_replacement, without_readings("issuance")),
         edit(of_carried, without_readings("issuance"))]


# ---- What is wrong

def replaces(**values):
    return lambda model: body(model, 7)["submit_reads"]["replaces"][0].update(values)


def second_source(index, **more):
    """The replacement withdraws the only row of another entry, too."""
    def apply(model):
        body(model, 7)["submit_reads"]["replaces"].append({"entry": index, "recorded": columns(1)})
        entry_of(model, 7)["receipt"]["events"].insert(1, {"reads_withdrawn": {"entry": index, "count": 1, **more}})
    return apply


def registration(**values):
    return lambda model: body(model, 6)["register_devices"]["devices"][1].update(values)


FILLING = {**wh(500, 1_000), "project": 102, "first": 1, "last": 1, "owner": DEVELOPER}
CANCELLED = with_events(7, {"certificates_moved": {**RUN, "first": 1, "last": 1, "status": 5}})

NAMED = [
    *((None, make.__doc__.split(".")[0], make) for make in HISTORIES),
    # Older formats refuse what they do not know.
    *given(of_drecs, "log", {
        "a replacement in format 1": action(2, "submit_reads", replaces=[{"entry": 1}]),
        "a corrected counter in format 1": action(2, "submit_reads", counters=[{"device": 1}]),
        "local years in format 1": told(2, "energy_placed", vintages=[{"count": 1, "vintage": 2021}])}),
    *given(of_withdrawal, "log", {"skipped D-RECs in format 2": told(5, "reads_withdrawn", skipped=1)}),
    *given(of_reservation, "log", {"local days in format 3": action(2, "reserve", local_days=True)}),
    *given(of_filled, "log", {
        "corrected rows in format 4": action(6, "submit_evidence", rows=[{"count": 1}]),
        **{f"{name} of an issue in format 4": told(13, "energy_issued", **{name: [value]}) for name, value in (
            ("places", wh(0, 1)), ("shortfall", wh(0, 1)), ("skipped", {"count": 1}), ("vintages", {"count": 1}))}}),
    *given(of_refused, "log", {"a cancellation in format 4": CANCELLED}),
    *given(of_refused, None, {"a cancellation": both(CANCELLED, version(6))}),
    *given(of_frozen, "energy", {
        "an awaited hole in format 4": leaf(HOLE, awaited=True),
        "a partly corrected verification in format 4": leaf(VERIFICATION, corrected_rows=b"\2")}),
    *given(of_frozen, None, {"an awaited hole": both(leaf(HOLE, awaited=True), version(6))}),
    *given(of_frozen, "state", {"a series in format 4": more_leaf(bytes([SERIES]) + u64(101) + u64(2021), owner=5)}),
    *given(of_successor, "log", {"a successor in format 1": version(1)}),
    *given(of_sale, "log", {"a sale of a device in format 1": version(1)}),
    *given(of_device, "lineage", {
        "a device that counts from later on in format 1": leaf(DEVICE, counts_from=BEGIN),
        "a device in format 6 without a reason": version(6)}),
    *given(of_device, None, {"a device that counts from later on": both(leaf(DEVICE, counts_from=BEGIN), version(6))}),
    *given(of_account, "lineage", {"an account in format 6": version(6)}),
    # Countries.
    *given(of_drecs, None, {"D-RECs with their country": sixth()}),
    *given(of_drecs, "lineage", {"format 6 without the country": version(6), "another project's country": sixth(102)}),
    *given(of_issues, "energy", {"the country of a further project": more_leaf(b"\x0a" + u64(102), kind=1)}),
    # Devices.
    *given(of_successor, "lineage", {
        "a device that counts from earlier than was signed": registration(counts_from=MONTH + 1),
        "another predecessor": registration(succeeds=4)}),
    *given(of_sale, "lineage", {"another buyer": leaf(DEVICE, buyer=7)}),
    # Replacements.
    *given(of_replacement, None, {"a replacement of two entries": second_source(3)}),
    *given(of_replacement, "lineage", {
        "a replacement of another entry": replaces(entry=1),
        "a replacement of more rows": replaces(rows=[0, 1]),
        "a replacement of a row that was not recorded": replaces(recorded=columns(1)),
        "a submission that retires without replacing": action(7, "submit_reads", replaces=[]),
        "replaced entries that do not ascend": second_source(1),
        "a replacement of itself": second_source(7),
        "a filling in the second event": second_source(3, filled=[FILLING]),
        "a withdrawal that was not signed": with_events(7, {"reads_withdrawn": {"entry": 3, "count": 1}}),
        "a replacement of another's D-RECs": lots(7, "consumed", 0, owner=BUYER),
        "a replaced D-REC that is still active": leaf(LOT, status=1)}),
    *given(of_replacement, "energy", {"a replacement that retires another row's D-REC": replaces(rows=[0])}),
    *given(of_skipping, "energy", {
        "a reading and its replacement without the withdrawal": no_entry(6),
        "a withdrawal of other energy": both(
            changed_record(2, device=2), action(6, "withdraw_reads", entry=1), told(6, "reads_withdrawn", entry=1)),
        "a withdrawn reading whose D-REC is valid": both(
            changed_record(2, device=2), action(6, "withdraw_reads", entry=7, rows=[]),
            told(6, "reads_withdrawn", entry=7, count=2), lambda model: (
                entry_of(model, 6)["receipt"].update(log_index=8, height=8), entry_of(model, 6).update(index=8),
                model["entries"].sort(key=lambda one: one["index"])))}),
    # Local years.
    *[(step, f"{kind} from {start} to {end} h after New Year in {vintage}", local(start, end, vintage, number))
      for kind, number in (("a window", 1), ("a counter", 3)) for step, start, end, vintage in (
          (None, -14, 730, 2021), (None, -15, 14, 2021), ("energy", -14.5, 14.5, 2021), (None, -25, -23, 2021),
          ("energy", -26, -23, 2021), (None, 10, 13, 2020), ("energy", 11, 13, 2020))],
    *given(local(-5, 19), "energy", {
        "a local year that is another row's": lambda model: (
            event(model, 2, "energy_placed")["vintages"][0].update(first=1),
            event(model, 2, "reads_accepted").update(count=2)),
        "a local year other than the series'": told(2, "energy_placed", vintages=[{"count": 1, "vintage": 2020}]),
        "a part of a row that goes whole": placement(0, start=NEW_YEAR),
        "more than a row that goes whole": changed_record(0, energy=999)}),
    *given(local(-5, 19), "lineage", {
        f"local years of {name}": told(2, "energy_placed", vintages=runs) for name, runs in (
            ("no rows", [{"vintage": 2021}]), ("more rows than there are", [{"count": 2, "vintage": 2021}]),
            ("a row twice", [{"count": 1, "vintage": 2021}] * 2))}),
    (None, "a reserved part of a row that goes whole", shared(2)),
    ("energy", "another share of a row that goes whole", edit(shared(2), changed_record(0, energy=3_002))),
    (None, "a reserved part of a counter that goes whole", shared(-24, 3)),
    ("energy", "a reserved part of a counter of days before", shared(-25, 3)),
    ("energy", "a reserved part of a counter of days after", shared(365 * 24 + 48, 3)),
    # Evidence that keeps its places.
    *given(of_carried, "lineage", {
        "places that leave energy out": told(13, "energy_issued", places=[wh(2_850_000, 3_999_999)]),
        "places that overlap": told(13, "energy_issued", places=[wh(2_850_000, 4_000_000), wh(2_850_000, 2_850_001)])}),
    *given(of_carried, None, {"places in another order": told(
        13, "energy_issued", places=[wh(3_000_000, 4_000_000), wh(2_850_000, 3_000_000)])}),
    *given(of_carried, "energy", {
        "energy of a later year without places": told(13, "energy_issued", places=[]),
        "energy carried forward to a later year": both(*(
            change(1, start=BEGIN - 300 * DAY, end=BEGIN - 270 * DAY) for change in (placement, changed_record))),
        "a row that the issue skipped": told(13, "energy_issued", skipped=[{"count": 1}]),
        "a row that was corrected since": leaf(VERIFICATION, 1, corrected_rows=b"\1")}),
    *given(of_carried, None, {"another row was corrected since": leaf(VERIFICATION, 1, corrected_rows=b"\2")}),
    # Files without readings.
    *given(of_drecs, "format", {
        "a depth in format 1": both(without_readings("issuance"), version(1)),
        "the default depth written out": both(sixth(), depth("readings")),
        "a depth that does not exist": both(sixth(), without_readings("origins"))}),
    *given(of_successor, "format", {"a device with a depth": depth("issuance")}),
    *given(of_issues, "energy", {
        "readings in a file without": depth("issuance"),
        "no readings in a file with": lambda model: model.update(file=lambda root: root.update(reads=[])),
        "a gap between issues": lambda model: event(model, 2, "energy_placed")["issues"][0].update(length=1_499),
        "issues that overlap": lambda model: event(model, 2, "energy_placed")["issues"][0].update(length=1_501)}),
    *given(of_issues, "lineage", {"a mint that is missing": no_entry(2)}),
    *given(of_evidence, "energy", {
        "a hole that is left out": both(no_leaf(HOLE), no_entry(14)),
        "a hole under standing evidence": lambda model: model["leaves"].append(
            series_leaf(HOLE, 7, {"length": 1, "entry": 14})),
        "evidence that stands for less": standing((2021, 0, 2_849_999)),
        "evidence that stands for what it did not issue": both(
            standing((2021, 0, 3_500_000)), no_leaf(HOLE), no_entry(14)),
        "evidence of another issue": leaf(VERIFICATION, issued_at=6),
        "evidence that was corrected": leaf(VERIFICATION, corrected_by=16),
        "evidence without an auditor": leaf(2, kind=9)}),
    *given(of_sold, None, {"an issue with a banned attestor": both(
        without_readings("issuance"), leaf(ATTESTOR, banned_at=15))}),
    *given(of_holdings, "lineage", {
        "holdings without their redemption": both(no_entry(7), no_key("buyer")),
        "holdings that another account redeemed": leaf(LOT, owner=DEVELOPER)}),
    *given(of_frozen_holdings, "lineage", {
        "holdings without their retirement": both(no_entry(15), no_key("developer"))}),
    *given(of_frozen_holdings, "energy", {
        "holdings that hide a hole": both(no_leaf(HOLE), no_entry(14), no_key("auditor")),
        "holdings without a hole elsewhere": no_leaf(HOLE, 1),
        "holdings without their series": no_leaf(SERIES),
        "holdings with a hole of another year": more_leaf(b"\x10" + u64(101) + u64(2022) + u64(0), length=1)}),
    *given(of_holdings, None, {"totals of ordinary D-RECs": depth("totals")}),
    *given(of_totals, None, {"totals without frozen energy": leaf(SERIES, owner=DEVELOPER, frozen_watt_hours=0)}),
    *given(of_frozen_holdings, "energy", {"totals with holes": depth("totals")}),
    *given(of_totals, "energy", {
        "totals without their series": no_leaf(SERIES), "totals that pass as holdings": depth("holdings")}),
]
