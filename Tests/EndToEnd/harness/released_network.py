"""The networks in Tests/Released."""

import json
import tarfile

from harness import processes
from harness.cluster import Node, bare_environment
from harness.processes import poll
from harness.settings import DREC, RELEASED


class ReleasedNetwork:
    """A release's network, unpacked and given free ports."""

    def __init__(self, version, folder):
        with tarfile.open(RELEASED / version / "network.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "tar_filter", None)
            archive.extractall(folder)
        self.directory = folder / "net"
        self.ids = json.loads((self.directory / "ids.json").read_text())
        self.portal_port = processes.free_port()
        for path in self.directory.glob("node-*/**/*.json"):
            path.write_text(
                path.read_text().replace("@NET@", str(self.directory)).replace("@HOOK@", str(processes.free_port())))
        for path in self.directory.glob("node-*/node.json"):
            settings = json.loads(path.read_text())
            for endpoint in ("public", "member", "peer"):
                settings["node"][endpoint]["port"] = processes.free_port()
            settings["node"].get("portal", {})["port"] = self.portal_port
            path.write_text(json.dumps(settings))
        self.nodes = [Node(str(self.directory), f"node-{number}") for number in range(4)]
        for name, address in (("peers", "127.0.0.1:{0.peer}"), ("members", "http://127.0.0.1:{0.public}")):
            (self.directory / f"{name}.json").write_text(json.dumps(
                {f"authority-{number}": address.format(node) for number, node in enumerate(self.nodes)}))

    def start(self):
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            poll(node.said, node.is_ready)

    def vote_in_rules(self):
        """Brings in the rules that clients work under."""
        initiative = ("--key", "keys/initiative.key", "--account", "A1")
        for change in self.nodes[0].ask("/v1/parameters")["items"]:
            if change["status"] == "pending":
                self.drec("pending", "cancel", "parameters", "--effective", change["effective"], *initiative)
        poll("the authorities know each other's versions", lambda: all(
            one["rules"] for one in json.loads(self.status("--json"))["operation"]["authorities"]))
        self.drec("parameters", "set", "--rules", "10", *initiative)
        poll("the rules are in force", lambda: "--rules" not in self.status())

    def status(self, *options):
        """A stored node lacks a recent backup, so its exit code is not 0."""
        return self.drec("node", "status", *options, check=False)

    def drec(self, *arguments, check=True):
        """Runs a command in the network's directory against its first node; returns the output."""
        node = self.nodes[0]
        environment = {**bare_environment(), "DREC_PUBLIC": f"http://127.0.0.1:{node.public}",
                       "DREC_MEMBER": f"http://127.0.0.1:{node.member}"}
        return processes.run([DREC, *arguments], cwd=self.directory, env=environment, check=check).stdout
