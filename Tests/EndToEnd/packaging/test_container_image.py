"""The image's last stage, built by buildah from the package and a local Debian, without a registry."""

import json
import os
import pathlib
import shutil

import pytest

from harness import processes
from harness.debian_root import DebianRoot, require_tools
from harness.installed_member import InstalledMember
from harness.packages import package_under_test, symbols_of, unpack
from harness.processes import PATIENCE
from harness.settings import ROOT

pytestmark = [pytest.mark.root, pytest.mark.large]


class Buildah:
    """Has a store of its own, and needs neither a container runtime nor a particular file system."""

    def __init__(self):
        store = processes.folder("drec-images-")
        self.command = ["buildah", f"--root={store}/images", f"--runroot={store}/run", "--storage-driver=vfs"]

    def __call__(self, *arguments):
        return processes.run([*self.command, *arguments], timeout=3 * PATIENCE, check=True).stdout.strip()


def build_image(buildah):
    root = DebianRoot("bookworm")
    package = package_under_test()
    root.lend_swift_runtime(unpack(package) / "usr/bin/drec")
    root.apt("clean")
    # As in Debian's slim image.
    (root.path / "etc/dpkg/dpkg.cfg.d/slim").write_text("path-exclude /usr/share/doc/*\n")
    base = buildah("from", "scratch")
    buildah("add", base, root.path, "/")
    buildah("commit", "--rm", base, "localhost/base")
    packages = processes.folder("drec-packages-")
    for path in (package, symbols_of(package)):
        shutil.copy(path, packages)
    buildah("build", "--isolation=chroot", "--pull-never", "--format=docker", "--tag=localhost/drec",
            "--build-arg=RUNTIME_IMAGE=localhost/base", f"--build-context=package={packages}",
            f"--file={ROOT}/Docker/Dockerfile", ROOT)


def test_the_image_runs_the_main_job_and_has_its_licences_but_no_debug_symbols():
    require_tools("buildah", "dh")
    buildah = Buildah()
    build_image(buildah)
    container = buildah("from", "--pull-never", "localhost/drec")
    files = pathlib.Path(buildah("mount", container))
    assert (files / "usr/share/doc/drec/drec.cdx.json").is_file()
    assert (files / "usr/share/doc/drec/licences/swift-nio/LICENSE.txt").is_file()
    assert not [*files.rglob("*.debug"), *files.rglob("drec*.deb")]

    settings = json.loads(buildah("inspect", "--type=image", "localhost/drec"))["Docker"]["config"]
    volume = pathlib.Path(processes.folder("drec-volume-"))
    os.chown(volume, 10001, 10001)
    run = [*buildah.command, "run", "--isolation=chroot", f"--volume={volume}:/var/lib/drec", container, "--"]
    member = InstalledMember(run, volume)
    health_check = [*member.prefix, *settings["Healthcheck"]["Test"][1:]]
    assert processes.run(health_check).returncode != 0
    with member.running(settings["Entrypoint"] + settings["Cmd"]):
        processes.run(health_check, check=True)
        member.run_main_job()
    assert {path.stat().st_uid for path in volume.rglob("chain.sqlite")} == {10001}
