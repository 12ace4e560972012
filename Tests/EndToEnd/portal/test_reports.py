"""Claims in the portal: in Chromium from the upload to the report, by token, after a kill and after a loss."""

import datetime
import html
import json
import os
import pathlib
import re
import types
import urllib.request

import playwright.sync_api
import pytest

from harness import processes
from harness.browser_user import invited
from harness.cluster import Network
from harness.portal_client import Client
from harness.processes import poll
from harness.settings import CHROMIUM

DEVICES = """\
externalId,latitude,longitude,countryCode,capacity,commissioningDate,gridInterconnection,offTaker
school,-1.15,36.96,KEN,10,2021-06-14,true,School
old,-0.5,37.0,KEN,2,2009-03-01,true,Commercial
"""
DAYS = [datetime.date(2025, 6, 1) + datetime.timedelta(day) for day in range(61)]
#: Wh in the local hours from 07:00 to 17:00. Only the first and the last fall short of 2 kWh.
SUN = [1_000, 2_100, 3_300, 4_400, 5_200, 5_100, 4_300, 3_400, 2_200, 1_000]
READINGS = "device,start,end,wh\nold,2025-06-01,2025-06-02,3000\n" + "".join(
    f"school,{day}T{hour:02}:00+03:00,{day}T{hour + 1:02}:00+03:00,{energy}\n"
    for day in DAYS for hour, energy in enumerate(SUN, 7)
)
PERIOD = {"from": "2025-06-01", "through": "2025-07-31"}


def consumption(column="kWh", night=0.5):
    """2 kW for twelve hours and 0.5 kW for the others: 30 kWh a day, of which the sun can match 18."""
    return f"site,country,start,{column}\n" + "".join(
        f"<i>Works,KEN,{day}T{hour:02}:00+03:00,{2 if 7 <= hour < 19 else night}\n"
        for day in DAYS for hour in range(24)
    )


@pytest.fixture
def site():
    network = Network(processes.folder("drec reports "), authorities=2, observers=0,
                      trial_because="readings with fixed dates")
    node, folder = network.nodes[0], pathlib.Path(network.directory)
    factors = "country,average_g_per_kwh,solar_margin_g_per_kwh\nKEN,100,400\n"
    for name, text in ("devices", DEVICES), ("readings", READINGS), ("factors", factors):
        (folder / f"{name}.csv").write_text(text)
    node.portal = processes.free_port()
    node.write(portal={"port": node.portal, "factors": f"{folder}/factors.csv"})
    network.start()

    def drec(*arguments):
        return network.drec(*arguments, node=node).stdout

    initiative = ["--key", f"{folder}/keys/initiative.key", "--account", "A1"]
    account = drec("account", "register", "--kind", "developer", "--name", "Acme", "--country", "KEN",
                   "--new-key", f"{folder}/acme.key", *initiative).split()[0]
    signer = ["--key", f"{folder}/acme.key", "--account", account]
    drec("device", "import", f"{folder}/devices.csv", *signer)
    drec("readings", "submit", f"{folder}/readings.csv", *signer)
    drec("project", "publish", "--name", "Ruiru School", "--devices", "D1", "--goals", "4,7", "--people-served", "640",
         "--consent", "yes", *signer)
    yield types.SimpleNamespace(network=network, node=node, folder=folder, drec=drec, signer=signer, other=initiative)
    network.close()


def verified(site, archive):
    return json.loads(site.drec("verify", archive, "--genesis", f"{site.folder}/genesis.json", "--json"))["report"]


def redeemed(site):
    return sum(one["kilowattHours"] for one in site.node.pages("/v1/redemptions"))


