"""A sale in Chromium, with the seller at the member South and the buyer at North."""

import io
import pathlib
import re

import playwright.sync_api
import pytest
from PIL import Image, ImageOps

from harness import processes
from harness.browser_user import User, invited
from harness.cluster import Network
from harness.portal_browser import reloaded
from harness.portal_client import PASSWORD
from harness.processes import poll
from harness.settings import CHROMIUM

pytestmark = pytest.mark.heavy

BANK = "KCB Kisumu 4471 0093"
DEVICES = """\
externalId,projectName,latitude,longitude,countryCode,capacity,commissioningDate,offTaker,impactStory,SDGBenefits
first,Kisumu Schools,-0.1,34.7,KEN,30,2022-01-01,School,Computer rooms stay <b>open</b>.,"SDG4,SDG7"
mill,Mill,-0.3,34.9,KEN,50,2022-01-01,Industrial,,
second,Kisumu Schools,-0.2,34.8,KEN,25,2022-01-01,Health Facility,,
"""
READINGS = """\
device,start,end,wh
first,2025-03-01,2025-04-01,3200000
mill,2025-03-01,2025-04-01,5464000
second,2025-03-01,2025-04-01,2298000
"""


def photo():
    file = io.BytesIO()
    ImageOps.colorize(Image.linear_gradient("L"), "skyblue", "seagreen").resize((900, 600)).save(file, "JPEG")
    return file.getvalue()


@pytest.fixture
def network():
    network = Network(processes.folder("drec sale "), observers=0, trial_because="readings with fixed dates")
    for node in network.nodes[:2]:
        node.portal = processes.free_port()
        node.write(portal={"port": node.portal, "sponsor": "A1"})
    network.start()
    yield network
    network.close()


@pytest.fixture
def browser():
    with playwright.sync_api.sync_playwright() as driver:
        yield driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])


def apply(seller, sponsor):
    seller.visit("/my/login")
    seller.click("Open an account")
    seller.fill(legalName="Lakeside Solar", country="Kenya", registration="PVT-7", address="Oginga Street 4\nKisumu",
                contact="+254 57 000", login="lakeside", name="Achieng", password=PASSWORD)
    seller.attach("register.pdf", b"%PDF-1.7 certificate")
    seller.click("I accept these terms")
    seller.look("apply")
    seller.click("Apply for an account")
    sponsor.menu("Clients")
    sponsor.click("Decide")
    sponsor.sees("PVT-7", "register.pdf")
    sponsor.look("applications")
    sponsor.click("I have checked these papers")
    sponsor.click("Admit")
    sponsor.click("Yes, admit")
    seller.visit("/my/sheet")
    return seller.page.inner_text("main code")


def publish(seller):
    for entry, table in ("Devices", DEVICES), ("Readings", READINGS):
        seller.menu(entry)
        seller.attach("table.csv", table.encode())
        seller.click("", "main form:has([type=file]) > div:last-child")
        seller.click("", "main form[action^='/my/jobs'][method=post].fields > div:last-child")
        poll(seller.text, lambda: (text := reloaded(seller.page)) and "processing continues" not in text)
    seller.menu("Projects")
    seller.click("New project page")
    seller.fill(place="Kisumu County", peopleServed="1400", currency="EUR")
    seller.attach("roof.heic", b"\0\0\0\x18ftypheic")
    seller.click("Sell future energy")
    seller.click("The people shown have agreed")
    seller.click("Publish")
    seller.sees("Its format is HEIC")
    seller.look("editor")
    seller.attach("roof.jpg", photo())
    seller.click("Publish")
    seller.sees("Kisumu Schools", "5.49 MWh", "stay <b>open</b>", "SDG 4", "Company checked by")
    seller.look("projects")


def request(buyer):
    poll("the page reaches North", lambda: buyer.node.ask("/v1/market")["items"])
    buyer.menu("Market")
    for choice in "East Africa", "School", "Health facility", "Apply filters":
        buyer.click(choice)
    buyer.fill(amount="5")
    buyer.click("Add to basket")
    buyer.look("market")
    buyer.click("Request to buy")
    buyer.fill(price="22.00", billing="Nordwind GmbH\nKiel")
    buyer.sees("outside your own market (Germany)")
    buyer.look("basket")
    buyer.click("Send the request")
    buyer.sees("Awaiting the seller", "EUR 110.00")


