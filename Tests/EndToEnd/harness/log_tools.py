"""Checkpoints, tiles and mirrors of the log, implemented without any of the node's code."""

import base64
import hashlib
import http.server
import json
import re
import shutil
import struct
import threading
import unittest
import urllib.error
import urllib.request

import nacl.exceptions
import nacl.signing

from harness import processes
from harness.cluster import Network
from harness.cluster_case import Ledger
from harness.processes import poll

PLAIN, COSIGNATURE = 0x01, 0x04


# ---- Notes


class BadNote(Exception):
    pass


class Note:
    """A signed note, read strictly: text, an empty line, signature lines and nothing else."""

    LINE = re.compile("\u2014 ([^ +]+) ([A-Za-z0-9+/]+={0,2})\n")

    def __init__(self, raw):
        whole = raw.decode("utf-8")  # strict
        if any(ord(letter) < 0x20 and letter != "\n" for letter in whole):
            raise BadNote("a control character")
        head, mark, tail = whole.rpartition("\n\n")
        if not mark:
            raise BadNote("no empty line")
        self.text = head + "\n"
        self.signatures = []
        while tail:
            match = self.LINE.match(tail)
            if not match:
                raise BadNote(f"no signature line: {tail!r}")
            sealed = base64.b64decode(match[2], validate=True)
            if base64.b64encode(sealed).decode() != match[2]:
                raise BadNote("base64 in another spelling")
            self.signatures.append((match[1], sealed[:4], sealed[4:]))
            tail = tail[match.end():]
        if not self.signatures:
            raise BadNote("no signature")


def key_id(name, kind, key):
    return hashlib.sha256(name.encode() + b"\n" + bytes([kind]) + key).digest()[:4]


def escaped(name):
    """A name as a part of a key's name."""
    kept = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-._"
    return "".join(chr(byte) if byte in kept else f"%{byte:02X}" for byte in name.encode())


def verifies(key, message, signature):
    try:
        nacl.signing.VerifyKey(key).verify(message, signature)
        return True
    except nacl.exceptions.BadSignatureError:
        return False


class Checkpoint:
    """A checkpoint without extension lines, and who has signed it."""

    def __init__(self, raw, origin, log_keys, cosigners):
        """`log_keys` may sign as the log, `cosigners` are keys by name; bad ones are refused."""
        note = Note(raw)
        lines = note.text.split("\n")
        if len(lines) != 4 or lines[3] != "" or lines[0] != origin:
            raise BadNote("no checkpoint of this log")
        if not re.fullmatch("0|[1-9][0-9]*", lines[1]):
            raise BadNote("no size")
        self.size = int(lines[1])
        self.root = base64.b64decode(lines[2], validate=True)
        if len(self.root) != 32 or base64.b64encode(self.root).decode() != lines[2]:
            raise BadNote("no root")
        self.text = note.text
        self.logs, self.cosigned = set(), {}
        plain = {(origin, key_id(origin, PLAIN, key)): key for key in log_keys}
        witness = {(name, key_id(name, COSIGNATURE, key)): key for name, key in cosigners.items()}
        for name, number, sealed in note.signatures:
            if (name, number) in plain:
                if not verifies(plain[name, number], note.text.encode(), sealed):
                    raise BadNote(f"bad signature of {name}")
                self.logs.add(plain[name, number])
            elif (name, number) in witness:
                if len(sealed) != 72:
                    raise BadNote("no cosignature")
                moment, = struct.unpack(">Q", sealed[:8])
                message = f"cosignature/v1\ntime {moment}\n{note.text}".encode()
                if not verifies(witness[name, number], message, sealed[8:]):
                    raise BadNote(f"bad cosignature of {name}")
                self.cosigned[name] = moment


# ---- The tree, RFC 9162 section 2.1


def leaf(entry):
    return hashlib.sha256(b"\x00" + entry).digest()


def node(left, right):
    return hashlib.sha256(b"\x01" + left + right).digest()


def root(leaves):
    if not leaves:
        return hashlib.sha256(b"").digest()
    if len(leaves) == 1:
        return leaves[0]
    width = 1
    while width * 2 < len(leaves):
        width *= 2
    return node(root(leaves[:width]), root(leaves[width:]))


def number_path(number):
    groups = [f"{number % 1000:03}"]
    while number >= 1000:
        number //= 1000
        groups.insert(0, f"x{number % 1000:03}")
    return "/".join(groups)


def tile_path(level, number, width):
    return f"/log/tile/{level}/{number_path(number)}" + ("" if width == 256 else f".p/{width}")


