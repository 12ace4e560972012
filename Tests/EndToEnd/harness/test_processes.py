"""The harness leaves no process behind, and gives no port out twice."""

import os
import subprocess
import sys
import textwrap
import time
import unittest

from harness.processes import BLOCK, PATIENCE, PORTS, SIGNALS, run, start


@unittest.skipUnless(os.path.isdir("/proc/self"), "processes are looked up in /proc")
class ProcessesTests(unittest.TestCase):
    """Programs that start processes and are told to end."""

    def program(self, body):
        """Starts a program that uses this module; its processes bear the mark."""
        self.mark = f"600.{os.getpid()}{time.monotonic_ns()}"
        text = textwrap.dedent(body).replace("MARK", self.mark)
        return start(
            [sys.executable, "-B", "-c", f"import processes, threading, time\n{text}"],
            cwd=os.path.dirname(os.path.abspath(__file__)), stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, text=True)

    def running(self):
        found = []
        for number in filter(str.isdecimal, os.listdir("/proc")):
            try:
                with open(f"/proc/{number}/cmdline", "rb") as file:
                    # A program that is told of the mark sleeps for no such time.
                    if file.read().split(b"\0")[:2] == [b"sleep", self.mark.encode()]:
                        found.append(int(number))
            except OSError:
                pass
        return found

    def assert_gone(self):
        deadline = time.monotonic() + PATIENCE
        while self.running():
            self.assertLess(time.monotonic(), deadline, f"still there: {self.running()}")
            time.sleep(0.02)  # between questions, never instead of one

    #: What programs do while they are told to end; each says so when it has begun.
    BODIES = {
        "waits for a process": """
            one = processes.start(["sleep", "MARK"])
            print(processes.folder("drec-ended-"), flush=True)
            one.wait()
            """,
        "waits, and the signal interrupts nothing": """
            one = processes.start(["sleep", "MARK"])
            threading.Thread(target=time.sleep, args=(600,), daemon=True).start()
            processes.signal.pthread_sigmask(processes.signal.SIG_BLOCK, processes.SIGNALS)
            print(processes.folder("drec-ended-"), flush=True)
            one.wait()
            """,
        "has processes that have processes": """
            processes.start(["bash", "-c", "sleep MARK & bash -c 'sleep MARK & wait' & wait"])
            while len(processes.children(processes.children(processes.os.getpid())[0])) < 2:
                time.sleep(0.01)
            print(processes.folder("drec-ended-"), flush=True)
            time.sleep(600)
            """,
        "has a process that stands still": """
            one = processes.start(["sleep", "MARK"])
            one.send_signal(processes.signal.SIGSTOP)
            print(processes.folder("drec-ended-"), flush=True)
            time.sleep(600)
            """,
        "has threads that start processes": """
            def write():
                for _ in range(100):
                    processes.start(["sleep", "MARK"])
            threads = [threading.Thread(target=write) for _ in range(3)]
            print(processes.folder("drec-ended-"), flush=True)
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            time.sleep(600)
            """,
        "starts processes": """
            print(processes.folder("drec-ended-"), flush=True)
            for _ in range(300):
                processes.start(["sleep", "MARK"])
            time.sleep(600)
            """,
    }

    def test_whoever_is_told_to_end_leaves_nothing(self):
        for what, body in self.BODIES.items():
            for number in SIGNALS:
                with self.subTest(what=what, signal=number.name):
                    program = self.program(body)
                    path = program.stdout.readline().strip()
                    self.assertTrue(os.path.isdir(path), path)
                    program.send_signal(number)
                    _, err = program.communicate(timeout=PATIENCE)
                    self.assertEqual((program.returncode, err), (-number, ""))
                    self.assert_gone()
                    self.assertFalse(os.path.exists(path))

    def test_whoever_fails_leaves_nothing(self):
        program = self.program("""
            processes.start(["sleep", "MARK"])
            processes.at_end(print, "done", flush=True)
            raise ValueError("failed")
            """)
        out, err = program.communicate(timeout=PATIENCE)
        self.assertEqual((program.returncode, out), (1, "done\n"))
        self.assertIn("ValueError: failed", err)
        self.assert_gone()

    def test_no_two_tests_are_given_the_same_port(self):
        programs = [self.program(f"""
            print(*processes.free_ports({2 * BLOCK}), flush=True)
            time.sleep(600)
            """) for _ in range(3)]
        ports = [int(port) for program in programs for port in program.stdout.readline().split()]
        for program in programs:
            program.terminate()
            program.communicate(timeout=PATIENCE)
        self.assertEqual(len(ports), 3 * 2 * BLOCK)
        self.assertEqual(len(set(ports)), len(ports))
        self.assertLessEqual(set(ports), set(PORTS))

    def test_what_takes_too_long_is_ended(self):
        self.mark = f"600.{os.getpid()}{time.monotonic_ns()}"
        with self.assertRaises(subprocess.TimeoutExpired):
            run(["bash", "-c", f"sleep {self.mark} & wait"], timeout=1)
        self.assert_gone()
        self.assertEqual(run(["bash", "-c", "echo one; echo two >&2; exit 3"]).returncode, 3)
        with self.assertRaisesRegex(AssertionError, "two"):
            run(["bash", "-c", "echo two >&2; exit 3"], check=True)
