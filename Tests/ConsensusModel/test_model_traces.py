"""The model accepts fresh runs of the real machine, and rejects those of mutants and edited ones."""

import re
import shutil

import model_traces
import pytest

pytestmark = [
    pytest.mark.skipif(not shutil.which("spin"), reason="spin is not installed"),
    pytest.mark.skipif(not shutil.which(model_traces.SIMULATE), reason="simulate is not built")]


@pytest.fixture(scope="module")
def checker(tmp_path_factory):
    folder = tmp_path_factory.mktemp("checker")
    model_traces.build(folder)
    return folder


@pytest.fixture(scope="module")
def traces():
    """One run for each kind of liar."""
    return [model_traces.record(seed) for seed in range(1, 6)]


def where(steps, **fields):
    return [index for index, step in enumerate(steps) if fields.items() <= step.items()]


def test_runs_of_the_real_machine_are_accepted(checker, traces):
    for steps in traces:
        result = model_traces.replay(checker, steps)
        assert result.violation is None, result.output


def has_all_faults(steps):
    restarts = len(where(steps, action="start")) - model_traces.KEYS
    votes_again = any(
        where(steps[index:], action="sign", kind="finalize", epoch=1, node=steps[index]["node"])
        for index in where(steps, action="lose"))
    return where(steps, action="liar") and restarts > 1 and votes_again


def test_a_run_has_a_liar_crashes_and_a_restored_node_that_votes_in_the_next_epoch(traces):
    assert any(has_all_faults(steps) for steps in traces)


@pytest.mark.parametrize(("mutant", "first_seed", "guards"), [
    ("quorum 2f+1 at n=5", 1, {"certificate", "enter"}),
    ("finalize after nullify in rebroadcast", 1, {"finalize"}),
    ("resume from last record", 20, {"start", "notarize", "nullify", "finalize"}),
    ("send before sync", 1, {"send"}),
    ("double-sign check off by one", 1, {"start", "notarize", "nullify", "finalize"}),
    ("parent without nullification", 17, {"notarize"}),
    ("unbounded reply field", 1, {"certificate", "enter"}),
    ("signer index unchecked", 1, {"certificate", "enter"}),
])
def test_a_run_of_an_unsafe_mutant_is_rejected(checker, mutant, first_seed, guards):
    seeds = range(first_seed, first_seed + 40)
    violations = (model_traces.replay(checker, model_traces.record(seed, mutant)).violation for seed in seeds)
    assert next(filter(None, violations), None) in guards


# Each edit cuts a run after the first step that matches, and puts other steps in its place.
EDITS = {
    "two notarize votes": ("notarize", {"action": "sign", "kind": "notarize"}, lambda step: [step, step]),
    "a wrong parent": (
        "notarize", {"action": "sign", "kind": "notarize", "parentView": 2}, lambda step: [{**step, "parentView": 0}]),
    "nullify after finalize": (
        "nullify", {"action": "sign", "kind": "finalize"}, lambda step: [step, {**step, "kind": "nullify"}]),
    "finalize without a notarization": (
        "finalize", {"action": "sign", "kind": "notarize"}, lambda step: [{**step, "kind": "finalize"}]),
    "a vote without a seat": (
        "notarize", {"action": "sign", "kind": "notarize"}, lambda step: [{**step, "node": 4}]),
    "a vote in the next epoch": ("epoch", {"action": "sign", "kind": "finalize"}, lambda step: [{**step, "epoch": 1}]),
    "a vote sent before its sync": ("send", {"action": "sign"}, lambda step: [step, {**step, "action": "send"}]),
    "a certificate without votes": ("certificate", {"action": "sign"}, lambda step: [{**step, "action": "accept"}]),
    "a view entered early": ("enter", {"action": "enter"}, lambda step: [{**step, "view": 20}]),
    "a view entered twice": ("enter", {"action": "enter"}, lambda step: [step, step]),
    "a block written before it is final": (
        "commit", {"action": "sign", "kind": "finalize"}, lambda step: [{**step, "action": "commit"}]),
    "a block written twice": ("commit", {"action": "commit"}, lambda step: [step, step]),
    "a vote right after a loss": (
        "nullify", {"action": "lose"},
        lambda step: [step, {**step, "action": "sign", "kind": "nullify", "epoch": 0, "view": 1}]),
    "an early resumption": ("resume", {"action": "resume"}, lambda step: [{**step, "view": 2}]),
}


@pytest.mark.parametrize("name", EDITS)
def test_an_edited_run_is_rejected_at_the_edit(checker, traces, name):
    guard, fields, edit = EDITS[name]
    steps = next(steps for steps in traces if where(steps, **fields))
    index = where(steps, **fields)[0]
    edited = steps[:index] + edit(steps[index])
    result = model_traces.replay(checker, edited)
    assert re.findall("rejected: .*", result.output) == [f"rejected: {guard} at step {len(edited) - 1}"]
