"""The work of an owner, a buyer and two reviewers, each step with as many devices as it can take."""

import base64
import datetime
import html
import re
import secrets
import time
import urllib.parse

from fleet_walk.administration import Administration
from fleet_walk.aggregator import walk_aggregator
from fleet_walk.client import TIMEOUT, Client, Reply, WalkError, multipart, shape
from fleet_walk.fleet import ACCOUNTS, PASSWORD, TODAY, YEAR, Fleet, device_table, reading_table
from fleet_walk.market import invoice, time_market, walk_facility, walk_market

#: The most devices of a page, papers, a reservation or a recall.
PART_LIMIT = 10_000
#: The platform's API adds this to drec's numbers.
PLATFORM_OFFSET = 1_000_000_000
PERIOD = {"from": str(TODAY + datetime.timedelta(1)), "to": str(TODAY + datetime.timedelta(300))}
PROGRAMMES = (
    "number,code,title,registry,country,region,max_watts,attested,price_mode,cadence\n"
    "1,I-REC,International REC,Evident,,,250000,false,spot,monthly\n"
    "9,KE-SREC,Attested homes,Evident,KEN,,,true,spot,monthly\n"
)
CLAIM = {"beneficiary": "Acme", "location": "KEN", "purpose": "Office", "period": str(YEAR)}


def wait_for(user: Client, url: str, while_showing: str = 'http-equiv="refresh"') -> Reply:
    deadline = time.monotonic() + TIMEOUT
    while while_showing in (page := user.get(url)).text:
        if time.monotonic() > deadline:
            raise WalkError(f"{url} does not finish: {page.summary}")
        time.sleep(1)
    return page


def follow_links(user: Client, pending: list[str], prefix: str) -> None:
    """Visits some pages, and one of each kind that they lead to. `prefix` is a pattern for the links."""
    kinds = set(pending)
    while pending:
        for link in map(html.unescape, re.findall(f'href="({prefix}[^"#]*)', user.get(pending.pop(0)).text)):
            # Combinations of a list's parameters would be thousands, and its file has the same orders as its page.
            kind = shape(link).partition("?" if ".csv" in link else "&")[0]
            if kind not in kinds and "lang=" not in link:
                kinds.add(kind)
                pending.append(link)


