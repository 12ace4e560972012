"""The requests and responses of each vendor that `vendor_cloud` plays. Nothing here reads drec's descriptions.

Codes for a bad request, and Solarman's and Deye's for a failing site, are examples and not the vendors' own.
"""

import base64
import calendar
import dataclasses
import email.utils
import hashlib
import hmac
import itertools
import re
import time
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo


@dataclasses.dataclass
class Reply:
    body: object
    status: int = 200
    headers: dict = dataclasses.field(default_factory=dict)


class Refused(Exception):
    pass


def require(condition, refusal="bad request"):
    if not condition:
        raise Refused(refusal)


def kwh(wh):
    """Multiplying leaves the binary noise that vendors send, such as 9.700000000000001."""
    return None if wh is None else wh * 0.001


def midnight(day, zone):
    return int(datetime(day.year, day.month, day.day, tzinfo=ZoneInfo(zone)).timestamp())


def local_day(seconds, zone):
    return datetime.fromtimestamp(seconds, ZoneInfo(zone)).date()


def days_from(first, last, most):
    first, last = date.fromisoformat(str(first)), date.fromisoformat(str(last))
    require(0 <= (last - first).days < most)
    return [first + timedelta(days) for days in range((last - first).days + 1)]


def month_of(day):
    return [day.replace(day=number + 1) for number in range(calendar.monthrange(day.year, day.month)[1])]


class Dialect:
    names_unit = False

    def __init__(self, cloud):
        self.cloud = cloud

    def site_id(self, number):
        return str(100_000 + number)

    def classify(self, request):
        line = f"{request.method} {request.path}"
        [request.kind] = [kind for kind, pattern in self.routes.items() if re.fullmatch(pattern, line)]
        if request.kind == "energy":
            request.sites = str(self.requested_sites(request)).split(",")

    def reply(self, request):
        require(request.method == "GET" or request.headers["Content-Type"] == "application/json")
        self.authorize(request)
        reply = getattr(self, request.kind)(request)
        return reply if isinstance(reply, Reply) else Reply(reply)

    def page(self, request, number, size, most=100):
        require(number >= 1 and size <= most)
        start = 0 if request.fault == "repeated page" else (number - 1) * size
        size = 0 if request.fault == "empty page" else size
        return itertools.islice(self.cloud.sites.values(), start, start + size)

    def site(self, request):
        require(request.sites[0] in self.cloud.sites, "failing site")
        return self.cloud.sites[request.sites[0]]

    def rows(self, request, days, site=None):
        request.days = days
        return [] if request.fault == "empty page" else (site or self.site(request)).rows(days)


class Victron(Dialect):
    credentials = {"token": "secret-victron-4f1c"}
    routes = {"login": "GET /v2/users/me", "sites": "GET /v2/users/22/installations",
              "energy": "GET /v2/installations/[^/]+/stats"}

    def requested_sites(self, request):
        return request.path.split("/")[3]

    def authorize(self, request):
        require(request.headers["X-Authorization"] == "Token " + self.cloud.credentials["token"], "wrong password")

    def refusal(self, name):
        status = {"quota": 429, "failing site": 403, "bad request": 400}.get(name, 401)
        return Reply({"success": False, "errors": name, "error_code": None}, status,
                     {"Retry-After": 1} if name == "quota" else {})

    def login(self, request):
        return {"success": True, "user": {"id": 22, "name": "Ada", "email": "ada@example.org", "country": "NG"}}

    def sites(self, request):
        count = len(self.cloud.sites)
        return {"success": True, "records": [
            {"idSite": int(site.id), "name": site.name, "timezone": site.zone, "identifier": "c0619a" + site.id,
             "geofenceEnabled": False, "realtimeUpdates": True, "hasMains": 0, "hasGenerator": 0, "shared": False,
             "alarmMonitoring": 1, "invalidVRMAuthTokenUsedInLogRequest": 0, "syscreated": 1_600_000_000}
            for site in self.page(request, 1, count, count)]}

    def energy(self, request):
        query, zone, hours = request.query, self.site(request).zone, []
        start, end = int(query["start"]), int(query["end"])
        require((query["type"], query["interval"]) == ("custom", "hours") and end - start <= 31 * 86_400)
        require(query.get("attributeCodes[]", query.get("attributeCodes")) == "total_solar_yield")
        for day, wh in self.rows(request, days_from(local_day(start, zone), local_day(end, zone), 33)):
            # Energy at night and fractions of a Wh expose wrong boundaries and early rounding.
            times = range(midnight(day, zone), midnight(day + timedelta(1), zone), 3_600)
            hours += [[at * 1_000, wh and kwh(wh) / len(times)] for at in times if start <= at <= end]
        return {"success": True, "records": {"total_solar_yield": hours or False},
                "totals": {"total_solar_yield": sum(value or 0 for _, value in hours) or False}}


