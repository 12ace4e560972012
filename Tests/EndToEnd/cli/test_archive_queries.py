"""The archive's views give what the node gives, and its audits find faults."""

import datetime
import json
import pathlib
import re
import sys
from collections import Counter

import pyarrow.parquet
import pytest

from harness import processes
from harness.archived_chain import KEPT, ArchivedChain, archive_queries, connect
from harness.settings import RELEASED, ROOT

EVERY_KIND = "every kind"
CHAINS = sorted({EVERY_KIND, "tour 100", "tour 101"}
                | {path.name for folder in (KEPT, RELEASED) for path in folder.glob("*") if path.is_dir()})


def archived(name):
    if not (RELEASED / name).is_dir() and not (KEPT / name).is_dir():
        pytest.skip("NodeRuntimeTests and WorldTests have not left their chains: Tests/run --all runs them first")
    return ArchivedChain(name)


def moment(text):
    return text and datetime.datetime.fromisoformat(text)


def number(text):
    return text and int(text[1:])


def faults(db):
    return {name.removeprefix("audit_") for name, count in db.execute("FROM audit").fetchall() if count}


def check_list(chain, view, **columns):
    """Each column is a field of the node's list, or a field and the function that converts it."""
    fields = [(field, lambda value: value) if isinstance(field, str) else field for field in columns.values()]
    theirs = [tuple(convert(item[name]) for name, convert in fields) for item in chain.node.pages(f"/v1/{view}")]
    assert Counter(chain.db.execute(f"SELECT {', '.join(columns)} FROM {view}").fetchall()) == Counter(theirs), view


def check_records(chain):
    check_list(chain, "accounts", account=("id", number), status="status", kind="kind", country="country",
               legal_name="legalName", sponsor=("sponsor", number))
    check_list(chain, "devices", device=("id", number), owner=("owner", number), status="status", kind="kind",
               country="country", capacity_watts="capacityWatts", meter_hash="meterHash", grid="gridConnection",
               off_taker="offTaker", source="dataSource", effective_time=("effective", moment),
               commissioned_time=("commissioned", moment), latitude_e2="latitudeHundredths",
               longitude_e2="longitudeHundredths")
    check_list(chain, "projects", project=("id", number), entry="entry", owner=("owner", number), country="country",
               kind="kind", programme="programme", region="region", facility="facility", grade="grade")
    check_list(chain, "recalls", recall="entry", producer=("producer", number), opener=("opener", number),
               status="status", owed_kwh="owedKilowattHours", opened_time=("opened", moment))
    check_list(chain, "redemptions", entry="entry", start_time=("periodStart", moment), end_time=("periodEnd", moment))
    check_list(chain, "lots", first_serial=("range", lambda text: int(re.findall(r"\d+", text)[2])),
               kwh="kilowattHours", owner=("owner", number), status="status", acquired_entry="entry")
    theirs = {series["id"]: series for project in chain.node.pages("/v1/projects") for series in project["series"]}
    for row in chain.query("FROM series"):
        series = theirs.pop(f"{row.pop('project')}-{row['vintage']}")
        assert row == {column: series[archive_queries.json_name(column)] for column in row}
    assert not theirs


def check_origins(chain):
    held, redeemed = Counter(), Counter()
    revisions = {device["id"]: list(chain.node.pages(f"/v1/devices/{device['id']}/revisions"))
                 for device in chain.node.pages("/v1/devices")}
    for lot in chain.node.pages("/v1/lots"):
        for part in lot["standingParts"] or [lot]:
            if part["standing"] in ("withdrawn", "frozen") or lot["status"] == "retired":
                continue
            amounts, key = (redeemed, lot["entry"]) if lot["status"] == "redeemed" else (held, number(lot["owner"]))
            for source in chain.node.ask(f"/v1/drecs/{part['range']}/provenance")["sources"]:
                then = next(one for one in revisions[source["device"]] if one["effective"] <= source["start"])
                amounts[key, source["entry"], source["row"], number(source["device"]), then["country"], then["kind"],
                        then["offTaker"], then["capacityWatts"]] += source["shareWattHours"]
    origin = "read_entry, row_index, device, country, kind, off_taker, capacity_watts, watt_hours"
    assert chain.summed(f"SELECT owner, {origin} FROM held_energy") == held
    assert chain.summed(f"SELECT redemption, {origin} FROM redeemed_energy") == redeemed
    countries = chain.node.ask("/v1/statistics")["countries"]
    assert chain.summed("SELECT country, watt_hours FROM hourly_generation") == Counter(
        {(item["country"],): item["certifiedWattHours"] for item in countries})


@pytest.mark.slow
@pytest.mark.parametrize("name", CHAINS)
def test_the_views_equal_the_node(name):
    chain = archived(name)
    # The node has made an empty block since the last entry, with which deadlines of recalls have passed.
    chain.db.execute("CREATE OR REPLACE TEMPORARY VIEW head AS SELECT count(*) AS log_size, now() AS time FROM entries")
    for subject, ours, theirs in archive_queries.comparisons(chain.query, chain.address):
        assert ours == theirs, subject
    check_records(chain)
    check_origins(chain)
    shares_meter = any(item["cause"] == "sharedMeter" for item in chain.node.pages("/v1/doubles"))
    assert faults(chain.db) == ({"meter_time"} if shares_meter else set())


