"""Verbs of devices, reads and lists against a running node: what they do and what is refused."""

import datetime
import re

from harness.document_author import DocumentAuthor, plain_hash
from harness.running_network import FAILED, REFUSED, USAGE, RunningNetwork, recorded_energy


class DeviceTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def test_a_device_changes_from_a_moment_on(self):
        device = self.device(self.developer, "changing")
        update = ["device", "update", device]
        self.drec(*update, "--capacity-kw", "24.5", "--off-taker", "health-facility", "--grid-connection",
                  "export-allowed", "--source", "inverter", "--effective", "2024-07-01",
                  *self.developer, says="2024-07-01T00:00:00Z")
        self.drec(*update, "--device-type", "Behind-the-Meter", "--effective", "2031-01-01", "--latitude",
                  "91", *self.developer, code=USAGE, says="--latitude")
        later = datetime.date.today() + datetime.timedelta(300)
        self.drec(*update, "--latitude", "-1.2345", "--effective", f"{later}T00:00:00Z",
                  *self.delegate)
        now = self.json("device", "show", device)
        self.assertEqual(
            [now[name] for name in ("capacityWatts", "offTaker", "gridConnection", "dataSource",
                                    "kind", "latitudeHundredths")],
            [24500, "healthFacility", "exportAllowed", "inverter", "rooftop", -128])
        revisions = self.json("device", "show", device, "--revisions")["items"]
        self.assertEqual(
            [(item["effective"][:4], item["latitudeHundredths"], item["capacityWatts"])
             for item in revisions],
            [(str(later.year), -123, 24500), ("2024", -128, 24500), ("2021", -128, 20000)])
        self.drec(*update, "--capacity-kw", "25", *self.developer, code=REFUSED, says="314")
        self.drec(*update, "--capacity-kw", "25", *self.buyer, code=REFUSED, says="301")

    def test_changes_without_a_date_may_follow_each_other_at_once(self):
        device = self.device(self.developer, "hasty")
        for size in "21", "22", "23":
            self.drec("device", "update", device, "--capacity-kw", size, *self.developer)
        self.drec("device", "replace-meter", device, "--meter", "HASTY-1", *self.developer)
        self.drec("device", "close", device, *self.developer)
        revisions = self.json("device", "show", device, "--revisions")["items"]
        self.assertEqual([item["capacityWatts"] // 1000 for item in revisions], [23, 23, 23, 22, 21, 20])
        self.assertEqual(revisions[0]["status"], "closed")

    def test_a_device_that_options_tell_is_in_no_line(self):
        register = ["device", "register", "--external-id", "alone", "--capacity-kw", "20",
                    "--commissioned", "2021-03-01", "--latitude", "1", "--longitude", "37"]
        told = self.drec(*register, "--country", "KEN", "--technology", "TC160", *self.developer,
                         code=REFUSED, says=("alone: The technology code", "(refusal 305)")).stdout
        told += self.drec(*register, "--country", "KEN", *self.developer).stdout
        told += self.drec(*register, "--country", "KEN", *self.developer, says="registered").stdout
        self.assertRegex(told, r"(?m)^alone  D\d+$")
        self.assertNotIn("line", told)

    def test_no_command_makes_a_second_device_of_a_plant_unless_doubts_are_accepted(self):
        (_, seller), (account, buyer) = self.register("developer"), self.register("developer")
        place = ["--country", "KEN", "--commissioned", "2022-02-02", "--latitude", "0.77", "--longitude", "37.77"]

        def register(name, size, *options, code=0):
            rows = self.rows("device", "register", "--external-id", name, "--capacity-kw", size, *place, *options,
                             code=code)
            return rows["refused"][0]["reason"] if code else rows["registered"][0]["device"]

        def table(*rows):
            lines = "".join(f"{name},{size},KEN,2022-02-02,0.77,37.77\n" for name, size in rows)
            return ["device", "import", self.write("twins.csv", "name,kW,country,since,lat,lon\n" + lines), *seller]

        first, other = register("first", "100", *seller), register("other", "90", *seller)
        self.assertIn(f"{first} of", register("again", "100", *seller, code=REFUSED))
        doubt = {"code": REFUSED, "says": (f"{first} of", "--accept-doubts")}
        self.drec("device", "update", other, "--capacity-kw", "100", *seller, **doubt)
        self.drec(*table(("other", 100)), "--update", **doubt)
        self.drec(*table(("first", 100), ("again", 100)), **doubt)
        self.drec(*table(("east", 80), ("west", 80)), code=REFUSED, says="Line 2 has the same place")
        pumps = [register(name, "5", *seller) for name in ("pump-1", "pump-2")]
        sizes = [device["capacityWatts"] for device in self.json("device", "list", "--owner", seller[3])["items"]]
        self.assertEqual(sorted(sizes), [5_000, 5_000, 80_000, 90_000, 100_000])

        self.drec("device", "sell", first, "--to", account, *seller)
        own = register("own", "100", "--accept-doubts", *buyer)
        self.drec("device", "take-over", first, *buyer, code=REFUSED, says=(f"{own} of", "--accept-doubts"))
        self.drec("device", "close", own, *buyer)
        self.drec("device", "take-over", first, *buyer)
        self.drec("device", "update", other, "--capacity-kw", "100", "--accept-doubts", *seller)

        # A small plant's past could be submitted again after it was sold or closed.
        self.drec("device", "sell", pumps[0], "--to", account, *seller)
        self.drec("device", "close", pumps[1], *seller)
        for owner in seller, buyer:
            self.assertIn("has the same place", register("pump-3", "5", *owner, code=REFUSED))
        self.drec("device", "take-over", pumps[0], *buyer)

    def test_a_small_plant_is_not_registered_twice_but_a_series_goes_in(self):
        _, owner = self.register("developer")

        def reasons(*rows, code=0):
            lines = "".join(f"{name},{latitude},{serial},37.9,4,KEN,2022-03-03\n" for name, latitude, serial in rows)
            file = self.write("small.csv", "name,lat,meterSerial,lon,kW,country,since\n" + lines)
            refused = self.rows("device", "import", file, *owner, code=code)["refused"]
            return [re.search(r": (.*) has the same place", row["reason"])[1] for row in refused]

        self.assertEqual(reasons(("Roof-01", "0.12345", ""), ("barn", "0.13345", "B-1")), [])
        found = self.json("device", "list", "--owner", owner[3], "--external-id", "Roof-01", *owner[:2])
        roof = found["items"][0]["id"]
        for repetition in ("clinic", "0.123451", ""), ("clinic", "0.12345", "C-1"), ("roof 1", "0.1", ""):
            self.assertEqual(reasons(repetition, code=REFUSED), [f"{roof} of {owner[3]}"])
        self.assertEqual(reasons(("north", "0.14345", ""), ("south", "0.14345", ""), code=REFUSED), ["Line 2"])

        # Another meter, another position, or the position of a whole village.
        self.assertEqual(reasons(("stable", "0.13345", "B-2"), ("Roof-02", "0.12395", "")), [])
        self.assertEqual(reasons(*[(name, "0.15345", "") for name in ("Amina", "Joseph", "Grace")]), [])
        self.assertEqual(reasons(("Peter", "0.15345", "")), [])

    def test_a_small_device_is_placed_coarsely(self):
        device = self.device(self.developer, "small")
        self.drec("device", "update", device, "--capacity-kw", "5", *self.developer)
        shown = self.json("device", "show", device)
        self.assertEqual((shown["latitudeHundredths"], shown["longitudeHundredths"]), (-150, 3700))

    def test_other_kinds_need_the_initiative(self):
        device = self.device(self.developer, "odd")
        update = ["device", "update", device, "--device-type", "other", *self.developer]
        self.drec(*update, code=REFUSED, says="303")
        self.drec(*update, "--cosign", self.path("buyer.key"), code=REFUSED, says="303")
        self.drec(*update, "--cosign", self.path("none.key"), code=FAILED, says="--cosign")
        self.drec(*update, "--cosign", self.initiative[1])
        self.assertEqual(self.json("device", "show", device)["kind"], "other")

    def test_bad_changes(self):
        device = self.device(self.developer, "unchanged")
        update = ["device", "update", device, *self.developer]
        self.drec(*update, code=USAGE, says="--capacity-kw")
        for option, value in (
                ("--external-id", "a/b"), ("--external-id", ""), ("--capacity-kw", "x"),
                ("--country", "KX"), ("--technology", "120"), ("--commissioned", "2021-02-30"),
                ("--latitude", "91"), ("--longitude", "x"), ("--device-type", "windmill"),
                ("--off-taker", "Nobody")):
            given = {"--external-id": "bad", "--capacity-kw": "20", "--country": "KEN",
                     "--commissioned": "2021-03-01", "--latitude": "1", "--longitude": "1"}
            given[option] = value
            self.drec("device", "register", *[f"{name}={text}" for name, text in given.items()],
                      *self.developer, code=USAGE, says=option)
        for option, value in (
                ("--capacity-kw", "x"), ("--capacity-kw", "-3"), ("--capacity-kw", "1.00001"),
                ("--technology", "120"), ("--latitude", "91"), ("--longitude", "-180.1"),
                ("--device-type", "windmill"), ("--off-taker", "Nobody"), ("--grid-connection", "yes"),
                ("--source", "guess"), ("--commissioned", "2021-02-30"),
                ("--effective", "soon")):
            more = [] if option != "--effective" else ["--technology", "TC130"]
            self.drec(*update, f"{option}={value}", *more, code=USAGE, says=option)
        self.drec(*update, "--capacity-kw", "251", code=REFUSED, says="306")
        self.drec(*update, "--technology", "TC160", code=REFUSED, says="305")
        self.drec(*update, "--technology", "TC130", "--effective", "2020-01-01", code=REFUSED,
                  says="314")
        self.drec("device", "update", "D99999", "--technology", "TC130", *self.developer,
                  code=REFUSED, says="D99999")
        self.drec("device", "update", "A1", "--technology", "TC130", *self.developer, code=USAGE,
                  says="A1")
        self.assertEqual(self.json("device", "show", device)["capacityWatts"], 20000)

    def test_devices_close_and_meters_are_handed_over(self):
        one, two = self.device(self.developer, "m1"), self.device(self.developer, "m2")
        key = self.drec("key", "show", self.path("vault.key")).stdout.strip()
        self.drec("device", "replace-meter", one, "--meter", "sn 42", "--meter-key", key,
                  *self.developer)
        shown = self.json("device", "show", one)
        self.assertEqual(shown["meterKey"], key)
        self.drec("device", "replace-meter", two, "--meter", "SN42", *self.developer, code=REFUSED,
                  says="313")
        self.drec("device", "replace-meter", two, *self.developer, code=USAGE, says="--meter")
        for bad in ("", "  ", "ß", "x" * 65):
            self.drec("device", "replace-meter", two, f"--meter={bad}", *self.developer, code=USAGE,
                      says="--meter")
        self.drec("device", "replace-meter", two, "--meter-key", "00", *self.developer, code=FAILED,
                  says="--meter-key")
        self.drec("device", "replace-meter", two, "--meter-key", "00" * 32, *self.developer,
                  code=REFUSED, says="316")
        close = ["device", "close", one, *self.developer]
        self.drec(*close, "--effective", "2031-01-01", code=REFUSED, says="314")
        self.drec(*close, "--effective", "never", code=USAGE, says="--effective")
        self.drec("device", "close", one, *self.buyer, code=REFUSED, says="301")
        self.drec(*close, says="closed from")
        self.drec(*close, code=REFUSED, says="302")
        self.drec("device", "replace-meter", two, "--meter", "SN42", *self.developer)
        closed = self.json("device", "list", "--status", "closed")["items"]
        self.assertIn(one, [item["id"] for item in closed])
        self.assertNotIn(two, [item["id"] for item in closed])

    def test_a_devices_profile(self):
        device = self.device(self.developer, "with profile")
        profile = ["device", "profile"]
        shown = self.json(*profile, "show", device, *self.developer)
        self.assertIn(["externalId", "with profile"], [field[1:] for field in shown["fields"]])
        registered = self.write("registered-profile.json", self.drec(*profile, "show", device, *self.developer,
                                                                     "--json").stdout)
        self.drec(*profile, "upload", registered)
        self.drec(*profile, "commit", device, "story=new", *self.delegate)
        self.drec(*profile, "show", device, *self.developer, says="story: new")
        self.drec(*profile, "erase", device, *self.developer)
        self.drec(*profile, "upload", registered, code=REFUSED, says="erased")
        self.drec(*profile, "show", device, *self.developer, code=REFUSED)
        self.drec(*profile, "withdraw", device, *self.developer)
        self.drec(*profile, "show", device, *self.developer, code=REFUSED, says="no profile")
        self.drec(*profile, "commit", device, "a=1", *self.buyer, code=REFUSED, says="301")
        self.drec(*profile, "commit", "D99999", "a=1", *self.developer, code=REFUSED, says="300")
        self.drec(*profile, "show", "D99999", *self.developer, code=REFUSED, says="D99999")

    def test_only_those_who_act_for_the_owner_find_a_device_by_its_name(self):
        account, owner = self.register("developer", extra=["--delegate", "A2", "--delegate-roles", "metering"],
                                       sponsor=self.aggregator)
        device = self.device(owner, "254700000123")
        self.assertNotIn(plain_hash(account, "254700000123").hex(), self.drec("device", "show", device).stdout)
        find = ("device", "list", "--owner", account, "--external-id", "254700000123")
        for keys in owner, self.aggregator:
            self.assertEqual([item["id"] for item in self.json(*find, *keys[:2])["items"]], [device])
        self.drec(*find, code=USAGE, says="Add --key")
        self.drec(*find, *self.buyer[:2], code=REFUSED)
        self.drec("device", "profile", "erase", device, *owner)
        self.assertEqual([item["id"] for item in self.json(*find, *owner[:2])["items"]], [device])
        self.json("account", "delegation", "end", "A2", *owner)
        self.drec(*find, *self.aggregator[:2], code=REFUSED)

    def test_a_name_with_a_plain_hash_stays_in_use(self):
        account, owner = self.register("developer")
        author = DocumentAuthor(self.network.member, owner[1], account)
        author.register_device(b"", name_hash=plain_hash(account, "old"))
        old = self.json("device", "list", "--owner", account)["items"][0]["id"]
        self.assertEqual(self.json("device", "list", "--owner", account, "--external-id", "OLD")["items"][0]["id"], old)
        new = self.device(owner, "new")
        table = self.write("old.csv", "externalId,latitude,longitude,country,capacity,commissioningDate\n"
                           "Old,1,37,KEN,30,2021-01-15\n")
        [refused] = self.rows("device", "import", table, *owner, code=REFUSED)["refused"]
        self.assertIn(old, refused["reason"])
        readings = self.write("both.csv", "device,start,end,wh\nold,2025-01-01,2025-01-02,900\n"
                              "new,2025-01-01,2025-01-02,800\n")
        self.assertEqual(len(self.rows("readings", "submit", readings, *owner)["accepted"]), 2)
        self.drec("device", "profile", "commit", old, "address=Kisumu", *owner)
        self.drec("device", "profile", "erase", old, *owner, says=("guesses your name", "1 of your devices"))
        self.assertNotIn("guesses", self.drec("device", "profile", "erase", new, *owner).stderr)

    def test_lists_are_filtered(self):
        device = self.device(self.developer, "listed")
        found = self.json(
            "device", "list", "--owner", "A4", "--external-id", "LISTED", *self.developer[:2])["items"]
        self.assertEqual([item["id"] for item in found], [device])
        self.assertEqual(
            self.json("device", "list", "--owner", "A4", "--external-id", "nobody", *self.developer[:2]),
            {"items": []})
        kinds = self.json("device", "list", "--device-type", "rooftop", "--country", "KEN")["items"]
        self.assertIn(device, [item["id"] for item in kinds])
        self.assertEqual(self.json("device", "list", "--device-type", "lantern"), {"items": []})
        self.assertEqual(self.json("device", "list", "--owner", "A3"), {"items": []})
        for arguments, word in (
                (["--owner", "x"], "--owner"), (["--device-type", "x"], "--device-type"),
                (["--status", "x"], "--status"), (["--country", "x"], "--country"),
                (["--limit", "x"], "--limit"), (["--external-id", "x"], "--owner"),
                (["--owner", "A4", "--external-id", "a/b"], "--external-id")):
            self.drec("device", "list", *arguments, code=USAGE, says=word)
        self.drec("device", "list", "--owner", "A99999", code=REFUSED, says="A99999")


class ReadTests(RunningNetwork):
    trial_because = "readings with fixed dates"
    HEADER = "device,start,end,wh\n"

    def reads(self, name, device, days, wh):
        return self.write(name, self.HEADER + "".join(
            f"{device},2022-05-{day:02}T06:00:00Z,2022-05-{day:02}T16:00:00Z,{wh}\n"
            for day in days))

    def test_deferred_reads_are_minted_once(self):
        self.device(self.developer, "later")
        submit = ["readings", "submit", "--defer", *self.delegate]
        file = self.reads("later.csv", "later", (3, 1, 2), "1500.4")
        rows = self.rows(*submit, file)
        self.assertEqual(len(rows["accepted"]), 3)
        self.assertEqual(recorded_energy(rows["summary"][0]), 4501, "the fractions add up to 1 Wh")
        self.assertEqual(rows["minted"], [])
        entry = str(rows["deferred"][0]["entry"])
        waiting = self.json("readings", "deferred", "--account", "A4")["items"]
        self.assertIn(int(entry), [item["entry"] for item in waiting])
        self.drec(*submit, file, says=("3 already recorded", "nothing changed"))
        mint = ["issue", entry]
        part = self.reads("part.csv", "later", (1, 2), "1500.4")
        rest = self.reads("rest.csv", "later", (2, 3, 4), "1500.4")
        wrong = self.reads("wrong.csv", "later", (1, 2, 3), "1490")
        self.drec(*mint, part, *self.delegate, code=REFUSED, says="3 readings; 2 of them")
        self.drec(*mint, wrong, *self.delegate, code=REFUSED, says="0 of them")
        self.drec(*mint, file, *self.buyer, code=REFUSED)
        self.drec(*mint, "--key", self.path("buyer.key"), "--account", "A4", code=REFUSED,
                  says="202")
        self.drec("issue", "99999", file, *self.delegate, code=REFUSED, says="#99999")
        self.drec("issue", "x", file, *self.delegate, code=USAGE, says="entry")
        self.drec(*mint, self.path("missing.csv"), *self.delegate, code=FAILED,
                  says="missing.csv")
        told = self.drec(*mint, part, rest, *self.delegate, says="3 readings of entry")
        self.assertRegex(told.stdout, r"issued DREC\d+-2022-\d+..\d+  4 kWh")
        self.drec(*mint, file, *self.delegate, code=REFUSED, says="511")
        waiting = self.json("readings", "deferred")["items"]
        self.assertNotIn(int(entry), [item["entry"] for item in waiting])
        self.assertIn(
            int(entry), [item["entry"] for item in self.json("readings", "deferred", "--all")["items"]])
        self.assertConserved()

    def test_the_node_can_give_the_reads_back(self):
        self.device(self.developer, "given")
        file = self.reads("given.csv", "given", (1, 2), "2000")
        entry = self.rows("readings", "submit", "--defer", file, *self.delegate)["deferred"][0]
        receipt = self.json("issue", f"#{entry['entry']}", *self.delegate)
        placed = [event for event in receipt["events"] if event["name"] == "energyPlaced"]
        self.assertEqual(placed[0]["evidence"], entry["entry"])

    def test_a_deferred_read_states_its_window(self):
        self.device(self.developer, "counter")
        file = self.write(
            "counter.csv", "deviceExternalId,timezone,type,unit,value,startDate,endDate\n"
            "counter,UTC,Aggregate,kWh,5,,2022-05-01T00:00:00Z\n")
        self.drec("readings", "submit", "--defer", file, *self.delegate, code=REFUSED,
                  says=("line 2, counter: A reading", "(refusal 418)"))

    def test_bad_options(self):
        submit = ["readings", "submit", self.write("none.csv", self.HEADER), *self.delegate]
        for option, value in (("--timestamp", "middle"), ("--interval", "0"), ("--interval", "x"),
                              ("--time-zone", "Mars/Base"), ("--kind", "guess"),
                              ("--device", "a/b")):
            self.drec(*submit, f"{option}={value}", code=USAGE, says=option)
        self.drec(*submit, says="nothing changed")
        self.drec("readings", "submit", self.path("nothing.csv"), *self.delegate, code=FAILED,
                  says="nothing.csv")
        self.drec("readings", "submit", self.write("odd.csv", "a,b\n1,2\n"), *self.delegate,
                  code=FAILED)
        self.drec("readings", "submit", submit[2], "--key", self.path("none.key"), "--account",
                  "A4", code=FAILED, says="--key")

    def test_anything_is_shown_by_its_id(self):
        device = self.device(self.developer, "shown")
        rows = self.rows("readings", "submit", self.reads("shown.csv", "shown", (1, 2), "4000"),
                         *self.delegate)
        lot = rows["minted"][0]["range"]
        one = re.sub(r"\.\..*", "", lot)
        entry = f"#{rows['minted'][0]['entry']}"
        redeemed = self.json(
            "redeem", one, "--beneficiary", "A school", "--location", "KEN", "--purpose", "2022",
            "--from", "2022-01-01", "--until", "2023-01-01", *self.developer)
        key = self.drec("key", "show", self.path("developer.key")).stdout.strip()
        block = self.json("block", "list", "--limit", "1")["items"][0]
        did = self.json("device", "show", device)["did"]
        for id, name, value in (
                ("A4", "legalName", "Developer"), (device, "id", device), (did, "id", device),
                (lot, "range", lot), (entry, "entry", rows["minted"][0]["entry"]),
                (str(block["height"]), "hash", block["hash"]),
                (block["hash"], "height", block["height"]),
                (redeemed["id"], "entry", redeemed["entry"]), (key, "account", "A4")):
            self.assertEqual(self.json("show", id)[name], value)
        self.drec("show", f"#{redeemed['entry']}", says=("statement", "beneficiary: A school"))
        self.assertEqual(
            self.json("redemption", "show", str(redeemed["entry"]))["beneficiary"], "A school")
        project = f"P{lot[4:].split('-')[0]}"
        self.assertEqual(self.json("pool", "show", project)["owner"], "A4")
        self.assertEqual(self.json("redemption", "list", "--account", "A4")["items"][0]["entry"],
                         redeemed["entry"])
        self.assertEqual(self.json("redemption", "list", "--account", "A3"), {"items": []})
        lots = self.json("lot", "list", "--owner", "A4", "--status", "redeemed")["items"]
        self.assertIn(one, [item["range"] for item in lots])
        whole = self.json("transaction", "list", "--account", "A4")["items"]
        self.assertEqual(whole[0]["id"], redeemed["id"])
        self.assertEqual(len({item["entry"] for item in whole}), len(whole))
        self.assertEqual(len(self.json("device", "readings", device)["items"]), 2)
        self.assertEqual(
            self.json("device", "months", device)["items"][0]["wattHours"], 8000)
        for verb in (["lot", "list"], ["pool", "list"], ["block", "list", "--limit", "3"],
                     ["transaction", "list", "--limit", "3"], ["network", "status"],
                     ["node", "status"], ["device", "list"], ["account", "list"]):
            self.assertNotEqual(self.drec(*verb).stdout, "", verb)
        self.assertEqual(self.json("network", "status")["status"]["ready"], True)
        for id in ("A99999", "D99999", "P99999", "#99999999", "99999999", "f" * 64,
                   "DREC101-1999-1", did[:-len(device) + 1] + "99999"):
            self.drec("show", id, code=REFUSED)
        self.drec("show", "did:drec:0000000000000000:1", code=REFUSED, says="another network")
        for id in ("", "X1", "A0", "did:drec:1", "DREC1-2022-1", "f" * 63, "x" * 100_000, "a\nb",
                   "\x1b[31m", "A4/../../genesis"):
            told = self.drec("show", id, code=USAGE, says="Error: ").stderr
            self.assertEqual(len(told.splitlines()), 1, told)
            self.assertLess(len(told), 1_100)
            self.assertNotIn("\x1b", told)
        self.drec("redemption", "show", "0", code=REFUSED)
        for arguments, word in ((["--owner", "x"], "--owner"), (["--status", "x"], "--status"),
                                (["--series", "x"], "--series")):
            self.drec("lot", "list", *arguments, code=USAGE, says=word)

    def test_bad_dates_and_recipients(self):
        redeem = ["redeem", "DREC101-2022-1", "--beneficiary", "x", "--location", "KEN",
                  "--purpose", "x", *self.developer]
        self.drec(*redeem, "--from", "2022-13-01", "--until", "2023-01-01", code=USAGE,
                  says="--from")
        self.drec(*redeem, "--from", "2022-01-01", "--until", "1.1.2023", code=USAGE,
                  says="--until")
        self.drec("transfer", "DREC101-2022-1", "--to", "buyer", *self.developer, code=USAGE,
                  says="--to")
        self.drec("write-off", "DREC101-2022-1", "--reason", "tired", *self.developer, code=USAGE,
                  says="--reason")
