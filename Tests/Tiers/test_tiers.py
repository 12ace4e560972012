"""No test drops out of its tier unnoticed, and CI has a test from every file or of its feature."""

import sys

import pytest
import swift_tests

from harness import processes
from harness.settings import ROOT

TESTS = ["A.One/a()", "A.One/b(_:)", "A.Two/`a long name`()"]
#: Files whose tests are all slow, each with a file in CI that tests the same feature.
COVERED_BY = {
    "network/test_authorities": "network/test_ballots",
    "network/test_log_clients": "network/test_log_checkpoint",
    "network/test_openapi_conformance": "network/test_openapi_client",
    "network/test_rotation": "network/test_ballots",
    "network/test_shared_control": "network/test_ballots",
    "network/test_snapshot_answers": "network/test_snapshots",
    "packaging/test_package_contents": "packaging/test_service_files",
    "portal/test_event_source": "network/test_events",
    "portal/test_market": "cli/test_attested_commands",
    "portal/test_member_loss": "network/test_documents",
    "portal/test_next_steps": "portal/test_portal",
    "portal/test_recall_walk": "portal/test_bad_news",
    "portal/test_reservations": "portal/test_promises",
    "portal/test_review_walk": "portal/test_reviews",
    "portal/test_sale_walk": "portal/test_sale_kills",
    "portal/test_screen_walk": "cli/test_inspections",
    "portal/test_source_kills": "portal/test_sources",
    "portal/test_stalled": "network/test_node_status",
}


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


def test_ci_has_a_test_from_every_file_or_from_one_that_covers_it():
    # Installing the package in a new Debian system has no short form.
    slow, in_ci = files_with("slow and not root"), files_with("not slow and not large")
    assert slow - in_ci == {f"EndToEnd/{name}.py" for name in COVERED_BY}
    assert {f"EndToEnd/{name}.py" for name in COVERED_BY.values()} <= in_ci
