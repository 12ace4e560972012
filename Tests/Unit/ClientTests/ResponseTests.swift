import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire

@testable import Client

/// The response types and routes, compared with recorded responses and the OpenAPI document.
struct ResponseTests {
    private func resources() throws -> [AnyResource] {
        let (account, device, entry) = (AccountID(2), DeviceID(1), LogIndex(1))
        let (country, time) = (CountryCode("KEN"), Timestamp(1))
        let range = try #require(DRECRange("DREC101-2021-1"))
        let key = try #require(PublicKey(hex: Digest.zero.hex))
        let scope = TotalsQuery(account, year: 2021)
        var criteria = DeviceCriteria()
        (criteria.country, criteria.kind, criteria.offTaker) = (country, .rooftop, .industrial)
        (criteria.owner, criteria.buyer) = (account, account)
        (criteria.leastWatts, criteria.mostWatts, criteria.after) = (1, 2, 3)
        (criteria.commissionedFrom, criteria.freeFrom, criteria.freeUntil) = (time, time, time)
        return [
            AnyResource(.account(account)),
            AnyResource(.device(device)),
            AnyResource(.project(PoolID(101))),
            AnyResource(.redemption(entry)),
            AnyResource(.reservation(entry)),
            AnyResource(.review(entry)),
            AnyResource(.verification(entry)),
            AnyResource(.offer(entry)),
            AnyResource(.key(key)),
            AnyResource(.balance(of: account)),
            AnyResource(.names(matching: "x")),
            AnyResource(.search("x")),
            AnyResource(
                .matching(
                    of: account, kilowattHours: 1, country: country, vintage: 2021, kind: .rooftop,
                    offTaker: .industrial, cursor: "x")),
            AnyResource(.selection(criteria)),
            AnyResource(.holding(range)),
            AnyResource(.provenance(of: range)),
            AnyResource(.periods(of: range)),
            AnyResource(.eac(range)),
            AnyResource(.quote(offer: entry, units: 1)),
            AnyResource(.deferredEvidence(entry)),
            AnyResource(.entry(entry)),
            AnyResource(.transaction(.zero)),
            AnyResource(.block(Height(1))),
            AnyResource(.authorityChange(1)),
            AnyResource(.status),
            AnyResource(.totals(of: scope)),
            AnyResource(.clients(of: scope, after: "x")),
            AnyResource(.fleet(FleetQuery(scope))),
            AnyResource(list: .keys([key])),
            AnyResource(list: .readSummaries(of: [entry])),
            AnyResource(.suspended(among: DeviceRanges([device]))),
            AnyResource(.totals),
            AnyResource(.statistics),
            AnyResource(list: .accounts(country: country)),
            AnyResource(list: .delegations(of: account)),
            AnyResource(list: .devices(externalIdHash: .zero, meterHash: .zero, likeness: .zero)),
            AnyResource(list: .revisions(of: device)),
            AnyResource(list: .months(of: device)),
            AnyResource(list: .promises(of: device)),
            AnyResource(list: .readings(of: device, before: time, month: CivilMonth(time))),
            AnyResource(list: .readings(recordedBy: entry)),
            AnyResource(list: .deferredEvidence),
            AnyResource(list: .reviews()),
            AnyResource(list: .projects(facilityHash: .zero)),
            AnyResource(list: .lots()),
            AnyResource(list: .redemptions()),
            AnyResource(list: .retirements()),
            AnyResource(list: .doubleClaims),
            AnyResource(list: .verifications()),
            AnyResource(list: .attestors),
            AnyResource(list: .paidSales(of: account)),
            AnyResource(list: .offers()),
            AnyResource(
                list: .certificates(registry: "x", block: "x", numbers: 1...2, awaiting: account)),
            AnyResource(list: .programmes),
            AnyResource(list: .reservations()),
            AnyResource(list: .reservedDevices(of: entry, owner: account)),
            AnyResource(list: .reservedMonths(of: entry)),
            AnyResource(list: .transactions()),
            AnyResource(list: .blocks(before: Height(1))),
            AnyResource(list: .parameters),
            AnyResource(list: .yields(country: country)),
            AnyResource(list: .policies),
            AnyResource(list: .authorities),
            AnyResource(list: .authorityChanges),
            AnyResource(list: .authorityJoins),
            AnyResource(list: .doubleVotes),
            AnyResource(.document(entry)),
            AnyResource(.market(MarketQuery())),
            AnyResource(.supply(SupplyQuery(of: account, page: entry, OriginFilter()))),
            AnyResource(
                list: .documents(party: account, author: account, kind: .case, starts: .case)),
            AnyResource(.recall(entry)), AnyResource(.holders(ofRecall: entry)),
            AnyResource(list: .recalls(producer: account)),
            AnyResource(.inspection(entry)), AnyResource(.visits(ofInspection: entry)),
            AnyResource(list: .inspections(inspector: account)), AnyResource(list: .openProposals),
            AnyResource(list: .threads([entry])),
            AnyResource(list: .deliveries(to: entry, by: account)),
        ]
    }

