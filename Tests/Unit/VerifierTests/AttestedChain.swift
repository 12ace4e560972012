import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

/// A chain with a school's roof, D1, whose energy an auditor and an operator vouch for.
struct AttestedChain {
    typealias Sample = SampleNetwork

    static let developer: UInt64 = 2
    static let buyer: UInt64 = 3
    static let auditor: UInt64 = 4
    static let metering: UInt64 = 5
    static let registrar: UInt64 = 6
    static let project: UInt64 = 101
    static let programme: UInt64 = 3
    static let unit: UInt64 = 1_000_000

    /// Readings that were sent, and their rows.
    struct Evidence {
        let entry: UInt64
        let rows: [ReadRow]
        let root: Data
    }

    var chain: ProofChain

    init(rules: UInt64 = GenesisDocument.newParameters.rules) throws {
        chain = try ProofChain(authorities: 1) { $0.rules = rules }
        let people: [(String, ProtoAccountKind)] = [
            ("developer", .developer), ("buyer", .buyer), ("auditor", .auditor),
            ("metering", .meteringOperator), ("registrar", .registry),
        ]
        try chain.make(
            people.map { name, kind in
                chain.network.signed(
                    Sample.registration(name, kind), as: 1, by: "initiative", name)
            })
        let programme = Sample.programme(in: "ZAF", registrar: AttestedChain.registrar)
        let term = Sample.beginning / 1_000 + 300 * 86_400
        let initiative: [Action] = [
            .setProgramme(
                .with { ($0.number, $0.programme) = (AttestedChain.programme, programme) }),
            .setRoutePolicy(
                .with {
                    $0.policy = .initial
                    $0.units = [
                        .with {
                            $0.account = AttestedChain.buyer
                            $0.micro = 1_000_000 * AttestedChain.unit
                        }
                    ]
                }),
            .setAttestor(.with { ($0.account, $0.until) = (AttestedChain.auditor, term) }),
            .setAttestor(.with { ($0.account, $0.until) = (AttestedChain.metering, term) }),
        ]
        try chain.make(initiative.map { chain.network.signed($0, as: 1, by: "initiative") })
        // What the initiative decided holds from the next second on.
        try make([
            .openProject(
                .with { ($0.programme, $0.facility) = (AttestedChain.programme, "NJ-1") }),
            .registerDevices(
                .with { $0.devices = [Sample.device("roof") { $0.capacityWatts = 150_000 }] }),
        ])
        try make([
            .assignDevices(
                .with {
                    $0.project = AttestedChain.project
                    $0.from = time("2021-01-01").rawValue
                    $0.devices = [1]
                })
        ])
    }

    private mutating func make(_ actions: [Action]) throws {
        try chain.make(
            actions.map {
                chain.network.signed($0, as: AttestedChain.developer, by: "developer")
            }, now: Sample.beginning + 2_000)
    }

    /// - Returns: the entry's index, or nil where the rules refused it.
    @discardableResult
    mutating func attempt(
        _ action: Action, as account: UInt64, by name: String, reads: [ReadRow] = []
    ) throws -> UInt64? {
        let bytes = chain.network.signed(action, as: account, by: name, reads: reads)
        let block = try chain.attempt([bytes], now: Sample.beginning + 2_000)
        return block.transactions.first?.index.rawValue
    }

    /// Sends readings, in the place of others where those were wrong.
    mutating func submit(
        _ rows: [ReadRow], correcting old: Evidence? = nil, rows named: [UInt32] = []
    ) throws -> Evidence? {
        let action = ProtoSubmitEvidence.with {
            guard let old else { return }
            $0.corrects = old.entry
            $0.corrected = ProtoReadColumns(old.rows)
            $0.rows = named.map { row in .with { ($0.first, $0.count) = (row, 1) } }
        }
        let entry = try attempt(
            .submitEvidence(action), as: AttestedChain.developer, by: "developer", reads: rows)
        return entry.map {
            Evidence(entry: $0, rows: rows, root: Data(Transaction.readsRoot(of: rows).bytes))
        }
    }

    mutating func attest(_ evidence: Evidence) throws {
        let action = ProtoAttest.with {
            $0.items = [
                .with { ($0.verification, $0.readsRoot) = (evidence.entry, evidence.root) }
            ]
        }
        try attempt(.attest(action), as: AttestedChain.auditor, by: "auditor")
        try attempt(.attest(action), as: AttestedChain.metering, by: "metering")
    }

    /// By the buyer, who need not wait for the school.
    mutating func issue(_ evidence: Evidence) throws {
        try attempt(
            .issue(.with { $0.verification = evidence.entry }), as: AttestedChain.buyer,
            by: "buyer", reads: evidence.rows)
    }

    mutating func revoke(_ evidence: Evidence) throws {
        let action = ProtoRevokeAttestation.with {
            $0.attestor = AttestedChain.auditor
            $0.verifications = [evidence.entry]
            $0.reason = .dataMismatch
        }
        try attempt(.revokeAttestation(action), as: AttestedChain.auditor, by: "auditor")
    }

    static func eacs(_ first: UInt64, _ last: UInt64) -> ProtoRange {
        Sample.range((first - 1) * 1_000 + 1, last * 1_000)
    }

    @discardableResult
    mutating func request(_ first: UInt64, _ last: UInt64) throws -> UInt64? {
        let action = ProtoRequestCertificates.with {
            ($0.project, $0.vintage) = (AttestedChain.project, 2021)
            ($0.first, $0.last) = (first, last)
            $0.programme = AttestedChain.programme
        }
        return try attempt(
            .requestCertificates(action), as: AttestedChain.developer, by: "developer")
    }

    /// - Parameter number: of the first one; nil where the registry refuses.
    mutating func anchor(_ first: UInt64, _ last: UInt64, number: UInt64?) throws {
        let action = ProtoAnchorCertificates.with {
            ($0.project, $0.vintage) = (AttestedChain.project, 2021)
            ($0.first, $0.last) = (first, last)
            $0.refused = number == nil
            guard let number else { return }
            ($0.block, $0.number) = ("NJ", number)
            $0.issued = time("2022-01-31").rawValue
            $0.document = hash("document")
        }
        try attempt(.anchorCertificates(action), as: AttestedChain.registrar, by: "registrar")
    }

    mutating func retire(_ first: UInt64, _ last: UInt64, id: String) throws {
        let action = ProtoAnchorRetirement.with {
            ($0.project, $0.vintage) = (AttestedChain.project, 2021)
            ($0.first, $0.last) = (first, last)
            $0.id = id
            $0.retired = time("2022-02-28").rawValue
            $0.document = hash("retirement")
        }
        try attempt(.anchorRetirement(action), as: AttestedChain.registrar, by: "registrar")
    }

    mutating func offer(_ range: ProtoRange, price: UInt64) throws -> UInt64? {
        let action = ProtoOffer.with {
            $0.range = range
            $0.price = price * AttestedChain.unit
            $0.least = 1
            $0.until = Sample.beginning / 1_000 + 86_400
        }
        return try attempt(.offer(action), as: AttestedChain.developer, by: "developer")
    }

    mutating func buy(_ units: UInt64, of offer: UInt64) throws {
        let action = ProtoBuy.with {
            ($0.offer, $0.units, $0.atMost) = (offer, units, 1_000_000 * AttestedChain.unit)
        }
        try attempt(.buy(action), as: AttestedChain.buyer, by: "buyer")
    }
}
