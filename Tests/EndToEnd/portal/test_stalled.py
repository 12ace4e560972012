"""A signature in the portal while too few authorities are there: it is received, and the page tells
later what came of it.
"""

import concurrent.futures
import re
import shutil
import unittest
import urllib.parse

import pytest

from harness import processes
from harness.cluster import Network
from harness.cluster_case import Ledger
from harness.portal_client import Client

pytestmark = pytest.mark.heavy

VALUES = {"deed": "use", "amount": "4", "beneficiary": "Blue Lake", "location": "Deutschland",
          "purpose": "Scope 2 report", "period": "2025"}


@pytest.mark.slow
class StalledPortalTests(unittest.TestCase):
    def setUp(self):
        folder = processes.folder("drec-stalled-")
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        self.network = Network(folder, authorities=2, observers=0, trial_because="readings with fixed dates")
        self.addCleanup(self.network.close)
        self.node, self.other = self.network.nodes
        port = processes.free_port()
        self.node.write(portal={"port": port})
        self.network.start()
        self.ledger = Ledger(self.network)
        self.person = Client(port)
        link = self.network.drec(
            "portal", "invite", "Ann", "--config", self.node.configuration, *self.ledger.developer,
            node=self.node).stdout.strip()
        self.assertEqual(self.person.join(link, "ann")[:2], (303, "/my"))

    def test_what_is_received_is_told_later(self):
        review = self.person.ask(
            "GET", "/my/certificates/review?" + urllib.parse.urlencode(VALUES))[2]
        number = re.search(r'name="number" value="([0-9a-f]+)"', review).group(1)
        self.other.pause()
        form = {**VALUES, "number": number}
        # Somebody is invited at the same moment, with the same key.
        with concurrent.futures.ThreadPoolExecutor() as pool:
            invited = pool.submit(
                self.person.ask, "POST", "/my/people", {"name": "Ben", "role": "trading"})
            status, page, _ = self.person.ask("POST", "/my/certificates/sign", form)
        link = re.search(r'href="(/my/join[^"]*)"', invited.result()[2]).group(1)
        self.assertIn("It does not work yet", invited.result()[2])
        self.assertIn("has not confirmed", self.person.ask("GET", link)[2])
        self.assertEqual((status, page[:9]), (303, "/my/sent/"))
        text = self.person.ask("GET", page)[2]
        self.assertIn("Received, not final", text)
        self.assertIn('http-equiv="refresh"', text)
        # The same form again is the same use.
        self.assertEqual(self.person.ask("POST", "/my/certificates/sign", form)[1], page)
        banner = "The network cannot confirm transactions"
        processes.poll("pages show the stall", lambda: banner in self.person.ask("GET", "/my/devices")[2])
        self.other.resume()
        processes.poll("the banner goes", lambda: banner not in self.person.ask("GET", "/my/devices")[2])
        receipt = processes.poll(
            lambda: "it is final: " + self.node.account(), lambda: self.person.ask("GET", page)[1])
        self.assertIn("signed, and final", self.person.ask("GET", receipt)[2])
        processes.poll("Ben can join", lambda: "Choose how" in self.person.ask("GET", link)[2])
        used = self.node.ask("/v1/redemptions")["items"]
        self.assertEqual([item["kilowattHours"] for item in used], [4])

    def test_what_the_ledger_does_not_know_is_not_promised(self):
        self.assertIn("Not found on the ledger", self.person.ask("GET", "/my/sent/" + "0" * 64)[2])
        self.assertEqual(self.person.ask("GET", "/my/sent/%3Cb%3E")[1], "/my")