class Huawei(Dialect):
    credentials = {"username": "northbound", "password": "secret-huawei-77b0", "yield": "PVYield"}
    routes = {"login": "POST /thirdData/login", "sites": "POST /thirdData/stations",
              "energy": "POST /thirdData/getKpiStationDay"}
    success = {"success": True, "failCode": 0, "message": None}

    def site_id(self, number):
        return f"NE={33_550_000 + number}"

    def requested_sites(self, request):
        return request.json["stationCodes"]

    def authorize(self, request):
        require(request.kind == "login" or request.headers["XSRF-TOKEN"] in self.cloud.valid_tokens, "expired token")

    def refusal(self, name):
        codes = {"quota": 407, "wrong password": 20400, "expired token": 305, "failing site": 20007,
                 "no permission": 401, "withheld site": 20056}
        return Reply({"success": False, "failCode": codes.get(name, 20015), "data": None, "message": name})

    def login(self, request):
        valid = self.cloud.credentials
        require(request.json == {"userName": valid["username"], "systemCode": valid["password"]}, "wrong password")
        self.cloud.expire_tokens()
        token = self.cloud.issue_token()
        return Reply(self.success, 200, {"xsrf-token": token, "Set-Cookie": f"XSRF-TOKEN={token}; Path=/"})

    def sites(self, request):
        number, total = request.json["pageNo"], len(self.cloud.sites)
        rows = [{"plantCode": site.id, "plantName": site.name, "capacity": site.watts / 1_000}
                for site in self.page(request, number, 100)]
        return {**self.success, "data": {"list": rows, "pageNo": number, "pageSize": 100, "total": total,
                                         "pageCount": -(-total // 100)}}

    def energy(self, request):
        require(len(request.sites) <= 100)
        seconds = request.json["collectTime"] // 1_000
        return {**self.success, "data": [
            {"stationCode": site.id, "collectTime": midnight(day, site.zone) * 1_000,
             "dataItemMap": {"inverter_power": kwh(wh and wh * 9 // 10), "PVYield": kwh(wh)}}
            for site in filter(None, map(self.cloud.sites.get, request.sites))
            for day, wh in self.rows(request, month_of(local_day(seconds, site.zone)), site)]}


class Solarman(Dialect):
    credentials = {"appId": "202601019", "appSecret": "secret-app-90d2", "email": "ada@example.org",
                   "password": "secret-password-31ae"}
    routes = {"login": "POST /account/v1.0/token", "sites": "POST /station/v1.0/list",
              "energy": "POST /station/v1.0/history"}
    success = {"code": None, "msg": None, "success": True}
    token_name = "access_token"

    def requested_sites(self, request):
        return request.json["stationId"]

    def authorize(self, request):
        scheme, _, token = request.headers.get("Authorization", "").partition(" ")
        is_valid = scheme.lower() == "bearer" and token in self.cloud.valid_tokens
        require(is_valid or (request.kind == "login" and not scheme), "expired token")

    def refusal(self, name):
        codes = {"quota": "2101010", "wrong password": "2101025", "expired token": "2101019"}
        return Reply({"success": False, "code": codes.get(name, "2101006"), "msg": name},
                     403 if name == "failing site" else 200)

    def login(self, request):
        valid = dict(self.cloud.credentials)
        valid["password"] = hashlib.sha256(valid["password"].encode()).hexdigest()
        given = {name: str(value) for name, value in request.json.items()}
        require({**given, "appId": request.query["appId"]} == valid, "wrong password")
        return {**self.success, self.token_name: self.cloud.issue_token()}

    def sites(self, request):
        return {**self.success, "total": len(self.cloud.sites), "stationList": [
            {"id": int(site.id), "name": site.name, "installedCapacity": site.watts / 1_000,
             "regionTimezone": site.zone} for site in self.page(request, request.json["page"], request.json["size"])]}

    def days(self, body):
        require(body["timeType"] == 2)
        return days_from(body["startTime"], body["endTime"], 30)

    def energy(self, request):
        return {**self.success, "stationDataItems": [
            {"year": day.year, "month": day.month, "day": day.day, "generationValue": kwh(wh), "dateTime": None}
            for day, wh in self.rows(request, self.days(request.json))]}


class Deye(Solarman):
    routes = {"login": "POST /v1.0/account/token", "sites": "POST /v1.0/station/list",
              "energy": "POST /v1.0/station/history"}
    success = {"code": "1000000", "msg": "success", "success": True}
    token_name = "accessToken"

    def days(self, body):
        require(body["granularity"] == 2)
        return days_from(body["startAt"], body["endAt"], 32)[:-1]

    def energy(self, request):
        today = self.cloud.now().astimezone(ZoneInfo(self.site(request).zone)).date()
        if date.fromisoformat(request.json["endAt"]).replace(day=1) > today:
            return {**self.success, "stationDataItems": []}
        return super().energy(request)


class Growatt(Dialect):
    credentials = {"token": "secret-growatt-c55e"}
    routes = {"sites": "GET /v1/plant/list", "energy": "GET /v1/plant/energy"}
    success = {"error_code": 0, "error_msg": ""}

    def requested_sites(self, request):
        return request.query["plant_id"]

    def authorize(self, request):
        require(request.headers["token"] == self.cloud.credentials["token"], "wrong password")

    def refusal(self, name):
        codes = {"quota": 10012, "failing site": 10002, "bad request": 10004}
        return Reply({"data": "", "error_code": codes.get(name, 10011), "error_msg": name})

    def sites(self, request):
        page = self.page(request, int(request.query.get("page", 1)), int(request.query.get("perpage", 20)))
        return {**self.success, "data": {"count": len(self.cloud.sites), "plants": [
            {"plant_id": int(site.id), "name": site.name, "peak_power": site.watts / 1_000} for site in page]}}

    def energy(self, request):
        require(request.query["time_unit"] == "day")
        rows = self.rows(request, days_from(request.query["start_date"], request.query["end_date"], 7))
        return {**self.success, "data": {"count": len(rows), "time_unit": "day", "energys": [
            {"date": str(day), "energy": None if wh is None else str(kwh(wh))} for day, wh in rows]}}


class Solis(Dialect):
    credentials = {"keyId": "1300386381676", "keySecret": "secret-solis-08aa"}
    routes = {"sites": "POST /v1/api/userStationList", "energy": "POST /v1/api/stationMonth"}
    success = {"success": True, "code": "0", "msg": "success"}
    names_unit = True

    def site_id(self, number):
        return str(1_298_491_919_448_631_000 + number)

    def requested_sites(self, request):
        return request.json["id"]

    def authorize(self, request):
        headers, valid = request.headers, self.cloud.credentials
        digest = base64.b64encode(hashlib.md5(request.body).digest()).decode()
        signed = "\n".join(["POST", digest, headers["Content-Type"], headers["Date"], request.path])
        signature = base64.b64encode(hmac.digest(valid["keySecret"].encode(), signed.encode(), "sha1")).decode()
        require(abs(email.utils.parsedate_to_datetime(headers["Date"]).timestamp() - time.time()) < 900, "clock")
        require(headers["Content-MD5"] == digest)
        require(headers["Authorization"] == f"API {valid['keyId']}:{signature}", "wrong password")

    def refusal(self, name):
        messages = {"failing site": "No authority", "quota": "No authority too many request 200 times in 1DAYS"}
        if name in messages:
            return Reply({"success": True, "code": "R0000", "msg": messages[name], "data": None})
        return Reply({"message": name}, {"clock": 408, "bad request": 400}.get(name, 403))

    def sites(self, request):
        return {**self.success, "data": {"page": {"total": len(self.cloud.sites), "records": [
            {"id": site.id, "stationName": site.name, "capacity": site.watts / 1_000, "capacityStr": "kWp"}
            for site in self.page(request, request.json["pageNo"], request.json["pageSize"])]}}}

    def energy(self, request):
        require("money" in request.json)
        rows = []
        for day, wh in self.rows(request, month_of(date.fromisoformat(request.json["month"] + "-01"))):
            # The number stays in kWh; the unit applies only after multiplying by energyPec.
            unit, scale = ("MWh", "0.001") if (wh or 0) >= 1_000_000 else ("kWh", "1")
            rows.append({"date": midnight(day, "Asia/Shanghai") * 1_000, "dateStr": str(day), "energy": kwh(wh),
                         "energyStr": "kW" if request.fault == "changed unit" else unit, "energyPec": scale})
        return {**self.success, "data": rows}


DIALECTS = {"victron": Victron, "huawei": Huawei, "deye": Deye, "solarman": Solarman, "growatt": Growatt,
            "solis": Solis}
