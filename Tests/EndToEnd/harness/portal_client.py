"""A node with a portal, and a browser as far as forms and cookies go."""

import html
import http.client
import json
import os
import re
import urllib.parse

from harness import processes
from harness.notifications import await_notifications
from harness.page_text import words
from harness.processes import PATIENCE, poll
from harness.running_network import RunningNetwork
from harness.settings import ROOT

PASSWORD = "correct horse battery staple"
#: The fields that every application for an account needs beside name, kind and login.
APPLICANT = {"registration": "7", "address": "Kisumu", "contact": "0431", "terms": "yes"}


class PortalNetwork(RunningNetwork):
    """The network's one node has a portal."""

    portal_settings = {}

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        await_notifications(cls.network.public)

    @classmethod
    def configure_node(cls):
        cls.config = cls.path("net/node-0/node.json")
        cls.port = processes.free_port()
        with open(cls.config, encoding="utf-8") as file:
            settings = json.load(file)
        settings["node"]["portal"] = {"port": cls.port, "sponsor": "A1", "mail": cls.mail_program(),
                                      "contact": "help@north.example", **cls.portal_settings}
        with open(cls.config, "w", encoding="utf-8") as file:
            json.dump(settings, file)
        cls.home = f"http://127.0.0.1:{cls.port}"

    @classmethod
    def mail_program(cls):
        """Keeps what it is given."""
        path = cls.path("mail")
        with open(path, "w", encoding="utf-8") as file:
            file.write(f"#!/bin/sh\ncat >>'{cls.path('letters')}'\n")
        os.chmod(path, 0o700)
        return path

    def invite(self, name, who):
        link = self.drec("portal", "invite", name, "--config", self.config, *who).stdout.strip()
        self.assertTrue(link.startswith(f"{self.home}/my/join?code="), link)
        return link

    def member(self, login, who):
        client = Client(self.port)
        self.assertEqual(client.join(self.invite(login, who), login)[:2], (303, "/my"))
        return client

    def confirm(self, person, page):
        """Presses the main button, and returns the text of the finished job."""
        job, form = re.search(
            r'(?s)<form class="fields" action="(/my/jobs/\d+)" method="post">(.*?)</form>', page
        ).groups()
        person.ask(
            "POST",
            job,
            [(name, html.unescape(value)) for name, value in re.findall(r'name="([^"]+)" value="([^"]*)"', form)],
        )
        return self.finished(person, job)

    def finished(self, person, job):
        poll("the job ends", lambda: "processing continues" not in person.ask("GET", job)[2])
        return words(person.ask("GET", job)[2])

    def attested_project(self, account):
        """An attested project of the account with the device ROOF, and its attestors."""
        people = {kind: self.register(kind) for kind in ("auditor", "metering-operator", "registry")}
        self.drec("programme", "set", os.path.join(ROOT, "Genesis", "programmes.csv"), "--only", "3",
                  "--registrar", people["registry"][0], *self.initiative)
        for kind in ("auditor", "metering-operator"):
            self.drec("attestor", "allow", people[kind][0], *self.initiative)
        device = self.rows(
            "device", "register", "--external-id", "ROOF", "--capacity-kw", "150", "--country", "USA",
            "--commissioned", "2020-01-01", "--latitude", "40", "--longitude", "-74", "--accept-doubts",
            *account)["registered"][0]
        opened = self.drec("pool", "open", "--programme", "3", "--region", "US-NJ", "--facility", "F-1", *account)
        project = opened.stdout.split()[0]
        self.drec("pool", "assign", project, "--devices", device["device"], "--from", "2023-01-01", *account)
        return project[1:], people


class Client:
    """A browser as far as forms and cookies go."""

    #: Sees each response. The tests set it, so that benchmarks neither wait for it nor need its packages.
    check = None

    def __init__(self, port):
        self.port, self.cookies, self.headers = port, {}, {}
        #: Typed whenever a form asks for it again. None leaves the question to the test.
        self.password = PASSWORD

    def connect(self):
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)

    def ask(self, method, path, values=None, headers=None, body=None, errors="strict"):
        connection = self.connect()
        own = {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}
        if values is not None:
            body = urllib.parse.urlencode(values)
            own["Content-Type"] = "application/x-www-form-urlencoded"
        if method == "POST":
            own["Sec-Fetch-Site"] = "same-origin"
        connection.request(method, path, body, {**own, **(headers or {})})
        answer = connection.getresponse()
        self.headers = answer.headers
        for name, value in answer.getheaders():
            if name.lower() == "set-cookie":
                key, content = value.split(";")[0].split("=", 1)
                self.cookies[key] = content
        content = answer.read()
        connection.close()
        if self.check:
            self.check(self.port, method, path, answer.status, answer.getheader("Content-Type", ""), content)
        text = content.decode(errors=errors)
        sent = values or {}
        if path == "/my/you" and sent.get("new") and answer.status < 400:
            self.password = sent["new"]
        waiting = re.search(r'name="waitingForm" value="(\w+)"', text)
        if waiting and self.password and "waitingForm" not in sent:
            return self.ask("POST", path, {"waitingForm": waiting.group(1), "password": self.password}, headers and {
                name: value for name, value in headers.items() if name != "Content-Type"})
        if "?answer=" in (answer.getheader("Location") or ""):
            return self.ask("GET", answer.getheader("Location"))
        return answer.status, answer.getheader("Location") or "", text

    def join(self, link, login):
        code = link.split("code=")[1]
        return self.ask("POST", "/my/join", {
            "code": code, "login": login, "name": login, "password": PASSWORD})

    def token(self, name="monitoring", roles="most"):
        page = self.ask("POST", "/my/people", {"do": "program", "program": name, "lent": roles, "days": "365"})[2]
        return re.search(r"drec_[0-9a-f]{64}", page).group()

    def form(self, place, files=(), headers=None, **values):
        """Sends a form with files, which are pairs of a name and bytes."""
        parts = [(f'name="{name}"', str(value).encode()) for name, value in values.items()]
        parts += [(f'name="files"; filename="{name}"', content) for name, content in files]
        body = b"".join(f"--b0undary\r\nContent-Disposition: form-data; {head}\r\n\r\n".encode() + content + b"\r\n"
                        for head, content in parts)
        return self.ask("POST", place, body=body + b"--b0undary--\r\n",
                        headers={"Content-Type": "multipart/form-data; boundary=b0undary", **(headers or {})})

    def upload(self, text, place="/my/upload", **values):
        parts = [f'--b\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'
                 for name, value in values.items()]
        parts.append('--b\r\nContent-Disposition: form-data; name="file"; filename="reads.csv"'
                     f"\r\n\r\n{text}\r\n--b--\r\n")
        return self.ask("POST", place, body="".join(parts).encode(),
                        headers={"Content-Type": "multipart/form-data; boundary=b"})
