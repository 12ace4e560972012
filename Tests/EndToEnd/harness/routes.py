"""Walks the routes that a node describes, and compares the JSON of two responses."""

import json
import re
import urllib.parse


def readable_routes(node, without):
    """The routes with a GET in the node's description, except those that start with one of `without`."""
    status, body = node.get("/openapi.json")
    assert status == 200, body
    return [route for route, methods in json.loads(body)["paths"].items()
            if "get" in methods and not route.startswith(without)]


def with_id(route, one):
    """The route's path with the same id for each of its parameters."""
    return re.sub(r"\{\w+}", urllib.parse.quote(one), route)


def differences(expected, given, path="", *, allow_new_members=False):
    """One line for each value that differs. A missing member counts as null."""
    if isinstance(expected, dict) and isinstance(given, dict):
        for key in expected if allow_new_members else expected | given:
            yield from differences(expected.get(key), given.get(key), f"{path}.{key}",
                                   allow_new_members=allow_new_members)
    elif isinstance(expected, list) and isinstance(given, list) and len(expected) == len(given):
        for pair in zip(expected, given):
            yield from differences(*pair, path, allow_new_members=allow_new_members)
    elif expected != given:
        yield f"{path}: {str(expected)[:150]} became {str(given)[:150]}"
