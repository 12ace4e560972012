"""What the files that run a node as a service, and the manual's steps beside them, have to hold."""

import hashlib
import os
import re
import shutil
import socket
import unittest

from harness import processes
from harness.processes import PATIENCE
from harness.settings import DREC, ROOT
from harness.single_node import Network


def read(*names):
    with open(os.path.join(ROOT, *names), encoding="utf-8") as file:
        return file.read()


class ServiceFileTests(unittest.TestCase):
    def test_image_and_builds_have_the_same_libraries_and_the_roots_of_trust(self):
        image = re.search(r"--no-install-recommends \\\n(.*?)&&", read("Docker", "Dockerfile"), re.S)
        packages = set(image[1].replace("\\", " ").split())
        needed = set(re.findall(r":(lib[\w-]+-dev)", read("Network", "Build", "ensure-packages.sh")))
        self.assertGreater(len(needed), 4)
        self.assertLessEqual(needed, packages)
        # Without them no webhook reaches an address with https.
        self.assertIn("ca-certificates", read("Network", "Debian", "control"))

    def test_the_image_is_given_what_the_package_is_made_of(self):
        given = set(re.findall(r"^!([\w.]+)", read(".dockerignore"), re.M))
        scripts = read("Network", "package") + read("Network", "Debian", "pack")
        taken = set(re.findall(r'"\$root"?/(\w[\w.]*)', scripts))
        self.assertGreater(len(taken), 2)
        self.assertLessEqual(taken, given)

    def test_the_settings_file_is_as_released(self):
        # After any change, dpkg stops the upgrade with a question for each operator who has edited the file.
        digest = hashlib.sha256(read("Network", "Debian", "node.env").encode()).hexdigest()
        self.assertEqual(digest, "fcce49f475d08f9f3846d2fc45e142a31ac7e209acf23901093ee21a783c0181")

    def test_containers_are_open_to_this_machine_alone_until_somebody_says_more(self):
        ports = re.findall(r'"([^"]+):\d+:\d+"', read("Docker", "compose.yaml"))
        self.assertGreater(len(ports), 5)
        self.assertLessEqual(set(ports), {"127.0.0.1", "${DREC_PUBLISH:-127.0.0.1}"})

    def test_the_unit_goes_on_trying_but_not_with_wrong_usage(self):
        settings = dict(re.findall(r"^(\w+)=(.*)$", read("Network", "drec-node.service"), re.M))
        # systemd.unit: 0 turns the limit of starts off.
        self.assertEqual(settings["StartLimitIntervalSec"], "0")
        self.assertEqual(settings["Restart"], "on-failure")
        self.assertGreaterEqual(int(settings["RestartSec"]), 5)
        self.assertIn("64", settings["RestartPreventExitStatus"].split())

    def test_the_unit_writes_no_core_dumps(self):
        self.assertEqual(re.findall(r"^LimitCORE=(.*)$", read("Network", "drec-node.service"), re.M), ["0"])


class StartTests(unittest.TestCase):
    def test_systemd_hears_of_a_node_when_it_can_be_asked(self):
        folder = processes.folder("drec service ")
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        network = Network(os.path.join(folder, "net"))
        configuration = os.path.join(network.directory, "node-0", "node.json")
        # systemd names either a file or, with @ for its first byte, an abstract socket.
        for name in (os.path.join(folder, "notify"), f"@drec-{os.path.basename(folder)}"):
            with self.subTest(name=name), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as heard:
                heard.bind(name.replace("@", "\0", 1))
                heard.settimeout(PATIENCE)
                node = processes.start(
                    [DREC, "node", "run", "--config", configuration, "--log-level", "error"],
                    env={**os.environ, "NOTIFY_SOCKET": name})
                self.addCleanup(processes.end, node)
                self.assertEqual(heard.recv(100), b"READY=1")
                self.assertEqual(network.get("/livez")[0], 200)
                self.assertEqual(network.get("/livez", port=network.member)[0], 200)
                node.terminate()
                self.assertEqual(node.wait(PATIENCE), 0)