def test_a_buyer_gets_from_its_file_to_a_report_despite_a_kill(site):
    with playwright.sync_api.sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        user = invited(site.network, browser, site.node, "acme", site.signer)
        user.menu("Reports")
        user.look("reports")
        user.click("Other period")
        user.fill(**PERIOD)
        user.page.select_option("[name=policy]", "hourly")
        user.attach("readings.csv", READINGS.encode())
        user.click("See the coverage")
        user.awaits("generation, not consumption")
        user.look("question")
        user.attach("use.csv", consumption("Consumption").encode())
        user.click("Plan again", "section.screen")
        user.awaits("unit")
        user.page.select_option("[name=unit]", "kWh")
        user.click("Plan again")
        user.awaits("Redeem 1,830 kWh")
        user.sees("60.0%", "3 kWh of your certificates are from devices that are too old", "daytime load")
        user.look("plan")
        user.click("Redeem 1,830 kWh")
        assert redeemed(site) == 0
        path = re.search(r"/my/reports/\w+", user.page.url)[0]
        # Without the other authority, the step cannot end before the kill.
        site.network.nodes[1].kill()
        user.click("Yes, redeem")
        user.sees("continues if you leave")
        user.page.goto("about:blank")
        site.node.kill()
        site.network.start()
        poll("the portal answers", user.is_served)
        user.awaits("interrupted", path)
        user.click("Continue")
        user.click("Yes, redeem")
        user.awaits("100.0% of its electricity consumption")
        user.sees("60.0%", "<i>Works", "Ruiru School", "4 · 7", "0.183", "0.0732", "0.732")
        assert redeemed(site) == 1_830
        assert "complian" not in user.text().lower()
        user.page.set_viewport_size({"width": 390, "height": 900})
        wrapping = user.page.locator("td.n").evaluate_all(
            "cells => cells.map(cell => getComputedStyle(cell, '::before').whiteSpace)")
        assert set(wrapping) == {"normal"}, "a long label must wrap, or it runs into its number"
        user.look("report")
        folder = os.environ.get("DREC_SCREENSHOTS")
        paper = user.page.pdf(prefer_css_page_size=True, path=folder and f"{folder}/report.pdf")
        assert len(re.findall(rb"/Type /Page\b", paper)) == 2
        with user.page.expect_download() as download:
            user.click("Auditor’s pack")
        assert verified(site, download.value.path())["total"]["hourlyShare"] == 600


class Program:
    """A token's client."""

    def __init__(self, site, signer, login, roles="trading"):
        self.user, self.base = Client(site.node.portal), f"/v1/acting/{signer[3]}/"
        link = site.drec("portal", "invite", login, "--config", site.node.configuration, *signer)
        self.user.join(link.strip(), login)
        self.headers = {"Authorization": f"Bearer {self.user.token(roles=roles)}"}

    def call(self, route, **values):
        """The status and the response. A slow step is followed to its end."""
        method, body = ("POST", json.dumps(values)) if values else ("GET", None)
        status, _, text = self.user.ask(method, self.base + route, headers=self.headers, body=body)
        if status != 202:
            return status, json.loads(text)
        route = "claims/" + json.loads(text)["id"]
        poll("the step ends", lambda: self.call(route)[1]["stage"] != "working")
        return self.call(route)