def counter(seller):
    seller.awaits("A buyer asks for your certificates", "/my")
    seller.click("", "#next")
    seller.awaits("EUR 22.00")
    seller.click("Make a counter-offer")
    seller.fill(price="24.50")
    seller.look("answer")
    seller.click("Send the counter-offer")


def agree(buyer):
    buyer.awaits("EUR 122.50")
    buyer.click("Agree to these terms")


def accept(seller):
    seller.awaits("Accept and send the invoice")
    seller.fill(address="Oginga Street 4, Kisumu", bank=BANK)
    seller.click("Accept and send the invoice")
    seller.sees("Awaiting payment")


def pay(buyer):
    buyer.awaits(BANK)
    buyer.sees("they match your request", "EUR 122.50")
    buyer.look("pay")
    buyer.click("Mark as paid")


def deliver(seller):
    seller.awaits("The buyer reports that it has paid")
    seller.click("Deliver the certificates")
    seller.click("Yes, deliver")
    seller.menu("Earnings")
    seller.sees("Received EUR 122.50", "Kisumu Schools")


def redeem(buyer):
    buyer.awaits("The certificates are yours")
    buyer.fill(purpose="Scope 2", location="Kenya")
    buyer.click("Redeem 5,000 kWh")
    buyer.click("", "main form > div:last-child")
    buyer.click("statement")
    buyer.sees("Nordwind has redeemed 5,000 kWh")


def holdings(node):
    sums = {}
    for lot in node.pages("/v1/lots"):
        sums[lot["status"]] = sums.get(lot["status"], 0) + lot["kilowattHours"]
    return sums


def has_on_disk(node, text):
    return any(text.encode() in file.read_bytes() for file in pathlib.Path(node.directory).rglob("*") if file.is_file())


@pytest.mark.slow
def test_a_sale_survives_a_kill_after_every_step_and_the_loss_of_a_member(network, browser):
    north, south, *others = network.nodes
    initiative = ["--key", f"{network.directory}/keys/initiative.key", "--account", "A1"]
    key = f"{network.directory}/buyer.key"
    account = network.drec("account", "register", "--kind", "buyer", "--name", "Nordwind", "--country", "DEU",
                           "--new-key", key, *initiative, node=north).stdout.split()[0]
    buyer = invited(network, browser, north, "nordwind", ["--key", key, "--account", account])
    sponsor, seller = invited(network, browser, south, "south", initiative), User(browser, south)
    sheet = apply(seller, sponsor)
    free, held = {"active": 10_962}, {"active": 5_962, "listed": 5_000}
    for step, user, lots in (
            (publish, seller, free), (request, buyer, free), (counter, seller, free), (agree, buyer, free),
            (accept, seller, held), (pay, buyer, held), (deliver, seller, free)):
        step(user)
        user.node.kill()
        network.start(user.node)
        poll("the portal answers", user.is_served)
        assert holdings(user.node) == lots, step.__name__
    seller.look("earnings")
    redeem(buyer)
    print(f"clicks: developer {seller.clicks}, buyer {buyer.clicks}")
    buyer.visit("/pages")
    buyer.look("catalogue")
    buyer.click("Kisumu Schools")
    buyer.sees("checked the company’s papers", "Kisumu County")
    buyer.page.wait_for_function("() => document.querySelector('img').naturalWidth == 900")
    buyer.look("project")

    # A second sale is paid when South is lost for good.
    buyer.click("Request to buy")
    buyer.fill(amount="0.4")
    buyer.click("Add to basket")
    buyer.click("Request to buy")
    buyer.fill(price="25")
    buyer.click("Send the request")
    path = re.search(r"/my/sales/\d+", buyer.page.url).group()
    seller.awaits("EUR 10.00", path)
    accept(seller)
    buyer.awaits(BANK)
    buyer.click("Mark as paid")
    south.kill()
    seller = User(browser, north)
    seller.visit("/my/recover")
    seller.fill(account="Lakeside Solar", code=sheet, login="lakeside", name="Achieng", password=PASSWORD)
    seller.click("Recover the account")
    buyer.awaits("was taken over")
    buyer.click("View invoice")
    buyer.look("invoice")
    seller.visit(path)
    seller.click("Deliver the certificates")
    seller.click("Yes, deliver")
    seller.menu("Earnings")
    seller.sees("Received EUR 132.50")
    seller.menu("Cases")
    seller.sees("Application of Lakeside Solar")
    for secret in BANK, 'price","2450':
        assert [has_on_disk(node, secret) for node in (north, *others)] == [True, False, False]
