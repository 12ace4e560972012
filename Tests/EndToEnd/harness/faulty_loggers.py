"""Plants whose true energy is known by the hour, and loggers that write it down with defects."""

import datetime
import math
import zoneinfo

#: Zone, country, latitude and longitude, from -10 to +13.
PLACES = [
    ("Pacific/Honolulu", "USA", 21.3, -157.8), ("America/Lima", "PER", -12.0, -77.0),
    ("America/Sao_Paulo", "BRA", -23.5, -46.6), ("Africa/Lagos", "NGA", 6.5, 3.4),
    ("Africa/Nairobi", "KEN", -1.3, 36.8), ("Asia/Kolkata", "IND", 22.6, 80.4),
    ("Asia/Kathmandu", "NPL", 27.7, 85.3), ("Asia/Manila", "PHL", 14.6, 121.0),
    ("Pacific/Fiji", "FJI", -18.1, 178.4), ("Pacific/Tongatapu", "TON", -21.1, -175.2),
]
COUNTER_DEFECTS = ["spike", "zero", "step up", "step down", "wrap", "partial sum", "plateau", "blanks"]
#: For each kind of logger: its column, its days, the hours of a row, and its defects.
LOGGERS = {
    "hours": ("Production (kWh)", 2, 1, ["none", "blanks", "missing rows"]),
    "days": ("Generation (kWh)", 14, 24, ["blanks", "missing rows"]),
    "hourly counter": ("Lifetime production (kWh)", 2, 1, COUNTER_DEFECTS),
    "daily counter": ("Lifetime production (kWh)", 18, 24, COUNTER_DEFECTS),
    "counter of the day": ("Yield today (kWh)", 3, 1, ["missed restart", "sleeps first", "zero", "partial day"]),
}
FIRST_DAY = datetime.datetime(2025, 3, 10)


class Plant:
    """A plant of 10 kW. Energy is in Wh, and times are hours since the first local midnight."""

    def __init__(self, name, zone, logger, writes_at_night, chance):
        self.name = name
        self.midnight = FIRST_DAY.replace(tzinfo=zoneinfo.ZoneInfo(zone))
        _, days, self.step, defects = LOGGERS[logger]
        self.defect = chance.choice(defects)
        self.energy = []
        for _ in range(days):
            weather = chance.uniform(0.6, 1)
            sun = [max(0, math.sin((hour - 5.5) / 12 * math.pi)) for hour in range(24)]
            self.energy += [100 * round(55 * weather * height * chance.uniform(0.8, 1)) for height in sun]
        #: The hours of which the logger has written nothing.
        self.unwritten = set()
        times = [hour for hour in range(0, days * 24, self.step)
                 if self.step == 24 or writes_at_night or 6 <= hour % 24 <= 19]
        if logger == "counter of the day":
            self.rows = self.count_days(times, chance)
        elif "counter" in logger:
            self.rows = self.count_lifetime(times, chance)
        else:
            self.rows = self.measure(times, chance)

    def measure(self, times, chance):
        rows = {hour: sum(self.energy[hour:hour + self.step]) for hour in times}
        first = chance.randrange(3, len(times) - 6)
        for hour in times[first:first + chance.choice([3, 5]):2] if self.defect != "none" else []:
            self.unwritten.update(range(hour, hour + self.step))
            rows[hour] = None
            if self.defect == "missing rows":
                del rows[hour]
        return rows

    def count_lifetime(self, times, chance):
        rows = {hour: 17_000_000 + sum(self.energy[:hour]) for hour in times}
        self.unwritten.update(range(times[-1], len(self.energy)))
        first = chance.randrange(1, len(times) - 5)
        # A jump that the plant could have generated since the row before cannot be told from sunshine.
        is_hour = times[first] - times[first - 1] == 1
        size = 100 * chance.randrange(500 if is_hour else 2_000, 5_000)
        lasting = {"step up": size, "step down": -size, "wrap": 100 - rows[times[first]]}
        passing = {"spike": size, "plateau": size + 200_000}
        count = len(times) if self.defect in lasting else 1 if self.defect == "spike" else chance.randint(2, 3)
        for hour in times[first:first + count]:
            shifted = rows[hour] + (lasting | passing).get(self.defect, 0)
            rows[hour] = {"zero": 0, "blanks": None, "partial sum": rows[hour] // 200 * 100}.get(self.defect, shifted)
        return rows

    def count_days(self, times, chance):
        rows = {hour: sum(self.energy[hour - hour % 24:hour]) for hour in times}
        day = 24 * chance.randrange(1, 3)
        noon = day + chance.randint(11, 15)
        for hour in times:
            if self.defect == "missed restart" and day <= hour < day + 24:
                rows[hour] += sum(self.energy[day - 24:day])
            elif self.defect == "sleeps first" and hour % 24 >= 18:
                rows[hour] = rows[hour - hour % 24 + 17] // 400 * 100 + 100 * (hour % 24 > 18)
                self.unwritten.add(hour - 1)
            elif self.defect in ("zero", "partial day") and noon <= hour < noon + 2:
                rows[hour] = 0 if self.defect == "zero" else rows[hour] // 400 * 100
        return rows

    def lines(self, hours):
        form = "%Y-%m-%d" if self.step == 24 else "%Y-%m-%d %H:%M"
        return [f"{self.name},{FIRST_DAY + datetime.timedelta(hours=hour):{form}},{'' if wh is None else wh / 1000}\n"
                for hour, wh in self.rows.items() if hour in hours]

    def hours_of(self, start, end):
        """The hours of a period that drec has printed."""
        first, last = ((datetime.datetime.fromisoformat(time) - self.midnight) / datetime.timedelta(hours=1)
                       for time in (start, end))
        return range(max(0, math.floor(first)), min(len(self.energy), math.ceil(last)))
