"""A pilot's year on a new production network."""

import pytest
from harness.pilot import Pilot

pytestmark = pytest.mark.heavy


def test_a_year_of_a_pilot():
    pilot = Pilot()
    pilot.start()
    pilot.the_first_reviewers_come_in()
    pilot.play_the_year()
    pilot.every_saved_statement_holds()
    pilot.the_books_agree()