FIRST_READING = "entry = 13 AND row_index = 0"
#: An audit, a table, and a change to it that the audit must find.
FAULTS = [
    ("entries", "entries", "DELETE FROM t WHERE entry = 5"),
    ("placed_twice", "placements", f"UPDATE t SET offset_wh = 1 WHERE {FIRST_READING}"),
    ("unplaced", "placements", f"DELETE FROM t WHERE {FIRST_READING}"),
    ("issues", "axis_changes", "UPDATE t SET offset_wh = offset_wh - 1 WHERE entry = 15"),
    ("lots", "lot_changes", "DELETE FROM t WHERE entry = 18 AND change = 'consumed'"),
    ("lots", "lot_changes", "DELETE FROM t WHERE status = 'redeemed'"),
    ("lot_changes", "lot_changes", "INSERT INTO t FROM t WHERE entry = 18"),
    ("backing", "lot_changes", "UPDATE t SET status = 'active' WHERE reason = 'correction'"),
    ("readings", "reads", f"UPDATE t SET value = value - 1 WHERE {FIRST_READING}"),
    ("readings", "reads", f"DELETE FROM t WHERE {FIRST_READING}"),
    ("device_time", "placements", f"UPDATE t SET end_time = '2021-03-02 09:00:01Z' WHERE {FIRST_READING}"),
    ("meter_time", "devices", "UPDATE t SET meter_hash = 'ab' WHERE entry = 9"),
]


@pytest.fixture(scope="class")
def chain():
    return archived(EVERY_KIND)


def changed(chain, table, change):
    """The archive's views, over one table that a statement about `t` has changed."""
    db = connect(chain.tables)
    db.execute(f"CREATE TABLE t AS FROM raw_{table}; CREATE OR REPLACE TEMPORARY VIEW raw_{table} AS FROM t; {change}")
    return db


@pytest.mark.xdist_group("archive queries")
class TestEveryKind:
    @pytest.mark.parametrize(("audit", "table", "change"), FAULTS)
    def test_an_audit_finds_a_planted_fault(self, chain, audit, table, change):
        count = f"SELECT faults FROM audit WHERE name = 'audit_{audit}'"
        assert changed(chain, table, change).execute(count).fetchone()[0] > (1 if audit == "meter_time" else 0)

    def test_every_audit_is_counted_and_has_a_planted_fault(self, chain):
        views = chain.query("SELECT view_name FROM duckdb_views() WHERE starts_with(view_name, 'audit_')")
        assert {row["view_name"] for row in views} == {f"audit_{fault[0]}" for fault in FAULTS}

    def test_the_day_that_older_rules_let_a_meter_claim_twice_is_found(self, chain):
        assert chain.query("SELECT device, start_time FROM audit_meter_time") == [
            {"device": 6, "start_time": moment("2021-06-01T09:00Z")}]

    @pytest.mark.parametrize(("start", "end", "hours"), [
        ("09:00", "10:00", [(9, 12_345, 0)]),
        ("09:30", "10:30", [(9, 0, 6_172), (10, 0, 6_173)]),
        ("09:45", "11:30", [(9, 0, 1_763), (10, 0, 7_054), (11, 0, 3_528)]),
    ])
    def test_energy_that_is_spread_over_hours_is_marked(self, chain, start, end, hours):
        db = changed(chain, "placements", f"UPDATE t SET start_time = '2020-01-01 {start}:00Z', "
                                          f"end_time = '2020-01-01 {end}:00Z' WHERE {FIRST_READING}")
        assert db.execute("SELECT hour(hour_time), within_hour_wh, spread_wh FROM hourly_generation "
                          "WHERE year(hour_time) = 2020 ORDER BY 1").fetchall() == hours

    @pytest.mark.parametrize(("size", "totals"), [(0, (1, 0, 0, 0)), (18, (5, 3, 58_011, 0))])
    def test_rows_beyond_the_last_entry_are_left_out(self, chain, size, totals):
        db = changed(chain, "entries", f"DELETE FROM t WHERE entry >= {size}")
        assert db.execute("SELECT accounts, devices, certified_wh, redeemed_kwh FROM totals").fetchone() == totals
        assert not faults(db)

    @pytest.mark.parametrize(("effective", "watts"), [("2018-06-01", 120_000), ("2030-01-01", 100_000)])
    def test_an_earlier_commissioning_replaces_a_revision_and_a_planned_one_waits(self, chain, effective, watts):
        db = changed(chain, "devices", f"UPDATE t SET effective_time = '{effective}' WHERE entry = 11")
        for view in ("devices", "certified_energy"):
            assert db.execute(f"SELECT DISTINCT capacity_watts FROM {view} WHERE device = 1").fetchall() == [(watts,)]

    def test_pyarrow_reads_the_same_rows(self, chain):
        rows = Counter()
        for file in json.loads((chain.tables / "manifest.json").read_text())["files"]:
            rows[file["table"]] += file["rows"]
        for table, count in rows.items():
            read = pyarrow.parquet.read_table(chain.tables / table).to_pylist()
            assert len(read) == count > 0, table
            assert read == chain.query(f"FROM raw_{table}"), table

    def test_the_examples_of_the_manual_work(self, chain):
        page = pathlib.Path(ROOT, "Sources/Manual/Reference/Archive-queries.md").read_text()
        program, held, redeemed, hourly = re.findall(r"```\w+\n(.*?)```", page, re.DOTALL)
        assert "audit_lots" in processes.run([sys.executable, "-c", program], cwd=chain.folder, check=True).stdout
        assert chain.summed(held) == {
            ("ZAF", "rooftop", "industrial"): 16_000, ("ZAF", "irrigationPump", "agriculture"): 2_000}
        assert chain.summed(redeemed) == {("A school", 1, moment("2021-03-01T00:00Z")): 5_000}
        assert chain.query(hourly)[0] == {
            "hour_time": moment("2021-03-01T09:00Z"), "watt_hours": 3_372, "spread_wh": 3_372}
