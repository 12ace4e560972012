"""A client of a node's server-sent events."""

import json
import math
import re
import socket

from harness.processes import PATIENCE


class Listener:
    """Reads a stream of events from a plain socket, as the standard says (WHATWG HTML 9.2)."""

    def __init__(self, port, query="", last=None, host="127.0.0.1"):
        self.socket = socket.create_connection((host, port), timeout=PATIENCE)
        head = f"GET /v1/events{query} HTTP/1.1\r\nHost: {host}\r\nAccept: text/event-stream\r\n"
        if last:
            head += f"Last-Event-ID: {last}\r\n"
        self.socket.sendall((head + "\r\n").encode())
        self.file = self.socket.makefile("rb")
        self.status = int(self.file.readline().split()[1])
        self.headers = {}
        while line := self.file.readline().strip():
            name, value = line.decode().split(":", 1)
            self.headers[name.lower()] = value.strip()
        self.last, self.rest, self.ended_well = None, b"", False

    def chunk(self):
        """The next chunk of the body; empty at its end, None where the connection breaks off."""
        line = self.file.readline()
        if not line.endswith(b"\r\n"):
            return None
        data = self.file.read(int(line, 16) + 2)
        return data[:-2] if data.endswith(b"\r\n") else None

    def frames(self, limit=math.inf):
        """What stands between empty lines of so many bytes, as fields by name; the latest id is
        kept."""
        while limit > 0 and (chunk := self.chunk()):
            chunk = chunk[:min(len(chunk), limit)]
            limit -= len(chunk)
            self.rest += chunk
            while b"\n\n" in self.rest:
                frame, self.rest = self.rest.split(b"\n\n", 1)
                fields = {}
                for line in frame.decode().split("\n"):
                    name, _, value = line.partition(":")
                    fields[name or "comment"] = value.removeprefix(" ")
                self.last = fields.get("id", self.last)
                yield fields
        self.ended_well = chunk == b""

    def events(self):
        """Events with data: kind, place and data of each."""
        for fields in self.frames():
            if "data" in fields:
                yield fields["event"], self.place(fields["id"]), json.loads(fields["data"])

    @staticmethod
    def place(id):
        """The place in an id, without the network that it is in."""
        place, network = id.split("@")
        if not re.fullmatch("[0-9a-f]{16}", network):
            raise AssertionError(f"an id of no network: {id}")
        return place

    def until(self, wanted):
        """Events up to the first one that is wanted."""
        found = []
        for event in self.events():
            found.append(event)
            if wanted(event):
                return found
        raise AssertionError(f"the stream ended after {found}")

    def close(self):
        self.file.close()
        self.socket.close()
