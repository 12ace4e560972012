"""Network/package gives the same bytes in another folder, and --compare notices other bytes.

The scripts, the sandbox and the compiler are the real ones. A program of two lines stands in for drec, which takes
most of an hour to build.
"""

import os
import pathlib
import re
import shutil

import pytest

from harness import processes
from harness.processes import PATIENCE
from harness.settings import ROOT

pytestmark = [pytest.mark.root, pytest.mark.heavy]

FILES = {
    ".gitignore": ".build*/\nPackage.resolved\n",
    "Package.swift": """// swift-tools-version: 6.3
import PackageDescription
let package = Package(name: "drec", targets: [
    .systemLibrary(name: "CAnswer"), .executableTarget(name: "drec", dependencies: ["CAnswer"])])
""",
    # Swift would record this file's path, and the time at which the header was cloned.
    "Sources/drec/main.swift": "import CAnswer\nprint(#filePath, ANSWER)\n",
    "Sources/CAnswer/answer.h": "#define ANSWER 42\n",
    "Sources/CAnswer/module.modulemap": 'module CAnswer { header "answer.h" }\n',
    # It also packs whatever of the caller could reach a build.
    "Network/Debian/pack": """#!/bin/sh -e
mkdir -p "$3" /tmp/tree/DEBIAN /tmp/tree/usr/share/doc/drec
cd /tmp/tree
cp "$1" drec
{ env; umask; } >surroundings
echo "commit $DREC_COMMIT" >usr/share/doc/drec/drec.cdx.json
printf 'Package: drec\\nVersion: 1\\nArchitecture: all\\nMaintainer: m\\nDescription: d\\n' >DEBIAN/control
dpkg-deb -b -Znone . "$3/drec.deb" >/dev/null
cp "$1" "$3/drec-dbgsym.deb"
echo "$3/drec.deb"
""",
}


@pytest.fixture
def clone(folder):
    root = folder / "a clone"
    shutil.copytree(os.path.join(ROOT, "Network"), root / "Network")
    for name, text in FILES.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
        os.utime(root / name, (1e9, 1e9))
    for command in (["init"], ["add", "."], ["commit", "-m", "Sources"]):
        processes.run(["git", "-C", root, "-c", "user.name=A", "-c", "user.email=a@example.org", *command], check=True)
    return root


def package(clone, *arguments, **options):
    return processes.run([clone / "Network/package", *arguments], timeout=3 * PATIENCE, **options)


@pytest.mark.slow
def test_a_rebuild_is_the_same_unless_the_publisher_changed_the_sources(clone):
    if not shutil.which("bwrap") or processes.run(["bwrap", "--unshare-all", "--unshare-user", "--ro-bind", "/", "/",
                                                   "--proc", "/proc", "true"]).returncode:
        pytest.skip("bubblewrap cannot run here")
    published = package(clone, check=True, umask=0o077, env={**os.environ, "TZ": "Asia/Tokyo"}).stdout.strip()
    result = package(clone, "--compare", published, check=True)
    assert "drec-dbgsym.deb are the rebuilt ones.\nThe package is what commit" in result.stdout

    (clone / ".build-static/drec-dbgsym.deb").write_text("a back door")
    renamed = shutil.copy(published, clone / ".build-static/download (1).deb")
    result = package(clone, "--compare", renamed)
    assert result.returncode == 1
    assert "drec-dbgsym.deb differs" in result.stderr

    (clone / "Sources/drec/main.swift").write_text('print("a back door")\n')
    package(clone, check=True)
    result = package(clone, "--compare", published)
    assert result.returncode == 1
    assert "These files differ:\n./drec\n" in result.stdout
    assert "+\n+commit " in result.stdout
    assert "do not sign or install it" in result.stderr


def test_a_wrong_file_is_refused_before_the_build(clone):
    assert "is not a file" in package(clone, "--compare", clone / "none.deb").stderr
    assert "is not drec's Debian package" in package(clone, "--compare", clone / "Package.swift").stderr
    assert package(clone, "--compare", "a.deb", "--no-sandbox").returncode == 64
    assert not (clone / ".build-compare").exists()


def test_the_compiler_knows_the_pass_that_the_package_turns_off(folder):
    """Swift ignores the name of a pass that it does not have, so a new toolchain could make builds vary again."""
    [option] = re.findall(r"-sil-disable-pass=[\w-]+", pathlib.Path(ROOT, "Network/package").read_text())
    source = folder / "Sum.swift"
    source.write_text("""public func sum(_ values: [Int], _ count: Int) -> Int {
        var total = 0
        for index in 0..<count { total &+= values[index] }
        return total
    }""")

    def compiled(*options):
        return processes.run(["swiftc", "-O", "-parse-as-library", "-emit-sil", source, *options], check=True).stdout

    usual = compiled()
    assert compiled("-Xllvm", "-sil-disable-pass=unknown") == usual
    assert compiled("-Xllvm", option) != usual