class Walk:
    def __init__(self, fleet: Fleet) -> None:
        self.fleet = fleet
        self.users = {role: fleet.user(role, role) for role in ACCOUNTS}
        self.owner = self.users["developer"]
        self.buyer = self.users["buyer"]
        self.auditor = self.users["auditor"]
        self.programs = {role: fleet.program(user) for role, user in self.users.items()}
        self.size = min(fleet.devices // 10, PART_LIMIT)
        self.parts = [f"D{part * self.size + 1}..{(part + 1) * self.size}" for part in range(10)]
        self.pages: list[str] = []
        #: Public pages that the newest entries of the lists may not lead to.
        self.public: list[str] = []

    def run(self) -> None:
        administration = Administration(self.fleet, self.users, self.programs)
        steps = (
            self.devices, self.readings, self.held_readings, self.projects, self.papers, self.spot_sales,
            self.forward_sales, self.reservations, self.certificates, self.reports, self.inspection, self.recall,
            self.attestations, self.facility, self.aggregator, administration.notifications, administration.logins,
            administration.new_accounts, administration.oversight, self.platform, self.inboxes, self.clients,
            self.links, self.public_pages, self.operations, self.suspension, self.restart, self.sites, self.closing,
            self.screen,
        )
        for step in steps:
            began = time.monotonic()
            try:
                step()
            except Exception as error:
                self.fleet.log.fail(f"The step {step.__name__} has ended early: {error!r}")
            seconds = time.monotonic() - began
            memory = self.fleet.memory()
            print(f"{self.fleet.devices} devices, {step.__name__}: {seconds:.0f} s, then {memory} MB", flush=True)

    def act(self, role: str, route: str, **fields: str) -> str:
        """A token's request. Returns the number of its document or entry."""
        result = self.programs[role].call(f"/v1/acting/{ACCOUNTS[role]}/{route}", **fields).json
        return str(result.get("number", result.get("entry")))

    def devices(self) -> None:
        count = self.fleet.devices
        self.owner.post("/my/leave")
        self.owner.get("/my/login")
        self.owner.post("/my/login", login="developer", password=PASSWORD)
        for query in ("q=home-77", "q=missing", "status=silent", f"page={count // 50}"):
            self.owner.get(f"/my/devices?{query}")
        self.owner.get("/my/devices?q=home").find(f"of {count:,}")
        for url in ("search?q=home", "activity?action=registerDevices", "devices/close"):
            self.owner.get(f"/my/{url}")
        header, row = device_table(range(count, count + 1)).splitlines()
        self.owner.post("/my/devices", sure="yes", **dict(zip(header.split(","), row.split(","))))
        self.owner.post(f"/my/devices/D{count + 1}", do="meter", meter="SN-123456")
        program = self.programs["developer"]
        program.send("POST", "/v1/acting/A2/devices", device_table(range(count + 1, count + 2)), "text/csv")
        program.get("/v1/acting/A2/devices/home-77")

    def readings(self) -> None:
        table = reading_table(range(self.fleet.devices), *self.fleet.earlier_day(1))
        job = self.owner.send("POST", "/my/upload", *multipart({}, {"file": table})).path
        self.owner.post(job)
        wait_for(self.owner, job).find("<h2>Done")
        day = str(self.fleet.earlier_day(2)[0])
        self.owner.post("/my/readings", **{"device": "home-7", "from": day, "to": day, "energy": "0.3"})
        period = dict(zip(("from", "until"), map(str, self.fleet.earlier_day(1))))
        self.act("developer", "readings-withdraw", devices="home-7", confirmed="yes", **period)
        # Its first row names no device.
        table = reading_table(range(-1, self.size), *self.fleet.earlier_day(3))
        job = self.owner.send("POST", "/my/upload", *multipart({}, {"file": table})).path
        for name in ("refused", "devices", "changes"):
            self.owner.get(f"{job}/{name}.csv")
        program = self.programs["developer"]
        program.send("POST", "/v1/acting/A2/dry-run/readings", table, "text/csv")
        result = program.send("POST", "/v1/acting/A2/readings", table, "text/csv").json
        program.get(result["job"])
        program.get(result["refusedRows"])

    def held_readings(self) -> None:
        """Each held device takes an entry of its own, so these are a thousandth of a large fleet."""
        for month in (9, 10):
            start, end = (datetime.date(self.fleet.earlier_year, month, day) for day in (1, 8))
            table = reading_table(range(max(5, self.size // 200)), start, end, daily_wh=900)
            self.programs["developer"].send("POST", "/v1/acting/A2/readings", table, "text/csv").find('"refused":0')
        review = self.auditor.get("/my/reviews").find(r"/my/reviews/\d+")
        self.auditor.get(review)
        self.auditor.post(review, choice="release", sure="yes")
        self.auditor.post("/my/reviews", do="release", owner="A2", sure="yes").find("You have released")

    def projects(self) -> None:
        self.owner.get("/my/projects/new")
        self.owner.get("/my/projects/new?all=yes")
        fields = {"name": "Homes", "price": "25", "currency": "EUR", "spot": "yes", "forward": "yes", "consent": "yes"}
        self.owner.post("/my/projects/new", do="page-publish", devices=self.parts[9], **fields)
        self.pages = [self.act("developer", "page-publish", devices=part, **fields) for part in self.parts[:9]]
        self.owner.get("/my/sell")

    def papers(self) -> None:
        fields = {"to": "A4", "subject": "Papers", "note": "Contracts"}
        papers = self.owner.post("/my/papers", do="document-send", devices=self.parts[9], **fields).path
        others = [self.act("developer", "document-send", devices=part, **fields) for part in self.parts[:9]]
        self.auditor.get("/my/reviews")
        self.auditor.get(papers)
        self.auditor.post(papers, choice="all", note="Checked")
        self.auditor.post(papers, choice="all", note="Checked", sure="yes").find("are approved")
        self.act("auditor", "review-reject", document=others[0], note="Unsigned")
        self.act("auditor", "document-approve", document=papers.rpartition("/")[2], revoke="yes")
        self.act("developer", "document-withdraw", document=others[1])
        self.programs["developer"].get(f"/v1/acting/A2/documents/{others[2]}")
        case = self.owner.post("/my/cases", do="document-send", **fields)
        self.auditor.post(case.path, do="document-send", thread=case.number, note="Noted")

    def spot_sales(self) -> None:
        # In a short history, each of the two sales takes a third of the page's energy.
        amount = min(10, (self.fleet.bounds[-1] - self.fleet.bounds[0]).days // 10) * self.size
        wish = {"page": self.pages[0], "kilowattHours": str(amount), "billing": "Acme"}
        self.buyer.post("/my/basket", add=self.pages[0], amount=f"{amount / 1000:.2f}")
        self.buyer.get("/my/basket")
        first = self.buyer.post("/my/sales", do="sale-request", **wish)
        self.owner.get(first.path)
        sent = self.owner.post(first.path, do="sale-accept", sale=first.number, **invoice())
        bill = self.buyer.get(sent.find(r"/my/invoices/\d+"))
        self.buyer.post(bill.path, do="sale-paid", sale=first.number)
        self.owner.post(first.path, do="sale-deliver", sale=first.number, sure="yes")
        sale = self.act("buyer", "sale-request", **wish)
        self.act("developer", "sale-counter", sale=sale, price="30")
        self.act("buyer", "sale-agree", sale=sale)
        self.act("developer", "sale-accept", sale=sale, **invoice())
        self.act("buyer", "sale-message", sale=sale, note="Thanks")
        self.act("buyer", "sale-paid", sale=sale)
        self.act("developer", "sale-receipt", sale=sale)
        self.act("developer", "sale-deliver", sale=sale)
        self.act("developer", "sale-credit", sale=sale, invoiceNumber="Discount", amount="0.01")
        self.act("developer", "sale-refund", sale=sale, amount="0.01")
        self.act("buyer", "sale-dispute", sale=sale, note="Late")
        for route in ("sales", f"sales/{sale}", "earnings", "notifications"):
            self.programs["developer"].get(f"/v1/acting/A2/{route}")

    def forward_sales(self) -> None:
        wish = {"kilowattHours": str(self.size), "billing": "Acme", "firstDay": PERIOD["from"], "lastDay": PERIOD["to"]}
        sales = [self.act("buyer", "sale-request", page=page, **wish) for page in self.pages[1:3]]
        self.owner.get("/my")
        self.owner.post("/my", do="readings-issue")
        self.owner.get(f"/my/sales/{sales[0]}")
        self.owner.post(f"/my/sales/{sales[0]}", do="sale-accept", sale=sales[0], sure="yes").find("now goes to")
        self.act("developer", "sale-invoice", sale=sales[0], deposit="0.1", **invoice())
        self.act("developer", "sale-cancel", sale=sales[1])

    def reservations(self) -> None:
        wish = {"named": self.parts[3], "amount": str(self.size), **PERIOD}
        self.buyer.get("/my/reservations/review?" + urllib.parse.urlencode(wish))
        url = self.buyer.post("/my/reservations", **wish).find(r'(/my/reservations/\d+)">reservation')
        self.owner.post(url, do="give")
        self.owner.post(url, do="give", sure="yes").find("You have committed")
        self.buyer.post(url, do="end")
        entry = self.act("buyer", "reservations", devices=self.parts[4], kilowattHours=str(self.size), **PERIOD)
        self.act("developer", "reservation-decline", reservation=entry, devices=f"D{5 * self.size}")
        self.act("developer", "reservation-accept", reservation=entry)
        self.act("initiative", "sale-release", reservation=entry)

    def certificates(self) -> None:
        amount = str(self.fleet.devices)
        moves = [(self.owner, {"deed": "transfer", "to": "A3"}), (self.buyer, {"deed": "use", **CLAIM})]
        for user, move in moves:
            user.get("/my/certificates/review?" + urllib.parse.urlencode({**move, "amount": amount}))
            receipt = user.post("/my/certificates/sign", amount=amount, number=secrets.token_hex(16), **move)
        self.buyer.get(f"/my/statements/sheet?of={receipt.number}")
        self.buyer.get("/my/sent/" + self.fleet.get("/v1/transactions?limit=1")["items"][0]["id"])
        # The buyer's claim needs this vintage, and a long history has older ones.
        self.act("developer", "transfers", to="A3", kilowattHours=str(2 * self.fleet.devices), vintage=str(YEAR))
        self.act("buyer", "redemptions", kilowattHours=amount, **CLAIM)
        order = {"deed": "transfer", "to": "A3", "share": "25"}
        self.owner.get("/my/orders/review?" + urllib.parse.urlencode(order))
        self.owner.post("/my/orders", **order)

    def reports(self) -> None:
        files = {"consumption": f"site,start,end,kwh\nOffice,{YEAR}-01-01,{YEAR + 1}-01-01,{self.size}\n"}
        fields = {"beneficiary": "Acme Kenya", "year": str(YEAR), "country": "KEN"}
        program = self.programs["buyer"]
        claim = program.send("POST", "/v1/acting/A3/claim-plan", *multipart(fields, files)).json
        url = f"/v1/acting/A3/claims/{claim['id']}"
        working = '"stage":"working"'
        plan = wait_for(program, url, working).json["plan"]
        self.act("buyer", "claim-redeem", claim=claim["id"], fingerprint=plan["fingerprint"])
        wait_for(program, url, working)
        self.act("buyer", "claim-report", claim=claim["id"])
        wait_for(program, url, working)
        for route in ("", f"/{claim['id']}", f"/{claim['id']}/report.zip"):
            program.get(f"/v1/acting/A3/claims{route}")
        fields |= {"do": "claim-plan", "beneficiary": "Acme Coast"}
        page = wait_for(self.buyer, self.buyer.send("POST", "/my/reports", *multipart(fields, files)).path)
        self.buyer.post(page.path, do="delete", claim=page.number, sure="yes")

    def inspection(self) -> None:
        plan = {"from": f"{YEAR}-01-01", "until": f"{YEAR + 1}-01-01", "producer": "A2"}
        page = self.auditor.post("/my/inspections", do="inspection-draw", **plan)
        visit = {"device": page.find(r"device=(D\d+)"), "outcome": "confirmed"}
        self.auditor.post(page.path, do="inspection-record", inspection=page.number, **visit)
        self.act("auditor", "inspection-draw", **plan)
        self.act("auditor", "inspection-record", inspection=page.number, **visit)
        self.act("auditor", "inspection-publish", inspection=page.number, confirmed="yes")
        self.public.append(f"/inspections/{page.number}")

    def recall(self) -> None:
        page = self.auditor.post("/my/recalls", do="recall-open", devices=self.parts[0], note="False", to="A5")
        recall = {"recall": page.number, "note": "Checked"}
        self.users["metering-operator"].post(page.path, do="recall-confirm", **recall)
        self.act("metering-operator", "recall-confirm", confirmed="yes", **recall)
        self.act("developer", "recall-appeal", **recall)
        self.act("initiative", "recall-uphold", **recall)
        self.act("developer", "recall-replace", recall=page.number)
        self.public.append(f"/recalls/{page.number}")
        other = self.act("auditor", "recall-open", devices=self.parts[8], note="False")
        self.act("auditor", "recall-dismiss", recall=other, note="A mistake")

    def attestations(self) -> None:
        run = self.fleet.run
        programmes = self.fleet.folder / "programmes.csv"
        programmes.write_text(PROGRAMMES)
        run("programme", "set", str(programmes), "--registrar", ACCOUNTS["registry"], by="initiative")
        project = run("pool", "open", "--programme", "9", "--facility", "F-1", by="developer").split()[0]
        start = datetime.date(YEAR + 1, 1, 1)
        end = start + datetime.timedelta(1)
        # With a factory's roof, the small fleet has a whole MWh too.
        run("device", "register", "--external-id", "factory", "--capacity-kw", "250", "--country", "KEN",
            "--commissioned", "2020-01-01", "--latitude", "0.5", "--longitude", "35", by="developer")
        for devices in (self.parts[7], f"D{self.fleet.devices + 3}"):
            run("pool", "assign", project, "--devices", devices, "--from", str(start), by="developer")
        table = reading_table(range(7 * self.size, 8 * self.size), start, end)
        table += f"factory,{start}T00:00Z,{end}T00:00Z,1000000\n"
        self.programs["developer"].send("POST", "/v1/acting/A2/readings?groupEvidence=yes", table, "text/csv")
        for role in ("auditor", "metering-operator"):
            run("attestor", "allow", ACCOUNTS[role], by="initiative")
        entry = self.auditor.get(self.auditor.get("/my/attestations").find(r"/my/attestations/\d+"))
        page = self.auditor.send("POST", "/my/upload", *multipart({"kind": "comparison"}, {"file": table}))
        self.auditor.post(page.path, entries=page.find(r'name="entries" value="(\w+)"')).find("You have attested")
        attestor = self.programs["metering-operator"]
        attestor.send("POST", "/v1/acting/A5/attestations", table, "text/csv").find('"attested":[1-9]')
        self.owner.post("/my/attestations")
        self.act("developer", "readings-issue")
        walk_market(self.fleet, self.owner, self.buyer, self.users["registry"])
        self.auditor.post(entry.path, reason="clerical").find("You revoked")

    def facility(self) -> None:
        walk_facility(self.owner, self.programs["developer"], self.programs["auditor"], self.parts[6])

    def aggregator(self) -> None:
        walk_aggregator(self.fleet, self.programs, self.size)

    def clients(self) -> None:
        """The initiative is the owner's sponsor, and here also its delegate."""
        delegate = self.users["initiative"]
        self.owner.post("/my/people", delegate="A1", lent="site")
        delegate.post("/my/clients", kind="developer", legalName="Sun", country="KEN", person="Gus", lent="none")
        delegate.post("/my/act", account="A2")
        delegate.post("/my/act")

    def platform(self) -> None:
        program = self.programs["developer"]
        for route in (
            "user/me", "organization/me", "organization/apiuser/all_organization", "yield/config", "device/my",
            "device/my?pagenumber=2", "device/my?pagenumber=2&offTaker=Residential", "device/my/totalamountread",
            "device/ungrouped/buyerreservation", "device/externalid/home-7", f"device/{PLATFORM_OFFSET + 7}",
            "meter-reads/new/home-7", "meter-reads/latestread/home-7", "meter-reads/home-7/latest",
            "meter-reads/home-7", "buyer-reservation/my", "bulk-upload",
        ):
            program.get(f"/api/{route}")
        count = self.fleet.devices
        header, row = device_table(range(count + 2, count + 3)).splitlines()
        program.call("/api/device", **dict(zip(header.split(","), row.split(","))))
        program.call(f"/api/device/home-{count + 2}", "PATCH", projectName="Coast")
        start, end = (f"{day}T00:00:00.000Z" for day in self.fleet.earlier_day(4))
        for route in ("new/home-77", "home-78"):
            reads = [{"starttimestamp": start, "endtimestamp": end, "value": 300}]
            program.call(f"/api/meter-reads/{route}", type="History", unit="Wh", reads=reads)
        form = multipart({}, {"file": device_table(range(count + 3, count + 103))})
        job = program.send("POST", "/api/bulk-upload?bulkUploadType=Devices", *form).json["bulkUploadId"]
        program.call(f"/api/bulk-upload/{job}/confirm")
        for route in ("log", "status"):
            wait_for(program, f"/api/bulk-upload/bulk-upload-{route}/{job}", while_showing="InProgress")
        program = self.programs["buyer"]
        reservation = program.call(
            "/api/buyer-reservation", name="Homes", targetCapacityInMegaWattHour=1,
            deviceIds=[PLATFORM_OFFSET + 5 * self.size + 1 + number for number in range(self.size)],
            reservationStartDate=PERIOD["from"] + "T00:00:00.000Z", reservationEndDate=PERIOD["to"] + "T00:00:00.000Z",
        ).json["id"]
        program.get(f"/api/buyer-reservation/{reservation}")
        program.get(f"/api/certificate-log/issuer/certified/new/{reservation}")
        program.call(f"/api/buyer-reservation/endreservation/{reservation}", "DELETE")
        program.call("/api/auth/logout")

    def inboxes(self) -> None:
        page = self.owner.post("/my/sources", vendor="inbox:counters", name="Loggers")
        logger = self.fleet.client("logger", page.find(r"drecin_\w+"))
        logger.send("POST", "/write?precision=s", f"home-7 total=5 {int(time.time())}", "text/plain")

    def links(self) -> None:
        """Follows one link of each kind from the overview of each user."""
        for user in (self.owner, self.buyer, self.auditor, self.users["initiative"], self.users["aggregator"]):
            follow_links(user, ["/my"], "/my")
        for page in ("code", "move", "new-sheet", "recover", "register", "report"):
            self.fleet.client("visitor").get(f"/my/{page}")

    def public_pages(self) -> None:
        """Includes the manual. The files of /v1 and /log are not pages."""
        statements = [str(item["entry"]) for item in self.fleet.get("/v1/redemptions?limit=3")["items"]]
        urls = ["/", "/manual", "/search?q=homes", "/find?country=KEN", "/accounts/A2", *self.public]
        urls += [f"/redemptions/{number}" for number in (*statements, ",".join(statements))]
        follow_links(self.fleet.client("visitor"), urls, "/(?!my|v1/|log/)")

    def operations(self) -> None:
        """The node's routes that the runner uses: an operation's rounds, and a dry run of the largest group."""
        node = Client("integrator", self.fleet.ports["member"], self.fleet.log)
        entries = self.fleet.get("/v1/accounts/A2/transactions?limit=200")["items"]
        entry = max((one for one in entries if "round" in one), key=lambda one: one["round"]["number"])
        url = f"/v1/keys/{entry['signers'][0]['publicKey']}/operations/{entry['round']['operation']}"
        node.get(url).find(f'"entry":{entry["entry"]},')
        key = base64.b64encode(bytes.fromhex(self.fleet.get("/v1/accounts/A2")["keys"][0])).decode()
        case = {"kind": "DOCUMENT_KIND_CASE", "commitment": key, "readers": [1]}
        step = {"body": {"account": 2, "signers": [{"publicKey": key}], "commitDocument": case}}
        node.call("/v1/dry-run", steps=[step] * 300).find("documentCommitted")

    def suspension(self) -> None:
        """The device has certificates for sale, so the market must count its page again."""
        page, device = self.pages[5], f"D{6 * self.size}"
        before = time_market(self.fleet, self.buyer, page, "before a suspension")
        self.act("initiative", "device-suspend", device=device, reason="duplicate", note="Twice")
        during = time_market(self.fleet, self.buyer, page, "after a suspension")
        self.act("initiative", "device-reinstate", device=device)
        after = time_market(self.fleet, self.buyer, page, "after a reinstatement")
        if not during < before == after:
            raise WalkError(f"The page offers {before}, {during} and {after} kWh around a suspension.")

    def restart(self) -> None:
        before = self.fleet.get(f"/v1/pages/{self.pages[5]}")["availableKilowattHours"]
        self.fleet.restart()
        after = time_market(self.fleet, self.buyer, self.pages[5], "after a restart")
        if after != before:
            raise WalkError(f"The page offers {before} kWh before a restart, and {after} after it.")

    def sites(self) -> None:
        cloud = self.fleet.cloud
        for number in range(self.fleet.devices):
            cloud.add_site(f"home-{number}", "Africa/Nairobi", 100)
        login = {f"{kind}-{name}": text for name, text in cloud.credentials.items() for kind in ("ask", "password")}
        link = self.owner.post("/my/sources", vendor=cloud.vendor, name="Cloud", region="Test", **login).path
        source = link.removesuffix("/link")
        wait_for(self.owner, link)
        self.owner.get(f"{link}?table=sites")
        review = self.owner.post(link, do="all", zone="Africa/Nairobi", **{"from": str(TODAY)})
        fingerprint = review.find(r'name="links" value="(\w+)"')
        self.owner.post(review.path, do="confirm", links=fingerprint, unclaimed="yes").find("sites are linked")
        for url in ("/my", "/my/sources", f"{source}/findings"):
            self.owner.get(url)
        self.owner.post(source, do="delete", sure="yes")

    def closing(self) -> None:
        self.act("developer", "device-close", devices=self.parts[8])
        self.owner.post("/my/devices/close", device=f"D{self.fleet.devices}", sure="yes")
        self.owner.post(f"/my/devices/D{self.fleet.devices}", do="erase", sure="yes")

    def screen(self) -> None:
        """The last step, since the screen then works in the background."""
        self.auditor.post("/my/screen")
