"""A program with an account's own key, which writes documents that no form of drec would accept."""

import hashlib
import json
import os
import pathlib
import time

import nacl.signing

from harness.portal_client import Client

KINDS = {"page": 1, "evidence": 2, "request": 3, "message": 4, "case": 5}
#: The numbers of actions in a transaction's body.
REGISTER_DEVICES = 45
COMMIT_DOCUMENT = 55
SUBMIT_READS = 70


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number, value):
    """A field of a protobuf message. The canonical form leaves out empty ones."""
    if not value:
        return b""
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def tagged(tag, payload):
    return f"\0drec/{tag}/v1\0".encode() + payload


def sha256(content):
    return hashlib.sha256(content).digest()


def plain_hash(account, name):
    """The hash that programs up to 0.12.0 gave a device's name."""
    return sha256(tagged("external-id", int(account[1:]).to_bytes(8, "big") + name.encode()))


def canonical(value):
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def tree_root(leaves):
    if len(leaves) == 1:
        return sha256(b"\0" + leaves[0])
    left = 1 << ((len(leaves) - 1).bit_length() - 1)
    return sha256(b"\1" + tree_root(leaves[:left]) + tree_root(leaves[left:]))


class DocumentAuthor:
    def __init__(self, member_port, key_file, account):
        self.client = Client(member_port)
        self.key = nacl.signing.SigningKey(bytes.fromhex(json.loads(pathlib.Path(key_file).read_text())["seed"]))
        self.public_key = bytes(self.key.verify_key)
        self.account = int(account[1:])
        names = json.loads(self.client.ask("GET", "/v1/contents")[2])
        self.network = bytes.fromhex(names["network"])
        self.node = bytes.fromhex(names["node"])

    def authorization(self, purpose, commitment, seconds=None):
        seconds = int(time.time()) if seconds is None else seconds
        root = sha256(tagged(purpose, commitment + self.node))
        signed = self.key.sign(tagged("profile-read", self.network + root + (seconds % 2**64).to_bytes(8, "big")))
        return f"DREC key={self.public_key.hex()}, time={seconds}, signature={signed.signature.hex()}"

    def upload(self, kind, fields):
        """The commitment, or None if the node refuses the contents."""
        rows = [[os.urandom(16).hex(), name, value] for name, value in sorted({**fields, "kind": kind}.items())]
        root = tree_root([canonical(row) for row in rows])
        commitment = sha256(tagged("document", self.network + self.account.to_bytes(8, "big") + root))
        status, _, text = self.client.ask(
            "PUT", f"/v1/contents?author=A{self.account}", body=canonical({"fields": rows}),
            headers={"Content-Type": "application/json",
                     "Authorization": self.authorization("document-upload", commitment)})
        assert status in (204, 400, 422), text
        return commitment if status == 204 else None

    def send(self, kind, documents, readers, thread=None):
        """Commits the documents that the node takes, and returns their numbers with their fields."""
        taken = {commitment: fields for fields in documents if (commitment := self.upload(kind, fields))}
        results = self.commit(kind, taken, readers, thread) if taken else []
        assert all(result["status"] == 200 for result in results), results
        return [(result["body"]["entry"], fields) for result, fields in zip(results, taken.values())]

    def commit(self, kind, commitments, readers, thread=None):
        """The result of each commitment, whether its contents were uploaded or not."""
        numbers = b"".join(varint(number) for number in sorted(int(reader[1:]) for reader in readers))
        rest = field(4, numbers) + field(5, 0 if thread is None else thread + 1)
        return self.submit(field(COMMIT_DOCUMENT, field(2, KINDS[kind]) + field(3, one) + rest) for one in commitments)

    def register_device(self, profile_root, meter_key=b"", name_hash=None):
        """The result for a device of 20 kW in Kenya. No command lets its user choose the root."""
        details = {1: 1, 2: b"KEN", 3: 100, 4: 110, 5: 20_000, 6: 1_600_000_000, 7: 1, 8: 1, 9: 1}
        details |= {13: meter_key, 14: profile_root}
        device = field(1, name_hash or os.urandom(32)) + field(2, b"".join(field(*one) for one in details.items()))
        return self.submit([field(REGISTER_DEVICES, field(1, device))])[0]

    def submit_signed(self, rows, meters):
        """The result for rows of device, start, end and Wh from before the registration, each with its meter's key."""
        records = [b"".join(number.to_bytes(8, "big") for number in row) + b"\1" for row in rows]
        signatures = [meter.sign(tagged("read", self.network + record)).signature
                      for meter, record in zip(meters, records, strict=True)]
        columns = [*zip(*rows, strict=True), [1] * len(rows)]
        reads = b"".join(field(number, b"".join(map(varint, column))) for number, column in enumerate(columns, 1))
        reads += b"".join(field(6, signature) for signature in signatures)
        root = tree_root([record + signature for record, signature in zip(records, signatures, strict=True)])
        empty_action = varint(SUBMIT_READS << 3 | 2) + b"\0"
        return self.submit([field(7, root) + field(8, len(rows)) + empty_action], reads)[0]

    def submit(self, actions, reads=b""):
        nonce = int(json.loads(self.client.ask("GET", f"/v1/keys/{self.public_key.hex()}")[2])["highestNonce"])
        batch = b"".join(field(1, self.transaction(action, number) + field(3, reads))
                         for number, action in enumerate(actions, nonce + 1))
        return json.loads(self.client.ask("POST", "/v1/submissions", body=batch, headers={
            "Content-Type": "application/protobuf", "Prefer": "wait=30, return=minimal"})[2])["results"]

    def operation(self, name):
        """What the node knows of the operation with this id."""
        return json.loads(self.client.ask("GET", f"/v1/keys/{self.public_key.hex()}/operations/{name.hex()}")[2])

    def group(self, steps):
        """Each step is the fields of its body that follow `group`."""
        nonce = int(self.operation(bytes(16))["highestNonce"])
        heads = [self.head(nonce + 1 + position) for position in range(len(steps))]

        def bodies(digest):
            return [head + field(9, field(1, digest) + field(2, position) + field(3, len(steps))) + step
                    for position, (head, step) in enumerate(zip(heads, steps, strict=True))]

        digest = sha256(tagged("group", b"".join(map(sha256, bodies(b"")))))
        return b"".join(field(4, self.signed(body)) for body in bodies(digest))

    def case_round(self, operation, number=0):
        """A group that opens a case with the initiative, and adds a document to it by a reference."""
        case = field(COMMIT_DOCUMENT, field(2, KINDS["case"]) + field(3, os.urandom(32)) + field(4, b"\1"))
        start = field(10, field(1, operation) + field(2, 1) + field(3, number))
        return self.group([start + case, field(12, 1) + case])

    def post(self, transaction):
        status, _, text = self.client.ask("POST", "/v1/transactions", body=transaction, headers={
            "Content-Type": "application/protobuf", "Prefer": "wait=30"})
        return status, json.loads(text)

    def transaction(self, action, nonce):
        return self.signed(self.head(nonce) + action)

    def head(self, nonce):
        body = field(1, 1) + field(2, self.network) + field(3, self.account)
        body += field(4, field(1, self.public_key) + field(2, nonce))
        return body + field(5, int(time.time()) + 3_600) + field(6, 1)

    def signed(self, body):
        return field(1, body) + field(2, self.key.sign(tagged("transaction", body)).signature)
