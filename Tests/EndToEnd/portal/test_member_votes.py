"""A member's administrator sees the network's health, and votes on a change of the authorities."""

import os
import re

import pytest

from harness.page_text import words
from harness.portal_client import PASSWORD, Client
from harness.portal_cluster import PortalCluster
from harness.processes import poll

pytestmark = pytest.mark.heavy


def test_a_member_approves_a_proposal_with_the_password():
    cluster = PortalCluster(4)
    keys = os.path.join(cluster.network.directory, "keys")
    member = Client(cluster.port)
    link = cluster.drec("portal", "invite", "Mia", "--config", cluster.node.configuration,
                        "--key", f"{keys}/member-1.key", "--account", "A2").stdout.strip()
    member.join(link, "mia")
    cluster.network.authorities[3].kill()
    poll("the lost node is shown", lambda: "Not connected" in member.ask("GET", "/my/network")[2])

    said = cluster.drec("authority", "propose", "--remove", "authority-3", "--key", f"{keys}/initiative.key",
                        "--account", "A1").stdout
    change = re.search(r"change #(\d+)", said).group(1)
    poll("the member is notified", lambda: "awaits your vote" in member.ask("GET", "/my/notifications")[2])
    assert "awaits your vote" not in cluster.person.ask("GET", "/my/notifications")[2]
    page = words(member.ask("GET", "/my/network")[2])
    assert "The node authority-3 loses its seat" in page and "Set a country’s yield" not in page

    vote = {"do": "vote", "change": change, "password": PASSWORD}
    assert cluster.person.ask("POST", "/my/network", vote)[0] == 403
    assert member.ask("POST", "/my/network", {**vote, "password": "wrong"})[0] == 422
    assert cluster.node.ask(f"/v1/authority-changes/{change}")["approvals"] == []
    assert "You have approved" in member.ask("POST", "/my/network", vote)[2]
    assert cluster.node.ask(f"/v1/authority-changes/{change}")["approvals"] == ["A2"]
