"""A network of one authority, run by the built program."""

import os
import signal
import urllib.error
import urllib.request

from harness import processes
from harness.founding import founding_options
from harness.processes import PATIENCE, free_port, poll
from harness.settings import DREC


class Network:
    """A local network in a directory of its own. It is a production network unless a test gives a reason."""

    #: Added to the node's environment.
    variables = {}
    program = DREC

    def __init__(self, directory, *founding, trial_because=None):
        self.directory = directory
        self.process = None
        self.public, self.member = free_port(), free_port()
        self.run("network", "new", directory, "--public-port", str(self.public),
                 "--member-port", str(self.member), *founding, *founding_options(self.program, bool(trial_because)))

    def environment(self):
        return dict(os.environ, DREC_PUBLIC=f"http://127.0.0.1:{self.public}",
                    DREC_MEMBER=f"http://127.0.0.1:{self.member}")

    def run(self, *arguments, check=True):
        result = processes.run([self.program, *arguments],
                               env=self.environment() if hasattr(self, "public") else None)
        if check and result.returncode != 0:
            raise AssertionError(f"{arguments}: {result.returncode} {result.stdout}{result.stderr}")
        return result

    def start(self, *command):
        command = command or ("network", "up", self.directory, "--log-level", "warning")
        self.log = open(os.path.join(self.directory, "log"), "ab")
        self.process = processes.start([self.program, *command], stdout=self.log, stderr=self.log,
                                       env=os.environ | self.variables)
        poll(lambda: "the node is ready: " + self.text("log"), self.is_ready)

    def is_ready(self):
        if self.process.poll() is not None:
            raise AssertionError("the node ended: " + self.text("log"))
        try:
            return self.get("/readyz")[0] == 200
        except OSError:
            return False

    def text(self, name):
        with open(os.path.join(self.directory, name), encoding="utf-8", errors="replace") as file:
            return file.read()

    def kill(self, how=signal.SIGKILL):
        self.process.send_signal(how)
        status = self.process.wait(timeout=PATIENCE)
        self.log.close()
        return status

    def get(self, path, port=None):
        try:
            with urllib.request.urlopen(
                    f"http://127.0.0.1:{port or self.public}{path}", timeout=60) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()

    def register(self, number):
        """Registers a buyer; gives its id when the ledger acknowledged it, else None."""
        result = self.run(
            "account", "register", "--kind", "buyer", "--name", f"Buyer {number}", "--country",
            "DEU", "--new-key", os.path.join(self.directory, f"{number}.key"), "--key",
            os.path.join(self.directory, "keys", "initiative.key"), "--account", "A1",
            check=False)
        return result.stdout.split()[0] if result.returncode == 0 else None
