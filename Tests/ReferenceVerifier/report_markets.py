"""Matching within one market, for the verifier in Python: slots, figures, and the market's lines of the tables."""

import bisect
from collections import Counter
from collections.abc import Iterator, Sequence

from proof_axes import year
from proof_standing import GRADES
from report_claim import DAY, HOUR, ZONES, rows_of
from report_page import timestamp
from report_proofs import Pieces

MATCHES = ("matched", "monthly", "hourly")
SUMMED = ("consumed", "other", "withoutHours", *MATCHES, "gap", "locationBased", "marketBased", "marketBasedHourly")
SOURCING = "Unbundled procurement of energy attribute certificates (EACs)"


def known(**values: object) -> dict:
    return {name: value for name, value in values.items() if value is not None}


def label(code: str, countries: dict[str, dict]) -> str:
    return f"{countries[code]['name']} ({code})" if code in countries else code


def proportion(amount: int, part: int, whole: int) -> int:
    return amount * part // whole if whole else 0


def grams(energy: int, factor: int | None) -> int | None:
    if factor is None:
        return None if energy else 0
    return -(-energy * factor // 10**6)


def summed(terms: list[dict]) -> dict:
    return {name: sum(term[name] for term in terms) for name in SUMMED if all(name in term for term in terms)}


def with_shares(figures: dict) -> dict:
    consumed = figures["consumed"]
    return figures | {f"{name}Share": 1000 * figures[name] // consumed for name in MATCHES if consumed}


def gaps_of(site: dict) -> list[dict]:
    ends = [site["start"], *(run["start"] + run["seconds"] * len(run["wattHours"]) for run in site["runs"])]
    starts = [*(run["start"] for run in site["runs"]), site["end"]]
    return [{"start": start, "end": end} for start, end in zip(ends, starts) if start < end]


class Slots:
    """A market's hours or months. Only those with energy take memory."""

    def __init__(self, starts: Sequence[int], end: int, longest: int, sites: list[dict]) -> None:
        self.starts, self.end, self.longest = starts, end, longest
        self.demand: Counter[int] = Counter()
        self.eligible: Counter[int] = Counter()
        for site in sites:
            self.demand.update(self.demand_of(site))

    def shares(self, energy: int, start: int, end: int) -> Iterator[tuple[int, int]]:
        """Pairs of a slot and its share, unless that is 0."""
        if end - start > self.longest:
            return
        for slot in range(max(bisect.bisect_right(self.starts, start) - 1, 0), bisect.bisect_left(self.starts, end)):
            slot_end = self.starts[slot + 1] if slot + 1 < len(self.starts) else self.end
            first, last = max(self.starts[slot], start) - start, min(slot_end, end) - start
            share = energy * last // (end - start) - energy * first // (end - start)
            if share > 0:
                yield slot, share

    def demand_of(self, site: dict) -> Counter[int]:
        found: Counter[int] = Counter()
        for start, end, energy, other in rows_of(site):
            for slot, share in self.shares(energy - other, start, end):
                found[slot] += share
        return found

    def add(self, pieces: Pieces) -> None:
        if pieces.seconds > self.longest:
            return
        for size, count in pieces.sizes():
            for slot, share in self.shares(size, pieces.read["start"], pieces.read["end"]):
                self.eligible[slot] += count * share

    def matched(self, slot: int) -> int:
        return min(self.demand[slot], self.eligible[slot])

    def matched_of(self, site: dict) -> int:
        return sum(self.matched(slot) * own // self.demand[slot] for slot, own in self.demand_of(site).items())

    def sums(self, slots: Sequence[int]) -> dict:
        return {"demand": sum(self.demand[slot] for slot in slots), "matched": sum(map(self.matched, slots)),
                "eligible": sum(self.eligible[slot] for slot in slots)}

    def level(self, slot: int) -> str:
        matched, demand = self.matched(slot), self.demand[slot]
        return "0" if not matched else "4" if matched == demand else str(-(-3 * matched // demand))


class Market:
    def __init__(self, claim: dict, sites: list[dict]) -> None:
        self.sites, self.policy, self.last_year = sites, claim["policy"], year(claim["end"] - DAY)
        self.start, self.end = min(site["start"] for site in sites), max(site["end"] for site in sites)
        self.offset = claim["start"] - self.start
        self.first_days: dict[str, int] = {}
        for day in range(claim["start"], claim["end"], DAY):
            self.first_days.setdefault(timestamp(day)[:7], day)
        self.hours = Slots(range(self.start, self.end, HOUR), self.end, HOUR, sites)
        shifts = dict(enumerate(min(sites, key=lambda site: site["start"]).get("monthShifts", []), 1))
        starts = [day - self.offset + shifts.get(index, 0) for index, day in enumerate(self.first_days.values())]
        self.months = Slots([min(start, self.end) for start in starts], self.end, 35 * DAY, sites)
        self.demands: Counter[str] = Counter()
        for site in sites:
            self.demands[site["country"]] += sum(energy - other for _, _, energy, other in rows_of(site))
        self.countries, self.demand, self.eligible = sorted(self.demands), self.demands.total(), 0
        self.groups: Counter[tuple[str, int, int, bool]] = Counter()

    @property
    def matched(self) -> int:
        return min(self.demand, self.eligible)

    def admits(self, pieces: Pieces) -> bool:
        """Whether pieces that were generated and redeemed in this market are eligible."""
        policy, start, end = self.policy, pieces.read["start"], pieces.read["end"]
        opens, closes = self.start - policy["daysBefore"] * DAY, self.end + policy["daysAfter"] * DAY
        age = self.last_year - pieces.commissioned
        return (opens <= (start + end) // 2 < closes and opens - ZONES <= start and end <= closes + ZONES
                and age <= policy.get("maxPlantYears", age) and (pieces.revision.grid or policy["offGrid"])
                and GRADES.index(pieces.grade) >= GRADES.index(policy.get("minGrade", "declared"))
                and (not pieces.derived or policy["derived"]) and (pieces.registered or policy["unregistered"]))

    def add(self, pieces: Pieces) -> None:
        self.eligible += pieces.watt_hours
        vintage = pieces.read["series"][1]
        self.groups[pieces.country, pieces.commissioned, vintage, pieces.registered] += pieces.watt_hours
        self.hours.add(pieces)
        self.months.add(pieces)

    def site_summary(self, site: dict, country: dict) -> dict:
        average, residual = (site.get(name, country.get(name)) for name in ("average", "residual"))
        fallback = residual is None and average is not None
        residual = average if fallback else residual
        consumed = other = without_hours = other_in_hours = 0
        for start, end, energy, covered in rows_of(site):
            consumed, other = consumed + energy, other + covered
            if end - start > HOUR:
                without_hours += energy
            else:
                other_in_hours += covered
        matched, hourly = proportion(self.matched, consumed - other, self.demand), self.hours.matched_of(site)
        gap = consumed - other - matched
        figures = known(
            consumed=consumed, other=other, withoutHours=without_hours, matched=matched, hourly=hourly, gap=gap,
            monthly=self.months.matched_of(site), locationBased=grams(consumed, average),
            marketBased=grams(gap, residual), marketBasedHourly=grams(consumed - hourly - other_in_hours, residual))
        return known(name=site["name"], country=site["country"], figures=with_shares(figures), average=average,
                     residual=residual, fallback=fallback, gaps=gaps_of(site))

    def summary(self, countries: dict[str, dict]) -> dict:
        sites = [self.site_summary(site, countries.get(site["country"], {})) for site in self.sites]
        months = [{"month": name, **self.months.sums([slot])} for slot, name in enumerate(self.first_days)]
        hours = range(len(self.hours.starts) if self.hours.demand else 0)
        figures = summed([site["figures"] for site in sites]) | {
            "matched": self.matched, "gap": self.demand - self.matched,
            "monthly": sum(month["matched"] for month in months), "hourly": sum(map(self.hours.matched, hours))}
        return {"name": ", ".join(label(code, countries) for code in self.countries), "countries": self.countries,
                "start": self.start, "offset": self.offset, "figures": with_shares(figures), "sites": sites,
                "eligible": self.eligible, "months": months,
                "peak": max(month[name] for month in months for name in ("demand", "eligible")),
                "hoursOfDay": [self.hours.sums(hours[hour::24]) for hour in range(24) if hours],
                "levels": "".join(map(self.hours.level, hours))}

    def match_lines(self) -> Iterator[str]:
        hours, name = self.hours, "+".join(self.countries)
        for slot in sorted(hours.demand.keys() | hours.eligible.keys()):
            yield (f"{name},{timestamp(hours.starts[slot])},{hours.demand[slot]},{hours.eligible[slot]},"
                   f"{hours.matched(slot)}\n")

    def cdp_lines(self) -> Iterator[str]:
        groups, demand, taken, left = iter(sorted(self.groups.items())), 0, 0, 0
        for country in self.countries:
            demand += self.demands[country]
            due = proportion(self.matched, demand, self.demand)
            while taken < due:
                if not left:
                    (origin, commissioned, vintage, registered), left = next(groups)
                energy = min(left, due - taken)
                taken, left = taken + energy, left - energy
                yield (f"{country},{SOURCING},Solar,{energy // 10**6}.{energy % 10**6:06},"
                       f"{'Registry certificate' if registered else 'D-REC'},{origin},{commissioned},{vintage},,\n")
