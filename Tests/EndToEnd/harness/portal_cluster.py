"""Authorities whose first node has a portal, with a developer who is logged in there."""

import contextlib
import datetime
import json
import os
import pathlib
import re
import sqlite3
import time

from harness import processes
from harness.cluster import Network
from harness.cluster_case import Ledger
from harness.portal_client import Client


class PortalCluster:
    def __init__(self, authorities, portal_on_observer=False, rules=None):
        self.folder = processes.folder("drec portal ")
        # A network of one node has no port for peers.
        observers = int(authorities == 1 or portal_on_observer)
        self.network = Network(self.folder, authorities=authorities, observers=observers,
                               trial_because="readings with fixed dates")
        processes.at_end(self.network.close)
        if rules:
            self.start_under(rules)
        self.node = self.network.nodes[-1 if portal_on_observer else 0]
        self.port = processes.free_port()
        self.node.write(portal={"port": self.port})
        self.environment = {}
        if portal_on_observer:
            self.trust_observer()
        self.network.start(*(self.network.nodes if portal_on_observer else self.network.authorities))
        self.network.await_connections(self.network.authorities)
        self.ledger = Ledger(self.network)
        self.account, self.buyer = self.ledger.developer[3], self.ledger.buyer
        self.person = Client(self.port)
        self.person.join(
            self.drec(
                "portal", "invite", "Ann", "--config", self.node.configuration, *self.ledger.developer
            ).stdout.strip(),
            "ann",
        )
        self.token = self.person.token()
        self.day = datetime.date(2024, 1, 1)

    def start_under(self, rules):
        """Gives a network of one authority a genesis file with older rules."""
        genesis = pathlib.Path(self.network.directory, "genesis.json")
        genesis.write_text(re.sub(r'"rules":\d+', f'"rules":{rules}', genesis.read_text()))
        fresh = pathlib.Path(self.folder, "fresh")
        self.network.drec("node", "init", str(fresh), "--genesis", str(genesis),
                          "--vote-key", f"{self.network.directory}/keys/node-0/vote.key")
        for database in fresh.glob("*.sqlite*"):
            database.replace(pathlib.Path(self.network.authorities[0].directory, database.name))

    def trust_observer(self):
        """Makes the first authority and the portal's observer one member."""
        shown = self.network.drec("key", "show", self.node.settings()["tlsKey"], "--json").stdout
        readers = pathlib.Path(self.folder, "readers")
        readers.write_text(json.loads(shown)["publicKey"] + "\n")
        self.network.authorities[0].write(profileReaders=str(readers))
        self.node.write(profilesFrom="authority-0")

    def drec(self, *arguments, **options):
        return self.network.drec(*arguments, node=self.node, **options)

    def start(self, flags=()):
        """Starts the first node, and waits until its portal answers or it has ended."""
        self.node.start(self.environment, flags)

        def answers():
            with contextlib.suppress(OSError):
                return Client(self.port).ask("GET", "/readyz")[0] == 200

        processes.poll(self.node.account, lambda: not self.node.runs or answers())

    def act(self, what, body, key):
        """The status and the JSON of a request with the token."""
        is_table = isinstance(body, str)
        status, _, text = Client(self.port).ask(
            "POST",
            f"/v1/acting/{self.account}/{what}",
            body=body if is_table else json.dumps(body),
            headers={
                "Authorization": f"Bearer {self.token}",
                "Idempotency-Key": key,
                "Content-Type": "text/csv" if is_table else "application/json",
            },
        )
        return status, json.loads(text)

    def finish(self, *request):
        """The same, sent again for as long as it is in progress."""
        return processes.poll(self.node.account, lambda: (answer := self.act(*request))[0] != 202 and answer)

    def new_readings(self, days):
        """A table of days that no earlier one had, with 10 kWh each."""
        dates = [self.day + datetime.timedelta(number) for number in range(days + 1)]
        self.day = dates[-1]
        return "device,start,end,wh\n" + "".join(
            f"roof,{a},{b},10000\n" for a, b in zip(dates, dates[1:], strict=False)
        )

    def change_file(self, statement, *values):
        path = os.path.join(self.node.directory, "portal", "portal.sqlite")
        with contextlib.closing(sqlite3.connect(path, timeout=60)) as file, file:
            return file.execute(statement, values).fetchall()

    def make_orders_due(self):
        self.change_file("UPDATE standing_order SET next = ?", int(time.time()) - 1)

    def order_notes(self):
        page = re.sub("</?bdi>", "", self.person.ask("GET", "/my/orders")[2])
        return re.findall(r"[A-Z][a-z]+ 20\d\d: ([^<]*)", page)

    def bought(self, node=None):
        return sum(lot["kilowattHours"] for lot in (node or self.node).pages(f"/v1/lots?owner={self.buyer}"))

    def redeemed(self, node=None):
        return [item["kilowattHours"] for item in (node or self.node).pages("/v1/redemptions")]
