"""No test drops out of its tier unnoticed, and CI has a test from every file."""

import sys

import pytest
import swift_tests

from harness import processes
from harness.settings import ROOT

TESTS = ["A.One/a()", "A.One/b(_:)", "A.Two/`a long name`()"]


def test_a_later_line_overrides_an_earlier_one_and_other_tests_are_quick():
    tiers = swift_tests.first_tiers("# A comment\n\nci A.One/\nall A.One/b(_:)\n", TESTS)
    assert list(tiers.values()) == ["ci", "all", "quick"]


@pytest.mark.parametrize("line", ["ci A.One/renamed()", "full A.One/a()", "all"])
def test_a_stale_or_mistyped_line_stops_the_run(line):
    with pytest.raises(SystemExit) as stopped:
        swift_tests.first_tiers(line, TESTS)
    assert stopped.value.code.endswith(line)


@pytest.mark.parametrize("output, passes", [
    ("✔ Test run with 2 tests in 1 suite", True),
    ("✔ Test run with 1 test in 1 suite", False),
    ("✘ Test run with 2 tests in 1 suite", False),
    ("➜ Test a() skipped.\n✔ Test run with 2 tests in 1 suite", False),
    ("➜ Test a() skipped: DREC_DATA is not set\n✔ Test run with 2 tests in 1 suite", True),
])
def test_a_group_passes_only_if_all_its_tests_ran(output, passes):
    assert swift_tests.has_passed(output, 2) == passes


def files_with(markers):
    listing = processes.run([sys.executable, "-m", "pytest", "Tests", "--collect-only", "-q", "-m", markers],
                            cwd=ROOT, check=True).stdout
    return {line.partition("::")[0] for line in listing.splitlines() if "::" in line}


def test_ci_has_a_test_from_every_file_that_is_not_only_about_size():
    # Installing the package in a new Debian system has no short form.
    slow = files_with("slow and not root")
    assert slow
    assert slow - files_with("not slow and not large") == set()
