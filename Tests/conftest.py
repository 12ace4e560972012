"""Decides which tests run, which of them run side by side, and which may be skipped."""

import os
import subprocess

import pytest

# Failed assertions then show their values in the shared stories too.
pytest.register_assert_rewrite("harness.pilot", "harness.aggregator_journey", "harness.irec_journey")

SLOW_FOLDERS = ("packaging", "portal")


def pytest_addoption(parser):
    parser.addoption(
        "--strict-skips", action="store_true",
        help="fail a skipped test, unless it lacks root's privileges or DREC_DATA")


def deselect(config, items, marker):
    config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker(marker)])
    items[:] = [item for item in items if not item.get_closest_marker(marker)]


@pytest.hookimpl(tryfirst=True)  # before xdist reads the groups
def pytest_collection_modifyitems(config, items):
    if not os.environ.get("DREC_OLDER"):
        deselect(config, items, "upgrade")
    if not os.environ.get("DREC_PROMISES"):
        deselect(config, items, "promises")
    # The longest groups start first, so that no core is idle at the end.
    items.sort(key=lambda item: (not item.get_closest_marker("heavy"), item.path.parent.name not in SLOW_FOLDERS))
    for item in items:
        # The tests of a class share a network, so they stay in one worker and keep their order.
        scope = item.cls.__name__ if item.cls else ""
        item.add_marker(pytest.mark.xdist_group(f"{item.path.stem}-{scope}"))


def is_privileged():
    """False for users other than root, and for root in an ordinary container."""
    return subprocess.run(["unshare", "--mount", "true"], capture_output=True).returncode == 0


def is_expected_skip(item, reason):
    return "DREC_DATA is not set" in reason or bool(item.get_closest_marker("root")) and not is_privileged()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.skipped and item.config.getoption("strict_skips") and not hasattr(report, "wasxfail"):
        reason = report.longrepr[2]
        if not is_expected_skip(item, reason):
            report.outcome, report.longrepr = "failed", f"Unexpected skip. {reason}"
    return report


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    report = yield
    if report.skipped and collector.config.getoption("strict_skips"):
        report.outcome, report.longrepr = "failed", f"Unexpected skip. {report.longrepr[2]}"
    return report
