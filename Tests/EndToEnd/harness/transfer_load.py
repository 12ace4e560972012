"""Clients that transfer one D-REC after another, and send the same bytes to the next node if theirs is away."""

import collections
import concurrent.futures
import http.client
import itertools
import json
import pathlib
import threading
import time
import urllib.error
import urllib.request

import nacl.signing

from harness.document_author import field, sha256, tagged
from harness.processes import poll

#: The number of `trade` in a transaction's body.
TRADE = 91
#: Above the nonces that the seller's key used for its device and readings.
FIRST_NONCE = 1 << 62
#: A key's nonces in flight must stay within 1,024 of each other.
MOST_AHEAD = 500

Transfer = collections.namedtuple("Transfer", "id entry attempts seconds")


class TransferLoad:
    """Moves the D-RECs of one series to the buyer while it is entered, with one client for each member port."""

    def __init__(self, ports, network_hash, key_file, seller, buyer, project, vintage, days_ahead=0):
        self.ports = ports
        self.lifetime = 86_400 * days_ahead + 3_600
        self.seller = int(seller[1:])
        self.buyer = int(buyer[1:])
        self.network = bytes.fromhex(network_hash)
        self.key = nacl.signing.SigningKey(bytes.fromhex(json.loads(pathlib.Path(key_file).read_text())["seed"]))
        self.series = field(1, project) + field(2, vintage)
        #: The transfers that a node reported as final, and their number by that node's port.
        self.final = []
        self.acknowledged = collections.Counter()
        self.sent = 0
        self.pending = set()
        self.changed = threading.Condition()
        self.is_over = False

    def __enter__(self):
        self.pool = concurrent.futures.ThreadPoolExecutor(len(self.ports))
        self.clients = [self.pool.submit(self.send_until_over, index) for index in range(len(self.ports))]
        return self

    def __exit__(self, *_):
        with self.changed:
            self.is_over = True
            self.changed.notify_all()
        self.pool.shutdown()
        self.raise_failures()

    def raise_failures(self):
        for client in self.clients:
            if client.done():
                client.result()

    def await_more(self, count, ports):
        """Waits until each of these nodes has acknowledged this many further transfers."""
        goals = {port: self.acknowledged[port] + count for port in ports}

        def is_reached():
            self.raise_failures()
            return all(self.acknowledged[port] >= goal for port, goal in goals.items())

        poll(lambda: f"{self.acknowledged} reaches {goals}", is_reached)

    def take_serial(self):
        with self.changed:
            self.changed.wait_for(lambda: self.is_over or self.sent - min(self.pending, default=self.sent) < MOST_AHEAD)
            if self.is_over:
                return None
            self.sent += 1
            self.pending.add(self.sent)
            return self.sent

    def send_until_over(self, index):
        while serial := self.take_serial():
            port, transfer = self.send(serial, self.ports[index:] + self.ports[:index])
            with self.changed:
                self.final.append(transfer)
                self.acknowledged[port] += 1
                self.pending.remove(serial)
                self.changed.notify_all()

    def send(self, serial, ports):
        action = field(1, self.series + field(3, serial) + field(4, serial)) + field(2, self.buyer)
        body = field(1, 1) + field(2, self.network) + field(3, self.seller)
        body += field(4, field(1, bytes(self.key.verify_key)) + field(2, FIRST_NONCE + serial))
        body += field(5, int(time.time()) + self.lifetime) + field(6, 1) + field(TRADE, action)
        signed = tagged("transaction", body)
        envelope = field(1, body) + field(2, self.key.sign(signed).signature)
        turns = itertools.cycle(ports)
        tried = []

        def attempt():
            tried.append(next(turns))
            return submit(tried[-1], envelope)

        began = time.monotonic()
        result = poll(f"transfer {serial} is final", attempt)
        return tried[-1], Transfer(sha256(signed).hex(), result["entry"], len(tried), time.monotonic() - began)


def submit(port, envelope):
    """The result if the transaction is final, or None if it must be sent again. A refusal fails."""
    request = urllib.request.Request(f"http://127.0.0.1:{port}/v1/transactions", envelope, {
        "Content-Type": "application/protobuf", "Prefer": "wait=30, return=minimal"})
    try:
        with urllib.request.urlopen(request, timeout=60) as response:
            return json.load(response) if response.status == 200 else None
    except urllib.error.HTTPError as error:
        assert error.code == 503, error.read()
        return None
    except (OSError, http.client.HTTPException):
        return None
