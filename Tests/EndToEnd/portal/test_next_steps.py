"""New users of a production network follow their overviews, and accept every default."""

import datetime
import re
import types

import playwright.sync_api
import pytest
from harness.browser_user import User
from harness.consortium import Consortium
from harness.portal_client import PASSWORD
from harness.settings import CHROMIUM

pytestmark = pytest.mark.heavy
PLANTS = {"Harbour School": 46, "Fish Market": 60, "Workshop West": 65}
DAYS = 20
RECORDED = sum(PLANTS.values()) * 3 * DAYS


@pytest.fixture
def network():
    network = Consortium(["first"], with_observers=["first"])
    network.first.observer.environment_file.write_text("DREC_NODE_PORTAL_SPONSOR=A1\n")
    network.start()
    return network


@pytest.fixture
def browser():
    with playwright.sync_api.sync_playwright() as driver:
        yield driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])


class NewUser(User):
    """Counts only links and buttons."""

    def __init__(self, browser, network):
        super().__init__(browser, types.SimpleNamespace(portal=network.first.portal_port))

    def choose(self, field, name, content):
        file = {"name": name, "mimeType": "application/octet-stream", "buffer": content}
        self.page.locator(f"main [type=file][name={field}]").first.set_input_files(file)

    def press(self, within="main"):
        self.page.locator(within).locator(".primary").filter(visible=True).first.click()
        self.page.wait_for_load_state()
        self.clicks += 1

    def take_next_step(self):
        if not self.page.locator("#next").count():
            self.menu("Overview")
        self.press("#next")

    def figures(self):
        texts = self.page.locator(".stats").first.locator(".number").all_inner_texts()
        return [int(re.sub(r"\D", "", text) or 0) for text in texts]

    def look_in_each_language(self, name):
        address = self.page.url.partition("?")[0]
        for language in "es", "fr", "en":
            self.page.goto(f"{address}?lang={language}")
            self.look(f"{name}-{language}")


def joined(browser, network, kind):
    signs = network.first.signs
    if kind != "member":
        key = network.folder / f"{kind}.key"
        done = network.first.sign(f"account register --kind {kind} --name Keel-{kind} --country IDN --new-key {key}")
        signs = f" --key {key} --account {done.stdout.split()[0]}"
    network.catch_up(network.first.observer)
    link = network.first.observer.drec(f"portal invite {kind} --config node/node.json" + signs).stdout
    user = NewUser(browser, network)
    user.visit(link[link.index("/my/") :].strip())
    user.fill(login=kind, password=PASSWORD)
    user.press()
    user.look(f"new-{kind}")
    return user


def apply(owner, member):
    owner.visit("/my/login")
    owner.click("Open an account")
    owner.fill(legalName="Tern Bay Solar", country="Indonesia", registration="7", address="Quay 1", contact="555")
    owner.fill(login="tern", name="Mei", password=PASSWORD)
    owner.page.get_by_text("I accept these terms").click()
    owner.click("Apply for an account")
    member.visit("/my")
    member.take_next_step()
    for label in "Decide", "Admit", "Yes, admit":
        member.click(label)
    owner.visit("/my")


def upload(owner, lines):
    owner.choose("file", "table.csv", "\n".join(lines).encode())
    owner.click("", "main form:has([type=file]) > div:last-child")


def record(owner, network):
    owner.take_next_step()
    plants = enumerate({**PLANTS, "Too large": 319}.items())
    rows = [f"{name},IDN,-2.5{index}12,140.7,{kw},2022-01-01,Pier {index},SN-{index}" for index, (name, kw) in plants]
    upload(owner, ["name,country,lat,lon,kW,since,address,meterSerial", *rows])
    owner.sees("Valid 3 To check 1")
    owner.press(".confirmation")
    owner.awaits("some rows refused")
    owner.sees("3 recorded, 0 already known, 1 refused")
    owner.press()
    days = [network.today - datetime.timedelta(ago + 2) for ago in range(DAYS)]
    rows = [f"{name},{day},Asia/Jayapura,{3 * size}" for name, size in PLANTS.items() for day in days]
    upload(owner, ["device,date,timezone,Generation (kWh)", *rows])
    owner.press(".confirmation")
    owner.awaits(f"0 kWh are issued, and {RECORDED:,} kWh wait")
    owner.press()
    assert owner.figures() == [RECORDED, RECORDED, 0, 0]
    owner.look_in_each_language("waiting")


