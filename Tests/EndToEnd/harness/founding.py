"""The options with which a program founds a trial or a production network."""

import functools

from harness import processes


def purpose_options(help_text, is_trial):
    """Releases before 0.13.0 lack --trial, and found a trial network unless they get --production."""
    if "--trial" in help_text:
        return ["--trial"] if is_trial else []
    return [] if is_trial else ["--production"]


@functools.cache
def founding_options(program, is_trial):
    return purpose_options(processes.run([program, "network", "new", "--help"], check=True).stdout, is_trial)
