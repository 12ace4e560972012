"""Members who operate a production network with the manual's own commands, on a clock that the test moves."""

import datetime
import json
import pathlib
import re
import shlex
import shutil
import struct
import urllib.request

from harness import processes
from harness.cluster import bare_environment
from harness.founding import purpose_options
from harness.kill_steps import build_library
from harness.notifications import await_notifications
from harness.portal_client import Client
from harness.processes import PATIENCE, poll
from harness.settings import DREC, ROOT


def manual(page, start, changes=None):
    """The arguments of a page's first command that begins so, with the reader's own values in it."""
    text = re.sub(r"\\\n *", "", pathlib.Path(ROOT, f"Sources/Manual/{page}.md").read_text())
    line = re.search(rf"(?m)^ {{4}}.*?drec ({start}.*)$", text)[1]
    for example in changes or ():
        assert example in line, f"{page} no longer has {example} in: {line}"
    return re.sub("|".join(map(re.escape, changes)), lambda found: str(changes[found[0]]), line) if changes else line


def number_in(done):
    return re.search(r"(?:#|number )(\d+)", done.stdout)[1]


class Checkout:
    """A member's machine that runs the program under test where it was built."""

    genesis_tables = f"{ROOT}/Genesis"

    def command(self, home):
        return [DREC]

    def unit(self):
        return pathlib.Path(ROOT, "Network/drec-node.service").read_text()

    def browser(self, port):
        return Client(port)


class Service:
    """One of the package's two services, and its user's shell."""

    def __init__(self, consortium, machine, home, port):
        self.consortium = consortium
        self.machine = machine
        self.home = home
        self.port = port
        self.process = None
        self.log = home.with_suffix(".log")
        self.environment_file = home.with_suffix(".env")
        home.mkdir(parents=True)
        shutil.copy(f"{ROOT}/Network/Debian/node.env", self.environment_file)

    def drec(self, line, code=0, **environment):
        ports = {"DREC_PUBLIC": f"http://127.0.0.1:{self.port}", "DREC_MEMBER": f"http://127.0.0.1:{self.port + 1}"}
        done = processes.run(
            [*self.machine.command(self.home), *shlex.split(line)],
            cwd=self.home,
            env={**self.consortium.environment, **ports, **environment},
        )
        assert code in (None, done.returncode), f"{line}: {done.returncode}\n{done.stdout}{done.stderr}"
        return done

    def json(self, line):
        return json.loads(self.drec(line + " --json").stdout)

    def start(self, by_hand=None):
        """Starts as the unit does. A start by hand has no environment file."""
        unit = self.machine.unit()
        line = by_hand or re.search(r"ExecStart=\S+ (.*)", unit)[1].replace("/var/lib/drec", str(self.home))
        settings = {} if by_hand else dict(re.findall(r"(?m)^(\w+)=(.*)", self.environment_file.read_text()))
        with self.log.open("ab") as log:
            self.process = processes.start(
                [*self.machine.command(self.home), *shlex.split(line)],
                cwd=self.home,
                stdout=log,
                stderr=log,
                env={**self.consortium.environment, **settings},
            )

    def stop(self):
        self.process.terminate()
        assert self.process.wait(PATIENCE) == 0, self.log.read_text()

    def kill(self):
        processes.end(self.process)

    def get(self, path, offset=0):
        """None while the node does not answer."""
        assert self.process.poll() is None, self.log.read_text()
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.port + offset}{path}", timeout=PATIENCE) as response:
                return json.load(response)
        except OSError:
            return None

    def operation(self):
        return poll(self.log.read_text, lambda: self.get("/v1/operation", offset=1))

    def await_troubles(self, *kinds):
        """Waits for exactly these kinds. Backups fall due with every jump of the clock, and are left out."""
        poll(
            lambda: self.operation()["troubles"],
            lambda: {trouble["kind"] for trouble in self.operation()["troubles"]} - {"backup"} == set(kinds),
        )

    def await_connections(self, count):
        poll(self.operation, lambda: sum(peer["connected"] for peer in self.operation()["authorities"]) == count)


