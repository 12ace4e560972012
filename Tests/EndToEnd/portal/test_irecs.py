"""From three facilities to redeemed I-RECs in Chromium, and what can go wrong on the way."""

import concurrent.futures
import datetime
import re
import types
import zipfile

import playwright.sync_api
import pytest
from harness.browser_user import User
from harness.consortium import Consortium, number_in
from harness.irec_journey import IRECJourney, days_to_february
from harness.portal_client import PASSWORD
from harness.settings import CHROMIUM, ROOT

pytestmark = pytest.mark.heavy
KINDS = {
    "owner": "developer",
    "acme": "buyer",
    "beta": "buyer",
    "auditor": "auditor",
    "metering": "metering-operator",
    "registrar": "registry",
}
BUTTONS = {"transfer": "I have transferred them", "confirm": "They are in our trade account"}


def found():
    network = Consortium(["first"], with_observers=["first"])
    network.start()
    network.pass_days(days_to_february(network.today + datetime.timedelta(10)))
    people = {}
    for name, kind in KINDS.items():
        key = network.folder / f"{name}.key"
        done = network.first.sign(f"account register --kind {kind} --name {name.title()} --country KEN --new-key {key}")
        people[name] = f" --key {key} --account {done.stdout.split()[0]}"
    network.first.sign(f"programme set '{ROOT}/Genesis/programmes.csv' --registrar {people['registrar'].split()[-1]}")
    for name in "auditor", "metering":
        network.first.sign(f"attestor allow {people[name].split()[-1]}")
    network.pass_days(10)
    network.catch_up(network.first.observer)
    return network, people


class PortalJourney(IRECJourney):
    def __init__(self, browser):
        super().__init__(*found())
        self.browser = browser
        self.users = {}
        self.seen = set()

    def visit(self, who, path):
        if who not in self.users:
            user = self.users[who] = User(self.browser, types.SimpleNamespace(portal=self.network.first.portal_port))
            link = self.run(who, f"portal invite {who} --config node/node.json").stdout.strip()
            user.visit(link[link.index("/my") :])
            user.fill(login=who, password=PASSWORD)
            user.page.click("main .primary")
        self.users[who].visit(path)
        return self.users[who]

    def look(self, user, name):
        if name not in self.seen:
            user.look(f"irec-{name}")
        self.seen.add(name)

    def open_facility(self, name, devices, is_attested):
        user = self.visit("owner", "/my/facilities")
        user.fill(facility=name, devices=devices, tradeAccount="T-77")
        for answer in user.page.locator("main select").filter(visible=True).all():
            answer.select_option("yes")
        if is_attested:
            user.click("Attestors check each reading")
            user.fill(**{"from": f"{self.year}-10-01"})
        user.click("Save the facility")
        assert name in user.page.inner_text("main table"), user.text()
        self.look(user, "facilities")

    def order_irecs(self):
        user = self.visit("acme", f"/my/market?vintage={self.year}&irec=yes")
        card = f"form:has([name=add][value='{self.plants}'])"
        user.awaits("Plants")
        user.page.fill(f"{card} [name=amount]", "6")
        user.click("Add to basket", card)
        self.look(user, "market")
        user.click("Request to buy")
        user.fill(billing="Acme", tradeAccount="T-ACME")
        self.look(user, "basket")
        user.click("Send the request")
        user.sees("180.00")
        return re.search(r"/sales/(\d+)", user.page.url)[1]

    def request(self, who):
        if who == "owner":
            user = self.visit(who, f"/my/sales/{self.sale}")
            self.look(user, "request")
            user.click("Request them")
        for _ in range(2):
            self.visit(who, "/my/official").click("Request them")

    def report(self, who, step, certificates):
        user = self.visit(who, "/my")
        self.look(user, "overview")
        user.click("View the steps")
        self.look(user, step)
        if step == "apply":
            with user.page.expect_download() as download:
                user.click("Download the files")
            assert b"T-77" in zipfile.ZipFile(download.value.path()).read("issue.json")
        if step not in BUTTONS:
            user.attach("answer.pdf", b"%PDF-1.7 answer")
        user.click(BUTTONS.get(step, "Send it to the registrar"))

    def decide(self, link, button, **values):
        user = self.visit("registrar", "/my/registry")
        user.click(link)
        user.sees("answer.pdf")
        user.fill(day=str(self.network.today), **values)
        self.look(user, "registrar")
        user.click(button)

    def record(self, certificates):
        self.decide("Record the answer", "Record the issuance", first=str(self.next_number))

    def retire(self, certificates):
        self.decide("Record the retirement", "Record the retirement", id="R-77")

    def accept(self, sale):
        user = self.visit("owner", f"/my/sales/{sale}")
        user.fill(address="Kisumu", bank="KCB", invoiceNumber=f"I{sale}")
        user.click("Accept and send the invoice")
        self.look(self.visit("acme", f"/my/sales/{sale}"), "sale")


