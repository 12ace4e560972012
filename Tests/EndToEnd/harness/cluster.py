"""A network of several nodes whose links go through proxies, so that a test can cut or delay them."""

import json
import os
import signal
import socket
import subprocess
import threading
import time
import urllib.error
import urllib.request

from harness import processes
from harness.founding import founding_options
from harness.notifications import await_notifications
from harness.processes import PATIENCE, free_ports, poll
from harness.settings import DREC


class Link:
    """Carries connections to a port, until it is cut.

    A cut link is silent: connections stay, and nothing comes through, as when a cable is pulled. A
    refusing one closes what there is and what comes.
    """

    def __init__(self, target):
        self.target = target
        self.flowing = threading.Event()
        self.flowing.set()
        self.is_refusing = False
        self.is_closed = False
        #: Seconds that everything is on its way, to or fro.
        self.delay = 0
        self.lock = threading.Lock()
        self.sockets = set()
        self.stranded = set()
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                near, _ = self.listener.accept()
            except OSError:
                return
            threading.Thread(target=self.connect, args=(near,), daemon=True).start()

    def connect(self, near):
        if self.is_refusing:
            return near.close()
        self.flowing.wait()
        try:
            far = socket.create_connection(("127.0.0.1", self.target), timeout=10)
        except OSError:
            return near.close()
        far.settimeout(None)
        with self.lock:
            if self.is_refusing or self.is_closed:
                near.close()
                return far.close()
            self.sockets |= {near, far}
        threading.Thread(target=self.carry, args=(near, far), daemon=True).start()
        self.carry(far, near)

    def carry(self, source, target):
        try:
            while True:
                data = source.recv(65536)
                self.flowing.wait()
                if not data or source in self.stranded:
                    break
                if self.delay:
                    time.sleep(self.delay)
                target.sendall(data)
        except OSError:
            pass
        if source not in self.stranded:
            self.end(source, target)

    def end(self, *sockets):
        with self.lock:
            for one in sockets:
                try:
                    one.shutdown(socket.SHUT_RDWR)
                except OSError:
                    pass
                one.close()
                self.sockets.discard(one)

    def cut(self, refusing=False):
        self.is_refusing = refusing
        if refusing:
            self.end(*list(self.sockets))
        else:
            self.flowing.clear()

    def strand(self):
        """The present connections stay open and carry nothing more, while new ones work."""
        with self.lock:
            self.stranded |= self.sockets

    def heal(self):
        self.is_refusing = False
        self.flowing.set()

    def close(self):
        self.is_closed = True
        # Closing alone would not wake the thread that accepts.
        try:
            self.listener.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass
        self.listener.close()
        self.heal()
        self.end(*list(self.sockets))


class Node:
    """A node's directory and, while it runs, its process."""

    def __init__(self, network, name):
        self.network, self.name = network, name
        self.directory = os.path.join(network, name)
        self.configuration = os.path.join(self.directory, "node.json")
        self.log = os.path.join(network, name + ".log")
        self.process = None
        self.is_paused = False
        #: Where it listens, and what runs a command where the node is.
        self.host, self.place = "127.0.0.1", []
        settings = self.settings()
        self.public, self.member = settings["public"]["port"], settings["member"]["port"]
        self.peer = settings.get("peer", {}).get("port")

    def __repr__(self):
        return self.name

    @property
    def is_observer(self):
        return self.name.startswith("observer")

    def settings(self):
        with open(self.configuration, encoding="utf-8") as file:
            return json.load(file)["node"]

    def write(self, **settings):
        changed = {"node": {**self.settings(), **settings}}
        with open(self.configuration, "w", encoding="utf-8") as file:
            json.dump(changed, file)

    @property
    def runs(self):
        return self.process is not None and self.process.poll() is None

    def start(self, environment=None, flags=()):
        with open(self.log, "ab") as log:
            self.process = processes.start(
                [*self.place, DREC, "node", "run", "--config", self.configuration, "--log-level",
                 "notice", *flags], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**bare_environment(), **(environment or {})})

    def signal(self, number):
        self.process.send_signal(number)

    def kill(self):
        self.process.kill()
        self.process.wait(timeout=PATIENCE)
        self.is_paused = False

    def stop(self):
        self.signal(signal.SIGTERM)
        return self.process.wait(timeout=PATIENCE)

    def pause(self):
        self.signal(signal.SIGSTOP)
        self.is_paused = True

    def resume(self):
        self.signal(signal.SIGCONT)
        self.is_paused = False

    def said(self, lines=20):
        with open(self.log, encoding="utf-8", errors="replace") as file:
            return "".join(file.readlines()[-lines:])

    def get(self, path, timeout=60, port=None):
        try:
            with urllib.request.urlopen(
                    f"http://{self.host}:{port or self.public}{path}", timeout=timeout) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()

    def ask(self, path):
        status, body = self.get(path)
        if status != 200:
            raise AssertionError(f"{self.name}{path}: {status} {body}")
        return json.loads(body)

    def pages(self, path):
        """The items of a list, over all its pages."""
        cursor = ""
        while True:
            page = self.ask(f"{path}{'&' if '?' in path else '?'}limit=200{cursor}")
            yield from page["items"]
            if not page["next"]:
                return
            cursor = "&cursor=" + page["next"]

    def status(self):
        """What the node says of itself, or None where it does not answer."""
        try:
            status, body = self.get("/v1/status", timeout=10)
            return json.loads(body) if status == 200 else None
        except (OSError, ValueError):
            return None

    def operation(self):
        """What the node tells its operator, or None where it does not answer."""
        try:
            status, body = self.get("/v1/operation", timeout=10, port=self.member)
            return json.loads(body) if status == 200 else None
        except (OSError, ValueError):
            return None

    def await_status(self):
        """What the node says of itself, once it answers."""
        return poll(self.account, self.status)

    def await_operation(self):
        """What the node tells its operator, once it answers."""
        return poll(self.account, self.operation)

    def await_agreement(self):
        """Where its agreement stands, once it has begun and tells it."""
        return poll(self.account, lambda: (self.operation() or {}).get("agreement"))

    def account(self):
        """All that helps to find out what is wrong."""
        return f"\n-- {self}\n{self.status()}\n{self.operation()}\n{self.said()}"

    def height(self):
        status = self.status()
        return status["height"] if status else None

    def is_ready(self):
        if not self.runs:
            raise AssertionError(f"{self.name} ended with {self.process.returncode}: {self.said()}")
        status = self.status()
        return status is not None and status["ready"]


