"""Slow pages, forms and token calls continue in the background. `wait=0` makes every request count as slow."""

import json
import os
import re
import signal
import sys

import pytest

from harness import processes
from harness.daily_readings import reads
from harness.portal_browser import PortalWalk
from harness.portal_client import PASSWORD, Client
from harness.processes import PATIENCE
from harness.settings import DREC, ROOT, WAITING

AT_ONCE = {"Prefer": "respond-async, wait=0"}


class LongRequests(PortalWalk):
    def owner(self, login):
        account, signer = self.register("developer")
        self.drec("device", "import", self.write(
            "devices.csv", f"name,country,lat,lon,kW,since\nhome,KEN,-1,36.8,5,2021-01-{account[1:]:0>2}\n"), *signer)
        table = "".join(["device,start,end,wh\n", *reads("home", range(3), 10_000)])
        self.drec("readings", "submit", self.write("reads.csv", table), *signer)
        return account, self.member(login, signer)

    def start(self, user, method, path, values=None):
        status, _, page = user.ask(method, path, values, AT_ONCE)
        self.assertEqual((status, "<progress" in page), (202, True))
        return re.search(r'content="0; url=(/my/progress/\w+)"', page)[1]

    def test_a_page_is_shown_once_at_its_own_url_and_only_to_its_user(self):
        _, user = self.owner("ann")
        user.cookies["lang"] = "fr"
        progress = self.start(user, "GET", "/my/devices?q=home")
        self.assertEqual(self.member("stranger", self.buyer).ask("GET", progress)[0], 404)
        self.assertRegex(Client(self.port).ask("GET", progress)[1], "^/my/login")
        result = user.ask("GET", progress, headers=WAITING)[1]
        self.assertRegex(result, r"^/my/devices\?q=home&result=\w+$")

        def content(answer):
            """Each rendering of a form has a number of its own."""
            main = answer[2].partition("<h1>")[2].partition("</main>")[0]
            return re.sub(r'name="number" value="\w+"', "", main)

        self.assertEqual(content(user.ask("GET", result, headers=AT_ONCE)),
                         content(user.ask("GET", "/my/devices?q=home")))
        again = user.ask("GET", self.start(user, "GET", result), headers=WAITING)[1]
        self.assertRegex(again, r"^/my/devices\?q=home&result=\w+$")

    def test_a_form_keeps_its_result_or_its_problem_until_a_restart(self):
        _, user = self.owner("ben")
        transfer = {"deed": "transfer", "to": "A3", "amount": "2", "number": "ab" * 16}
        progress = self.start(user, "POST", "/my/certificates/sign", transfer)
        (receipt,) = {user.ask("GET", progress, headers=WAITING)[1] for _ in range(2)}
        self.assertRegex(receipt, "^/my/receipts/")
        refused = self.start(user, "POST", "/my/certificates/sign", {**transfer, "amount": "x", "number": "cd" * 16})
        self.assertEqual(user.ask("GET", refused, headers=WAITING)[0], 422)
        self.network.kill()
        self.network.start()
        self.assertIn("before you send it again", user.ask("GET", progress)[2])
        self.assertEqual(user.ask("POST", "/my/certificates/sign", transfer)[1], receipt)

    def test_a_stopping_node_lets_a_form_end(self):
        account, user = self.owner("eve")
        transfer = {"deed": "transfer", "to": "A3", "amount": "2", "number": "ef" * 16}
        self.start(user, "POST", "/my/certificates/sign", transfer)
        self.assertEqual(self.network.kill(signal.SIGTERM), 0)
        self.network.start()
        lots = json.loads(user.ask("GET", f"/v1/lots?owner={account}")[2])["items"]
        self.assertEqual(sum(lot["kilowattHours"] for lot in lots), 28)

    def test_a_public_page_shows_its_progress_only_in_a_browser_window(self):
        reader = Client(self.port)
        window = {"Sec-Fetch-Dest": "document"}
        direct = reader.ask("GET", "/accounts/A1", headers={"Accept": "text/html", **AT_ONCE})
        self.assertEqual(direct[0], 200)
        self.assertEqual(reader.ask("GET", "/accounts/A1", headers=window | AT_ONCE)[0], 202)
        self.assertEqual((reader.headers["Refresh"], reader.headers["Cache-Control"]), ("1", "no-store"))
        self.assertEqual(reader.ask("GET", "/accounts/A999", headers=window | WAITING)[0], 404)
        self.assertEqual(reader.ask("GET", "/accounts/A1", headers=window | WAITING), direct)

    def test_a_token_polls_only_if_it_asks_to(self):
        account, user = self.owner("cleo")
        token, other = user.token(), user.token("other")

        def call(path, headers, amount=None, key=token):
            body = amount and json.dumps({"to": "A3", "kilowattHours": amount})
            return Client(self.port).ask("POST" if body else "GET", path, body=body, headers={
                "Authorization": f"Bearer {key}", "Content-Type": "application/json", **headers})

        path = f"/v1/acting/{account}/transfers"
        self.assertEqual(call(path, {"Prefer": "wait=0"}, 1)[0], 200)
        status, url, text = call(path, AT_ONCE, 1)
        self.assertEqual((status, json.loads(text)["request"]), (202, url))
        self.assertEqual(call(url, WAITING, key=other)[0], 404)
        self.assertIn("entry", json.loads(call(url, WAITING)[2]))
        self.assertEqual(call(call(path, AT_ONCE, 1_000)[1], WAITING), call(path, {}, 1_000))

    def test_a_browser_without_scripts_reaches_pages_and_files_by_itself(self):
        self.owner("dan")
        page = self.enterContext(self.browser.new_page(
            java_script_enabled=False, extra_http_headers={"Prefer": "wait=0"}))
        page.set_default_timeout(1_000 * PATIENCE)
        page.goto(f"{self.home}/my/devices")
        self.fill(page, login="dan", password=PASSWORD)
        page.press("[name=password]", "Enter")
        page.wait_for_url(re.compile(r"/my/devices\?result="))
        with page.expect_download() as download:
            page.click("a[href^='/my/devices.csv']")
        self.assertIn(",30000", download.value.path().read_text())
        self.assertEqual(page.inner_text("h1"), "Your file is ready")
        self.assertEqual(page.goto(f"{self.home}/devices").status, 202)
        page.wait_for_selector("a[href='/devices/D1']")


@pytest.mark.slow
@pytest.mark.heavy
def test_the_benchmark_walks_every_route():
    script = os.path.join(ROOT, "Network", "Benchmarks", "bench_fleet_pages.py")
    processes.run([sys.executable, script, "--drec", DREC, "--devices", "100", "--limit", "inf"],
                  timeout=3 * PATIENCE, check=True)