@pytest.mark.slow
def test_a_token_redeems_once_restates_and_rebuilds_a_lost_claim(site):
    program = Program(site, site.signer, "acme")
    wanted = {"beneficiary": "Acme", "policy": "hourly", "consumption": consumption(), **PERIOD}
    assert program.call("claim-plan", **{**wanted, "policy": "green"})[1]["fields"].keys() == {"policy"}
    first = program.call("claim-plan", **wanted)[1]
    confirmation = {"claim": first["id"], "fingerprint": first["plan"]["fingerprint"]}
    assert program.call("claim-redeem", claim=first["id"], fingerprint="0" * 16)[0] == 409
    for _ in range(2):
        assert program.call("claim-redeem", **confirmation)[1]["stage"] == "reported"
    assert redeemed(site) == 1_830

    stranger, meter = Program(site, site.other, "other"), Program(site, site.signer, "meter", "metering")
    for route in f"claims/{first['id']}", f"claims/{first['id']}/report.json":
        assert [one.call(route)[0] for one in (program, stranger, meter)] == [200, 404, 403]
    assert program.call(f"claims/{first['id']}/record.json")[0] == 404
    assert stranger.user.ask("GET", f"/my/reports/{first['id']}?file=report.zip")[0] == 404

    # As after a restore from a backup that is older than the claim.
    program.user.ask("POST", "/my/reports", {"do": "delete", "claim": first["id"], "sure": "yes"})
    assert not list(site.folder.rglob("claim-*"))
    again = program.call("claim-plan", **wanted)[1]["plan"]
    assert (again["claim"], again["kilowattHours"]) == (first["plan"]["claim"], 0)

    corrected = {**wanted, "consumption": consumption(night=2), "factors": "country,average_g_per_kwh\nKEN,200\n"}
    plan = program.call("claim-plan", **corrected, contribute=3)[1]["plan"]
    search = re.search(r'href="/my/market(\?[^"]+)', program.user.ask("GET", f"/my/reports/{first['id']}")[2])[1]
    assert html.unescape(search) == "?country=KEN&grid=true&since=2010&vintage=2025"
    assert [site.node.ask(f"/v1/market?grid=true&since={year}")["matches"] for year in (2021, 2022)] == [1, 0]
    assert program.call("claim-redeem", **confirmation)[0] == 409
    program.call("claim-redeem", claim=first["id"], fingerprint=plan["fingerprint"])
    url = f"http://127.0.0.1:{site.node.portal}{program.base}claims/{first['id']}/report.zip"
    with urllib.request.urlopen(urllib.request.Request(url, headers=program.headers)) as response:
        (site.folder / "report.zip").write_bytes(response.read())
    report = verified(site, site.folder / "report.zip")
    assert (report["restates"], report["contribution"]) == ([again["claim"]], 3_000)
    assert report["total"] == plan["forecast"]["total"]
    assert (report["total"]["locationBased"], report["eligible"]) == (61 * 48 * 200, 61 * sum(SUN))
    site.drec("device", "suspend", "D1", "--reason", "false-data", *site.other)
    assert "This report is out of date" in program.user.ask("GET", f"/my/reports/{first['id']}")[2]
    assert "D1" in program.call("claim-report", claim=first["id"])[1]["reportWarnings"][0]
    assert "This report is out of date" not in program.user.ask("GET", f"/my/reports/{first['id']}")[2]


@pytest.mark.slow
def test_a_second_file_without_names_is_added_once_however_often_it_is_planned(site):
    program = Program(site, site.signer, "acme")

    def plan(**fields):
        found = program.call("claim-plan", **fields)[1]
        return found, found["plan"]["forecast"]["total"]["consumed"] // 1_000

    def upload(energy, **more):
        table = f"start,end,kWh\n2025-06-01,2025-08-01,{energy}\n"
        return plan(beneficiary="Acme", country="KEN", consumption=table, **PERIOD, **more)

    first, _ = upload(900)
    program.call("claim-redeem", claim=first["id"], fingerprint=first["plan"]["fingerprint"])
    assert program.call("claim-report", claim=first["id"])[1]["stage"] == "reported"
    assert [claim["id"] for claim in program.call("claims")[1]["items"]] == [first["id"]]
    assert program.call(f"claims/{first['id']}/report.json")[1]["total"] == first["plan"]["forecast"]["total"]
    table = "start,end,kWh\n2025-06-01,2025-08-01,50\n"
    status, problem = program.call("claim-plan", beneficiary="Acme", country="KEN", consumption=table, **PERIOD)
    assert (status, "Send the field device" in problem["detail"]) == (422, True)
    for country in "KEN", "UGA", "KEN":
        assert plan(claim=first["id"], add="yes", country=country)[1] == 950
    assert upload(7, add="yes")[1] == 957
    assert plan(claim=first["id"], country="UGA")[1] == 957
    for name, zone, offset in ("timeZone", "Asia/Kolkata", 19_800), ("time-zone", "Asia/Tokyo", 32_400):
        forecast = plan(claim=first["id"], **{name: zone})[0]["plan"]["forecast"]
        assert offset in [market["offset"] for market in forecast["markets"]]
    # The response has its own declaration of the report's members, which must leave none out.
    assert forecast == json.loads(next(site.folder.rglob("claim-*plan.json")).read_text())["forecast"]
    assert program.call("claim-plan", claim=first["id"], removeSite="Nowhere")[0] == 422
    without, consumed = plan(claim=first["id"], removeSite="Site")
    assert (without["plan"]["droppedSites"], consumed, plan(claim=first["id"])[1]) == (["Site"], 57, 57)
