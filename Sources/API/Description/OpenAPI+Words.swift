import Ledger

/// What parameters and bodies are, in words.
extension OpenAPI {
    /// Of a query parameter, by its name, or by path and name where it means something of its own.
    static func words(_ name: String, at path: String) -> String? {
        queryWords["\(path) \(name)"] ?? queryWords[name]
    }

    private static let queryWords: [String: String] = [
        "limit": "Items of a page; 50 if it is not given.",
        "cursor": "`next` of the page before, which had the same filters.",
        "format": format,
        "account": "Only what this account did.",
        "owner": "Only what this account owns.",
        "country": "A country by its three letters (ISO 3166-1).",
        "location": "The country of use, by its three letters (ISO 3166-1).",
        "beneficiary": "The beneficiary's name as it was written, letter by letter; 200 bytes.",
        "kind": "Only what is of this kind.",
        "status": "Only what has this status now.",
        "series": "One project's D-RECs of one year of generation.",
        "vintage": "The year of generation.",
        "year": "The year (UTC) in which it was done.",
        "commissioned": "The year (UTC) of commissioning.",
        "month": "Reads that start in this month (UTC).",
        "offTaker": "Who takes the energy of the device.",
        "externalIdHash": "The hash that stands for the id that its owner gave it.",
        "after": "The size of an earlier log, which the head's is shown to go on from.",
        "q": "Any id: A17, a DID, D5, P101, DREC101-2021-42, #12, a block's height, a hash.",
        "leastWatts": "Not smaller.",
        "mostWatts": "Not larger.",
        "commissionedFrom": "Not older: a second of Unix time.",
        "freeFrom": "With `freeUntil`, seconds of Unix time: promised to nobody in between.",
        "freeUntil": "The end of that time.",
        "kilowattHours": "So many at most.",
        "units": "How many are wanted; 1 where it is left out.",
        "/v1/names q": "The beginning of a name, or of some of its words, in any case.",
        "/v1/selection buyer": "Who would ask for them: its own devices are left out.",
        "/v1/selection after": "`next` of the answer before, which had the same criteria.",
        "/v1/blocks before": "Only blocks below this height.",
        "/v1/devices/{id}/reads before": "Reads that start before this second of Unix time.",
        "/v1/events after": "Events behind this id, or place; `B0` is before all of them.",
        "/v1/events account": "Only what concerns this account.",
        "/v1/events device": "Only what concerns this device.",
        "/v1/events kind": "Kinds of events with commas between.",
    ]

    private static let format = """
        `csv` for all of the list, whatever `Accept` says; `spreadsheet` for the same behind a \
        byte order mark, as Excel needs it.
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
