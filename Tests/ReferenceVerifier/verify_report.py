#!/usr/bin/env python3
"""A verifier of claims' reports that shares no code with drec.

    verify_report.py ZIP --genesis genesis.json [--json]

It was written from Claim-format.md in Sources/Energy/Claims alone, and reads the page's template from
Sources/Energy/Claims. It holds one proof at a time, and compares computed files by their hashes. The steps are here,
and the rest is in report_*.py. The exit code is that of `drec verify`. Needs PyNaCl.
"""

import argparse
import hashlib
import json
import sys
from collections.abc import Iterator
from typing import BinaryIO

from proof_pieces import H, Refused, canonical, need
from proof_verified import shown
from report_archive import COMPUTED, Archive, Unreadable
from report_claim import read_claim, read_declared
from report_figures import Figures, hour_lines
from report_page import filled, page
from report_proofs import Parts
from verify_proofs import EXIT_CODES

HEADINGS = {
    "match.csv": "market,start,demand_wh,eligible_wh,matched_wh\n",
    "hours.csv": "issuance_id,production_starting_interval,production_ending_interval,bundle_quantity,"
                 "certificate_bundle_id_range_start,certificate_bundle_id_range_end,device,country,redemption\n",
    "cdp.csv": "country_of_consumption,sourcing_method,technology,mwh,tracking_instrument,country_of_origin,"
               "commissioning_year,vintage,supply_arrangement_start_year,ecolabel\n"}
SUMMARY = ("Claim {{claim}}, {{firstDay}} to {{lastDay}}, as of block {{firstBlock}}.\n"
           "Of {{total.consumed|thousandth}} kWh declared, {{total.matchedShare|percent}} are matched in the period "
           "and {{total.hourlyShare|percent}} by the hour.")


class Recomputation:
    """Making one checks the claim; going through `texts` checks the proofs and fills `report`."""

    def __init__(self, archive: Archive, genesis: bytes) -> None:
        raw, declared = archive.read("claim.json"), archive.read("declared.json")
        claim = read_claim(raw)
        need(archive.restated == {f"restated/{one}.json" for one in claim["restates"]}, "other restated claims")
        for name in sorted(archive.restated):
            content = archive.read(name)
            need(name == f"restated/{H(content).hex()}.json", "a restated claim with another hash")
            earlier = read_claim(content)
            need(all(earlier[same] == claim[same] for same in ("beneficiary", "start", "end")),
                 "a restated claim of another beneficiary or period")
        self.archive, self.report = archive, {"claim": H(raw).hex()}
        self.figures = Figures(claim, read_declared(declared))
        self.parts = Parts(claim, self.report["claim"], declared, genesis)

    def texts(self) -> Iterator[tuple[str, str]]:
        """Pairs of a computed file's name and its next piece of text."""
        yield from HEADINGS.items()
        for name in self.archive.claims:
            self.parts.add_claims(self.archive.read(name))
        for name in self.archive.devices:
            self.parts.add_devices(self.archive.read(name))
        for name in self.archive.energy:
            eligible = filter(self.figures.add, self.parts.add_energy(self.archive.read(name)))
            yield from (("hours.csv", line) for line in hour_lines(eligible))
        self.parts.check_complete()
        for market in self.figures.markets:
            yield from (("match.csv", line) for line in market.match_lines())
            yield from (("cdp.csv", line) for line in market.cdp_lines())
        self.report |= self.figures.summary() | self.parts.summary()
        yield "report.json", canonical(self.report).decode()
        yield from (("report.html", text) for text in page(self.report))


def verify(file: BinaryIO, genesis: bytes) -> dict:
    """The verdict, as `--json` prints it."""
    step, hashers = "archive", {name: hashlib.sha256() for name in COMPUTED}
    try:
        archive = Archive(file)
        step = "claim"
        recomputation = Recomputation(archive, genesis)
        step = "proofs"
        for name, text in recomputation.texts():
            hashers[name].update(text.encode())
        step = "figures"
        for name, hasher in hashers.items():
            need(archive.digest(name) == hasher.digest(), f"{name} differs from its recomputation")
    except (Refused, Unreadable) as fault:
        failed = "archive" if isinstance(fault, Unreadable) else step
        return {"holds": False, "verdict": "damaged" if failed == "archive" else "invalid", "failedStep": failed,
                "reason": str(fault), "report": None}
    verdict = "faulty" if recomputation.report["leftOut"] else "good"
    return {"holds": True, "verdict": verdict, "failedStep": None, "reason": None, "report": recomputation.report}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("file")
    parser.add_argument("--genesis", required=True)
    parser.add_argument("--json", action="store_true")
    asked = parser.parse_args()
    try:
        with open(asked.file, "rb") as file, open(asked.genesis, "rb") as genesis:
            verdict = verify(file, genesis.read())
    except OSError as error:
        parser.error(str(error))
    if asked.json:
        print(json.dumps(verdict))
    elif verdict["holds"]:
        print(f"The report for {shown(verdict['report']['beneficiary'])} holds.")
        print("".join(filled(SUMMARY, verdict["report"])))
    else:
        print(f"The report fails in the step {verdict['failedStep']}: {shown(verdict['reason'])}")
    return EXIT_CODES[verdict["verdict"]]


if __name__ == "__main__":
    sys.exit(main())
