"""report.html, for the verifier in Python: the template's tags and filters."""

import datetime
import functools
import pathlib
import re
from collections.abc import Iterator
from typing import Any

from proof_axes import EPOCH

TEMPLATES = pathlib.Path(__file__).resolve().parents[2] / "Sources/Energy/Claims/Report"
TAG = re.compile(r"\{\{(?:(?P<sign>[#^])(?P<section>[\w.]+)\}\}(?P<inside>.*?)\{\{/(?P=section)"
                 r"|(?P<name>[\w.]+)(?:\|(?P<filter>\w+))?)\}\}", re.DOTALL)
ESCAPES = str.maketrans({"&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;"})


def timestamp(seconds: int) -> str:
    return (EPOCH + datetime.timedelta(seconds=seconds)).isoformat() + "Z"


def decimal(number: int, places: int) -> str:
    whole, fraction = divmod(number, 10**places)
    return f"{whole:,}" + f".{fraction:0{places}}".rstrip("0").rstrip(".")


def strokes(digit: str, levels: str) -> str:
    return "".join(f"M{run.start()} {hour}h{len(run[0])}"
                   for hour in range(24) for run in re.finditer(f"{digit}+", levels[hour::24]))


FILTERS = {
    None: str,
    "count": lambda number: decimal(number, 0),
    "thousandth": lambda number: decimal(number, 3),
    "down": lambda number: decimal(number if number < 10**6 else number - number % 1000, 6),
    "up": lambda number: decimal(number if number < 10**6 else number + -number % 1000, 6),
    "percent": lambda number: f"{number // 10}.{number % 10}%",
    "time": timestamp,
    "zone": lambda offset: f"UTC{'-' if offset < 0 else '+'}{abs(offset) // 3600:02}:{abs(offset) // 60 % 60:02}",
    "words": lambda text: re.sub("[A-Z]", lambda capital: " " + capital[0].lower(), text),
    "days": lambda text: str((len(text) + 23) // 24),
    **{f"level{digit}": functools.partial(strokes, digit) for digit in "1234"}}


def member(value: Any, name: str) -> Any:
    for part in filter(None, name.split(".")):
        value = value.get(part) if isinstance(value, dict) else None
    return value


def filled(template: str, current: Any) -> Iterator[str]:
    reached = 0
    for tag in TAG.finditer(template):
        yield template[reached:tag.start()]
        reached, value = tag.end(), member(current, tag["name"] or tag["section"])
        if tag["name"]:
            yield "unknown" if value is None else FILTERS[tag["filter"]](value).translate(ESCAPES)
        elif tag["sign"] == "#" and value:
            for item in value if isinstance(value, list) else [value if isinstance(value, dict) else current]:
                yield from filled(tag["inside"], item)
        elif tag["sign"] == "^" and not value:
            yield from filled(tag["inside"], current)
    yield template[reached:]


def page(report: dict) -> Iterator[str]:
    return filled((TEMPLATES / f"report-{report['format']}.html").read_bytes().decode(), report)
