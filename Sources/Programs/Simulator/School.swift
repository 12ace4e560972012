import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// A school's roof whose energy others vouch for, and what is sold of it (L20 to L29): each step
/// follows on what is final at a node that is asked.
///
/// Each month's readings have more energy than was generated, and an auditor attests them all the
/// same. He takes his word back, or is banned, while others buy: energy and money must move
/// together or not at all.
struct School {
    private enum Step {
        case submit, vouch, issue, list, buy, listCertificate, buyCertificate
        case revoke, correct, vouchAgain, reissue
        case ban, freeze, vouchInstead, restore
        case use, retire
    }

    private static let beginning: [Step] = [
        .submit, .vouch, .issue, .list, .buy, .listCertificate, .buyCertificate,
    ]
    private static let corrected: [Step] = [.revoke, .correct, .vouchAgain, .reissue]
    private static let banned: [Step] = [.ban, .freeze, .vouchInstead, .restore]

    static let programme: UInt64 = 3
    static let unit: UInt64 = 1_000_000
    /// Watt-hours that were generated each month, and those that the first readings add.
    private static let energy: UInt64 = 2_400_000
    private static let excess: UInt64 = 300_000

    var pen: Pen
    private var preparations = 0
    private var month: UInt64 = 0
    private var left: [Step] = []
    /// What must become final before the next step.
    private var open: [(id: Digest, bytes: Data)] = []

    private var verification: UInt64 = 0
    private var offer: UInt64 = 0
    private var certificateOffer: UInt64 = 0
    /// The EAC that becomes this month's certificate.
    private var eac: UInt64 = 0

    init(network: Digest) { pen = Pen(network: network) }

    /// Accounts, programme, roof and money are there.
    var isPrepared: Bool { preparations > School.preparationCount }

    func open(isFinal: (Digest) -> Bool) -> [Data] {
        open.filter { !isFinal($0.id) }.map(\.bytes)
    }

    /// What is handed in now, new or again.
    mutating func nextTransactions(_ view: Governor.View) throws -> [Data] {
        let places = open.map { view.place($0.id) }
        guard !places.contains(where: { $0 == nil }) else {
            return zip(open, places).filter { $0.1 == nil }.map(\.0.bytes)
        }
        let entries = places.compactMap { $0?.index.rawValue }
        open = []
        var others: [Data] = []
        if !isPrepared {
            preparations += 1
            try prepare(preparations, view)
        }
        if isPrepared { others = try nextOfMonth(entries, view) }
        return open.map(\.bytes) + others
    }

    /// Signs what every node has to accept.
    mutating func expect(
        _ action: Action, by name: String, and others: [String] = [], reads: [ReadRow] = [],
        _ view: Governor.View
    ) throws {
        let bytes = try sign(action, by: name, and: others, reads: reads, view)
        if let id = try? Transaction(decoding: bytes, network: pen.network).id {
            open.append((id, bytes))
        }
    }

    private mutating func sign(
        _ action: Action, by name: String, and others: [String] = [], reads: [ReadRow] = [],
        _ view: Governor.View
    ) throws -> Data {
        pen.sign(action, as: try account(name, view), by: [name] + others, reads: reads)
    }

    func account(_ name: String, _ view: Governor.View) throws -> UInt64 {
        try view.account(name)
    }

    // MARK: A month

    /// Gives what may be refused, since it races with something else.
    private mutating func nextOfMonth(
        _ entries: [UInt64], _ view: Governor.View
    ) throws -> [Data] {
        if left.isEmpty {
            left =
                School.beginning + (month == 1 ? School.banned : School.corrected)
                + [.use, .retire]
        }
        let step = left.removeFirst()
        switch step {
        case .submit, .vouch, .issue, .correct, .vouchAgain, .reissue, .vouchInstead, .restore:
            try verify(step, entries, view)
        case .revoke, .ban:
            try doubt(step, view)
            return try race(view)
        case .freeze:
            try expect(revocation(view), by: World.keeper, view)
        default: try trade(step, entries, view)
        }
        return []
    }

    /// Who attests what the meter did not count; nobody trusts a banned one again.
    private var liar: String { month < 2 ? "careless auditor" : "auditor" }

    private func rows(_ view: Governor.View, isRight: Bool) throws -> [ReadRow] {
        // Ten days each, from 2022-01-01 on.
        let start = 1_640_995_200 + month * 10 * 86_400
        return [
            ReadRow(
                device: DeviceID(try device(view)), start: Timestamp(start),
                end: Timestamp(start + 10 * 86_400),
                energy: WattHours(School.energy + (isRight ? 0 : School.excess)), kind: .history)
        ]
    }

