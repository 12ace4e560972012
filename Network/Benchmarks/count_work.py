#!/usr/bin/env python3
"""Counts what one row of each job of `drec bench fleet` costs a node, as the mean of the four.

    Network/Benchmarks/count_work.py .build/release/drec --history 0 --delay 0 --jobs daily --days 2

The options go to the benchmark. Counting slows the nodes down, so no rates are shown. Needs a C compiler.
"""

import argparse
import os
import pathlib
import struct
import subprocess
import tempfile

NODES = 4
# In the order of count_work.c, each with the amount that counts as one.
UNITS = {"look-ups": 1, "leaves": 1, "buckets": 1, "hashes": 1, "statements": 1, "pages": 4096, "allocations": 1}
COUNTERS = struct.Struct(f"{len(UNITS)}Q")


def count(command: list[str], devices: int, folder: pathlib.Path) -> int:
    library = folder / "count_work.so"
    source = pathlib.Path(__file__).with_suffix(".c")
    subprocess.run(["cc", "-O2", "-shared", "-fPIC", "-o", library, source, "-lsqlite3"], check=True)
    counters = folder / "counters"
    counters.write_bytes(bytes(COUNTERS.size))
    before = COUNTERS.unpack(counters.read_bytes())
    environment = {**os.environ, "LD_PRELOAD": str(library), "WORK_COUNTERS": str(counters)}
    print("".join(f"{name:>12}" for name in UNITS), "  for each device")
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as benchmark:
        for line in benchmark.stdout or []:
            now = COUNTERS.unpack(counters.read_bytes())
            if " L  " in line:
                amounts = ((new - old) / unit for new, old, unit in zip(now, before, UNITS.values(), strict=True))
                cells = "".join(f"{amount / devices / NODES:12.2f}" for amount in amounts)
                print(cells, " ", line.partition("   ")[0], flush=True)
            before = now
    return benchmark.returncode


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0], allow_abbrev=False)
    parser.add_argument("drec", help="the program, release build")
    parser.add_argument("--devices", type=int, default=100_000)
    arguments, options = parser.parse_known_args()
    command = [arguments.drec, "bench", "fleet", "--devices", str(arguments.devices), *options]
    with tempfile.TemporaryDirectory(prefix="drec-counts-") as folder:
        return count(command, arguments.devices, pathlib.Path(folder))


if __name__ == "__main__":
    raise SystemExit(main())