class Mirror:
    """All tiles and entries of a log of a size, fetched from a node."""

    def __init__(self, source, size):
        self.source = source
        self.hashes = self.level(0, size)
        self.entries = []
        for number, width in self.widths(size):
            path = tile_path("entries", number, width)
            bundle = self.fetch(path)
            for _ in range(width):
                length, = struct.unpack(">H", bundle[:2])
                self.entries.append(bundle[2:2 + length])
                bundle = bundle[2 + length:]
            if bundle:
                raise AssertionError(f"{path} has more than {width} entries")

    @staticmethod
    def widths(count):
        return [(start // 256, min(256, count - start)) for start in range(0, count, 256)]

    def level(self, level, count):
        hashes = []
        for number, width in self.widths(count):
            tile = self.fetch(tile_path(level, number, width))
            if len(tile) != 32 * width:
                raise AssertionError(f"tile {level}/{number} of {width} has {len(tile)} bytes")
            hashes += [tile[at:at + 32] for at in range(0, len(tile), 32)]
        return hashes

    def fetch(self, path):
        status, body = self.source.get(path)
        if status != 200:
            raise AssertionError(f"{self.source}{path}: {status} {body}")
        return body


def address(node):
    return f"http://{node.host}:{node.public}"


def log_of(node):
    return address(node) + "/log"


class QuietServer(http.server.ThreadingHTTPServer):
    """Says nothing of clients that leave in the midst of an answer."""

    def handle_error(self, request, client_address):
        pass


class Liar:
    """Passes on what a node serves, but for one address, whose answer it alters.

    What is `busy` is refused with the `status`, once.
    """

    def __init__(self, base):
        liar = self
        self.path, self.alter = None, None
        self.busy, self.status = set(), 503

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self):
                if self.path in liar.busy:
                    liar.busy.remove(self.path)
                    self.send_response(liar.status)
                    self.send_header("Retry-After", "1")
                    self.send_header("Content-Length", "0")
                    return self.end_headers()
                try:
                    with urllib.request.urlopen(base + self.path, timeout=60) as answer:
                        status, body = answer.status, answer.read()
                except urllib.error.HTTPError as error:
                    status, body = error.code, error.read()
                if self.path == liar.path:
                    body = liar.alter(body)
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = QuietServer(("127.0.0.1", 0), Handler)
        self.base = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self):
        self.server.shutdown()
        self.server.server_close()


def flip(place):
    """Alters one bit of a byte."""
    def alter(body):
        at = place % len(body)
        return body[:at] + bytes([body[at] ^ 1]) + body[at + 1:]
    return alter


class LogNetwork(unittest.TestCase):
    """A network of four authorities and an observer, whose log grows."""

    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec log ")
        cls.network = None
        try:
            cls.network = Network(cls.folder, trial_because="changes without notice")
            cls.network.start()
            cls.found()
        except BaseException:
            cls.tearDownClass()
            raise

    @classmethod
    def tearDownClass(cls):
        if cls.network:
            cls.network.close()
        shutil.rmtree(cls.folder, ignore_errors=True)

    @classmethod
    def found(cls):
        """What a verifier is told beforehand: the founding document, and the keys in it."""
        status, genesis = cls.network.nodes[0].get("/v1/genesis")
        assert status == 200
        cls.genesis = json.loads(genesis)
        hash = hashlib.sha256(genesis).hexdigest()  # it is served in its canonical form
        cls.origin = f"drec/{cls.genesis['name']}/{hash[:16]}"
        cls.keys = [bytes.fromhex(seat["logKey"]) for seat in cls.genesis["authorities"]]
        cls.cosigners = {
            f"{cls.origin}/{escaped(seat['name'])}": key
            for seat, key in zip(cls.genesis["authorities"], cls.keys)}
        cls.quorum = len(cls.keys) - (len(cls.keys) - 1) // 3

    def raw(self, source, size=0):
        """The checkpoint, once it has the size."""
        def fetch():
            status, body = source.get("/log/checkpoint")
            return body if status == 200 and int(body.split(b"\n")[1]) >= size else None
        return poll(lambda: f"a checkpoint of {size}: {source.get('/log/checkpoint')} "
                    + source.account(), fetch)

    def checkpoint(self, source, size=0):
        return Checkpoint(self.raw(source, size), self.origin, self.keys, self.cosigners)

    def grow(self, count, node):
        """Writes some entries through a node, each a trade; gives the log's size."""
        if not hasattr(self, "ledger"):
            type(self).ledger = Ledger(self.network)
        serials = [next(self.ledger.serials) for _ in range(count)]
        self.network.drec(
            "bench", "load", "--range", f"{self.ledger.series}-{serials[0]}..{serials[-1]}",
            "--to", self.ledger.buyer, *self.ledger.developer, node=node)
        return node.await_status()["logSize"]


def submitted(envelope):
    """Body and signatures of a SignedTransaction: fields 1 and 2 of the Protobuf message."""
    parts, rest = b"", envelope
    while rest:
        tag, length, shift = rest[0], 0, 0
        rest = rest[1:]
        while True:
            byte, rest = rest[0], rest[1:]
            length |= (byte & 127) << shift
            shift += 7
            if byte < 128:
                break
        if tag in (1 << 3 | 2, 2 << 3 | 2):
            parts += rest[:length]
        rest = rest[length:]
    return parts
