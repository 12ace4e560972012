"""The README's two commands: the demo runs, and a machine's problems get one sentence and leave no process."""

import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys

import pytest

from harness import processes
from harness.cluster import bare_environment
from harness.demo import DEMO, demo_environment
from harness.processes import PATIENCE, poll
from harness.settings import DREC, ROOT, SAMPLE_PROOF


def running_in(folder):
    """Ids of the processes that inherited the folder as TMPDIR, whoever their parent is now."""
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*/environ"):
        try:
            if f"TMPDIR={folder}".encode() in path.read_bytes().split(b"\0"):
                found.append(int(path.parent.name))
        except OSError:
            pass
    return found


def last_sentence(result, code=1):
    """The one line of error output, apart from headings of progress."""
    lines = [line for line in result.stderr.splitlines() if not line.startswith("== ")]
    assert (result.returncode, len(lines)) == (code, 1), result.stderr
    return lines[0]


class Clone:
    """The scripts without the sources, on a machine where some programs are replaced by stand-ins."""

    def __init__(self, folder):
        self.root, self.programs = folder / "clone", folder / "bin"
        self.programs.mkdir()
        shutil.copytree(os.path.join(ROOT, "Network"), self.root / "Network")
        (self.root / "Tests").mkdir()
        for name in ("run", "ensure-tools.sh", "requirements.txt"):
            shutil.copy(os.path.join(ROOT, "Tests", name), self.root / "Tests")
        self.environment = {**bare_environment(), "TMPDIR": str(folder), "DREC": "",
                            "PATH": f"{self.programs}:{os.environ['PATH']}"}
        self.replace("swift", 'echo "Swift version 99.0"')

    def replace(self, program, script):
        (self.programs / program).write_text(f"#!/bin/bash\n{script}\n")
        (self.programs / program).chmod(0o755)

    def run(self, script, *arguments, **environment):
        return processes.run([self.root / script, *arguments], env={**self.environment, **environment})


@pytest.fixture
def clone(folder):
    return Clone(folder)


@pytest.mark.heavy
def test_the_demo_runs_to_its_end_and_leaves_nothing(folder):
    result = processes.run([DEMO, "--once"], env=demo_environment(folder), timeout=3 * PATIENCE, check=True)
    assert "The proof holds." in result.stdout
    summary = result.stdout[result.stdout.index("== What happened"):]
    assert len(summary.splitlines()) <= 12
    assert summary.partition("== What to open")[0] in pathlib.Path(ROOT, "README.md").read_text(encoding="utf-8")
    assert result.stdout.endswith(f"The demo is complete. This demo runs {DREC}, which DREC names.\n")
    assert (running_in(folder), os.listdir(folder)) == ([], [])


@pytest.mark.slow
@pytest.mark.heavy
def test_the_tutorial_works_and_its_pictures_can_be_retaken(folder):
    taken = folder / "pictures"
    taken.mkdir()
    processes.run([sys.executable, "-B", os.path.join(ROOT, "Network", "Demo", "pictures.py"), "--into", taken],
                  env=demo_environment(folder), timeout=4 * PATIENCE, check=True)
    kept = pathlib.Path(ROOT, "Sources", "Manual", "Pictures").glob("*.png")
    assert sorted(os.listdir(taken)) == sorted(path.name for path in [*kept, *SAMPLE_PROOF.iterdir()])
    new, saved = (json.loads((place / "proof.json").read_text()) for place in (taken, SAMPLE_PROOF))
    assert (new["mediaType"], set(new)) == (saved["mediaType"], set(saved)), "Run Tests/run --pictures."


@pytest.mark.slow
@pytest.mark.heavy
def test_ctrl_c_in_the_demo_stops_its_nodes(folder):
    demo = processes.start([DEMO], env=demo_environment(folder), stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                           text=True, start_new_session=True)
    assert any("registers an aggregator" in line for line in demo.stdout)
    assert len(running_in(folder)) > 5
    # Bash can lose a signal while it starts a pipeline, so the signal comes while a command waits for the nodes.
    assert any("$ drec account register" in line for line in demo.stdout)
    poll("the command has begun", lambda: list(folder.glob("*/net/keys/*buyer.key")))
    os.killpg(demo.pid, signal.SIGINT)
    demo.wait(timeout=PATIENCE)
    assert (demo.returncode, running_in(folder), os.listdir(folder)) == (130, [], [])
    assert demo.stderr.read().endswith("Network/run starts a new one.\n")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP], ids=lambda number: number.name)
