"""Starts the processes of the tests, and ends them by their ids however a test ends.

What was started here, with all its children, is gone when the test has passed or failed, and also
when it was told to end by SIGTERM, SIGHUP or Ctrl-C: a node would go on for ever. Directories that
were made here are removed then.
"""

import atexit
import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

#: Signals that ask a test to end.
SIGNALS = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP)
#: Seconds for what must come about, on a machine that is slow and has much else to do.
PATIENCE = 300
#: Seconds between two checks of a condition, at most.
LONGEST_PAUSE = 0.5
DEVNULL = subprocess.DEVNULL
#: As many ports belong to one test, beside the first one, which it holds as long as it lives.
BLOCK = 64
#: Whole blocks below what systems take for outgoing connections: those would have a port before a
#: node starts.
PORTS = range(20_000, 32_768 - (32_768 - 20_000) % BLOCK)

_lock = threading.RLock()
_started = set()
#: What holds the blocks of ports that are this test's, and the ports of them that nobody has yet.
_guards = []
_ports = []
_actions = []
#: Whether the main thread is between a start and its being written down, and what it was told then.
_is_starting = False
_told = None


def start(command, **options):
    """As `subprocess.Popen`, for a process that does not outlive the test."""
    global _is_starting
    is_main = threading.current_thread() is threading.main_thread()
    with _lock:
        _is_starting = is_main
        try:
            process = subprocess.Popen(command, **options)
            _started.difference_update([one for one in _started if one.returncode is not None])
            _started.add(process)
        finally:
            _is_starting = False
    if is_main and _told:
        _end_of_test(_told, None)
    return process


def run(command, timeout=PATIENCE, check=False, **options):
    """As `subprocess.run` with its output as text; the process does not outlive the test."""
    process = start(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                    stderr=subprocess.PIPE, text=True, **options)
    try:
        out, err = process.communicate(timeout=timeout)
    except BaseException:
        end(process)
        process.communicate()
        raise
    if check and process.returncode != 0:
        raise AssertionError(f"{command}: {process.returncode}\n{out}{err}")
    return subprocess.CompletedProcess(command, process.returncode, out, err)


def end(process):
    """Kills a process and those that it started, and waits until it is gone."""
    if process.poll() is None:
        _end_tree(process.pid)
    process.wait(timeout=PATIENCE)


def children(parent):
    """Ids of the processes that a process started and that it has not reaped."""
    found = []
    for number in filter(str.isdecimal, os.listdir("/proc") if os.path.isdir("/proc") else ()):
        try:
            with open(f"/proc/{number}/stat", encoding="utf-8", errors="replace") as file:
                if int(file.read().rsplit(")", 1)[1].split()[1]) == parent:
                    found.append(int(number))
        except OSError:
            pass
    return found


def _end_tree(number):
    try:
        # It stands still first: it reaps nobody, so its children's ids stay theirs.
        os.kill(number, signal.SIGSTOP)
        for child in children(number):
            _end_tree(child)
        os.kill(number, signal.SIGKILL)
    except ProcessLookupError:
        pass


def free_port():
    """A port that is free now and was not given before, nor to a test that runs beside this one.

    Before a node listens, and while it is away, its port is free to others: so each test takes its
    ports from a block of its own.
    """
    with _lock:
        while True:
            while _ports:
                port = _ports.pop()
                probe = _bound(port)
                if probe:
                    probe.close()
                    return port
            _take_block()


def _bound(port):
    """A socket at a port, or None where somebody has it."""
    one = socket.socket()
    try:
        one.bind(("127.0.0.1", port))
        return one
    except OSError:
        one.close()
        return None


def _take_block():
    """Makes a block of ports this test's, by its first one."""
    chance = random.SystemRandom()
    for first in chance.sample(PORTS[::BLOCK], len(PORTS[::BLOCK])):
        guard = _bound(first)
        if guard:
            _guards.append(guard)
            _ports.extend(chance.sample(range(first + 1, first + BLOCK), BLOCK - 1))
            return
    raise AssertionError(f"no block of {PORTS} is free")


