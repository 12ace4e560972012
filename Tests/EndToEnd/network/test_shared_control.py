"""Four real nodes under shared control, with the portal on an observer: a stolen initiative is replaced."""

import json
import os
import pathlib
import re

import playwright.sync_api
import pytest
from harness import processes
from harness.cluster import Network, Node
from harness.kill_steps import build_library
from harness.page_text import words
from harness.portal_client import PASSWORD, Client
from harness.processes import poll
from harness.settings import CHROMIUM, WAITING

pytestmark = pytest.mark.heavy
DAY = 86_400
KILLS = 100 if os.environ.get("DREC_TIER") == "large" else 3


class Consortium:
    def __init__(self):
        self.network = Network(processes.folder("drec members "))
        processes.at_end(self.network.close)
        self.keys = os.path.join(self.network.directory, "keys")
        self.observer = self.network.nodes[4]
        self.port = processes.free_port()
        readers = os.path.join(self.keys, "readers")
        with open(readers, "w", encoding="utf-8") as file:
            file.write(self.network.drec("key", "show", f"{self.keys}/observer-0/tls.key").stdout)
        self.network.nodes[2].write(profileReaders=readers)
        self.observer.write(portal={"port": self.port}, profilesFrom="authority-2")
        self.network.start()

    def drec(self, *arguments, **options):
        return self.network.drec(*arguments, node=self.observer, **options)

    def member(self, number):
        name = "initiative" if number == 1 else f"member-{number - 1}"
        return ["--key", f"{self.keys}/{name}.key", "--account", f"A{number}"]

    def propose(self, number, *arguments):
        said = self.drec(*arguments, *self.member(number)).stdout
        return re.match(r"Proposal #(\d+): 1 of 3 approvals", said).group(1)

    def approve(self, proposal, *numbers):
        return [self.drec("pending", "approve", proposal, "--yes", *self.member(number)) for number in numbers][-1]

    def status(self, account):
        return self.observer.ask(f"/v1/accounts/{account}")["status"]

    def restart_on_day(self, days):
        for node in self.network.nodes:
            assert node.stop() == 0
        self.network.environment = {"LD_PRELOAD": build_library("later_clock"), "CLOCK_OFFSET": str(days * DAY)}
        self.network.start(environment=self.network.environment)

    def log_in(self, number):
        link = self.drec("portal", "invite", "Mia", "--config", self.observer.configuration, *self.member(number))
        person = Client(self.port)
        person.join(link.stdout.strip(), f"mia{number}")
        return person

    def restore_observer(self):
        """Starts another observer from a snapshot, which has the state but no transactions."""
        directory = self.network.directory
        self.drec("node", "snapshot", "create", "--config", self.observer.configuration, f"{directory}/snapshot")
        settings = json.loads(pathlib.Path(self.observer.configuration).read_text(encoding="utf-8"))["node"]
        ports = [f"--{name}-port={processes.free_port()}" for name in ("public", "member", "peer")]
        self.drec("node", "snapshot", "restore", f"{directory}/snapshot", f"{directory}/observer-1",
                  "--genesis", settings["genesis"], "--peers", settings["peers"], *ports)
        node = Node(directory, "observer-1")
        self.network.nodes.append(node)
        node.start(self.network.environment)
        node.await_status()
        return node


def check_widths(urls, cookies):
    if not CHROMIUM:
        return
    with playwright.sync_api.sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        header = "; ".join(f"{name}={value}" for name, value in cookies.items())
        page = browser.new_page(viewport={"width": 390, "height": 800},
                                extra_http_headers={"Cookie": header, **WAITING})
        for url in urls:
            page.goto(url)
            assert page.evaluate("document.documentElement.scrollWidth - innerWidth") <= 0, url
        browser.close()


