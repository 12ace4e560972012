"""Runs the Swift tests of a tier for Tests/run: swift_tests.py quick|ci|all [arguments of Swift Testing]

Each target gets a process of its own. In one process the tests that mostly wait would get their turn only after all
that compute, and then leave the cores idle.
"""

import collections
import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
BUILD = HERE.parents[1] / ".build"
LOGS = BUILD / "swift-tests"
PROGRAM = [BUILD / "debug/drecPackageTests.xctest", "--testing-library", "swift-testing"]
TIERS = ("quick", "ci", "all")
#: These take longest, so they start first.
LONGEST = ("WorldTests", "SimulatorTests", "NodeRuntimeTests", "NodeAPITests", "VerifierTests")
REPORTED = re.compile(r"^(✘|➜|↳(?! Testing Library| Target Platform))|Fatal error|error:|Crash:|Test run with")


def first_tiers(listing, tests):
    """Maps each test to the first tier that runs it. A later line of the listing overrides an earlier one."""
    tiers = dict.fromkeys(tests, TIERS[0])
    for line in listing.splitlines():
        if not line or line.startswith("#"):
            continue
        tier, _, prefix = line.partition(" ")
        named = [test for test in tests if test.startswith(prefix)]
        if tier not in TIERS or not prefix or not named:
            sys.exit(f"Tests/Tiers/swift-tests.txt names no tier or no test in this line: {line}")
        tiers.update(dict.fromkeys(named, tier))
    return tiers


def group_of(test):
    """The world's suites run their tests one by one, so each suite gets a process."""
    return test.partition("/" if test.startswith("WorldTests.") else ".")[0]


def has_passed(output, count):
    """Whether exactly the chosen tests ran. Only tests of data that others own may be skipped."""
    skips = [line for line in output.splitlines() if line.startswith("➜") and "DREC_DATA is not set" not in line]
    return not skips and re.search(rf"(?m)^✔ Test run with {count} tests? ", output) is not None


def run_group(group, chosen, left_out, arguments):
    log = LOGS / f"{group}.log"
    command = [*PROGRAM, "--filter", rf"^{re.escape(group)}[./]", "--xunit-output", LOGS / f"{group}.xml", *arguments]
    if left_out:
        command += ["--skip", f"^({'|'.join(map(re.escape, left_out))})"]
    with log.open("w") as file:
        status = subprocess.run(command, stdout=file, stderr=file, check=False).returncode
    output = log.read_text(encoding="utf-8", errors="replace")
    lines = [f"{line[:400]} ({group})\n" for line in output.splitlines() if REPORTED.search(line)]
    print("".join(lines[-100:]), end="", flush=True)
    return status == 0 and has_passed(output, len(chosen))


def main(tier, *arguments):
    tests = subprocess.check_output([*PROGRAM, "--list-tests"], encoding="utf-8").splitlines()
    chosen = collections.defaultdict(list)
    left_out = collections.defaultdict(list)
    for test, first in first_tiers((HERE / "swift-tests.txt").read_text(encoding="utf-8"), tests).items():
        groups = chosen if TIERS.index(first) <= TIERS.index(tier) else left_out
        groups[group_of(test)].append(test)
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir()
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0)) + 2) as pool:
        runs = {group: pool.submit(run_group, group, chosen[group], left_out[group], arguments)
                for group in sorted(chosen, key=lambda group: not group.startswith(LONGEST))}
    failed = [f".build/swift-tests/{group}.log" for group, run in runs.items() if not run.result()]
    if failed:
        sys.exit(f"Swift tests failed or were skipped: see {' '.join(failed)}")
    print(f"{sum(map(len, chosen.values()))} Swift tests passed, of {len(tests)} in all tiers.")


if __name__ == "__main__":
    main(*sys.argv[1:])
