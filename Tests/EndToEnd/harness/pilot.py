"""A pilot's year on a production network, one chapter for each journey.

The operators' commands come from the manual. The story keeps its own books, and checks the ledger by them.
"""

import collections
import datetime
import itertools
import os
import random
import re
import shutil
import urllib.request

import verify_proofs
from harness.aggregator_journey import AggregatorJourney
from harness.consortium import Consortium, Member, manual, number_in
from harness.irec_journey import IRECJourney, days_to_february
from harness.portal_client import PASSWORD
from harness.processes import PATIENCE, poll
from harness.settings import SEED

#: The short form sends each season's readings in one file, the long form in five.
FILES_PER_SEASON = 1 if os.environ.get("DREC_TIER") == "quick" else 5
PLANTS = (
    ("KEN", -0.1, 34.8, "Africa/Nairobi"),
    ("IND", 25.6, 85.1, "Asia/Kolkata"),
    ("HTI", 18.5, -72.3, "America/Port-au-Prince"),
)
CENTS_PER_MWH = 2_500


class Pilot(Consortium):
    def __init__(self):
        super().__init__(["first", "south", "east", "west"], with_observers=["first", "south"])
        self.south = self.members["south"]
        self.chance = random.Random(SEED)
        self.next_day = self.today + datetime.timedelta(1)
        #: The seller's plants, by their device.
        self.plants = {}
        self.device_names = {}
        self.generated = collections.Counter()
        #: The kWh of each sale, by its number.
        self.sold = {}
        #: The Wh that were reported for a recalled device, and so are never issued.
        self.paused = 0

    def act(self, service, line):
        self.catch_up(service)
        return service.drec(line)

    def await_alerts(self, **services):
        """Marks a staged failure, with the services that each alert is about. Only some pilots run Prometheus."""

    def await_silence(self):
        """Marks the end of the staged failures."""

    def approve_by_quorum(self, proposal):
        self.approve(proposal, "south", "east")

    def admit(self, kind, name):
        self.first.authority.drec(manual("Install", "account request", {"auditor": kind, "Clear View Audits": name}))
        account = self.first.sign(manual("Install", "account admit", {"auditor": kind}) + " --yes").stdout.split()[0]
        self.approve_by_quorum(number_in(self.first.sign(manual("Install", "account approve", {"A5": account}))))
        return f" --key {self.first.home}/{kind}.key --account {account}"

    def register(self, kind, sponsor, name=None):
        key = self.folder / f"{name or kind}.key"
        done = sponsor.sign(f"account register --kind {kind} --name {name or kind} --country KEN --new-key {key}")
        return f" --key {key} --account {done.stdout.split()[0]}"

    def register_device(self, node, name, options):
        device = re.search(r"\bD\d+\b", self.act(node, f"device register --external-id {name} {options}").stdout)[0]
        self.device_names[device] = name
        return device

    def log_in(self, member, login, signs):
        link = self.act(member.observer, manual("Configure", "portal invite") + signs).stdout.strip()
        person = member.browser()
        person.join(link, login)
        return person

    def await_seats(self, count):
        for service in self.running:
            poll(service.operation, lambda service=service: len(service.operation()["authorities"]) == count)
            service.await_connections(count)

    def the_first_reviewers_come_in(self):
        self.auditor = self.admit("auditor", "Clear View Audits")
        self.metering = self.admit("metering-operator", "Rift Metering")
        self.registrar = self.admit("registry", "Example Registry")
        own = {"/usr/share/drec/genesis": f"'{self.first.machine.genesis_tables}'", "A7": self.registrar.split()[-1]}
        self.approve_by_quorum(number_in(self.first.sign(manual("Install", "programme set", own))))

    def users_come_in(self):
        self.seller = self.register("developer", self.south)
        self.buyer = self.register("buyer", self.first)
        self.log_in(self.south, "sam", self.seller)
        assert not any(self.first.authority.json("pending list").values())
        assert "unsafe" not in self.first.observer.drec(manual("Install", "node status"), None).stdout

    def an_auditor_approves_three_plants(self):
        for country, latitude, longitude, zone in PLANTS:
            device = self.register_device(
                self.south.observer,
                country,
                f"--capacity-kw 20 --country {country} "
                f"--commissioned 2024-01-01 --latitude {latitude} --longitude {longitude}" + self.seller,
            )
            self.plants[device] = (country, zone)
        papers = self.act(
            self.south.observer,
            f"document send --to {self.auditor.split()[-1]} --subject Plants "
            f"--devices {','.join(self.plants)} --note Visited --own-attributes yes" + self.seller,
        )
        reviewer = self.log_in(self.first, "rita", self.auditor)
        step = f'primary" href="/my/papers/{number_in(papers)}"'
        assert step in reviewer.ask("GET", "/my")[2]
        self.act(self.first.observer, f"review approve {number_in(papers)}" + self.auditor)
        assert step not in reviewer.ask("GET", "/my")[2]
        self.project = number_in(
            self.act(
                self.south.observer,
                f"project publish --name Kisumu --devices {next(iter(self.plants))} --story School "
                f"--price {CENTS_PER_MWH / 100} --currency EUR --consent yes" + self.seller,
            )
        )

    def a_season_passes(self):
        for _ in range(FILES_PER_SEASON):
            self.pass_days(120 // FILES_PER_SEASON)
            rows = ["device,date,timezone,Generation (Wh)"]
            while self.next_day < self.today - datetime.timedelta(1):
                for device, (country, zone) in self.plants.items():
                    energy = self.chance.randrange(45_000, 65_000)
                    self.generated[device] += energy
                    rows.append(f"{country},{self.next_day},{zone},{energy}")
                self.next_day += datetime.timedelta(1)
            (self.folder / "days.csv").write_text("\n".join(rows))
            self.act(self.south.observer, f"readings submit {self.folder}/days.csv --quiet" + self.seller)

    def a_sale_crosses_members(self, buyers_node, quantity):
        poll("the project's page arrives", lambda: buyers_node.get(f"/v1/pages/{self.project}"))
        sale = number_in(
            self.act(
                buyers_node, f"sale request --project {self.project} --quantity {quantity} --billing Acme" + self.buyer
            )
        )
        self.act(
            self.south.observer,
            f"sale accept {sale} --invoice-number N{sale} --address Kisumu --bank KCB" + self.seller,
        )
        self.act(buyers_node, f"sale paid {sale}" + self.buyer)
        self.act(self.south.observer, f"sale deliver {sale}" + self.seller)
        self.sold[sale] = quantity

    def a_fifth_member_joins_without_a_restart(self):
        fifth = self.members["fifth"] = Member(self, "fifth", has_observer=True, page="Authorities")
        fifth.receive(self.first, "genesis.json", "peers.json")
        made = fifth.authority.drec(
            f"{manual('Authorities', 'node init')}{fifth.ports} --with-observer {fifth.observer.home}/node"
        )
        key = re.search(r"[0-9a-f]{64}", made.stderr)[0]
        fifth.authority.start()
        poll(
            "both sides log the refusal",
            lambda: "not admitted" in fifth.authority.log.read_text() and key in self.first.authority.log.read_text(),
        )
        with self.first.observers_file.open("a") as file:
            print(key, file=file)
        fifth.authority.await_connections(4)
        self.act(fifth.authority, manual("Authorities", "account request"))
        self.first.receive(fifth, "fifth.request.json")
        fifth.account = self.first.sign(manual("Authorities", "account admit") + " --yes").stdout.split()[0]
        fifth.sign(manual("Authorities", "authority join"))
        self.approve(number_in(self.first.sign(manual("Authorities", "authority propose --add"))), "south", "east")
        self.a_season_passes()
        self.await_seats(5)
        fifth.observer.start()
        self.await_seats(5)
        account = fifth.observer.get(f"/v1/accounts/{fifth.account}")
        assert account["status"] == "active"
        assert account["takeoverKey"] == fifth.authority.drec("key show member/keys/takeover.key").stdout.strip()

    def a_member_leaves(self):
        change = number_in(self.first.sign(manual("Authorities", "authority propose --remove", {"south": "west"})))
        self.approve(change, "south", "east", "fifth")
        west = self.members.pop("west").authority
        self.a_season_passes()
        self.await_seats(4)
        poll(
            west.operation,
            lambda: not any(peer["connected"] and not peer["self"] for peer in west.operation()["authorities"]),
        )
        west.kill()

    def a_member_loses_its_disk(self):
        def page(start, service):
            vault = self.folder / f"vault-{service.home.name}"
            return manual("Back-up-and-restore", start, {"/backup/": f"{vault}/", "/media/": f"{vault}/"})

        for service in self.south.services:
            service.drec(page("node backup", service))
        # The backups lack this profile, so it comes back only if it has left the member.
        self.act(self.south.observer, "account profile commit contact=Kisumu" + self.seller)
        profile = f"account profile show {self.seller.split()[-1]}" + self.seller
        self.a_sale_crosses_members(self.first.observer, 800)
        # Reading the sale at the buyer's member stores its invoice there.
        self.act(self.first.observer, f"sale show {max(self.sold, key=int)}" + self.buyer)
        poll("the profile leaves the member", lambda: self.first.authority.drec(profile, None).returncode == 0)
        for service in self.south.services:
            service.kill()
        self.await_alerts(DrecNodeGone=self.south.services, DrecAuthorityAway=self.first.services)
        for service in self.south.services:
            shutil.rmtree(service.home)
            service.home.mkdir()
            service.drec(page("node restore .* --to", service))
            # The manual has the operator delete the paths from this file.
            service.environment_file.write_text(re.sub(r"(?m)^\w+=/.*$", "", service.environment_file.read_text()))
            service.start()
        self.south.observer.await_connections(4)
        poll(
            "the observer knows that its authority is silent",
            lambda: "NOT SIGNING" in self.south.observer.drec("node status", None).stdout,
        )
        self.await_alerts(DrecSignsNothing=[self.south.authority], DrecOwnAuthorityFails=[self.south.observer])
        self.south.authority.kill()
        self.south.authority.start(by_hand=manual("Back-up-and-restore", "node run"))
        self.await_seats(4)
        self.a_sale_crosses_members(self.first.observer, 200)
        self.south.observer.await_troubles()
        self.await_silence()
        poll("the profile comes back", lambda: self.south.observer.drec(profile, None).returncode == 0)
        assert self.south.browser().ask("POST", "/my/login", {"login": "sam", "password": PASSWORD})[0] == 303

    def the_buyer_reports(self):
        node = self.first.observer
        start = self.today - datetime.timedelta(self.days + 1)
        (node.home / "use.csv").write_text(f"site,country,start,end,kWh\nShop,KEN,{start},{self.today},500\n")
        self.act(
            node,
            f"claim plan use.csv --beneficiary Acme --from {start} --until {self.today} --out claim "
            f"--account {self.buyer.split()[-1]}",
        )
        node.drec("claim redeem claim --yes" + self.buyer)
        node.drec("claim report claim")
        node.drec(f"verify claim.zip --genesis {self.first.home}/genesis.json")
        assert node.get("/v1/totals")["redeemedKilowattHours"] == 500

    def report_month(self, device, months_ago, kilowatt_hours, signs):
        start = self.today - datetime.timedelta(31 * months_ago)
        row = f"{self.device_names[device]},{start},{start + datetime.timedelta(30)},{kilowatt_hours}000"
        (self.folder / "month.csv").write_text(f"device,start,end,wh\n{row}\n")
        self.act(self.first.observer, f"readings submit {self.folder}/month.csv" + signs)
        self.generated[device] += 1_000 * kilowatt_hours

    def a_cheat_cannot_stop_its_recall(self):
        node = self.first.observer
        self.cheat = self.register("developer", self.first, "cheat")
        large, small = (self.register("buyer", self.first, name) for name in ("large", "small"))
        reviewers = [signs.split()[-1] for signs in (self.auditor, self.metering)]

        def usable():
            owners = [signs.split()[-1] for signs in (self.cheat, large, small)]
            lots = [node.get(f"/v1/lots?owner={owner}")["items"] for owner in owners]
            return [sum(lot["kilowattHours"] for lot in own if lot["standing"] == "available") for own in lots]

        invented, real = (
            self.register_device(
                node,
                f"plant-{number}",
                "--capacity-kw 100 --country KEN "
                f"--commissioned 2024-0{number}-01 --latitude -1.{number} --longitude 36.8" + self.cheat,
            )
            for number in (4, 5)
        )
        papers = node.drec(
            f"document send --to {reviewers[0]} --subject Plants --devices {invented},{real} --note Both" + self.cheat
        )
        node.drec(f"review approve {number_in(papers)} --from 2025-01-01" + self.auditor)
        # All of these months must lie in one year, since a replacement may not be older.
        first = 4 if self.today.month > 5 else self.today.month + 5
        self.report_month(invented, first, 10_000, self.cheat)
        node.drec(f"transfer 6000kWh --to {large.split()[-1]}" + self.cheat)
        node.drec(f"transfer 4000kWh --to {small.split()[-1]}" + self.cheat)
        self.report_month(real, first, 5_000, self.cheat)
        recall = number_in(node.drec(f"recall open {invented} --note Invented --to {reviewers[1]}" + self.auditor))
        for reviewer in reviewers:
            node.drec(f"account delegation set {reviewer} --roles attesting" + self.cheat)
        assert "814" in node.drec(f"transfer 1kWh --to {small.split()[-1]}" + self.cheat, 1).stderr
        self.report_month(invented, first - 1, 11_000, self.cheat)
        self.paused += 11_000_000
        self.act(self.south.observer, f"recall confirm {recall} --yes" + self.metering)
        self.act(node, f"recall replace {recall} --yes" + self.cheat)
        assert usable() == [0, 3_000, 2_000]
        self.pass_days(31)
        self.act(node, f"recall replace {recall} --settled --yes" + small)
        self.report_month(real, first, 4_000, self.cheat)
        node.drec(f"recall replace {recall} --yes" + large)
        assert usable() == [1_000, 6_000, 2_000]
        assert node.get(f"/v1/devices/{invented}")["waitingWattHours"] == self.paused
        node.drec(f"transfer 1000kWh --to {small.split()[-1]}" + self.cheat)

    def small_devices_earn_irecs(self):
        self.pass_days(days_to_february(self.today + datetime.timedelta(10)))
        proposals = [self.first.sign(f"attestor allow {one.split()[-1]}") for one in (self.auditor, self.metering)]
        self.pass_days(10)
        for proposal in proposals:
            self.approve(number_in(proposal), "east", "fifth")
        people = {"auditor": self.auditor, "metering": self.metering, "registrar": self.registrar}
        for name, kind in ("owner", "developer"), ("acme", "buyer"), ("beta", "buyer"):
            people[name] = self.register(kind, self.first, name)
        self.catch_up(self.first.observer)
        journey = IRECJourney(self, people)
        journey.play()
        self.generated.update(journey.generated)

    def an_aggregator_works_by_token(self):
        people = {name: self.register("aggregator", self.first, name) for name in ("aggregator", "rival")}
        proposals = [self.first.sign(f"account approve {signs.split()[-1]}") for signs in people.values()]
        self.pass_days(10)
        for proposal in proposals:
            self.approve(number_in(proposal), "east", "fifth")
        people |= {"buyer": self.register("buyer", self.first, "gamma"), "auditor": self.auditor}
        self.catch_up(self.first.observer)
        journey = AggregatorJourney(self, people)
        journey.play(weeks=6 if FILES_PER_SEASON == 1 else 26)
        self.generated.update(journey.generated)

    def every_saved_statement_holds(self):
        node, genesis = self.south.observer, self.first.home / "genesis.json"
        redemptions = node.get("/v1/redemptions")["items"]
        assert len(redemptions) > 2
        for redemption, language in zip(redemptions, itertools.cycle(("en", "es", "fr"))):
            address = f"http://127.0.0.1:{node.port}/redemptions/{redemption['entry']}?lang={language}"
            with urllib.request.urlopen(address, timeout=PATIENCE) as response:
                page = response.read()
            (node.home / "statement.html").write_bytes(page)
            is_good = redemption["standing"] == "redeemed"
            node.drec(f"verify statement.html --genesis {genesis}", code=0 if is_good else 3)
            checked = verify_proofs.Proof(page, genesis.read_bytes()).run()
            assert checked.holds, checked.page_difference

    def the_books_agree(self):
        poll("all nodes agree", lambda: len({service.get("/v1/status")["headHash"] for service in self.running}) == 1)
        node = self.members["fifth"].observer
        for device, energy in self.generated.items():
            assert sum(month["wattHours"] for month in node.get(f"/v1/devices/{device}/months")["items"]) == energy
        series = [series for pool in node.json("pool list")["items"] for series in pool["series"]]
        assert sum(int(one["issuedWattHours"]) for one in series) == self.generated.total() - self.paused
        for sale, quantity in self.sold.items():
            for reader, signs in ((node, self.buyer), (self.south.observer, self.seller)):
                shown = reader.drec(f"sale show {sale}" + signs).stdout
                assert re.search(rf"N{sale}\b", shown) and f"{quantity * CENTS_PER_MWH / 100_000:.2f}" in shown, shown
        node.drec(f"export archive --tables --no-proofs --genesis {self.first.home}/genesis.json")
        for service in self.running:
            service.kill()
        node.drec(f"verify archive --genesis {self.first.home}/genesis.json")

    def play_the_year(self):
        self.users_come_in()
        self.an_auditor_approves_three_plants()
        self.a_season_passes()
        self.a_sale_crosses_members(self.first.observer, 400)
        self.a_fifth_member_joins_without_a_restart()
        self.a_sale_crosses_members(self.members["fifth"].observer, 1_200)
        self.a_member_leaves()
        self.a_member_loses_its_disk()
        self.the_buyer_reports()
        self.a_cheat_cannot_stop_its_recall()
        self.small_devices_earn_irecs()
        self.an_aggregator_works_by_token()
