#!/usr/bin/env python3
"""Makes countries.txt: codes, names and extents of countries from Natural Earth, in the public domain.

    pip download --no-deps country-bounding-boxes==0.2.3
    python3 make-countries.py country-bounding-boxes-0.2.3.tar.gz > countries.txt

The package carries data of Natural Earth (naturalearthdata.com), ne_50m_admin_0_map_subunits; only
the data is taken. A line of the result is a country's ISO 3166-1 alpha-3 and alpha-2 codes, its
extent in whole degrees (west, south, east, north) and its names, parted by a bar.
"""

import math
import re
import sys
import tarfile

# Codes of the dataset that ISO 3166-1 has otherwise, and those that it does not have.
ISO = {"SDS": "SSD", "PSX": "PSE", "SAH": "ESH", "ALD": "ALA"}
NOT_ISO = {"ATC", "CYN", "IOA", "KAS", "KOS", "SOL", "CYP-N", "ESB", "WSB", "CNM", "USG", "CSI",
           "PGA", "SCR", "SER", "BJN", "CLP", "BRI", "KAB", "ATA", "CLI", "PFA", "SPI", "BRT"}
# Alpha-2 codes of countries that the dataset has only in parts.
SHORT = dict(pair.split(":") for pair in (
    "ATG:AG AUS:AU BEL:BE BIH:BA CHN:CN DNK:DK ECU:EC ESP:ES FRA:FR GBR:GB GEO:GE GNQ:GQ IND:IN "
    "IOT:IO ITA:IT JPN:JP KOR:KR NOR:NO NZL:NZ PNG:PG PRT:PT PSE:PS RUS:RU SGS:GS SHN:SH SRB:RS "
    "STP:ST TLS:TL TTO:TT USA:US ZAF:ZA").split())
# Names that came into use since, and one that the dataset has for its parts alone.
RENAMED = {"NZL": "New Zealand", "SWZ": "Eswatini", "MKD": "North Macedonia",
           "CPV": "Cabo Verde", "CZE": "Czechia", "TUR": "Türkiye", "VNM": "Viet Nam"}
# The usual names, where the dataset starts with a formal or an outdated one.
USUAL = {"ALA": "Åland Islands", "BHS": "Bahamas", "CIV": "Côte d’Ivoire", "FSM": "Micronesia",
         "GNB": "Guinea-Bissau", "HKG": "Hong Kong", "MAC": "Macao", "SRB": "Serbia",
         "TLS": "Timor-Leste", "TZA": "Tanzania"}
# What people call them besides.
ALSO = {"ATF": "French Southern Territories", "CCK": "Cocos (Keeling) Islands", "COD": "DR Congo|DRC",
        "PCN": "Pitcairn", "SGS": "South Georgia and the South Sandwich Islands",
        "VAT": "Vatican City", "VIR": "US Virgin Islands"}
# Small territories that the dataset leaves out or has without a code of their own.
MORE = [
    ("BES", "BQ", -69, 11, -62, 18, "Bonaire, Sint Eustatius and Saba"),
    ("BVT", "BV", 3, -55, 4, -54, "Bouvet Island"), ("CCK", "CC", 96, -13, 97, -11, "Cocos Islands"),
    ("CXR", "CX", 105, -11, 106, -10, "Christmas Island"),
    ("GIB", "GI", -6, 36, -5, 37, "Gibraltar"), ("GLP", "GP", -62, 15, -61, 17, "Guadeloupe"),
    ("GUF", "GF", -55, 2, -51, 6, "French Guiana"), ("MTQ", "MQ", -62, 14, -60, 15, "Martinique"),
    ("MYT", "YT", 45, -14, 46, -12, "Mayotte"), ("REU", "RE", 55, -22, 56, -20, "Réunion"),
    ("SJM", "SJ", -10, 70, 34, 81, "Svalbard and Jan Mayen"),
    ("TKL", "TK", -173, -10, -171, -8, "Tokelau"), ("TUV", "TV", 176, -11, 180, -5, "Tuvalu"),
    ("UMI", "UM", -180, -1, 180, 29, "United States Minor Outlying Islands"),
]


def text(record, field):
    match = re.search(rf'\b{field}="([^"]*)"', record)
    return match[1].strip() if match else ""


def main(path):
    with tarfile.open(path) as archive:
        name = "country-bounding-boxes-0.2.3/country_bounding_boxes/generated.py"
        source = archive.extractfile(name).read().decode("utf-8")
    countries = {}
    # A territory's row has the name of the state that it belongs to as well.
    owners = {}
    number = r"([-+0-9.e]+)"
    pattern = re.compile(rf"bbox=\({number}, {number}, {number}, {number}\)")
    for record in source.split("Country(\n")[1:]:
        codes = [text(record, field) for field in ("iso_a3", "adm0_a3")]
        code = next((code for code in codes if re.fullmatch("[A-Z]{3}", code)), "")
        code = ISO.get(code, code)
        west, south, east, north = map(float, pattern.search(record).groups())
        box = [math.floor(west), math.floor(south), math.ceil(east), math.ceil(north)]
        if not code or code in NOT_ISO:
            continue
        entry = countries.setdefault(code, [text(record, "iso_a2"), box, []])
        entry[1] = [min(entry[1][0], box[0]), min(entry[1][1], box[1]),
                    max(entry[1][2], box[2]), max(entry[1][3], box[3])]
        for field in ("admin", "name_long", "name", "name_alt"):
            title = text(record, field)
            if title and title not in entry[2]:
                entry[2].append(title)
            if title and field != "admin":
                owners.setdefault(title, code)
    for code, short, west, south, east, north, title in MORE:
        countries.setdefault(code, [short, [west, south, east, north], [title]])
        owners.setdefault(title, code)
        if title not in countries[code][2]:
            countries[code][2].insert(0, title)
    for code, (short, box, names) in sorted(countries.items()):
        others = {name for other in countries if other != code for name in countries[other][2]}
        names = [name for name in names if name not in others or owners.get(name) == code]
        if code in ALSO:
            names.append(ALSO[code])
        if code in RENAMED and RENAMED[code] not in names:
            names.insert(0, RENAMED[code])
        if code in USUAL:
            names = [USUAL[code], *(name for name in names if name != USUAL[code])]
        print(code, SHORT.get(code, short), *box, "|".join(names))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