def test_a_signal_during_the_build_stops_compilers_in_other_process_groups(clone, folder, number):
    started = folder / "started"
    clone.replace("swift", f"""
        [ "$1" = build ] || exec echo "Swift version 99.0"
        set -m
        bash -c "sleep 600 & touch '{started}'; wait" &
        wait""")
    script = processes.start([clone.root / "Network" / "run"], env=clone.environment, stdout=subprocess.DEVNULL,
                             stderr=subprocess.PIPE, text=True)
    poll("the build has started", started.exists)
    script.send_signal(number)
    assert (script.wait(timeout=PATIENCE), running_in(folder)) == (128 + number, [])
    assert ("run the same command again" in script.stderr.read()) == (number == signal.SIGINT)


def test_the_demo_names_its_build_and_the_optimised_one(clone):
    clone.replace("swift", '[ "$1" = build ] || exec echo "Swift version 99.0"; echo "$@"; exit 1')
    debug, release = clone.run("Network/run"), clone.run("Network/run", "--release")
    assert re.search("runs the debug build.*Network/run --release", debug.stdout)
    assert "build -c debug" in debug.stderr
    assert "runs the optimised build" in release.stdout
    assert "build -c release" in release.stderr


@pytest.mark.parametrize("variable, offset", [("PUBLIC", 4), ("PEER", 4), ("PORTAL", 0)])
def test_a_busy_port_is_named(folder, variable, offset):
    environment = demo_environment(folder)
    busy = int(environment[f"DREC_{variable}_PORT"]) + offset
    with socket.create_server(("127.0.0.1", busy)):
        sentence = last_sentence(processes.run([DEMO, "--once"], env=environment))
    assert sentence.startswith(f"Port {busy} is in use") and f"unset DREC_{variable}_PORT" in sentence


@pytest.mark.parametrize("port", ["http", "0", "65535", "80 81"])
def test_an_invalid_port_is_refused(clone, port):
    assert "set it to a port between" in last_sentence(clone.run("Network/run", DREC_PUBLIC_PORT=port))


def test_overlapping_ports_are_refused(clone):
    first = str(processes.consecutive_ports(10))
    assert "two uses" in last_sentence(clone.run("Network/run", DREC_PUBLIC_PORT=first, DREC_PEER_PORT=first))


@pytest.mark.parametrize("script", ["Network/run", "Tests/run"])
def test_a_missing_swift_is_named(clone, script):
    # The scripts also look where installers leave a toolchain, so every version must look too old.
    clone.replace("sort", "echo 5.9")
    assert "install Swift 6." in last_sentence(clone.run(script))


@pytest.mark.parametrize("script", ["Network/run", "Tests/run"])
def test_a_user_without_root_gets_the_command_that_installs(clone, script):
    clone.replace("pkg-config", '[ "$2" != libsodium ]')
    clone.replace("id", "echo 1000")
    clone.replace("sudo", "echo 'a password is required' >&2; exit 1")
    clone.replace("apt-get", "exit 100")
    assert last_sentence(clone.run(script)).endswith("sudo apt-get update && sudo apt-get install libsodium-dev")


LOCKED = "echo 'E: Could not get lock /var/lib/apt/lock. It is held by process 7 (apt)' >&2; exit 100"
#: Like the real one, this update only warns of an unreachable archive by default.
OFFLINE = '[[ $* == *--error-on=any* ]] || exit 0; echo "E: Failed to fetch InRelease"; echo "E: Ignored."; exit 100'
UNKNOWN = "echo 'E: Unable to locate package libsodium-dev' >&2; exit 100"


def run_without_sodium(clone, update=":", install=":"):
    """Runs the first command up to its build. `update` and `install` are apt-get's steps, which see its `$calls`."""
    clone.replace("pkg-config", '[ "$2" != libsodium ] || [ -e "$TMPDIR/installed" ]')
    clone.replace("id", "echo 0")
    clone.replace("sleep", "exit 0")
    clone.replace("swift", '[ "$1" = build ] || exec echo "Swift version 99.0"; echo "The build began."; exit 1')
    clone.replace("apt-get", f"""
        echo "$1" >>"$TMPDIR/calls"
        calls=$(grep -c "$1" "$TMPDIR/calls")
        if [ "$1" = update ]; then {update}; else {install}; touch "$TMPDIR/installed"; fi""")
    return clone.run("Network/run")


@pytest.mark.parametrize("step", ["update", "install"])
def test_a_busy_apt_is_waited_for(clone, folder, step):
    errors = run_without_sodium(clone, **{step: f"[ $calls -gt 3 ] || {{ {LOCKED}; }}"}).stderr
    assert (folder / "calls").read_text().split().count(step) == 4
    assert len(re.findall("Waiting for another program.*process 7", errors)) == 1
    assert "The build began." in errors and "failed" not in errors


