"""A pay-as-you-go aggregator on a production network. Its half year is a chapter of the pilot test."""

import json
import pathlib
import re
import subprocess
import types

import playwright.sync_api
import pytest
from harness.aggregator_journey import DAY, AggregatorJourney, Lantern
from harness.browser_user import User
from harness.consortium import Consortium
from harness.portal_client import PASSWORD, Client
from harness.processes import PATIENCE, poll
from harness.settings import CHROMIUM, ROOT

pytestmark = pytest.mark.heavy
KINDS = {"aggregator": "aggregator", "rival": "aggregator", "buyer": "buyer", "auditor": "auditor"}


@pytest.fixture
def story():
    network = Consortium(["first"], with_observers=["first"])
    network.start()
    people = {}
    for name, kind in KINDS.items():
        key = network.folder / f"{name}.key"
        done = network.first.sign(f"account register --kind {kind} --name {name.title()} --country KEN --new-key {key}")
        people[name] = f" --key {key} --account {done.stdout.split()[0]}"
    network.catch_up(network.first.observer)
    return AggregatorJourney(network, people)


@pytest.mark.slow
def test_the_pages_after_six_weeks(story):
    story.play(6)
    pages = {
        "auditor": [f"/my/papers/{story.papers['KEN']}", "/devices/D4"],
        "aggregator": ["/my/earnings", "/my/keys", "/my/readings"],
        "client": ["/my/earnings", "/my/keys"],
        "buyer": [f"/my/sales/{story.forward['sale']}"],
    }
    assert story.node.get("/v1/devices/D4")["review"]["productLine"]
    exported = story.logged_in("aggregator").ask("GET", "/my/earnings?format=shares")[2]
    assert len(exported.splitlines()) == 1 + len(story.send("earnings")["shares"])
    with playwright.sync_api.sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        for who, paths in pages.items():
            user = User(browser, types.SimpleNamespace(portal=story.member.portal_port))
            user.visit("/my/login")
            user.fill(login=f"payg-{who}", password=PASSWORD)
            user.page.click("main .primary")
            for number, path in enumerate(paths):
                assert user.visit(path).status == 200
                user.page.evaluate("document.querySelectorAll('main details').forEach(one => one.open = true)")
                user.look(f"payg-{who}-{number}")


@pytest.mark.slow
def test_the_limits_of_a_standing_approval(story):
    def queue():
        lines = story.node.drec("review queue --json" + story.people["auditor"]).stdout.splitlines()
        return {json.loads(line)["number"] for line in lines}

    def ended():
        page = story.logged_in("auditor").ask("GET", f"/my/papers/{story.papers['IND']}")[2]
        return "It has ended" in page

    story.three_clients_join()
    assert queue() == set()
    story.give_standing_approval("KEN", 2)
    story.await_approvals(story.sell_lanterns())
    large = {**story.row(Lantern("large", "HTI", story.lanterns[0].sold)), "capacity": 0.501}
    large = story.send("devices", {"rows": [large]}, "clients=yes&acceptDoubts=yes")["devices"][0]["id"]
    for line in "device suspend IND-0 --reason other", "device reinstate IND-0":
        story.node.drec(line + story.people["aggregator"])
    kenyan, indian, haitian = story.sell_lanterns()
    story.await_approvals([haitian])
    poll("the suspension ends it", ended)
    story.a_lantern_is_resold()
    assert queue() == set(story.papers.values())
    assert not any(story.node.get(f"/v1/devices/{id}").get("coverage") for id in (kenyan.id, indian.id, large))
    story.node.drec(f"review approve {story.papers['KEN']} --devices {kenyan.id}" + story.people["auditor"])
    story.node.drec(f"review approve {story.papers['HTI']} --devices {large}" + story.people["auditor"], 1)
    assert queue() == {story.papers["IND"], story.papers["HTI"]}


