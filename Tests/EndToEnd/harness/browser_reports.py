"""Report ZIPs, checked by the verification page in Chromium."""

import json
import os
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from playwright.sync_api import Page, sync_playwright

from harness.processes import PATIENCE
from harness.settings import CHROMIUM

FilePath = str | os.PathLike[str]


def choose_file(page: Page, path: FilePath) -> dict[str, Any]:
    """Picks a file in an open page that has its genesis file, and returns the result's JSON."""
    page.evaluate("""() => {
      document.getElementById("proof").value = "";
      document.getElementById("result").removeAttribute("data-outcome");
      document.getElementById("state").className = "";
    }""")
    page.set_input_files("#proof", os.fspath(path))
    page.wait_for_selector("#result[data-outcome], #state.state-failed", state="attached")
    outcome = page.get_attribute("#result", "data-outcome")
    assert outcome, f"no verdict on {path}: {page.inner_text('#state')}"
    result = json.loads(page.text_content("#report") or "")
    assert outcome == ("holds" if result["holds"] else "fails"), path
    return result


def verify_in_browser(
    page_html_path_or_url: FilePath, genesis_path: FilePath, zip_paths: Iterable[FilePath],
) -> list[dict[str, Any]]:
    """Returns `holds`, `verdict`, `failedStep`, `reason` and `report` (report.json, if it holds) of each ZIP."""
    url = os.fspath(page_html_path_or_url)
    if "://" not in url:
        url = Path(url).resolve().as_uri()

    def verify() -> list[dict[str, Any]]:
        with sync_playwright() as driver:
            page = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"]).new_page()
            page.set_default_timeout(1_000 * PATIENCE)
            page.goto(url)
            # The verdicts are those of the files alone.
            page.route("**/v1/**", lambda route: route.abort())
            page.set_input_files("#genesis", os.fspath(genesis_path))
            results = [choose_file(page, path) for path in zip_paths]
        return [{name: one[name] for name in ("holds", "verdict", "failedStep", "reason", "report")} for one in results]

    # Playwright allows one driver in a thread, and the caller may have its own.
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(verify).result()