    @Test("Every resource decodes its recorded responses")
    func recorded() throws {
        let responses = try RecordedResponses.current("answers")
        let byRoute = Dictionary(grouping: responses) { AnyResource.route($0.key) }
        for resource in try resources() {
            for (path, json) in try #require(byRoute[AnyResource.route(resource.path)]) {
                #expect(throws: Never.self, "\(path)") {
                    let dump = "\(try resource.decode(json))"
                    #expect(
                        !dump.contains("UNRECOGNIZED") && !dump.contains(".unknown("), "\(path)")
                }
            }
        }
    }

    @Test("Every property and parameter has a name of the OpenAPI document")
    func names() throws {
        let document = try OpenAPIDocument()
        let member = [
            AnyResource(Resource<V1.Operation>(MemberResource.operation.path)),
            AnyResource(MemberResource.resolvedDevices), AnyResource(MemberResource.resolvedReads),
            AnyResource(Resource<V1.OperationState>("/v1/keys/{id}/operations/{operation}")),
        ]
        // One route has both responses.
        let dryRuns = [AnyResource(MemberResource.dryRun), AnyResource(MemberResource.triedSteps)]
        for (variant, resource) in dryRuns.enumerated() {
            let json = try document.example(of: document.operation(resource.path).response, variant)
            #expect(nilProperties(of: try resource.decode(json), resource.path) == [])
        }
        for resource in try resources() + member {
            let operation = try document.operation(AnyResource.route(resource.path))
            let query = resource.path.drop { $0 != "?" }.dropFirst().split(separator: "&")
            let names = query.map { String($0.prefix { $0 != "=" }) }
            #expect(operation.parameters.isSuperset(of: names), "\(resource.path)")
            // There are more kinds of actions than of events.
            let variants = resource.path == "/v1/entries/1" ? ActionName.allCases.count : 2
            for variant in 0..<variants {
                let value = try resource.decode(document.example(of: operation.response, variant))
                #expect(nilProperties(of: value, resource.path) == [])
            }
        }
    }

    @Test("The check of names finds a misspelt optional property")
    func misspelt() throws {
        struct Account: Decodable { let legalName, sponser: String? }
        let document = try OpenAPIDocument()
        let json = try document.example(of: document.operation("/v1/accounts/{id}").response, 0)
        #expect(nilProperties(of: try json.decoded(as: Account.self), "") == [".sponser"])
    }

    private func nilProperties(of value: Any, _ path: String) -> [String] {
        let mirror = Mirror(reflecting: value)
        if mirror.displayStyle == .optional, mirror.children.isEmpty { return [path] }
        return mirror.children.flatMap { nilProperties(of: $0.value, "\(path).\($0.label ?? "")") }
    }

    @Test("A transfer has its typed action, its events and its untouched JSON")
    func transfer() throws {
        let json = try #require(RecordedResponses.current("answers")["/v1/entries/17"])
        let entry: WithJSON<V1.Transaction> = try json.decoded()
        #expect(entry.json == json && entry.account == AccountID(2) && entry.channel == .api)
        #expect(entry.time.description == "2023-06-15T12:18:00Z" && entry.action.name == .trade)
        let lots = entry.events.first(V1.LotsMoved.self)?.created ?? []
        #expect(
            lots.map { "\($0.owner) \($0.range)" } == [
                "A3 DREC101-2021-1..20", "A2 DREC101-2021-21..46",
            ])
    }

    @Test("Arrays of numbers take large ones as strings, and refuse what does not fit")
    func numbers() throws {
        let json: CanonicalJSON = [[0, "18446744073709551615"], []]
        #expect(try json.decoded(as: [[UInt64]].self) == [[0, .max], []])
        #expect(throws: UnexpectedJSON.self) { try json.decoded(as: [[Int64]].self) }
        let negative: CanonicalJSON = [-1]
        #expect(try negative.decoded(as: [Int].self) == [-1])
        #expect(throws: UnexpectedJSON.self) { try negative.decoded(as: [UInt64].self) }
    }

    private let lot: [String: CanonicalJSON] = [
        "entry": 1, "kilowattHours": 2, "owner": "A2", "range": "DREC101-2021-1..2",
        "standing": "offered", "status": "listed",
    ]

    @Test(
        "A missing or malformed member is an error that names it",
        arguments: [nil, CanonicalJSON.null, .boolean(true), .array([])])
    func malformed(value: CanonicalJSON?) {
        for name in lot.keys {
            var members = lot
            members[name] = value
            let error = #expect(throws: UnexpectedJSON.self) {
                try CanonicalJSON.object(members).decoded(as: V1.Lot.self)
            }
            #expect(error?.path == [name])
        }
    }

    @Test("Responses of later versions are read, and unknown energy is not trusted")
    func versions() throws {
        #expect(try CanonicalJSON.object(lot).decoded(as: V1.Lot.self).parts.worst == .offered)
        let changes: [String: CanonicalJSON] = [
            "status": "pledged", "standing": "pledged", "bank": "A9",
            "entry": "18446744073709551615",
        ]
        let later: V1.Lot = try CanonicalJSON.object(lot.merging(changes) { $1 }).decoded()
        #expect(
            !later.status.isKnown && later.parts.worst == .doubted && later.entry == LogIndex(.max))
        let unknown: CanonicalJSON = [
            "name": "pledge", "id": .string(Digest.zero.hex), "status": "parked",
        ]
        #expect(try unknown.decoded(as: V1.Action.self).name == nil)
        #expect(try unknown.decoded(as: V1.PendingTransaction.self).status == nil)
        #expect(throws: Never.self) {
            try CanonicalJSON.array([unknown]).decoded(as: V1.Events.self)
        }
    }
}
