"""The declared inputs of a report, for the verifier in Python: claim.json and declared.json."""

import itertools
import re
from collections.abc import Iterable, Iterator

from proof_pieces import LARGEST, canonical, items, need, parse
from proof_standing import GRADES

HOUR, DAY = 3600, 86_400
#: How far a local midnight can be from that in UTC.
ZONES = 14 * HOUR
YEAR_2000, YEAR_2200 = 946_684_800, 7_258_118_400
LARGEST_FACTOR, MOST_ROWS, MOST_WATT_HOURS = 10**7, 2_000_000, 5 * 10**14
HASH, COUNTRY = "[0-9a-f]{64}", "[A-Z]{3}"


def check_members(value: object, required: str, optional: str = "") -> None:
    need(isinstance(value, dict) and value.keys() - optional.split() == set(required.split()),
         f"not the members {required}")


def check_number(value: object, least: int = 0, most: int = LARGEST) -> None:
    need(type(value) is int and least <= value <= most, "a number out of range")


def check_text(value: object, pattern: str) -> None:
    need(isinstance(value, str) and re.fullmatch(pattern, value), f"a text that is not {pattern}")


def check_name(value: object) -> None:
    need(isinstance(value, str) and 1 <= len(value.encode()) <= 200, "a name that is empty or too long")


def check_ascending(values: Iterable[str]) -> None:
    # Code points sort as their UTF-8 bytes do.
    need(all(one < other for one, other in itertools.pairwise(values)), "a list that does not ascend")


def check_factors(holder: dict) -> None:
    for name in ("average", "residual", "margin", "factor"):
        check_number(holder.get(name, 0), most=LARGEST_FACTOR)


def read_object(raw: bytes, names: str, optional: str = "") -> dict:
    value = parse(raw)
    need(canonical(value) == raw, "not in canonical form")
    check_members(value, names, optional)
    return value


def rows_of(site: dict) -> Iterator[tuple[int, int, int, int]]:
    """Each row's start, end, Wh, and the Wh that other instruments cover."""
    for run in site["runs"]:
        starts = itertools.count(run["start"], run["seconds"])
        for start, energy, other in zip(starts, run["wattHours"], run.get("other", itertools.repeat(0))):
            yield start, start + run["seconds"], energy, other


def sites_by_market(claim: dict) -> list[tuple[list[str], list[dict]]]:
    """Each market's countries and sites, in the order of their first sites."""
    groups = {country: group for group in claim["policy"]["markets"] for country in group}
    found: dict[str, tuple[list[str], list[dict]]] = {}
    for site in claim["sites"]:
        group = groups.get(site["country"], [site["country"]])
        found.setdefault(group[0], (group, []))[1].append(site)
    return list(found.values())


def check_policy(policy: dict) -> None:
    check_members(policy, "name markets daysBefore daysAfter offGrid derived unregistered", "maxPlantYears minGrade")
    check_name(policy["name"])
    need(policy.get("minGrade", "declared") in GRADES, "an unknown grade")
    countries = [country for group in items(policy["markets"]) for country in items(group)]
    for country in countries:
        check_text(country, COUNTRY)
    need(len(set(countries)) == len(countries), "a country twice in the markets")
    for name in ("maxPlantYears", "daysBefore", "daysAfter"):
        check_number(policy.get(name, 0), most=1000)
    need(all(isinstance(policy[name], bool) for name in ("offGrid", "derived", "unregistered")), "no boolean")