@pytest.mark.slow
def test_every_row_is_accounted_for(story):
    story.three_clients_join()
    story.network.pass_days(60)
    lantern = story.lanterns[0]

    def row(day, **fields):
        return {"deviceExternalId": lantern.name, "paidAt": (lantern.sold + day * DAY).isoformat(), **fields}

    def post(route, rows):
        return story.program.send(story.clients["KEN"], route, {"rows": rows})["result"]

    post("payments", [row(3, paidDays=2)])
    rows = [row(0, days_active=8), row(0, days_active=8), row(20), row(60, days_active=7, paymentId="late")]
    rows += [row(15, days_active=1, revertedAt="2020-01-01"), row(16, days_active=400, colour="red")]
    expected = post("dry-run/payments", rows)
    assert post("payments", rows) == expected
    counts = {"rows": 6, "recorded": 2, "known": 1, "kept": 1, "refused": 1, "ignored": 1, "assumedRows": 1}
    assert {name: expected[name] for name in counts} == counts
    assert expected["ignoredFields"] == ["colour"]

    form = {"vendor": "inbox:payments", "name": "Billing", "days": 7, "from": "2020-01-01", "unclaimed": "yes"}
    user = story.logged_in("aggregator")
    secret = re.search(r"drecin_\w+", user.ask("GET", user.ask("POST", "/my/sources", form)[1])[2])[0]
    rows = [row(0, paidDays=8, paymentId="a"), row(1, paidDays=3, paymentId="b"), row(59, paymentId="late")]
    body = json.dumps({"data": [*rows, row(55, paymentId="c", status="failed")]})
    answer = Client(story.member.portal_port).ask(
        "POST", "/v1/in/payments_ts", headers={"Authorization": f"Bearer {secret}"}, body=body
    )
    assert json.loads(answer[2])["result"].keys() == expected.keys()
    post("payments", [row(60, paidDays=7, paymentId="late", revertedAt="2020-01-01"), row(61, paidDays=4)])
    lantern.payments = [(lantern.sold + day * DAY, count) for day, count in {3: 2, 0: 8, 20: 31, 1: 3}.items()]
    # If the days passed while the inbox records, its transaction would expire, and be repeated only a day later.
    poll(lambda: str(story.periods(lantern)), lambda: story.recorded_days(lantern) == lantern.lit_days)
    story.network.pass_days(20)
    lantern.payments.append((lantern.sold + 61 * DAY, 4))
    poll(lambda: str(story.periods(lantern)), lambda: story.recorded_days(lantern) == lantern.lit_days)

    devices = [{**story.row(lantern), "address": "Next door"}]
    assert story.send("dry-run/devices", {"rows": devices}, "clients=yes")["result"]["known"] == 1
    for recorded in 1, 0:
        assert story.send("devices", {"rows": devices}, "clients=yes&replace=yes")["recorded"] == recorded
    closings = [story.program.send(story.clients["KEN"], "device-close", {"devices": lantern.name}) for _ in range(2)]
    assert [one["number"] > 0 for one in closings] == [True, False]
    assert "devices" in story.send("device-close", {"devices": "nothing"}, status=422)["fields"]


def test_the_guide(story):
    guide = (pathlib.Path(ROOT) / "Sources/Manual/Aggregators.md").read_text()
    token = story.users["aggregator"].token("guide", "clients")
    script = f"PORTAL=http://127.0.0.1:{story.member.portal_port} TOKEN={token}\n"
    script += "".join(re.findall(r"(?s)```sh\n(.*?)```", guide))
    done = subprocess.run(["bash", "-euc", script], capture_output=True, text=True, timeout=PATIENCE)
    assert done.returncode == 0, done.stdout + done.stderr
    assert '"kept":1' in done.stdout and '"id":"D1"' in done.stdout
    assert story.items("/v1/documents?kind=page")