def free_ports(count):
    """Ports that are free now, all different."""
    return [free_port() for _ in range(count)]


def consecutive_ports(count):
    """The first of `count` consecutive ports that are free now."""
    with _lock:
        while True:
            given = len(_ports)
            _take_block()
            block = sorted(_ports[given:])[:count]
            del _ports[given:]
            probes = [_bound(port) for port in block]
            for probe in filter(None, probes):
                probe.close()
            if all(probes):
                return block[0]


def poll(what, answer, patience=PATIENCE):
    """Asks until the answer is one; gives it."""
    started = time.monotonic()
    while True:
        found = answer()
        if found:
            return found
        waited = time.monotonic() - started
        if waited > patience:
            raise AssertionError(f"not within {patience} s: {what() if callable(what) else what}")
        # The pause grows, since each request takes processor time from the work that is awaited.
        time.sleep(min(0.05 + waited / 5, LONGEST_PAUSE))


def at_end(action, *arguments, **options):
    """Does something when all processes have ended, the latest such thing first."""
    with _lock:
        _actions.append((action, arguments, options))


def folder(prefix):
    """A new directory for temporary files, which is removed at the end."""
    path = tempfile.mkdtemp(prefix=prefix)
    at_end(shutil.rmtree, path, ignore_errors=True)
    return path


def unmount(path):
    """Takes a file system away that the test mounted."""
    subprocess.run(["umount", path], capture_output=True)


def end_all():
    """Ends all processes that were started here, runs the actions of `at_end`, and gives the ports back."""
    with _lock:
        running = [process.pid for process in _started if process.poll() is None]
        _started.clear()
        for number in running:
            _end_tree(number)
        for number in running:
            _await_end(number)
        while _actions:
            action, arguments, options = _actions.pop()
            action(*arguments, **options)
        _ports.clear()
        while _guards:
            _guards.pop().close()


def _await_end(number):
    """As `Popen.wait`, which may be what the main thread was doing when it was told to end."""
    deadline = time.monotonic() + PATIENCE
    try:
        while not os.waitid(os.P_PID, number, os.WEXITED | os.WNOWAIT | os.WNOHANG):
            if time.monotonic() > deadline:
                return print(f"process {number} cannot be ended", file=sys.stderr)
            time.sleep(0.01)  # between questions, never instead of one
        os.waitpid(number, 0)
    except ChildProcessError:
        pass  # Another thread has reaped it.


def _end_of_test(number, _):
    """Ends everything, then this process, as the signal would have."""
    global _told
    _told = number
    if _is_starting:
        return
    # Other threads wait at the lock from here on, so nothing new starts.
    with _lock:
        end_all()
        signal.signal(number, signal.SIG_DFL)
        os.kill(os.getpid(), number)


def _wake_main_thread(signals):
    """Interrupts what the main thread waits for until it has acted on a signal.

    Python acts on signals in the main thread only. One that comes just before a wait begins, or to
    another thread, interrupts nothing and would lie there as long as the wait lasts.
    """
    while os.read(signals, 1)[0] not in SIGNALS:
        pass
    while not _told:
        signal.pthread_kill(threading.main_thread().ident, signal.SIGURG)
        time.sleep(0.05)  # between questions, never instead of one


def _listen():
    signals, written = os.pipe()
    os.set_blocking(written, False)
    signal.set_wakeup_fd(written, warn_on_full_buffer=False)
    signal.signal(signal.SIGURG, lambda *_: None)
    for number in SIGNALS:
        signal.signal(number, _end_of_test)
    threading.Thread(target=_wake_main_thread, args=(signals,), daemon=True).start()


atexit.register(end_all)
if threading.current_thread() is threading.main_thread():
    _listen()