def check_site(site: dict, claim: dict) -> None:
    check_members(site, "name country start end runs", "average residual monthShifts")
    shifts = items(site.get("monthShifts", [0]))
    need(1 <= len(shifts) <= 19, "too few or too many shifts of months")
    for shift in shifts:
        check_number(shift, -2 * HOUR, 2 * HOUR)
    check_name(site["name"])
    check_text(site["country"], COUNTRY)
    check_factors(site)
    for name in ("start", "end"):
        check_number(site[name], claim[name] - ZONES, claim[name] + ZONES)
    reached = site["start"]
    for run in items(site["runs"]):
        check_members(run, "start seconds wattHours", "other")
        check_number(run["start"], least=reached)
        check_number(run["seconds"], least=1)
        energies = items(run["wattHours"])
        others = items(run.get("other", energies))
        need(len(others) == len(energies) > 0, "a run without rows, or with lists of different lengths")
        for energy, other in zip(energies, others):
            check_number(energy)
            check_number(other, most=energy)
        reached = run["start"] + run["seconds"] * len(energies)
    need(site["start"] < site["end"] and reached <= site["end"], "rows outside the site's period")


def read_claim(raw: bytes) -> dict:
    claim = read_object(raw, "format salt beneficiary start end restates policy sites")
    check_number(claim["format"], 1, 1)
    check_name(claim["beneficiary"])
    check_number(claim["start"], least=YEAR_2000)
    check_number(claim["end"], claim["start"] + DAY, min(claim["start"] + 550 * DAY, YEAR_2200))
    need(claim["start"] % DAY == claim["end"] % DAY == 0, "a period that is not of whole days")
    for digits in (claim["salt"], *items(claim["restates"])):
        check_text(digits, HASH)
    check_ascending(claim["restates"])
    check_policy(claim["policy"])
    need(len(claim["restates"]) <= 20 and 1 <= len(items(claim["sites"])) <= 10_000, "a list too long, or no site")
    for site in claim["sites"]:
        check_site(site, claim)
    need(len({site["name"] for site in claim["sites"]}) == len(claim["sites"]), "two sites of one name")
    runs = [run["wattHours"] for site in claim["sites"] for run in site["runs"]]
    need(sum(map(len, runs)) <= MOST_ROWS and sum(map(sum, runs)) <= MOST_WATT_HOURS, "too much consumption")
    markets = sites_by_market(claim)
    need(len(markets) <= 250, "too many markets")
    for _, sites in markets:
        origin = min(site["start"] for site in sites)
        need(all(end - start > HOUR or (start - origin) // HOUR == (end - 1 - origin) // HOUR
                 for site in sites for start, end, _, _ in rows_of(site)), "a row across two hours of its market")
    return claim


def read_declared(raw: bytes) -> dict:
    declared = read_object(raw, "countries offGrid projects", "format doubted")
    check_number(declared.get("format", 2), 2, 2)
    for country in items(declared["countries"]):
        check_members(country, "code name", "average residual margin" + " source" * ("format" in declared))
        if "source" in country:
            check_name(country["source"])
        check_text(country["code"], COUNTRY)
        check_name(country["name"])
        check_factors(country)
    check_ascending(country["code"] for country in declared["countries"])
    for item in items(declared["offGrid"]):
        check_members(item, "kind factor source")
        need(isinstance(item["kind"], str), "no kind")
        check_name(item["source"])
        check_factors(item)
    check_ascending(item["kind"] for item in declared["offGrid"])
    for project in items(declared["projects"]):
        check_members(project, "name goals peopleServed")
        check_name(project["name"])
        check_number(project["peopleServed"], most=10**10)
        for goal in items(project["goals"]):
            check_number(goal, 1, 17)
    need("doubted" not in declared or "format" in declared and declared["doubted"], "doubted in format 1, or empty")
    for run in items(declared.get("doubted", [])):
        check_members(run, "project vintage first last")
        check_number(run["project"], most=10**15)
        check_number(run["vintage"], most=9999)
        check_number(run["first"], 1)
        check_number(run["last"], run["first"], 10**15)
    need(all((*one[:2], one[3]) < other[:3] for one, other in itertools.pairwise(doubted_runs(declared))),
         "doubted runs that do not ascend")
    return declared


def doubted_runs(declared: dict) -> list[tuple[int, int, int, int]]:
    return [(run["project"], run["vintage"], run["first"], run["last"]) for run in declared.get("doubted", [])]
