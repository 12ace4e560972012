"""Settings, logins and keys of the fleet's owner, and the work of its sponsor."""

import email.policy
import hashlib
import time

# Tests are not type-checked.
from harness import processes  # type: ignore[import-not-found]
from harness.login_codes import code  # type: ignore[import-not-found]

from fleet_walk.client import Client, multipart
from fleet_walk.fleet import PASSWORD, Fleet


class Administration:
    def __init__(self, fleet: Fleet, users: dict[str, Client], programs: dict[str, Client]) -> None:
        self.fleet = fleet
        self.owner = users["developer"]
        self.sponsor = users["initiative"]
        self.programs = programs

    def notifications(self) -> None:
        self.owner.get("/my/email")
        self.owner.post("/my/email", address="owner@example.org", password=PASSWORD)
        mailbox = self.fleet.mailbox
        processes.poll("the mail has arrived", mailbox.exists)
        message = email.message_from_bytes(mailbox.read_bytes(), policy=email.policy.default)
        secret = message.get_content().partition("code=")[2].strip()
        self.owner.get(f"/my/email/confirm?code={secret}")
        self.owner.post("/my/email/confirm", code=secret)
        # The node itself is the receiver, since only the form is timed.
        self.owner.post("/my/webhooks", do="add", url=f"http://127.0.0.1:{self.fleet.ports['public']}/in")
        self.owner.get("/my/webhooks")

    def logins(self) -> None:
        secret = self.owner.get("/my/you").find(r'name="secret" value="(\w+)"')
        step = int(time.time()) // 30
        self.owner.post("/my/you", do="on", secret=secret, password=PASSWORD, code=code(secret, step))
        phone = self.fleet.client("developer")
        phone.post("/my/login", login="developer", password=PASSWORD)
        phone.post("/my/code", code=code(secret, step + 1))
        mover = self.fleet.client("visitor")
        mover.post("/my/move", account="A2", login="mover", name="Mover", password=PASSWORD)
        request = mover.get("/my/request.json").text
        self.owner.send("POST", "/my/keys", *multipart({"do": "admit"}, {"file": request}))
        self.owner.post("/my/restored")
        key = self.owner.get("/my/new-sheet").find(r">([0-9a-f]{64})<")
        self.programs["developer"].call("/v1/acting/A2/account-recover", takeoverKey=key)
        self.programs["developer"].call("/v1/acting/A2/account-veto")

    def new_accounts(self) -> None:
        person = {"login": "amina", "name": "Amina", "password": PASSWORD}
        applicant = self.fleet.client("applicant")
        company = {"legalName": "Hill School", "registration": "7", "address": "Kisumu", "contact": "0431"}
        applicant.post("/my/register", kind="developer", country="KEN", terms="yes", **company, **person)
        application = self.sponsor.get(self.sponsor.get("/my/clients").find(r"/my/applications/\d+"))
        self.sponsor.post("/my/clients", application=application.number, choice="accept", sure="yes")
        applicant.get("/my")
        sheet = applicant.get("/my/sheet")
        applicant.post("/my/sheet")
        printed = {"account": sheet.find(r"<dd>(A\d+)<"), "code": sheet.find(r"<code>([0-9a-f ]{79})<")}
        self.fleet.client("applicant").post("/my/recover", **printed, **person)
        program = self.programs["initiative"]
        program.call("/v1/acting/A1/accounts", kind="buyer", legalName="Lake", country="KEN", person="Grace")
        program.call(
            "/api/user/register", firstName="Jo", lastName="Oti", email="jo@example.org",
            organizationType="Developer", orgName="River Ltd", orgAddress="Nairobi",
        )

    def oversight(self) -> None:
        self.fleet.client("visitor").post("/my/report", about="A2", text="The roof is empty")
        self.sponsor.post("/my/network", power="policy", buyerFee="1.5")
        Client("operator", self.fleet.ports["member"], self.fleet.log).get("/operation")
        program = self.programs["developer"]
        form = multipart({"to": "A4", "subject": "Contract"}, {"file": "%PDF-1.7"})
        number = program.send("POST", "/v1/acting/A2/document-send", *form).json["number"]
        document = program.get(f"/v1/acting/A2/documents/{number}")
        program.get(f"{document.path}/{hashlib.sha256(b'%PDF-1.7').hexdigest()}")
