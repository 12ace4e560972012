"""Builds and runs spin's verifiers."""

import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).resolve().parent
MEMORY_MEGABYTES = 5000
TIMEOUT_SECONDS = 1800


class ModelError(Exception):
    """A check could not be completed, so it has no result."""


@dataclass(frozen=True)
class Result:
    violation: str | None
    states: int
    witnesses: frozenset[str]
    output: str


def run(command, folder=None, text=""):
    try:
        process = subprocess.run(
            command, cwd=folder, input=text, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise ModelError(f"Cannot run {command[0]}: {error}") from error
    if process.returncode != 0:
        raise ModelError(f"{command[0]} failed:\n{process.stdout[-2000:]}{process.stderr}")
    return process.stdout


def build(model, settings, folder, optimisation=0):
    """Compiles the verifier of a model into the folder."""
    for source in FOLDER.glob("*.pml"):
        shutil.copy(source, folder)
    definitions = [f"-D{name}={value}" for name, value in settings.items()]
    run(["spin", *definitions, "-a", f"{model}.pml"], folder)
    # Every step touches shared variables, so partial order reduction would gain nothing.
    options = ["-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-DVECTORSZ=8192", f"-DMEMLIM={MEMORY_MEGABYTES}"]
    run(["gcc", "-w", f"-O{optimisation}", *options, "-o", "pan", "pan.c"], folder)


def search(folder, options=(), text=""):
    """Runs a verifier. A search that ends early, other than at a failed assertion, is an error."""
    output = run(["./pan", "-n", "-b", *options], folder, text)
    violation = re.search(r"^rejected: (\w+)|assertion violated (\w+) ", output, re.MULTILINE)
    is_complete = "errors: 0" in output and not re.search("not completed|too small|MEMLIM|out of memory", output)
    if not violation and not is_complete:
        raise ModelError(f"The search is incomplete:\n{output}")
    return Result(
        violation=violation and (violation[1] or violation[2]),
        states=int(float(re.search(r"(\S+) states, stored", output)[1])),
        witnesses=frozenset(re.findall(r"^witness: (.*)", output, re.MULTILINE)),
        output=output)


def counterexample(folder):
    """The steps that led to the last search's violation."""
    lines = run(["./pan", "-S"], folder).splitlines()
    return [line for line in lines if line.startswith(("epoch ", "key ", "the "))]
