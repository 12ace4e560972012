"""The sums of a whole report, for the verifier in Python: report.json, and the lines of hours.csv."""

import collections
import dataclasses
from collections.abc import Iterable, Iterator

from proof_standing import GRADES
from report_claim import DAY, HOUR, sites_by_market
from report_markets import Market, known, label, summed, with_shares
from report_page import timestamp
from report_proofs import Pieces

BASIS = {
    "computed": ["avoided", "gap", "hourly", "locationBased", "marketBased", "marketBasedHourly", "matched", "monthly"],
    "declared": ["average", "consumed", "factor", "goals", "other", "peopleServed", "projects", "residual"],
    "proved": ["certificates", "contribution", "devices", "eligible", "leftOut", "redemptions", "retirements",
               "wattHours"]}


def hour_lines(eligible: Iterable[Pieces]) -> Iterator[str]:
    """The lines of hours.csv for one proof."""
    lines: list[Pieces] = []
    for pieces in eligible:
        if pieces.read["end"] - pieces.read["start"] > HOUR:
            continue
        if lines and lines[-1].read is pieces.read and lines[-1].redemption is pieces.redemption \
                and lines[-1].last + 1 == pieces.first:
            pieces = pieces._replace(first=lines.pop().first)
        lines.append(pieces)
    for line in lines:
        read = line.read
        yield (f"DREC{read['series'][0]}-{read['series'][1]},{timestamp(read['start'])},{timestamp(read['end'])},"
               f"{line.watt_hours},{line.first},{line.last},D{read['device']},{line.country},"
               f"{line.redemption['entry']}\n")


@dataclasses.dataclass
class Group:
    """The pieces of an origin or a series."""

    watt_hours: int = 0
    year_of_device: dict[int, int] = dataclasses.field(default_factory=dict)


class Figures:
    def __init__(self, claim: dict, declared: dict) -> None:
        self.claim, self.projects = claim, declared["projects"]
        self.format = declared.get("format", 1)
        self.countries = {country["code"]: country for country in declared["countries"]}
        self.off_grid = {item["kind"]: item for item in declared["offGrid"]}
        self.markets: list[Market] = []
        self.market_of: dict[str, Market] = {}
        for countries, sites in sites_by_market(claim):
            self.markets.append(Market(claim, sites))
            self.market_of.update(dict.fromkeys(countries, self.markets[-1]))
        self.origins: dict[tuple[str, str, str, bool], Group] = collections.defaultdict(Group)
        self.series: dict[tuple[int, int, str, str], Group] = collections.defaultdict(Group)
        self.contribution = self.unbound = 0

    def add(self, pieces: Pieces) -> bool:
        """Counts pieces, and returns whether they are eligible."""
        facts = pieces.revision
        for group in (self.origins[pieces.country, facts.kind, facts.off_taker, facts.grid],
                      self.series[(*pieces.read["series"], pieces.country, pieces.grade)]):
            group.watt_hours += pieces.watt_hours
            group.year_of_device[pieces.read["device"]] = pieces.commissioned
        market = self.market_of.get(pieces.country)
        if pieces.given or not market or market is not self.market_of.get(pieces.redemption["location"]) \
                or not market.admits(pieces):
            self.contribution += pieces.watt_hours
            return False
        market.add(pieces)
        if not pieces.redemption["bound"]:
            self.unbound += pieces.watt_hours
        return True

    def group_summary(self, country: str, group: Group) -> dict:
        return {"country": country, "name": label(country, self.countries), "wattHours": group.watt_hours,
                "devices": len(group.year_of_device)}

    def impact(self) -> dict:
        origins = []
        for (country, kind, off_taker, grid), group in sorted(self.origins.items()):
            stated = {"factor": self.countries.get(country, {}).get("margin")} if grid else self.off_grid.get(kind, {})
            factor = stated.get("factor")
            origins.append(known(
                **self.group_summary(country, group), kind=kind, offTaker=off_taker, grid=grid, factor=factor,
                source=stated.get("source"), avoided=None if factor is None else group.watt_hours * factor // 10**6))
        avoided = [origin["avoided"] for origin in origins if "avoided" in origin]
        graded: collections.Counter[str] = collections.Counter()
        for (*_, grade), group in self.series.items():
            graded[grade] += group.watt_hours
        has_grades = self.format > 1
        grades = [{"grade": grade, "wattHours": graded[grade]} for grade in GRADES if graded[grade]]
        return known(
            grades=grades if has_grades else None,
            origins=origins, avoided=sum(avoided) if avoided else None,
            withoutFactor=sum(origin["wattHours"] for origin in origins if "avoided" not in origin),
            devices=len({device for group in self.series.values() for device in group.year_of_device}),
            series=[{"series": f"DREC{project}-{vintage}", **self.group_summary(country, group),
                     **known(grade=grade if has_grades else None),
                     "firstYear": min(group.year_of_device.values()), "lastYear": max(group.year_of_device.values())}
                    for (project, vintage, country, grade), group in sorted(self.series.items())],
            projects=self.projects, goals=sorted({goal for project in self.projects for goal in project["goals"]}),
            peopleServed=sum(project["peopleServed"] for project in self.projects))

    def summary(self) -> dict:
        markets = [market.summary(self.countries) for market in self.markets]
        sites = [site for market in markets for site in market["sites"]]
        sources = [{"country": code, "name": label(code, self.countries), "source": country["source"]}
                   for code, country in self.countries.items() if "source" in country]
        return {
            **known(format=self.format, sources=sources if self.format > 1 else None),
            **{name: self.claim[name] for name in ("beneficiary", "policy", "restates")}, **self.impact(),
            "firstDay": timestamp(self.claim["start"])[:10], "lastDay": timestamp(self.claim["end"] - DAY)[:10],
            "markets": markets, "total": with_shares(summed([market["figures"] for market in markets])),
            "eligible": sum(market.eligible for market in self.markets), "contribution": self.contribution,
            "unbound": self.unbound, "incomplete": any(site["gaps"] for site in sites),
            "fallback": any(site["fallback"] for site in sites), "basis": BASIS}
