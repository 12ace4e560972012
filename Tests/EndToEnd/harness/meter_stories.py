"""Random histories of devices, which share files and transactions as a fleet's devices do."""

import collections
import datetime
import pathlib
import random
import re

#: Shortly before a New Year and a leap day.
FIRST_DAY = datetime.datetime(2023, 11, 20)
HOUR, DAY = datetime.timedelta(hours=1), datetime.timedelta(days=1)
PLACES = [("KEN", -1, 36), ("IND", 22, 78), ("USA", 38, -120), ("FJI", -18, 178), ("DEU", 50, 9)]


def text(time):
    return f"{time:%Y-%m-%dT%H:%M}:00Z"


class Story:
    """One device, whose seed decides how it reports and what goes wrong."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.name = f"SN{self.dice.randrange(10**9)}-{seed}"
        self.kilowatts = self.dice.choice([0.05, 1, 5, 40])
        self.country, latitude, longitude = self.dice.choice(PLACES)
        self.position = f"{latitude + seed % 97 / 100:.2f},{longitude + seed // 97 % 97 / 100:.2f}"
        self.length = self.dice.choice([HOUR, DAY, DAY, DAY, DAY, 7 * DAY, 40 * DAY])
        self.until = FIRST_DAY - round(longitude / 15) * HOUR * self.dice.randrange(2)
        self.periods = []
        self.gaps = []

    def registration(self):
        return f"{self.name},{self.country},{self.position},{self.kilowatts},2021-03-01\n"

    def row(self, period, factor=1):
        energy = self.kilowatts * 1_000 * (period[1] - period[0]) / DAY * self.dice.uniform(0.5, 2.5) * factor
        return f"{self.name},{text(period[0])},{text(period[1])},{energy:.1f}\n"

    def next_rows(self):
        for _ in range(1 if self.length > DAY else self.dice.randrange(12)):
            period = (self.until, self.until + self.length)
            self.until = period[1]
            if self.dice.random() < 0.06:
                self.gaps.append(period)
                continue
            self.periods.append(period)
            yield self.row(period, self.dice.choices([1, 0, 3.5, 30], [90, 4, 4, 2])[0])
        if self.gaps and self.dice.random() < 0.3:
            yield self.row(self.gaps.pop())
        if self.periods and self.dice.random() < 0.05:
            start, end = self.dice.choice(self.periods)
            yield self.row((start + HOUR / 2, end + HOUR / 2))

    def corrections(self):
        if self.periods and self.dice.random() < 0.03:
            yield self.row(self.dice.choice(self.periods), 0.5)


class StoryFleet:
    """Plays stories on a network, and counts the commands that changed something."""

    def __init__(self, network, seeds):
        self.network = network
        self.dice = random.Random(seeds[0])
        self.stories = [Story(seed) for seed in seeds]
        self.done = collections.Counter()
        self.initiative = ["--key", f"{network.directory}/keys/initiative.key", "--account", "A1"]
        self.owner, self.buyer, self.reviewer = map(self.account, ("developer", "buyer", "auditor"))
        network.run("attestor", "allow", self.reviewer[3], *self.initiative)
        table = self.write("name,country,lat,lon,kW,since\n", [story.registration() for story in self.stories])
        network.run("device", "import", table, "--accept-doubts", *self.owner)

    def account(self, kind):
        key = f"{self.network.directory}/{kind}.key"
        said = self.network.run("account", "register", "--kind", kind, "--name", kind, "--country", "KEN",
                                "--new-key", key, *self.initiative).stdout
        return ["--key", key, "--account", said.split()[0]]

    def write(self, header, rows):
        path = pathlib.Path(self.network.directory, "table.csv")
        path.write_text(header + "".join(rows))
        return str(path)

    def attempt(self, name, *arguments):
        """The ledger may refuse it, or some of its rows."""
        result = self.network.run(*arguments, check=False)
        assert result.returncode in (0, 1), (arguments, result.stdout[-2_000:], result.stderr[-2_000:])
        is_partly_done = re.search(r"^[1-9]\d* (accepted|issued)", result.stdout, re.M)
        self.done[name] += result.returncode == 0 or bool(is_partly_done)

    def submit(self, name, rows, *options):
        if rows:
            self.dice.shuffle(rows)
            file = self.write("device,start,end,wh\n", rows)
            self.attempt(name, "readings", "submit", file, "--kind", "history", "--yes", *options, *self.owner)

    def some_device(self):
        return self.dice.randrange(len(self.stories))

    def approve_some(self):
        first = self.some_device() + 1
        devices = f"D{first}..{min(first + len(self.stories) // 4, len(self.stories))}"
        sent = self.network.run("document", "send", "--to", self.reviewer[3], "--subject", "Roofs", "--note", "Papers",
                                "--devices", devices, "--json", *self.owner).stdout
        number = re.search(r'"number": ?(\d+)', sent)[1]
        self.attempt("approval", "review", "approve", number, "--from", "2023-01-01", "--yes", *self.reviewer)

    def play_round(self, number):
        deferred = set(self.dice.sample(self.stories, len(self.stories) // 20))
        self.submit("file", [row for story in self.stories if story not in deferred for row in story.next_rows()])
        self.submit("deferred", [row for story in self.stories if story in deferred for row in story.next_rows()],
                    "--defer")
        self.submit("correction", [row for story in self.stories for row in story.corrections()], "--replace")
        for _ in range(5):
            index = self.some_device()
            story = self.stories[index]
            story.kilowatts *= 2
            self.attempt("revision", "device", "update", f"D{index + 1}", "--capacity-kw", str(story.kilowatts),
                         "--effective", text(story.until), *self.owner)
        suspended = f"D{self.some_device() + 1}"
        self.attempt("suspension", "device", "suspend", suspended, "--reason", "falseData", *self.initiative)
        if number % 2:
            self.attempt("reinstatement", "device", "reinstate", suspended, *self.initiative)
            decision = "--release" if number % 4 == 1 else "--reject"
            self.attempt("review", "readings", "review", "--all", "--owner", self.owner[3], decision, "--yes",
                         *self.reviewer)
            self.attempt("issue", "issue", "--all", *self.owner)
        else:
            self.approve_some()
        self.attempt("transfer", "transfer", "20kWh", "--to", self.buyer[3], *self.owner)
        self.attempt("redemption", "redeem", "10kWh", "--beneficiary", "Acme", "--location", "KEN", "--purpose",
                     "Office", "--year", "2023", *self.buyer)
