"""The package in fresh roots of Debian: installed, used, upgraded, removed, purged and installed again.

Needs root, debootstrap and debhelper, and an archive of Debian's to fetch from. No systemd runs in the roots, so
the tests run the service's command themselves.
"""

import hashlib
import os
import re

import pytest

from harness import processes
from harness.debian_root import DebianRoot, require_tools
from harness.installed_member import InstalledMember
from harness.packages import control_field, package_under_test, symbols_of, unpack

pytestmark = pytest.mark.root

OLDER_PACKAGE = os.environ.get("DREC_OLDER_PACKAGE")
SETTING = "DREC_NODE_LOG_LEVEL=warning\n"


def with_version(tree, version):
    """The unpacked package, packed again as another version."""
    control = tree / "DEBIAN/control"
    control.write_text(re.sub("(?m)^Version: .*$", f"Version: {version}", control.read_text()))
    processes.run(["dpkg-deb", "--build", "-Znone", tree, tree.parent / "other.deb"], check=True)
    return tree.parent / "other.deb"


def operators_files(root):
    """The owner, mode and hash of the nodes' data, and of the files that the operator added."""
    paths = [*root.path.glob("var/lib/drec*/**/*"), root.path / "etc/drec/observer.env"]
    return {path: (path.stat().st_uid, path.stat().st_mode, hashlib.sha256(path.read_bytes()).digest())
            for path in paths if path.is_file()}


def work(root, member):
    with member.running(root.service_command()):
        member.run_main_job()


def install_and_use(root, package):
    root.apt("update")
    root.install(package)
    root.lend_swift_runtime(root.path / "usr/bin/drec")
    member = InstalledMember(root.as_drec, root.path / "var/lib/drec")
    work(root, member)
    with (root.path / "etc/drec/node.env").open("a") as file:
        file.write(SETTING)
    (root.path / "etc/drec/observer.env").write_text(SETTING)
    return member


def upgrade(root, member, package):
    # As on a server, the files are replaced under the running node. A question from dpkg would fail here.
    with member.running(root.service_command()):
        root.install(package)
    for runtime in list(root.path.glob("**/swift/linux/*.so")):
        runtime.unlink()
    root.lend_swift_runtime(root.path / "usr/bin/drec")
    assert member.drec("--version").split()[1] == control_field(package, "Version")
    assert (root.path / "etc/drec/node.env").read_text().endswith(SETTING)
    root.run("runuser", "--user=drec-observer", "touch", "/var/lib/drec-observer/data")
    work(root, member)


def purge_and_install_again(root, member, package):
    root.install(symbols_of(package))
    before = operators_files(root)
    assert {"chain.sqlite", "vote.key", "observer.env", "data"} <= {path.name for path in before}
    root.apt("remove", "drec")
    assert (root.path / "etc/drec/node.env").read_text().endswith(SETTING)
    root.apt("purge", "drec")
    assert not [*root.path.glob("usr/**/*drec*"), *root.path.glob("etc/systemd/**/*drec*")]
    assert operators_files(root) == before
    root.install(package)
    work(root, member)


def purge_with_consent(root):
    root.run("sh", "-c", "echo drec drec/purge-data boolean true | debconf-set-selections")
    root.apt("purge", "drec")
    assert not [*root.path.glob("var/lib/drec*"), *root.path.glob("etc/drec")]


def live_with(root, older, package):
    member = install_and_use(root, older)
    upgrade(root, member, package)
    purge_and_install_again(root, member, package)
    purge_with_consent(root)


@pytest.mark.slow
@pytest.mark.parametrize("suite", ["bookworm", "trixie"])
def test_a_first_installation_keeps_its_data_until_the_operator_gives_it_up(suite):
    require_tools("dh")
    root = DebianRoot(suite)
    package = package_under_test()
    live_with(root, with_version(unpack(package), "0.0.1"), package)


@pytest.mark.upgrade
@pytest.mark.skipif(not OLDER_PACKAGE, reason="DREC_OLDER_PACKAGE is not set")
def test_the_data_of_an_older_release_outlives_an_upgrade_and_a_purge():
    live_with(DebianRoot("bookworm"), OLDER_PACKAGE, package_under_test())
