#!/usr/bin/env python3
"""Makes foreign-names.txt: what other languages call countries, from Unicode's CLDR.

    pip install babel==2.19.0
    python3 make-foreign-names.py > foreign-names.txt

Babel carries the data of CLDR (cldr.unicode.org, Unicode License v3); only names are taken. A line of the
result is a country's ISO 3166-1 alpha-3 code and names that are not in countries.txt, parted by a bar. A
word that means one country in one language and another one in the next is left out.
"""

import pathlib
import unicodedata

from babel import Locale

LANGUAGES = "ar bn de es fr ha hi id it ja ko nl pl pt ru sw tr uk ur vi zh".split()
# What people write, and the data has otherwise.
ALSO = {"CIV": ["Elfenbeinküste"], "COD": ["RDC", "Kongo-Kinshasa"]}
# Names that pages show, where Foundation's data differs from Babel's.
ALSO |= {"CHN": ["Chine continentale", "China continental"], "UMI": ["Îles mineures éloignées des É.-U."],
         "IOT": ["Archipel des Chagos", "Archipiélago de Chagos"]}

# Either Congo.
LEFT_OUT = {"kongo", "congo"}


def key(text):
    """As Country.swift compares names: without accents, in small letters, letters alone."""
    plain = unicodedata.normalize("NFD", text.casefold())
    return "".join(letter for letter in plain if letter.isalpha())


def main():
    table = pathlib.Path(__file__).with_name("countries.txt").read_text(encoding="utf-8")
    short, known, found = {}, {}, {}
    for line in table.splitlines():
        code, alpha2, *_, names = line.split(" ", 6)
        short[code] = alpha2
        for name in [code, alpha2, *names.split("|")]:
            known[key(name)] = code
    for code, alpha2 in short.items():
        names = [Locale(language).territories.get(alpha2) for language in LANGUAGES]
        for name in [*names, *ALSO.get(code, ())]:
            if name and key(name) and key(name) not in known:
                found.setdefault(key(name), {}).setdefault(code, name)
    lines = {}
    for owners in found.values():
        if len(owners) == 1 and not LEFT_OUT & {key(name) for name in owners.values()}:
            [(code, name)] = owners.items()
            lines.setdefault(code, []).append(name)
    for code, names in sorted(lines.items()):
        print(code, "|".join(names))


if __name__ == "__main__":
    main()
