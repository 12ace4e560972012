"""The moment from which a portal notifies its users."""

import contextlib
import urllib.request

from harness.processes import PATIENCE, poll

FOLLOWS_LEDGER = b'drec_portal_routine_success_timestamp_seconds{routine="notifications/ledger"}'


def await_notifications(public_port):
    """A new portal takes all entries for history until its node has caught up, which can take some seconds."""

    def follows_ledger():
        with (
            contextlib.suppress(OSError),
            urllib.request.urlopen(f"http://127.0.0.1:{public_port}/metrics", timeout=PATIENCE) as answer,
        ):
            return FOLLOWS_LEDGER in answer.read()

    poll("the portal follows the ledger", follows_ledger)
