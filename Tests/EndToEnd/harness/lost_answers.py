"""Runs a command whose answer is lost, and finishes it as its message says."""

import itertools
import shlex

from harness import processes
from harness.proxy import Proxy
from harness.running_network import FAILED
from harness.settings import DREC

ADVICE = "do nothing twice, run: drec "


def latest_entry(test):
    return test.json("transaction", "list", "--limit", "1")["items"][0]["entry"]


def interrupted(test, *arguments, nth=1, arrives=True):
    """Cuts the connection at the nth submission, and returns the printed command without the program's name."""
    submissions = itertools.count(1)

    def is_cut(method, path, *_):
        return (method, path) == ("POST", "/v1/transactions") and next(submissions) >= nth

    with Proxy(test.network.member, **{"keeps" if arrives else "loses": is_cut}) as proxy:
        failed = processes.run([DREC, *arguments], env={**test.network.environment(), "DREC_MEMBER": proxy.url})
    test.assertEqual(failed.returncode, FAILED, failed.stderr)
    test.assertIn(ADVICE, failed.stderr)
    return failed.stderr.split(ADVICE)[1].strip()


def finished(test, command):
    """Runs a printed command in a shell. A second run must print the same result, and record nothing."""
    def run():
        result = processes.run(["sh", "-c", f"{shlex.quote(DREC)} {command}"], env=test.network.environment())
        test.assertEqual(result.returncode, 0, command + "\n" + result.stderr)
        return result

    first, entry = run(), latest_entry(test)
    test.assertEqual((run().stdout, latest_entry(test)), (first.stdout, entry))
    return first


def once(test, *arguments, **cut):
    return finished(test, interrupted(test, *arguments, **cut))
