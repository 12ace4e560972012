"""Times the views in DuckDB on one invented series, with a lot for every 100 placements and a freeze for every 1,000.

    PYTHONPATH=Tests/EndToEnd .build/python/bin/python Network/Benchmarks/measure_archive_queries.py FOLDER 10000000

The tables stay in FOLDER, for Network/spark.
"""

import pathlib
import sys
import time

import duckdb

from harness.archived_chain import connect

SERIES = "project: 101, vintage: 2024"
WINDOW = ("device: i % 1000, row_index: i % 1000, start_time: to_timestamp(1704067200 + i // 1000 * 3600), "
          "end_time: start_time + INTERVAL 1 HOUR")


def tables(count):
    entries = count // 1000
    return {
        "entries": f"entry: i, time: now() FROM range({entries + 1}) t(i)",
        "events": "entry: 0, kind: '', data: '' LIMIT 0",
        "withdrawals": "entry: 0, target_entry: 0, row_index: 0, cause: '' LIMIT 0",
        "accounts": "entry: 0, account: 1, status: 'active', kind: '', legal_name: '', country: '', sponsor: 1",
        "projects": "entry: 0, project: 101",
        "redemptions": "entry: 0, beneficiary: '', location: '', purpose: '', start_time: now(), end_time: now()",
        "devices": "entry: 0, device: i, owner: 1, status: 'active', effective_time: to_timestamp(0), kind: 'rooftop', "
                   "meter_hash: sha256(i::TEXT), country: 'KEN', capacity_watts: 1000, commissioned_time: now(), "
                   "grid: '', off_taker: '', source: '', latitude_e2: 0, longitude_e2: 0, predecessor: 0 "
                   "FROM range(1000) t(i)",
        "reads": f"entry: i // 1000, {WINDOW}, kind: 'delta', value: 130 FROM range({count}) t(i)",
        "placements": f"entry: i // 1000, read_entry: entry, {WINDOW}, {SERIES}, offset_wh: 130 * i, watt_hours: 130 "
                      f"FROM range({count}) t(i)",
        "axis_changes": f"entry: i + later, change, {SERIES}, offset_wh: 130000 * i, watt_hours FROM range({entries}) "
                        "t(i), (VALUES (0, 'issued', 130000), (1, 'frozen', 130)) v(later, change, watt_hours)",
        "lot_changes": f"entry: i // 10, change: 'created', {SERIES}, first_serial: 13 * i + 1, "
                       "last_serial: 13 * i + 13, "
                       f"owner: i % 7, status: 'active', acquired_entry: entry, reason: '' FROM range({entries}0) t(i)",
    }


def main(folder, count):
    for name, columns in tables(count).items():
        (folder / name).mkdir(parents=True)
        duckdb.sql(f"SELECT {columns}").write_parquet(str(folder / name / "0.parquet"))
    (folder / "manifest.json").write_text("{}")
    db = connect(folder)
    for text in ("certified_wh FROM totals", "sum(watt_hours) FROM held_energy",
                 "sum(watt_hours) FROM hourly_generation", "sum(faults) FROM audit"):
        start = time.process_time()
        result = db.execute(f"SELECT {text}").fetchone()[0]
        print(f"{text}: {result} in {time.process_time() - start:.1f} s of CPU", flush=True)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1], "tables"), int(sys.argv[2]))
