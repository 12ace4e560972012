"""Records runs of the real machine and numbers their steps for trace.pml. No rule is checked here."""

import json
import os

import model_spin
from model_instances import mask

SIMULATE = os.environ.get("DREC_SIMULATE", model_spin.FOLDER.parents[1] / ".build/debug/simulate")
KEYS, EPOCHS, VIEWS, WIDTH = 5, 2, 30, 4
ACTIONS = [
    "faults", "seat", "block", "content", "boundary", "sign", "store", "send", "accept", "keep", "enter", "start",
    "commit", "lose", "resume", "end"]


def record(seed, mutant=None):
    """The steps of a run, up to the first beyond the model's last view."""
    options = ["--mutant", mutant] if mutant else []
    output = model_spin.run([SIMULATE, "--model-steps", "--seed", str(seed), *options])
    steps = [json.loads(line) for line in output.splitlines()]
    # A finalize vote leads into the next view, which must still fit.
    beyond = (index for index, step in enumerate(steps) if step.get("view", 0) >= VIEWS)
    return steps[:next(beyond, len(steps))]


def build(folder):
    actions = {f"DO_{name.upper()}": number for number, name in enumerate(ACTIONS)}
    model_spin.build("trace", {"KEYS": KEYS, "EPOCHS": EPOCHS, "VIEWS": VIEWS, "WIDTH": WIDTH, **actions}, folder)


def replay(folder, steps):
    result = model_spin.search(folder, ["-w10"], Numbering(steps).text)
    if not result.violation and "end of trace" not in result.witnesses:
        raise model_spin.ModelError(f"The replay ended early:\n{result.output}")
    return result


def subject(step):
    return step["epoch"], step["view"], step["parentView"], step["block"]


class Numbering:
    """Replaces hashes by the block numbers of state.pml, and restored keys by their second nodes."""

    def __init__(self, steps):
        self.headers = {step["block"]: step for step in steps if step["action"] == "block"}
        self.variants = {}
        self.numbers = {}
        self.restored = set()
        self.text = ""
        self.index = 0
        # Certified proposals come first: of two with one hash and view, those are the parents.
        for step in sorted(steps, key=lambda step: step["action"] != "accept"):
            if "parentView" in step:
                self.number(*subject(step))
        liars = mask(step["node"] for step in steps if step["action"] == "liar")
        losers = mask(step["node"] for step in steps if step["action"] == "lose")
        self.write("faults", what=liars, other=losers)
        for index, step in enumerate(steps):
            self.index = index
            self.translate(step)
        self.write("end")

    def write(self, action, node=0, epoch=0, view=0, what=0, other=0):
        self.text += f"{self.index} {ACTIONS.index(action)} {node} {epoch} {view} {what} {other}\n"

    def number(self, epoch, view, parent_view, block):
        variants = self.variants.setdefault((epoch, view), {})
        variant = variants.setdefault((parent_view, block), len(variants))
        if variant >= WIDTH:
            raise model_spin.ModelError(f"View {view} has more than {WIDTH} proposals.")
        number = (epoch * VIEWS + view - 1) * WIDTH + variant + 1
        self.numbers.setdefault((epoch, view, block), number)
        return number

    def find(self, epoch, view, block):
        """The proposal of a hash in a view. Without one, a number that has no certificate."""
        return self.numbers.get((epoch, view, block), EPOCHS * VIEWS * WIDTH)

    def first_proposal(self, block):
        header = self.headers[block]
        return self.find(header["epoch"], header["view"], block) if header["view"] else 0

    def describe(self, epoch, view, parent_view, block):
        header = self.headers[block]
        number = self.number(epoch, view, parent_view, block)
        is_new = (header["epoch"], header["view"]) == (epoch, view)
        parent_hash = header["parent"] if is_new else block
        if parent_view:
            parent = self.find(epoch, parent_view, parent_hash)
        elif self.headers[parent_hash]["view"]:
            parent = self.find(epoch - 1, self.headers[parent_hash]["view"], parent_hash)
        else:
            parent = 0
        self.write("block", what=number, other=parent)
        self.write("content", what=number, other=number if is_new else self.first_proposal(block))
        if header["isBoundary"]:
            self.write("boundary", what=number)

    def statement(self, step):
        if step.get("kind") in (None, "nullify"):
            return 0
        variant = (self.number(*subject(step)) - 1) % WIDTH
        return 1 + variant + (WIDTH if step["kind"] == "finalize" else 0)

    def translate(self, step):
        action = step["action"]
        node = step.get("node", 0)
        if node in self.restored:
            node += KEYS
        match step:
            case {"action": "liar" | "block"}:
                return
            case {"action": "committee"}:
                for seat, key in enumerate(step["members"]):
                    self.write("seat", key, step["epoch"], what=seat)
                return
            case {"action": "commit"}:
                self.write(action, node, what=self.first_proposal(step["block"]))
                return
            case {"action": "lose"}:
                self.restored.add(node)
            case {"action": "sign", "kind": "notarize"}:
                self.describe(*subject(step))
            case {"action": "store", "isCertificate": True}:
                action = "keep"
        self.write(action, node, step.get("epoch", 0), step.get("view", 0), self.statement(step))