    private mutating func verify(
        _ step: Step, _ entries: [UInt64], _ view: Governor.View
    ) throws {
        let wrong = try rows(view, isRight: false)
        switch step {
        case .submit:
            try expect(.submitEvidence(.init()), by: "school", reads: wrong, view)
        case .vouch:
            verification = entries.first ?? 0
            for name in [liar, "meters"] { try expect(attestation(view), by: name, view) }
        case .correct:
            let action = ProtoSubmitEvidence.with {
                $0.corrects = verification
                $0.corrected = ProtoReadColumns(wrong)
            }
            let right = try rows(view, isRight: true)
            try expect(.submitEvidence(action), by: "school", reads: right, view)
        case .vouchAgain:
            verification = entries.first ?? 0
            for name in ["auditor", "meters"] { try expect(attestation(view), by: name, view) }
        case .vouchInstead: try expect(attestation(view), by: "auditor", view)
        default:
            // Anybody may, so that a buyer need not wait for the school.
            let reads = step == .reissue ? try rows(view, isRight: true) : wrong
            try expect(
                .issue(.with { $0.verification = verification }), by: "customer", reads: reads,
                view)
        }
    }

    private func attestation(_ view: Governor.View) throws -> Action {
        let value = try view.state.message(
            ProtoVerificationValue.self, for: .verification(LogIndex(verification)))
        let item = ProtoAttestedReads.with {
            $0.verification = verification
            $0.readsRoot = value?.readsRoot ?? Data()
        }
        return .attest(.with { $0.items = [item] })
    }

    private func revocation(_ view: Governor.View) throws -> Action {
        let attestor = try account(liar, view)
        return .revokeAttestation(
            .with {
                $0.attestor = attestor
                $0.verifications = [verification]
                $0.reason = .dataMismatch
            })
    }

    private mutating func doubt(_ step: Step, _ view: Governor.View) throws {
        guard step == .ban else { return try expect(revocation(view), by: liar, view) }
        let attestor = try account(liar, view)
        try expect(
            .setAttestor(.with { ($0.account, $0.banned) = (attestor, true) }), by: World.keeper,
            view)
    }

    /// Purchases and a trade at the moment when the energy's evidence goes.
    private mutating func race(_ view: Governor.View) throws -> [Data] {
        let first = eac * 1_000 + 101
        let range = try drecs(first, first, view)
        let customer = try account("customer", view)
        return [
            try sign(purchase(offer, 5), by: "customer", view),
            try sign(purchase(offer, 5), by: "customer", view),
            try sign(
                .trade(.with { ($0.ranges, $0.to) = ([range], customer) }), by: "school", view),
        ]
    }

    // MARK: Certificates and sales

    private mutating func trade(
        _ step: Step, _ entries: [UInt64], _ view: Governor.View
    ) throws {
        switch step {
        case .list:
            eac = try firstWholeEAC(view)
            try expect(request(eac, view), by: "school", view)
            let range = try drecs(eac * 1_000 + 1, eac * 1_000 + 100, view)
            try expect(listing(range, price: 1), by: "school", view)
        case .buy:
            offer = entries.last ?? 0
            try expect(answer(eac, view), by: "registry", view)
            try expect(purchase(offer, 60), by: "customer", view)
        case .listCertificate:
            try expect(listing(try certificate(view), price: 85), by: "school", view)
        case .buyCertificate:
            certificateOffer = entries.last ?? 0
            try expect(purchase(certificateOffer, 1), by: "customer", view)
        case .use:
            let bought = try drecs(eac * 1_000 + 1, eac * 1_000 + 30, view)
            try expect(redemption([try certificate(view), bought]), by: "customer", view)
            try expect(.withdrawOffer(.with { $0.offer = offer }), by: "school", view)
            // The last of what nobody vouches for is given up.
            let last = try issued(view) / 1_000
            let frozen = try drecs(last - 49, last, view)
            try expect(
                .retire(.with { ($0.ranges, $0.reason) = ([frozen], .correction) }), by: "school",
                view)
        default:
            try expect(retirement(eac, view), by: "registry", view)
            month += 1
        }
    }

    private func certificate(_ view: Governor.View) throws -> ProtoRange {
        try drecs((eac - 1) * 1_000 + 1, eac * 1_000, view)
    }

    /// Of those that the month's energy has filled alone.
    private func firstWholeEAC(_ view: Governor.View) throws -> UInt64 {
        let before = try issued(view) - School.energy
        return (before + 999_999) / 1_000_000 + 1
    }
}