@pytest.mark.slow
def test_three_members_replace_a_stolen_initiative():
    members = Consortium()
    drec, observer = members.drec, members.observer
    assert not re.search("unsafe|trial", drec("node", "status", code=None).stdout)
    drec("account", "register", "--kind", "developer", "--name", "Village Solar", "--country", "KEN",
         "--new-key", f"{members.keys}/solar.key", *members.member(2))
    # The first device starts the notice.
    drec("device", "register", "--external-id", "roof", "--capacity-kw", "20", "--country", "KEN", "--commissioned",
         "2024-01-01", "--latitude", "-1.28", "--longitude", "36.82",
         "--key", f"{members.keys}/solar.key", "--account", "A5")
    proposed = drec("parameters", "set", "--day-factor-ppm", "10000000", *members.member(1))
    assert re.search(r"share of yield: 150.% → 1.?000.%", proposed.stderr)
    ceilings = re.match(r"Proposal #(\d+)", proposed.stdout).group(1)
    entry = words(observer.get(f"/entries/{ceilings}")[1].decode())
    assert "proposed: Set parameters" in entry and "An event that" not in entry
    members.propose(1, "account", "suspend", "A5")
    members.propose(1, "account", "suspend", "A2")
    assert [members.status("A5"), members.status("A2")] == ["suspended", "active"]
    assert re.search(r"share of yield: 150.% → 1.?000.%", drec("pending", "list").stdout)
    public = words(observer.get("/network")[1].decode())
    assert "Daily ceiling, share of yield" in public and "Village Solar" in public

    suspension = members.propose(2, "account", "suspend", "A1")
    assert "is carried out" in members.approve(suspension, 3, 4).stdout
    key = drec("key", "new", f"{members.keys}/vault.key").stdout.strip()
    successor = members.propose(2, "account", "recover", "--owner", "A1", "--takeover-key", key, "--name", "New Office")
    assert "Give --yes" in drec("pending", "approve", successor, *members.member(3), code=64).stderr
    assert "Voting opens" in drec("pending", "approve", successor, "--yes", *members.member(3), code=1).stderr
    assert "no proposal" in drec("pending", "approve", "99", "--yes", *members.member(3), code=1).stderr

    # The portal reminds the users that it has when it starts, and then only every ten minutes.
    members.log_in(3)
    members.restart_on_day(8)
    poll("the suspension lapses", lambda: members.status("A5") == "active")
    person = Client(members.port)
    assert person.ask("POST", "/my/login", {"login": "mia3", "password": PASSWORD})[0] == 303
    poll("the member is reminded", lambda: "your vote" in person.ask("GET", "/my/notifications")[2])
    assert "The Initiative New Office" in words(person.ask("GET", "/my/network")[2])
    check_widths([f"http://127.0.0.1:{members.port}/my/network", f"http://127.0.0.1:{members.port}/my/network?power=policy",
                  f"http://127.0.0.1:{members.port}/my/network?change={successor}",
                  f"http://127.0.0.1:{observer.public}/network"], person.cookies)
    voted = person.ask("POST", "/my/network", {"do": "vote", "change": successor, "password": PASSWORD})[2]
    assert "2 of 3 approvals" in words(voted)
    assert "The Initiative → New Office" in members.approve(successor, 4).stderr
    assert observer.ask(f"/v1/proposals/{ceilings}")["status"] == "lapsed"

    drec("account", "take-over", "--new-key", f"{members.keys}/heir.key", "--key", f"{members.keys}/vault.key",
         "--account", "A1")
    members.approve(members.propose(2, "account", "approve", "A1"), 3, 4)
    assert "refusal 816" in drec("account", "suspend", "A5", "--key", f"{members.keys}/heir.key", "--account", "A1",
                          code=1).stderr
    assert [item["parameters"]["dayFactorPPM"] for item in observer.pages("/v1/parameters")] == [1_500_000]
    assert "no takeover key" not in drec("node", "status", code=None).stdout

    form = {"power": "policy", "buyerFee": "1.5"}
    assert person.ask("POST", "/my/network", {**form, "buyerFee": "much"})[0] == 422
    assert re.search(r"Buyer’s fee 2.% 1.5.%", words(person.ask("POST", "/my/network", form)[2]))
    status, location, _ = person.ask("POST", "/my/network", {**form, "sure": "yes", "password": PASSWORD})
    assert status == 303 and "1 of 3 approvals" in words(person.ask("GET", location)[2])
    auditors = members.propose(4, "parameters", "policy", "--auditors", "2")
    members.restart_on_day(16)
    [fee, _] = sorted(item["entry"] for item in json.loads(drec("pending", "list", "--json").stdout)["proposals"])
    members.approve(f"{fee}..{fee}", 2, 4)
    assert observer.ask(f"/v1/proposals/{auditors}")["status"] == "lapsed"
    assert "--buyer-fee  1.5" in drec("parameters", "policy").stdout
    members.network.await_same_head()
    lapsed = list(observer.pages("/v1/proposals?status=lapsed"))
    assert len(lapsed) >= 3
    assert list(members.restore_observer().pages("/v1/proposals?status=lapsed")) == lapsed
    assert observer.stop() == 0
    assert "all tables are equal" in drec("node", "inspect", "--config", observer.configuration, "--replay").stdout


@pytest.mark.slow
def test_killing_the_portal_costs_its_authority_no_vote():
    members = Consortium()
    network = members.network
    # Without this authority, every block needs the vote of the portal's own.
    network.nodes[3].kill()
    for number in range(KILLS):
        members.observer.kill()
        network.drec("account", "register", "--kind", "buyer", "--name", f"Buyer {number}", "--country", "DEU",
                     "--new-key", f"{members.keys}/buyer-{number}.key", *members.member(2), node=network.nodes[0])
        network.start(members.observer)
    assert all(2 in block["finalization"]["signers"] for block in network.nodes[0].pages("/v1/blocks")
               if block["logSize"] > 0)
    assert members.log_in(3).ask("GET", "/my/network")[0] == 200
