"""drec node source try and compare. Every description that runs here names only a stand-in on loopback."""

import json
import os
import pathlib
import pty
import random
import re
import ssl
from datetime import date

import pytest

from harness import processes
from harness.settings import DREC, ROOT, SEED
from harness.vendor_cloud import VENDORS, VendorCloud
from harness.vendor_dialects import days_from
from harness.vendor_fixtures import FIXTURES, fixture_cloud


class Account:
    def __init__(self, cloud, folder, **members):
        self.cloud = VendorCloud(cloud) if isinstance(cloud, str) else cloud
        self.site = self.cloud.add_site("Clinic", energy={date(2026, 6, 1): 12_340, date(2026, 6, 2): 9_700})
        self.description = self.cloud.write_override(folder, **members)
        self.login = folder / "login"
        self.login.write_text(json.dumps(self.cloud.credentials))

    def run(self, command, *options, code=0, **environment):
        done = processes.run([DREC, "node", "source", command, self.description, "--credentials", self.login,
                              *options], env={**os.environ, **environment})
        assert done.returncode == code, done.stdout + done.stderr
        assert not [secret for secret in self.cloud.secrets if secret in done.stdout + done.stderr]
        return json.loads(done.stdout) if "--json" in options else done.stdout + done.stderr

    def works(self, **environment):
        result = self.run("try", "--month", "2026-06", "--time-zone", self.site.zone, "--json", **environment)
        assert result["wattHours"] == {"2026-06-01": 12_340, "2026-06-02": 9_700}

    def failure(self, fault=None, **options):
        self.cloud.recover()
        if fault:
            self.cloud.fail(fault, **options)
        return self.run("try", "--month", "2026-06", code=2)

    def compare(self, report, *options, month="2026-06", code=0):
        return self.run("compare", report, "--site", self.site.id, "--month", month, "--time-zone", self.site.zone,
                        *options, code=code)


@pytest.mark.parametrize("vendor", VENDORS)
def test_energy_is_exact_through_pages_windows_and_clock_changes(vendor, folder):
    account, chance = Account(vendor, folder), random.Random(SEED)
    for number in range(200):
        account.cloud.add_site(f"École {number}", watts=1_001 + number)
    energy = {day: chance.randrange(2_000_000) for day in days_from("2026-08-25", "2026-11-05", 99)}
    energy |= {date(2026, 10, 5): None, date(2026, 10, 6): 0}
    del energy[date(2026, 10, 7)]
    for zone, month in [("Europe/Berlin", "2026-10"), ("America/Santiago", "2026-09"), ("Asia/Kathmandu", "2026-10")]:
        site = account.cloud.add_site(zone, zone, energy=energy)
        result = account.run("try", "--site", site.id, "--month", month, "--time-zone", zone, "--json")
        assert result["wattHours"] == {str(day): wh for day, wh in energy.items()
                                       if wh is not None and str(day).startswith(month)}
    assert result["sites"] == [
        {"id": site.id, "title": site.name, "watts": None if vendor == "victron" else site.watts,
         "timeZone": site.zone if vendor in ("victron", "deye", "solarman") else None}
        for site in account.cloud.sites.values()]


@pytest.mark.parametrize("name", FIXTURES)
def test_a_vendor_needs_only_a_description_and_a_fixture(name, folder):
    result = Account(fixture_cloud(name), folder).run("try", "--json", *FIXTURES[name]["options"])
    assert {key: result[key] for key in ("sites", "wattHours")} == FIXTURES[name]["expected"]


def test_every_built_in_connector_is_tested():
    built_in = json.loads(pathlib.Path(ROOT, "Sources/Energy/Connectors/connectors.json").read_text())
    assert {description["name"] for description in built_in} == {*VENDORS, *FIXTURES}


def test_the_description_in_the_manual_works(folder):
    page = pathlib.Path(ROOT, "Sources/Manual/Reference/Connectors.md").read_text()
    example = json.loads(re.search(r'\{"name": "acme".*?\n\n', page, re.S)[0])
    Account("growatt", folder, extends=None, **example).works()


@pytest.mark.parametrize("vendor", VENDORS)
def test_refusals_are_told_apart_and_a_wrong_password_is_sent_once(vendor, folder):
    account = Account(vendor, folder)
    assert "quota is used up" in account.failure("quota")
    assert "quota is used up" in account.failure("quota", on="energy")
    assert "site is unknown or forbidden" in account.failure("failing site")
    account.login.write_text(account.login.read_text().replace("secret-", "wrong-"))
    before = account.cloud.count()
    assert "credentials were refused" in account.failure()
    assert account.cloud.count() == before + 1


@pytest.mark.parametrize("vendor", ["huawei", "deye", "solarman"])
def test_an_expired_token_is_renewed_once(vendor, folder):
    account = Account(vendor, folder)
    account.cloud.before_reply = lambda _: account.cloud.count() == 3 and account.cloud.expire_tokens()
    account.works()
    assert [request.kind for request in account.cloud.requests] == ["login", "sites", "energy", "login", "energy"]
    assert "unavailable" in account.failure("expired token", on="energy")
    assert account.cloud.count("login") == 4


@pytest.mark.parametrize("fault, message", [
    ("retry after", "retry in 120 s"), ("unavailable", "unavailable (HTTP 503)"), ("error page", "(not JSON)"),
    ("empty page", "(empty page)"), ("repeated page", "(repeated page)"), ("changed unit", "(unknown unit)"),
    ("100 MB", "(too large)"), ("gzip bomb", "(too large)"), ("slow drip", "(timeout)"),
    ("cut off", "(connection failed)")])
