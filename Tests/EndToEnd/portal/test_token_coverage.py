"""Each command that signs has a token's route, or a reason why it has none."""

import json
import re

from harness import reference
from harness.portal_client import Client, PortalNetwork
from harness.settings import ROOT

#: The routes that are not named after their command.
ROUTES = {
    "accounts": "account register",
    "attestations": "attestation attest",
    "devices": "device (register|import|update)",
    "document-approve": "review approve|readings review",
    "documents/{id}": "document show",
    "earnings": "sale earnings",
    "page-publish": "project publish",
    "pool-open": "pool (assign|enrol)",
    "readings": "readings submit",
    "readings-issue": "(attestation )?issue",
    "redemptions": "redeem",
    "registry-files/{id}": "registry export",
    "registry-request": "reservation request-certificates",
    "reservations": "reservation ask",
    "sales": "sale (list|show)",
    "transfers": "transfer",
}
EXCEPTIONS = {
    "members govern with their own keys": "(attestor|authority|parameters|pending|programme|yield|release) .*"
    "|account (approve|suspend)",
    "operators run it beside the node": "(node|bench|portal|platform) .*",
    "access and private data are left to people": "account (keys .*|delegation .*|take-over|admit)|.* profile .*",
    "it mends a rare mistake or event": "write-off|attestation revoke|reservation change"
    "|device (sell|take-over|replace-meter)",
    "a person must read the evidence": "review queue|inspection visits|registry (record.*|refuse|cancel|retired)",
    "it signs no transaction, and needs the key only for private names": "device list|readings preview",
    "programs sell by invoice, not for EDM": "(offer|units) .*",
}


def takes_key(command):
    return any(argument["shouldDisplay"] and {"kind": "long", "name": "key"} in argument.get("names", [])
               for argument in command.get("arguments", []))


class TokenCoverageTests(PortalNetwork):
    trial_because = "readings with fixed dates"

    def test_commands_have_routes(self):
        commands = reference.descendants(reference.dumped(reference.DUMP_HELP)["command"])
        signing = {" ".join([*one["superCommands"][1:], one["commandName"]]) for one in commands if takes_key(one)}
        paths = json.loads(Client(self.port).ask("GET", "/openapi.json")[2])["paths"]
        routes = {path.removeprefix("/v1/acting/{account}/") for path in paths}
        left = {name for name in signing if name.replace(" ", "-") not in routes}
        self.assertLessEqual(ROUTES.keys(), routes)
        for pattern in *ROUTES.values(), *EXCEPTIONS.values():
            matching = {name for name in left if re.fullmatch(pattern, name)}
            self.assertTrue(matching, pattern)
            left -= matching
        self.assertEqual(left, set())

    def test_tokens_attest_issue_and_apply_at_the_registry(self):
        def program(name, party):
            token = self.member(name, party[1]).token(name, "all")

            def call(route, body=None):
                """Posts a table or an object, if there is one."""
                is_json = isinstance(body, dict)
                headers = {"Authorization": f"Bearer {token}",
                           "Content-Type": "application/json" if is_json else "text/csv"}
                status, _, text = Client(self.port).ask(
                    "GET" if body is None else "POST", f"/v1/acting/{party[0]}/{route}", headers=headers,
                    body=json.dumps(body) if is_json else body, errors="replace")
                self.assertEqual(status, 200, text)
                return json.loads(text) if text.startswith("{") else text

            return call

        account = self.register("developer")
        _, people = self.attested_project(account[1])
        owner = program("owner", account)
        attestors = [program(kind, people[kind]) for kind in ("auditor", "metering-operator")]
        self.drec("programme", "set", f"{ROOT}/Genesis/programmes.csv", "--only", "1",
                  "--registrar", people["registry"][0], *self.initiative)
        devices = "externalId,latitude,longitude,countryCode,capacity,commissioningDate\n"
        owner("devices", devices + "BARN,-1.2,36.8,KEN,150,2020-01-01\n")
        owner("account-declare", {"ownAttributes": "yes", "notTraded": "yes", "tradeAccount": "T-1"})
        facility = {"facility": "F-2", "attested": "yes", "devices": "BARN", "from": "2023-01-01"}
        pool = owner("pool-open", facility)["pool"]
        table = "device,start,end,wh\nBARN,2023-06-01,2023-06-04,1400000\n"
        self.assertEqual(owner("dry-run/readings?timeZone=UTC", table)["result"]["recorded"], 1)
        self.assertEqual(owner("readings?timeZone=UTC", table)["result"]["heldWattHours"], 1_400_000)
        wrong = attestors[0]("attestations?time-zone=UTC", table.replace("400", "300"))
        self.assertEqual((wrong["attested"], wrong["differing"]), (0, 1))
        for attestor in attestors:
            self.assertEqual(attestor("attestations?timeZone=UTC", table)["attested"], 1)
        owner("readings-issue", {})
        self.assertEqual(self.json("lot", "list", "--owner", account[0])["items"][0]["kilowattHours"], 1_400)

        certificate = f"EAC{pool[1:]}-2023-1"
        owner("registry-request", {"certificates": certificate})
        self.assertEqual([(task["step"], task["eacs"]) for task in owner("registry-tasks")["items"]],
                         [("apply", certificate)])
        self.assertIn("issue.json", owner(f"registry-files/{certificate}"))
