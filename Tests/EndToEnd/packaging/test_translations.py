"""Every sentence of the sources has its translations, and the check for that finds what is wrong."""

import pathlib
import subprocess
import sys

import pytest

pytestmark = pytest.mark.smoke

TOOL = pathlib.Path(__file__).resolve().parents[3] / "Sources/Common/Localization/translations.py"
CODE = '''
let rows = Phrase("{count} row", plural: "{count} rows", count: 2)
let page = tr(
    """
    Open the <a>page</a> \\
    of\\u{A0}{name}.
    """, ["name": name], link: "/")
'''
HEADER = 'msgid ""\nmsgstr "Plural-Forms: nplurals=2; plural=(n > 1);\\n"\n\n'
FRENCH = """
msgid "{count} row"
msgid_plural "{count} rows"
msgstr[0] "{count} ligne"
msgstr[1] "{count} lignes"

msgid "Open the <a>page</a> of\u00a0{name}."
msgstr "Ouvrez la <a>page</a> de {name}."
"""


def run(*arguments):
    done = subprocess.run([sys.executable, TOOL, *arguments], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def sources(folder, code, french):
    (folder / "System/CTranslations").mkdir(parents=True)
    (folder / "System/CTranslations/fr.po").write_text(HEADER + french, encoding="utf-8")
    (folder / "View.swift").write_text(code, encoding="utf-8")
    return f"--sources={folder}"


def test_every_sentence_is_translated():
    assert run("check") == (0, "")


@pytest.mark.parametrize("code, french, finding", [
    (CODE + 'tr("New")', FRENCH, "missing: New"),
    (CODE, FRENCH.replace("{count} lignes", ""), "missing: {count} row"),
    (CODE, "#, fuzzy" + FRENCH, "missing: {count} row"),
    (CODE, FRENCH + '\nmsgid "Old"\nmsgstr "Vieux"\n', "unused: Old"),
    (CODE, FRENCH.replace("de {name}", "de {nom}"), "other placeholders"),
    (CODE, FRENCH.replace("</a> de", " de"), "other placeholders or tags"),
    (CODE + 'tr(isNew ? "New" : "Old")', FRENCH, "not a literal"),
], ids=["new", "plural", "fuzzy", "unused", "placeholder", "tag", "indirect"])
def test_a_fault_is_found(tmp_path, code, french, finding):
    status, output = run("check", sources(tmp_path, code, french))
    assert status == 1
    assert [finding in line for line in output.splitlines()] == [True]


@pytest.mark.parametrize("name, code, missing", [
    ("page.js", 'tr("One "\n  + "line"); tr("{count} row", { plural: "{count} rows", count })', "One line"),
    ("Common/LedgerSchema/Record.swift", 'Field("owner", "Owner", .account)', "Owner"),
    ("Common/LedgerSchema/List.swift", 'Filter(\n    .lotOwner, "owner", "Holder", .account)', "Holder"),
], ids=["script", "field", "filter"])
def test_scripts_and_declared_labels_need_translations(tmp_path, name, code, missing):
    (tmp_path / "Common/LedgerSchema").mkdir(parents=True)
    (tmp_path / name).write_text(code, encoding="utf-8")
    assert run("check", sources(tmp_path, CODE, FRENCH)) == (1, f"fr.po: missing: {missing}\n")


def test_an_update_keeps_translations_and_removes_unused_ones(tmp_path):
    option = sources(tmp_path, CODE, FRENCH + '\nmsgid "Old"\nmsgstr "Vieux"\n')
    assert run("update", option) == (0, "")
    assert run("check", option) == (0, "")
