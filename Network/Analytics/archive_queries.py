"""Loads an archive's views into an engine and compares them with a node. Network/spark and the tests use it."""

import json
import re
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

Row = dict[str, Any]
Query = Callable[[str], list[Row]]
Amounts = Counter[tuple[Any, ...]]

#: The repository's own SQL is run, because an archive may come from a stranger.
SQL = Path(__file__).resolve().parents[2] / "Sources" / "Programs" / "Archive" / "SQL"
TIMEOUT_SECONDS = 300


def statements(engine: str) -> Iterator[str]:
    for name in (engine, "views", "audit"):
        yield from filter(str.strip, (SQL / f"{name}.sql").read_text(encoding="utf-8").split(";\n"))


def fetch(address: str) -> Any:
    with urllib.request.urlopen(address, timeout=TIMEOUT_SECONDS) as response:
        return json.load(response)


def items(address: str) -> Iterator[Row]:
    page = fetch(f"{address}?limit=200")
    yield from page["items"]
    while page["next"]:
        page = fetch(f"{address}?limit=200&cursor={page['next']}")
        yield from page["items"]


def json_name(column: str) -> str:
    words = column.replace("_kwh", "_kilowatt_hours").replace("_wh", "_watt_hours")
    return re.sub("_(.)", lambda match: match[1].upper(), words)


def parts(item: Row) -> Iterator[tuple[int, int, str, int]]:
    """Project, vintage, standing and kWh of a lot's or a redemption's parts. The views know no doubts."""
    for part in item["standingParts"] or [item]:
        project, vintage = part["range"].removeprefix("DREC").split("-")[:2]
        standing = part["use"] if part["standing"] == "doubted" else part["standing"]
        yield int(project), int(vintage), standing, int(part["kilowattHours"])


def summed(rows: list[Row]) -> Amounts:
    """Sums the last column by the others."""
    amounts: Amounts = Counter()
    for row in rows:
        *key, amount = row.values()
        amounts[tuple(key)] += amount
    return amounts


def comparisons(query: Query, node: str) -> Iterator[tuple[str, Amounts, Amounts]]:
    """Each subject, with the archive's amounts and the node's."""
    ours, theirs = query("SELECT * FROM totals")[0], fetch(f"{node}/v1/totals")
    yield ("totals", Counter({(name,): ours[name] for name in ours}),
           Counter({(name,): int(theirs[json_name(name)]) for name in ours}))

    held: Amounts = Counter()
    for lot in items(f"{node}/v1/lots"):
        if lot["status"] not in ("redeemed", "retired"):
            for *key, kwh in parts(lot):
                held[(int(lot["owner"][1:]), *key)] += kwh
    yield "holdings", summed(query("SELECT owner, project, vintage, standing, kwh FROM holdings")), held

    redeemed: Amounts = Counter()
    for item in items(f"{node}/v1/redemptions"):
        texts = [item[name] or "" for name in ("beneficiary", "location", "purpose")]
        for *key, kwh in parts(item):
            redeemed[(int(item["entry"]), int(item["account"][1:]), *texts, *key)] += kwh
    columns = "entry, account, beneficiary, location, purpose, project, vintage, standing, kwh"
    yield "redemptions", summed(query(f"SELECT {columns} FROM redeemed_lots")), redeemed