@pytest.mark.parametrize("steps, sentence", [
    ({"update": LOCKED}, "apt is still busy (E: Could not get lock"),
    ({"update": OFFLINE, "install": UNKNOWN}, "apt-get update failed (E: Failed to fetch InRelease)"),
    ({"install": UNKNOWN}, "apt-get install failed (E: Unable to locate package libsodium-dev)"),
], ids=["busy", "update", "install"])
def test_the_step_of_apt_that_failed_is_named(clone, steps, sentence):
    assert last_sentence(run_without_sodium(clone, **steps)).startswith(sentence)


def test_a_failed_update_is_reported_but_stops_no_installation_that_works(clone):
    errors = run_without_sodium(clone, update=OFFLINE).stderr
    assert "apt-get update failed (E: Failed to fetch InRelease)" in errors
    assert "The build began." in errors


@pytest.mark.slow
def test_an_unreachable_package_index_is_named_before_the_build(clone):
    result = clone.run("Tests/run", PIP_CONFIG_FILE=os.devnull, PIP_FIND_LINKS="", PIP_EXTRA_INDEX_URL="",
                       PIP_INDEX_URL=f"http://127.0.0.1:{processes.free_port()}/simple", no_proxy="127.0.0.1")
    assert "check the connection to PyPI" in last_sentence(result)
    assert "Build" not in result.stdout


@pytest.mark.parametrize("arguments", [["--everything"], ["--e2e"], ["--all", "cli"], ["LogTree"],
                                       ["--upgrade-from", "HEAD", "-x"]], ids=" ".join)
def test_wrong_arguments_are_refused_before_anything_is_installed(clone, arguments):
    assert last_sentence(clone.run("Tests/run", *arguments), code=64).endswith("see Tests/run --help.")
    assert not (clone.root / ".build").exists()


SKIPPING_TESTS = {
    "decorator": "import unittest\n@unittest.skip('no tool')\nclass A(unittest.TestCase):\n    def test(self): pass",
    "call": "import unittest\nclass A(unittest.TestCase):\n    def test(self): self.skipTest('no tool')",
    "module": "import pytest\npytest.importorskip('no_such_module')",
}


@pytest.mark.parametrize("kind", SKIPPING_TESTS)
def test_an_unexpected_skip_fails_only_with_strict_skips(folder, kind):
    shutil.copy(os.path.join(ROOT, "Tests", "conftest.py"), folder)
    (folder / "test_skipping.py").write_text(SKIPPING_TESTS[kind])
    (folder / "test_expected.py").write_text("import pytest\ndef test(): pytest.skip('DREC_DATA is not set')")
    lenient, strict = (processes.run([sys.executable, "-m", "pytest", "--disable-plugin-autoload", *more], cwd=folder)
                       for more in ([], ["--strict-skips", "--continue-on-collection-errors"]))
    assert (lenient.returncode, "2 skipped" in lenient.stdout) == (0, True), lenient.stdout
    assert (strict.returncode, "1 skipped" in strict.stdout) == (1, True), strict.stdout
    assert "Unexpected skip" in strict.stdout


def test_the_compiler_keeps_expanded_macros_out_of_the_shared_temporary_folder(folder):
    """Another user's folder there cannot be written, and the compiler then leaves stray files in the clone."""
    for name in ("clone/Network/Build", "clone/.build", "shared"):
        (folder / name).mkdir(parents=True)
    wrapper = shutil.copy(os.path.join(ROOT, "Network/Build/swift-frontend"), folder / "clone/Network/Build")
    source = folder / "Sum.swift"
    source.write_text("import Testing\n@Test func sum() async { #expect(1 + 1 == 2) }\n")
    target = json.loads(processes.run(["swift", "-print-target-info"], check=True).stdout)
    resources = pathlib.Path(target["paths"]["runtimeResourcePath"])
    settings = [f"TMPDIR={folder / 'shared'}", f"DREC_SWIFT_FRONTEND={resources.parents[1] / 'bin/swift-frontend'}"]
    processes.run(["env", *settings, "swiftc", "-c", "-parse-as-library", "-gline-tables-only", source,
                   "-driver-use-frontend-path", wrapper, "-resource-dir", resources], cwd=folder, check=True)
    saved = {path.parent.parent for path in folder.glob("**/@__swiftmacro_*")}
    assert saved == {folder / "clone/.build"}
