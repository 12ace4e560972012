"""The two packages as files: their contents, their debug symbols, lintian's verdict, and their repeatability."""

import hashlib
import json
import os
import pathlib
import re
import shutil

import pytest

from harness import processes
from harness.debian_root import require_root, require_tools
from harness.kill_steps import build_library
from harness.packages import EPOCH, READY_PACKAGE, SCRATCH, control_field, package_under_test, symbols_of, unpack
from harness.processes import PATIENCE
from harness.settings import DREC, ROOT

#: Everything in the repository that packing reads, apart from the names of the targets.
INPUTS = ["Package.swift", "README.md", "Genesis/*", "Network/**/*", "Sources/Manual/**/*",
          "Sources/System/**/module.modulemap", "Sources/Core/Primitives/Countries/*", "Sources/Wire/*.proto"]
#: The tests' own package is not compressed, and its debug build finds Swift's libraries in the toolchain.
TRIAL_TAGS = ["uses-no-compression-for-control-tarball", "uses-no-compression-for-data-tarball",
              "custom-library-search-path"]


def output(*command, **options):
    return processes.run(command, check=True, **options).stdout


@pytest.fixture(scope="class")
def package():
    require_tools("dh")
    return package_under_test()


@pytest.fixture(scope="class")
def tree(package):
    return unpack(package)


@pytest.mark.slow
class TestContents:
    def test_help_and_documents_are_where_debian_has_them(self, tree):
        for path in ("bash-completion/completions/drec", "man/man1/drec.1.gz", "drec/watch/alerts.yml",
                     "drec/proto/transaction.proto",
                     "doc/drec/manual/Install.md", "doc/drec/licences/GRDB.swift/LICENSE"):
            assert (tree / "usr/share" / path).stat().st_size > 500, path

    def test_an_upgrade_starts_no_stopped_node_and_removal_stops_both(self, package):
        def requests(script):
            text = output("dpkg-deb", "--info", package, script).replace("'", "")
            return {(action, unit) for action, units in re.findall(r"deb-systemd-invoke (\S+) (.*)", text)
                    for unit in re.findall(r"(\S+)\.service", units)}

        assert requests("postinst") == {("try-restart", "drec-node"), ("try-restart", "drec-observer")}
        assert requests("prerm") == {("stop", "drec-node"), ("stop", "drec-observer")}

    def test_the_bill_has_the_hash_of_the_installed_program(self, tree):
        bill = json.loads((tree / "usr/share/doc/drec/drec.cdx.json").read_text())
        listed, = bill["metadata"]["component"]["hashes"]
        assert listed["content"] == hashlib.sha256((tree / "usr/bin/drec").read_bytes()).hexdigest()

    def test_the_program_names_a_function_and_the_second_package_finds_its_line(self, package, tree):
        require_tools("gdb")
        program = tree / "usr/bin/drec"
        assert ".debug_" not in output("readelf", "--sections", "--wide", program)
        address = re.search(r"^(\w+) [tT] \$s6Merkle7LogTree\w+F$", output("nm", "--no-sort", program), re.M)[1]
        assert control_field(symbols_of(package), "Depends") == f"drec (= {control_field(package, 'Version')})"
        debug_folder = unpack(symbols_of(package)) / "usr/lib/debug"
        found = output("gdb", "--batch", "--nx", "-iex", "set debuginfod enabled off",
                       "-iex", f"set debug-file-directory {debug_folder}", "-ex", f"info line *0x{address}", program)
        assert re.search(r'Line [1-9]\d* of ".*Sources/Core/Merkle/.*\.swift"', found), found

    def test_lintian_has_no_complaint_without_a_reason(self, package):
        require_tools("lintian")
        excused = [] if READY_PACKAGE else ["--suppress-tags", ",".join(TRIAL_TAGS)]
        output("lintian", "--no-cfg", "--allow-root", "--fail-on=error,warning", *excused,
               package, symbols_of(package), timeout=3 * PATIENCE)


def copy_inputs(clone):
    """Copies them in reverse order, with other modes and times."""
    root = pathlib.Path(ROOT)
    for target in root.glob("Sources/*/*/"):
        (clone / target.relative_to(root)).mkdir(parents=True)
    for path in sorted((path for pattern in INPUTS for path in root.glob(pattern) if path.is_file()), reverse=True):
        copy = clone / path.relative_to(root)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(path, copy)
        copy.chmod(0o777)
        os.utime(copy, (86_400, 86_400))


def hashes(folder):
    return {path.name: hashlib.sha256(path.read_bytes()).hexdigest() for path in folder.iterdir()}


@pytest.mark.slow
@pytest.mark.root
def test_another_user_on_another_day_packs_the_same_bytes(folder):
    require_root()
    require_tools("dh", "cc")
    environment = {"DREC_DEB_OPTIONS": "-Znone", **os.environ, "SOURCE_DATE_EPOCH": EPOCH}
    output(f"{ROOT}/Network/Debian/pack", DREC, SCRATCH, folder / "first", env=environment)

    copy_inputs(folder / "clone")
    folder.chmod(0o2700)
    environment.update(
        TZ="Pacific/Kiritimati", LC_ALL="POSIX", LANGUAGE="fr", TMPDIR=str(folder), HOME=str(folder), USER="other",
        DREC_ACCOUNT="A7", DEB_BUILD_OPTIONS="nodoc", LD_PRELOAD=build_library("later_clock"), CLOCK_OFFSET="40000000")
    one_core = ["taskset", "--cpu-list", str(min(os.sched_getaffinity(0)))]
    another_user = ["unshare", "--map-user=4321", "--map-group=4321"]
    output(*one_core, *another_user, folder / "clone/Network/Debian/pack", DREC, SCRATCH, folder / "second",
           env=environment, umask=0o077)
    assert len(hashes(folder / "first")) == 2
    assert hashes(folder / "first") == hashes(folder / "second")
