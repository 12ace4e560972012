"""A stored chain behind a running node, and its archive in DuckDB."""

import hashlib
import json
import os
import pathlib
import shutil
import sys

import duckdb
import nacl.signing

from harness import processes
from harness.cluster import Node, bare_environment
from harness.released_network import ReleasedNetwork
from harness.settings import DREC, RELEASED, ROOT

sys.path.append(os.path.join(ROOT, "Network", "Analytics"))
import archive_queries

#: Where NodeRuntimeTests and WorldTests leave their chains.
KEPT = pathlib.Path(os.environ.get("DREC_PROOFS", "") + "-chains")


def drec(*arguments, folder):
    return processes.run([DREC, *arguments], cwd=folder, env=bare_environment(), check=True)


def write_sample_key(path):
    """A key of the authority of the Swift tests' SampleNetwork."""
    seed = hashlib.sha256(f"drec test key north {path.stem}".encode()).digest()
    public = bytes(nacl.signing.SigningKey(seed).verify_key)
    path.touch(0o600)
    path.write_text(json.dumps({"format": "drec-key-1", "publicKey": public.hex(), "seed": seed.hex()}))


def kept_node(name, folder):
    shutil.copytree(KEPT / name, folder, dirs_exist_ok=True)
    for key in (folder / "vote.key", folder / "log.key"):
        if not key.exists():
            write_sample_key(key)
    public, member = map(str, processes.free_ports(2))
    drec("node", "init", "node", "--genesis", "genesis.json", "--vote-key", "vote.key", "--log-key", "log.key",
         "--public-port", public, "--member-port", member, folder=folder)
    for file in ("chain.sqlite", "safety.sqlite"):
        (folder / file).replace(folder / "node" / file)
    return Node(str(folder), "node")


def connect(tables):
    db = duckdb.connect(config={"autoinstall_known_extensions": False, "threads": 1})
    db.execute("SET file_search_path = ?", [str(tables)])
    for statement in archive_queries.statements("duckdb"):
        db.execute(statement)
    return db


class ArchivedChain:
    """The chain of a release or of a Swift test, by its folder's name."""

    def __init__(self, name):
        self.name, self.folder = name, pathlib.Path(processes.folder("drec archive "))
        is_released = (RELEASED / name).is_dir()
        self.node = ReleasedNetwork(name, self.folder).nodes[0] if is_released else kept_node(name, self.folder)
        self.node.start()
        self.node.await_status()
        processes.poll(self.node.said, lambda: self.node.get("/log/checkpoint")[0] == 200)
        self.address = f"http://127.0.0.1:{self.node.public}"
        drec("export", "archive", "--tables", "--no-proofs", "--public", self.address, folder=self.folder)
        self.tables = self.folder / "archive" / "tables"
        self.db = connect(self.tables)

    def query(self, text):
        result = self.db.execute(text)
        names = [column[0] for column in result.description]
        return [dict(zip(names, row, strict=True)) for row in result.fetchall()]

    def summed(self, text):
        return archive_queries.summed(self.query(text))