@pytest.mark.slow
def test_a_corrected_payment_counts_once(story):
    story.three_clients_join()
    story.network.pass_days(60)
    lantern = story.lanterns[0]

    def post(name, day, **fields):
        row = {"deviceExternalId": lantern.name, "paidAt": (lantern.sold + day * DAY).isoformat(), "paymentId": name}
        return story.send("payments", {"rows": [{**row, "paidDays": 5, **fields}]}, "clients=yes")["result"]

    assert [post("first", 0)["recorded"], post("first", 20)["refused"], post("early", 2)["recorded"]] == [1, 1, 1]
    assert post("far", 400)["refused"] == 1
    for name, day, status in ("a", 59, "paid"), ("a", 59, "failed"), ("b", 60, "paid"), ("b", 61, "paid"):
        assert post(name, day, status=status)["overstatedDevices"] == []
    assert post("early", 2, status="reversed")["overstatedDevices"] == [lantern.id]
    post("b", 61, status="pending")
    story.network.pass_days(20)
    days = {lantern.sold + day * DAY for day in (*range(10), *range(61, 66))}
    poll(lambda: str(story.periods(lantern)), lambda: story.recorded_days(lantern) == days)

    period = {"from": str((lantern.sold + 5 * DAY).date()), "until": str((lantern.sold + 10 * DAY).date())}

    def withdraw(status, **fields):
        body = {"devices": lantern.name, **period, **fields}
        return story.program.send(story.clients["KEN"], "readings-withdraw", body, status=status)

    assert list(withdraw(422)["fields"]) == ["confirmed"]
    assert list(withdraw(422, until=period["from"], confirmed="yes")["fields"]) == ["until"]
    assert story.recorded_days(lantern) == days
    withdraw(200, confirmed="yes")
    assert story.recorded_days(lantern) == days - {lantern.sold + day * DAY for day in range(5, 10)}
    assert list(withdraw(422, confirmed="yes")["fields"]) == ["from"]


@pytest.mark.slow
def test_a_changed_payment_moves_the_days_of_later_ones(story):
    story.three_clients_join()
    story.network.pass_days(30)
    shortened, reversed_, by_hand = story.lanterns

    def post(lantern, day, query="", route="payments", **fields):
        row = {"deviceExternalId": lantern.name, "paidAt": (lantern.sold + day * DAY).isoformat(), "paidDays": 10}
        body = {"rows": [{**row, "paymentId": f"{lantern.name}-{day}", **fields}]}
        return story.send(route, body, "clients=yes" + query)["result"]

    def has_days(lantern, *days):
        return story.recorded_days(lantern) == {lantern.sold + day * DAY for day in range(*days)}

    for lantern in story.lanterns:
        assert [post(lantern, day)["recorded"] for day in (0, 1)] == [1, 1]
    for _ in range(2):
        assert post(shortened, 0, paidDays=2)["overstatedDevices"] == [shortened.id]
    for lantern, day, fields, withdrawn, days in (
        (shortened, 0, {"paidDays": 2}, 1, (0, 12)),
        (reversed_, 0, {"status": "reversed"}, 2, (1, 11)),
        (reversed_, 1, {"status": "reversed"}, 2, (0, 0)),
    ):
        for route in "dry-run/payments", "payments":
            result = post(lantern, day, "&replace=yes", route, **fields)
            assert (result["withdrawn"], result["overstatedDevices"]) == (withdrawn, [])
        assert has_days(lantern, *days)

    assert post(by_hand, 0, status="reversed")["overstatedDevices"] == [by_hand.id]
    story.network.pass_days(1)
    period = {"from": str(by_hand.sold.date()), "until": str((by_hand.sold + 21 * DAY).date())}
    body = {"devices": by_hand.name, **period, "confirmed": "yes"}
    story.program.send(story.clients[by_hand.country], "readings-withdraw", body)
    story.network.pass_days(2)
    poll(lambda: str(story.periods(by_hand)), lambda: has_days(by_hand, 1, 11))


@pytest.mark.slow
def test_a_recall_ends_a_standing_approval(story):
    story.three_clients_join()
    story.network.pass_days(40)
    lantern = story.lanterns[0]
    payment = {"deviceExternalId": lantern.name, "paidAt": lantern.sold.isoformat(), "paidDays": 30}
    story.send("payments", {"rows": [payment]}, "clients=yes")
    story.node.drec(f"recall open {lantern.id} --note Invented" + story.people["auditor"])
    kenyan, *others = story.sell_lanterns()
    story.await_approvals(others)
    reviewer = story.logged_in("auditor")
    poll("it ends", lambda: "It has ended" in reviewer.ask("GET", f"/my/papers/{story.papers['KEN']}")[2])
    assert "coverage" not in story.node.get(f"/v1/devices/{kenyan.id}")