def send_papers(owner):
    owner.take_next_step()
    owner.look_in_each_language("papers")
    owner.page.get_by_text("Papers that belong to one device").click()
    owner.choose("ownership", "deed.pdf", b"%PDF-1.7 deed")
    owner.choose("D2", "market.pdf", b"%PDF-1.7 market")
    owner.choose("photos", "notes.txt", b"not a photo")
    owner.page.click("main .primary")
    assert owner.page.locator("[name=keptFile]:checked").count() == 2
    owner.press()
    # These two clicks are optional, so they are not counted.
    owner.page.get_by_text("Add the missing papers").click()
    owner.choose("commissioning", "report.pdf", b"%PDF-1.7 report")
    owner.look("missing-papers")
    owner.page.get_by_role("button", name="Send the papers").click()
    owner.sees("2 of 4")
    owner.menu("Overview")
    assert "Keel-auditor" in owner.page.inner_text("#next")
    assert not owner.page.locator("#next .button").count()
    owner.look("sent")


def approve(auditor, waiting):
    auditor.visit("/my")
    auditor.look("reviewer")
    auditor.take_next_step()
    auditor.look_in_each_language("decision")
    auditor.click("Pier 1")
    evidence = auditor.page.inner_text(".items li:has([value=D2])")
    assert [text for text in ("Pier 1", "SN-1", "market.pdf", "2.5112") if text not in evidence] == []
    auditor.look("evidence")
    assert f"{waiting:,} kWh" in auditor.page.inner_text("#decision .primary")
    auditor.press("#decision")
    auditor.sees(f"{waiting:,} kWh")
    auditor.press()


def sell(owner, buyer):
    owner.take_next_step()
    owner.fill(name="Tern Bay", story="Roofs", price="25", currency="EUR")
    owner.page.get_by_text("The people shown have agreed").click()
    owner.press()
    buyer.take_next_step()
    buyer.awaits("Tern Bay")
    buyer.fill(amount="2")
    buyer.click("Add to basket")
    buyer.click("Request to buy")
    buyer.fill(billing="Keel")
    buyer.click("Send the request")
    buyer.menu("Overview")
    assert "Tern Bay Solar" in buyer.page.inner_text("#next")
    owner.take_next_step()
    owner.fill(address="Quay 1", bank="Bank 1")
    owner.click("Accept and send the invoice")
    buyer.visit("/my")
    buyer.look("buyer")
    buyer.take_next_step()
    buyer.click("Mark as paid")
    owner.take_next_step()
    owner.click("Deliver the certificates")
    owner.press()
    owner.menu("Earnings")
    owner.sees("EUR 50.00")


@pytest.mark.slow
def test_from_applying_to_earnings(network, browser):
    member, auditor, buyer = (joined(browser, network, kind) for kind in ("member", "auditor", "buyer"))
    owner = NewUser(browser, network)
    apply(owner, member)
    record(owner, network)
    send_papers(owner)
    approve(auditor, RECORDED)
    owner.page.reload()
    assert owner.figures() == [RECORDED, 0, RECORDED, RECORDED]
    sell(owner, buyer)
    assert owner.clicks <= 22
    owner.menu("Overview")
    assert not owner.page.locator("#checklist").count()
    owner.visit("/my/devices/D1")
    owner.page.get_by_text("Withdraw readings", exact=True).click()
    owner.look("withdrawal")
