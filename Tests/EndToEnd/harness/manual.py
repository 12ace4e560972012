"""Reads the manual's pages, and runs the terminal sessions that they show."""

import pathlib
import re
from dataclasses import dataclass

from harness import processes
from harness.settings import DREC, ROOT
from harness.single_node import Network

MANUAL = pathlib.Path(ROOT, "Sources", "Manual")


@dataclass(frozen=True)
class Example:
    """A command of a `console` block, and the output that is shown below it."""

    command: str
    shown: str

    def matches(self, output: str) -> bool:
        """An ellipsis stands for any text within a line, or on its own for any lines."""
        pattern = ""
        for line in self.shown.splitlines():
            if line == "…":
                pattern += r"(?:.*\n)*"
            else:
                pattern += ".*".join(re.escape(part) for part in line.split("…")) + r"\n"
        return re.fullmatch(pattern, output) is not None


def contents() -> list[pathlib.Path]:
    """The pages that the contents list, in order."""
    text = (MANUAL / "README.md").read_text(encoding="utf-8")
    return [MANUAL / link for link in re.findall(r"^- \[.+\]\((.+)\)$", text, re.M)]


def examples(text: str) -> list[Example]:
    session = "".join(re.findall(r"^```console\n(.*?)^```", text, re.M | re.S))
    found = re.findall(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", session, re.M)
    return [Example(command, shown) for command, shown in found]


class PracticeNetwork:
    """The network and the directory that a reader of the page "Use the command line" has."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        (folder / "bin").mkdir()
        (folder / "bin" / "drec").symlink_to(pathlib.Path(DREC).resolve())
        (folder / "Genesis").symlink_to(pathlib.Path(ROOT, "Genesis"))
        (folder / "papers.pdf").write_text("%PDF-1.4\n")
        self.network = Network(str(folder / "trial"), trial_because="the manual founds one")
        self.network.start()

    def follow(self, text: str) -> list[tuple[Example, str]]:
        """Saves a page's tables and runs its commands in one shell. Returns each with its output."""
        for name, table in re.findall(r"`([\w.-]+)`:\n\n```csv\n(.*?)```", text, re.S):
            (self.folder / name).write_text(table, encoding="utf-8")
        steps = examples(text)
        address = f"127.0.0.1:{self.network.public}"
        script = 'exec 2>&1; PATH="$PWD/bin:$PATH"\n'
        for step in steps:
            script += step.command.replace("127.0.0.1:8080", address) + "\nprintf '\\0'\n"
        done = processes.run(["bash", "-euc", script], cwd=self.folder, env=self.network.environment())
        *outputs, failure = done.stdout.replace(address, "127.0.0.1:8080").split("\0")
        assert done.returncode == 0, f"$ {steps[len(outputs)].command}\n{failure}"
        return list(zip(steps, outputs, strict=True))
