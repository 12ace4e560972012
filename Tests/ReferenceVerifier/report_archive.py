"""A report's ZIP file, for the verifier in Python: its names, and its members within their limits."""

import contextlib
import hashlib
import itertools
import os
import zipfile
import zlib
from collections.abc import Iterator
from typing import BinaryIO

from proof_pieces import need

COMPUTED = ("report.json", "report.html", "cdp.csv", "match.csv", "hours.csv")
MOST_MEMBERS, MEBIBYTE = 60_000, 2**20


class Unreadable(Exception):
    """Damage to the ZIP itself, which may only show when a later step reads a member."""


@contextlib.contextmanager
def unpacking() -> Iterator[None]:
    try:
        yield
    except (zipfile.BadZipFile, zlib.error, EOFError, OSError, OverflowError, RuntimeError, ValueError) as error:
        raise Unreadable(f"a damaged ZIP: {error}") from error


class Archive:
    def __init__(self, file: BinaryIO) -> None:
        with unpacking():
            need(file.seek(0, os.SEEK_END) < 2**32, "too large")
            self.zip = zipfile.ZipFile(file)
        need(len(self.zip.infolist()) <= MOST_MEMBERS, "too many members")
        # `filename` would end at a zero byte.
        files = [info for info in self.zip.infolist() if not info.orig_filename.endswith("/")]
        self.members = {info.orig_filename: info for info in files}
        need(len(self.members) == len(files), "a name twice")
        self.devices, self.energy = self.parts("devices"), self.parts("energy")
        self.claims = self.parts("claims")[:1]
        self.restated = {name for name in self.members if name.startswith("restated/")}
        expected = {"claim.json", "declared.json", "proofs/energy-1.json", *COMPUTED, *self.claims, *self.devices,
                    *self.energy}
        odd = expected ^ (self.members.keys() - self.restated)
        need(not odd, f"{min(odd, default='')!r} is missing or does not belong")
        for name, info in self.members.items():
            need(info.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED), "neither stored nor deflated")
            need(name in COMPUTED or info.file_size <= (16 if name.startswith("proofs/") else 32) * MEBIBYTE,
                 f"{name!r} is too large")

    def parts(self, kind: str) -> list[str]:
        names = (f"proofs/{kind}-{number}.json" for number in itertools.count(1))
        return list(itertools.takewhile(self.members.__contains__, names))

    def chunks(self, name: str) -> Iterator[bytes]:
        with unpacking(), self.zip.open(self.members[name]) as member:
            left = self.members[name].file_size
            while chunk := member.read(MEBIBYTE):
                left -= len(chunk)
                yield chunk
            if left:
                raise EOFError(f"{name!r} is shorter than its stated size")

    def read(self, name: str) -> bytes:
        return b"".join(self.chunks(name))

    def digest(self, name: str) -> bytes:
        hasher = hashlib.sha256()
        for chunk in self.chunks(name):
            hasher.update(chunk)
        return hasher.digest()