def bare_environment():
    return {name: value for name, value in os.environ.items() if not name.startswith("DREC_")}


class Network:
    """Four authorities and an observer, all linked through proxies."""

    #: Added to that of every command.
    environment = {}

    def __init__(self, folder, authorities=4, observers=1, trial_because=None):
        self.directory = os.path.join(folder, "net")
        self.drec("network", "new", self.directory, "--authorities", str(authorities),
                  "--observers", str(observers), *founding_options(DREC, bool(trial_because)))
        names = ([f"node-{number}" for number in range(authorities)]
                 + [f"observer-{number}" for number in range(observers)])
        ports = iter(free_ports(3 * len(names)))
        for name in names:
            path = os.path.join(self.directory, name, "node.json")
            with open(path, encoding="utf-8") as file:
                settings = json.load(file)
            for endpoint in ("public", "member", "peer"):
                settings["node"][endpoint]["port"] = next(ports)
            with open(path, "w", encoding="utf-8") as file:
                json.dump(settings, file)
        self.nodes = [Node(self.directory, name) for name in names]
        self.authorities = self.nodes[:authorities]
        #: By the names of two nodes, what the first one reaches the second one through.
        self.links = {}
        self.connect()

    def connect(self):
        """Makes the links, and tells each node where it finds the authorities."""
        for node in self.nodes:
            addresses = {}
            for number, other in enumerate(self.authorities):
                if other is not node:
                    link = self.links[node.name, other.name] = Link(other.peer)
                    addresses[f"authority-{number}"] = f"127.0.0.1:{link.port}"
            self.write_peers(node, addresses)

    def write_peers(self, node, addresses):
        path = os.path.join(self.directory, f"{node.name}-peers.json")
        with open(path, "w", encoding="utf-8") as file:
            json.dump(addresses, file)
        node.write(peers=path)

    def drec(self, *arguments, node=None, code=0, timeout=PATIENCE):
        environment = {**bare_environment(), **self.environment}
        if node:
            environment.update(DREC_PUBLIC=f"http://{node.host}:{node.public}",
                               DREC_MEMBER=f"http://{node.host}:{node.member}")
        result = processes.run([DREC, *arguments], env=environment, timeout=timeout)
        if code is not None and result.returncode != code:
            raise AssertionError(
                f"{arguments}: {result.returncode} {result.stdout}{result.stderr}")
        return result

    def start(self, *nodes, **more):
        for node in nodes or self.nodes:
            node.start(**more)
        for node in nodes or self.nodes:
            poll(lambda: f"{node.name} is ready: {node.status()} {node.said()}", node.is_ready)
        if all(node.runs for node in self.authorities):
            for node in nodes or self.nodes:
                if node.settings().get("portal"):
                    await_notifications(node.public)

    def between(self, *nodes):
        """The links of these nodes with all others."""
        names = {node.name for node in nodes}
        return [link for (near, far), link in self.links.items()
                if (near in names) != (far in names)]

    def await_connections(self, nodes):
        """Waits until each of these nodes is connected with all authorities among them."""
        names = {node.name.replace("node", "authority") for node in nodes if not node.is_observer}
        for node in nodes:
            poll(node.account, lambda node=node: names <= {
                one["name"] for one in node.await_operation()["authorities"] if one["connected"]})

    def await_same_head(self, nodes=None):
        """Waits until all are ready and have the same last block; gives what they say."""
        nodes = nodes or self.nodes

        def same():
            found = [node.is_ready() and node.status() for node in nodes]
            heads = {status and (status["headHash"], status["logRoot"], status["stateRoot"])
                     for status in found}
            return found[0] if len(heads) == 1 and None not in heads else None

        return poll(
            lambda: "the same head: " + "".join(node.account() for node in nodes), same)

    def close(self):
        for node in self.nodes:
            if node.runs:
                node.kill()
        for link in self.links.values():
            link.close()
