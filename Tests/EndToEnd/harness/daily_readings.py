"""Files of daily readings."""

import datetime

FIRST = datetime.date(2023, 7, 1)


def reads(device, days, energy):
    """A reading for each of some days, counted from the first one."""
    return [f"{device},{FIRST + datetime.timedelta(day)},{FIRST + datetime.timedelta(day + 1)},{energy}\n"
            for day in days]
