"""Compares a saved statement with its proof, as Saved-statements.md describes it."""

import calendar
import collections
import datetime
import itertools
import re
import unicodedata

from proof_axes import EPOCH, LAST_SECOND, common
from proof_pieces import ACCOUNT, Refused, data, need, parse
from proof_verified import span
from statement_page import RULES, Page, collapsed, fits

ANYTHING = "[^\t]+"
FAULTS = ("withdrawn", "frozen", "doubted")


def filled(template, values):
    return re.sub(r"\{([A-Za-z][A-Za-z0-9]*)\}", lambda match: str(values.get(match[1], "(?!)")), template)


def literal(text):
    return "".join(re.escape(one) if one.isascii() else rf"(?:{one}|\[U\+{ord(one):04X}\])" for one in collapsed(text))


def time_of(seconds):
    return EPOCH + datetime.timedelta(seconds=min(max(seconds, 0), LAST_SECOND))


class Formats:
    """Patterns for every true way to write a value in one language."""

    def __init__(self, language):
        self.rules = RULES["languages"][language]

    def number(self, value):
        return f"{value:,}".replace(",", self.rules["groupMark"])

    def at_most(self, value):
        digits, anything = list(str(value)), ["[0-9]"]
        forms = [digits, *(anything * length for length in range(1, len(digits))),
                 *([*digits[:at], f"[0-{int(digit) - 1}]", *anything * (len(digits) - at - 1)]
                   for at, digit in enumerate(digits) if digit != "0")]
        return "|".join("".join(self.rules["groupMark"] * (at > 0 and (len(form) - at) % 3 == 0) + digit
                                for at, digit in enumerate(form)) for form in forms)

    def thousandths(self, value):
        fraction = f"{value % 1000:03}".rstrip("0")
        return self.number(value // 1000) + (fraction and literal(self.rules["decimalMark"]) + fraction)

    def country(self, code):
        return f"(?:the )?(?:{'|'.join(map(literal, self.rules['countries'].get(code, [code])))})"

    def names(self, day, suffix):
        return {f"d{suffix}": day.day, f"m{suffix}": self.rules["months"][day.month - 1], f"y{suffix}": day.year}

    def moment(self, seconds):
        time = time_of(seconds)
        day = filled(self.rules["shortDay"], self.names(time, 2))
        return f"(?:{time:%Y-%m-%d}|{day},) {time:%H:%M}(?::{time:%S}){'' if time.second else '?'}(?: UTC)?"

    def period(self, start, last_second):
        first, last = None if start is None else time_of(start), time_of(last_second)
        in_year = not first or first.year == last.year
        in_month = not first or in_year and first.month == last.month
        months = (not first or first.day == 1) and last.day == calendar.monthrange(last.year, last.month)[1]
        years = months and (not first or first.month == 1) and last.month == 12
        forms = {"any": True, "inYear": in_year, "inMonth": in_month, "day": first and first.date() == last.date(),
                 "month": in_month and months, "year": in_year and years, "years": years}
        values = self.names(first, 1) if first else {"d1": "[0-9]{1,2}", "m1": "[^0-9 ]+", "y1": "[0-9]{4}"}
        return filled("|".join(self.rules["periods"][form] for form in forms if forms[form]),
                      values | self.names(last, 2))

    def description(self, device, details):
        def label(number, labels):
            return literal(labels[number if number < len(labels) else 0])

        watts, off_taker = details["capacity_watts"], label(details["off_taker"], self.rules["offTakers"])
        return filled(self.rules["device"], {
            "kind": label(details["kind"], self.rules["deviceKinds"]), "offTaker": off_taker and rf" \({off_taker}\)",
            "capacity": f"{watts} W" if watts < 1000 else f"{self.thousandths(watts)} kW",
            "day": f"(?:{self.period(details['commissioned'], details['commissioned'])})", "id": f"D{device}"})


def sources_of(proof, summary):
    """The readings, if they are all that ever backed the D-RECs. Otherwise a node lists others."""
    return [] if summary["standing"] in FAULTS or summary["refills"] or proof.withdrawn else proof.placed


def reading_values(proof, summary, formats, is_current):
    if not sources_of(proof, summary):
        return {"generated": "(?!)" if is_current else ANYTHING, "device": "D[0-9]+"}
    start = min(read["window"][0] if read["kind"] != 3 and read["window"][0] else read["start"]
                for read in proof.placed)
    end = max(read["window"][1] for read in proof.placed)
    starts = [start, start + 14 * 3600] + ([] if is_current or start % 86400 else [None])
    return {"generated": "|".join(itertools.starmap(formats.period,
                                                    itertools.product(starts, [end - 1, end - 13 * 3600]))),
            "device": "|".join({f"D{read['device']}" for read in proof.placed})}


def project_values(proof, summary, formats, is_current):
    separator, known = formats.rules["separator"], {one["id"]: one for one in summary["projects"]}
    later = f"(?:{separator}[0-9]{{4}})*" if any(one["attested"] for one in known.values()) else ""
    values = {"years": separator.join(f"{year}{later}" for year in sorted({one[1] for one in proof.ranges}))}
    if not is_current:
        values |= {"origins": "[^0-9\t]+", "grade": ANYTHING}
    if all(f"P{one[0]}" in known for one in proof.ranges):
        values["origins"] = separator.join(map(formats.country, sorted({one["country"] for one in known.values()})))
        amounts = collections.Counter()
        for project, _, first, last in proof.ranges:
            amounts[known[f"P{project}"]["grade"]] += last - first + 1
        values["grade"] = "; ".join(
            explanation if len(amounts) == 1 else f"{label} ?: {formats.number(amounts[grade])} kWh"
            for grade, (label, explanation) in reversed(formats.rules["grades"].items()) if amounts[grade])
    return values


def scope_facts(proof, summary, redeem):
    """Whether energy is from outside the market and the period of its use; None if unknown."""
    known = {one["id"]: one["country"] for one in summary["projects"]}
    countries = {known.get(f"P{one[0]}") for one in proof.ranges}
    market = next((one for one in RULES["markets"] if redeem["location"] in one), [redeem["location"]])
    first = time_of(redeem["period_start"]).year
    last = max(first, time_of(redeem["period_end"] - 1).year)
    is_later = any(time_of(read["start"] - 14 * 3600).year > last for read in sources_of(proof, summary))
    return {"OutsideMarket": None if None in countries else not countries <= set(market),
            "OutsidePeriod": any(not first <= one[1] <= last for one in proof.ranges)
            or any(one["attested"] for one in summary["projects"]) and (is_later or None)}


def further_facts(page, proof, account, devices):
    """The redeemer's legal name and the revisions of devices, as far as the page proves them."""
    need(len(page.further_proofs) <= 2, "it has too many proofs")
    name, revisions = "", {}
    for text in page.further_proofs:
        other = type(proof)(data(text), proof.genesis).run()
        if other.holds and other.kind == "account" and other.leaf_key[1:] == account.to_bytes(8, "big"):
            name = other.leaf(other.leaf_key, ACCOUNT)["legal_name"]
        else:
            need(other.holds and other.kind == "devices" and other.revisions.keys() <= devices,
                 "the proof of its redeemer or of its devices does not hold")
            revisions = other.revisions
    return name, revisions


def noted_amounts(summary):
    amounts = collections.Counter()
    for part in summary["standingParts"]:
        amounts.update({note: part["kilowattHours"] for note in part["notes"] if note != "registryNumber"})
    return list(amounts.values())


def page_values(page, proof, summary, body, formats):
    """What the further proofs add, and the conditions under which a sentence may appear or be left out."""
    redeem, is_current = body["redeem"], page.stated_checksum is not None
    devices, noted = {read["device"] for read in sources_of(proof, summary)}, noted_amounts(summary)
    name, revisions = further_facts(page, proof, body["account"], devices)
    is_self = unicodedata.normalize("NFC", name) == unicodedata.normalize("NFC", redeem["beneficiary"])
    facts = {
        "Current": is_current, "Release10": not is_current and page.scripts == [RULES["release10Script"]],
        "Faulty": summary["standing"] in FAULTS or page.warning is not None, "Self": is_self if is_current else None,
        "Contribution": fits(["Contribution claim:[0-9a-f]{64}"], redeem["purpose"]),
        "Estimated": any("estimated" in part["notes"] for part in summary["standingParts"]),
        "Noted": bool(noted), "Sourced": bool(devices), "Described": bool(revisions),
        "AllDescribed": len(revisions) == len(devices), **scope_facts(proof, summary, redeem)}
    described = ("|".join(formats.description(device, details) for _, details in revisions[device])
                 for device in sorted(revisions))
    return {"name": (literal(name) or "(?!)") if is_current else ".+",
            "agent": (literal(name) or f"A{body['account']}") if is_current else ".+",
            "described": "".join(f"\t(?:{choices})" for choices in described),
            "allDevices": formats.number(len(devices)), "moreDevices": formats.number(len(devices) - len(revisions)),
            "notedAmounts": "".join(f"(?=.*\t{formats.number(amount)} kWh)" for amount in noted),
            **{f"is{fact}": "(?!)" * (is_true is False) for fact, is_true in facts.items()},
            **{f"not{fact}": "(?!)" * (is_true is True) for fact, is_true in facts.items()}}


def values_of(page, proof, formats):
    entry, summary = proof.by_index[proof.redemption], proof.summary()
    total = sum(last - first + 1 for *_, first, last in proof.ranges)
    redeem, is_current = entry["body"]["redeem"], page.stated_checksum is not None
    purpose = literal(redeem["purpose"])
    if kind := re.fullmatch("(Contribution|Electricity consumption) claim:[0-9a-f]{64}", redeem["purpose"]):
        purpose += "|" + formats.rules["claimPurposes"][kind[1]]
    values = {
        "entry": proof.redemption, "account": f"A{entry['body']['account']}", "purpose": purpose,
        "beneficiary": literal(redeem["beneficiary"]), "location": formats.country(redeem["location"]),
        "period": formats.period(redeem["period_start"], redeem["period_end"] - 1),
        "start": formats.moment(redeem["period_start"]), "end": formats.moment(redeem["period_end"]),
        "redeemed": formats.moment(entry["receipt"]["time"]),
        "kWh": formats.number(total), "MWh": formats.thousandths(total), "network": literal(proof.name),
        "genesis": proof.network.hex(), **reading_values(proof, summary, formats, is_current),
        **project_values(proof, summary, formats, is_current),
        **page_values(page, proof, summary, entry["body"], formats),
        "mostKWh": formats.at_most(total), "mostWh": formats.at_most(total * 1000),
        "decimalMark": literal(formats.rules["decimalMark"])}
    values = {name: f"(?:{value})" for name, value in values.items()}
    return values | {name: f"(?:{filled(term, values)})" for name, term in RULES["terms"].items()}


def serials(proof, place, formats, is_current):
    """The cell with the registry's numbers. Earlier pages have names in it that the proof lacks."""
    if not proof.has_history:
        return "" if is_current else "(?:\t[^\t]*)?"
    numbers = [str(leaf["number"] + (serial - run[2]) // 1000)
               for run, leaf in proof.certificates if leaf["issued"] and common(run, place)
               for serial in common(run, place)[2:]]
    if not numbers:
        return ""
    needed = [f"(?<![0-9]){number}(?![0-9])" for number in numbers]
    needed += [] if proof.retirements else [formats.rules["unretired"]]
    names = [leaf["id"] for _, leaf in proof.retirements]
    for _, leaf in proof.certificates:
        names += [leaf["block"], proof.programme_at(leaf["programme"], proof.by_index[leaf["entry"]])["registry"]]
    allowed = "|".join(set(re.findall("[0-9]+", " ".join(numbers + names))))
    text = f"(?:[^0-9\t]|(?:{allowed})(?![0-9]))*" if is_current else "[^\t]*"
    return "\t" + "".join(f"(?=.*{one})" for one in needed) + text


def compare(page, proof):
    need(proof.kind == "redemption", "its proof is not that of a redemption")
    for markup in page.markup:
        need(fits(RULES["markup"], markup), f"it has the markup {markup}")
    wording = next((one for one in RULES["wordings"] if one["language"] == page.language
                    and len(page.scripts) == 1 and page.scripts[0] in one["scripts"]), None)
    need(wording, "its scripts or its language are not those of a known statement")
    formats, lines = Formats(page.language), RULES["lines"] | wording["lines"]
    need(page.stated_checksum is not None or proof.version < RULES["checksumsFromFormat"]
         and parse(proof.genesis).get("parameters", {}).get("rules", 0) < RULES["checksumsFromRules"],
         "its checksum was removed")
    values = values_of(page, proof, formats)
    patterns = {kind: [filled(one, values) for one in lines[kind]] for kind in lines} | {"row": [".*"], "csv": [".*"]}
    found = collections.defaultdict(list)
    for path, text in page.lines:
        kinds = next((place["kinds"] for place in RULES["places"] if fits([filled(place["path"], values)], path)), [])
        kind = next((one for one in kinds if one in patterns and fits(patterns[one], text)), None)
        need(kind, f"it shows {text}")
        found[kind].append(text)
    for kind in sorted(RULES["counts"].keys() & lines.keys()):
        need(fits([filled(RULES["counts"][kind], values)], str(len(found[kind]))),
             f"it does not show its {kind} exactly once")
    for kind in "row", "csv":
        need(len(found[kind]) == len(proof.ranges), "it does not list each range of D-RECs exactly once")
        for text, one in zip(found[kind], proof.ranges):
            count = one[3] - one[2] + 1
            row = {"range": literal(span("DREC", *one)), "count": formats.number(count), "digits": count,
                   "vintage": one[1], "serials": serials(proof, one, formats, page.stated_checksum is not None)}
            need(fits([filled(template, values | row) for template in lines[kind]], text), f"it shows {text}")
    need(page.stated_checksum in (None, page.checksum), "its text was changed after the node wrote it")


def findings(raw, proof):
    """The first thing in a page that its proof does not support, and the page's notice of a fault. Each may be None."""
    try:
        page = Page(raw)
        compare(page, proof)
    except Refused as refused:
        return str(refused), None
    return None, page.warning