class Member:
    def __init__(self, consortium, name, has_observer, page="Install"):
        self.name = name
        self.account = None
        self.port = processes.consecutive_ports(12)
        self.machine = consortium.new_machine()
        disk = consortium.folder / name
        self.authority = Service(consortium, self.machine, disk / "drec", self.port + 10 * has_observer)
        self.observer = Service(consortium, self.machine, disk / "drec-observer", self.port) if has_observer else None
        self.services = [self.authority, self.observer] if has_observer else [self.authority]
        self.home = self.authority.home
        self.observers_file = self.home / "node/observers"
        # Of a repeated option, the last value counts.
        own = f" --name {name} --legal-name '{name.title()} Ltd' --address 127.0.0.1:{self.port + 3}"
        self.authority.drec(manual(page, "network join") + own + " --initiative" * (name == "first"))

    @property
    def signs(self):
        return f" --key {self.home}/member/keys/account.key --account {self.account}"

    @property
    def ports(self):
        return f" --public-port {self.port} --member-port {self.port + 1}"

    @property
    def portal_port(self):
        return self.port + 2

    def browser(self):
        return self.machine.browser(self.portal_port)

    def init_line(self):
        line = manual("Install", "node init .* --request", {"/var/lib/": f"{self.home.parent}/"})
        return line.partition(" --portal-address" if self.observer else " --with-observer")[0] + self.ports

    def sign(self, line, code=0):
        self.authority.consortium.catch_up(self.authority)
        return self.authority.drec(line + self.signs, code)

    def receive(self, sender, *names):
        for name in names if sender is not self else ():
            shutil.copy(sender.home / name, self.home)


class Consortium:
    def __init__(self, names, with_observers):
        """Composes the genesis file. The members have no nodes yet."""
        self.folder = pathlib.Path(processes.folder("drec-consortium-"))
        self.days = 0
        (self.folder / "clock").write_bytes(bytes(8))
        self.environment = {
            **bare_environment(),
            "LD_PRELOAD": shutil.copy(build_library("later_clock"), self.folder),
            "CLOCK_FILE": str(self.folder / "clock"),
        }
        self.members = {name: Member(self, name, name in with_observers) for name in names}
        self.first = self.members["first"]
        requests = {
            f"join-{name}.json": self.members[name].home / "member/join.json" if name in names else ""
            for name in ("first", "south", "east", "west")
        }
        # The upgrade tests begin on the previous release.
        options = purpose_options(self.first.authority.drec("genesis compose --help").stdout, is_trial=False)
        compose = " ".join([manual("Install", "genesis compose", requests), *options])
        for seat in self.first.authority.json(compose)["authorities"]:
            member = self.members[seat["name"]]
            member.account = seat["account"]
            member.receive(self.first, "genesis.json", "peers.json")
            member.authority.drec(manual("Install", "genesis verify"))

    @property
    def running(self):
        return [
            service
            for member in self.members.values()
            for service in member.services
            if service.process and service.process.poll() is None
        ]

    @property
    def today(self):
        return datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(self.days)

    def new_machine(self):
        return Checkout()

    def create_nodes(self, member):
        member.authority.drec(member.init_line())

    def start(self):
        for member in self.members.values():
            self.create_nodes(member)
            for service in member.services:
                service.start()
        for service in self.running:
            service.await_connections(len(self.members))
            service.await_troubles()
        for member in self.members.values():
            if member.observer:
                await_notifications(member.observer.port)

    def pass_days(self, days):
        self.days += days
        with (self.folder / "clock").open("r+b") as file:
            file.write(struct.pack("q", self.days * 86_400))

    def catch_up(self, service):
        """People tell each other numbers more slowly than blocks travel, but a test does not."""
        height = max((other.get("/v1/status") or {"height": 0})["height"] for other in self.running)
        poll(service.log.read_text, lambda: (service.get("/v1/status") or {"height": -1})["height"] >= height)

    def approve(self, number, *names):
        for name in names:
            self.members[name].sign(manual("Governance", "pending approve", {"57": number}) + " --yes")
