import Ledger
import LedgerSchema

/// What parameters and bodies are, in words.
extension OpenAPI {
    /// Of a query parameter, by its name, or by path and name where it means something of its own.
    static func words(_ name: String, at path: String) -> String? {
        queryWords["\(path) \(name)"] ?? queryWords[name]
    }

    private static let queryWords: [String: String] = [
        "limit": "Items per page; 50 if omitted.",
        "cursor": "`next` from the previous page, with the same filters.",
        "format": format,
        "account": "Only what this account did.",
        "owner": "Only what this account owns.",
        "country": "A country by its three letters (ISO 3166-1).",
        "location": "The country of use, by its three letters (ISO 3166-1).",
        "beneficiary": "The beneficiary's name exactly as written; at most 200 bytes.",
        "kind": "Only items of this kind.",
        "status": "Only items that currently have this status.",
        "series": "One project's D-RECs of one year of generation.",
        "vintage": "The year of generation.",
        "year": "The year (UTC) in which it was done.",
        "commissioned": "The year (UTC) of commissioning.",
        "month": "Reads that start in this month (UTC).",
        "offTaker": "Who takes the energy of the device.",
        "externalIdHash": "The hash of the id assigned by its owner.",
        "ids": "Only these: up to 200 ids, separated by commas. Unknown ids are left out.",
        "meterHash": "Devices that have or had this meter.",
        "likeness": """
        Plants that have or had this position, size and first day: SHA-256 of \
        `KEN,-128,3682,24500,18687` (hundredths of a degree, watts, days since 1970).
        """,
        "facilityHash":
            "SHA-256 of the facility's name in capitals, without blanks or punctuation.",
        "registry": "Anchored for this registry. Capitals, blanks and punctuation do not count.",
        "block": "Anchored in this block, compared like `registry`: `-` finds those without one.",
        "numbers": "Anchored with at least one of these numbers of a registry.",
        "awaiting": "Only those that this registrar has yet to answer or to retire.",
        "after": "The size of an earlier log, which the current log is proved to extend.",
        "depth": "How far back the proof goes. By default, as far as fits 1 MB.",
        "withCountry": "Whether to prove the country even if only that needs format 6.",
        "q": "An identifier: A17, a DID, D5, P101, DREC101-2021-42, #12, a block's height, a hash.",
        "region": "Any of \(Region.allCases.map(\.rawValue).joined(separator: ", ")).",
        "goal": "Numbers of Sustainable Development Goals.",
        "grid": "`true` if all devices must be on the grid.",
        "since": "The earliest year of commissioning, for all devices.",
        "reviewed": "`true` for independently reviewed devices only.",
        "minGrade": "The weakest grade of evidence that is acceptable.",
        "forward": "`true` for projects that sell future energy.",
        "order": "available, newest, people or price.",
        "/v1/market q": "Words of the name, story, region or seller.",
        "/v1/market seller": "Only listings of these accounts.",
        "/v1/files/{id} offset": "Of the chunk in its file.",
        "page": "Only the devices of this project page.",
        "party": "Only documents that this account wrote or may read.",
        "thread": "The number of the thread's first document.",
        "/v1/sales buyer": "Only sales to this account.",
        "/v1/sales seller": "Only sales by this account.",
        "producer": "Only recalls against this account.",
        "inspector": "Only inspections that this account drew.",
        "ranges": "Up to 100 ranges of D-RECs, with commas.",
        "devices": "The devices whose readings are false.",
        "start": "Only readings that start from then on: a second of Unix time.",
        "end": "Only readings that start before then: a second of Unix time.",
        "/v1/suspended-devices devices": "Up to 10,000 devices to check.",
        "/v1/recall-plan document": "Only energy that was issued before this case.",
        "sale": "Searches this sale's escrow instead.",
        "irec": "`yes` for projects that sell I-RECs.",
        "irecs": "Whole MWh whose I-RECs are `issued`, or `possible`.",
        "without": "Leaves out the energy of these devices.",
        "author": "The document's author.", "commitment": "The document's commitment.",
        "document": "The document's number.", "file": "The photo's hash.",
        "small": "Whether 720 pixels are enough.",
        "leastWatts": "Not smaller.",
        "mostWatts": "Not larger.",
        "commissionedFrom": "Not older: a second of Unix time.",
        "freeFrom": "With `freeUntil`, seconds of Unix time: not committed in between.",
        "freeUntil": "The end of that time.",
        "kilowattHours": "The maximum number.",
        "units": "How many are wanted; 1 if omitted.",
        "withClients": "Whether to include the accounts that it may act for.",
        "silentDays": "Days without a reading after which a device is silent; 40 if omitted.",
        "activity": "Only devices that currently are in this state.",
        "device": "Only this device.",
        "externalIdHashes": "Up to 50 hashes of ids assigned by owners, separated by commas.",
        "sort": "The order; `id` if omitted.",
        "descending": "Whether the largest or latest comes first.",
        "offset": "The number of items to skip.",
        "count": "Items per page; 50 if omitted.",
        "/v1/accounts/{id}/totals year": totalsYear, "/v1/accounts/{id}/clients year": totalsYear,
        "/v1/names q": "The start of a name or of its words; case-insensitive.",
        "/v1/selection buyer": "The requesting account: its own devices are left out.",
        "/v1/selection after": "`next` from the previous response, with the same criteria.",
        "/v1/blocks before": "Only blocks below this height.",
        "/v1/devices/{id}/reads before": "Reads that start before this second of Unix time.",
        "/v1/events after": "Events after this id or position; `B0` starts at the beginning.",
        "/v1/events account": "Only what concerns this account.",
        "/v1/events device": "Only what concerns this device.",
        "/v1/events kind": "Kinds of events separated by commas.",
    ]

    private static let totalsYear = "The year of `months`; the latest with readings if omitted."

    private static let format = """
        `csv` for the whole list, whatever `Accept` says; `spreadsheet` for the same with a byte \
        order mark, which Excel needs.
        """

    /// Of a body, by its media type: how large it may be.
    static func words(ofBody type: String, _ longest: Int?) -> String {
        let limit =
            longest
            ?? (type == "application/json"
                ? MemberRoutes.jsonLimit : LedgerLimits.transactionBytes)
        return "At most \(limit / 1_024) KiB."
    }

    static let about = """
        Reads and submissions of a ledger node for D-RECs. Errors are problem documents (RFC \
        9457). `RateLimit-Policy` and `RateLimit` say how many requests an address may still make; \
        beyond that the answer is 429 with `Retry-After`. Parameters that are unknown are refused.
        """
}
