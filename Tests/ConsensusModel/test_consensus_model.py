"""The model's instances have their expected results, and the model keeps up with the rules and mutants."""

import re
import shutil
from dataclasses import replace

import model_spin
import pytest
from model_instances import INEXPRESSIBLE, INSTANCES, MUTANTS, network, safe

SOURCES = model_spin.FOLDER.parents[1] / "Sources"
needs_spin = pytest.mark.skipif(not shutil.which("spin"), reason="spin is not installed")


@needs_spin
@pytest.mark.parametrize("instance", [
    pytest.param(instance, id=instance.name, marks=[pytest.mark.large] if instance.is_large else [])
    for instance in INSTANCES])
def test_an_instance_has_its_expected_result(instance, tmp_path):
    result = instance.search(tmp_path)
    assert instance.complaints(result) == [], result.output


@needs_spin
def test_a_vacuous_or_truncated_search_does_not_pass(tmp_path):
    instance = safe("too-short", "by_view", network(1, [1], [2]), ("restored node finalizes",), is_large=False)
    result = instance.search(tmp_path)
    assert instance.complaints(result) == ["never reached: restored node finalizes"]
    assert replace(instance, violation="agreement").complaints(result) == ["expected agreement, found none"]
    with pytest.raises(model_spin.ModelError, match="incomplete"):
        model_spin.search(tmp_path, ["-m10", "-w10"])


def test_every_mutant_of_the_simulator_has_a_counterexample_or_a_reason():
    source = (SOURCES / "Programs/Simulator/Mutant.swift").read_text()
    mutants = re.findall(r'name: "([^"]+)",\s+(?:deviations: \.(\w+)|replicaDeviations:)', source)
    assert len(mutants) == source.count(" Mutant(")
    found = {instance.settings["MUTANT"] for instance in MUTANTS}
    assert {name for name, deviation in mutants if deviation not in found} == set(INEXPRESSIBLE)


def test_the_model_cites_every_rule():
    rules = re.findall(r"\*\*(C\d+) ", (SOURCES / "Core/Consensus/Consensus.docc/Consensus.md").read_text())
    model = "".join(path.read_text() for path in model_spin.FOLDER.glob("*.pml"))
    assert set(re.findall(r"\bC\d+\b", model)) == set(rules)
