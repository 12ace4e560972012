import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// A chain with ordinary readings of two devices in project P101: D1 far east, D2 far west.
struct MeteredChain {
    typealias Sample = SampleNetwork

    static let developer: UInt64 = 2
    static let buyer: UInt64 = 3

    /// Readings that were placed, and their rows.
    struct Submission {
        let entry: UInt64
        let rows: [ReadRow]

        /// Some rows, or all, as a replacement names them.
        func replaced(_ taken: UInt32...) -> ProtoReplacedReads {
            .with { ($0.entry, $0.recorded, $0.rows) = (entry, ProtoReadColumns(rows), taken) }
        }
    }

    var chain: ProofChain

    init(rules: UInt64 = 7) throws {
        chain = try ProofChain(authorities: 1) { $0.rules = rules }
        let devices = [
            Sample.device("east") { $0.longitudeE2 = 15_000 },
            Sample.device("west") { $0.longitudeE2 = -12_000 },
        ]
        try chain.make([
            chain.network.signed(
                Sample.registration("developer", .developer), as: 1, by: "initiative", "developer"),
            chain.network.signed(
                Sample.registration("buyer", .buyer), as: 1, by: "initiative", "buyer"),
            chain.network.signed(
                Sample.devices(devices), as: MeteredChain.developer, by: "developer"),
        ])
    }

    /// - Returns: the entry's index, or nil if the rules refused it.
    mutating func attempt(
        _ action: Action, as account: UInt64 = developer, reads: [ReadRow] = []
    ) throws -> UInt64? {
        let name = account == MeteredChain.buyer ? "buyer" : "developer"
        let bytes = chain.network.signed(action, as: account, by: name, reads: reads)
        return try chain.attempt([bytes]).transactions.first?.index.rawValue
    }

    @discardableResult
    mutating func make(
        _ action: Action, as account: UInt64 = developer, reads: [ReadRow] = [],
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> UInt64 {
        let entry = try attempt(action, as: account, reads: reads)
        return try #require(entry, sourceLocation: sourceLocation)
    }

    @discardableResult
    mutating func submit(
        _ rows: [ReadRow], replacing replaced: [ProtoReplacedReads] = [],
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> Submission {
        let action = Action.submitReads(.with { $0.replaces = replaced })
        return Submission(
            entry: try make(action, reads: rows, sourceLocation: sourceLocation), rows: rows)
    }

    /// The buyer gets both devices' energy of a period, in project P102.
    mutating func reserve(from start: String, to end: String, target: UInt64 = 0) throws {
        let terms = ProtoReserve.with {
            $0.devices = [.with { ($0.first, $0.last) = (1, 2) }]
            ($0.start, $0.end) = (time(start).rawValue, time(end).rawValue)
            ($0.target, $0.lateSeconds) = (target, LedgerLimits.lateSeconds)
        }
        let entry = try make(.reserve(terms), as: MeteredChain.buyer)
        try make(
            .answerReservation(.with { ($0.reservation, $0.devices) = (entry, terms.devices) }))
    }
}

extension ReadRow {
    func with(_ wattHours: UInt64) -> ReadRow {
        ReadRow(device: device, start: start, end: end, energy: WattHours(wattHours), kind: kind)
    }
}
