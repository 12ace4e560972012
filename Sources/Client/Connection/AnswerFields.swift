import Catalogue
import Foundation
package import Ledger
import Localization
package import Primitives
package import Wire

// How the members of an answer are read.

extension CanonicalJSON {
    /// A member of an object.
    package subscript(name: String) -> CanonicalJSON? { object?[name] }

    /// A member as text; empty where it is missing or null.
    package func text(_ name: String) -> String { self[name]?.plainText ?? "" }

    package func number(_ name: String) -> UInt64? { self[name]?.unsigned }

    /// A member's number with its noun: `1 read`, `3 reads`.
    package func counted(_ name: String, _ one: String) -> String {
        (number(name) ?? 0).counted(one)
    }

    /// A member that is a time.
    func time(_ name: String) -> Timestamp? { Moment(argument: text(name))?.timestamp }

    /// A value without members of its own, as people write it.
    package var plainText: String {
        switch self {
        case .null: ""
        case .boolean(let value): value ? "yes" : "no"
        case .integer(let value): String(value)
        case .string(let text): text
        case .array(let items): items.map(\.plainText).joined(separator: ", ")
        case .object: canonicalText
        }
    }
}

extension [String: Any] {
    /// A member as text; empty where it is missing or null.
    package func text(_ name: String) -> String {
        switch self[name] {
        case let value as String: value.hasPrefix("#") ? String(value.dropFirst()) : value
        case nil, is NSNull: ""
        case let value?: "\(value)"
        }
    }
}

extension NodeClient {
    /// An address with those of some values that there are.
    package static func address(_ path: String, _ values: [(name: String, value: String?)])
        -> String
    {
        let query = values.compactMap { name, value in
            value.flatMap { NodeClient.query($0) }.map { "\(name)=\($0)" }
        }
        return query.isEmpty ? path : path + "?" + query.joined(separator: "&")
    }

    /// An account's legal name, or the number of who has none.
    package func name(of account: String) async throws -> String {
        let name = try await json("/v1/accounts/\(account)").text("legalName")
        return name.isEmpty ? account : name
    }

    /// A value as an address has it.
    package static func query(_ text: String) -> String? {
        text.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
    }
}

extension CanonicalJSON {
    /// The parts of a lot, range, offer, redemption, retirement or run of certificates.
    package var standingParts: [Standing.Part] {
        let parts = (self["standingParts"]?.array ?? []).compactMap { part -> Standing.Part? in
            guard let range = DRECRange(part.text("range")) else { return nil }
            // A verdict of a later version is no reason to trust the energy.
            let verdict = Standing.Verdict(rawValue: part.text("standing")) ?? .doubted
            return Standing.Part(
                range: range, verdict: verdict,
                use: Standing.Verdict(rawValue: part.text("use")) ?? verdict,
                notes: (part["notes"]?.array ?? []).compactMap {
                    Standing.Note(rawValue: $0.plainText)
                })
        }
        guard parts.isEmpty else { return parts }
        if let lots = self["lots"]?.array { return lots.flatMap(\.standingParts) }
        // An ordinary lot has one word. Nodes before 0.7.0 have only the status of lots.
        let word = self["standing"]?.string ?? text("status")
        let verdict = Standing.Verdict(rawValue: word == "listed" ? "offered" : word) ?? .available
        let ranges = self["ranges"]?.array ?? [self["part"] ?? self["range"] ?? .null]
        return ranges.compactMap { DRECRange($0.plainText) }.map {
            Standing.Part(range: $0, verdict: verdict, use: verdict, notes: [])
        }
    }
}

extension CanonicalJSON {
    /// Of readings as a node tells them: the accounts whose word for them stands.
    package var standingAttestors: [String] {
        (self["attestations"]?.array ?? []).filter { $0["revokedByEntry"] == .null }
            .map { $0.text("account") }
    }

    /// Whether an auditor and an operator may have vouched for them: two others have.
    package var hasTwoAttestors: Bool { standingAttestors.count > 1 }
}

extension ProtoReservationValue {
    /// Its terms and how far it is, from a node's answer.
    package init(_ item: CanonicalJSON) {
        self.init()
        func time(_ name: String) -> UInt64 { item.time(name)?.rawValue ?? 0 }
        terms.devices = (item["devices"]?.array ?? []).compactMap {
            $0.string.flatMap { ProtoDeviceRange($0[...]) }
        }
        terms.target = item.number("targetKilowattHours") ?? 0
        (terms.start, terms.end, terms.answerBy) = (time("start"), time("end"), time("answerBy"))
        terms.lateSeconds = item.number("lateSeconds") ?? 0
        terms.frequency = ProtoFrequency(word: item.text("frequency")) ?? .unspecified
        terms.allOrNone = item["allOrNone"] == true
        terms.localDays = item["localDays"] == true
        given = item.number("givenDevices") ?? 0
        completed = item.number("completedKilowattHours") ?? 0
    }
}

extension DeviceRanges {
    /// Those of devices as the node tells them.
    package init(_ devices: [CanonicalJSON], named name: String = "id") {
        self.init(devices.compactMap { DeviceID(argument: $0.text(name)) })
    }
}

extension NodeClient {
    package func find(_ path: String) async throws -> [UInt8]? {
        try await findBytes(Resource<V1.Document>(path))
    }
    package func get(_ path: String) async throws -> [UInt8] {
        try await bytes(Resource<V1.Document>(path))
    }
    package func json(_ path: String) async throws -> CanonicalJSON {
        try await get(Resource(path))
    }
    package static func json(_ bytes: [UInt8], _ path: String) throws -> CanonicalJSON {
        try Resource(path).decode(bytes)
    }
    package func operation() async throws -> CanonicalJSON? { try await operationReport()?.json }
    package func awaited(_ path: String, expecting: Set<UInt> = []) async throws -> Answer {
        try await awaited(Resource<V1.Document>(path), expecting: expecting)
    }
    package func download(_ path: String, _ take: @escaping @Sendable ([UInt8]) -> Void)
        async throws
    { try await download(Resource<V1.Document>(path), take) }
    package func priceBand(ofOffer offer: CanonicalJSON) async throws -> String? {
        try await priceBand(of: offer.decoded())?.description
    }
    func dryRun(_ reads: [ReadRow], account: AccountID) async throws -> [[String: Any]] {
        let answer = try await tryOut(reads, account: account, replacing: [])
        guard answer.status == 200, let items = answer.object["refused"] as? [[String: Any]]
        else { throw failure(answer, "/v1/dry-run") }
        return items
    }
    static func number(_ value: Any?) -> UInt64? {
        if let text = value as? String { return UInt64(decimal: text) }
        return (value as? NSNumber)?.uint64Value
    }
}

extension NodeClient.Answer {
    package var object: [String: Any] {
        (try? JSONSerialization.jsonObject(with: Data(bytes))) as? [String: Any] ?? [:]
    }
}

extension FinalReceipt {
    var untypedEvents: [[String: Any]] {
        NodeClient.Answer(status: 200, bytes: bytes).object["events"] as? [[String: Any]] ?? []
    }
    package func event(_ name: String) -> [String: Any]? {
        untypedEvents.first { $0["name"] as? String == name }
    }
}