@pytest.mark.slow
@pytest.mark.skipif(not CHROMIUM, reason="needs Chromium")
def test_the_journey_in_the_browser():
    with playwright.sync_api.sync_playwright() as driver:
        journey = PortalJourney(driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"]))
        journey.play()
        redemption = journey.node.get("/v1/redemptions")["items"][0]["entry"]
        statement = journey.users["beta"]
        statement.page.goto(f"http://127.0.0.1:{journey.node.port}/redemptions/{redemption}")
        statement.sees("R-77")
        statement.look("irec-statement")
        statement.page.goto(statement.page.url + "/history")
        statement.sees("HOMES", "R-77")


@pytest.mark.slow
def test_refusals_suspensions_and_cancellations():
    story = IRECJourney(*found())
    story.the_owner_sets_up()
    story.beta_orders_future_energy()
    story.the_devices_report()
    run = story.run
    place = "--capacity-kw 5 --commissioned 2023-01-01 --latitude 0.3 --longitude 32.6"
    run("owner", f"device register --external-id abroad --country UGA {place}")
    facility = "pool open --programme 1 --country KEN --facility SCHOOL --devices"
    assert "D503" in story.refused("owner", f"{facility} D503 --facility NEW --trade-account T-NEW")
    assert "D503" in story.refused("owner", f"{facility} D1,D503")
    assert "D1" in story.refused("acme", f"{facility} D1")
    before = story.node.get("/v1/transactions?limit=1")
    story.open_facility("SCHOOL", "D1", False)
    assert story.node.get("/v1/transactions?limit=1") == before

    # The registry refuses Beta's requests. They are not invoiced while Beta can request again.
    story.request("beta")
    for certificates in story.tasks("owner", "apply"):
        run("registrar", f"registry refuse {certificates}")
    assert story.holdings("beta") == {"active": 3_000}
    invoice = "sale invoice {0} --invoice-number F{0} --address Kisumu --bank KCB"
    story.refused("owner", invoice.format(story.forward[0]))

    story.request("owner")
    story.finish("owner", "apply")
    school, other = story.tasks("registrar", "record")[:2]
    story.record(school)
    twice = f"registry record {other} --number 502 --issued {story.network.today} --document answer.pdf"
    assert "733" in story.refused("registrar", twice)
    story.next_number = 601
    story.finish("registrar", "record")

    sale = story.order_irecs()
    story.accept(sale)
    run("acme", f"sale cancel {sale}")
    assert story.holdings("owner")["registryLocked"] == 9_000
    sale = story.order_irecs()
    story.accept(sale)
    run("registrar", f"registry cancel {school} --document answer.pdf --yes")
    assert story.holdings("owner") == {"registryLocked": 5_000, "active": 5_880}
    story.refused("owner", f"sale deliver {sale}")

    line = f"sale request --project {story.plants} --vintage {story.year + 1} --irec yes --quantity 1MWh --billing A"
    sales = [number_in(run("acme", f"{line} --order-number {order}")) for order in "AB"]
    for sale in sales:
        story.accept(sale)
    run("owner", f"sale receipt {sales[0]}")
    run("owner", f"sale deliver {sales[0]}")
    assert story.tasks("owner", "transfer")
    run("owner", f"sale credit {sales[0]} --invoice-number C1")
    assert str(sales[0]) in story.refused("owner", f"registry done {story.tasks('owner', 'transfer')[0]}")
    story.network.first.sign("device suspend D1 --reason false-data")
    story.network.catch_up(story.node)
    assert not story.tasks("owner", "transfer")
    story.refused("owner", f"sale deliver {sales[1]}")

    story.network.pass_days(50)
    for sale in story.forward:
        run("owner", invoice.format(sale))
    shown = "".join(run("beta", f"sale show {sale}").stdout for sale in story.forward)
    assert sorted(re.findall(r"(?m)^balance: (.*)", shown)) == ["20.00", "40.00"]


def test_energy_can_wait_and_colleagues_cannot_share_an_invoice_number():
    story = IRECJourney(*found())
    run = story.run
    place = "--capacity-kw 20 --commissioned 2023-01-01 --latitude -1.3 --longitude 36.8"
    run("owner", f"device register --external-id roof --country KEN {place}")
    for month, option in (3, ""), (4, "--declared"), (5, "--wait"):
        start = f"{story.year}-0{month}"
        (story.node.home / "roof.csv").write_text(f"device,start,end,wh\nroof,{start}-01,{start}-05,200000\n")
        for mode in "--dry-run", "--quiet":
            done = run("owner", f"readings submit roof.csv {mode} {option}")
            assert ("have no approval" in done.stdout + done.stderr) == (month == 4)
    assert story.holdings("owner") == {"active": 200}
    assert story.node.get("/v1/devices/D1")["waitingWattHours"] == 400_000

    order = f"sale request --seller {story.account('owner')} --quantity 50 --price 20 --currency EUR --billing Acme"
    sales = [number_in(run("acme", order)) for _ in range(4)]
    for sale in sales:
        story.accept(sale)
    with concurrent.futures.ThreadPoolExecutor() as colleagues:
        results = colleagues.map(lambda sale: run("owner", f"sale credit {sale} --invoice-number C-1", None), sales)
    assert [done.returncode for done in results].count(0) == 1
