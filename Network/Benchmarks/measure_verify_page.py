"""Measures how long the verification page takes to check a proof. A benchmark, so it runs only by name:

    PYTHONPATH=Tests/EndToEnd/portal .build/python/bin/python -m pytest -c Tests/pytest.ini -s \
        Network/Benchmarks/measure_verify_page.py
"""

import json
import os

import test_verify_page

from harness.settings import CHROMIUM


def test_measure():
    """Milliseconds for a file of three transactions: in new browsers, in new windows of one that
    runs, and again in the same windows."""
    test_verify_page.VerificationPageTests.setUpClass()
    try:
        test = test_verify_page.VerificationPageTests("test_a_sentence_comes_first")
        raw = test.raw("DREC101-2022-1..3")
        taken = {"new browser": [], "new window": [], "again": []}

        def once(kind, name):
            assert test.choose(raw, name=name)["holds"]
            taken[kind].append(float(test.page.get_attribute("#result", "data-milliseconds")))

        for number in range(20):
            if number:
                test.browser.close()
                type(test).browser = test.driver.chromium.launch(
                    executable_path=CHROMIUM, args=["--no-sandbox"])
            for window in range(2):
                test.setUp()
                once("new window" if window else "new browser", "first.json")
                for run in range(3):
                    once("again", f"{run}.json")
                test.doCleanups()
        count = len(json.loads(raw)["entries"])
        print(f"{len(raw)} bytes, {count} entries, Chromium {test.browser.version}, "
              f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}")
        for name, times in taken.items():
            times.sort()
            print(f"{name}: median {times[len(times) // 2]} ms, 95 % below "
                  f"{times[int(len(times) * .95)]} ms, worst {times[-1]} ms, of {len(times)}")
    finally:
        test_verify_page.VerificationPageTests.tearDownClass()
