/// What is asked of the recorded history's node.
enum RecordedAddresses {
    /// What stands in the place of a path's `{id}`.
    static let ids: [String: [String]] = [
        "/v1/blocks/{id}": ["1", "31", "99"],
        "/v1/entries/{id}": (Array(0...87) + Array(94...96) + Array(113...116)).map { "\($0)" },
        "/v1/entries/{id}/reads": ["13", "33"],
        "/v1/accounts/{id}": ["A1", "A2", "A3", "A5", "A9"],
        "/v1/accounts/{id}/devices": ["A2", "A3"], "/v1/accounts/{id}/lots": ["A2", "A3"],
        "/v1/accounts/{id}/delegations": ["A2"], "/v1/accounts/{id}/transactions": ["A3"],
        "/v1/accounts/{id}/proof": ["A3"],
        "/v1/devices/{id}": ["D1", "D2", "D3"], "/v1/devices/{id}/months": ["D1", "D3"],
        "/v1/devices/{id}/revisions": ["D1"], "/v1/devices/{id}/reads": ["D1", "D2"],
        "/v1/devices/{id}/proof": ["D1"],
        "/v1/projects/{id}": ["P101"],
        "/v1/drecs/{id}": ["DREC101-2021-1..20"],
        "/v1/drecs/{id}/periods": ["DREC101-2021-1..20"],
        "/v1/drecs/{id}/provenance": ["DREC101-2021-1..20", "DREC101-2021-5"],
        "/v1/proofs/{id}": ["DREC101-2021-5", "D1"],
        "/v1/drecs/{id}/proof": ["DREC101-2021-5"],
        "/v1/redemptions/{id}": ["18"], "/v1/redemptions/{id}/proof": ["18"],
        "/v1/accounts/{id}/totals": ["A2", "A3"], "/v1/accounts/{id}/clients": ["A4"],
        "/v1/accounts/{id}/fleet": ["A2"],
        "/v1/reviews/{id}": ["41"], "/v1/accounts/{id}/matching": ["A2"],
        "/v1/reservations/{id}": ["35", "38"], "/v1/reservations/{id}/months": ["35"],
        "/v1/reservations/{id}/waiting": ["35"],
        "/v1/reservations/{id}/devices": ["35", "38"], "/v1/devices/{id}/reservations": ["D1"],
        "/v1/verifications/{id}": ["56"], "/v1/offers/{id}": ["65"],
        "/v1/offers/{id}/quote": ["65"],
        "/v1/eacs/{id}": ["EAC104-2023-1..2"], "/v1/accounts/{id}/balance": ["A2", "A3"],
        "/v1/evidence/{id}": ["14"], "/v1/authority-changes/{id}": ["25", "27"],
        "/v1/documents/{id}": ["75"], "/v1/sales/{id}": ["76"], "/v1/pages/{id}": ["75"],
        "/v1/pages/{id}/photo": ["75"], "/v1/accounts/{id}/supply": ["A2"],
        "/v1/reservations/{id}/deliveries": ["35"],
        "/v1/recalls/{id}": ["94"], "/v1/recalls/{id}/holders": ["94"],
        "/v1/inspections/{id}": ["98"], "/v1/inspections/{id}/visits": ["98"],
        "/v1/proposals/{id}": ["98"],
        "/log/tile/**": ["0/000.p/1", "entries/000.p/1"],
        "/log/entry/**": ["000.transaction", "000.receipt"],
    ]

    /// Values of filters, by their names; by list where it differs.
    static let filters: [String: String] = [
        "kind": "rooftop", "/v1/accounts kind": "developer", "/v1/projects kind": "default",
        "country": "ZAF", "status": "active", "/v1/devices status": "closed", "owner": "A2",
        "offTaker": "industrial", "commissioned": "2019", "minGrade": "declared",
        "externalIdHash": String(repeating: "0", count: 64), "before": "5",
        "/v1/devices/{id}/reads before": "1614643200", "month": "2021-03", "account": "A2",
        "action": "trade", "vintage": "2021", "series": "101-2021", "deviceKind": "rooftop",
        "beneficiary": "A school", "location": "ZAF", "year": "2023", "reason": "voluntary",
        "q": "buy", "buyer": "A3", "kilowattHours": "3", "leastWatts": "1000",
        "mostWatts": "500000", "commissionedFrom": "1546300800", "freeFrom": "1700000000",
        "freeUntil": "1800000000", "attestor": "A6", "seller": "A2", "units": "3",
        "/v1/verifications status": "issued", "/v1/reviews status": "held",
        "meterHash": String(repeating: "0", count: 64),
        "likeness": String(repeating: "0", count: 64),
        "facilityHash": String(repeating: "0", count: 64), "depth": "holdings",
        "/v1/accounts ids": "A3,A2,A99", "/v1/devices ids": "D2", "/v1/projects ids": "P101",
        "withCountry": "true", "registry": "pjm gats", "block": "NJ 2023", "numbers": "502..600",
        "withClients": "true", "silentDays": "7", "activity": "silent", "device": "D2",
        "externalIdHashes": String(repeating: "0", count: 64), "sort": "energy",
        "descending": "true", "offset": "3", "count": "1", "awaiting": "A7",
        "region": "southernAfrica", "reviewed": "true", "grid": "true", "since": "2019",
        "forward": "true", "goal": "7",
        "order": "price", "page": "75", "sale": "76", "small": "true", "without": "D1",
        "file": String(repeating: "0", count: 64), "party": "A2", "author": "A3", "thread": "75",
        "starts": "request", "claimant": "other", "/v1/documents kind": "case",
        "/v1/sales status": "delivered", "/v1/threads ids": "75,79",
        "producer": "A2", "devices": "D1", "start": "0", "end": "1700000000", "document": "93",
        "inspector": "A6", "irecs": "possible", "irec": "true", "ranges": "DREC101-2021-1..30",
    ]

    /// Not about the ledger, or asked in another way.
    static let leftOut: Set<String> = [
        "/livez", "/readyz", "/metrics", "/v1/operation", "/v1/profiles/{id}", "/log/checkpoint",
        "/v1/events", "/v1/search", "/v1/transactions/{id}", "/v1/transactions/{id}/bytes",
        "/v1/keys/{id}", "/v1/keys", "/v1/read-summaries", "/openapi.json", "/v1/files/{id}",
        "/v1/invoice-numbers/{id}", "/v1/keys/{id}/operations/{operation}",
    ]

    /// What is found by an id that is a hash or a key.
    static func hashed(transaction: String, key: String, operation: String) -> [String] {
        ["A2", "D1", "P101", "DREC101-2021-1", "%2317", "3", key, transaction].map {
            "/v1/search?q=\($0)"
        } + [
            "/v1/transactions/\(transaction)", "/v1/transactions/\(transaction)/bytes",
            "/v1/keys/\(key)", "/v1/keys?ids=\(key)", "/v1/read-summaries?ids=13,1,33,999",
            "/v1/keys/\(key)/operations/\(operation)",
        ]
    }
}
