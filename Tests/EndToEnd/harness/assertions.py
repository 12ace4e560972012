"""Assertions that several base classes of tests share."""

import unittest


class FieldAssertions(unittest.TestCase):
    def assertHas(self, found: dict, **expected: object) -> None:
        """None stands for a missing member."""
        self.assertEqual({name: found.get(name) for name in expected}, expected)
