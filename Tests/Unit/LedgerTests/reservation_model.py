"""Shares energy between a reservation and a device's owner, as a model for ReservationModelTests.

Reads a file with a line `new TARGET FIRST LAST LATE` for each reservation and a line `COUNTRY START END WH NOW` for
each of its readings. Prints each reading's pieces: whether the buyer gets it, its end and its Wh.
"""

import sys


def share(energy, start, end, at):
    """Wh of [start, at) of a window's part that lies in one year."""
    return energy * (at - start) // (end - start)


class Reservation:
    def __init__(self, target, first, last, late):
        self.target, self.first, self.last, self.late = target, first, last, late
        self.axes = {}                       # country: Wh on the axis of its project

    @property
    def completed(self):
        return sum(wh // 1_000 for wh in self.axes.values())

    def lacks(self, country):
        """Wh until the last D-REC, were all of them of this country; 0 when nothing is lacking."""
        open_drecs = self.target - self.completed
        return open_drecs * 1_000 - self.axes.get(country, 0) % 1_000 if open_drecs > 0 else 0

    def place(self, country, start, end, energy, now):
        """[(goes to the buyer, start, end, Wh)] of one window of a device that is assigned throughout."""
        cuts = sorted({start, end} | {t for t in (self.first, self.last) if start < t < end})
        pieces = []
        for x, y in zip(cuts, cuts[1:]):
            wh = share(energy, start, end, y) - share(energy, start, end, x)
            lacking = self.lacks(country)
            taken = self.first <= x and y <= self.last and now <= self.last + self.late and lacking > 0
            if not taken:
                pieces.append((False, x, y, wh))
            elif wh <= lacking:
                pieces.append((True, x, y, wh))
                self.axes[country] = self.axes.get(country, 0) + wh
            else:                            # the second at which the last D-REC is complete
                done = share(energy, start, end, x) + lacking
                stop = start + -(-done * (end - start) // energy)
                first = share(energy, start, end, stop) - share(energy, start, end, x)
                pieces.append((True, x, stop, first))
                self.axes[country] = self.axes.get(country, 0) + first
                if stop < y:
                    pieces.append((False, stop, y, wh - first))
        assert sum(piece[3] for piece in pieces) == energy
        return [piece for piece in pieces if piece[3]]


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as file:
        for line in file:
            name, *numbers = line.split()
            if name == "new":
                reservation = Reservation(*map(int, numbers))
            else:
                pieces = reservation.place(name, *map(int, numbers))
                print(",".join(f"{int(buyer)} {end} {wh}" for buyer, _, end, wh in pieces))