def test_a_bad_response_is_a_failure(fault, message, folder):
    account = Account("solis", folder, timeout=1 if fault == "slow drip" else 60)
    for number in range(100):
        account.cloud.add_site(str(number))
    assert message in account.failure(fault)


@pytest.mark.parametrize("vendor", ["deye", "solarman"])
def test_a_user_name_replaces_the_email_address(vendor, folder):
    cloud = VendorCloud(vendor)
    del cloud.credentials["email"]
    cloud.credentials["username"] = "ada"
    Account(cloud, folder).works()


def test_an_owner_who_withholds_api_access_is_not_taken_for_a_wrong_password(folder):
    account = Account("huawei", folder)
    assert "API access (code 20056)" in account.failure("withheld site", on="sites")
    assert "site is unknown or forbidden" in account.failure("withheld site", on="energy")


def test_a_redirect_is_not_followed(folder):
    other = VendorCloud("victron")
    assert "(redirect)" in Account("victron", folder).failure("redirect", to=other)
    assert other.requests == []


@pytest.mark.parametrize("allowed, message", [("allowHTTP", "private network"), ("allowPrivate", "plain HTTP needs")])
def test_loopback_and_plain_http_each_need_the_operators_consent(allowed, message, folder):
    account = Account("victron", folder, network={allowed: True})
    assert message in account.failure()
    assert account.cloud.requests == []


@pytest.mark.parametrize("name", ["IP:127.0.0.1", "DNS:other.example"])
def test_a_certificate_must_be_trusted_and_name_the_host(name, folder):
    certificate, key = folder / "certificate", folder / "key"
    processes.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                   "-subj", "/CN=test", "-addext", f"subjectAltName={name}", "-out", certificate, "-keyout", key],
                  check=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    account = Account(VendorCloud("victron", tls=tls), folder, network={"allowPrivate": True})
    assert "TLS failed" in account.failure()
    if name.startswith("IP"):
        account.works(SSL_CERT_FILE=str(certificate))
    else:
        assert "TLS failed" in account.run("try", code=2, SSL_CERT_FILE=str(certificate))
        assert account.cloud.requests == []


def test_credentials_come_from_a_file_the_environment_or_a_hidden_prompt(folder):
    account = Account("victron", folder)
    token = account.cloud.credentials["token"]
    account.login.write_text(token)
    assert "JSON file with strings for token" in account.failure()
    account.login.write_text("{}")
    assert "DREC_SOURCE_TOKEN" in account.run("try", code=64)
    assert "--region must be Test" in account.run("try", "--region", "Moon", code=64)
    account.works(DREC_SOURCE_TOKEN=token)

    ours, theirs = pty.openpty()
    process = processes.start([DREC, "node", "source", "try", account.description], stdin=theirs, stdout=theirs,
                              stderr=theirs, start_new_session=True)
    os.close(theirs)
    processes.at_end(os.close, ours)
    shown = b""
    while b"Access token: " not in shown:
        shown += os.read(ours, 1_000)
    os.write(ours, token.encode() + b"\n")
    while b"Victron VRM (untried): 1 site" not in shown:
        shown += os.read(ours, 1_000)
    assert process.wait(processes.PATIENCE) == 0
    assert token.encode() not in shown


def test_compare_names_the_days_that_differ(folder):
    account, report = Account("growatt", folder), folder / "report.csv"
    report.write_text("Date,Yield (kWh)\n2026-05-31,7.1\n2026-06-01,12.3\n2026-06-02,9.7\n2026-06-03,0\n")
    assert "30 of 30 days agree" in account.compare(report, "--tolerance", "40")
    assert "fetched 12340 Wh, reported 12300 Wh  DIFFERS" in account.compare(report, "--tolerance", "39", code=1)
    account.site.energy = {date(2026, 6, 1): 12_340, date(2026, 6, 30): 5}
    assert [day for day in account.compare(report, "--json", code=1)["days"] if not day["agrees"]] == [
        {"day": "2026-06-02", "agrees": False, "fetchedWattHours": None, "reportedWattHours": 9_700},
        {"day": "2026-06-30", "agrees": False, "fetchedWattHours": 5, "reportedWattHours": None}]


def test_compare_sums_the_hours_of_one_device(folder):
    account, report = Account("deye", folder), folder / "report.csv"
    report.write_text("device,time,Energy (Wh)\na,2026-06-01 22:00,12000\na,2026-06-01 23:00,340\n"
                      "a,2026-06-02 00:00,9700\nb,2026-06-01 12:00,7\nb,2026-06-01 13:00,5\n")
    assert "several devices" in account.compare(report, code=2)
    account.compare(report, "--only", "device=a", "--tolerance", "0")


def test_an_unsuitable_report_costs_no_request(folder):
    account, report = Account("huawei", folder), folder / "report.csv"
    assert "report.csv" in account.compare(report, code=2)
    report.write_text("Date,Yield (kWh)\n2026-05-01,300\n2026-06-01,280\n2026-07-01,310\n")
    assert "spans several days" in account.compare(report, code=2)
    assert "has no energy" in account.compare(report, month="2025-06", code=2)
    assert "--month" in account.compare(report, month="2026-13", code=64)
    assert account.cloud.requests == []
