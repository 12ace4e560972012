"""A Python client that openapi-python-client generates from an OpenAPI document."""

import importlib
import json
import sys
from pathlib import Path
from unittest import mock

from harness import processes


def generate(document, folder, name):
    """Returns the imported package and the generator's output."""
    source, settings = Path(folder, "openapi.json"), Path(folder, "generator.json")
    source.write_text(json.dumps(document), encoding="utf-8")
    # The generator has only one media type for bytes.
    overrides = dict.fromkeys(("application/protobuf", "image/jpeg"), "application/octet-stream")
    settings.write_text(json.dumps({"content_type_overrides": overrides}), encoding="utf-8")
    done = processes.run(
        [sys.executable, "-m", "openapi_python_client", "generate", "--path", str(source),
         "--meta", "none", "--output-path", str(Path(folder, name)), "--config", str(settings)],
        cwd=folder)
    output = done.stdout + done.stderr
    if done.returncode != 0:
        raise AssertionError(output)
    with mock.patch.object(sys, "path", [folder, *sys.path]):
        return importlib.import_module(name), output
